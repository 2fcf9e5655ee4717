/* Whose storage a node's log is in, by what Docker reports. */
#include "base/mem.h"
#include "canned_cluster.h"
#include "unit.h"

#define VOLUME(name)                            \
	"{\"Type\":\"volume\",\"Name\":\"" name \
	"\",\"Destination\":\"/var/lib/kafka/data\"}"
#define OURS \
	"\"Labels\":{\"io.kchaos.project\":\"proj\",\"com.docker.compose.volume\":\"log\"}"
#define HOLDER(project)                                                        \
	"[{\"Id\":\"x\",\"Labels\":{\"com.docker.compose.project\":\"" project \
	"\"},\"Mounts\":[" VOLUME(CANNED_ID) "]}]"

static const struct {
	const char *name, *volume, *more_mounts, *host_mounts, *containers;
	bool is_ours;
} volumes[] = {
	{"proj_log", OURS, .is_ours = true},
	{"proj_log", OURS ",\"Options\":{\"type\":\"tmpfs\",\"device\":\"tmpfs\"}",
	 .is_ours = true},
	{"proj_log",
	 OURS ",\"Options\":{\"type\":\"none\",\"o\":\"bind\",\"device\":\"/srv/kafka\"}",
	 .is_ours = false},
	{"proj_log", OURS ",\"Options\":{\"type\":\"nfs\",\"device\":\":/kafka\"}",
	 .is_ours = false},
	{"proj_log", OURS ",\"Driver\":\"rclone\"", .is_ours = false},
	{"fixed", OURS, .is_ours = false},
	{"proj_log", "\"Labels\":{\"com.docker.compose.project\":\"proj\"}",
	 .is_ours = false},
	{"proj_log", OURS,
	 .more_mounts =
		 ",{\"Type\":\"bind\",\"Source\":\"/srv/x\",\"Destination\":\"/var/lib/kafka/data/x\"}"},
	{CANNED_ID, "\"Labels\":null", .containers = HOLDER("proj"), .is_ours = true},
	{CANNED_ID, "\"Labels\":null", .containers = HOLDER("other")},
	{CANNED_ID, "\"Labels\":null", .host_mounts = "{\"Source\":\"" CANNED_ID "\"}"},
};

static const char *or_empty(const char *text)
{
	return text ? text : "";
}

SUITE(.setup = canned_open, .teardown = canned_close);

LOOP_TEST(only_plain_volumes_of_the_project_are_ours, ARRAY_LEN(volumes))
{
	char *state = xasprintf(
		"\"Mounts\":[" VOLUME("%s") "%s],\"HostConfig\":{\"Mounts\":[%s]}",
		volumes[_i].name, or_empty(volumes[_i].more_mounts),
		or_empty(volumes[_i].host_mounts));
	char *volume = xasprintf("{\"Name\":\"%s\",%s}", volumes[_i].name,
				 volumes[_i].volume);
	char *path = xasprintf("/volumes/%s", volumes[_i].name);
	struct node_disk d;

	canned_close();
	canned_others = volumes[_i].containers;
	canned_open();
	canned_state(false, state);
	canned_on("GET", path, 200, volume);
	ck_assert_msg(cluster_disk(canned.cluster, canned.node, &d, &canned.err) == 0,
		      "%s", canned.err.msg);
	ck_assert_int_eq(d.is_ours, volumes[_i].is_ours);
	ck_assert_int_eq(cluster_data_owner(canned.cluster, canned.node),
			 volumes[_i].is_ours ? DATA_OF_KCHAOS : DATA_OF_USER);
	node_disk_release(&d);
	free(state);
	free(volume);
	free(path);
}

TEST(what_docker_does_not_report_is_in_doubt)
{
	canned_state(false, "\"Mounts\":[" VOLUME("proj_log") "]");
	canned_on("GET", "/volumes/proj_log", 500, "{}");
	ck_assert(cluster_has_users_logs(canned.cluster));
}

#define BIND(source, target, writes)                                             \
	"{\"Type\":\"bind\",\"Source\":\"" source "\",\"Destination\":\"" target \
	"\",\"RW\":" #writes "}"

static const struct {
	const char *mounts;
	enum data_owner of_service, of_node;
} owners[] = {
	{"", DATA_OF_KCHAOS, DATA_OF_KCHAOS},
	{BIND("/nowhere", "/var/lib/mysql", false), DATA_OF_KCHAOS, DATA_OF_KCHAOS},
	{BIND("/dev/null", "/var/lib/mysql/f", true), DATA_OF_KCHAOS, DATA_OF_KCHAOS},
	{"{\"Type\":\"tmpfs\",\"Destination\":\"/var/lib/mysql\"}", DATA_OF_KCHAOS,
	 DATA_OF_KCHAOS},
	{BIND("/nowhere", "/a", true), DATA_IN_DOUBT, DATA_OF_KCHAOS},
	{BIND("/nowhere", "/other", true) "," BIND("/nowhere", "/a", true), DATA_OF_USER,
	 DATA_OF_USER},
	{VOLUME("broken"), DATA_IN_DOUBT, DATA_IN_DOUBT},
};

LOOP_TEST(any_folder_of_a_service_counts_and_only_the_logs_of_a_node, ARRAY_LEN(owners))
{
	char *state = xasprintf("\"Mounts\":[%s]", owners[_i].mounts);
	struct node service = *canned.node;

	service.id = AUX_SERVICE_IDS;
	canned_state(false, state);
	canned_on("GET", "/volumes/broken", 500, "{}");
	ck_assert_int_eq(cluster_data_owner(canned.cluster, &service),
			 owners[_i].of_service);
	ck_assert_int_eq(cluster_data_owner(canned.cluster, canned.node),
			 owners[_i].of_node);
	free(state);
}

TEST(a_container_that_cannot_be_inspected_is_in_doubt)
{
	ck_assert_int_eq(cluster_data_owner(canned.cluster, canned.node), DATA_IN_DOUBT);
}

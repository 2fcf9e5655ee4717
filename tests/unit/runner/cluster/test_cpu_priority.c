/* The CPU priority of containers: its form on each engine, refusals, and the user's own settings. */
#include "base/mem.h"
#include "cluster_kit.h"
#include "model/plan/plan.h"
#include "unit.h"

#include <jansson.h>

#define INFO(driver, version, more)                                             \
	"{\"ID\":\"WORLD\",\"CPUShares\":true,\"CgroupDriver\":\"" driver "\"," \
	"\"CgroupVersion\":\"" version "\"" more "}"
#define CGROUPFS_1   INFO("cgroupfs", "1", "")
#define DOCKER_1     "2:cpuacct:/\n1:cpu:/docker/"
#define SYSTEM_SLICE "0::/system.slice/docker-"
#define UI           "  ui: {image: 'apache/kafka:4.3.1'"

static void open_on(const char *info, const char *cgroup, enum cpu_priority_level level)
{
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	world_info(kit.world, info);
	world_cgroup(kit.world, cgroup);
	kit_cluster(&(struct cluster_opts){.cpu_priority = level});
}

static void up_on(const char *info, const char *cgroup, enum cpu_priority_level level)
{
	open_on(info, cgroup, level);
	ck_assert_msg(kit_up() == 0, "%s", kit.err.msg);
}

static void assert_weight(const char *container, int shares, const char *parent)
{
	const char *made = world_made(kit.world, "containers", container);
	json_t *o = made ? json_loads(made, 0, NULL) : NULL;
	const json_t *host = json_object_get(o, "HostConfig");

	ck_assert_msg(o != NULL, "there is no %s", container);
	ck_assert_int_eq(json_integer_value(json_object_get(host, "CpuShares")), shares);
	ck_assert_pstr_eq(json_string_value(json_object_get(host, "CgroupParent")),
			  parent);
	json_decref(o);
}

static void assert_recorded(const char *state, const char *in_detail /* or NULL */)
{
	struct params all = {0};
	const char *detail;

	cluster_describe(kit.cluster, &all);
	detail = params_text(&all, "cpu priority detail", "");
	ck_assert_pstr_eq(params_text(&all, "cpu priority", NULL), state);
	ck_assert_msg(in_detail ? strstr(detail, in_detail) != NULL : !*detail,
		      "detail: %s", detail);
	params_release(&all);
}

static const struct engine_case {
	const char *info, *cgroup;
	int modest, high;
	const char *parent, *state;
} engine_cases[] = {
	{CGROUPFS_1, DOCKER_1, 2048, 10240, "/", "given"},
	{INFO("cgroupfs", "2", ""), "0::/docker/", 4096, 20480, "/", "given"},
	{INFO("systemd", "1", ""), "3:cpu,cpuacct:/system.slice/docker-", 1024, 3072,
	 "-.slice", "given"},
	{INFO("systemd", "2", ""), SYSTEM_SLICE, 2560, 6144, "-.slice", "given"},
	/* rootless */
	{INFO("systemd", "2", ""),
	 "0::/user.slice/user-1000.slice/user@1000.service/user.slice/docker-", 2560,
	 6144, "-.slice", "given"},
	/* the daemon has its own parent */
	{CGROUPFS_1, "1:cpu:/limited/docker/", 2048, 10240, NULL, "among containers"},
	{INFO("systemd", "2", ""), "0::/limited.slice/docker-", 2560, 6144, NULL,
	 "among containers"},
	/* the probe prints nothing */
	{CGROUPFS_1, NULL, 2048, 10240, NULL, "among containers"},
	{INFO("cgroupfs", "2", ",\"OperatingSystem\":\"Docker Desktop\""), "0::/docker/",
	 4096, 20480, NULL, "among containers"},
	/* rootless without cgroups, and without the controller cpu */
	{INFO("none", "1", ""), DOCKER_1, 0, 0, NULL, "not supported"},
	{"{\"CgroupDriver\":\"systemd\",\"CgroupVersion\":\"2\"}", SYSTEM_SLICE, 0, 0,
	 NULL, "not supported"},
};

SUITE(.setup = cluster_kit_open, .teardown = cluster_kit_close);

LOOP_TEST(nodes_and_services_get_the_form_of_their_engine, 2 * ARRAY_LEN(engine_cases))
{
	const struct engine_case *c = &engine_cases[_i / 2];
	int shares = _i % 2 ? c->high : c->modest;
	char *detail = xasprintf("cpu_shares=%d%s%s", shares,
				 c->parent ? " cgroup_parent=" : "",
				 c->parent ? c->parent : "");

	kit.beside = UI "}\n";
	up_on(c->info, c->cgroup, _i % 2 ? CPU_PRIORITY_HIGH : CPU_PRIORITY_MODEST);
	assert_weight("proj-kafka1-1", shares, c->parent);
	assert_weight("proj-kafka2-1", shares, c->parent);
	assert_weight("proj-ui-1", shares, c->parent);
	assert_recorded(c->state, shares ? detail : NULL);
	ck_assert_uint_eq(world_count(kit.world, "containers"), 3); /* no probe */
	free(detail);
}

TEST(podman_keeps_its_parent)
{
	world_component(kit.world, "Podman Engine");
	up_on(INFO("systemd", "2", ""), SYSTEM_SLICE, CPU_PRIORITY_HIGH);
	assert_weight("proj-kafka1-1", 6144, NULL);
	assert_recorded("among containers", "cpu_shares=6144");
}

TEST(hungry_workloads_make_the_priority_modest)
{
	struct workload_plan *w = xcalloc(2, sizeof(*w));
	struct plan p = {.workloads = w, .n_workloads = 2};

	w[0].rate_mps = w[1].rate_mps = 500000;
	ck_assert_int_eq(cpu_priority_for_plan(&p), CPU_PRIORITY_HIGH);
	w[1].rate_mps++;
	ck_assert_int_eq(cpu_priority_for_plan(&p), CPU_PRIORITY_MODEST);
	w[1] = (struct workload_plan){.records = 1000};
	ck_assert_int_eq(cpu_priority_for_plan(&p), CPU_PRIORITY_MODEST);
	w[1] = (struct workload_plan){.kind = WORKLOAD_REQUEST, .ask = OPERATION_COMMAND};
	ck_assert_int_eq(cpu_priority_for_plan(&p), CPU_PRIORITY_MODEST);
	w[1].ask = OPERATION_HTTP;
	w[1].target = (char[]){"http://orders:8080/"};
	ck_assert_int_eq(cpu_priority_for_plan(&p), CPU_PRIORITY_HIGH);
	w[1].target = (char[]){"http://localhost:8080/"};
	ck_assert_int_eq(cpu_priority_for_plan(&p), CPU_PRIORITY_MODEST);
	w[1].target = (char[]){"http://127.0.0.1:8080/"};
	ck_assert_int_eq(cpu_priority_for_plan(&p), CPU_PRIORITY_MODEST);
	free(w);
}

TEST(a_program_makes_it_modest_and_a_service_does_not)
{
	char program[] = "program", service[] = "service";
	struct workload_plan w = {.kind = WORKLOAD_PROGRAM, .client = program};
	struct plan p = {.programs = &w, .n_programs = 1};

	ck_assert_int_eq(cpu_priority_for_plan(&p), CPU_PRIORITY_MODEST);
	w.client = service;
	ck_assert_int_eq(cpu_priority_for_plan(&p), CPU_PRIORITY_HIGH);
}

TEST(it_can_be_switched_off)
{
	up_on(CGROUPFS_1, DOCKER_1, CPU_PRIORITY_OFF);
	assert_weight("proj-kafka1-1", 0, NULL);
	assert_recorded("off", NULL);
}

TEST(a_weight_in_the_file_keeps_its_meaning)
{
	kit.beside = UI ", cpu_shares: 512}\n";
	up_on(CGROUPFS_1, DOCKER_1, CPU_PRIORITY_HIGH);
	assert_weight("proj-ui-1", 512, NULL);
	assert_weight("proj-kafka1-1", 0, NULL);
	assert_recorded("own settings", "ui");
}

TEST(a_parent_in_the_file_is_kept)
{
	kit.beside = UI ", cgroup_parent: /mine}\n";
	up_on(CGROUPFS_1, DOCKER_1, CPU_PRIORITY_HIGH);
	assert_weight("proj-ui-1", 0, "/mine");
	assert_recorded("own settings", "ui");
}

TEST(a_limit_in_the_file_stays_beside_the_weight)
{
	kit.beside = UI ", cpus: 0.5}\n";
	up_on(CGROUPFS_1, DOCKER_1, CPU_PRIORITY_HIGH);
	assert_weight("proj-ui-1", 10240, "/");
	ck_assert_ptr_nonnull(
		strstr(world_made(kit.world, "containers", "proj-ui-1"), "500000000"));
}

LOOP_TEST(a_refusal_does_not_cost_the_start, 2)
{
	world_refuse(kit.world, _i ? "start" : "create", "CgroupParent");
	up_on(CGROUPFS_1, DOCKER_1, CPU_PRIORITY_HIGH);
	assert_weight("proj-kafka1-1", 0, NULL);
	assert_weight("proj-kafka2-1", 0, NULL);
	assert_recorded("refused", _i ? "not started" : "not created");
	ck_assert_uint_eq(world_count(kit.world, "containers"), 2);
}

LOOP_TEST(a_refused_probe_does_not_cost_the_start, 2)
{
	world_refuse(kit.world, _i ? "start" : "create", "CgroupnsMode");
	up_on(CGROUPFS_1, DOCKER_1, CPU_PRIORITY_HIGH);
	assert_weight("proj-kafka1-1", 10240, NULL);
	ck_assert_uint_eq(world_count(kit.world, "containers"), 2);
}

TEST(another_failure_is_reported_and_is_no_refusal)
{
	world_refuse(kit.world, "start", "KAFKA_NODE_ID=2");
	open_on(CGROUPFS_1, DOCKER_1, CPU_PRIORITY_HIGH);
	ck_assert_int_lt(kit_up(), 0);
	ck_assert_ptr_nonnull(strstr(kit.err.msg, "cannot start service 'kafka2'"));
	assert_recorded("given", "=10240");
	ck_assert_uint_eq(kit_things(), 0);
}

TEST(an_adopted_cluster_gets_none)
{
	struct cluster_opts opts = {.engine = world_host(kit.world),
				    .adopt = true,
				    .cpu_priority = CPU_PRIORITY_HIGH};

	up_on(CGROUPFS_1, DOCKER_1, CPU_PRIORITY_OFF);
	cluster_free(kit.cluster);
	kit.cluster = cluster_attach("proj", &opts, &kit.err);
	ck_assert_msg(kit.cluster != NULL, "%s", kit.err.msg);
	assert_weight("proj-kafka1-1", 0, NULL);
	assert_recorded("unchanged", NULL);
}

/* Bringing a cluster up and taking it down, against an engine that remembers (and fails). */
#include "base/mem.h"
#include "base/str.h"
#include "cluster_kit.h"
#include "runner/cluster/project.h"
#include "unit.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

enum { MORE_THAN_UP_NEEDS = 60 };

SUITE(.setup = cluster_kit_open, .teardown = cluster_kit_close);

TEST(up_makes_all_that_the_file_says)
{
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	kit_cluster(&(struct cluster_opts){0});
	ck_assert_msg(kit_up() == 0, "%s", kit.err.msg);
	ck_assert_uint_eq(world_count(kit.world, "containers"), 2);
	ck_assert_uint_eq(world_count(kit.world, "networks"), 1);
	ck_assert_uint_eq(world_count(kit.world, "volumes"), 1);
	ck_assert_str_eq(strbuf_text(&kit.progress_lines),
			 "starting kafka1\nstarting kafka2\n");
}

TEST(down_removes_all_of_it)
{
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	kit_cluster(&(struct cluster_opts){0});
	ck_assert_int_eq(kit_up(), 0);
	ck_assert_msg(cluster_down(kit.cluster, kit_note, NULL, &kit.err) == 0, "%s",
		      kit.err.msg);
	ck_assert_uint_eq(kit_things(), 0);
}

TEST(down_of_nothing_says_so_and_is_fine)
{
	ck_assert_int_eq(project_remove(world_host(kit.world), NULL, "proj", false,
					kit_note, NULL, NULL, &kit.err),
			 0);
	ck_assert_str_eq(strbuf_text(&kit.progress_lines),
			 "project 'proj' does not exist\n");
}

TEST(down_keeps_volumes_on_request)
{
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	kit_cluster(&(struct cluster_opts){.keep_volumes = true});
	ck_assert_int_eq(kit_up(), 0);
	ck_assert_int_eq(cluster_down(kit.cluster, kit_note, NULL, &kit.err), 0);
	ck_assert_uint_eq(world_count(kit.world, "volumes"), 1);
	ck_assert_uint_eq(kit_things(), 1);
}

TEST(down_leaves_foreign_resources)
{
	world_volume(kit.world, "theirs", "com.docker.compose.project", "proj");
	ck_assert_int_eq(project_remove(world_host(kit.world), NULL, "proj", false, NULL,
					NULL, NULL, &kit.err),
			 0);
	ck_assert_uint_eq(world_count(kit.world, "volumes"), 1);
}

/* Fails request i of up; returns whether up still worked (then i was beyond its last). */
static bool up_with_failure(int i, enum world_failure how)
{
	bool worked;

	cluster_kit_open();
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	world_volume(kit.world, "proj_old", "io.kchaos.project", "proj");
	kit_cluster(&(struct cluster_opts){.no_pull = true});
	world_fail(kit.world, i, how);
	worked = kit_up() == 0;
	if (!worked) {
		ck_assert_msg(world_count(kit.world, "containers") == 0, "request %d", i);
		ck_assert_msg(world_count(kit.world, "networks") == 0, "request %d", i);
		ck_assert_msg(world_count(kit.world, "volumes") == 1, "request %d", i);
		ck_assert_int_eq(kit.err.kind, ERR_ENVIRONMENT);
	}
	cluster_kit_close();
	return worked;
}

TEST(a_failed_up_keeps_its_resources_on_request)
{
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	kit_cluster(&(struct cluster_opts){.keep_failed = true});
	world_fail(kit.world, 7, WORLD_REFUSES);
	ck_assert_int_lt(kit_up(), 0);
	ck_assert_uint_gt(kit_things(), 0);
}

static bool stop_at_once(UNUSED void *arg, const char *text)
{
	return text == NULL || !str_starts(text, "starting kafka2");
}

TEST(up_that_is_interrupted_leaves_nothing)
{
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	kit_cluster(&(struct cluster_opts){0});
	ck_assert_int_lt(cluster_up(kit.cluster, stop_at_once, NULL, &kit.err), 0);
	ck_assert_int_eq(kit.err.kind, ERR_INTERRUPTED);
	ck_assert_uint_eq(kit_things(), 0);
}

static bool stop_while_it_starts(void *arg, const char *text)
{
	bool *has_begun = arg;

	*has_begun = *has_begun || (text && str_starts(text, "starting"));
	return !*has_begun || text != NULL;
}

TEST(a_project_that_is_there_is_not_touched)
{
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	kit_cluster(&(struct cluster_opts){0});
	ck_assert_int_eq(kit_up(), 0);
	ck_assert_int_lt(kit_up(), 0);
	ck_assert_str_eq(
		kit.err.msg,
		"project 'proj' exists already (2 containers, 1 network): 'kchaos down proj' removes it");
	ck_assert_uint_eq(kit_things(), 4);
}

TEST(an_image_built_here_stands_for_the_named_one)
{
	world_image(kit.world, "kchaos/kafka:4.3.1", "apache/kafka:4.3.1");
	kit_cluster(&(struct cluster_opts){0});
	ck_assert_msg(kit_up() == 0, "%s", kit.err.msg);
	ck_assert(str_starts(
		strbuf_text(&kit.progress_lines),
		"using kchaos/kafka:4.3.1, built here, for apache/kafka:4.3.1\n"));
	ck_assert_ptr_nonnull(strstr(world_made(kit.world, "containers", "proj-kafka1-1"),
				     "\"Image\":\"kchaos/kafka:4.3.1\""));
	ck_assert_str_eq(cluster_topology(kit.cluster)->image_id, "sha256:2");
}

TEST(an_image_that_cannot_be_had_says_how_to_get_one)
{
	world_image(kit.world, "something/else:1", NULL);
	kit_cluster(&(struct cluster_opts){0});
	ck_assert_int_lt(kit_up(), 0);
	ck_assert_int_eq(kit.err.kind, ERR_ENVIRONMENT);
	ck_assert_msg(strstr(kit.err.msg, "image 'apache/kafka:4.3.1' is not here") !=
			      NULL,
		      "%s", kit.err.msg);
	ck_assert_ptr_nonnull(strstr(kit.err.msg, "compose/image/build.sh"));
	ck_assert_ptr_nonnull(strstr(kit.err.msg, "pull access denied"));
	ck_assert_ptr_nonnull(strstr(kit.err.msg, "'docker login'"));
	ck_assert_uint_eq(kit_things(), 0);
}

static int listen_anywhere(uint16_t *out_port)
{
	struct sockaddr_in at = {.sin_family = AF_INET};
	socklen_t len = sizeof(at);
	int fd = socket(AF_INET, SOCK_STREAM, 0);

	at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	ck_assert_int_eq(bind(fd, (struct sockaddr *)&at, sizeof(at)), 0);
	ck_assert_int_eq(listen(fd, 1), 0);
	ck_assert_int_eq(getsockname(fd, (struct sockaddr *)&at, &len), 0);
	*out_port = ntohs(at.sin_port);
	return fd;
}

TEST(a_taken_fixed_port_is_reported_before_creation)
{
	uint16_t port;
	int fd = listen_anywhere(&port);
	char number[8];
	char *start = xasprintf("port %u of service 'kafka2' (/p/c.yaml:16:13) is in use",
				(unsigned)port);

	(void)snprintf(number, sizeof(number), "%u", (unsigned)port);
	ck_assert_int_eq(setenv("P2", number, 1), 0);
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	kit_cluster(&(struct cluster_opts){0});
	ck_assert_int_lt(kit_up(), 0);
	ck_assert_int_eq(kit.err.kind, ERR_ENVIRONMENT);
	ck_assert_msg(str_starts(kit.err.msg, start), "%s", kit.err.msg);
	ck_assert_uint_eq(kit_things(), 0);
	ck_assert_int_eq(unsetenv("P2"), 0);
	free(start);
	close(fd);
}

/* A second document of the file: the network is external. */
#define OUTSIDE                                                  \
	"---\n"                                                  \
	"services: {kafka1: {volumes: ['theirs:/t']}}\n"         \
	"networks: {default: {external: true, name: outside}}\n" \
	"---\n"                                                  \
	"volumes: {theirs: {external: true}}\n"                  \
	"---\n"

TEST(a_missing_external_resource_is_reported_first)
{
	kit.beside = OUTSIDE;
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	kit_cluster(&(struct cluster_opts){0});
	ck_assert_int_lt(kit_up(), 0);
	ck_assert_str_eq(
		kit.err.msg,
		"external networks or volumes of the Compose file do not exist: network 'outside' ('docker network create outside' makes it), volume 'theirs' ('docker volume create theirs' makes it)");
	ck_assert_uint_eq(kit_things(), 0);
}

TEST(external_resources_are_used_and_kept)
{
	kit.beside = OUTSIDE;
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	world_volume(kit.world, "theirs", "a", "b");
	world_network(kit.world, "outside");
	kit_cluster(&(struct cluster_opts){0});
	ck_assert_msg(kit_up() == 0, "%s", kit.err.msg);
	ck_assert_ptr_nonnull(strstr(world_made(kit.world, "containers", "proj-kafka1-1"),
				     "\"NetworkMode\":\"outside\""));
	ck_assert_uint_eq(world_count(kit.world, "networks"), 1);
	ck_assert_int_eq(cluster_down(kit.cluster, NULL, NULL, &kit.err), 0);
	ck_assert_uint_eq(kit_things(), 2);
	ck_assert_uint_eq(world_count(kit.world, "networks"), 1);
}

TEST(a_node_that_cannot_be_built_does_not_run_an_old_image)
{
	kit.beside = "---\nservices: {kafka2: {image: !reset null, build: .}}\n";
	world_image(kit.world, "proj-kafka2", NULL);
	kit_cluster(&(struct cluster_opts){0});
	ck_assert_int_lt(kit_up(), 0);
	ck_assert_int_eq(kit.err.code, CODE_BUILD_FAILED);
	ck_assert_msg(
		str_starts(
			kit.err.msg,
			"cannot start service 'kafka2': its build failed: its context '/p"),
		"%s", kit.err.msg);
	ck_assert_uint_eq(kit_things(), 0);
}

TEST(a_wanted_service_whose_pull_fails_is_left_out)
{
	kit.beside = "  ui: {image: web/ui}\n";
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	kit_cluster(&(struct cluster_opts){0});
	cluster_want_all_services(kit.cluster);
	ck_assert_msg(kit_up() == 0, "%s", kit.err.msg);
	ck_assert_ptr_nonnull(
		strstr(cluster_topology(kit.cluster)->aux_services[0].left_out,
		       "pull access denied"));
}

TEST(a_required_service_whose_pull_fails_is_an_error)
{
	kit.beside = "  ui: {image: web/ui}\n";
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	kit_cluster(&(struct cluster_opts){0});
	cluster_require_service(kit.cluster, cluster_topology(kit.cluster)->aux_services,
				0);
	ck_assert_int_lt(kit_up(), 0);
	ck_assert_ptr_nonnull(strstr(kit.err.msg, "pull access denied"));
}

TEST(a_companion_whose_image_is_not_here_is_left_out)
{
	kit.beside = "  ui: {image: web/ui, depends_on: [kafka1]}\n"
		     "  proxy: {image: 'apache/kafka:4.3.1', depends_on: [ui]}\n";
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	kit_cluster(&(struct cluster_opts){0});
	ck_assert_msg(kit_up() == 0, "%s", kit.err.msg);
	ck_assert_str_eq(
		strbuf_text(&kit.progress_lines),
		"leaving out ui: its image 'web/ui' is not here; 'docker pull web/ui' gets it\n"
		"leaving out proxy: it needs ui\n"
		"starting kafka1\nstarting kafka2\n");
	ck_assert_uint_eq(world_count(kit.world, "containers"), 2);
	ck_assert_uint_eq(cluster_topology(kit.cluster)->n_aux_services, 2);
	ck_assert_str_eq(cluster_topology(kit.cluster)->aux_services[1].left_out,
			 "it needs ui");
	ck_assert_pstr_eq(cluster_topology(kit.cluster)->aux_services[0].missing_image,
			  "web/ui");
	ck_assert_pstr_eq(cluster_topology(kit.cluster)->aux_services[1].missing_service,
			  "ui");
}

/* Also by a process that has only the containers: `kchaos heal` after a crash. */
TEST(a_companion_is_known_by_the_same_id_from_its_container)
{
	struct cluster_opts opts = {.engine = world_host(kit.world)};
	struct cluster *found;
	const struct node *made, *its;

	kit.beside = "  app: {image: not/here}\n"
		     "  ui: {image: 'apache/kafka:4.3.1', environment: {A: b}}\n";
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	kit_cluster(&(struct cluster_opts){0});
	ck_assert_msg(kit_up() == 0, "%s", kit.err.msg);
	made = topology_any_by_name(cluster_topology(kit.cluster), "ui");
	found = cluster_attach("proj", &opts, &kit.err);
	ck_assert_msg(found != NULL, "%s", kit.err.msg);
	ck_assert_uint_eq(cluster_topology(found)->n_aux_services, 1);
	its = &cluster_topology(found)->aux_services[0];
	ck_assert_str_eq(its->name, "ui");
	ck_assert_int_eq(its->id, made->id);
	ck_assert_str_eq(its->container, "proj-ui-1");
	ck_assert_str_eq(made->container, "proj-ui-1");
	ck_assert_ptr_null(made->left_out);
	cluster_free(found);
}

TEST(a_companion_whose_image_is_here_is_started)
{
	kit.beside = "  ui: {image: 'apache/kafka:4.3.1', depends_on: [kafka2]}\n";
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	kit_cluster(&(struct cluster_opts){0});
	ck_assert_msg(kit_up() == 0, "%s", kit.err.msg);
	ck_assert_uint_eq(world_count(kit.world, "containers"), 3);
	ck_assert_uint_eq(cluster_topology(kit.cluster)->len, 2);
	ck_assert_ptr_nonnull(strstr(world_made(kit.world, "containers", "proj-ui-1"),
				     "\"io.kchaos.role\":\"service\""));
}

TEST(a_dependency_of_a_node_is_no_companion)
{
	kit.beside =
		"  kafka3:\n"
		"    <<: *node\n"
		"    ports: ['127.0.0.1:${P3}:9092']\n"
		"    environment: {<<: *env, KAFKA_PROCESS_ROLES: broker, KAFKA_NODE_ID: 3,\n"
		"      KAFKA_ADVERTISED_LISTENERS: 'P://localhost:${P3}'}\n"
		"    depends_on: [setup]\n"
		"  setup: {image: web/setup}\n";
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	kit_cluster(&(struct cluster_opts){.no_pull = true});
	ck_assert_int_lt(kit_up(), 0);
	ck_assert_msg(strstr(kit.err.msg, "image 'web/setup' is not here") != NULL, "%s",
		      kit.err.msg);
	ck_assert_uint_eq(kit_things(), 0);
}

TEST(a_companion_whose_port_is_taken_is_left_out)
{
	uint16_t port;
	int fd = listen_anywhere(&port);
	char *ui = xasprintf(
		"  ui: {image: 'apache/kafka:4.3.1', ports: ['127.0.0.1:%u:80']}\n",
		(unsigned)port);

	kit.beside = ui;
	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	kit_cluster(&(struct cluster_opts){0});
	ck_assert_msg(kit_up() == 0, "%s", kit.err.msg);
	ck_assert_ptr_nonnull(
		strstr(strbuf_text(&kit.progress_lines), "leaving out ui: port "));
	ck_assert_uint_eq(world_count(kit.world, "containers"), 2);
	free(ui);
	close(fd);
}

SUITE(.setup = cluster_kit_open, .teardown = cluster_kit_close, .timeout = 60);

/* An engine completes a create request even if the client has disconnected. */
TEST(resources_created_after_an_interrupt_are_removed)
{
	bool has_begun = false;

	world_image(kit.world, "apache/kafka:4.3.1", NULL);
	kit_cluster(&(struct cluster_opts){0});
	world_delay(kit.world, "/containers/create");
	ck_assert_int_lt(
		cluster_up(kit.cluster, stop_while_it_starts, &has_begun, &kit.err), 0);
	ck_assert_int_eq(kit.err.kind, ERR_INTERRUPTED);
	world_settle(kit.world);
	ck_assert_uint_eq(kit_things(), 0);
}

SUITE(.timeout = 120);

TEST(no_refused_request_leaves_resources_behind)
{
	int i = 0;

	while (i < MORE_THAN_UP_NEEDS && !up_with_failure(i, WORLD_REFUSES))
		i++;
	ck_assert_int_ge(i, 9); /* every one of up's requests was refused once */
	ck_assert_int_lt(i, MORE_THAN_UP_NEEDS);
}

/* Some are repeated by the connection and succeed: so go on to the last one whatever happens. */
TEST(no_lost_response_leaves_resources_behind)
{
	int failures = 0;

	for (int i = 0; i < 20; i++)
		failures += !up_with_failure(i, WORLD_HANGS_UP);
	ck_assert_int_ge(failures, 1);
}

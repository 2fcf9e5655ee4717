/* What becomes of the keys of services, networks and volumes that Compose passes on to the engine. */
#include "compose/service.h"

#include "base/mem.h"
#include "base/str.h"
#include "compose_kit.h"
#include "unit.h"

/* A cluster with one more service, `x`, and what stands behind the services. */
static const struct service *load_with(const char *keys, const char *behind)
{
	char *text = xasprintf("services:\n" COMPOSE_NODE "  x:\n    image: x\n%s%s",
			       keys, behind);

	compose_kit_load(text, NULL);
	free(text);
	ck_assert_ptr_nonnull(compose_service(compose, "x"));
	return compose_service(compose, "x");
}

SUITE(.setup = compose_kit_open, .teardown = compose_kit_close);

TEST(an_empty_command_clears_and_a_null_inherits)
{
	const struct service *s = load_with("    entrypoint: []\n    command: ''\n", "");

	ck_assert(s->spec.clears_entrypoint && s->spec.clears_cmd);
	compose_kit_close();
	s = load_with("    entrypoint:\n    command: [a]\n", "");
	ck_assert(!s->spec.clears_entrypoint && !s->spec.clears_cmd);
}

LOOP_TEST(jobs_are_accepted_and_only_a_schedule_is_missed, 2)
{
	(void)load_with(
		"", _i ? "jobs: {j: {image: j, triggers: {schedule: ['0 * * * *']}}}\n"
		       : "jobs: {j: {image: j, triggers: {manual: true}}}\n");
	ck_assert_ptr_null(compose_service(compose, "j"));
	ck_assert_uint_eq(diags_count_errors(&diags), 0);
	ck_assert_uint_eq(diags_count_warnings(&diags), (size_t)_i);
}

TEST(other_services_are_called_by_their_containers)
{
	const struct service *s = load_with("    links: ['kafka1:broker']\n"
					    "    external_links: [outside]\n"
					    "    volumes_from: ['kafka1:ro']\n"
					    "    network_mode: service:kafka1\n"
					    "    pid: service:kafka1\n",
					    "");

	ck_assert_str_eq(s->links.items[0], "proj-kafka1-1:broker");
	ck_assert_str_eq(s->links.items[2], "outside:outside");
	ck_assert_str_eq(s->spec.volumes_from.items[0], "proj-kafka1-1:ro");
	ck_assert_str_eq(s->spec.network_mode, "container:proj-kafka1-1");
	ck_assert_str_eq(s->spec.pid_mode, "container:proj-kafka1-1");
	ck_assert_uint_eq(s->n_depends, 1); /* it starts after the node */
	ck_assert_int_eq(s->wave, 1);
}

TEST(mounts_keep_what_their_options_say)
{
	const struct service *s = load_with(
		"    volumes:\n"
		"      - /a:/1:ro,z,rslave\n"
		"      - {type: bind, source: /b, target: /2, bind: {selinux: Z, "
		"propagation: shared}}\n"
		"      - {type: volume, source: d, target: /3, volume: {nocopy: true, "
		"subpath: in}}\n"
		"      - {type: tmpfs, target: /4, tmpfs: {size: 1m, mode: 0o1777}}\n"
		"      - {type: tmpfs, target: /5, tmpfs: {mode: '0700'}}\n",
		"volumes: {d: {}}\n");
	const struct mount_map *m = s->spec.mounts;

	ck_assert(m[0].is_read_only && m[0].selinux == 'z');
	ck_assert_str_eq(m[0].propagation, "rslave");
	ck_assert_int_eq(m[1].selinux, 'Z');
	ck_assert_str_eq(m[1].propagation, "shared");
	ck_assert(m[2].no_copy);
	ck_assert_str_eq(m[2].subpath, "in");
	ck_assert_str_eq(m[3].options, "size=1048576,mode=1777");
	ck_assert_str_eq(m[4].options, "mode=700");
}

TEST(a_quota_is_a_number_of_processors)
{
	const struct service *s = load_with(
		"    cpu_quota: 50000\n    cpu_period: 25000\n    oom_score_adj: -500\n",
		"");

	ck_assert_int_eq(s->spec.nano_cpus, 2 * NS_PER_S);
	ck_assert_int_eq(s->spec.oom_score_adj, -500);
}

TEST(a_place_in_a_network_keeps_all_that_is_said_of_it)
{
	const struct service_network *n =
		load_with("    networks:\n"
			  "      n: {gw_priority: 3, mac_address: '02:00:00:00:00:07', "
			  "interface_name: eth7, driver_opts: {a: b}, "
			  "link_local_ips: [169.254.1.1]}\n",
			  "networks: {n: {}}\n")
			->networks;

	ck_assert_int_eq(n->gateway_priority, 3);
	ck_assert_str_eq(n->mac, "02:00:00:00:00:07");
	ck_assert_str_eq(n->link_local_ips.items[0], "169.254.1.1");
	ck_assert_str_eq(pair_list_get(&n->driver_options, "a"), "b");
	ck_assert_str_eq(
		pair_list_get(&n->driver_options, "com.docker.network.endpoint.ifname"),
		"eth7");
}

TEST(a_network_keeps_its_pools)
{
	const struct resource *n;

	(void)load_with("    networks: [n]\n",
			"networks:\n"
			"  n:\n"
			"    enable_ipv6: true\n"
			"    ipam:\n"
			"      config:\n"
			"        - {subnet: 'fd00::/64'}\n"
			"        - {subnet: 10.9.0.0/24, ip_range: 10.9.0.128/25, "
			"aux_addresses: {r: 10.9.0.2}}\n");
	n = compose_network(compose, "n");
	ck_assert(n->has_ipv6);
	ck_assert_uint_eq(n->n_pools, 2);
	ck_assert_str_eq(n->subnet, "10.9.0.0/24");
	ck_assert_str_eq(n->pools[1].range, "10.9.0.128/25");
	ck_assert_str_eq(pair_list_get(&n->pools[1].taken, "r"), "10.9.0.2");
}

TEST(what_is_external_has_the_name_it_has_elsewhere)
{
	struct compose_opts opts = {.project = "other"};
	char *text = xasprintf("services:\n" COMPOSE_NODE "    volumes: ['d:/d']\n%s",
			       "networks: {default: {external: true, name: outside}}\n"
			       "volumes: {d: {external: true}}\n");

	compose_kit_load(text, &opts);
	free(text);
	ck_assert(compose_network(compose, "default")->is_external);
	ck_assert_str_eq(compose_network(compose, "default")->name, "outside");
	ck_assert_str_eq(compose_volume(compose, "d")->name, "d");
}

TEST(secrets_and_configs_that_are_no_files_are_copied)
{
	const struct service *s;

	ck_assert_int_eq(setenv("THE_PASSWORD", "hush", 1), 0);
	s = load_with(
		"    secrets: [pw]\n"
		"    configs: [{source: c, target: /etc/c, mode: 0440, uid: '7'}]\n",
		"secrets: {pw: {environment: THE_PASSWORD}}\n"
		"configs: {c: {content: \"of ${COMPOSE_PROJECT_NAME}\"}}\n");
	ck_assert_int_eq(unsetenv("THE_PASSWORD"), 0);
	ck_assert_uint_eq(s->n_copies, 2);
	ck_assert_str_eq(s->copies[0].path, "/run/secrets/pw");
	ck_assert_str_eq(s->copies[0].text, "hush");
	ck_assert_uint_eq(s->copies[0].mode, 0444);
	ck_assert_str_eq(s->copies[1].path, "/etc/c");
	ck_assert_str_eq(s->copies[1].text, "of proj");
	ck_assert_uint_eq(s->copies[1].mode, 0440);
	ck_assert_uint_eq(s->copies[1].uid, 7);
}

/* Wherever it comes from, and however the file calls the project. */
TEST(the_projects_name_is_a_variable)
{
	struct compose_opts opts = {.project = "wanted"};
	const char *text = "name: ours\nservices:\n" COMPOSE_NODE
			   "      NAME: ${COMPOSE_PROJECT_NAME}\n"
			   "      COMPOSE_PROJECT_NAME:\n"
			   "  built: {build: ., depends_on: [kafka1]}\n";
	const struct service *s;

	compose_kit_load(text, &opts);
	s = compose_service(compose, "kafka1");
	ck_assert_str_eq(service_env(s, "NAME", NULL), "wanted");
	ck_assert_str_eq(service_env(s, "COMPOSE_PROJECT_NAME", NULL), "wanted");
	/* 'docker compose build' does not know what is wanted here. */
	ck_assert_str_eq(compose_service(compose, "built")->spec.image, "ours-built");
}

TEST(in_the_machines_own_network_nodes_are_reached_where_they_listen)
{
	const struct topology *t = compose_topology(compose_kit_load(
		"services:\n"
		"  k1:\n"
		"    image: i\n"
		"    network_mode: host\n"
		"    environment:\n"
		"      KAFKA_NODE_ID: 1\n"
		"      KAFKA_PROCESS_ROLES: broker,controller\n"
		"      KAFKA_CONTROLLER_LISTENER_NAMES: C\n"
		"      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:28193\n"
		"      KAFKA_LISTENERS: P://:28192,C://:28193\n"
		"      KAFKA_ADVERTISED_LISTENERS: P://localhost:28192\n"
		"      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: P:PLAINTEXT,C:PLAINTEXT\n",
		NULL));

	ck_assert_int_eq(t->nodes[0].broker.port, 28192);
	ck_assert_int_eq(t->nodes[0].controller.port, 28193);
	ck_assert_uint_eq(diags_count_warnings(&diags), 0);
}

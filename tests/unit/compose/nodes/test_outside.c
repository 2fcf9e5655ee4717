/* Addresses of servers that the project does not start. */
#include "compose/nodes/outside.h"

#include "base/file.h"
#include "base/mem.h"
#include "compose/port_reservation.h"
#include "replace_kit.h"
#include "scratch.h"
#include "unit.h"

#define OTHER_SERVICES                                                                                                         \
	"  db: {image: postgres, container_name: Crm, ports: ['15432:5432'], networks: {default: {aliases: [db.shop.com]}}}\n" \
	"  cache: {image: redis, network_mode: host}\n"                                                                        \
	"  unused: {image: mongo, profiles: [more], environment: {DB_HOST: x.invalid}}\n"
#define ENV(text) "environment: ['" text "']"

/* Keys of a service, and a part of its only warning; NULL: there is none. */
static const char *const service_rows[][2] = {
	{ENV("KAFKA_BROKERS=kafka:29092,x.invalid:9096"),
	 "service 'app' names a Kafka outside the project: x.invalid:9096, in KAFKA_BROKERS"},
	{ENV("A=SASL_SSL://bus:1234,SASL_SSL://x.invalid:443"), "x.invalid:443"},
	{ENV("Kafka__BootstrapServers=x.invalid"), "x.invalid,"},
	{ENV("OPTS=-Xmx1g -Dbootstrap.servers=x.invalid:1234"),
	 "x.invalid:1234, in OPTS"},
	{ENV("A=postgres://me:hunter2@x.invalid/shop"),
	 "a database outside the project: x.invalid, in A"},
	{ENV("A=postgres://hunter2:5432,/@#hunter2@x.invalid:6432"), "x.invalid:6432"},
	{ENV("A=jdbc:mysql://x.invalid/shop?password=a@hunter2:3306"), "x.invalid,"},
	{ENV("A=jdbc:sqlserver://x.invalid;password=a@hunter2"), "x.invalid,"},
	{ENV("A=jdbc:oracle:thin:me/hunter2@//x.invalid:1521/shop"), "x.invalid:1521"},
	{ENV("A=mongodb+srv://me:hunter2@x.invalid"), "x.invalid,"},
	{ENV("A=redis://:hunter2@[2001:db8::1]:6380"), "[2001:db8::1]:6380"},
	{ENV("A=me:hunter2@tcp(x.invalid:3306)/shop"), "x.invalid:3306"},
	{ENV("A=host=x.invalid password=hunter2:5432 dbname=shop"), "x.invalid,"},
	{ENV("A=Server=x.invalid;Database=shop;Password=hunter2"), "x.invalid,"},
	{ENV("USER_DB_HOST=staging"), "staging,"},
	{"environment: {CRM_HOST: 192.0.2.1, CRM_PORT: 5432}", "192.0.2.1:5432"},
	{"command: app --brokers x.invalid:1234", "x.invalid:1234, in --brokers"},
	{"command: psql -h x.invalid", "x.invalid,"},
	{ENV("PGHOST=host.docker.internal"), "host.docker.internal,"},
	{ENV("DB_HOST=db") ", extra_hosts: ['db:192.0.2.1']", "db,"},
	{ENV("A=localhost:5432") ", network_mode: host", "localhost:5432"},
	{ENV("A=localhost:9092 localhost:6379") ", network_mode: host", NULL},
	{ENV("DB_URL=me:15432") ", extra_hosts: ['me:host-gateway']", NULL},
	{ENV("A=host.docker.internal:9092 localhost:5432 0.0.0.0:9092"), NULL},
	{ENV("KAFKA_BROKERS=kafka:29092,broker:29092,bus:29092"), NULL},
	{ENV("DB_HOSTS=db,crm,db.shop.com,unused,pg") ", links: ['db:pg']", NULL},
	{ENV("DB_HOSTS=$$H:5432,$${H}.invalid:5432,db-$$N,<host>,{{ host }},/run/pg"),
	 NULL},
	{ENV("DB_PASSWORD=hunter2:5432"), NULL},
	{ENV("KAFKA_TOPICS=orders:3"), NULL},
	{ENV("KAFKA_BROKERS=3"), NULL},
	{ENV("KAFKA_SCHEMA_REGISTRY_URL=x.invalid:8081"),
	 "a server outside the project: x.invalid:8081"},
	{"environment: {SMTP_HOST: smtp.example.test, SMTP_PORT: 587}",
	 "smtp.example.test:587"},
	{ENV("BROKER_URL=amqps://me:hunter2@x.example.test:5671"), "x.example.test:5671"},
	{ENV("HOOK=https://x.example.test/services/hunter2"), "x.example.test, in HOOK"},
	{ENV("A=http://db:8080 http://localhost:3000 http://host.docker.internal:81"),
	 NULL},
	{ENV("DATABASE_URL=sqlite://shop.db"), NULL},
	{"command: ['connect(db_host=settings.host, port=5432)']", NULL},
};

static struct plan plan;
static const char *script;
static enum outside_reach reach;

static void assert_outside(const char *command, struct outside_machine machine,
			   const char *expected)
{
	char name[] = "worker", client[] = "program";
	struct workload_plan w = {.name = name,
				  .kind = WORKLOAD_PROGRAM,
				  .client = client,
				  .target = xstrdup_or_null(command),
				  .script_text = xstrdup_or_null(script)};
	struct plan with = plan;
	struct outside_list found = {0};
	const char *text;

	with.programs = &w;
	with.n_programs = command != NULL;
	outside_find(compose, &with, &machine, &found);
	text = found.len ? found.items[found.len - 1].sentence : "";
	ck_assert_msg(expected ? found.len == 1 && strstr(text, expected)
			       : found.len == 0,
		      "found: %s", text);
	ck_assert_ptr_null(strstr(text, "hunter2"));
	if (found.len)
		reach = found.items[0].reach;
	outside_list_release(&found);
	FREE_TEXTS(w.target, w.script_text);
}

SUITE(.setup = replace_kit_open, .teardown = replace_kit_close);

LOOP_TEST(only_an_outside_address_of_a_service_is_named, ARRAY_LEN(service_rows))
{
	char *text = xasprintf(CONFLUENT OTHER_SERVICES "  app: {image: app, %s}\n",
			       service_rows[_i][0]);

	compose_kit_load(text, &kit_opts);
	assert_outside(NULL, (struct outside_machine){0}, service_rows[_i][1]);
	free(text);
}

TEST(a_mounted_file_counts_without_its_comments_and_defaults)
{
	compose_kit_load(CONFLUENT "  app: {image: app, configs: [app]}\n"
				   "configs:\n  app:\n    content: |\n"
				   "      brokers: # was y.invalid:9092\n"
				   "        - example:9092\n"
				   "        - x.invalid:9096\n",
			 &kit_opts);
	assert_outside(NULL, (struct outside_machine){0},
		       "x.invalid:9096, in brokers of a mounted file");
}

static const struct mounted_row {
	/* a file with an address, and one that lists pkg/ */
	const char *file, *marker, *mounted;
	bool counts;
} mounted_rows[] = {
	{"node_modules/pkg/a.js", "list", "", false},
	{"node_modules/pkg/a.js", "list", "node_modules", false},
	{"site-packages/pkg/a.py", "list", "", false},
	{"vendor/pkg/a.go", "vendor/modules.txt", "", false},
	{"vendor/pkg/a.go", "list", "", true},
	{"pkg/a.py", "pkg-1.dist-info/RECORD", "", false},
	{"own/a.py", "pkg-1.dist-info/RECORD", "", true},
	{"a.py", "pyvenv.cfg", "", true},
};

static void write_mounted(const char *dir, const char *name, const char *text)
{
	char *path = path_join(dir, name), *folder = path_dir(path);
	struct err e = {0};

	ck_assert_int_eq(file_make_dirs(folder, &e), 0);
	ck_assert_int_eq(file_write_atomic(path, text, strlen(text), &e), 0);
	FREE_TEXTS(path, folder);
}

LOOP_TEST(installed_libraries_do_not_count, ARRAY_LEN(mounted_rows))
{
	const struct mounted_row *row = &mounted_rows[_i];
	char *dir = scratch_dir();
	char *text = xasprintf(CONFLUENT "  app: {image: app, volumes: ['%s/%s:/app']}\n",
			       dir, row->mounted);

	write_mounted(dir, row->file, "connect('redis://x.invalid:6379')\n");
	write_mounted(dir, row->marker, "other.py,,\npkg/a.py,,");
	compose_kit_load(text, &kit_opts);
	assert_outside(NULL, (struct outside_machine){0},
		       row->counts ? "x.invalid:6379" : NULL);
	FREE_TEXTS(dir, text);
}

TEST(a_program_counts_with_the_variables_that_it_inherits)
{
	char variable[] = "DB_HOST=x.invalid", *environment[] = {variable, NULL};
	struct outside_machine machine = {.environment = environment};

	compose_kit_load(CONFLUENT, &kit_opts);
	assert_outside(NULL, machine, NULL);
	assert_outside("./app localhost:9092", machine, "x.invalid, in DB_HOST");
	assert_outside("DB_HOST=y.invalid ./app", machine, "y.invalid, in DB_HOST");
}

TEST(an_inherited_link_counts_only_if_the_program_reads_it)
{
	char variable[] = "API_URL=https://x.invalid", *environment[] = {variable, NULL};
	struct outside_machine machine = {.environment = environment};

	compose_kit_load(CONFLUENT, &kit_opts);
	assert_outside("python3 app.py", machine, NULL);
	script = "post(os.environ['API_URL'])";
	assert_outside("python3 app.py", machine, "x.invalid, in API_URL");
	ck_assert_int_eq(reach, OUTSIDE_OPEN);
}

static const struct {
	const char *keys;
	enum outside_reach reach;
} network_rows[] = {
	{"networks: [default]", OUTSIDE_FENCED},
	{"network_mode: host", OUTSIDE_OPEN},
	{"network_mode: 'service:kafka'", OUTSIDE_FENCED},
	{"network_mode: 'container:theirs'", OUTSIDE_OPEN},
	{"networks: [default, theirs]", OUTSIDE_OPEN},
	{"networks: [lan]", OUTSIDE_OPEN},
};

LOOP_TEST(only_the_own_bridges_of_a_project_are_fenced, ARRAY_LEN(network_rows))
{
	char *text = xasprintf(
		CONFLUENT "  app: {image: app, " ENV(
			"A=https://x.invalid") ", %s}\n"
					       "networks: {theirs: {external: true}, lan: {driver: macvlan}}\n",
		network_rows[_i].keys);

	compose_kit_load(text, &kit_opts);
	assert_outside(NULL, (struct outside_machine){0}, "x.invalid");
	ck_assert_int_eq(reach, network_rows[_i].reach);
	free(text);
}

TEST(an_allowed_address_is_not_named)
{
	compose_kit_load(CONFLUENT, &kit_opts);
	text_list_add(&plan.allowed_outside, "X.invalid:81");
	text_list_add(&plan.allowed_outside, "[2001:db8::1]");
	assert_outside("./app http://x.invalid:81 http://[2001:db8::1]:5",
		       (struct outside_machine){0}, NULL);
	assert_outside("./app http://x.invalid:82", (struct outside_machine){0},
		       "x.invalid:82");
	text_list_release(&plan.allowed_outside);
}

TEST(a_server_at_9092_matters_only_to_programs)
{
	struct outside_machine machine = {.has_9092_taken = true};

	compose_kit_load("services:\n" COMPOSE_NODE, NULL);
	assert_outside(NULL, machine, NULL);
	assert_outside("./app $KCHAOS_BOOTSTRAP", machine, NULL);
	assert_outside("./app", machine, "localhost:9092 is taken");
}

TEST(a_taken_default_port_matters_only_to_programs)
{
	struct port_reservations *other = port_reservations_new(false);
	uint16_t port = port_reservations_choose(other, "OTHER", 0);
	char *text = xasprintf(
		"services:\n  kafka: {image: apache/kafka, ports: ['${BROKER_PORT:-%d}:9092']}\n",
		port);
	char *command = xasprintf("./app %d", port);

	kit_opts.choose_ports = true;
	compose_kit_load(text, &kit_opts);
	assert_outside(NULL, (struct outside_machine){0}, NULL);
	assert_outside("./app", (struct outside_machine){0},
		       "so service 'kafka' gets port");
	ck_assert_int_eq(reach, OUTSIDE_POSSIBLE);
	assert_outside(command, (struct outside_machine){0},
		       "so service 'kafka' gets port");
	ck_assert_int_eq(reach, OUTSIDE_OPEN);
	assert_outside("./app", (struct outside_machine){.has_project_up = true}, NULL);
	ck_assert(port_has_listener(port));
	port_reservations_hand_over(other, port);
	ck_assert(!port_has_listener(port));
	port_reservations_free(other);
	FREE_TEXTS(text, command);
}

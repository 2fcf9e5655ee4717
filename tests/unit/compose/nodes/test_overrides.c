/* What --set gives the container of a node, for each vendor and each place of its settings. */
#include "base/file.h"
#include "base/mem.h"
#include "compose/nodes/load.h"
#include "compose/nodes/settings.h"
#include "compose_kit.h"
#include "unit.h"

#include <unistd.h>

#define NODE(image, p)                                                     \
	"image: '" image "', environment: {ACKS: '1', " p "NODE_ID: 1, " p \
	"PROCESS_ROLES: 'broker,controller', " p                           \
	"CONTROLLER_LISTENER_NAMES: CONTROLLER, " p                        \
	"CONTROLLER_QUORUM_VOTERS: '1@k:9093', " p                         \
	"LISTENERS: 'PLAINTEXT://:9092,CONTROLLER://:9093', " p            \
	"ADVERTISED_LISTENERS: 'PLAINTEXT://k:9092', KAFKA_NUM_IO_THREADS: 3}"
#define APACHE  NODE("apache/kafka:4.3.1", "KAFKA_")
#define BITNAMI NODE("bitnami/kafka:3.9", "KAFKA_CFG_")
#define START   ", command: kafka-server-start.sh /c/server.properties"
#define THREADS "nodes:num.io.threads=7"

/* clang-format off */
static const struct {
	const char *service, *set, *has, *lacks;
} examples[] = {
	{APACHE, THREADS, "\nKAFKA_NUM_IO_THREADS=7\n", "copy"},
	{NODE("confluentinc/cp-kafka:8.0.0", "KAFKA_"), THREADS, "\nKAFKA_NUM_IO_THREADS=7\n", "CFG"},
	{BITNAMI, THREADS, "\nKAFKA_NUM_IO_THREADS=7\nKAFKA_CFG_NUM_IO_THREADS=7\n", "copy"},
	{NODE("our/kafka", "KAFKA_CFG_"), THREADS, "\nKAFKA_CFG_NUM_IO_THREADS=7\n", "copy"},
	{APACHE ", volumes: ['.:/mnt/shared/config']", THREADS, "mount /mnt/shared/config\nthreads 7", "copy"},
	{APACHE START ", volumes: ['./server.properties:/c/server.properties']", THREADS, "copy /c/server.properties\nthreads 7", "mount"},
	{APACHE START ", volumes: ['.:/c/']", THREADS, "=7\nmount /c/other\ncopy /c/server.properties\nthreads 7", "error"},
	{APACHE START ", volumes: ['.:/c', './server.properties:/c/server.properties']", THREADS, "=7\nmount /c/other\ncopy", "error"},
	{APACHE START ", volumes: ['/c', './server.properties:/c/server.properties']", THREADS, "cannot be kept apart", "threads 7"},
	{BITNAMI ", volumes: ['.:/bitnami', './server.properties:/bitnami/kafka/config/server.properties']", THREADS,
	 "mount /bitnami\nmount /bitnami/kafka/config\ncopy /bitnami/kafka/config/server.properties\nthreads 7", "error"},
	{APACHE START " --override num.io.threads=1", THREADS, "threads 7", "error"},
	{APACHE ", command: [sh, -c, 'kafka-server-start.sh a --override num.io.threads=\"1 \"; true']", THREADS, "threads 7", "error"},
	{APACHE, "node/x:num.io.threads=7", "'x' is none of the nodes: k", "threads 7"},
	{"image: apache/kafka", THREADS, "add --nodes", "threads 7"},
	{APACHE, "ACKS=all", "\nACKS=all\n", "error"},
	{APACHE, "ACKZ=all", "did you mean 'ACKS'", "threads"},
	{APACHE ", labels: {a: '${ACKS:-1}'}", "ACKS=all", "\nACKS=1\n", "error"},
	{APACHE, "service/k:new.name=a=b", "\nnew.name=a=b\n", "error"},
	{APACHE, "service/api:A=1", "no service of yours called 'api'", "threads"},
};
/* clang-format on */

static void describe(const struct service *s, struct strbuf *out)
{
	struct settings all = {0};

	for (size_t i = 0; i < s->n_env; i++)
		strbuf_addf(out, "%s=%s\n", s->env[i].key, s->env[i].value);
	for (size_t i = 0; i < s->spec.n_mounts; i++)
		strbuf_addf(out, "mount %s\n", s->spec.mounts[i].target);
	for (size_t i = 0; i < s->n_copies; i++)
		strbuf_addf(out, "copy %s\n", s->copies[i].path);
	settings_read(s, &all, NULL);
	strbuf_addf(out, "threads %s\n", settings_get(&all, "num.io.threads", NULL));
	settings_release(&all);
}

static char *write_properties(const char *dir, const char *name)
{
	static const char text[] = "num.io.threads=2\\";
	char *path = path_join(dir, name);
	struct err e = {0};

	ck_assert_int_eq(file_write_atomic(path, text, strlen(text), &e), 0);
	return path;
}

static void load_in_folder(const char *service, const struct overrides *sets)
{
	char dir[] = "/tmp/kchaos-set-XXXXXX";
	char *file = write_properties(mkdtemp(dir), "server.properties");
	char *other = write_properties(dir, "other"), *path = path_join(dir, "c.yaml");
	char *text = xasprintf("name: p\nservices: {k: {%s}}", service);

	compose = compose_parse(path, text, strlen(text),
				&(struct compose_opts){.overrides = sets}, &diags);
	ck_assert(unlink(file) == 0 && unlink(other) == 0 && rmdir(dir) == 0);
	FREE_TEXTS(file, other, path, text);
}

SUITE(.setup = compose_kit_open, .teardown = compose_kit_close);

LOOP_TEST(the_container_gets_the_value_where_it_counts, ARRAY_LEN(examples))
{
	struct overrides sets = {0};
	struct strbuf out = STRBUF_INIT;
	struct err e = {0};

	ck_assert_int_eq(override_parse(&sets, examples[_i].set, &e), 0);
	load_in_folder(examples[_i].service, &sets);
	strbuf_addch(&out, '\n');
	if (compose)
		describe(compose_service(compose, "k"), &out);
	else
		diags_text(&diags, &out);
	ck_assert_msg(strstr(out.buf, examples[_i].has) &&
			      !strstr(out.buf, examples[_i].lacks),
		      "%s", out.buf);
	strbuf_release(&out);
	overrides_release(&sets);
}

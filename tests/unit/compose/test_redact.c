/* The copy of a Compose file that a run keeps. */
#include "base/file.h"
#include "base/mem.h"
#include "compose/nodes/load.h"
#include "compose/nodes/settings.h"
#include "compose/redact.h"
#include "scratch.h"
#include "unit.h"

static const char file[] =
	"x-login: &login MARK # MARK\n"
	"x-unused: {a: MARK}\n"
	"services:\n"
	"  command:\n"
	"    image: apache/kafka:4.3.1\n"
	"    command: kafka-server-start.sh /a.properties --override pw=MARK --override broker.session.timeout.ms=${T:-1234}\n"
	"    configs: [{source: a, target: /a.properties}]\n"
	"    healthcheck: {test: [CMD, login, -pMARK], interval: 1s}\n"
	"    logging: {driver: json-file, options: {token: MARK}}\n"
	"    labels: [a=MARK]\n"
	"    environment: {A: *login, b.c: '${B:-MARK}', D: '${D:+MARK}', E: '${E}', F: }\n"
	"configs:\n"
	"  a:\n"
	"    content: |\n"
	"      node.id = 7\n"
	"      ssl.key.password = MARK\n"
	"      # node.id=MARK\n"
	"      process.roles=broker,controller\n"
	"      controller.quorum.voters=7@command:9093\n"
	"      controller.listener.names=CONTROLLER\n"
	"      listeners=PLAINTEXT://command:9092,CONTROLLER://:9093\n";

static char *copy_of_file(void)
{
	char *dir = scratch_dir(), *path = path_join(dir, "compose.yaml"), *copy;
	struct err e = {0};

	ck_assert_int_eq(file_write_atomic(path, file, strlen(file), &e), 0);
	copy = compose_public_text(path, &e);
	ck_assert_msg(copy != NULL, "%s", e.msg);
	free(path);
	free(dir);
	return copy;
}

TEST(copy_has_no_secret)
{
	char *copy = copy_of_file();

	ck_assert_msg(!strstr(copy, "MARK") && strstr(copy, "E: \"${E}\"") &&
			      strstr(copy, "a=***"),
		      "%s", copy);
	free(copy);
}

TEST(copy_has_the_settings_of_commands_and_configs)
{
	char *copy = copy_of_file();
	struct diags d = DIAGS_INIT;
	struct settings all = {0};
	struct compose *c = compose_parse("/nowhere/compose.yaml", copy, strlen(copy),
					  &(struct compose_opts){}, &d);

	ck_assert_msg(c != NULL, "%s", copy);
	settings_read(compose_service(c, "command"), &all, &d);
	ck_assert_str_eq(settings_get(&all, "node.id", NULL), "7");
	ck_assert_str_eq(settings_get(&all, "broker.session.timeout.ms", NULL), "1234");
	settings_release(&all);
	compose_free(c);
	diags_release(&d);
	free(copy);
}

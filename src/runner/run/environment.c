/* environment.c - what the header of a run says about this machine and about the version of Kafka. */
#include "runner/run/running.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/os.h"
#include "model/kafka/log_format.h"

#include <sys/utsname.h>
#include <unistd.h>

enum { RELEASE_BYTES = 64 * 1024, START_LOG_BYTES = 64 * 1024 * 1024 };

/* Takes `text`, which may be NULL. */
static void environment_take(struct params *env, const char *name, char *text)
{
	if (text && *text)
		params_set(env, name, text, 0);
	free(text);
}

/* "Debian GNU/Linux 12 (bookworm)"; NULL: the system has no such file. Caller frees. */
static char *environment_system_name(void)
{
	static const char key[] = "PRETTY_NAME=\"";
	struct strbuf text = STRBUF_INIT;
	const char *at;
	char *name;

	(void)file_read("/etc/os-release", RELEASE_BYTES, &text, &(struct err){0});
	at = strstr(strbuf_text(&text), key);
	name = at ? xstrndup(at + strlen(key), strcspn(at + strlen(key), "\"\n")) : NULL;
	strbuf_release(&text);
	return name;
}

void running_describe_machine(struct running_scenario *r)
{
	struct params *env = &r->header.environment;
	struct utsname u;
	char number[32];

	environment_take(env, "system", environment_system_name());
	if (uname(&u) == 0)
		environment_take(env, "kernel",
				 xasprintf("%s %s %s", u.sysname, u.release, u.machine));
	environment_take(env, "cpu model", os_cpu_model());
	(void)snprintf(number, sizeof(number), "%ld", sysconf(_SC_NPROCESSORS_ONLN));
	params_set(env, "cpus", number, sysconf(_SC_NPROCESSORS_ONLN));
	(void)snprintf(number, sizeof(number), "%ld",
		       sysconf(_SC_PHYS_PAGES) / 1024 * (sysconf(_SC_PAGESIZE) / 1024));
	params_set(env, "memory_mib", number, 0);
}

/* Caller frees; NULL: its log does not say it. */
static char *node_logged_version(const struct running_scenario *r, const struct node *n)
{
	char *path = xasprintf("%s/logs/%s.log", r->opts->dir, n->name), *version;
	struct strbuf log = STRBUF_INIT;

	(void)file_read(path, START_LOG_BYTES, &log, &(struct err){0});
	version = log_kafka_version(strbuf_text(&log));
	strbuf_release(&log);
	free(path);
	return version;
}

int running_describe_version(struct running_scenario *r, struct err *e)
{
	struct text_list versions = {0};
	struct strbuf all = STRBUF_INIT;

	record_flush(r->record);
	for (size_t i = 0; i < r->topology->len; i++) {
		char *version = node_logged_version(r, &r->topology->nodes[i]);

		if (version && !text_list_has(&versions, version)) {
			text_list_add(&versions, version);
			strbuf_addf(&all, "%s%s", all.len ? ", " : "", version);
		}
		free(version);
	}
	text_list_release(&versions);
	environment_take(&r->header.environment, "kafka version", strbuf_detach(&all));
	return running_write_header(r, e);
}

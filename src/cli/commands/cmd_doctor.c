/* cmd_doctor.c - `kchaos doctor`: checks whether this machine has what kchaos needs, and shows how to install
 * it. */
#include "base/file.h"
#include "base/format.h"
#include "base/mem.h"
#include "base/os.h"
#include "cli/arguments/command.h"
#include "cli/help/checks.h"
#include "cli/open/hosts.h"
#include "cli/output/live.h"
#include "runner/cluster/checkup.h"
#include "runner/load/load.h"
#include "runner/scenario/scenario.h"

#include <arpa/inet.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define DISK_LEAST (INT64_C(5) << 30)

enum { FILE_MAX = 4 * 1024 * 1024 };

/* ---- this machine ---- */

static void cmd_doctor_check_disk(struct checkup *c)
{
	struct statvfs v;
	int64_t free_bytes;

	if (statvfs(".", &v) != 0)
		return;
	free_bytes = (int64_t)v.f_bavail * (int64_t)v.f_frsize;
	checkup_add(c, free_bytes < DISK_LEAST ? CHECK_WARNING : CHECK_OK, "disk",
		    xasprintf("%s free in the current directory", BYTES_TEXT(free_bytes)),
		    free_bytes < DISK_LEAST
			    ? xstrdup("docker system df; docker system prune")
			    : NULL);
}

/* kchaos lets the system choose, so any port of 127.0.0.1 will do. */
static void cmd_doctor_check_ports(struct checkup *c)
{
	struct sockaddr_in a = {.sin_family = AF_INET,
				.sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
	int fd = os_socket(AF_INET, SOCK_STREAM);
	bool can = fd >= 0 && bind(fd, (struct sockaddr *)&a, sizeof(a)) == 0;

	checkup_add(c, can ? CHECK_OK : CHECK_MISSING, "ports",
		    xstrdup(can ? "free ports of 127.0.0.1 are available"
				: "no port of 127.0.0.1 is available"),
		    NULL);
	if (fd >= 0)
		(void)close(fd);
}

static void cmd_doctor_check_kernel(struct checkup *c)
{
	static const struct {
		const char *module, *symbol, *for_what;
	} rows[] = {{"ip_tables", "ipt_do_table", "partition"},
		    {"xt_statistic", "statistic_mt", "loss"},
		    {"xt_length", "length_mt", "lose-responses"},
		    {"sch_tbf", "tbf_enqueue", "rate"},
		    {"sch_netem", "netem_enqueue",
		     "delay, reorder-packets, duplicate-packets, corrupt-packets"}};

	for (size_t i = 0; i < ARRAY_LEN(rows); i++) {
		bool has = os_kernel_has(rows[i].module, rows[i].symbol);

		checkup_add(
			c, has ? CHECK_OK : CHECK_WARNING, "kernel",
			xasprintf(
				"%s (%s)%s", rows[i].module, rows[i].for_what,
				has ? ""
				    : " is not available in the kernel of this machine; a run that requires it is refused at its start"),
			has ? NULL : xasprintf("sudo modprobe %s", rows[i].module));
	}
}

static void cmd_doctor_check_cpu_pressure(struct checkup *c)
{
	bool is_known = os_contended_ns() > 0;

	checkup_add(
		c, is_known ? CHECK_OK : CHECK_WARNING, "pressure",
		xstrdup(is_known
				? "the kernel reports how long programs wait for a CPU"
				: "the kernel does not report how long programs wait for a CPU: kchaos cannot distinguish an overloaded machine from a slow cluster"),
		is_known ? NULL : xstrdup("boot with psi=1"));
}

/* ---- programs and libraries ---- */

static void cmd_doctor_check_librdkafka(struct checkup *c)
{
	struct params environment = {0}, defaults = {0};
	const char *version, *defects;

	load_describe(NULL, &environment, &defaults);
	version = params_text(&environment, "librdkafka", "?");
	defects = params_text(&environment, "librdkafka artefact", NULL);
	if (defects)
		checkup_add(c, CHECK_WARNING, "librdkafka", xstrdup(defects),
			    xstrdup("build kchaos with a newer version: make"));
	else
		checkup_add(c, CHECK_OK, "librdkafka", xstrdup(version), NULL);
	params_release(&environment);
	params_release(&defaults);
}

/* ---- the whole ---- */

/* The image that the shipped Compose files name. */
static char *wanted_image(void)
{
	const char *named = environment_get("KAFKA_IMAGE"), *at;
	struct strbuf text = STRBUF_INIT;
	/* then the name of the image is a guess */
	struct err no_scenario = {0}, no_file = {0};
	char *scenario = scenario_find("minority-outage", &no_scenario);
	char *dir = scenario ? path_dir(scenario) : xstrdup(".");
	char *path = path_join(dir, "../compose/combined-3.yaml");
	char *image = named && *named ? xstrdup(named) : NULL;

	if (!image && file_read(path, FILE_MAX, &text, &no_file) == 0 &&
	    (at = strstr(strbuf_text(&text), "${KAFKA_IMAGE:-")))
		image = xstrndup(at + strlen("${KAFKA_IMAGE:-"),
				 strcspn(at + strlen("${KAFKA_IMAGE:-"), "}"));
	strbuf_release(&text);
	free(scenario);
	free(dir);
	free(path);
	return image ? image : xstrdup("apache/kafka");
}

/* With hosts, faults need the kernels of the hosts, and Docker does not report their features. */
static void cmd_doctor_run_checks(struct checkup *c, const struct hosts *hosts)
{
	char *image = wanted_image();

	if (hosts->len)
		checkup_hosts(c, hosts, image);
	else
		checkup_engine(c, image);
	cmd_doctor_check_disk(c);
	cmd_doctor_check_ports(c);
	if (hosts->len == 0 && os_has_containers() && !c->has_other_kernel)
		cmd_doctor_check_kernel(c);
	if (os_has_containers())
		cmd_doctor_check_cpu_pressure(c);
	cmd_doctor_check_librdkafka(c);
	free(image);
}

int command_doctor(const struct cli *cli, struct err *e)
{
	struct strbuf out = STRBUF_INIT;
	struct checkup c = {0};
	struct hosts hosts;
	int rc = 0;

	if (hosts_of_option(cli, &hosts, e) < 0)
		return -1;
	cmd_doctor_run_checks(&c, &hosts);
	hosts_release(&hosts);
	if (cli->count[OPTION_JSON])
		checks_json(&c, &out);
	else
		checks_text(&c, live_columns(), &out);
	cli_print(&out);
	for (size_t i = 0; i < c.len; i++)
		if (c.at[i].state == CHECK_MISSING)
			rc = 3; /* as a run would end */
	checkup_release(&c);
	return rc;
}

#include "cli/open/outside_check.h"

#include "base/mem.h"
#include "base/spawn.h"
#include "cli/arguments/command.h"
#include "cli/open/project.h"
#include "compose/port_reservation.h"
#include "compose/service.h"
#include "nodes/outside.h"
#include "nodes/store_addresses.h"

#include <strings.h>
#include <unistd.h>

/* Only a command that chooses ports looks at them. */
static struct outside_machine outside_this_machine(const struct compose *c)
{
	return (struct outside_machine){
		.environment = environ,
		.has_9092_taken = c->claims &&
				  !port_reservations_has(c->claims, USUAL_KAFKA_PORT) &&
				  port_has_listener(USUAL_KAFKA_PORT)};
}

/*
 * Diagnostics and the log would mask the address, as any value of a variable. To exempt it would put it into the files
 * of the run, too. So only these two functions show it. They give no place, because that line may have credentials.
 */
void outside_diagnose(const struct compose *c, const struct plan *plan, struct diags *out)
{
	struct outside_machine machine = outside_this_machine(c);
	struct text_list found = {0};

	outside_find(c, plan, &machine, &found);
	for (size_t i = 0; i < found.len; i++) {
		size_t at = out->len;

		diags_report(out, CODE_OUTSIDE, NULL, "%s", found.items[i]);
		if (out->len == at)
			continue;
		free(out->list[at].message);
		out->list[at].message = xstrdup(found.items[i]);
	}
	text_list_release(&found);
}

static void outside_print(const struct text_list *found)
{
	for (size_t i = 0; i < found->len; i++)
		(void)fprintf(stderr, "kchaos: warning: %s [%s]\n", found->items[i],
			      code_text(CODE_OUTSIDE));
}

bool outside_warn(const struct opened *o)
{
	struct outside_machine machine = outside_this_machine(o->compose);
	struct text_list found = {0};
	bool has_any;

	outside_find(o->compose, &o->plan, &machine, &found);
	outside_print(&found);
	has_any = found.len > 0;
	text_list_release(&found);
	return has_any;
}

void outside_warn_before_up(const struct cli *cli, const struct opened *o)
{
	struct outside_machine machine = outside_this_machine(o->compose);
	struct text_list found = {0};
	struct err unasked = {0}; /* then all warnings stand */

	outside_find(o->compose, &o->plan, &machine, &found);
	if (found.len &&
	    project_is_ours(cli, compose_project(o->compose), &unasked) > 0) {
		machine.has_project_up = true;
		text_list_release(&found);
		outside_find(o->compose, &o->plan, &machine, &found);
	}
	outside_print(&found);
	text_list_release(&found);
}

/* Some CI systems give their jobs a terminal. */
static bool outside_may_ask(const struct cli *cli)
{
	/* NOLINTNEXTLINE(concurrency-mt-unsafe): nothing changes the environment meanwhile */
	const char *ci = getenv("CI");

	return cli_allows(cli->command, OPTION_YES) && !cli->count[OPTION_YES] &&
	       !(ci && *ci) && isatty(STDIN_FILENO) && isatty(STDERR_FILENO);
}

static bool outside_read_yes(void)
{
	char line[256], *rest = NULL;
	const char *word;

	if (!fgets(line, sizeof(line), stdin)) {
		(void)fputc('\n', stderr);
		return false;
	}
	word = strtok_r(line, " \t\r\n", &rest);
	return word && (strcasecmp(word, "y") == 0 || strcasecmp(word, "yes") == 0);
}

int outside_confirm(const struct cli *cli, const struct opened *o, struct err *e)
{
	if (!outside_warn(o) || !outside_may_ask(cli))
		return 0;
	(void)fputs("Test traffic may go there, and faults will not. Go on? [y/N] ",
		    stderr);
	if (outside_read_yes())
		return 0;
	return err_set(
		e, CODE_DECLINED,
		"nothing was started; change the address or free the port, or go on with '--yes'");
}

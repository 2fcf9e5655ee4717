#include "cli/open/outside_check.h"

#include "base/mem.h"
#include "base/spawn.h"
#include "cli/arguments/command.h"
#include "cli/open/project.h"
#include "compose/nodes/outside.h"
#include "compose/nodes/store_addresses.h"
#include "compose/port_reservation.h"
#include "compose/service.h"

/* Only a command that chooses ports looks at them. */
static struct outside_machine outside_this_machine(const struct compose *c)
{
	return (struct outside_machine){
		.environment = environ,
		.has_9092_taken = c->claims &&
				  !port_reservations_has(c->claims, USUAL_KAFKA_PORT) &&
				  port_has_listener(USUAL_KAFKA_PORT)};
}

static struct outside_list outside_of(const struct compose *c, const struct plan *plan)
{
	struct outside_machine machine = outside_this_machine(c);
	struct outside_list found = {0};

	outside_find(c, plan, &machine, &found);
	return found;
}

/* They give no place, because that line may have credentials. */
void outside_diagnose(const struct compose *c, const struct plan *plan, struct diags *out)
{
	struct outside_list found = outside_of(c, plan);

	for (size_t i = 0; i < found.len; i++)
		diags_report(out, CODE_OUTSIDE, NULL, "%s", found.items[i].sentence);
	outside_list_release(&found);
}

static void outside_print(const struct outside_address *a)
{
	(void)fprintf(stderr, "kchaos: warning: %s [%s]\n", a->sentence,
		      code_text(CODE_OUTSIDE));
}

bool outside_warn(const struct opened *o)
{
	struct outside_list found = outside_of(o->compose, &o->plan);
	bool has_any = found.len > 0;

	for (size_t i = 0; i < found.len; i++)
		outside_print(&found.items[i]);
	outside_list_release(&found);
	return has_any;
}

void outside_warn_before_up(const struct cli *cli, const struct opened *o)
{
	struct outside_machine machine = outside_this_machine(o->compose);
	struct outside_list found = outside_of(o->compose, &o->plan);
	struct err unasked = {0}; /* then all warnings stand */

	if (found.len &&
	    project_is_ours(cli, compose_project(o->compose), &unasked) > 0) {
		machine.has_project_up = true;
		outside_list_release(&found);
		outside_find(o->compose, &o->plan, &machine, &found);
	}
	for (size_t i = 0; i < found.len; i++)
		outside_print(&found.items[i]);
	outside_list_release(&found);
}

int outside_confirm(const struct cli *cli, const struct opened *o, struct err *e)
{
	struct outside_list found = outside_of(o->compose, &o->plan);
	int rc = cli->count[OPTION_YES] ? 0 : outside_refuse(&found, OUTSIDE_OPEN, e);

	for (size_t i = 0; rc == 0 && i < found.len; i++)
		if (found.items[i].reach != OUTSIDE_FENCED)
			outside_print(&found.items[i]);
	outside_list_release(&found);
	return rc;
}

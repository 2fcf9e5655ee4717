/* cmd_validate.c - `kchaos validate`: prints the errors in scenario files, as text or JSON. */
#include "base/mem.h"
#include "cli/arguments/command.h"
#include "cli/open/open.h"
#include "help/validated.h"

/* The errors were printed already. Keeps only what determines the exit code. */
static int cmd_validate_set_exit_code(const struct err *why, struct err *e)
{
	*e = (struct err){.kind = why->kind, .code = why->code};
	return -1;
}

static int cmd_validate_print_text(const struct cli *cli, struct err *e)
{
	int rc = 0;

	for (size_t i = 0; i < cli->n_args; i++) {
		struct err why = {0};
		struct opened o;

		if (check_scenario(&o, cli, cli->args[i], &why) < 0) {
			cli_print_error(&why);
			rc = cmd_validate_set_exit_code(&why, e);
		} else if (!cli->count[OPTION_QUIET]) {
			(void)printf("%s: ok\n", cli->args[i]);
		}
		opened_release(&o);
	}
	return rc;
}

static int cmd_validate_print_json(const struct cli *cli, struct err *e)
{
	struct validated *files = xcalloc(cli->n_args, sizeof(*files));
	struct strbuf out = STRBUF_INIT;
	int rc = 0;

	for (size_t i = 0; i < cli->n_args; i++) {
		struct err why = {0};

		files[i].file = cli->args[i];
		if (diagnose_scenario(cli, cli->args[i], &files[i].found, &why) < 0)
			rc = cmd_validate_set_exit_code(&why, e);
	}
	validated_json(files, cli->n_args, &out);
	cli_print(&out);
	for (size_t i = 0; i < cli->n_args; i++)
		diags_release(&files[i].found);
	free(files);
	return rc;
}

int command_validate(const struct cli *cli, struct err *e)
{
	return cli->count[OPTION_JSON] ? cmd_validate_print_json(cli, e)
				       : cmd_validate_print_text(cli, e);
}

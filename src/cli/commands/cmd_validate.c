/* cmd_validate.c - `kchaos validate`: prints the errors in scenario files, as text or JSON. */
#include "base/mem.h"
#include "base/utf8.h"
#include "cli/arguments/command.h"
#include "cli/open/open.h"
#include "cli/open/outside_check.h"
#include "cli/open/peculiar_files.h"
#include "compose/build.h"
#include "expect/left_out.h"
#include "help/validated.h"
#include "model/plan/survival.h"

/* The errors were printed already. Keeps only what determines the exit code. */
static int cmd_validate_set_exit_code(const struct err *why, struct err *e)
{
	*e = (struct err){.kind = why->kind, .code = why->code};
	return -1;
}

static void reservation_begin(struct strbuf *out, const char *text)
{
	strbuf_addf(out, "%s%s", out->len ? "; " : ", but ", text);
}

/* The first of each kind; the lines about the replacement have all. */
static void reservation_add_lost(struct strbuf *out, const struct replacement *r)
{
	static const struct {
		enum replacement_kind kind;
		const char *text;
	} rows[] = {
		{REPLACED_ADDRESS_LOST, "the nodes are not at "},
		{REPLACED_PORT_LOST, "nothing listens at "},
		{REPLACED_COMMAND_LOST, "without the script of "},
		{REPLACED_EXEC_LOST, "without the 'docker exec' steps of "},
	};

	for (size_t i = 0; i < ARRAY_LEN(rows); i++)
		for (size_t k = 0; k < r->n_changes; k++)
			if (r->changes[k].kind == rows[i].kind) {
				reservation_begin(out, rows[i].text);
				strbuf_addstr(out, r->changes[k].subject);
				break;
			}
}

/* A plain "ok" means that the whole project will run as it was meant. */
static void cmd_validate_print_ok(const char *name, const struct opened *o,
				  bool traffic_leaves)
{
	const struct compose *c = o->compose;
	const struct replacement *r = &c->topology.replacement;
	struct message broken = may_break_sentence(r);
	struct strbuf but = STRBUF_INIT, line = STRBUF_INIT;

	for (size_t i = 0; i < c->left_out.len; i++)
		strbuf_addf(&but, "%s%s", i ? ", " : ", but without ",
			    c->left_out.items[i].key);
	for (const struct service *s = c->services; s < c->services + c->n_services;
	     s++) {
		if (!service_lacks_dockerfile(s))
			continue;
		reservation_begin(&but, s->name);
		strbuf_addstr(&but, " has no Dockerfile");
	}
	if (broken.en)
		reservation_begin(&but, broken.en);
	else
		reservation_add_lost(&but, r);
	if (plan_outgrows_cluster(&o->plan, &c->topology))
		reservation_begin(&but, "a run fails, as the cluster is too small");
	if (traffic_leaves)
		reservation_begin(&but, "traffic may leave the project");
	utf8_add_escaped(&line, strbuf_text(&but), SIZE_MAX);
	(void)printf("%s: ok%s\n", name, strbuf_text(&line));
	strbuf_release(&line);
	strbuf_release(&but);
	message_release(&broken);
}

static void cmd_validate_print_peculiar(const struct opened *o)
{
	struct diags found = DIAGS_INIT;

	peculiar_files_diagnose(o->compose, &o->plan, &found);
	diags_print(&found);
	diags_release(&found);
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
		} else if (!o.compose) {
			if (!cli->count[OPTION_QUIET])
				(void)printf(
					"%s: ok; its nodes are checked when it runs\n",
					cli->args[i]);
		} else {
			bool leaves = outside_warn(&o);

			cmd_validate_print_peculiar(&o);
			if (!cli->count[OPTION_QUIET])
				cmd_validate_print_ok(cli->args[i], &o, leaves);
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

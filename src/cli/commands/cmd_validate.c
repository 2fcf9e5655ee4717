/* cmd_validate.c - `kchaos validate`: prints what `kchaos run` would refuse in scenario files and options, and the review of their clusters, as text or JSON. */
#include "base/mem.h"
#include "base/utf8.h"
#include "cli/arguments/command.h"
#include "cli/help/validated.h"
#include "cli/open/open.h"
#include "cli/open/outside_check.h"
#include "cli/process/experiments.h"
#include "cli/process/run_checks.h"
#include "compose/build.h"
#include "model/plan/survival.h"
#include "runner/expect/left_out.h"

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
	if (review_count(&o->review, LEVEL_RISK))
		reservation_begin(&but, "the cluster has risks");
	if (traffic_leaves)
		reservation_begin(&but, "its settings name servers outside the project");
	utf8_add_escaped(&line, strbuf_text(&but), SIZE_MAX);
	(void)printf("%s: ok%s\n", name, strbuf_text(&line));
	strbuf_release(&line);
	strbuf_release(&but);
}

/* "NAME", or "NAME with acks=1" for a variant. */
static void cmd_validate_print_accepted(const struct cli *cli, const char *file,
					const struct opened *o)
{
	bool leaves = o->compose && outside_warn(o);
	char *label, *name;

	if (cli->count[OPTION_QUIET])
		return;
	label = series_label(cli, &o->plan);
	name = xasprintf("%s%s%s", file, *label ? " with " : "", label);
	if (o->compose)
		cmd_validate_print_ok(name, o, leaves);
	else
		(void)printf("%s: ok; its nodes are checked when it runs\n", name);
	(void)fflush(stdout); /* before the next error */
	free(name);
	free(label);
}

/* Ends at the first variant that is refused, as a series does. `found` NULL: all is printed, but the error. */
static int cmd_validate_file(const struct cli *cli, const char *file, struct diags *found,
			     struct err *e)
{
	struct variants variants;
	int rc = variants_of_scenario(cli, file, &variants, e);

	for (size_t i = 0; rc == 0 && i < variants.len; i++) {
		struct cli single = series_single_cli(cli, &variants.at[i]);
		struct opened o;

		rc = found ? diagnose_scenario(&o, &single, file, found, e)
			   : check_scenario(&o, &single, file, e);
		if (rc == 0)
			rc = run_check_opened(cli, &o, e);
		if (rc == 0 && !found)
			diags_print(&o.risks);
		if (rc == 0 && review_count(&o.review, LEVEL_BROKEN))
			rc = err_set(e, CODE_FILE_INVALID,
				     "a part of the cluster in %s cannot work",
				     o.plan.compose);
		if (rc == 0 && !found)
			cmd_validate_print_accepted(cli, file, &o);
		opened_release(&o);
		text_list_release(&single.sets);
	}
	variants_release(&variants);
	return rc;
}

static int cmd_validate_print_text(const struct cli *cli, struct err *e)
{
	int rc = 0;

	if (run_check_options(cli, e) < 0)
		return -1;
	for (size_t i = 0; i < cli->n_args; i++) {
		struct err why = {0};

		if (cmd_validate_file(cli, cli->args[i], NULL, &why) < 0) {
			cli_print_error(&why);
			rc = cmd_validate_set_exit_code(&why, e);
		}
	}
	return rc;
}

/* Here --json is the form of the answer, so it goes with any option. Where a run would refuse it, that is a remark. */
static int cmd_validate_diagnose(const struct cli *cli, const char *file,
				 struct diags *found, struct err *e)
{
	struct cli without_json = *cli;
	struct err with_json = {0};

	without_json.count[OPTION_JSON] = 0;
	if (run_check_options(&without_json, e) < 0 ||
	    cmd_validate_file(cli, file, found, e) < 0) {
		if (e->code != CODE_FILE_INVALID) /* that one only counts */
			diags_report(found, e->code, NULL, "%s", e->msg);
		return -1;
	}
	if (run_check_options(cli, &with_json) < 0)
		diags_remark(found, NULL, "for 'kchaos run', %s", with_json.msg);
	return 0;
}

static int cmd_validate_print_json(const struct cli *cli, struct err *e)
{
	struct validated *files = xcalloc(cli->n_args, sizeof(*files));
	struct strbuf out = STRBUF_INIT;
	int rc = 0;

	for (size_t i = 0; i < cli->n_args; i++) {
		struct err why = {0};

		files[i].file = cli->args[i];
		if (cmd_validate_diagnose(cli, cli->args[i], &files[i].found, &why) < 0)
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

#include "cli/open/program_option.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/yaml/quote.h"
#include "cli/open/program_addresses.h"
#include "compose/service.h"
#include "model/run/ledger.h"
#include "model/run/watched.h"
#include "runner/scenario/script_source.h"

#include <ctype.h>

void option_lines_release(struct option_lines *l)
{
	strbuf_release(&l->top);
	strbuf_release(&l->cluster);
	strbuf_release(&l->workloads);
}

/* ---- topics ---- */

/* Such a topic must get the project's own settings. A script of a set-up service may create any. */
static bool compose_may_create(const struct compose *c, const char *topic)
{
	for (size_t i = 0; c && i < c->n_services; i++) {
		const struct service *s = &c->services[i];

		if (words_mention(&s->spec.cmd, "--create") ||
				    words_mention(&s->spec.entrypoint, "--create")
			    ? words_mention(&s->spec.cmd, topic) ||
				      words_mention(&s->spec.entrypoint, topic)
			    : !s->is_kafka &&
				      (words_mention(&s->spec.cmd, "topic") ||
				       words_mention(&s->spec.entrypoint, "topic")))
			return true;
	}
	return false;
}

static bool compose_creates_no_topic_by_use(const struct compose *c)
{
	for (size_t i = 0; c && i < c->n_services; i++) {
		const char *value = service_env(&c->services[i],
						"KAFKA_AUTO_CREATE_TOPICS_ENABLE", NULL);

		if (value && strcmp(value, "false") == 0)
			return true;
	}
	return false;
}

/* Such a script would wait for its topic until the run is over. */
static void program_report_no_topic(const struct cli *cli, const struct compose *c,
				    const struct script_source *all, struct diags *d)
{
	const struct script_source *client = NULL;

	for (size_t i = 0; i < cli->programs.len; i++) {
		if (all[i].topics.len)
			return;
		if (!client && all[i].servers.len + all[i].variables.len &&
		    script_names_workload(all[i].file))
			client = &all[i];
	}
	if (client && compose_creates_no_topic_by_use(c))
		diags_report(
			d, CODE_PROGRAM_ADDRESS, NULL,
			"no topic was found in the text of %s, and the cluster creates none by itself; name it with '--create-topic'",
			client->file);
}

static void program_choose_topics(const struct cli *cli, const struct compose *c,
				  struct script_source *all, struct diags *d)
{
	bool is_guessed = !cli->count[OPTION_CREATE_TOPIC];

	for (size_t i = 0; i < cli->programs.len; i++)
		is_guessed &= !all[i].creates_topics;
	if (is_guessed)
		program_report_no_topic(cli, c, all, d);
	for (size_t i = 0; i < cli->programs.len; i++) {
		SCOPED(text_list_release) struct text_list named = all[i].topics;

		all[i].topics = (struct text_list){0};
		for (size_t k = 0; is_guessed && k < named.len; k++)
			if (!compose_may_create(c, named.items[k]))
				text_list_add(&all[i].topics, named.items[k]);
	}
	cli_split_list(cli, OPTION_CREATE_TOPIC, &all[0].topics);
}

/* ---- workloads ---- */

/* That of its script, if a workload may be called so. Adds it to `taken`. */
static const char *program_take_name(const struct plan *plan, const char *file,
				     struct text_list *taken)
{
	bool is_usable = script_names_workload(file);
	char *name = xstrdup(is_usable ? file : "script");

	for (int n = 2; plan_workload(plan, name) || plan_program(plan, name) ||
			text_list_has(taken, name);
	     n++) {
		free(name);
		name = xasprintf("%s-%d", is_usable ? file : "script", n);
	}
	text_list_take(taken, name);
	return name;
}

static void program_add_workload(const char *name, const char *command, const char *dir,
				 const struct script_source *s, struct strbuf *out)
{
	struct strbuf whole = STRBUF_INIT;

	for (size_t i = 0; i < s->variables.len; i++)
		strbuf_addf(&whole, "export %s=$KCHAOS_BOOTSTRAP; ",
			    s->variables.items[i]);
	strbuf_addstr(&whole, command);
	strbuf_addf(out, "  %s:\n    program: ", name);
	yaml_add_literal(out, strbuf_text(&whole));
	strbuf_release(&whole);
	if (strcmp(dir, ".") != 0) {
		strbuf_addstr(out, "\n    dir: ");
		yaml_add_literal(out, dir);
	}
	if (s->role != PROGRAM_ROLE_UNKNOWN)
		strbuf_addf(out, "\n    role: %s",
			    s->role == PROGRAM_PRODUCER ? "producer" : "consumer");
	for (size_t i = 0; i < s->topics.len; i++) {
		strbuf_addstr(out, i ? ", " : "\n    topics: [");
		yaml_add_literal(out, s->topics.items[i]);
	}
	strbuf_addf(out, "%s\n    finite: true\n    rerun: true\n    terminal: true\n",
		    s->topics.len ? "]" : "");
}

int program_option_lines(const struct cli *cli, const struct plan *plan,
			 const struct compose *c, const char *dir,
			 struct option_lines *out, struct diags *d, struct err *e)
{
	SCOPED(text_list_release) struct text_list names = {0};
	struct script_source *all;

	if (cli->count[OPTION_CREATE_TOPIC] &&
	    (!cli->programs.len || cli->count[OPTION_ADOPT]))
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"'--create-topic' needs '--program', and a cluster that is not adopted");
	if (!cli->programs.len)
		return 0;
	for (size_t i = 0; i < cli->programs.len; i++)
		if (script_check_present(cli->programs.items[i], e) < 0)
			return -1;
	all = xcalloc(cli->programs.len, sizeof(*all));
	for (size_t i = 0; i < cli->programs.len; i++) {
		script_source_read(&all[i], cli->programs.items[i], ".");
		program_choose_variables(c, cli->programs.items[i], &all[i]);
	}
	program_choose_topics(cli, c, all, d);
	if (c)
		program_add_ports(plan, c, all, cli->programs.len, &out->cluster, d);
	for (size_t i = 0; i < cli->programs.len; i++) {
		program_add_workload(program_take_name(plan, all[i].file, &names),
				     cli->programs.items[i], dir, &all[i],
				     &out->workloads);
		script_source_release(&all[i]);
	}

	/* A scenario with programs or services of its own may mean to feed them. */
	if (!plan->prefix && !plan_watches(plan))
		strbuf_addstr(
			&out->top,
			"prefix: kchaos-    # keeps these topics apart from those of your programs\n");
	free(all);
	return 0;
}

int records_option_lines(const struct cli *cli, const struct plan *plan,
			 struct option_lines *out, struct err *e)
{
	const char *given = cli->value[OPTION_RECORDS];
	size_t before = out->workloads.len;
	int64_t n;

	if (!given)
		return 0;
	if (!str_to_int(given, &n) || n < 1 || n > PERF_RECORDS_MAX)
		return err_set(
			e, CODE_OPTION_VALUE,
			"option '--records' must be a whole number from 1 to %lld, not '%.40s'",
			(long long)PERF_RECORDS_MAX, given);
	for (size_t i = 0; i < plan->n_workloads; i++)
		if (workload_is_perf(&plan->workloads[i]))
			strbuf_addf(&out->workloads, "  %s: {records: %lld}\n",
				    plan->workloads[i].name, (long long)n);
	if (out->workloads.len > before)
		return 0;
	return err_set(
		e, CODE_OPTIONS_TOGETHER,
		"scenario '%s' has no load test: omit '--records', or take homework or load-test",
		plan->name);
}

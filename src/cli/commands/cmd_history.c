/* cmd_history.c - `kchaos history`: prints what a run has seen of a record, or of the examples of its findings. */
#include "base/file.h"
#include "base/mem.h"
#include "cli/open/latest_runs.h"
#include "cli/output/formats.h"
#include "cli/output/live.h"
#include "runner/analyse/analyse.h"
#include "runner/analyse/history/examples.h"
#include "runner/report/folder.h"
#include "runner/report/json/history_json.h"
#include "runner/report/sections/history_section.h"

static void histories_text(const struct findings *f, const struct histories *all,
			   enum lang lang, struct strbuf *out)
{
	struct tree tree = {0};

	for (size_t i = 0; i < all->len; i++) {
		if (i)
			(void)tree_add(&tree, BLOCK_RAW, "\n");
		(void)tree_add(&tree, BLOCK_PARAGRAPH, BOLD_TEXT("%s"),
			       message_in(&all->at[i].title, lang));
		section_history(&(struct report){f, NULL, lang, DETAIL_FULL, &tree, true},
				&all->at[i]);
	}
	tree_to_terminal(&tree, layout_columns(live_columns()), live_may_colour(stdout),
			 out);
	tree_release(&tree);
}

/* Takes `refs`. Returns how many of them the run has; without any, nothing is printed. */
static size_t histories_print(const struct cli *cli, const struct findings *f,
			      struct record_refs refs, enum lang lang)
{
	struct strbuf out = STRBUF_INIT;
	struct histories all = {0};

	for (size_t i = 0; i < refs.len; i++) {
		struct history h = history_make(f, refs.at[i]);

		if (h.len)
			*GROW(all.at, all.len) = h;
		else
			history_release(&h);
	}
	if (all.len && cli->count[OPTION_JSON])
		histories_json(f, &all, &out);
	else if (all.len)
		histories_text(f, &all,
			       cli->value[OPTION_LANG] ? lang
						       : format_run_lang(&f->run->header),
			       &out);
	cli_print(&out);
	for (size_t i = 0; i < all.len; i++)
		history_release(&all.at[i]);
	free(all.at);
	free(refs.at);
	return all.len;
}

#define RECORD_FORMS "name the id of a request, WORKLOAD:NUMBER or TOPIC/PARTITION@OFFSET"

static int history_print_named(const struct cli *cli, const char *dir, const char *name,
			       enum lang lang, struct err *e)
{
	struct record_query query;
	struct findings f;
	struct run run;
	size_t printed = 0;
	int rc = folder_refuse_several(dir, e) < 0 ? -1 : run_open(&run, dir, e);

	if (rc < 0)
		return -1;
	if (record_query_parse(&run, name, &query)) {
		rc = findings_make_outline(&f, &run, &query, e);
		if (rc == 0) {
			printed = histories_print(cli, &f, records_asked_for(&f, &query),
						  lang);
			findings_release(&f);
		}
	}
	run_close(&run);
	return rc < 0 || printed
		       ? rc
		       : err_set(e, CODE_ARGUMENTS,
				 "run '%s' has recorded nothing of '%.100s'; " RECORD_FORMS,
				 dir, name);
}

static int history_print_examples(const struct cli *cli, const char *dir, enum lang lang,
				  struct err *e)
{
	struct record_refs refs = {0};
	struct sentences findings;
	struct loaded_run t;
	size_t printed;

	if (loaded_run_open(&t, dir, 0, e) < 0)
		return -1;
	findings = story_findings(&t.f, &t.v);
	for (size_t i = 0; i < findings.len; i++)
		record_refs_add(&refs, findings.at[i].example);
	sentences_release(&findings);
	/* A scenario may expect its losses. */
	for (size_t i = 0; i < t.v.len && !refs.len; i++)
		record_refs_add(&refs,
				expectation_example(&t.f, t.v.expect_result[i].expect));
	printed = histories_print(cli, &t.f, refs, lang);
	loaded_run_close(&t);
	return printed ? 0
		       : err_set(e, CODE_ARGUMENTS,
				 "run '%s' has no finding about records; " RECORD_FORMS,
				 dir);
}

static bool argument_is_run(const char *text)
{
	return path_is_dir(text) || (strchr(text, '/') && !strchr(text, '@'));
}

int command_history(const struct cli *cli, struct err *e)
{
	struct cli only_run = *cli;
	struct text_list dirs;
	enum lang lang;
	int rc;

	only_run.n_args = cli->n_args == 2 ||
			  (cli->n_args && argument_is_run(cli->args[0]));
	if (format_lang(cli->value[OPTION_LANG], &lang, e) < 0 ||
	    runs_named_or_latest(&only_run, 1, &dirs, e) < 0)
		return -1;
	rc = cli->n_args > only_run.n_args
		     ? history_print_named(cli, dirs.items[0], cli->args[only_run.n_args],
					   lang, e)
		     : history_print_examples(cli, dirs.items[0], lang, e);
	text_list_release(&dirs);
	return rc;
}

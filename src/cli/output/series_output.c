#include "cli/output/series_output.h"

#include "base/file.h"
#include "base/word_list.h"
#include "cli/output/github.h"
#include "cli/output/live.h"
#include "runner/report/document/writeup.h"

void series_print_tree(const struct tree *tree)
{
	struct strbuf text = STRBUF_INIT;

	tree_to_terminal(tree, layout_columns(live_columns()), live_may_colour(stdout),
			 &text);
	cli_print(&text);
}

void series_print(const struct series_result *r)
{
	struct tree tree = {0};

	series_result_tell(r, LANG_EN, true, &tree);
	series_print_tree(&tree);
	tree_release(&tree);
}

/* ---- formats ---- */

static void series_tell_request(const struct report_request *t, struct tree *out)
{
	series_result_tell(t->tell_arg, t->lang, false, out);
}

static int series_as_text(const struct report_request *t, struct strbuf *out,
			  UNUSED struct err *e)
{
	struct tree tree = {0};

	series_result_tell(t->tell_arg, LANG_EN, true, &tree);
	tree_to_terminal(&tree, layout_columns(t->width), t->colour, out);
	tree_release(&tree);
	return 0;
}

static void series_append_summary(const struct series_result *r, struct strbuf *out)
{
	struct tree tree = {.styles_messages = true};

	(void)tree_add(&tree, BLOCK_HEADING, "%s: result of the %s", r->state.scenario,
		       folder_kind_words(r->state.kind));
	series_result_tell(r, LANG_EN, false, &tree);
	/* One section, as that of a run. */
	for (size_t i = 0; i < tree.len; i++)
		if (tree.at[i].kind == BLOCK_HEADING)
			tree.at[i].number = i ? 3 : 2;
	tree_to_markdown(&tree, out);
	tree_release(&tree);
}

static int series_as_summary(const struct report_request *t, struct strbuf *out,
			     UNUSED struct err *e)
{
	series_append_summary(t->tell_arg, out);
	return 0;
}

static int series_as_json(const struct report_request *t, struct strbuf *out,
			  UNUSED struct err *e)
{
	series_state_json(t->state, out);
	return 0;
}

/* The other formats know a series themselves. */
static const struct {
	const char *names;
	report_fn *write;
} series_writers[] = {
	{"text short", series_as_text},
	{"summary", series_as_summary},
	{"json", series_as_json},
	{"html", writeup_print},
};

bool series_has_format(const struct format *format)
{
	return !word_list_has("csv svg png", format->name);
}

int series_write_report(const struct cli *cli, const struct series_result *r,
			const struct format *format, struct report_request t,
			struct err *e)
{
	struct format own = *format;

	if (!series_has_format(format))
		return folder_refuse_several(r->from.dirs[0], e);
	for (size_t i = 0; i < ARRAY_LEN(series_writers); i++)
		if (word_list_has(series_writers[i].names, format->name))
			own.write = series_writers[i].write;
	t.runs = r->series.runs;
	t.len = r->series.len;
	t.series = &r->series;
	t.state = &r->state;
	t.tell = series_tell_request;
	t.tell_arg = r;
	if (format_lang(cli->value[OPTION_LANG], &t.lang, e) < 0)
		return -1;
	if (!cli->value[OPTION_LANG] && t.len)
		t.lang = format_run_lang(&t.runs->run.header);
	return format_write_report(&own, &t, e);
}

/* ---- the files of its folder ---- */

static int series_write_files(const struct cli *cli, const struct series_result *r,
			      struct text_list *names, struct err *e)
{
	static const struct {
		const char *name, *format;
		bool is_of_all_kinds;
	} files[] = {{"junit.xml", "junit", true},
		     {"report.md", "md", false},
		     {"report.html", "print", false}};
	int rc = series_state_save(&r->state, r->from.dirs[0], e);

	for (size_t i = 0; rc == 0 && i < ARRAY_LEN(files); i++) {
		char *path;

		if (!files[i].is_of_all_kinds && r->state.kind != FOLDER_SERIES)
			continue;
		path = path_join(r->from.dirs[0], files[i].name);
		rc = series_write_report(
			cli, r, format_find(files[i].format, e),
			(struct report_request){.file = path, .is_of_run = true}, e);
		if (rc == 0 && names)
			text_list_add(names, path);
		free(path);
	}
	return rc;
}

/* A process that is killed adds nothing more. */
static void series_tell_github_of_start(const struct series_state *s)
{
	struct strbuf text = STRBUF_INIT;
	struct tree tree = {0};

	tree_add_heading(&tree, 2, s->scenario, NULL);
	(void)tree_add(&tree, BLOCK_PARAGRAPH,
		       "A %s has begun. It is " BOLD_TEXT(
			       "unfinished") " unless its result follows.",
		       folder_kind_words(s->kind));
	tree_to_markdown(&tree, &text);
	github_write_section_in_ci(strbuf_text(&text));
	tree_release(&tree);
	strbuf_release(&text);
}

int series_write_start(const struct cli *cli, const char *dir, struct err *e)
{
	struct series_result r;
	int rc = series_result_open(&r, (struct series_source){.dirs = &dir, .len = 1},
				    e);

	if (rc == 0) {
		series_tell_github_of_start(&r.state);
		rc = series_write_files(cli, &r, NULL, e);
	}
	series_result_close(&r);
	return rc;
}

int series_write_result(const struct cli *cli, const struct series_result *r,
			struct text_list *names, struct err *e)
{
	struct strbuf text = STRBUF_INIT;

	series_append_summary(r, &text);
	github_write_section_in_ci(strbuf_text(&text));
	strbuf_release(&text);
	return series_write_files(cli, r, names, e);
}

int series_write_end(const struct cli *cli, const char *dir, struct err *e)
{
	struct series_result r;
	int rc = series_result_open(&r, (struct series_source){.dirs = &dir, .len = 1},
				    e);

	if (rc == 0)
		rc = series_write_result(cli, &r, NULL, e);
	series_result_close(&r);
	return rc;
}

int series_save_tree(const struct tree *tree, const char *dir, const char *name,
		     struct err *e)
{
	char *path = path_join(dir, name);
	struct strbuf text = STRBUF_INIT;
	int rc;

	tree_to_markdown(tree, &text);
	rc = file_write_atomic(path, strbuf_text(&text), text.len, e);
	strbuf_release(&text);
	free(path);
	return rc;
}

void series_remove_junit(const char *run_dir)
{
	char *path = path_join(run_dir, "junit.xml");

	(void)remove(path);
	free(path);
}

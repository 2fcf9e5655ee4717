#include "cli/output/series_output.h"

#include "base/file.h"
#include "cli/output/formats.h"
#include "cli/output/live.h"
#include "cli/output/run_document.h"

void series_print(const struct run_series *s)
{
	struct tree tree = {0};

	run_series_tell_runs(s, LANG_EN, &tree);
	run_series_tell_dots(s, LANG_EN, &tree);
	run_series_tell_result(s, LANG_EN, &tree);
	series_print_tree(&tree);
	tree_release(&tree);
}

static int series_write_file(const struct cli *cli, const struct run_series *s,
			     const char *file, const struct format *format, struct err *e)
{
	struct report_request t = {
		.runs = s->runs, .len = s->len, .file = file, .series = s};

	if (format_lang(cli->value[OPTION_LANG], &t.lang, e) < 0 ||
	    format_write_report(format, &t, e) < 0)
		return -1;
	if (!cli->count[OPTION_QUIET])
		(void)fprintf(stderr, "wrote %s\n", file);
	return 0;
}

int series_write_files(const struct cli *cli, const struct run_series *s, const char *dir,
		       struct err *e)
{
	static const struct {
		const char *name, *format;
	} files[] = {
		{"junit.xml", "junit"}, {"report.md", "md"}, {"report.html", "print"}};
	const char *wanted = cli->value[OPTION_OUT];
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < ARRAY_LEN(files); i++) {
		char *path = path_join(dir, files[i].name);

		rc = series_write_file(cli, s, path, format_find(files[i].format, e), e);
		free(path);
	}
	return rc == 0 && run_document_is_wanted(cli)
		       ? series_write_file(cli, s, wanted, format_of_file(wanted), e)
		       : rc;
}

void series_print_tree(const struct tree *tree)
{
	struct strbuf text = STRBUF_INIT;

	tree_to_terminal(tree, layout_columns(live_columns()), live_may_colour(stdout),
			 &text);
	cli_print(&text);
}

int series_save_and_print(const struct tree *tree, const char *dir, const char *name,
			  struct err *e)
{
	char *path = path_join(dir, name);
	struct strbuf text = STRBUF_INIT;
	int rc;

	tree_to_markdown(tree, &text);
	rc = file_write_atomic(path, strbuf_text(&text), text.len, e);
	strbuf_release(&text);
	series_print_tree(tree);
	free(path);
	return rc;
}

void series_remove_junit(const char *run_dir)
{
	char *path = path_join(run_dir, "junit.xml");

	(void)remove(path);
	free(path);
}

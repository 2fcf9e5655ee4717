#include "runner/report/run_summary.h"

#include "base/clock.h"
#include "base/file.h"
#include "base/mem.h"
#include "runner/record/reader.h"
#include "runner/report/render/json_table.h"
#include "runner/report/series_state.h"

#include <dirent.h>
#include <sys/stat.h>

enum { RESULTS_FORMAT_KNOWN = 1 };
static const size_t most_results = 256U << 20;

static char *results_copy_text(const json_t *root, const char *key)
{
	const char *s = json_string_value(json_object_get(root, key));

	return xstrdup(s ? s : "");
}

static void run_summary_set_results(struct run_summary *b, const json_t *root)
{
	const json_t *all = json_object_get(root, "expectations");
	int64_t from = json_integer_value(json_object_get(root, "begin_ns"));
	int64_t to = json_integer_value(json_object_get(root, "end_ns"));

	b->verdict = results_copy_text(root, "verdict");
	b->sentence = results_copy_text(root, "sentence");
	b->length_ns = to > from && from > -SPAN_MOST && to < SPAN_MOST ? to - from : 0;
	b->expectations = (int64_t)json_array_size(all);
	b->not_held = 0;
	for (size_t i = 0; i < json_array_size(all); i++) {
		const char *v = json_string_value(
			json_object_get(json_array_get(all, i), "verdict"));

		b->not_held += !v || strcmp(v, "pass") != 0;
	}
}

static void parse_results(struct run_summary *b, const struct strbuf *text)
{
	json_error_t at;
	json_t *root = json_loadb(strbuf_text(text), text->len, 0, &at);
	json_int_t format = json_integer_value(json_object_get(root, "format"));

	if (!root)
		b->unjudged = xasprintf("results.json:%d is garbled: %s", at.line,
					at.text);
	else if (format > RESULTS_FORMAT_KNOWN)
		b->unjudged = xstrdup("results.json is of a later version");
	else if (!json_is_string(json_object_get(root, "verdict")))
		b->unjudged = xstrdup("results.json has no verdict");
	else
		run_summary_set_results(b, root);
	json_decref(root);
}

static void read_results(struct run_summary *b)
{
	char *path = path_join(b->dir, "results.json");
	struct strbuf text = STRBUF_INIT;
	struct err e = {0};

	if (!file_exists(path))
		b->unjudged = xstrdup("not analysed yet");
	else if (file_read(path, most_results, &text, &e) < 0)
		b->unjudged = xstrdup(e.msg);
	else
		parse_results(b, &text);
	strbuf_release(&text);
	free(path);
}

static int run_summary_read_run(struct run_summary *b, struct err *e)
{
	if (run_read_header(&b->header, b->dir, e) < 0)
		return -1;
	b->scenario = xstrdup(b->header.plan.name);
	read_results(b);
	return 0;
}

static void run_summary_read_first_run(struct run_summary *b)
{
	struct text_list runs = folder_list_runs(b->dir);
	char *first = runs.len ? path_join(b->dir, runs.items[0]) : NULL;
	struct stat st;

	if (!first || run_read_header(&b->header, first, &(struct err){0}) < 0)
		b->header = (struct run_header){
			.wall_start_ns = stat(b->dir, &st) == 0 ? st.st_mtime * NS_PER_S
								: 0};
	b->n_runs = runs.len;
	text_list_release(&runs);
	free(first);
}

static void run_summary_set_state(struct run_summary *b, const struct series_state *s)
{
	if (!s->scenario) {
		b->scenario = xstrdup_or_null(b->header.plan.name);
		b->unjudged = xstrdup("not analysed yet");
		return;
	}
	b->scenario = xstrdup(s->scenario);
	b->verdict = xstrdup(verdict_name(s->verdict));
	b->sentence = xstrdup(s->sentence);
	b->is_unfinished = !s->is_finished;
	b->n_runs = s->n_runs ? s->n_runs : b->n_runs;
}

static int run_summary_read_several(struct run_summary *b, struct err *e)
{
	struct series_state state;
	int rc = series_state_load(&state, b->dir, e);

	if (rc == 0)
		run_summary_read_first_run(b);
	if (rc == 0 && folder_has_result(b->kind))
		run_summary_set_state(b, &state);
	series_state_release(&state);
	return rc;
}

void run_summary_read(struct run_summary *b, const char *dir)
{
	struct err e = {0};

	*b = (struct run_summary){.dir = path_trimmed(dir),
				  .kind = folder_kind_of(dir),
				  .expectations = -1,
				  .not_held = -1,
				  .length_ns = -1};
	if ((folder_holds_runs(b->kind) ? run_summary_read_several(b, &e)
					: run_summary_read_run(b, &e)) == 0)
		return;
	b->why = xstrdup(e.msg);
	b->code = e.code;
	b->header.wall_start_ns = NEVER;
}

void run_summary_release(struct run_summary *b)
{
	if (!b->why)
		run_header_release(&b->header);
	free(b->dir);
	free(b->scenario);
	free(b->why);
	free(b->unjudged);
	free(b->verdict);
	free(b->sentence);
	*b = (struct run_summary){0};
}

char *run_summary_when(const struct run_summary *b, char *buf, size_t cap)
{
	char wall[40];

	(void)clock_format_wall(wall, sizeof(wall), b->header.wall_start_ns);
	(void)snprintf(buf, cap, "%.10s %.5s", wall, wall + 11);
	return buf;
}

/* ---- a folder of them ---- */

static int newest_first(const void *a, const void *b)
{
	const struct run_summary *x = a, *y = b;

	if (!x->why != !y->why)
		return x->why ? 1 : -1;
	if (!x->why && x->header.wall_start_ns != y->header.wall_start_ns)
		return x->header.wall_start_ns < y->header.wall_start_ns ? 1 : -1;
	return strcmp(x->dir, y->dir);
}

int run_summaries_read(struct run_summaries *all, const char *dir, struct err *e)
{
	enum folder_kind kind = folder_kind_of(dir);
	struct dirent **entries;
	int n;

	*all = (struct run_summaries){0};
	if (kind == FOLDER_RUN)
		return err_set(
			e, CODE_NOT_A_RUN,
			"'%s' is itself the directory of a run: try 'kchaos show %s'",
			dir, dir);
	n = scandir(dir, &entries, NULL, NULL);
	if (n < 0)
		return err_set_errno(
			e, CODE_NOT_A_RUN,
			"'%s' is no folder of runs (name one: 'kchaos runs DIR')", dir);
	for (int i = 0; i < n; i++) {
		char *path = path_join(dir, entries[i]->d_name);

		/* A series also has a folder for its chart. */
		if (entries[i]->d_name[0] != '.' &&
		    (folder_has_result(kind) ? folder_kind_of(path) != FOLDER_OTHER
					     : path_is_dir(path)))
			run_summary_read(GROW(all->run, all->len), path);
		free(path);
		free(entries[i]);
	}
	free(entries);
	if (all->len)
		qsort(all->run, all->len, sizeof(*all->run), newest_first);
	return 0;
}

void run_summaries_release(struct run_summaries *all)
{
	while (all->len > 0)
		run_summary_release(&all->run[--all->len]);
	free(all->run);
	*all = (struct run_summaries){0};
}

/* ---- what `kchaos runs --json` prints ---- */

/* Unknown values are null, so that every object has every member. */
static json_t *summary_seed_json(UNUSED const void *context, const void *summary)
{
	const struct run_summary *b = summary;

	return b->why || !b->header.plan.name ? json_null()
					      : value_count(b->header.plan.seed);
}

static json_t *summary_kind_json(UNUSED const void *context, const void *summary)
{
	return value_text(folder_kind_names[((const struct run_summary *)summary)->kind]);
}

static const struct json_row run_summary_rows[] = {
	{"dir", VALUE_AT(struct run_summary, dir), NULL},
	{"kind", VALUE_MADE("s", summary_kind_json),
	 "run, series, hunt or sweep; runs: another folder with runs; other: none of these"},
	{"why", VALUE_OR_NULL(struct run_summary, why),
	 "why the run cannot be read; its results are then null"},
	{"code", VALUE_CODE(struct run_summary, code),
	 "code of this message, for kchaos explain"},
	{"scenario", VALUE_OR_NULL(struct run_summary, scenario), NULL},
	{"wall_start_ns", VALUE_INSTANT(struct run_summary, header.wall_start_ns),
	 "start of the run, ns since 1970"},
	{"seed", VALUE_MADE("i?", summary_seed_json), NULL},
	{"verdict", VALUE_OR_NULL(struct run_summary, verdict),
	 "pass, fail or inconclusive; null: not analysed"},
	{"sentence", VALUE_OR_NULL(struct run_summary, sentence),
	 "what happened, in one sentence"},
	{"expectations", VALUE_KNOWN(struct run_summary, expectations), NULL},
	{"not_held", VALUE_KNOWN(struct run_summary, not_held),
	 "number of expectations that failed or are inconclusive"},
	{"measured_ns", VALUE_KNOWN(struct run_summary, length_ns),
	 "time from the start of the first phase to the end of the last one"},
	JSON_ROW_END,
};
const struct json_table run_summary_table = {.name = "run", .rows = run_summary_rows};

void run_summaries_json(const struct run_summaries *all, struct strbuf *out)
{
	value_dump(json_table_list(&run_summary_table, all->run, all->len,
				   sizeof(*all->run), NULL),
		   out);
}

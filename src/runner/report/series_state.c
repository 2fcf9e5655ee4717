#include "runner/report/series_state.h"

#include "base/file.h"
#include "base/mem.h"
#include "runner/record/json_layout.h"

enum { SERIES_STATE_BYTES = 1 << 22 };

static const char *const series_state_verdicts[] = {
	[VERDICT_PASS] = "pass",
	[VERDICT_FAIL] = "fail",
	[VERDICT_INCONCLUSIVE] = "inconclusive",
	NULL};

static const struct json_member planned_run_rows[] = {
	MEMBER(TEXT, struct planned_run, name), MEMBER(TEXT, struct planned_run, verdict),
	MEMBER(TEXT, struct planned_run, sentence), MEMBER_END};
static const struct json_layout planned_run_layout = {sizeof(struct planned_run),
						      planned_run_rows};

static const struct json_member series_state_rows[] = {
	MEMBER_OF("kind", ENUM, struct series_state, kind, folder_kind_names),
	MEMBER(TEXT, struct series_state, scenario),
	MEMBER_AS("finished", BOOL, struct series_state, is_finished),
	MEMBER_OF("verdict", ENUM, struct series_state, verdict, series_state_verdicts),
	MEMBER(TEXT, struct series_state, sentence),
	LIST_OF("runs", struct series_state, runs, n_runs, &planned_run_layout),
	MEMBER_END};
static const struct json_layout series_state_layout = {sizeof(struct series_state),
						       series_state_rows};

struct series_state series_state_begin(enum folder_kind kind, const char *scenario)
{
	return (struct series_state){
		.kind = kind,
		.scenario = xstrdup(scenario),
		.verdict = VERDICT_INCONCLUSIVE,
		.sentence = xasprintf("the %s is unfinished", folder_kind_words(kind))};
}

struct planned_run *series_state_add_run(struct series_state *s, const char *name)
{
	struct planned_run *run = GROW(s->runs, s->n_runs);

	*run = (struct planned_run){.name = xstrdup(name)};
	return run;
}

void series_state_release(struct series_state *s)
{
	for (size_t i = 0; i < s->n_runs; i++) {
		free(s->runs[i].name);
		free(s->runs[i].verdict);
		free(s->runs[i].sentence);
	}
	free(s->runs);
	free(s->scenario);
	free(s->sentence);
	*s = (struct series_state){0};
}

void series_state_json(const struct series_state *s, struct strbuf *out)
{
	char *text = json_layout_text(&series_state_layout, s, 2);

	strbuf_addf(out, "%s\n", text);
	free(text);
}

int series_state_save(const struct series_state *s, const char *dir, struct err *e)
{
	char *path = path_join(dir, FOLDER_STATE_FILE);
	struct strbuf text = STRBUF_INIT;
	int rc;

	series_state_json(s, &text);
	rc = file_write_atomic(path, strbuf_text(&text), text.len, e);
	strbuf_release(&text);
	free(path);
	return rc;
}

static bool series_state_parse(struct series_state *s, const struct strbuf *text)
{
	json_t *root = json_loadb(strbuf_text(text), text->len, 0, NULL);
	bool is_whole = root &&
			json_layout_read(&series_state_layout, root, s,
					 &(struct err){0}) == 0 &&
			folder_has_result(s->kind) && s->scenario && s->sentence;

	for (size_t i = 0; is_whole && i < s->n_runs; i++)
		is_whole = s->runs[i].name != NULL;
	json_decref(root);
	return is_whole;
}

static int series_state_read(struct series_state *out, const char *path, struct err *e)
{
	struct strbuf text = STRBUF_INIT;
	int rc = file_read(path, SERIES_STATE_BYTES, &text, e);

	if (rc == 0 && !series_state_parse(out, &text))
		rc = err_set(
			e, CODE_RUN_DAMAGED,
			"'%s' is not as kchaos wrote it: copy the folder again, or name one of its runs",
			path);
	strbuf_release(&text);
	return rc;
}

int series_state_load(struct series_state *out, const char *dir, struct err *e)
{
	char *path = path_join(dir, FOLDER_STATE_FILE);
	int rc;

	*out = (struct series_state){0};
	rc = file_exists(path) ? series_state_read(out, path, e) : 0;
	free(path);
	return rc;
}

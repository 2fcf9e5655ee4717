#include "cli/output/series_result.h"

#include "base/file.h"
#include "base/mem.h"
#include "hunt/cli/hunt_report.h"
#include "runner/report/sections/section_list.h"

static void series_result_conclude(struct series_result *r, enum verdict v,
				   const char *sentence)
{
	r->state.verdict = v;
	free(r->state.sentence);
	r->state.sentence = xstrdup(sentence);
}

static int series_result_open_variants(struct series_result *r, struct err *e)
{
	const struct run_series *s = &r->series;

	if (run_series_open(&r->series, r->from, e) < 0)
		return -1;
	r->state = series_state_begin(FOLDER_SERIES, s->scenario);
	r->state.is_finished = !s->unfinished.len;
	series_result_conclude(r, run_series_verdict(s), run_series_outcome(s).en);
	for (const struct loaded_run *run = s->runs; run < s->runs + s->len; run++) {
		struct planned_run *p = series_state_add_run(&r->state,
							     loaded_run_name(run));

		p->verdict = xstrdup(verdict_name(run->v.overall));
		p->sentence = xstrdup(run->v.sentence.en);
	}
	for (size_t i = 0; i < s->unfinished.len; i++)
		(void)series_state_add_run(&r->state, s->unfinished.items[i]);
	return 0;
}

/* The hunt `last` against those before it. */
static int series_result_check_hunt(const struct series_result *r, size_t last,
				    struct err *e)
{
	const struct hunt_summary *h = &r->hunts[last];

	for (size_t i = 0; i < last; i++) {
		if (strcmp(r->hunts[i].scenario, h->scenario) != 0)
			return err_set(
				e, CODE_ARGUMENTS,
				"'%s' and '%s' have different scenarios: join only hunts of one",
				r->from.dirs[i], r->from.dirs[last]);
		if (r->hunts[i].seed == h->seed && r->hunts[i].shard == h->shard &&
		    r->hunts[i].shards == h->shards)
			return err_set(
				e, CODE_ARGUMENTS,
				"'%s' and '%s' have the same seed and shard, and so the same episodes: name one of them",
				r->from.dirs[i], r->from.dirs[last]);
	}
	return 0;
}

static int series_result_open_hunts(struct series_result *r, struct err *e)
{
	struct hunts_answer answer;

	r->hunts = xcalloc(r->from.len, sizeof(*r->hunts));
	for (size_t i = 0; i < r->from.len; i++)
		if (hunt_summary_load(&r->hunts[i], r->from.dirs[i], e) < 0 ||
		    series_result_check_hunt(r, i, e) < 0)
			return -1;
	answer = hunts_answer_of(r->hunts, r->from.dirs, r->from.len);
	r->state = series_state_begin(FOLDER_HUNT, r->hunts->scenario);
	r->state.is_finished = answer.is_finished;
	series_result_conclude(r, answer.verdict, answer.sentence);
	return 0;
}

static int series_result_check_kinds(struct series_source from, enum folder_kind kind,
				     struct err *e)
{
	if (kind == FOLDER_SWEEP && from.len > 1)
		return err_set(e, CODE_ARGUMENTS,
			       "'%s' is a sweep, which has no shards: name it alone",
			       from.dirs[0]);
	for (size_t i = 1; i < from.len; i++)
		if (folder_kind_of(from.dirs[i]) != kind)
			return err_set(
				e, CODE_ARGUMENTS,
				"'%s' is a %s, and '%s' is none: name only %s, or only runs",
				from.dirs[0], folder_kind_words(kind), from.dirs[i],
				kind == FOLDER_HUNT ? "hunts" : "series");
	return 0;
}

int series_result_open(struct series_result *r, struct series_source from, struct err *e)
{
	enum folder_kind kind = folder_kind_of(from.dirs[0]);

	*r = (struct series_result){.from = from};
	if (series_result_check_kinds(from, kind, e) < 0)
		return -1;
	if (kind == FOLDER_SWEEP)
		return series_state_load(&r->state, from.dirs[0], e);
	return kind == FOLDER_HUNT ? series_result_open_hunts(r, e)
				   : series_result_open_variants(r, e);
}

void series_result_close(struct series_result *r)
{
	for (size_t i = 0; r->hunts && i < r->from.len; i++)
		hunt_summary_release(&r->hunts[i]);
	free(r->hunts);
	run_series_close(&r->series);
	series_state_release(&r->state);
}

/* Where there is nothing else to tell. */
static void series_result_tell_verdict(const struct series_result *r, enum lang lang,
				       struct tree *out)
{
	struct message said = MESSAGE(APP_CLIENT, sentence_verdict(r->state.verdict),
				      r->state.kind == FOLDER_SERIES
					      ? run_series_outcome(&r->series)
					      : message_text(r->state.sentence));

	tree_add(out, BLOCK_PARAGRAPH, "%s", message_in(&said, lang))->mood =
		verdict_style(r->state.verdict);
}

void series_result_tell(const struct series_result *r, enum lang lang, bool has_dots,
			struct tree *out)
{
	if (r->hunts) {
		hunt_report_joined(out, r->hunts, r->from.dirs, r->from.len);
	} else if (r->series.len) {
		run_series_tell_runs(&r->series, lang, out);
		if (has_dots)
			run_series_tell_dots(&r->series, lang, out);
		run_series_tell_result(&r->series, lang, out);
	} else {
		series_result_tell_verdict(r, lang, out);
	}
}

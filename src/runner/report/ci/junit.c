/*
 * junit.c - a run as JUnit XML for build servers.
 *
 * Readers differ in which elements they show, so the text of a failure is complete. Some readers count only the
 * first case of those with equal classname and name, so these are unique in the file. GitLab adds up the times of the
 * cases and Jenkins those of the suites, so both are shares of the run's time, in whole milliseconds.
 */
#include "base/clock.h"
#include "base/mem.h"
#include "runner/report/ci/ci.h"
#include "runner/report/render/escape.h"
#include "runner/report/sections/coverage_story.h"
#include "runner/report/sections/exit_story.h"
#include "runner/report/sections/replacement_story.h"
#include "runner/report/sections/section_list.h"
#include "runner/report/sections/whole_cluster.h"

#include <inttypes.h>

enum { WHOLE_RUN = -1 };

struct junit {
	const struct report_request *all;
	struct strbuf *out;
	char **names; /* of the cases written so far, with their classes */
	size_t n_names;
	int64_t left_ms; /* of the open suite, for its remaining cases */
	size_t left_cases;
};

/* One suite: the expectations of a phase, or of the whole run. */
struct suite {
	const struct loaded_run *run;
	int phase; /* WHOLE_RUN: the run */
};

struct junit_counts {
	size_t tests, failures, errors, skipped;
};

static void junit_count_verdict(struct junit_counts *t, enum verdict v)
{
	t->tests++;
	t->failures += v == VERDICT_FAIL;
	t->errors += v == VERDICT_INCONCLUSIVE;
}

static void junit_count_result(struct junit_counts *t, const struct expect_result *x)
{
	junit_count_verdict(t, x->verdict);
	t->skipped += x->is_idle || x->is_accepted;
}

/* Of a phase, or of the whole run. */
static struct junit_counts junit_suite_counts(const struct suite *s)
{
	struct junit_counts t = {0};

	for (size_t i = 0; i < s->run->v.len; i++)
		if (s->run->v.expect_result[i].expect->phase == s->phase)
			junit_count_result(&t, &s->run->v.expect_result[i]);
	if (s->phase == WHOLE_RUN && s->run->v.len == 0)
		junit_count_verdict(&t, VERDICT_INCONCLUSIVE);
	return t;
}

/* Distinguishes the runs of one scenario file. */
static const char *run_name(const struct junit *j, const struct loaded_run *run)
{
	return j->all->len == 1 ? run->run.header.plan.name : loaded_run_name(run);
}

static int64_t junit_run_ms(const struct loaded_run *run)
{
	return (run->f.end_ns - run->f.begin_ns + NS_PER_MS / 2) / NS_PER_MS;
}

/* Rounded down, so that the phases together are never longer than the run. */
static int64_t junit_phase_ms(const struct suite *s)
{
	const struct phase_finding *p = &s->run->f.phases[s->phase];

	return p->begun ? (p->end_ns - p->begin_ns) / NS_PER_MS : 0;
}

/* A suite has the time of its phase. The first one with cases has all the time that the later ones leave. */
static int64_t junit_suite_ms(const struct suite *s)
{
	int64_t rest_ms = junit_run_ms(s->run);

	if (junit_suite_counts(s).tests == 0)
		return 0;
	for (struct suite other = {s->run, WHOLE_RUN};
	     other.phase < (int)s->run->run.header.plan.n_phases; other.phase++) {
		if (other.phase == s->phase || junit_suite_counts(&other).tests == 0)
			continue;
		if (other.phase < s->phase)
			return junit_phase_ms(s);
		rest_ms -= junit_phase_ms(&other);
	}
	return rest_ms > 0 ? rest_ms : 0;
}

/* Readers take a point for the end of a package's name. Caller frees. */
static char *class_of(const struct junit *j, const struct suite *s)
{
	const char *run = run_name(j, s->run);
	char *class = xasprintf("%s.%s", run,
				plan_scope_name(&s->run->run.header.plan, s->phase));

	for (size_t i = 0, point = strlen(run); class[i]; i++)
		if (class[i] == '.' && i != point)
			class[i] = '-';
	return class;
}

static bool junit_name_is_taken(const struct junit *j, const char *name)
{
	for (size_t i = 0; i < j->n_names; i++)
		if (strcmp(j->names[i], name) == 0)
			return true;
	return false;
}

/* The case's name, numbered where the class has one already. Borrowed. */
static const char *junit_unique_name(struct junit *j, const char *class, const char *name)
{
	char *full = xasprintf("%s\n%s", class, name);

	for (int i = 2; junit_name_is_taken(j, full); i++) {
		free(full);
		full = xasprintf("%s\n%s (%d)", class, name, i);
	}
	*GROW(j->names, j->n_names) = full;
	return strchr(full, '\n') + 1;
}

static void begin_case(struct junit *j, const struct suite *s, const char *name, int line)
{
	const char *file = s->run->run.header.plan.file;
	SCOPED(text_free) char *class = class_of(j, s);
	int64_t share_ms = j->left_ms / (int64_t)j->left_cases--;

	j->left_ms -= share_ms;
	xml_tag(j->out, "    <testcase classname=\"%s\" name=\"%s\" time=\"%.3f\"", class,
		junit_unique_name(j, class, name), ns_to_s(share_ms * NS_PER_MS));
	xml_attr(j->out, "file", file);
	if (line > 0)
		xml_tag(j->out, " line=\"%d\"", line);
	strbuf_addstr(j->out, ">\n");
}

static void junit_append_case(struct junit *j, const struct suite *s,
			      const struct expect_result *x)
{
	const char *element = x->verdict == VERDICT_PASS   ? "system-out"
			      : x->verdict == VERDICT_FAIL ? "failure"
							   : "error";
	struct strbuf lines = STRBUF_INIT, line = STRBUF_INIT;

	begin_case(j, s, x->expect->text ? x->expect->text : x->expect->kind,
		   x->expect->line);
	verdict_append_lines(s->run, x, &lines);
	verdict_append_line(x, &line);
	if (x->is_idle || x->is_accepted)
		strbuf_addstr(j->out, "      <skipped/>\n");
	xml_tag(j->out, "      <%s", element);
	if (x->verdict != VERDICT_PASS)
		xml_tag(j->out, " type=\"%s\" message=\"%s\"",
			x->verdict == VERDICT_FAIL ? "expectation" : "inconclusive",
			strbuf_text(&line));
	strbuf_addch(j->out, '>');
	xml_text(j->out, strbuf_text(&lines));
	strbuf_addf(j->out, "</%s>\n    </testcase>\n", element);
	strbuf_release(&lines);
	strbuf_release(&line);
}

/* A run without expectations has one case, which is inconclusive. */
static void junit_append_empty_case(struct junit *j, const struct suite *s)
{
	const char *sentence = s->run->v.sentence.en;

	begin_case(j, s, "expectations", 0);
	xml_tag(j->out, "      <error type=\"inconclusive\" message=\"%s\">", sentence);
	xml_text(j->out, sentence);
	strbuf_addstr(j->out, "</error>\n    </testcase>\n");
}

static void junit_append_property(struct junit *j, const char *name, const char *value)
{
	if (value && *value)
		xml_tag(j->out, "      <property name=\"%s\" value=\"%s\"/>\n", name,
			value);
}

static void property_topic(struct junit *j, const struct topic_plan *t)
{
	struct strbuf name = STRBUF_INIT, value = STRBUF_INIT;

	strbuf_addf(&name, "topic %s", t->name);
	strbuf_addf(&value, "partitions=%d, replicas=%d", t->partitions, t->replication);
	for (size_t i = 0; i < t->config.len; i++)
		strbuf_addf(&value, ", %s=%s", t->config.item[i].name,
			    t->config.item[i].text);
	junit_append_property(j, strbuf_text(&name), strbuf_text(&value));
	strbuf_release(&name);
	strbuf_release(&value);
}

static void property_replacement(struct junit *j, const struct loaded_run *run)
{
	struct message all = sentences_join(story_replacement_of(&run->f, false));

	junit_append_property(j, "replaced", all.en);
}

static void properties(struct junit *j, const struct loaded_run *run)
{
	const struct run_header *h = &run->run.header;
	SCOPED(text_free) char *seed = xasprintf("%" PRIu64, h->plan.seed);

	strbuf_addstr(j->out, "    <properties>\n");
	junit_append_property(j, "verdict", verdict_name(run->v.overall));
	junit_append_property(j, "question", h->plan.question);
	junit_append_property(j, "run", loaded_run_name(run));
	junit_append_property(j, "kchaos", h->kchaos);
	junit_append_property(j, "librdkafka",
			      params_text(&h->environment, "librdkafka", NULL));
	junit_append_property(j, "image", h->topology.image);
	junit_append_property(j, "image id", h->topology.image_id);
	property_replacement(j, run);
	junit_append_property(j, "seed", seed);
	for (size_t i = 0; i < h->plan.n_topics; i++)
		property_topic(j, &h->plan.topics[i]);
	strbuf_addstr(j->out, "    </properties>\n");
}

static void junit_append_counts(struct junit *j, const struct junit_counts *t,
				int64_t length_ms)
{
	xml_tag(j->out,
		" tests=\"%zu\" failures=\"%zu\" errors=\"%zu\" skipped=\"%zu\" time=\"%.3f\"",
		t->tests, t->failures, t->errors, t->skipped,
		ns_to_s(length_ms * NS_PER_MS));
}

static void cases(struct junit *j, const struct suite *s)
{
	for (size_t i = 0; i < s->run->v.len; i++)
		if (s->run->v.expect_result[i].expect->phase == s->phase)
			junit_append_case(j, s, &s->run->v.expect_result[i]);
	if (s->phase == WHOLE_RUN && s->run->v.len == 0)
		junit_append_empty_case(j, s);
}

static void junit_append_exits(struct junit *j, const struct findings *f)
{
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;

	exits_append_text(f, &text);
	xml_text(j->out, strbuf_text(&text));
}

static void junit_append_cluster(struct junit *j, const struct findings *f,
				 const struct verdicts *v)
{
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;

	sentences_append_lines(story_findings(f, v), &text);
	sentences_append_lines(story_figures(v), &text);
	sentences_append_lines(section_tell(SECTION_APPLICATION, f, v, nullptr, false),
			       &text);
	sentences_append_lines(section_tell(SECTION_YOURS, f, v, nullptr, false), &text);
	sentences_append_lines(story_whole_cluster(f), &text);
	sentences_append_lines(story_coverage(f, v, false), &text);
	strbuf_addch(j->out, '\n');
	xml_text(j->out, strbuf_text(&text));
}

static void suite(struct junit *j, const struct suite *s)
{
	const struct run_header *h = &s->run->run.header;
	const struct findings *f = &s->run->f;
	struct junit_counts t = junit_suite_counts(s);
	char wall[40];

	if (t.tests == 0 && s->phase != WHOLE_RUN)
		return;
	(void)clock_format_wall(
		wall, sizeof(wall),
		h->wall_start_ns +
			(s->phase < 0 ? f->begin_ns : f->phases[s->phase].begin_ns));
	wall[strlen("2026-11-22T17:27:00")] =
		'\0'; /* UTC: the readers' schema has no zone */
	xml_tag(j->out, "  <testsuite name=\"%s: %s\"", run_name(j, s->run),
		plan_scope_name(&h->plan, s->phase));
	j->left_ms = junit_suite_ms(s);
	j->left_cases = t.tests;
	junit_append_counts(j, &t, j->left_ms);
	xml_tag(j->out, " timestamp=\"%s\">\n", wall);
	if (s->phase == WHOLE_RUN)
		properties(j, s->run);
	cases(j, s);
	if (s->phase == WHOLE_RUN) {
		strbuf_addstr(j->out, "    <system-out>");
		xml_text(j->out, s->run->v.sentence.en);
		junit_append_exits(j, f);
		junit_append_cluster(j, f, &s->run->v);
		strbuf_addstr(j->out, "</system-out>\n");
	}
	strbuf_addstr(j->out, "  </testsuite>\n");
}

static void junit_append_series(struct junit *j, enum verdict v)
{
	const struct series_state *s = j->all->state;
	const char *kind = folder_kind_words(s->kind);
	struct junit_counts t = {0};

	junit_count_verdict(&t, v);
	xml_tag(j->out, "  <testsuite name=\"%s: %s\"", s->scenario, kind);
	junit_append_counts(j, &t, 0);
	xml_tag(j->out,
		">\n    <testcase classname=\"kchaos.%s\" name=\"%s\" time=\"0.000\">\n",
		kind, s->scenario);
	if (v != VERDICT_PASS)
		xml_tag(j->out, "      <%s type=\"%s\" message=\"%s\"/>\n",
			v == VERDICT_FAIL ? "failure" : "error",
			v == VERDICT_FAIL ? "expectation" : "inconclusive", s->sentence);
	strbuf_addstr(j->out, "      <system-out>");
	xml_text(j->out, s->sentence);
	strbuf_addstr(j->out, "</system-out>\n    </testcase>\n  </testsuite>\n");
}

static void junit_begin_root(struct junit *j)
{
	struct junit_counts sum = {0};
	int64_t length_ms = 0;
	enum verdict of_series;

	if (series_is_a_test(j->all, &of_series))
		junit_count_verdict(&sum, of_series);
	for (size_t i = 0; i < j->all->len; i++) {
		const struct loaded_run *run = &j->all->runs[i];

		for (size_t k = 0; k < run->v.len; k++)
			junit_count_result(&sum, &run->v.expect_result[k]);
		if (run->v.len == 0)
			junit_count_verdict(&sum, VERDICT_INCONCLUSIVE);
		length_ms += junit_run_ms(run);
	}
	xml_tag(j->out, "<testsuites name=\"kchaos%s%s\"", j->all->len == 1 ? " " : "",
		j->all->len == 1 ? run_name(j, j->all->runs) : "");
	junit_append_counts(j, &sum, length_ms);
	strbuf_addstr(j->out, ">\n");
}

int report_junit(const struct report_request *t, struct strbuf *out, UNUSED struct err *e)
{
	struct junit j = {.all = t, .out = out};
	enum verdict of_series;

	strbuf_addstr(out, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
	junit_begin_root(&j);
	if (series_is_a_test(t, &of_series))
		junit_append_series(&j, of_series);
	for (size_t i = 0; i < t->len; i++) {
		struct suite s = {&t->runs[i], WHOLE_RUN};

		for (; s.phase < (int)t->runs[i].run.header.plan.n_phases; s.phase++)
			suite(&j, &s);
	}
	strbuf_addstr(out, "</testsuites>\n");
	while (j.n_names > 0)
		free(j.names[--j.n_names]);
	free(j.names);
	return 0;
}

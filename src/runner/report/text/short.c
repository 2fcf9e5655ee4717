/* short.c - the last screen of a run: which sections it has, with their labels, and what gives way so that it fits. */
#include "runner/report/text/text.h"

#include "runner/analyse/common/record_names.h"
#include "runner/report/sections/coverage_story.h"
#include "runner/report/sections/story.h"

/* Of a terminal of 24, with a prompt below them. */
enum { SCREEN_LINES = 23 };
/* All of the screen of a scenario that has passed, at the usual width. */
enum { PASS_LINES = 20 };
/* All of the screen of `check`, for up to CHECK_CLIENTS clients; and what each further one may add, and each sign of a cause. */
enum { CHECK_LINES = 32, CHECK_CLIENTS = 3, CLIENT_LINES = 4, SIGN_LINES = 2 };

/* What a screen may do without. Of two sets, the larger number is the better one. */
enum { WITH_CLUSTER = 1, WITH_CLIENTS = 2, WITH_TIMELINE = 4, WITH_PATH = 8 };

struct screen {
	const char *dir;
	bool is_check;
	unsigned with;
	struct sentences findings;
	size_t n_shown, n_outages, cluster_rows;
	/* without the events that the timeline shows */
	bool is_terse;
};

static struct report short_report(const struct text *t, struct tree *to)
{
	return (struct report){t->f, t->v, LANG_EN, DETAIL_SCREEN, to, false};
}

static void short_add_section(const struct text *t, enum section_id id, struct tree *to)
{
	struct report r = short_report(t, to);

	section_add(&r, id);
}

/* "records    2122 acknowledged" */
static void short_print_sections(const struct text *t)
{
	for (enum section_id id = 0; id < SECTION_COUNT; id++) {
		if (id == SECTION_APPLICATION || id == SECTION_EXPECTATIONS ||
		    id == SECTION_NEXT_STEPS)
			continue;
		(void)tree_add_entry(t->tree, section_label(id), ENTRY_COLUMN, "");
		tree_open(t->tree);
		short_add_section(t, id, t->tree);
		tree_close(t->tree);
	}
}

/* Each has the label. */
static void short_print_blocks(const struct text *t, const char *label,
			       const struct tree *blocks, size_t n)
{
	for (size_t i = 0; i < n; i++)
		(void)tree_add_entry(t->tree, label, ENTRY_COLUMN, blocks->at[i].text);
}

/* A run that has waited for traffic in vain has none. */
static void short_print_entries(const struct report *r, enum section_id id)
{
	if (section_parts[id].add_entries && !findings_idle_ns(r->f))
		section_parts[id].add_entries(r);
}

static void short_print_coverage(const struct report *r)
{
	if (findings_idle_ns(r->f))
		return;
	struct message untried = sentence_of_covered(r->f, r->v, COVERED_BUG,
						     COVERAGE_NOT_TRIED);
	struct message faults = sentence_of_covered(r->f, r->v, COVERED_FAULT,
						    COVERAGE_NOT_TRIED);

	if (faults.en)
		message_append(&untried, "; ", faults);
	short_print_entries(r, SECTION_COVERAGE);
	report_add_entry(r, "not tried", untried);
	report_add_entry(
		r, "not seen",
		sentence_of_covered(r->f, r->v, COVERED_APPLICATION, COVERAGE_NOT_SEEN));
}

static void short_print_notes(const struct text *t)
{
	SCOPED(tree_release) struct tree notes = {0};
	struct report r = short_report(t, &notes);

	section_gaps(&r);
	section_remarks(&r);
	short_print_blocks(t, WARNING_TEXT("note"), &notes, notes.len);
}

/* A path is not wrapped, so that it can be copied. */
static void short_print_files(const struct text *t, const struct screen *s)
{
	if (s->dir)
		(void)tree_add(t->tree, BLOCK_RAW, "%-*s%s/report.html\n", ENTRY_COLUMN,
			       "details", s->dir);
	else if (s->is_check)
		(void)tree_add_entry(t->tree, "details", ENTRY_COLUMN, "kchaos report");
}

static void short_print_proof(const struct text *t, const struct screen *s)
{
	SCOPED(text_free) char *name = NULL;

	for (size_t i = 0; i < s->findings.len && !name; i++)
		name = record_name(t->f->run, s->findings.at[i].example);
	if (name)
		(void)tree_add(t->tree, BLOCK_RAW, "%-*skchaos history %s%s%s\n",
			       ENTRY_COLUMN, "proof", s->dir ? s->dir : "",
			       s->dir ? " " : "", name);
}

static void short_print_body(const struct text *t, const struct screen *s)
{
	const struct report r = short_report(t, t->tree);

	section_story_within(&r, s->n_outages, !s->is_terse);
	if (s->with & WITH_TIMELINE)
		short_print_timeline(t, s->with & WITH_CLUSTER ? s->cluster_rows : 0);
	if (s->with & WITH_CLIENTS)
		short_print_entries(&r, SECTION_APPLICATION);
	if (s->is_check && s->with & WITH_PATH)
		short_print_entries(&r, SECTION_IDS);
	short_print_sections(t);
	short_print_coverage(&r);
	short_print_notes(t);
	short_print_files(t, s);
	short_print_proof(t, s);
	section_add(&r, SECTION_EXPECTATIONS);
}

static size_t screen_count_lines(const struct text *t, const struct screen *s,
				 size_t width, bool with_body)
{
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	SCOPED(tree_release) struct tree tree = {0};
	const struct text trial = {t->f, t->v, t->plan, width, &tree};
	size_t lines = 0;

	if (with_body)
		short_print_body(&trial, s);
	text_verdict(&trial, NULL, &s->findings, s->n_shown);
	tree_to_terminal(&tree, width, false, &text);
	for (size_t i = 0; i < text.len; i++)
		lines += text.buf[i] == '\n';
	return lines;
}

static size_t client_count_signs(const struct application_client *c)
{
	size_t n = 0;

	for (size_t i = 0; i < c->n_problems; i++)
		n += c->problems[i].sign && !c->problems[i].is_risk;
	return n;
}

/* Of `check` the whole screen must fit, of other runs the verdict and what follows it. */
static bool screen_fits(const struct text *t, const struct screen *s)
{
	size_t most = SCREEN_LINES, clients = 0;

	if (s->is_check) {
		most = CHECK_LINES;
		for (struct subject c = {0}; subject_next_client(t->f, &c);)
			most += (++clients > CHECK_CLIENTS ? CLIENT_LINES : 0) +
				SIGN_LINES * client_count_signs(c.client);
	}
	return screen_count_lines(t, s, t->width, s->is_check) <= most;
}

/* The same on every terminal, and for the stored run, which lacks the line of the report. */
static bool screen_of_pass_fits(const struct text *t, struct screen s)
{
	s.dir = NULL;
	return screen_count_lines(t, &s, layout_columns(0), true) < PASS_LINES;
}

/* The timeline has each outage, so their lines give way early. Actions never do. */
static void screen_fit_pass(const struct text *t, struct screen *s)
{
	while (s->n_outages > 1 && !screen_of_pass_fits(t, *s))
		s->n_outages--;
	s->is_terse = !screen_of_pass_fits(t, *s);
	s->cluster_rows = 1;
	if (!screen_of_pass_fits(t, *s))
		s->n_outages = 0;
	for (struct screen more = *s;
	     ++more.cluster_rows <= CLUSTER_ROWS && screen_of_pass_fits(t, more);)
		*s = more;
}

/* Findings give way last, from the least one up, each together with its first fix. */
static void screen_fit(const struct text *t, struct screen *s)
{
	if (!s->is_check && t->v->overall == VERDICT_PASS)
		screen_fit_pass(t, s);
	while (s->is_check && s->with && !screen_fits(t, s))
		s->with--;
	while (s->n_shown > 2 && !screen_fits(t, s)) {
		const struct sentence *cut = &s->findings.at[--s->n_shown];

		if (cut->flags & SENTENCE_DETAIL && !(cut[-1].flags & SENTENCE_DETAIL))
			s->n_shown--;
	}
}

void report_text_short(const struct findings *f, const struct verdicts *v,
		       const struct text_style *style, struct strbuf *out)
{
	SCOPED(tree_release) struct tree tree = {0};
	const struct text t = {f, v, &f->run->header.plan, layout_columns(style->width),
			       &tree};
	const struct report r = short_report(&t, &tree);
	struct screen s = {style->dir,
			   report_is_about_application(&r),
			   WITH_PATH | WITH_TIMELINE | WITH_CLIENTS | WITH_CLUSTER,
			   story_findings(f, v),
			   0,
			   STORY_OUTAGES,
			   CLUSTER_ROWS,
			   false};

	s.n_shown = s.findings.len;
	screen_fit(&t, &s);
	if (s.dir)
		(void)tree_add(&tree, BLOCK_RAW, "\n");
	short_print_body(&t, &s);
	text_verdict(&t, NULL, &s.findings, s.n_shown);
	tree_to_terminal(&tree, t.width, style->colour, out);
	sentences_release(&s.findings);
}

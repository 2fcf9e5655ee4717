/* accept_section.c - the lines with which a scenario would accept the findings that have failed its run. */
#include "application/report/application_story.h"

#include "runner/analyse/subjects/acceptance.h"

static void accept_append_quoted(struct strbuf *out, const char *text)
{
	strbuf_addch(out, '\'');
	for (; *text; text++) {
		if (*text == '\'' || *text == '$')
			strbuf_addch(out, *text);
		strbuf_addch(out, *text);
	}
	strbuf_addch(out, '\'');
}

/* A repetition is left out. */
static void accept_append_item(struct strbuf *out, const char *kind, const char *service)
{
	struct strbuf line = STRBUF_INIT;

	strbuf_addf(&line, "  - {finding: %s, service: ", kind);
	accept_append_quoted(&line, service);
	strbuf_addstr(&line, "}\n");
	if (!strstr(strbuf_text(out), strbuf_text(&line)))
		strbuf_addstr(out, strbuf_text(&line));
	strbuf_release(&line);
}

static bool problem_has_failed_run(const struct verdicts *v,
				   const struct client_problem *p)
{
	for (size_t i = 0; i < v->len; i++)
		if (v->expect_result[i].verdict == VERDICT_FAIL &&
		    problem_fails(p, expect_counts(v->expect_result[i].expect)))
			return true;
	return false;
}

void section_accept(const struct report *r)
{
	struct strbuf items = STRBUF_INIT;

	for (struct subject s = {0}; subject_next_client(r->f, &s);)
		for (size_t i = 0; i < s.client->n_problems; i++) {
			const struct client_problem *p = &s.client->problems[i];

			if (problem_has_failed_run(r->v, p) &&
			    !problem_acceptance(r->f, s.client, p))
				accept_append_item(&items, problem_kind_name(p->kind),
						   client_owner(s.client));
		}
	if (items.len) {
		report_add_paragraph(r, MESSAGE_PLAIN(ACCEPTED_HOW), STYLE_NONE);
		tree_add(r->tree, BLOCK_CODE, "%s\n%s",
			 r->f->run->header.plan.n_accepted ? "# accept:" : "accept:",
			 strbuf_text(&items))
			->number = 1;
	}
	strbuf_release(&items);
}

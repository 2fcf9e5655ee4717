/* explain_scenario.c - explains a scenario in the order of its steps, for explain.h. */
#include "base/format.h"
#include "base/layout.h"
#include "base/secret.h"
#include "cli/help/explain.h"
#include "model/plan/expectation.h"
#include "runner/fault/action.h"
#include "runner/selector/selector.h"

#include <inttypes.h>

struct plan_printer {
	const struct plan *plan;
	int width;
	struct strbuf *out;
};

static void explain_print(const struct plan_printer *t, size_t indent, const char *fmt,
			  ...) PRINTF_LIKE(3, 4);
static void explain_print(const struct plan_printer *t, size_t indent, const char *fmt,
			  ...)
{
	va_list ap;

	va_start(ap, fmt);
	layout_vparagraph(t->out, indent, (size_t)t->width, fmt, ap);
	va_end(ap);
}

/* ---- what is there from the beginning ---- */

static void explain_topic(const struct plan_printer *t, const struct topic_plan *p)
{
	SCOPED(strbuf_release) struct strbuf more = STRBUF_INIT;

	if (p->existing) {
		explain_print(
			t, 2,
			"- topic %s: it exists and is not changed; test records that are written into it stay there",
			p->name);
		return;
	}
	for (size_t i = 0; i < p->config.len; i++) {
		const struct param *setting = &p->config.item[i];
		SCOPED(text_free)
		char *shown = secret_shown_setting(setting->name, setting->text);

		strbuf_addf(&more, ", %s %s", setting->name, shown);
	}
	explain_print(t, 2, "- topic %s: %d partition%s, %d replica%s%s", p->name,
		      p->partitions, p->partitions == 1 ? "" : "s", p->replication,
		      p->replication == 1 ? "" : "s", strbuf_text(&more));
}

static void explain_producer(const struct plan_printer *t, const struct workload_plan *w)
{
	double late = ns_to_s(w->late_after_ns);

	if (w->records)
		explain_print(
			t, 2,
			"- %s writes %" PRId64
			" records to %s as fast as they are taken, acks=%s, from phase \"%s\" on",
			w->name, w->records, w->topic, acks_name(w->acks),
			t->plan->phases[w->begin_phase].name);
	else if (w->source)
		explain_print(
			t, 2,
			"- %s copies each record of %s to %s exactly once, in transactions",
			w->name, w->source, w->topic);
	else
		explain_print(
			t, 2,
			"- %s writes %.6g records a second to %s, acks=%s%s; what is not acknowledged %.6g s after it was due is late",
			w->name, (double)w->rate_mps / 1000, w->topic, acks_name(w->acks),
			workload_is_transactional(w) ? ", in transactions" : "", late);
}

static void explain_workload(const struct plan_printer *t, const struct workload_plan *w)
{
	double late = ns_to_s(w->late_after_ns);

	if (w->kind == WORKLOAD_PRODUCE)
		explain_producer(t, w);
	else if (w->kind == WORKLOAD_CONSUME)
		explain_print(
			t, 2,
			"- %s reads %s with %d client%s%s%s; late is %.6g s after a record was acknowledged",
			w->name, w->topic, w->members, w->members == 1 ? "" : "s",
			w->group ? " in group " : "", w->group ? w->group : "", late);
	else
		explain_print(
			t, 2,
			"- %s asks every %.6g s (%s%s%s), gives up after %.6g s; late is %.6g s",
			w->name, ns_to_s(w->every_ns), operation_name(w->ask),
			*w->topic ? ", " : "", w->topic, ns_to_s(w->timeout_ns), late);
}

/* ---- actions ---- */

/* "the active controller: the leader of the quorum" for each word of the selector. */
static void explain_selector(const struct plan_printer *t, const char *text,
			     size_t indent)
{
	struct selector s;
	struct selector_place place;
	struct err ignored = {0};

	if (selector_parse(text, &s, &place, &ignored) < 0)
		return;
	for (size_t i = 0; i < s.len; i++)
		for (const struct selector_row *w = selector_rows; w->name; w++)
			if (w->kind == s.terms[i].kind) {
				explain_print(t, indent, "%s: %s",
					      selector_title(w->kind), w->help);
				break;
			}
	selector_release(&s);
}

static void explain_action_values(const struct action_plan *a, struct strbuf *out)
{
	for (size_t i = 0; i < a->params.len; i++) {
		const struct param *p = &a->params.item[i];
		SCOPED(text_free) char *shown = action_param_shown(p->name, p->text);

		if (strcmp(p->name, "target") != 0 && strcmp(p->name, "as") != 0 &&
		    strcmp(p->name, "at") != 0)
			strbuf_addf(out, ", %s %s", p->name, shown);
	}
}

static void explain_action(const struct plan_printer *t, const struct action_plan *a,
			   size_t indent)
{
	const struct action_row *row = action_find(a->kind);
	const char *target = params_text(&a->params, "target", NULL);
	struct strbuf more = STRBUF_INIT;

	explain_action_values(a, &more);
	if (a->at_ns)
		strbuf_addf(&more, ", not before %s after the phase's beginning",
			    DURATION_TEXT(a->at_ns));
	if (a->label)
		strbuf_addf(&more, "; from then on called '%s'", a->label);
	explain_print(t, indent, "- %s%s%s%s", a->kind, target ? " " : "",
		      target ? target : "", strbuf_text(&more));
	strbuf_release(&more);
	if (row)
		explain_print(t, indent + 4, "%s", row->help);
	if (target)
		explain_selector(t, target, indent + 4);
	for (size_t i = 0; i < a->n_inner; i++)
		explain_action(t, &a->inner[i], indent + 4);
}

/* ---- phases and what must hold ---- */

static void explain_phase_length(const struct phase_plan *p, struct strbuf *out)
{
	const struct until_plan *u = &p->until;

	if (until_is(u, CONDITION_SERVED))
		strbuf_addf(out, "until %s %s available again, at most %s", u->want,
			    strcmp(u->want, "all") == 0 ? "clients are" : "is",
			    DURATION_TEXT(u->timeout_ns));
	else if (u->kind)
		strbuf_addf(out, "until %s %s, at most %s", u->kind, u->want,
			    DURATION_TEXT(u->timeout_ns));
	else
		strbuf_addf(out, "for %s", DURATION_TEXT(p->for_ns));
	if (p->settles)
		strbuf_addstr(out, ", or longer if the cluster has not settled");
}

static void explain_expectations(const struct plan_printer *t, int phase)
{
	for (size_t i = 0; i < t->plan->n_expects; i++) {
		const struct expect_plan *x = &t->plan->expects[i];
		const struct expect_row *row = expect_row_find(x->kind);

		if (x->phase == phase)
			explain_print(t, 2, "must hold: %s (%s)", x->text,
				      row ? row->help : "?");
	}
}

static void explain_phase(const struct plan_printer *t, size_t i)
{
	const struct phase_plan *p = &t->plan->phases[i];
	struct strbuf how_long = STRBUF_INIT;

	explain_phase_length(p, &how_long);
	strbuf_addch(t->out, '\n');
	explain_print(t, 0, "%zu. \"%s\", %s%s", i + 1, p->name, strbuf_text(&how_long),
		      p->n_actions                             ? ":"
		      : until_is(&p->until, CONDITION_WRITTEN) ? ": the load test runs"
							       : ": nothing is done");
	strbuf_release(&how_long);
	if (p->about && *p->about)
		explain_print(t, 2, "%s", p->about);
	for (size_t k = 0; k < p->n_actions; k++)
		explain_action(t, &p->actions[k], 2);
	explain_expectations(t, (int)i);
}

/* ", over the hosts a (rack r1), b (rack r2)" */
static void explain_hosts(const struct plan *p, struct strbuf *out)
{
	for (size_t i = 0; i < p->hosts.len; i++)
		strbuf_addf(out, "%s%s (rack %s)", i ? ", " : ", over the hosts ",
			    p->hosts.at[i].name, p->hosts.at[i].rack);
}

void explain_plan(const struct plan *p, int width, struct strbuf *out)
{
	struct plan_printer t = {p, width, out};

	explain_print(&t, 0, "%s%s%s", p->name, p->about && *p->about ? ": " : "",
		      p->about ? p->about : "");
	if (p->question && *p->question)
		explain_print(&t, 0, "Question: %s", p->question);
	strbuf_addstr(
		out,
		"\nFrom the beginning to the end, on the cluster of its Compose file");
	explain_hosts(p, out);
	strbuf_addstr(out, ":\n");
	for (size_t i = 0; i < p->n_topics; i++)
		explain_topic(&t, &p->topics[i]);
	for (size_t i = 0; i < p->n_workloads; i++)
		explain_workload(&t, &p->workloads[i]);
	for (size_t i = 0; i < p->n_phases; i++)
		explain_phase(&t, i);
	strbuf_addstr(
		out,
		"\nAt the end all faults are reverted, and all records are verified.\n");
	explain_expectations(&t, -1);
}

/* key_figures.c - the few values by which a run is remembered. */
#include "report/sections/section_list.h"
#include "report/sections/workload_story.h"

#include "base/clock.h"
#include "report/sections/outage_story.h"

/* Takes the messages. */
static void key_figure_add(const struct report *r, enum msg_id what, struct message value,
			   struct message note)
{
	tree_add_entry(r->tree, phrase_template(what, r->lang), ENTRY_COLUMN,
		       message_in(&value, r->lang))
		->kind = BLOCK_KEY_FIGURE;
	tree_open(r->tree);
	report_add_paragraph(r, note, STYLE_NONE);
	tree_close(r->tree);
	message_release(&value);
}

static void key_figure_add_outage(const struct report *r)
{
	struct subject s;
	struct subject_outage o = findings_longest_outage(r->f, &s);
	struct message note;

	if (!o.ns) {
		for (s = (struct subject){0};
		     subject_next(r->f, &s) && s.kind == SUBJECT_WORKLOAD;)
			if (s.is_measured) {
				key_figure_add(r, MSG_PAGE_LONGEST_OUT,
					       MESSAGE_PLAIN(PAGE_NONE), MESSAGE_NONE);
				break;
			}
		return;
	}
	note = subject_name(r->f, &s);
	if (o.window)
		message_append(
			&note, ", ",
			operation_targets(o.window->operation) == TARGETS_NODES
				? MESSAGE_PLAIN(ALL_BROKERS)
				: findings_target(r->f, s.workload, o.window->partition));
	message_append(
		&note, ", ",
		message_at((o.window ? outage_start_ns(&o.window->outage) : o.from_ns) -
			   r->f->begin_ns));
	if (o.window)
		message_append(&note, ": ", sentence_main_reason(o.window));
	key_figure_add(r, MSG_PAGE_LONGEST_OUT, sentence_length(o.ns, o.bar_ns), note);
}

/* "fire-hose (acks=1) 2 of 6248": those that lost some, or else the first ones. */
static struct message losses_by_subject(const struct findings *f, bool any_lost)
{
	struct message all = MESSAGE_NONE;
	size_t n = 0;

	for (struct subject s = {0}; subject_next(f, &s);) {
		struct message name;

		if (s.source == SOURCE_NONE || !s.tally.acked ||
		    (any_lost && !s.tally.lost) || n++ >= NAMES_SHOWN)
			continue;
		name = subject_name(f, &s);
		if (s.ledger && s.tally.lost)
			message_append(
				&name, " ",
				message_textf("(acks=%s)",
					      acks_name(f->run->header.plan
								.workloads[s.workload]
								.acks)));
		message_append(&all, ", ",
			       MESSAGE(PAGE_LOST_OF, name, message_number(s.tally.lost),
				       message_number(s.tally.acked)));
	}
	return n > NAMES_SHOWN ? MESSAGE(STORY_MORE, all, message_number(n - NAMES_SHOWN))
			       : all;
}

/* A request that an application has lost need never have been a record. */
static enum msg_id losses_title(const struct findings *f, uint64_t lost)
{
	uint64_t requests = 0;

	for (struct subject s = {0}; subject_next_of(f, SOURCE_IDS, &s);)
		requests += s.tally.lost;
	if (lost ? !requests : !findings_have_source(f, SOURCE_IDS))
		return MSG_PAGE_LOST;
	return lost && requests == lost ? MSG_PAGE_REQUESTS_LOST : MSG_PAGE_BOTH_LOST;
}

/* None, unless the capture proves it. */
static struct message losses_not_in_kafka(const struct findings *f)
{
	struct subject s = subject_of_capture(f);

	if (!s.tally.acked || s.tally.lost || subject_lost_unacknowledged(&s) ||
	    subject_doubt_code(f, &s, DAMAGE_LOST))
		return MESSAGE_NONE;
	return MESSAGE(PAGE_KAFKA_KEPT, message_number(s.tally.acked));
}

static void key_figure_add_lost(const struct report *r)
{
	uint64_t lost = findings_total(r->f, DAMAGE_LOST, NULL);
	uint64_t duplicated = findings_total(r->f, DAMAGE_DUPLICATED, NULL);
	struct doubt doubt = findings_total_doubt(r->f, DAMAGE_LOST);
	enum msg_id title = losses_title(r->f, lost);
	struct message note, kept;

	if (!lost && doubt.code) {
		key_figure_add(r, title, message_text("?"), doubt.text);
		return;
	}
	note = losses_by_subject(r->f, lost > 0);
	kept = title == MSG_PAGE_REQUESTS_LOST ? losses_not_in_kafka(r->f) : MESSAGE_NONE;
	if (kept.en)
		message_append(&note, " · ", kept);
	if (duplicated)
		message_append(&note, " · ",
			       MESSAGE(ARRIVAL_DUPLICATED, message_number(duplicated)));
	key_figure_add(r, title, message_number(lost), note);
	message_release(&doubt.text);
}

void section_key_figures(const struct report *r)
{
	const struct findings *f = r->f;
	const struct plan *plan = &f->run->header.plan;
	char wall[40];

	key_figure_add_outage(r);
	for (size_t i = 0; i < plan->n_workloads; i++) {
		struct message rate = sentence_load_rate(f, i);

		if (rate.en)
			key_figure_add(r, MSG_PAGE_THROUGHPUT, rate,
				       MESSAGE(STORY_WHY,
					       message_text(plan->workloads[i].name),
					       sentence_load_latency(f, i)));
	}
	if (findings_have_records(f))
		key_figure_add_lost(r);
	if (f->observed)
		key_figure_add(r, MSG_PAGE_ELECTIONS,
			       message_number(f->controller_changes), MESSAGE_NONE);
	else
		key_figure_add(r, MSG_PAGE_ELECTIONS, message_text("?"),
			       MESSAGE_PLAIN(STATE_NOT_OBSERVED));
	(void)clock_format_wall(wall, sizeof(wall), f->run->header.wall_start_ns);
	key_figure_add(r, MSG_PAGE_LASTED,
		       message_units("%s", LENGTH_TEXT(f->end_ns - f->begin_ns)),
		       message_textf("%.10s %.8s UTC", wall, wall + 11));
}

/* id_doubts.c - what was not observed of the ids of a workload. The first doubt is the one that the verdict names. */
#include "application/analyse/ids/id_lookup.h"

static void lookup_doubt(struct id_lookup *t, enum code code, struct message why)
{
	if (t->out->doubt.en)
		return;
	t->out->doubt = why;
	t->out->doubt_code = code;
}

/* ---- one stage ---- */

struct stage_case {
	const struct id_lookup *t;
	size_t stage;
};

/* The run ended before it looked for the ids. */
static bool stage_was_not_looked_up(const struct stage_case *x)
{
	return !x->t->events[x->stage];
}

/* The stage could not be read, for example because its service was down. */
static bool stage_is_unread(const struct stage_case *x)
{
	return !x->t->is_read[x->stage];
}

/* A restart of the application has emptied the stage, which may be a list in memory. */
static bool stage_is_volatile(const struct stage_case *x)
{
	return stage_was_emptied(x->t, x->stage);
}

/* The stage has no id at all. It may be the wrong place. */
static bool stage_has_no_id(const struct stage_case *x)
{
	return !x->t->out->stages[x->stage].is_observed;
}

/* The same for a table whose ids are at a later stage, as those of an outbox are. */
static bool empty_table_may_be_outbox(const struct stage_case *x)
{
	return stage_has_no_id(x) && x->t->purged_ns[x->stage] &&
	       !stage_is_last(x->t->plan, x->stage);
}

static struct message say_not_looked_up(const struct stage_case *x)
{
	return MESSAGE(ARRIVAL_NOT_LOOKED_UP, x->t->plan->name);
}

static struct message say_unread(const struct stage_case *x)
{
	const struct event *ev = x->t->events[x->stage];

	return MESSAGE(ARRIVAL_UNREAD, arrival_stage_name(x->t->plan, x->stage),
		       message_recorded(ev && ev->text ? ev->text : ""));
}

static struct message say_emptied(const struct stage_case *x)
{
	return MESSAGE(ARRIVAL_EMPTIED, arrival_stage_name(x->t->plan, x->stage));
}

static struct message say_purged(const struct stage_case *x)
{
	return MESSAGE(ARRIVAL_PURGED, arrival_stage_name(x->t->plan, x->stage));
}

static struct message stage_content_text(const struct stage_plan *s, int64_t read)
{
	if (read <= 0)
		return MESSAGE_PLAIN(ARRIVAL_IS_EMPTY);
	return s->kind == STAGE_TOPIC || s->kind == STAGE_TABLE
		       ? MESSAGE(ARRIVAL_RECORDS_WITHOUT, read)
		       : MESSAGE(ARRIVAL_BYTES_WITHOUT, read);
}

static struct message say_none_found(const struct stage_case *x)
{
	const struct workload_plan *w = x->t->plan;

	return MESSAGE(
		ARRIVAL_NONE_FOUND, w->name, arrival_stage_name(w, x->stage),
		stage_content_text(&w->arrives[x->stage], x->t->events[x->stage]->read));
}

static const struct stage_doubt_rule {
	struct judge_rule rule;
	bool (*holds)(const struct stage_case *x);
	enum code code;
	/* NULL: there is no doubt. */
	struct message (*say)(const struct stage_case *x);
} stage_doubt_rules[] = {
	{RULE(stage_was_not_looked_up, "documents-mongo-correct, edited"),
	 CODE_STAGE_UNREAD, say_not_looked_up},
	{RULE(stage_is_unread, "live-ids-unseen"), CODE_STAGE_UNREAD, say_unread},
	{RULE(stage_is_volatile, "design-outbox, edited"), CODE_STAGE_UNREAD,
	 say_emptied},
	{RULE(empty_table_may_be_outbox, "design-outbox, edited"), CODE_ROLE_UNKNOWN,
	 say_purged},
	{RULE(stage_has_no_id, "live-ids-unseen"), CODE_NO_ID_ARRIVED, say_none_found},
	{OTHERWISE},
};
const struct judge_rule_table stage_doubt_rule_table = RULE_TABLE(stage_doubt_rules);

static void lookup_doubt_stage(struct id_lookup *t, size_t stage)
{
	const struct stage_case x = {t, stage};
	const struct stage_doubt_rule *row = stage_doubt_rules;

	while (RULE_PASSES(t->f, row, &x))
		row++;
	if (row->say)
		lookup_doubt(t, row->code, row->say(&x));
}

/* ---- all stages ---- */

static void lookup_doubt_stages(struct id_lookup *t)
{
	bool keeps_any = false;

	for (size_t i = 0; i < t->plan->n_arrives; i++)
		if (!t->out->stages[i].is_emptied) {
			keeps_any = true;
			lookup_doubt_stage(t, i);
		}
	if (!keeps_any)
		lookup_doubt(t, CODE_HAD_NOTHING_TO_CHECK,
			     MESSAGE(ARRIVAL_NONE_KEEPS, t->plan->name));
}

static void lookup_doubt_excuse(struct id_lookup *t)
{
	if (t->excuse)
		lookup_doubt(t, t->excuse->code,
			     MESSAGE_OF(t->excuse->message,
					arrival_stage_name(t->plan, t->excused_stage)));
}

void lookup_doubts(struct id_lookup *t)
{
	const char *name = t->plan->name;

	if (t->out->tally.acked == 0)
		lookup_doubt(t, CODE_NO_DEMAND, MESSAGE(ARRIVAL_NONE_ACCEPTED, name));
	lookup_doubt_stages(t);
	if (t->unread_beside && t->out->tally.unverified)
		lookup_doubt(t, CODE_STAGE_UNREAD,
			     MESSAGE(ARRIVAL_UNREAD,
				     MESSAGE(ARRIVAL_TOPIC, t->unread_beside->topic),
				     message_recorded(t->unread_beside->text
							      ? t->unread_beside->text
							      : "")));
	lookup_doubt_excuse(t);
	for (size_t i = 0; i < t->plan->n_arrives; i++)
		if (t->may_be_replayed[i] &&
		    !stage_may_repeat(&t->f->run->header.plan, &t->plan->arrives[i]) &&
		    stage_is_last(t->plan, i))
			lookup_doubt(t, CODE_ROLE_UNKNOWN,
				     MESSAGE(ARRIVAL_REPLAYED,
					     arrival_stage_name(t->plan, i)));
	if (t->unproven_topic)
		lookup_doubt(t, CODE_ROLE_UNKNOWN,
			     MESSAGE(ARRIVAL_UNPROVEN_LETTERS, t->unproven_topic));
	if (t->has_unclear_letters)
		lookup_doubt(t, CODE_STAGE_UNREAD,
			     MESSAGE_PLAIN(ARRIVAL_UNCLEAR_LETTERS));
	if (t->out->on_their_way)
		lookup_doubt(t, CODE_NOT_DRAINED,
			     MESSAGE(ARRIVAL_ON_THEIR_WAY, t->out->on_their_way));
	if (t->has_old_backlog)
		lookup_doubt(t, CODE_NOT_DRAINED, MESSAGE_PLAIN(ARRIVAL_OLD_BACKLOG));
	if (!t->is_drained && t->events[0])
		lookup_doubt(t, CODE_NOT_DRAINED,
			     MESSAGE(ARRIVAL_STILL_MOVING, name,
				     message_duration(t->events[0]->late_ns)));
}

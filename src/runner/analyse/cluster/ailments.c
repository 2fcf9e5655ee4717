#include "runner/analyse/cluster/ailments.h"

#include "base/mem.h"

/* ---- episodes together ---- */

struct episode_filter episodes_of_run(const struct findings *f, unsigned only,
				      int64_t longer_than_ns)
{
	return (struct episode_filter){f->health, &f->run->header.topology,
				       f->end_ns, longer_than_ns,
				       only,      {0}};
}

static bool episode_is_meant(const struct episode_filter *which, const struct episode *x)
{
	unsigned traits = (x->was_at_start ? EPISODES_OLD : EPISODES_NEW) |
			  (x->is_open ? EPISODES_OPEN : 0U);

	return (traits & which->only) == which->only &&
	       episode_ns(x, which->now_ns) > which->longer_than_ns &&
	       (!span_ns(which->within) ||
		span_ns(span_within(
			(struct span){x->from_ns,
				      x->from_ns + episode_ns(x, which->now_ns)},
			which->within)));
}

static void ailment_add_nodes(struct ailment *a, const struct topology *t,
			      const struct symptom_row *row)
{
	for (size_t i = 0; row->symptom != SYMPTOM_OFFLINE &&
			   row->symptom != SYMPTOM_UNWRITABLE && i < row->ids.len;
	     i++) {
		const char *known = topology_name(t, row->ids.id[i]);
		SCOPED(text_free)
		char *name = external_node_name(
			row->ids.id[i],
			row->symptom == SYMPTOM_VOTER ? ROLE_CONTROLLER : ROLE_BROKER);

		text_list_add(&a->nodes, known ? known : name);
	}
}

struct ailment ailment_of(const struct episode_filter *which, enum symptom s)
{
	struct ailment a = {0};
	SCOPED(health_release) struct health meant = {0};

	for (size_t i = 0; i < which->health->len; i++) {
		const struct episode *x = &which->health->episodes[i];

		if (x->symptom != s || !episode_is_meant(which, x))
			continue;
		health_note(&meant, s, x->subject, x->id, NULL);
		if (!a.longest || episode_ns(x, which->now_ns) > a.ns) {
			a.longest = x;
			a.ns = episode_ns(x, which->now_ns);
		}
	}
	for (size_t i = 0; i < meant.n_rows; i++) {
		a.count += meant.rows[i].ids.len;
		text_list_add(&a.subjects, meant.rows[i].subject);
		ailment_add_nodes(&a, which->topology, &meant.rows[i]);
	}
	return a;
}

/* The first one of that weight, in the order of the symptoms. */
static struct ailment ailment_first(const struct episode_filter *which,
				    enum symptom_weight weight)
{
	struct ailment a = {0};

	for (enum symptom s = 0; s < SYMPTOM_COUNT && !a.longest; s++)
		if (symptom_weight(s) == weight)
			a = ailment_of(which, s);
	return a;
}

void ailment_release(struct ailment *a)
{
	text_list_release(&a->subjects);
	text_list_release(&a->nodes);
}

bool ailment_repeats_offline(const struct episode_filter *which, const struct ailment *a)
{
	struct ailment offline;

	if (a->longest->symptom != SYMPTOM_UNWRITABLE)
		return false;
	offline = ailment_of(which, SYMPTOM_OFFLINE);
	ailment_release(&offline);
	return offline.count == a->count && offline.ns >= a->ns / 10 * 9;
}

/* ---- sentences ---- */

struct message ailment_what(const struct ailment *a)
{
	enum symptom s = a->longest->symptom;

	if (s == SYMPTOM_BOOTSTRAP)
		return MESSAGE_PLAIN(HEALTH_BOOTSTRAP);
	if (s == SYMPTOM_BROKER || s == SYMPTOM_EMPTY_BROKER)
		return MESSAGE(HEALTH_BROKER, message_of_names(&a->nodes),
			       message_of_names(&a->subjects));
	if (s == SYMPTOM_QUORUM)
		return MESSAGE_PLAIN(HEALTH_QUORUM);
	if (s == SYMPTOM_OFFLINE)
		return MESSAGE(HEALTH_OFFLINE, a->count, message_of_names(&a->subjects));
	if (s == SYMPTOM_UNWRITABLE)
		return MESSAGE(HEALTH_UNWRITABLE, a->count,
			       message_of_names(&a->subjects));
	if (s == SYMPTOM_COMMITS)
		return MESSAGE_PLAIN(HEALTH_COMMITS);
	if (s == SYMPTOM_VOTER)
		return MESSAGE(HEALTH_VOTER, message_of_names(&a->nodes));
	if (s == SYMPTOM_MISSING)
		return MESSAGE(HEALTH_MISSING, message_of_names(&a->nodes));
	if (s == SYMPTOM_NO_METADATA)
		return MESSAGE_PLAIN(HEALTH_NO_METADATA);
	return s == SYMPTOM_DOWN || s == SYMPTOM_STOPPED
		       ? MESSAGE(HEALTH_DOWN, message_of_names(&a->nodes))
		       : MESSAGE(HEALTH_LAGGING, message_of_names(&a->nodes));
}

struct message ailment_sentence(const struct ailment *a)
{
	struct message length = message_outage(a->ns, a->longest->bar_ns,
					       OUTAGE_IN_PROSE);
	struct message m = a->longest->is_open
				   ? MESSAGE(HEALTH_TO_END, ailment_what(a), length)
				   : MESSAGE(HEALTH_FOR, ailment_what(a), length);

	return *a->longest->error ? MESSAGE(STORY_WHY, m, a->longest->error) : m;
}

static void ailment_append(struct message *to, const struct episode_filter *which,
			   enum symptom s)
{
	SCOPED(ailment_release) struct ailment a = ailment_of(which, s);

	if (a.longest && !ailment_repeats_offline(which, &a))
		message_append(to, "; ", ailment_what(&a));
}

struct message ailments_text(const struct episode_filter *which,
			     enum symptom_weight up_to)
{
	struct message all = MESSAGE_NONE;

	for (enum symptom s = 0; s < SYMPTOM_COUNT && symptom_weight(s) <= up_to; s++)
		ailment_append(&all, which, s);
	return all;
}

struct message health_start_text(const struct health *h, const struct topology *t)
{
	const struct episode_filter old = {h, t, 0, -1, EPISODES_OLD, {0}};
	struct message all = ailments_text(&old, WEIGHT_DEGRADED);

	ailment_append(&all, &old, SYMPTOM_DOWN);
	ailment_append(&all, &old, SYMPTOM_UNDER_REPLICATED);
	return all.en ? MESSAGE(HEALTH_AT_START, all) : all;
}

struct message health_fragile_text(const struct health *h, const struct topology *t)
{
	SCOPED(ailment_release)
	struct ailment topics = ailment_of(&(struct episode_filter){h, t, 0, -1, 0, {0}},
					   SYMPTOM_FRAGILE);
	struct message all = message_of_names(&topics.subjects);

	if (health_has(h, SYMPTOM_FRAGILE_QUORUM))
		message_append(&all, "; ", MESSAGE_PLAIN(HEALTH_THE_QUORUM));
	if (health_has(h, SYMPTOM_FRAGILE_BOOTSTRAP))
		message_append(&all, "; ", MESSAGE_PLAIN(HEALTH_ONE_SERVER));
	return all.en ? MESSAGE(HEALTH_FRAGILE, all) : all;
}

struct message health_turnover_text(const struct health *h)
{
	struct turnover t = health_turnover(h);
	struct message m = t.restarted
				   ? MESSAGE(HEALTH_RESTARTED, t.restarted, t.at_start)
				   : MESSAGE_PLAIN(HEALTH_NO_RESTART);

	if (t.joined)
		message_append(&m, ", ", MESSAGE(HEALTH_JOINED, t.joined));
	if (t.removed)
		message_append(&m, ", ", MESSAGE(HEALTH_REMOVED, t.removed));
	if (health_has(h, SYMPTOM_OLD_BOOTSTRAP))
		message_append(&m, "; ", MESSAGE_PLAIN(HEALTH_OLD_BOOTSTRAP));
	return m;
}

/* One look may see a mere change of leader or coordinator. */
int64_t health_told_ns(const struct findings *f)
{
	return ns_min(2600 * NS_PER_MS,
		      health_limit_ns(plan_health(&f->run->header.plan)));
}

struct spans health_outage_spans(const struct findings *f)
{
	const struct episode_filter told = episodes_of_run(f, 0, health_told_ns(f));
	struct spans all = {0};

	for (size_t i = 0; i < f->health->len; i++) {
		const struct episode *x = &f->health->episodes[i];

		if (symptom_weight(x->symptom) == WEIGHT_OUTAGE &&
		    episode_is_meant(&told, x))
			*GROW(all.at, all.len) = (struct span){
				x->from_ns, x->from_ns + episode_ns(x, f->end_ns)};
	}
	spans_join(&all);
	return all;
}

/* ---- rules of the verdict ---- */

/* The end of the last wait for recovery, if that was in vain; else NEVER. */
static int64_t recovery_missed_ns(const struct findings *f)
{
	const struct plan *plan = &f->run->header.plan;
	int64_t at_ns = NEVER;

	for (size_t i = 0; i < plan->n_phases; i++)
		if (until_is(&plan->phases[i].until, CONDITION_HEALTHY))
			at_ns = f->phases[i].ended &&
						f->phases[i].ended_by == PHASE_END_TIMEOUT
					? f->phases[i].end_ns
					: NEVER;
	return at_ns;
}

struct ailment health_failure(const struct findings *f, int64_t limit_ns)
{
	struct episode_filter which = episodes_of_run(f, EPISODES_NEW, limit_ns);
	struct ailment a = ailment_first(&which, WEIGHT_OUTAGE);
	int64_t missed_ns = recovery_missed_ns(f);

	if (a.longest || missed_ns == NEVER)
		return a;
	which.only |= EPISODES_OPEN;
	which.longer_than_ns += f->end_ns - missed_ns;
	return ailment_first(&which, WEIGHT_DEGRADED);
}

static struct span episode_widest(const struct episode *x, int64_t end_ns)
{
	return (struct span){x->from_ns - x->bar_ns,
			     x->is_open ? end_ns : x->to_ns + x->bar_ns};
}

bool canary_explains(const struct findings *f, const char *topic, int32_t partition,
		     struct span outage)
{
	int64_t covered_ns = 0;

	outage = span_within(outage, (struct span){f->begin_ns, f->end_ns});
	for (size_t i = 0; f->health && i < f->health->len; i++) {
		const struct episode *x = &f->health->episodes[i];

		if (x->symptom == SYMPTOM_CANARY && x->id == partition &&
		    strcmp(x->subject, topic) == 0)
			covered_ns += span_ns(
				span_within(outage, episode_widest(x, f->end_ns)));
	}
	return covered_ns > 0 &&
	       span_ns(outage) - covered_ns <=
		       health_limit_ns(plan_health(&f->run->header.plan));
}

bool canary_is_stranded(const struct findings *f)
{
	return f->health && health_has(f->health, SYMPTOM_CANARY) && !f->settled;
}

#include "model/run/watched.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "model/run/client_habits.h"
#include "model/run/coordinator.h"

#define PERIOD_NS (5 * NS_PER_S)
/* Several queries. */
#define LEVEL_NS NS_PER_S

/* Ends and commits are asked for one after the other, so a few commits seem one offset higher than they are. */
constexpr int64_t SHORT_COMMITS_LEAST = 8;
constexpr int64_t SHORT_COMMITS_PER_LEVEL_ONE = 4;

/* Larger offsets are ignored, so that sums do not overflow. */
#define OFFSET_MOST (INT64_C(1) << 48)

static void recent_add(struct recent_count *c, int64_t at_ns, int64_t n)
{
	int64_t period = at_ns / PERIOD_NS;

	if (period != c->period) {
		c->previous = period == c->period + 1 ? c->current : 0;
		c->current = 0;
		c->period = period;
	}
	if (n > 0 && c->total < OFFSET_MOST) {
		c->current += n;
		c->total += n;
		c->last_ns = at_ns;
	}
}

static bool recent_is_more(struct recent_count a, struct recent_count b, int64_t now_ns)
{
	recent_add(&a, now_ns, 0);
	recent_add(&b, now_ns, 0);
	if (a.current + a.previous != b.current + b.previous)
		return a.current + a.previous > b.current + b.previous;
	return a.total > b.total;
}

const struct watched_topic *watched_topic(const struct watched *w, const char *name)
{
	for (size_t i = 0; w && i < w->n_topics; i++)
		if (strcmp(w->topics[i].name, name) == 0)
			return &w->topics[i];
	return NULL;
}

const struct watched_group *watched_group(const struct watched *w, const char *name)
{
	for (size_t i = 0; w && i < w->n_groups; i++)
		if (strcmp(w->groups[i].name, name) == 0)
			return &w->groups[i];
	return NULL;
}

int64_t watched_end(const struct watched *w, size_t topic, int32_t partition)
{
	if (!w || topic >= w->n_topics ||
	    (size_t)partition >= w->topics[topic].n_partitions)
		return -1;
	return w->topics[topic].partitions[partition].end;
}

/* ---- events ---- */

bool watched_offset_is_valid(const struct partition_offset *o)
{
	return o->partition >= 0 && o->partition < WATCHED_PARTITIONS_MAX &&
	       o->offset >= OFFSET_ASSIGNED && o->offset < OFFSET_MOST;
}

static size_t watched_enter_topic(struct watched *w, const char *name)
{
	const struct watched_topic *t = watched_topic(w, name);

	if (t)
		return (size_t)(t - w->topics);
	GROW(w->topics, w->n_topics)->name = xstrdup(name);
	return w->n_topics - 1;
}

static struct watched_group *watched_enter_group(struct watched *w, const char *name)
{
	const struct watched_group *g = watched_group(w, name);

	if (g)
		return &w->groups[g - w->groups];
	GROW(w->groups, w->n_groups)->name = xstrdup(name);
	return &w->groups[w->n_groups - 1];
}

static void watched_apply_end(struct watched_topic *t, const struct partition_offset *o,
			      int64_t at_ns)
{
	struct watched_partition *p;
	int64_t before;

	while (t->n_partitions <= (size_t)o->partition)
		GROW(t->partitions, t->n_partitions)->end = -1;
	p = &t->partitions[o->partition];
	before = p->written.total;
	if (p->end >= 0)
		recent_add(&p->written, at_ns, o->offset - p->end);
	t->written += p->written.total - before;
	p->end = o->offset;
}

size_t watched_position_index(const struct watched_group *g, size_t topic,
			      int32_t partition)
{
	size_t i = 0;

	while (i < g->n_positions &&
	       (g->positions[i].topic != topic || g->positions[i].partition != partition))
		i++;
	return i;
}

static void watched_apply_commit(const struct watched *w, struct watched_group *g,
				 size_t topic, const struct partition_offset *o,
				 int64_t at_ns)
{
	size_t i = watched_position_index(g, topic, o->partition);
	struct group_position *p;

	if (i == g->n_positions)
		*GROW(g->positions,
		      g->n_positions) = (struct group_position){.topic = topic,
								.partition = o->partition,
								.offset = -1,
								.level_ns = NEVER};
	p = &g->positions[i];
	if (o->offset == OFFSET_ASSIGNED) {
		p->is_read = true;
		return;
	}
	if (p->offset >= 0) {
		recent_add(&g->committed, at_ns, o->offset - p->offset);
		p->is_read = true;
	}
	if (p->is_committed && o->offset > p->offset) {
		const int64_t behind = watched_end(w, topic, o->partition) - o->offset;

		g->level_commits += behind <= 0;
		g->short_commits += behind == 1;
	}
	p->offset = o->offset;
	p->is_committed = true;
}

/* A group without a commit may begin anywhere, but must read what is written from now on. */
static void watched_review_positions(const struct watched *w, struct watched_group *g,
				     size_t topic, int64_t at_ns)
{
	for (size_t i = 0; i < g->n_positions; i++) {
		struct group_position *p = &g->positions[i];
		int64_t end = watched_end(w, p->topic, p->partition);

		if (p->topic != topic)
			continue;
		if (p->offset < 0)
			p->offset = end;
		p->reaches_end |= p->level_ns != NEVER && at_ns - p->level_ns >= LEVEL_NS;
		if (!p->is_committed || p->offset != end || !g->committed.total)
			p->level_ns = NEVER;
		else if (p->level_ns == NEVER)
			p->level_ns = at_ns;
	}
}

static void watched_add_reader(struct watched_topic *t, size_t group)
{
	for (size_t i = 0; i < t->n_readers; i++)
		if (t->readers[i] == group)
			return;
	*GROW(t->readers, t->n_readers) = group;
}

static void watched_apply_offsets(struct watched *w, const struct event *ev)
{
	size_t topic = watched_enter_topic(w, ev->topic);
	struct watched_group *g = ev->name ? watched_enter_group(w, ev->name) : NULL;

	for (size_t i = 0; i < ev->n_offsets; i++) {
		const struct partition_offset *o = &ev->offsets[i];

		if (!watched_offset_is_valid(o))
			continue;
		if (g)
			watched_apply_commit(w, g, topic, o, ev->at_ns);
		else if (o->offset >= 0)
			watched_apply_end(&w->topics[topic], o, ev->at_ns);
	}
	if (g) {
		watched_add_reader(&w->topics[topic], (size_t)(g - w->groups));
		watched_review_positions(w, g, topic, ev->at_ns);
	}
	for (size_t i = 0; !g && w->groups && i < w->topics[topic].n_readers; i++)
		watched_review_positions(w, &w->groups[w->topics[topic].readers[i]],
					 topic, ev->at_ns);
}

static bool group_state_is_changing(const char *state)
{
	return state &&
	       (str_ends(state, "Rebalance") || strcmp(state, "Assigning") == 0 ||
		strcmp(state, "Reconciling") == 0);
}

void watched_apply(struct watched **w, const struct event *ev)
{
	bool is_transactions = ev->kind == EVENT_PARTITION &&
			       strcmp(ev->topic, TRANSACTIONS_TOPIC) == 0;
	struct watched_group *g;

	if (ev->kind != EVENT_OFFSETS && ev->kind != EVENT_GROUP && !is_transactions)
		return;
	if (!*w)
		*w = xcalloc(1, sizeof(**w));
	if (is_transactions) {
		(*w)->has_transactions = true;
		return;
	}
	if (ev->kind == EVENT_OFFSETS) {
		watched_apply_offsets(*w, ev);
		return;
	}
	g = watched_enter_group(*w, ev->name);
	g->members = ev->member;
	g->is_rebalancing = group_state_is_changing(ev->text);
}

/* With the room that GROW() expects. */
static void *watched_copy_array(const void *from, size_t len, size_t size)
{
	size_t cap = 1;
	void *to;

	if (len == 0)
		return NULL;
	while (cap < len)
		cap *= 2;
	to = xcalloc(cap, size);
	return memcpy(to, from, len * size);
}
#define COPY_ARRAY(array, len) \
	((array) = watched_copy_array(array, len, sizeof(*(array))))

struct watched *watched_copy(const struct watched *w)
{
	struct watched *to = w ? xmemdup(w, sizeof(*w)) : NULL;

	if (!to)
		return NULL;
	COPY_ARRAY(to->topics, to->n_topics);
	COPY_ARRAY(to->groups, to->n_groups);
	for (size_t i = 0; i < to->n_topics; i++) {
		to->topics[i].name = xstrdup(to->topics[i].name);
		COPY_ARRAY(to->topics[i].partitions, to->topics[i].n_partitions);
		COPY_ARRAY(to->topics[i].readers, to->topics[i].n_readers);
	}
	for (size_t i = 0; i < to->n_groups; i++) {
		to->groups[i].name = xstrdup(to->groups[i].name);
		COPY_ARRAY(to->groups[i].positions, to->groups[i].n_positions);
	}
	return to;
}

void watched_free(struct watched *w)
{
	if (!w)
		return;
	for (size_t i = 0; i < w->n_topics; i++) {
		free(w->topics[i].name);
		free(w->topics[i].partitions);
		free(w->topics[i].readers);
	}
	for (size_t i = 0; i < w->n_groups; i++) {
		free(w->groups[i].name);
		free(w->groups[i].positions);
	}
	free(w->topics);
	free(w->groups);
	free(w);
}

/* ---- questions ---- */

static bool group_rests_one_short(const struct watched_group *g, const struct watched *w,
				  int64_t now_ns)
{
	if (w->has_transactions || g->short_commits < SHORT_COMMITS_LEAST ||
	    g->short_commits < SHORT_COMMITS_PER_LEVEL_ONE * g->level_commits ||
	    now_ns - g->committed.last_ns < AUTO_COMMIT_NS + LEVEL_NS)
		return false;
	for (const struct group_position *p = g->positions;
	     p < g->positions + g->n_positions; p++)
		if (p->is_read && p->is_committed &&
		    (p->reaches_end ||
		     watched_end(w, p->topic, p->partition) != p->offset + 1))
			return false;
	return true;
}

void watched_find_low_commits(struct watched *w, int64_t now_ns)
{
	for (size_t i = 0; w && i < w->n_groups; i++)
		w->groups[i].commits_too_low |= group_rests_one_short(&w->groups[i], w,
								      now_ns);
}

int64_t watched_position_lag(const struct watched_group *g,
			     const struct group_position *p, const struct watched *then)
{
	const int64_t behind = watched_end(then, p->topic, p->partition) - p->offset;

	if (!p->is_read || p->offset < 0 || behind <= 0)
		return 0;
	if (then->has_transactions && !p->reaches_end && behind == 1)
		return 0;
	return behind - g->commits_too_low;
}

int64_t watched_lag(const struct watched_group *g, const struct watched *then)
{
	int64_t lag = 0;

	for (size_t i = 0; i < g->n_positions && lag < OFFSET_MOST; i++)
		lag += watched_position_lag(g, &g->positions[i], then);
	return lag;
}

bool watched_group_commits(const struct watched_group *g)
{
	for (size_t i = 0; i < g->n_positions; i++)
		if (g->positions[i].is_read && g->positions[i].is_committed)
			return true;
	return false;
}

const struct watched_topic *watched_busiest_topic(const struct watched *w, int64_t now_ns,
						  int32_t *out_partition)
{
	const struct watched_topic *best = NULL;
	struct recent_count most = {0};

	for (size_t i = 0; w && i < w->n_topics; i++)
		for (size_t p = 0; p < w->topics[i].n_partitions; p++) {
			if (!recent_is_more(w->topics[i].partitions[p].written, most,
					    now_ns))
				continue;
			most = w->topics[i].partitions[p].written;
			best = &w->topics[i];
			*out_partition = (int32_t)p;
		}
	return best;
}

const struct watched_group *watched_busiest_group(const struct watched *w, int64_t now_ns)
{
	const struct watched_group *best = NULL;

	for (size_t i = 0; w && i < w->n_groups; i++) {
		const struct watched_group *g = &w->groups[i];

		if ((g->members > 0 || g->committed.total > 0) &&
		    (!best || recent_is_more(g->committed, best->committed, now_ns)))
			best = g;
	}
	return best;
}

char *watched_shown_name(const char *name)
{
	enum { SHOWN_CHARS = 255 };
	struct strbuf shown = STRBUF_INIT;

	utf8_add_escaped(&shown, name, SHOWN_CHARS);
	return strbuf_detach(&shown);
}

/* ---- conditions ---- */

int64_t watched_written(const struct watched *w, const char *topic)
{
	const struct watched_topic *t = watched_topic(w, topic);

	return t ? t->written : 0;
}

static bool traffic_holds(const char *want, const struct watched *then,
			  const struct watched *now, struct strbuf *missing)
{
	bool is_all = strcmp(want, WATCHED_ALL) == 0, is_any = false;

	for (size_t i = 0; now && i < now->n_topics; i++) {
		const struct watched_topic *t = &now->topics[i];
		bool is_written = t->written > watched_written(then, t->name);

		if (is_all && t->written > 0 && !is_written)
			strbuf_addf(missing, "%stopic %s got no record",
				    missing->len ? ", " : "", t->name);
		is_any |= is_written && (is_all || strcmp(want, WATCHED_ANY) == 0 ||
					 strcmp(want, t->name) == 0);
	}
	if (!is_any && !missing->len)
		strbuf_addstr(missing, "no record was written");
	return !missing->len;
}

/* A group that has never committed cannot be waited for, unless it is named. */
static bool caught_up_holds(const char *want, const struct watched *then,
			    const struct watched *now, struct strbuf *missing)
{
	bool is_all = strcmp(want, WATCHED_ALL) == 0;

	if (!is_all && !watched_group(now, want))
		strbuf_addf(missing, "group %s is not known", want);
	for (size_t i = 0; now && i < now->n_groups; i++) {
		const struct watched_group *g = &now->groups[i];
		int64_t lag = watched_lag(g, then);
		SCOPED(text_free) char *name = watched_shown_name(g->name);

		if (lag > 0 &&
		    (is_all ? watched_group_commits(g) : strcmp(want, g->name) == 0))
			strbuf_addf(missing, "%sgroup %s is %lld behind",
				    missing->len ? ", " : "", name, (long long)lag);
	}
	return !missing->len;
}

bool watched_holds(const char *kind, const char *want, const struct watched *then,
		   const struct watched *now, struct strbuf *seen)
{
	SCOPED(strbuf_release) struct strbuf missing = STRBUF_INIT;
	bool holds = strcmp(kind, "traffic") == 0
			     ? traffic_holds(want, then, now, &missing)
			     : caught_up_holds(want, then, now, &missing);

	if (seen)
		strbuf_addstr(seen, strbuf_text(&missing));
	return holds;
}

/* ---- what a plan watches ---- */

bool plan_needs_traffic(const struct plan *p, int phase)
{
	return until_is(&p->phases[phase].until, CONDITION_TRAFFIC) &&
	       plan_first_fault_follows(p, phase);
}

bool plan_watches(const struct plan *p)
{
	return p->watch.all_groups || p->watch.all_topics || p->watch.n_names > 0;
}

static bool workload_uses_group(const struct plan *p, const struct workload_plan *w,
				const char *name)
{
	SCOPED(text_free)
	char *made = w->kind == WORKLOAD_REQUEST ? workload_resource_name(w)
						 : workload_transactional_id(p, w);

	return strcmp(made, name) == 0 || (w->group && strcmp(w->group, name) == 0);
}

bool plan_owns_group(const struct plan *p, const char *name)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (workload_uses_group(p, &p->workloads[i], name))
			return true;
	return false;
}

bool plan_names_watched(const struct plan *p, const char *name, bool is_group)
{
	for (size_t i = 0; i < p->watch.n_names; i++)
		if (p->watch.names[i].is_group == is_group &&
		    strcmp(p->watch.names[i].name, name) == 0)
			return true;
	return false;
}

bool plan_produces_to(const struct plan *p, const char *name)
{
	for (size_t i = 0; i < p->n_workloads; i++) {
		const struct workload_plan *w = &p->workloads[i];

		if (strcmp(w->topic, name) == 0 &&
		    (w->kind == WORKLOAD_PRODUCE ||
		     workload_operation(w) == OPERATION_NEW_CLIENT))
			return true;
	}
	return plan_topic_is_probe(p, name);
}

bool plan_watches_topic(const struct plan *p, const char *name)
{
	return plan_names_watched(p, name, false) ||
	       (p->watch.all_topics && !str_starts(name, "__") &&
		!plan_produces_to(p, name));
}

bool plan_watches_group(const struct plan *p, const char *name)
{
	return plan_names_watched(p, name, true) ||
	       (p->watch.all_groups && !plan_owns_group(p, name));
}

void plan_add_watched(struct plan *p, const char *name, bool is_group)
{
	if (!plan_names_watched(p, name, is_group))
		*GROW(p->watch.names,
		      p->watch.n_names) = (struct watched_name){xstrdup(name), is_group};
}

/* story_changes.c - the changes in the cluster in words: lines of the story, and a section with all of them. */
#include "base/mem.h"
#include "model/run/watched.h"
#include "runner/report/sections/section_list.h"
#include "runner/report/sections/story_lines.h"

enum {
	/* of each kind, in the story */
	STORY_CHANGES_SHOWN = 2,
	/* A replica that leaves an ISR this often flaps. */
	FLAPS_FROM = 3,
};

/* ---- sentences ---- */

/* None: each new replica was up. */
static struct message reassignment_obstacle(const struct findings *f,
					    const struct cluster_change *c)
{
	const struct node *nodes = f->run->header.topology.nodes;
	const struct node_span *last = NULL;

	for (size_t i = 0; i < f->n_node_spans; i++) {
		const struct node_span *s = &f->node_spans[i];

		if (s->state != NODE_UP && s->to_ns > c->at_ns &&
		    (c->end_ns == NEVER || s->from_ns < c->end_ns) &&
		    ids_has(&c->added, nodes[s->node].id) &&
		    (!last || s->to_ns > last->to_ns))
			last = s;
	}
	return last ? MESSAGE(WAITED_FOR_NODE, nodes[last->node].name,
			      message_at(last->to_ns - f->begin_ns))
		    : MESSAGE_NONE;
}

static struct message sentence_reassignment(const struct findings *f,
					    const struct cluster_change *c)
{
	struct message m = message_textf("%s/%d", c->name, c->partition),
		       obstacle = reassignment_obstacle(f, c);
	bool is_cancelled = c->cause == CHANGE_BY_CANCELLED;

	if (c->end_ns == NEVER)
		m = MESSAGE(REASSIGNMENT_OPEN, m);
	else if (c->end_ns == c->at_ns)
		m = MESSAGE(REASSIGNED, m);
	else
		m = MESSAGE_OF(is_cancelled ? MSG_REASSIGNMENT_CANCELLED
					    : MSG_REASSIGNED_AFTER,
			       m, message_duration(c->end_ns - c->at_ns),
			       message_at(c->at_ns - f->begin_ns));
	if (c->added.len && !is_cancelled)
		message_append(&m, "; ",
			       MESSAGE(REPLICA_ADDED, story_nodes(f, &c->added)));
	if (c->removed.len && !is_cancelled)
		message_append(&m, "; ",
			       MESSAGE(REPLICA_REMOVED, story_nodes(f, &c->removed)));
	if (obstacle.en)
		message_append(&m, "; ", obstacle);
	return m;
}

const struct workload_plan *change_transactional_workload(const struct findings *f,
							  const struct cluster_change *c)
{
	const struct plan *plan = &f->run->header.plan;
	const struct workload_plan *found = NULL;

	for (size_t i = 0; c->kind == CHANGE_TRANSACTION_TIMEOUT && i < plan->n_workloads;
	     i++) {
		char *id = workload_transactional_id(plan, &plan->workloads[i]);

		if (workload_is_transactional(&plan->workloads[i]) &&
		    strcmp(id, c->name) == 0)
			found = &plan->workloads[i];
		free(id);
	}
	return found;
}

static struct message change_name(const struct findings *f,
				  const struct cluster_change *c)
{
	const struct workload_plan *w = change_transactional_workload(f, c);
	char *shown = watched_shown_name(w ? w->name : c->name);
	struct message name = message_text(shown);

	free(shown);
	return name;
}

static enum msg_id change_phrase_by_cause(const struct cluster_change *c)
{
	switch (c->cause) {
	case CHANGE_BY_RETENTION: return MSG_RETENTION_BEGAN;
	case CHANGE_BY_REQUEST:
		return c->kind == CHANGE_LOG_START ? MSG_RECORDS_DELETED
						   : MSG_MEMBER_LEFT;
	case CHANGE_BY_SESSION_TIMEOUT: return MSG_MEMBER_SILENT;
	case CHANGE_BY_POLL_TIMEOUT: return MSG_MEMBER_NO_POLL;
	case CHANGE_BY_REBALANCE_TIMEOUT: return MSG_MEMBER_NO_JOIN;
	case CHANGE_BY_NONE:
	case CHANGE_BY_LOST_METADATA:
	case CHANGE_BY_CANCELLED: break;
	}
	return MSG_LOG_START_MOVED;
}

static struct message sentence_change(const struct findings *f,
				      const struct cluster_change *c)
{
	uint64_t after = (uint64_t)c->after;

	switch (c->kind) {
	case CHANGE_VOTERS:
		return MESSAGE(
			VOTERS_NOW, after,
			story_nodes(f,
				    &changes_voters_at(&f->changes, c->at_ns)->voters));
	case CHANGE_VOTER_LOST: return MESSAGE(VOTER_LOST, story_nodes(f, &c->removed));
	case CHANGE_TOPIC_CREATED:
		return MESSAGE(TOPIC_CREATED, change_name(f, c), after);
	case CHANGE_TOPIC_DELETED:
		return MESSAGE_OF(c->cause ? MSG_TOPIC_VANISHED : MSG_TOPIC_DELETED,
				  change_name(f, c));
	case CHANGE_PARTITIONS:
		return MESSAGE(PARTITIONS_NOW, change_name(f, c), after, c->before);
	case CHANGE_REASSIGNMENT: return sentence_reassignment(f, c);
	case CHANGE_TRANSACTION_TIMEOUT:
		return MESSAGE(TRANSACTION_TIMED_OUT, change_name(f, c));
	case CHANGE_REBALANCE: return MESSAGE(REBALANCE_BY_METADATA, change_name(f, c));
	case CHANGE_ISR: return MESSAGE_NONE;
	case CHANGE_LOG_START:
	case CHANGE_MEMBER_LEFT: break;
	}
	return MESSAGE_OF(change_phrase_by_cause(c), change_name(f, c));
}

/* ---- which are told ---- */

/* Those of an ISR are only counted, and the start of the logs is told once for a topic. */
static bool change_has_sentence(const struct findings *f, const struct cluster_change *c)
{
	for (const struct cluster_change *x = f->changes.at;
	     c->kind == CHANGE_LOG_START && x < c; x++)
		if (x->kind == c->kind && strcmp(x->name, c->name) == 0)
			return false;
	return c->kind != CHANGE_ISR;
}

/* After max.poll.interval.ms, librdkafka leaves without giving a reason. False if the run has its signal, which says more. */
static bool leave_may_be_overdue_poll(const struct findings *f, int64_t at_ns)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = 0; i < t->len; i++)
		if (t->at[i].kind == EVENT_SIGNAL &&
		    t->at[i].signal == SIGNAL_POLL_OVERDUE)
			return false;

	for (size_t i = 0; i < f->n_actions; i++)
		if (f->actions[i].traits & ACTION_SLOWS_CLIENTS &&
		    f->actions[i].in_effect.from_ns <= at_ns &&
		    at_ns < f->actions[i].in_effect.to_ns)
			return true;
	return false;
}

/* Without what clients do every day. */
static bool change_is_in_story(const struct findings *f, const struct cluster_change *c)
{
	if (c->kind == CHANGE_MEMBER_LEFT)
		return c->cause != CHANGE_BY_REQUEST ||
		       leave_may_be_overdue_poll(f, c->at_ns);
	if (c->kind == CHANGE_TOPIC_CREATED)
		return changes_find(&f->changes, CHANGE_TOPIC_DELETED, c->name, -1);
	return c->at_ns < f->end_ns && change_has_sentence(f, c);
}

static int64_t change_told_ns(const struct cluster_change *c)
{
	return c->kind == CHANGE_REASSIGNMENT && c->end_ns != NEVER ? c->end_ns
								    : c->at_ns;
}

static void story_add_changes_of(struct story *s, const struct findings *f,
				 enum change_kind kind)
{
	struct story_line *last = NULL;
	size_t n = 0;

	FOR_EACH_CHANGE (c, &f->changes)
		if (c->kind == kind && change_is_in_story(f, c) &&
		    n++ < STORY_CHANGES_SHOWN) {
			last = story_add(s, change_told_ns(c), sentence_change(f, c));
			last->is_detail = kind == CHANGE_MEMBER_LEFT;
		}
	if (last && n > STORY_CHANGES_SHOWN)
		last->what = MESSAGE(AND_MORE_LIKE_IT, last->what,
				     n - STORY_CHANGES_SHOWN);
}

/* ---- a replica that flaps ---- */

struct isr_moves {
	const struct cluster_change *first;
	int32_t node;
	size_t left, joined;
};

static void isr_moves_find_most(const struct findings *f, size_t topic, int32_t node,
				struct isr_moves *most)
{
	int n = f->topics[topic].n_partitions;
	struct isr_moves *of = xcalloc((size_t)n + 1, sizeof(*of));

	FOR_EACH_CHANGE (c, &f->changes) {
		struct isr_moves *m;

		if (c->kind != CHANGE_ISR || c->at_ns >= f->end_ns || c->partition < 0 ||
		    c->partition >= n ||
		    strcmp(c->name, f->run->header.plan.topics[topic].name) != 0)
			continue;
		m = &of[c->partition];
		m->node = node;
		m->joined += m->left && ids_has(&c->added, node);
		if (ids_has(&c->removed, node) && m->left++ == 0)
			m->first = c;
	}
	for (int p = 0; p < n; p++)
		if (of[p].left > most->left)
			*most = of[p];
	free(of);
}

static void story_add_flapping(struct story *s, const struct findings *f)
{
	const struct run_header *h = &f->run->header;
	struct isr_moves most = {0};

	for (size_t t = 0; t < h->plan.n_topics; t++)
		for (size_t i = 0; i < h->topology.len; i++)
			isr_moves_find_most(f, t, h->topology.nodes[i].id, &most);
	if (most.first && most.left >= FLAPS_FROM)
		(void)story_add(s, most.first->at_ns,
				MESSAGE(ISR_FLAPPED, sentence_node(f, most.node),
					message_textf("%s/%d", most.first->name,
						      most.first->partition),
					most.left, most.joined));
}

void story_add_changes(struct story *s, const struct findings *f)
{
#define ADD_KIND(id, name) story_add_changes_of(s, f, CHANGE_##id);
	CHANGE_KINDS(ADD_KIND)
#undef ADD_KIND
	story_add_flapping(s, f);
}

void section_changes(const struct report *r)
{
	struct sentences all = {0};
	size_t n = 0;

	FOR_EACH_CHANGE (c, &r->f->changes)
		if (change_has_sentence(r->f, c) && n++ < report_most_rows(r))
			sentences_add(
				&all, 0,
				MESSAGE(STORY_WHY,
					message_at(change_told_ns(c) - r->f->begin_ns),
					sentence_change(r->f, c)));
	report_add(r, all, STYLE_BAD);
	report_add_left_out(r, n, report_most_rows(r));
}

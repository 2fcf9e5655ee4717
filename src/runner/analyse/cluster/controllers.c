/* controllers.c - computes from the controllers' claims which one was active when. */
#include "base/mem.h"
#include "model/run/view_answers.h"
#include "runner/analyse/cluster/replay.h"

/* The nodes are asked one after the other, so each change is unknown for a moment. */
#define BETWEEN_ANSWERS_NS (200 * NS_PER_MS)

/* Until controllers_finish(), an unknown span has the node that would be active. */
struct controllers {
	struct controller_span *at; /* to_ns: where the next one begins */
	size_t len;
	int32_t epoch; /* the highest one that was claimed */
};

struct controllers *controllers_new(void)
{
	return xcalloc(1, sizeof(struct controllers));
}

static bool controller_spans_agree(const struct controller_span *a,
				   const struct controller_span *b)
{
	return a->node == b->node && a->epoch == b->epoch &&
	       a->is_unknown == b->is_unknown;
}

static void controllers_update_active(struct controllers *c, const struct view *v,
				      int64_t at_ns)
{
	struct quorum_answer a = view_quorum(v, at_ns);
	struct controller_span now = {at_ns, at_ns, a.node, a.epoch,
				      a.has_controller == TRUTH_UNKNOWN};
	struct controller_span *last = c->len ? &c->at[c->len - 1] : NULL;

	/* A stopping voter can still elect a leader, which has no majority when it is first seen. */
	if (last && v->claimant_epoch > c->epoch && a.has_controller == TRUTH_NO) {
		last->to_ns = at_ns - 1;
		last = GROW(c->at, c->len);
		*last = (struct controller_span){at_ns - 1, at_ns, v->claimant,
						 v->claimant_epoch, false};
	}
	c->epoch = v->claimant_epoch;
	if (last && controller_spans_agree(last, &now))
		return;
	if (last)
		last->to_ns = at_ns;
	*GROW(c->at, c->len) = now;
}

/* The first moment after `after_ns` at which a claim runs out, or NEVER. */
static int64_t next_expiry(const struct view *v, int64_t after_ns)
{
	int64_t first = NEVER;

	for (size_t i = 0; i < v->len; i++) {
		int64_t at = v->nodes[i].followed_ns + CLAIM_HOLDS_NS + 1;

		if (v->nodes[i].claims && at > after_ns && (first == NEVER || at < first))
			first = at;
	}
	return first;
}

static void controllers_expire_claims(struct controllers *c, const struct view *v,
				      int64_t after_ns, int64_t before_ns)
{
	int64_t at = next_expiry(v, after_ns);

	for (; at != NEVER && at < before_ns; at = next_expiry(v, at))
		controllers_update_active(c, v, at);
}

void controllers_before(struct controllers *c, const struct replay *r)
{
	if (r->last_ns != NEVER)
		controllers_expire_claims(c, &r->view, r->last_ns, r->now_ns);
}

void controllers_after(struct controllers *c, const struct replay *r)
{
	controllers_update_active(c, &r->view, r->now_ns);
}

static void controller_span_append(struct findings *f, struct controller_span s)
{
	struct controller_span *last = f->n_controllers
					       ? &f->controllers[f->n_controllers - 1]
					       : NULL;

	if (s.from_ns >= s.to_ns)
		return;
	if (last && controller_spans_agree(last, &s))
		last->to_ns = s.to_ns;
	else
		*GROW(f->controllers, f->n_controllers) = s;
}

/* A leader that steps down never leads in the same epoch again. So one that is seen later has led meanwhile. */
static void controllers_resolve_unknown(struct controllers *c, size_t i)
{
	struct controller_span *s = &c->at[i];
	const struct controller_span *like = NULL;

	if (i + 1 < c->len && s->node >= 0 && !s[1].is_unknown && s[1].node == s->node &&
	    s[1].epoch == s->epoch)
		like = s + 1;
	else if (i > 0 && i + 1 < c->len && s->to_ns - s->from_ns <= BETWEEN_ANSWERS_NS)
		like = s - 1;
	s->node = like ? like->node : -1;
	s->epoch = like ? like->epoch : -1;
	s->is_unknown = !like || like->is_unknown;
}

static int32_t controllers_node_at(const struct controllers *c, int64_t at_ns)
{
	int32_t node = -1;

	for (size_t i = 0; i < c->len && c->at[i].from_ns <= at_ns; i++)
		node = c->at[i].node;
	return node;
}

static struct controller_span clip(const struct findings *f, struct controller_span s)
{
	if (s.from_ns < f->begin_ns)
		s.from_ns = f->begin_ns;
	if (s.to_ns > f->end_ns)
		s.to_ns = f->end_ns;
	return s;
}

size_t findings_controller_changes(const struct findings *f, int64_t from_ns,
				   int64_t to_ns)
{
	const struct controller_span *before = NULL;
	size_t n = 0;

	for (size_t i = 0; i < f->n_controllers; i++) {
		const struct controller_span *s = &f->controllers[i];

		if (s->node < 0)
			continue;
		if (before && (before->node != s->node || before->epoch != s->epoch))
			n += s->from_ns >= from_ns && s->from_ns < to_ns;
		before = s;
	}
	return n;
}

void controllers_finish(struct controllers *c, const struct replay *r)
{
	struct findings *f = r->f;

	if (r->now_ns != NEVER)
		controllers_expire_claims(c, &r->view, r->now_ns, f->end_ns);
	if (c->len)
		c->at[c->len - 1].to_ns = f->end_ns;
	for (size_t i = 0; i < c->len; i++) {
		if (c->at[i].is_unknown)
			controllers_resolve_unknown(c, i);
		controller_span_append(f, clip(f, c->at[i]));
	}
	for (size_t i = 0; i < f->run->header.plan.n_phases; i++) {
		struct phase_finding *p = &f->phases[i];

		if (!p->begun)
			continue;
		p->controller_begin = controllers_node_at(c, p->begin_ns);
		p->controller_end = controllers_node_at(c, p->end_ns);
	}
	f->controller_changes = findings_controller_changes(f, f->begin_ns, f->end_ns);
	free(c->at);
	free(c);
}

/* controllers.c - computes from the controllers' claims which one was active when. */
#include "analyse/cluster/replay.h"
#include "base/mem.h"

struct controllers {
	struct controller_span *at; /* to_ns: where the next one begins */
	size_t len;
};

struct controllers *controllers_new(void)
{
	return xcalloc(1, sizeof(struct controllers));
}

static void controllers_update_active(struct controllers *c, const struct view *v,
				      int64_t at_ns)
{
	int32_t epoch, node = view_controller(v, at_ns, &epoch);
	struct controller_span *last = c->len ? &c->at[c->len - 1] : NULL;

	if (last && last->node == node && last->epoch == epoch)
		return;
	if (last)
		last->to_ns = at_ns;
	*GROW(c->at, c->len) = (struct controller_span){at_ns, at_ns, node, epoch};
}

/* The first moment after `after_ns` at which a claim runs out, or NEVER. */
static int64_t next_expiry(const struct view *v, int64_t after_ns)
{
	int64_t first = NEVER;

	for (size_t i = 0; i < v->len; i++) {
		int64_t at = v->nodes[i].hw_moved_ns + CLAIM_HOLDS_NS + 1;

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

static bool in_gap(const struct findings *f, int64_t from_ns, int64_t to_ns)
{
	for (size_t i = 0; i < f->n_gaps; i++)
		if (f->gaps[i].from_ns < to_ns && f->gaps[i].to_ns + NS_PER_S > from_ns)
			return true;
	return false;
}

static void controller_span_append(struct findings *f, struct controller_span s)
{
	struct controller_span *last = f->n_controllers
					       ? &f->controllers[f->n_controllers - 1]
					       : NULL;

	if (s.from_ns >= s.to_ns)
		return;
	if (last && last->node == s.node && last->epoch == s.epoch)
		last->to_ns = s.to_ns;
	else
		*GROW(f->controllers, f->n_controllers) = s;
}

static bool controller_span_overlaps(const struct controller_span *s,
				     const struct observation *x)
{
	return x->from_ns < s->to_ns && x->to_ns > s->from_ns;
}

/* A partition from clients also keeps the observer from the controller, which goes on leading. */
static bool controller_was_only_hidden(const struct replay *r, int32_t node,
				       const struct controller_span *absence)
{
	bool is_hidden = false;

	FOR_EACH_OBSERVATION (x, &r->seen, SEEN_NO_QUORUM)
		if (controller_span_overlaps(absence, x))
			return false;
	FOR_EACH_OBSERVATION (x, &r->seen, SEEN_FAULT) {
		const struct action_finding *a = &r->f->actions[x->action];

		is_hidden |= controller_span_overlaps(absence, x) &&
			     a->traits & ACTION_CUTS_LINKS && ids_has(&a->nodes, node) &&
			     a->proof && strstr(a->proof, " from clients");
	}
	return is_hidden;
}

/* True if the observer could not see during the absence, and the same controller was active before and after it. */
static bool controller_absence_is_unproven(const struct replay *r,
					   const struct controllers *c, size_t i)
{
	const struct controller_span *s = &c->at[i];

	return s->node < 0 && i > 0 && i + 1 < c->len && s[-1].node == s[1].node &&
	       s[-1].epoch == s[1].epoch &&
	       (in_gap(r->f, s->from_ns, s->to_ns) ||
		controller_was_only_hidden(r, s[-1].node, s));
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
		struct controller_span s = c->at[i];

		if (controller_absence_is_unproven(r, c, i)) {
			s.node = c->at[i - 1].node;
			s.epoch = c->at[i - 1].epoch;
		}
		controller_span_append(f, clip(f, s));
	}
	f->controller_changes = findings_controller_changes(f, f->begin_ns, f->end_ns);
	free(c->at);
	free(c);
}

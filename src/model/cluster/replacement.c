#include "model/cluster/replacement.h"

#include "base/mem.h"

const char *const replacement_kind_names[] = {
#define REPLACEMENT_NAME(id, name) [REPLACED_##id] = (name),
	REPLACEMENT_KINDS(REPLACEMENT_NAME)
#undef REPLACEMENT_NAME
		NULL};

void replace_plan_release(struct replace_plan *p)
{
	params_release(&p->settings);
	free(p->kafka);
}

int replace_plan_replicas(const struct replace_plan *p)
{
	if (p->replicas > 0)
		return p->replicas;
	if (p->nodes == 0)
		return 1;
	return p->nodes < REPLACE_USUAL_NODES ? p->nodes : REPLACE_USUAL_NODES;
}

bool replacement_has(const struct replacement *r, enum replacement_kind kind,
		     const char *subject)
{
	for (size_t i = 0; i < r->n_changes; i++) {
		const struct replacement_change *c = &r->changes[i];

		if (c->kind == kind &&
		    (!subject || (c->subject && strcmp(c->subject, subject) == 0)))
			return true;
	}
	return false;
}

void replacement_add(struct replacement *r, enum replacement_kind kind,
		     const char *subject, const char *from, const char *to)
{
	if (!replacement_has(r, kind, subject))
		*GROW(r->changes, r->n_changes) = (struct replacement_change){
			.kind = kind,
			.subject = xstrdup(subject),
			.from = xstrdup_or_null(from),
			.to = xstrdup_or_null(to)};
}

const char *replacement_change_breaks(const struct replacement_change *c)
{
	if (c->kind == REPLACED_DEAD_ADDRESS || c->kind == REPLACED_LOGIN_LOST)
		return c->from;
	if (c->kind == REPLACED_NEEDS_ZOOKEEPER)
		return "ZooKeeper";
	return c->kind == REPLACED_ACLS_LOST ? "ACL" : NULL;
}

const char *replacement_breaks(const struct replacement *r, const char *service)
{
	for (size_t i = 0; service && i < r->n_changes; i++)
		if (replacement_change_breaks(&r->changes[i]) &&
		    strcmp(r->changes[i].subject, service) == 0)
			return replacement_change_breaks(&r->changes[i]);
	return NULL;
}

void replacement_copy(struct replacement *to, const struct replacement *from)
{
	to->nodes = from->nodes;
	for (size_t i = 0; i < from->n_changes; i++) {
		const struct replacement_change *c = &from->changes[i];

		replacement_add(to, c->kind, c->subject, c->from, c->to);
	}
}

void replacement_release(struct replacement *r)
{
	for (size_t i = 0; i < r->n_changes; i++) {
		free(r->changes[i].subject);
		free(r->changes[i].from);
		free(r->changes[i].to);
	}
	free(r->changes);
	*r = (struct replacement){0};
}

/* watched_idle.c - the topics and groups of the user that have not gone on after a fault. */
#include "model/run/watched.h"

char *watched_idle_topic(const struct watched_course *c)
{
	for (size_t i = 0; c->fault && i < c->fault->n_topics; i++) {
		const struct watched_topic *t = &c->fault->topics[i];

		if (t->written > watched_written(c->start, t->name) &&
		    watched_written(c->now, t->name) == watched_written(c->then, t->name))
			return watched_shown_name(t->name);
	}
	return NULL;
}

/* Of a group that never commits, only its members are seen. */
static bool group_has_gone_on(const struct watched_course *c, const char *name)
{
	const struct watched_group *then = watched_group(c->then, name),
				   *now = watched_group(c->now, name);

	if (!then || !now || now->committed.total > then->committed.total)
		return true;
	return now->members > 0 && !now->is_rebalancing &&
	       (!watched_group_commits(now) || watched_lag(now, c->then) == 0);
}

char *watched_idle_group(const struct watched_course *c)
{
	for (size_t i = 0; c->fault && i < c->fault->n_groups; i++) {
		const struct watched_group *g = &c->fault->groups[i];

		if (g->members > 0 && !group_has_gone_on(c, g->name))
			return watched_shown_name(g->name);
	}
	return NULL;
}

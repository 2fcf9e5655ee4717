/* path_logs.c - whose log may become a stage. */
#include "application/arrival/path_survey.h"

#include "model/plan/path.h"

static const char *live_origin(const struct live_client *c)
{
	return c->service ? c->service : c->program;
}

static bool live_client_is_of(const struct live_client *c, const char *origin)
{
	return live_origin(c) && strcmp(live_origin(c), origin) == 0;
}

/* Then another log may get its records at any time. */
static bool client_shares_group(const struct live_client *c, const char *origin,
				const struct live_traffic *t)
{
	for (size_t i = 0; i < t->n_clients; i++)
		for (size_t k = 0; k < c->groups.len; k++)
			if (live_origin(&t->clients[i]) &&
			    !live_client_is_of(&t->clients[i], origin) &&
			    text_list_has(&t->clients[i].groups, c->groups.items[k]))
				return true;
	return false;
}

/* The only stage that it reads, and alone in its group; or FROM_REQUEST. A reader without a group may read any topic. */
static int origin_only_topic(const char *origin, const struct workload_plan *w,
			     const struct live_traffic *t, const struct watched *now)
{
	int topic = FROM_REQUEST;

	for (size_t i = 0; i < t->n_clients; i++)
		for (int k = 0; k < (int)w->n_arrives; k++) {
			const struct live_client *c = &t->clients[i];

			if (w->arrives[k].kind != STAGE_TOPIC ||
			    !live_client_is_of(c, origin) ||
			    !(c->groups.len
				      ? client_has_group_in(c, now, w->arrives[k].target)
				      : c->fetched_ns != NEVER))
				continue;
			if ((topic != FROM_REQUEST && topic != k) ||
			    client_shares_group(c, origin, t))
				return FROM_REQUEST;
			topic = k;
		}
	return topic;
}

static bool path_shows_reader(const struct workload_plan *w, int topic,
			      const char *origin)
{
	for (size_t i = 0; i < w->n_arrives; i++)
		if (stage_source(w, i) == topic && w->arrives[i].by &&
		    strcmp(w->arrives[i].by, origin) == 0)
			return true;
	return false;
}

static bool origin_writes_on_path(const char *origin, const struct workload_plan *w,
				  const struct live_traffic *t)
{
	for (size_t i = 0; i < t->n_clients; i++)
		for (size_t k = 0; k < w->n_arrives; k++)
			if (w->arrives[k].kind == STAGE_TOPIC &&
			    live_client_is_of(&t->clients[i], origin) &&
			    text_list_has(&t->clients[i].topics_written,
					  w->arrives[k].target))
				return true;
	return false;
}

struct wanted_logs path_wanted_logs(const struct workload_plan *w,
				    const struct live_traffic *t,
				    const struct watched *now)
{
	struct wanted_logs all = {0};

	for (size_t i = 0; i < t->n_clients && all.len < ARRAY_LEN(all.at); i++) {
		const char *origin = live_origin(&t->clients[i]);
		int topic = origin ? origin_only_topic(origin, w, t, now) : FROM_REQUEST;
		bool is_wanted = topic != FROM_REQUEST &&
				 !path_shows_reader(w, topic, origin);

		for (size_t k = 0; is_wanted && k < all.len; k++)
			is_wanted = strcmp(all.at[k].origin, origin) != 0;
		if (is_wanted)
			all.at[all.len++] = (struct wanted_log){
				origin, topic,
				path_passes_before(w, topic, origin) ||
					origin_writes_on_path(origin, w, t)};
	}
	return all;
}

/* application_replay.c - the readers for which a replay has changed a store (fault/replay.c). */
#include "application/analyse/clients/application_times.h"
#include "runner/analyse/subjects/acceptance.h"

static bool client_runs_in(const struct application_client *c, const char *name)
{
	return client_is_called(c, name) ||
	       (c->service == NO_NODE && client_may_run_in(c, name));
}

const struct fact *client_note(const struct findings *f,
			       const struct application_client *c, enum fact_id id)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = t->len; i-- > 0;)
		if (t->at[i].kind == EVENT_NOTE && fact_id(&t->at[i].fact) == id &&
		    client_runs_in(c, fact_value(&t->at[i].fact, "reader")))
			return &t->at[i].fact;
	return NULL;
}

static struct application_client *application_reader_in(struct application *a,
							const char *name)
{
	for (size_t i = 0; i < a->n_clients; i++)
		if (a->clients[i].seen && a->clients[i].seen->fetches &&
		    client_is_called(&a->clients[i], name))
			return &a->clients[i];
	return application_entry(a, message_text(name));
}

static struct message replay_change_text(const struct fact *x)
{
	const char *before = fact_value(x, "before"), *after = fact_value(x, "after");
	struct message m = MESSAGE(APP_NOT_IDEMPOTENT,
				   (uint64_t)strtoull(fact_value(x, "rows"), NULL, 10),
				   fact_value(x, "table"));

	if (*before && *after)
		message_append(&m, ", ", MESSAGE(APP_ROW_CHANGED, before, after));
	else if (*before || *after)
		message_append(&m, ", ",
			       *after ? MESSAGE(APP_ROW_ADDED, after)
				      : MESSAGE(APP_ROW_REMOVED, before));
	return m;
}

/* A table that only keeps a trail is meant to change. */
static void application_add_uncompared(struct application *a, const struct fact *x)
{
	const char *why = fact_value(x, "why");
	enum msg_id text = strcmp(why, "large") == 0  ? MSG_APP_UNSEEN_LARGE
			   : strcmp(why, "once") == 0 ? MSG_APP_UNSEEN_ONCE
						      : MSG_APP_UNSEEN_RESTLESS;

	if (strcmp(why, "trail") != 0)
		application_add_unseen(a, MESSAGE_OF(text, fact_value(x, "table")));
}

void find_replay_problems(const struct findings *f, struct application *a)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = 0; i < t->len; i++) {
		const struct fact *x = &t->at[i].fact;
		enum fact_id id = t->at[i].kind == EVENT_NOTE ? fact_id(x) : FACT_NONE;

		if (id == FACT_TABLE_NOT_COMPARED)
			application_add_uncompared(a, x);
		if (id == FACT_REPLAY_CHANGED || id == FACT_REPLAY_ENDED)
			client_add_problem(
				application_reader_in(a, fact_value(x, "reader")),
				PROBLEM_NOT_IDEMPOTENT, 0,
				id == FACT_REPLAY_ENDED ? MESSAGE_PLAIN(APP_REPLAY_ENDED)
							: replay_change_text(x))
				->is_risk = !plan_counts(&f->run->header.plan,
							 ANOMALY_NOT_IDEMPOTENT);
	}
}

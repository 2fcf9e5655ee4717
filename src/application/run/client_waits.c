#include "application/run/client_waits.h"

#include "base/mem.h"
#include "model/run/client_habits.h"

/* The application has started when nothing was new for this time. */
#define NO_NEWS_NS (5 * NS_PER_S)
/* Changes of a group's offsets within this time may be of one commit. */
#define ONE_COMMIT_NS (500 * NS_PER_MS)

/* A group that commits more rarely than this is not seen to work through a backlog. */
constexpr int64_t BACKLOG_MOVES_NS = 2 * NS_PER_S;

enum awaited_work { AWAITED_WRITE, AWAITED_FETCH, AWAITED_COMMIT };

struct awaited_client {
	enum awaited_work work;
	/* the service or program, "" for another client on this machine; or the group */
	char *origin;
	/* its index among the captured clients, or among the watched groups */
	size_t index;
	/* the first one that it wrote to; NULL: none */
	char *topic;
	/* of a reader: those of its groups */
	struct text_list topics_read;
	/* It had worked before the first fault; it works all the time, and so is awaited. */
	bool is_early, is_regular;
	/* when it was first seen at its work, and when it last did it; 0: never */
	int64_t first_ns, last_ns;
	/* of a group: records so far, and whether it has none to commit */
	int64_t committed;
	bool is_caught_up;
	/* of a group: its records so far when it has done the backlog that it had at `backlog_ns` */
	int64_t backlog_end, backlog_ns;
	/* of a group: two of its commits came as close as those of most clients */
	bool commits_often;
	/* the longest time limit that it has outlasted since `last_ns` */
	int64_t outlasted_ns;
};

/* The program of a client may become known later. */
static struct awaited_client *client_waits_find(struct client_waits *c,
						enum awaited_work work, size_t index,
						const char *origin)
{
	struct awaited_client *a = NULL;

	for (size_t i = 0; i < c->len && !a; i++)
		if (c->at[i].work == work && c->at[i].index == index)
			a = &c->at[i];
	if (!a) {
		a = GROW(c->at, c->len);
		*a = (struct awaited_client){.work = work, .index = index};
	}
	if (!a->origin || strcmp(a->origin, origin) != 0) {
		free(a->origin);
		a->origin = xstrdup(origin);
	}
	return a;
}

static void awaited_set_last(struct awaited_client *a, int64_t at_ns)
{
	if (at_ns <= a->last_ns)
		return;
	a->last_ns = at_ns;
	a->outlasted_ns = 0;
}

static bool awaited_do_the_same(const struct awaited_client *a,
				const struct awaited_client *b)
{
	return a->work == b->work && strcmp(a->origin, b->origin) == 0 &&
	       (!a->topic || !b->topic || strcmp(a->topic, b->topic) == 0);
}

/* A client that appears later, such as a writer of dead letters, is regular only in the place of a regular one. */
static bool awaited_is_regular(const struct client_waits *c,
			       const struct awaited_client *a)
{
	if (a->is_early)
		return c->first_fault_ns && !c->is_restarted &&
		       a->last_ns > c->first_fault_ns - START_ONLY_NS;
	for (const struct awaited_client *b = c->at; b < a; b++)
		if (b->is_regular && awaited_do_the_same(a, b))
			return true;
	return false;
}

static void client_waits_note(struct client_waits *c, const struct live_client *l,
			      size_t index, enum awaited_work work)
{
	int64_t at_ns = work == AWAITED_WRITE ? l->acknowledged_ns : l->fetched_ns;
	const char *origin = l->service ? l->service : l->program;
	struct awaited_client *a = client_waits_find(c, work, index,
						     origin ? origin : "");

	/* Work that it seemed to do may turn out to be that of another program. */
	if (at_ns == NEVER || client_id_restores(l->client_id)) {
		a->is_regular = false;
		a->first_ns = a->last_ns = 0;
		return;
	}
	a->first_ns = a->first_ns ? a->first_ns : at_ns;
	awaited_set_last(a, at_ns);
	if (!a->topic && work == AWAITED_WRITE && l->topics_written.len)
		a->topic = xstrdup(l->topics_written.items[0]);
	a->is_early |= !c->first_fault_ns || at_ns < c->first_fault_ns;
	a->is_regular |= awaited_is_regular(c, a) ||
			 (work == AWAITED_FETCH && l->groups.len && c->first_fault_ns &&
			  at_ns > c->first_fault_ns);
}

void client_waits_skip_groups(struct client_waits *c, const struct live_client *l)
{
	for (size_t i = 0; i < l->groups.len; i++)
		if (!text_list_has(&c->unawaited_groups, l->groups.items[i]))
			text_list_add(&c->unawaited_groups, l->groups.items[i]);
}

/* It fetches only while it processes, so its commits are not awaited. Connect is often set to commit more often. */
static void client_waits_note_rare_commits(struct client_waits *c,
					   const struct live_client *l)
{
	bool is_often = false;

	for (size_t i = 0; client_id_task(l->client_id) && i < c->len; i++)
		is_often |= c->at[i].commits_often &&
			    text_list_has(&l->groups, c->at[i].origin);
	if (!is_often)
		client_waits_skip_groups(c, l);
	for (size_t i = 0; is_often && i < l->groups.len; i++)
		text_list_remove(&c->unawaited_groups, l->groups.items[i]);
}

static void client_waits_note_input(struct client_waits *c, const struct live_client *l,
				    size_t index, const struct watched *w)
{
	for (struct awaited_client *a = c->at; a < c->at + c->len; a++)
		for (size_t i = 0;
		     a->work == AWAITED_FETCH && a->index == index && i < l->groups.len;
		     i++) {
			const struct watched_group *g = watched_group(w,
								      l->groups.items[i]);

			for (size_t k = 0; g && k < g->n_positions; k++)
				text_list_add_once(&a->topics_read,
						   w->topics[g->positions[k].topic].name);
		}
}

void client_waits_update(struct client_waits *c, const struct live_traffic *t,
			 const struct watched *w, int64_t now_ns)
{
	size_t n_known = t->n_clients + t->n_client_ids +
			 (w ? w->n_groups + w->n_topics : 0);

	if (n_known != c->n_known)
		c->news_ns = now_ns;
	c->n_known = n_known;
	c->now_ns = now_ns;
	for (size_t i = 0; i < t->n_clients; i++) {
		if (client_commit_ns(t->clients[i].client_id) > AUTO_COMMIT_NS)
			client_waits_note_rare_commits(c, &t->clients[i]);
		client_waits_note(c, &t->clients[i], i, AWAITED_WRITE);
		client_waits_note(c, &t->clients[i], i, AWAITED_FETCH);
		if (w)
			client_waits_note_input(c, &t->clients[i], i, w);
	}
	for (size_t i = 0; w && i < w->n_groups; i++) {
		const struct watched_group *g = &w->groups[i];
		struct awaited_client *a;

		if (g->committed.total == 0)
			continue;
		a = client_waits_find(c, AWAITED_COMMIT, i, g->name);
		if (g->committed.total != a->committed) {
			a->commits_often |= a->last_ns &&
					    now_ns - a->last_ns > ONE_COMMIT_NS &&
					    now_ns - a->last_ns < 2 * AUTO_COMMIT_NS;
			awaited_set_last(a, now_ns);
		}
		a->committed = g->committed.total;
		a->is_caught_up = watched_lag(g, w) == 0;
		if (a->backlog_ns == c->since_ns)
			continue;
		a->backlog_ns = c->since_ns;
		a->backlog_end = a->committed + watched_lag(g, w);
	}
}

void client_waits_begin(struct client_waits *c, int64_t now_ns, int64_t timeout_ns)
{
	c->since_ns = now_ns;
	c->timeout_ns = timeout_ns;
}

/* An application may replace a client by one with another id. After a restart it begins with the first id again. */
static bool awaited_was_replaced(const struct client_waits *c,
				 const struct awaited_client *a)
{
	for (const struct awaited_client *b = c->at; b < c->at + c->len; b++)
		if (b != a && awaited_do_the_same(a, b) && b->last_ns > c->since_ns &&
		    (b->first_ns > a->last_ns ||
		     (c->is_restarted && b->is_early && !a->is_early)))
			return true;
	return false;
}

/* Members of a group are not known by their services: a group counts as ended with the last reader. */
static bool awaited_has_ended(const struct client_waits *c,
			      const struct awaited_client *a)
{
	bool has_reader = false;

	if (a->work != AWAITED_COMMIT)
		return text_list_has(&c->ended, a->origin);
	for (const struct awaited_client *b = c->at; b < c->at + c->len; b++) {
		if (b->work != AWAITED_FETCH || !b->last_ns)
			continue;
		if (!text_list_has(&c->ended, b->origin))
			return false;
		has_reader = true;
	}
	return has_reader;
}

/* Its process reads what others write, and all of those have ended or were given up. */
static bool awaited_has_no_input(const struct client_waits *c,
				 const struct awaited_client *a)
{
	bool has_source = false;

	for (const struct awaited_client *reader = c->at; reader < c->at + c->len;
	     reader++)
		for (const struct awaited_client *source = c->at; source < c->at + c->len;
		     source++) {
			if (strcmp(reader->origin, a->origin) != 0 || !source->topic ||
			    strcmp(source->origin, a->origin) == 0 ||
			    !text_list_has(&reader->topics_read, source->topic))
				continue;
			if (!source->outlasted_ns && !awaited_has_ended(c, source))
				return false;
			has_source = true;
		}
	return has_source;
}

static bool awaited_is_missing(const struct client_waits *c,
			       const struct awaited_client *a)
{
	if (a->last_ns > c->since_ns || a->outlasted_ns >= c->timeout_ns ||
	    awaited_has_ended(c, a))
		return false;
	if (a->work == AWAITED_COMMIT)
		return !a->is_caught_up &&
		       !text_list_has(&c->unawaited_groups, a->origin);
	return (a->is_regular || (a->last_ns && !c->first_fault_ns)) &&
	       !awaited_was_replaced(c, a) &&
	       !(a->work == AWAITED_WRITE && awaited_has_no_input(c, a));
}

/* The next fault is to meet it without that backlog. It is no reason for the wait to time out. */
static bool awaited_works_off_backlog(const struct client_waits *c,
				      const struct awaited_client *a)
{
	return a->work == AWAITED_COMMIT && !a->is_caught_up &&
	       a->committed < a->backlog_end &&
	       a->last_ns > ns_max(c->since_ns, c->now_ns - BACKLOG_MOVES_NS) &&
	       c->now_ns + BACKLOG_MOVES_NS < c->since_ns + c->timeout_ns &&
	       !text_list_has(&c->unawaited_groups, a->origin);
}

bool client_waits_hold(const struct client_waits *c, struct strbuf *seen)
{
	static const char *const missing[] = {[AWAITED_WRITE] = "has not written",
					      [AWAITED_FETCH] = "has not fetched",
					      [AWAITED_COMMIT] = "has not committed"};
	size_t n = 0;

	for (size_t i = 0; i < c->len; i++) {
		const struct awaited_client *a = &c->at[i];

		if (awaited_is_missing(c, a))
			strbuf_addf(seen, "%s%s%s %s", n++ ? ", " : "",
				    a->work == AWAITED_COMMIT ? "group " : "",
				    *a->origin ? a->origin : "a client on this machine",
				    missing[a->work]);
		else if (awaited_works_off_backlog(c, a))
			strbuf_addf(seen, "%sgroup %s has a backlog", n++ ? ", " : "",
				    a->origin);
	}
	return n == 0;
}

/* With TLS only its commits are seen. */
static bool client_waits_have_reader(const struct client_waits *c)
{
	for (size_t i = 0; i < c->len; i++)
		if (c->at[i].work != AWAITED_WRITE && c->at[i].last_ns)
			return true;
	return false;
}

bool client_waits_started(const struct client_waits *c, const struct watched *w,
			  bool needs_reader, int64_t now_ns, struct strbuf *seen)
{
	/* A group may never commit, and an application may make a client for each request. */
	bool may_commit = now_ns - c->news_ns < 2 * AUTO_COMMIT_NS;
	bool is_restless = now_ns - c->since_ns > 4 * NO_NEWS_NS;

	if (needs_reader && !client_waits_have_reader(c) &&
	    !text_list_has(&c->ended, "")) {
		strbuf_addstr(seen, "no client reads");
		return false;
	}
	for (size_t i = 0; w && i < w->n_groups; i++) {
		const struct watched_group *g = &w->groups[i];
		bool is_due = may_commit && !is_restless && !watched_group_commits(g) &&
			      watched_lag(g, w) > 0 &&
			      !text_list_has(&c->unawaited_groups, g->name);

		if (g->is_rebalancing || is_due) {
			strbuf_addstr(seen, "a group has not begun to commit");
			return false;
		}
	}
	if (is_restless || now_ns - c->news_ns >= NO_NEWS_NS)
		return true;
	strbuf_addstr(seen, "new clients or topics still appear");
	return false;
}

void client_waits_give_up(struct client_waits *c)
{
	for (size_t i = 0; i < c->len; i++)
		if (awaited_is_missing(c, &c->at[i]))
			c->at[i].outlasted_ns = c->timeout_ns;
}

void client_waits_release(struct client_waits *c)
{
	for (size_t i = 0; i < c->len; i++) {
		free(c->at[i].origin);
		free(c->at[i].topic);
		text_list_release(&c->at[i].topics_read);
	}
	free(c->at);
	text_list_release(&c->ended);
	text_list_release(&c->unawaited_groups);
	*c = (struct client_waits){0};
}

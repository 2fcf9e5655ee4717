/*
 * A reader that keeps up has one record in hand at a time, so it cannot commit over an unfinished one. Here it is paused until
 * records wait. Then its workers overtake each other, and it is killed before the slower ones can finish.
 */
#include "application/fault/backlog_kill.h"

#include "application/fault/reading_parts.h"
#include "base/mem.h"
#include "model/run/client_habits.h"

/* It begins with a commit, so an automatic one is due right after it, while the reader works through the backlog. */
#define BACKLOG_PAUSE_NS (AUTO_COMMIT_NS - 300 * NS_PER_MS)
/* After this time, a reader has usually finished the backlog. */
#define BACKLOG_COMMIT_NS (2 * NS_PER_S)
/* The first commit may be for a record that was in hand before the pause. The next ones get this time to reach the middle of the backlog. */
#define BACKLOG_MIDDLE_NS (250 * NS_PER_MS)

/* Fewer records are no backlog. */
enum { BACKLOG_LEAST = 4 };

/* The last one to commit is likely to do so by a timer. */
static int backlog_build(struct chain *s, struct reading_parts *all,
			 const struct application_parts *readers, struct err *e)
{
	int64_t until_ns = clock_now(s->ctx->clock) + AUTO_COMMIT_NS + NS_PER_S;

	for (size_t i = 0; i < all->len; i++)
		(void)reading_part_note_commits(all, &all->at[i]);
	for (size_t i = 0; i < all->len; i++)
		if (reading_part_await_commit(all, &all->at[i], 1, until_ns, e) < 0)
			return -1;
	until_ns = clock_now(s->ctx->clock) + BACKLOG_PAUSE_NS;
	if (application_change(s, "pause-client", "pause", readers, e) < 0)
		return -1;
	for (size_t i = 0; i < all->len; i++)
		(void)reading_part_note_commits(all, &all->at[i]);
	return action_sleep(s->ctx, until_ns, e);
}

static int backlog_kill_part(struct chain *s, struct reading_parts *all,
			     struct reading_part *p, struct err *e)
{
	int has_committed;
	int64_t records;

	if (application_change(s, "start-client", "unpause", &p->parts, e) < 0)
		return -1;
	has_committed = reading_part_await_commit(
		all, p, 1, clock_now(s->ctx->clock) + BACKLOG_COMMIT_NS, e);
	if (has_committed < 0 ||
	    (has_committed &&
	     reading_part_await_commit(all, p, reading_part_backlog(all, p) / 2,
				       clock_now(s->ctx->clock) + BACKLOG_MIDDLE_NS,
				       e) < 0) ||
	    application_change(s, "kill-client", "kill", &p->parts, e) < 0)
		return -1;
	records = reading_part_backlog(all, p);
	if (has_committed && records >= BACKLOG_LEAST) {
		char *number = xasprintf("%lld", (long long)records);

		application_note_each(s->ctx, &p->parts, FACT_KILLED_IN_BACKLOG, number);
		free(number);
	}
	return 0;
}

/* A reader of another reader's records gets its backlog only when that one has worked. */
static void backlog_put_longest_first(struct reading_parts *all, size_t from)
{
	for (size_t i = from + 1; i < all->len; i++)
		if (reading_part_backlog(all, &all->at[i]) >
		    reading_part_backlog(all, &all->at[from])) {
			struct reading_part longer = all->at[i];

			all->at[i] = all->at[from];
			all->at[from] = longer;
		}
}

int kill_readers_in_backlog(struct chain *s, const struct action_plan *a,
			    struct strbuf *text, struct err *e)
{
	struct reading_parts all;
	struct application_parts readers = {0};
	SCOPED(application_parts_release) struct application_parts writers = {0};
	int rc = reading_parts_find(s->ctx, a, &all, e);

	readers = reading_parts_together(&all);
	application_append_names(&readers.services, text);
	application_append_names(&readers.programs, text);
	writers = reading_parts_other_writers(&all, a);
	if (rc == 0)
		rc = application_change(s, "pause-client", "pause", &writers, e);
	if (rc == 0)
		rc = backlog_build(s, &all, &readers, e);
	for (size_t i = 0; rc == 0 && i < all.len; i++) {
		backlog_put_longest_first(&all, i);
		rc = backlog_kill_part(s, &all, &all.at[i], e);
	}
	if (rc == 0)
		rc = application_change(s, "start-client", "unpause", &writers, e);
	if (rc == 0)
		rc = application_start_again(s, a, &readers, text, e);
	application_parts_release(&readers);
	reading_parts_release(&all);
	return rc;
}

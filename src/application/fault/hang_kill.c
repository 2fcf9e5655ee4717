/*
 * While Kafka hangs, a writer has records that are only in its memory, and a reader waits for the answer to its commit. The
 * broker stores that commit when it resumes, so a reader that commits before its work has lost the record.
 *
 * A reader that keeps up would be idle then. So it is paused first: its next records wait in its socket, and it gets them
 * when Kafka hangs already.
 */
#include "application/fault/hang_kill.h"

#include "application/fault/reading_parts.h"

/* Longer than a broker holds a fetch by default. After an empty response, a paused reader asks for no more. */
constexpr int64_t HANG_FETCH_NS = 600 * NS_PER_MS;
/* Longer than any library lets a record linger by default. */
constexpr int64_t HANG_LINGER_NS = 1100 * NS_PER_MS;
/* About the time until Docker confirms a kill; it is part of `hang`. */
constexpr int64_t HANG_KILL_NS = 200 * NS_PER_MS;
/* For the commits that have waited. Once their members are evicted, they would be refused. */
constexpr int64_t HANG_COMMIT_NS = 500 * NS_PER_MS;

struct hang {
	struct chain *chain;
	/* as a selector */
	struct strbuf brokers;
	struct reading_parts readers;
	struct application_parts paused;
};

static void hang_release(struct hang *h)
{
	strbuf_release(&h->brokers);
	reading_parts_release(&h->readers);
	application_parts_release(&h->paused);
}

static int64_t hang_now(const struct hang *h)
{
	return clock_now(h->chain->ctx->clock);
}

[[nodiscard]] static int hang_change_brokers(struct hang *h, const char *kind,
					     struct err *e)
{
	return application_step(h->chain, kind, "target", strbuf_text(&h->brokers), e);
}

[[nodiscard]] static int hang_pause(struct hang *h, const struct application_parts *p,
				    struct err *e)
{
	application_parts_add(&h->paused, p);
	return application_change(h->chain, "pause-client", "pause", p, e);
}

/* ---- a record for each reader ---- */

/* The number of other running readers that get records from it. */
static size_t hang_count_fed(const struct hang *h, const struct reading_part *from)
{
	size_t n = 0;

	for (size_t i = 0; i < h->readers.len; i++) {
		const struct reading_part *to = &h->readers.at[i];

		n += to != from && to->paused_ns == NEVER && reading_part_feeds(from, to);
	}
	return n;
}

/* Readers are paused from the end of the path, because a paused one feeds no other. nullptr: all are paused. */
static struct reading_part *hang_next_reader(const struct hang *h)
{
	struct reading_part *next = nullptr;

	for (size_t i = 0; i < h->readers.len; i++) {
		struct reading_part *p = &h->readers.at[i];

		if (p->paused_ns == NEVER &&
		    (!next || hang_count_fed(h, p) < hang_count_fed(h, next)))
			next = p;
	}
	return next;
}

[[nodiscard]] static int hang_pause_reader(struct hang *h, struct reading_part *p,
					   struct err *e)
{
	p->paused_ns = hang_now(h);
	return hang_pause(h, &p->parts, e);
}

/* It cannot write while it is paused, so paused brokers keep its records for it. */
[[nodiscard]] static int hang_pause_own_writer(struct hang *h, struct reading_part *p,
					       struct err *e)
{
	if (hang_change_brokers(h, "pause", e) < 0 ||
	    action_sleep(h->chain->ctx, hang_now(h) + HANG_LINGER_NS, e) < 0 ||
	    hang_pause_reader(h, p, e) < 0)
		return -1;
	return hang_change_brokers(h, "unpause", e);
}

[[nodiscard]] static int hang_pause_readers(struct hang *h, struct err *e)
{
	for (struct reading_part *p; (p = hang_next_reader(h));) {
		const int rc = reading_part_feeds(p, p) ? hang_pause_own_writer(h, p, e)
							: hang_pause_reader(h, p, e);

		if (rc < 0 ||
		    action_sleep(h->chain->ctx, hang_now(h) + HANG_FETCH_NS, e) < 0)
			return -1;
		(void)reading_part_note_commits(&h->readers, p);
	}
	return 0;
}

/* ---- the kill ---- */

static bool hang_reader_has_records(const struct reading_part *p,
				    const struct live_traffic *t)
{
	for (size_t i = 0; i < t->n_clients; i++)
		if (application_has_client(&p->parts, t, &t->clients[i]) &&
		    t->clients[i].received_ns > p->paused_ns)
			return true;
	return false;
}

/* Before the brokers resume, and answer the fetches of dead readers. */
static void hang_note_readers(const struct hang *h)
{
	const struct action_ctx *ctx = h->chain->ctx;
	SCOPED(live_traffic_release) struct live_traffic t = action_copy_traffic(ctx);

	for (size_t i = 0; !h->chain->failed && i < h->readers.len; i++)
		if (hang_reader_has_records(&h->readers.at[i], &t))
			application_note_each(ctx, &h->readers.at[i].parts,
					      FACT_KILLED_IN_HAND, nullptr);
}

[[nodiscard]] static int hang_kill(struct hang *h, const struct application_parts *p,
				   int64_t hang_ns, struct err *e)
{
	int64_t kill_ns = hang_now(h) + hang_ns;

	if (p->services.len && hang_ns >= 4 * HANG_KILL_NS)
		kill_ns -= HANG_KILL_NS;
	if (hang_change_brokers(h, "pause", e) < 0 ||
	    application_change(h->chain, "start-client", "unpause", &h->paused, e) < 0 ||
	    action_sleep(h->chain->ctx, kill_ns, e) < 0 ||
	    application_change(h->chain, "kill-client", "kill", p, e) < 0)
		return -1;
	hang_note_readers(h);
	return hang_change_brokers(h, "unpause", e);
}

[[nodiscard]] static int hang_await_commits(struct hang *h, struct err *e)
{
	const int64_t until_ns = hang_now(h) + HANG_COMMIT_NS;

	for (size_t i = 0; i < h->readers.len; i++)
		if (reading_part_await_commit(&h->readers, &h->readers.at[i], 1, until_ns,
					      e) < 0)
			return -1;
	return 0;
}

int application_kill_in_hang(struct chain *s, const struct action_plan *a,
			     const struct application_parts *p, struct err *e)
{
	SCOPED(ids_release) struct ids brokers = application_running_brokers(s->ctx);
	SCOPED(hang_release) struct hang h = {.chain = s, .brokers = STRBUF_INIT};
	SCOPED(application_parts_release) struct application_parts writers = {};

	if (!brokers.len)
		return err_set(e, CODE_NO_EFFECT, "no effect: no broker is running");
	for (size_t i = 0; i < brokers.len; i++)
		strbuf_addf(&h.brokers, "%snode %d", i ? ", " : "", (int)brokers.id[i]);
	/* The application may have only writers. */
	if (reading_parts_find(s->ctx, a, &h.readers, &(struct err){}) == 0)
		writers = reading_parts_other_writers(&h.readers, a);
	if (hang_pause(&h, &writers, e) < 0 || hang_pause_readers(&h, e) < 0 ||
	    hang_kill(&h, p, action_num(a, "hang"), e) < 0)
		return -1;
	return hang_await_commits(&h, e);
}

#include "docker/engineclock.h"

#include "docker/call.h"

enum {
	INFO_ROUNDS = 3,
	PINGS_MOST = 4000,
	NAP_MS = 50, /* how soon a sleep notices that it was called off */
};

/* Before the moment at which the engine's second is thought to turn, and after it: so far a clock may have run
 * away since that was thought. */
#define HEAD_START_NS (10 * NS_PER_MS)

void clock_bounds_stamp(struct clock_bounds *b, int64_t stamp_ns, int64_t unit_ns,
			int64_t sent_ns, int64_t received_ns)
{
	int64_t low = stamp_ns - received_ns;
	int64_t high = stamp_ns + unit_ns - 1 - sent_ns;

	if (b->is_known && low <= b->high_ns && high >= b->low_ns) {
		low = low > b->low_ns ? low : b->low_ns;
		high = high < b->high_ns ? high : b->high_ns;
	}
	*b = (struct clock_bounds){.low_ns = low, .high_ns = high, .is_known = true};
}

void clock_bounds_join(struct clock_bounds *now, const struct clock_bounds *before,
		       int64_t passed_ns)
{
	int64_t drift = passed_ns / 1000000 * CLOCK_DRIFT_PPM;
	int64_t low = before->low_ns - drift, high = before->high_ns + drift;

	if (low > now->high_ns || high < now->low_ns)
		return;
	now->low_ns = low > now->low_ns ? low : now->low_ns;
	now->high_ns = high < now->high_ns ? high : now->high_ns;
}

static int64_t middle(const struct clock_bounds *b)
{
	return b->low_ns + (b->high_ns - b->low_ns) / 2;
}

static int64_t half_width(const struct clock_bounds *b)
{
	return (b->high_ns - b->low_ns + 1) / 2;
}

static int engine_clock_read_info(const struct clock_peer *p, struct clock_bounds *b,
				  struct err *e)
{
	struct clock_answer a;

	if (p->info(p->arg, &a, e) < 0)
		return -1;
	clock_bounds_stamp(b, a.time_ns, 1, a.sent_ns, a.received_ns);
	return 0;
}

/* 0, or 1: there is no Date. */
static int engine_clock_read_date(const struct clock_peer *p, struct clock_bounds *b,
				  struct clock_answer *a, struct err *e)
{
	if (p->ping(p->arg, a, e) < 0)
		return -1;
	if (a->date_s <= 0 || a->date_s > SPAN_MOST / NS_PER_S)
		return 1;
	clock_bounds_stamp(b, a->date_s * NS_PER_S, NS_PER_S, a->sent_ns, a->received_ns);
	return 0;
}

/* Pings from shortly before the engine's full second until the Date has turned. They are believed by themselves:
 * in the second that is waited for, a clock may have drifted out of what was known. */
static int engine_clock_watch_second(const struct clock_peer *p, struct clock_bounds *b,
				     struct err *e)
{
	struct clock_bounds turned = {0};
	int64_t begun = p->now(p->arg), half = half_width(b),
		engine_now = begun + middle(b);
	int64_t start = engine_now + half + HEAD_START_NS;
	/* By our clock; the first full second that is not too near to begin before. */
	int64_t turn = (start / NS_PER_S + 1) * NS_PER_S - middle(b);
	int64_t first = 0;
	struct clock_answer a = {0};
	int rc = p->sleep_until(p->arg, turn - half - HEAD_START_NS, e);

	for (int i = 0; rc == 0 && i < PINGS_MOST; i++) {
		rc = engine_clock_read_date(p, &turned, &a, e);
		first = first ? first : a.date_s;
		if (a.date_s != first || p->now(p->arg) > turn + half + HEAD_START_NS)
			break;
	}
	/* Missed: this machine, or the engine, was busy just then. */
	if (rc >= 0 && (!turned.is_known || half_width(&turned) > half))
		rc = engine_clock_read_info(p, &turned, e);
	if (rc < 0)
		return -1;
	clock_bounds_join(&turned, b, p->now(p->arg) - begun);
	*b = turned;
	return 0;
}

int clock_peer_measure(const struct clock_peer *p, struct engine_clock *out,
		       struct err *e)
{
	struct clock_bounds b = {0};
	struct clock_answer a = {0};
	int rc = 0;

	for (int i = 0; rc == 0 && i < INFO_ROUNDS; i++)
		rc = engine_clock_read_info(p, &b, e);
	if (rc == 0)
		rc = engine_clock_read_date(p, &b, &a, e);
	/* The turn is known to about a round trip of a ping: worth it where /info is the slower. */
	if (rc == 0 && a.received_ns - a.sent_ns < half_width(&b))
		rc = engine_clock_watch_second(p, &b, e);
	if (rc < 0)
		return err_wrap(e, "cannot compare clocks");
	*out = (struct engine_clock){.offset_ns = middle(&b),
				     .error_ns = half_width(&b),
				     .at_wall_ns = p->now(p->arg)};
	return 0;
}

/* ---- the real clock, and a real engine ---- */

static int64_t engine_clock_wall_now(UNUSED void *arg)
{
	struct timespec now;

	(void)clock_gettime(CLOCK_REALTIME, &now); /* cannot fail with this clock */
	return (int64_t)now.tv_sec * NS_PER_S + now.tv_nsec;
}

/* Until `at_ns` of the wall clock here; a second at most. */
static int engine_clock_sleep_until(void *en, int64_t at_ns, struct err *e)
{
	for (int64_t left;
	     (left = at_ns - engine_clock_wall_now(NULL)) > 0 && left <= NS_PER_S;) {
		int64_t nap = left < NAP_MS * NS_PER_MS ? left : NAP_MS * NS_PER_MS;
		struct timespec ts = {.tv_nsec = (long)nap};

		if (engine_is_cancelled(en))
			return err_set(
				e, ERR_INTERRUPTED,
				"measuring the Docker daemon's clock: interrupted");
		(void)nanosleep(&ts, NULL); /* shorter is fine */
	}
	return 0;
}

/* One GET of `path`; *out the answer if it is wanted (caller decrefs). */
static int engine_clock_request(struct engine *en, const char *path,
				json_t **out /* or NULL */, struct clock_answer *a,
				struct err *e)
{
	struct call c = CALL("GET");
	int rc;

	call_path(&c, path, "", "");
	a->sent_ns = engine_clock_wall_now(NULL);
	rc = call_run(en, &c, e);
	a->received_ns = engine_clock_wall_now(NULL);
	a->date_s = c.reply.date_s;
	if (rc == 0 && !call_ok(&c))
		rc = call_refused(&c, e);
	if (rc == 0 && out) {
		*out = js_parse(strbuf_text(&c.reply.body), c.reply.body.len, e);
		rc = *out ? 0 : -1;
	}
	call_release(&c);
	return rc;
}

static int engine_clock_info(void *en, struct clock_answer *out, struct err *e)
{
	json_t *o = NULL;

	if (engine_clock_request(en, "/info", &o, out, e) < 0)
		return -1;
	out->time_ns = js_instant(o, "SystemTime");
	json_decref(o);
	if (out->time_ns != NEVER)
		return 0;
	return err_set(
		e, CODE_ENGINE_GARBLED,
		"the Docker daemon at %s does not report its time (/info has no SystemTime)",
		engine_url(en));
}

static int engine_clock_ping(void *en, struct clock_answer *out, struct err *e)
{
	return engine_clock_request(en, "/_ping", NULL, out, e);
}

int engine_clock(struct engine *en, struct engine_clock *out, struct err *e)
{
	const struct clock_peer peer = {engine_clock_wall_now, engine_clock_sleep_until,
					engine_clock_info, engine_clock_ping, en};

	return clock_peer_measure(&peer, out, e);
}

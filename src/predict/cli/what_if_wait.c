#include "predict/cli/what_if_wait.h"

#include "base/format.h"
#include "base/mem.h"

#define QUERY_INTERVAL_NS NS_PER_S
/* CI jobs are ended if they print nothing for long. */
#define REMINDER_NS (30 * NS_PER_S)

struct wait_progress {
	char *shown;
	int64_t shown_ns;
};

/* A broker that is being restarted does not answer. A refused login stays refused. */
static bool wait_outlasts(const struct err *e)
{
	static const enum code passing[] = {CODE_KAFKA_UNREACHABLE, CODE_KAFKA_NO_ANSWER,
					    CODE_KAFKA_REFUSED,     CODE_KAFKA_GARBLED,
					    CODE_TOKEN_UNAVAILABLE, CODE_ENGINE_GONE,
					    CODE_HOST_UNSEEN,       CODE_CONTAINER_GONE};

	for (size_t i = 0; i < ARRAY_LEN(passing); i++)
		if (e->code == passing[i])
			return true;
	return false;
}

static void wait_show(const struct what_if_wait *w, struct wait_progress *p,
		      const char *awaited)
{
	int64_t now = clock_now(w->clock);

	if (!w->progress || (p->shown && strcmp(p->shown, awaited) == 0 &&
			     now - p->shown_ns < REMINDER_NS))
		return;
	(void)fprintf(w->progress, "%4lld s  waiting for %s\n",
		      (long long)(now / NS_PER_S), awaited);
	free(p->shown);
	*p = (struct wait_progress){xstrdup(awaited), now};
}

static int wait_query(const struct what_if_wait *w, struct wait_progress *p,
		      struct err *e)
{
	struct strbuf awaited = STRBUF_INIT;
	int rc;

	*e = (struct err){0};
	rc = w->query(w->arg, &awaited, e);
	if (rc < 0 && wait_outlasts(e))
		strbuf_addf(&awaited, "an answer (%s)", e->msg);
	if (awaited.len)
		wait_show(w, p, awaited.buf);
	strbuf_release(&awaited);
	return rc;
}

int what_if_wait(const struct what_if_wait *w, struct err *e)
{
	struct wait_progress progress = {0};
	int rc;

	for (;;) {
		int64_t began = clock_now(w->clock), next = began + QUERY_INTERVAL_NS;

		rc = wait_query(w, &progress, e);
		if (rc > 0 ? began >= w->earliest_ns : clock_now(w->clock) >= w->limit_ns)
			break;
		if (rc < 0 && !wait_outlasts(e))
			break;
		if (rc > 0)
			next = w->earliest_ns;
		else if (next > w->limit_ns)
			next = w->limit_ns;
		clock_sleep_until(w->clock, next);
	}
	free(progress.shown);
	if (rc < 0 && wait_outlasts(e))
		return err_wrap(e, "no answer after waiting for %s",
				DURATION_TEXT(w->limit_ns));
	return rc;
}

#include "runner/observe/host_availability.h"

/* Without a response for this time, a daemon is unresponsive and the state of its nodes unknown. */
#define SILENT_NS (2 * NS_PER_S)

void host_availability_init(struct host_availability *s)
{
	atomic_init(&s->lost_since_ns, NEVER);
	(void)pthread_mutex_init(&s->lock, NULL); /* cannot fail on Linux */
}

void host_availability_release(struct host_availability *s)
{
	(void)pthread_mutex_destroy(&s->lock);
}

void host_availability_events_lost(struct host_availability *s, const char *why)
{
	if (atomic_load(&s->lost_since_ns) == NEVER)
		atomic_store(&s->lost_since_ns, clock_now(s->clock));
	(void)pthread_mutex_lock(&s->lock); /* fails on misuse only */
	s->why_lost = (struct err){0};
	err_set(&s->why_lost, CODE_ENGINE_GONE, "its events broke off: %s", why);
	(void)pthread_mutex_unlock(&s->lock);
}

void host_availability_events_ok(struct host_availability *s)
{
	atomic_store(&s->lost_since_ns, NEVER);
}

/* The earlier of two times: since the event stream broke, and since a query has no response. */
int64_t host_availability_waiting_since(const struct host_availability *s)
{
	int64_t lost = atomic_load(&s->lost_since_ns);
	int64_t unanswered = host_heartbeat_unanswered_since(s->pulse);

	if (unanswered != NEVER && clock_now(s->clock) - unanswered <= SILENT_NS)
		unanswered = NEVER;
	if (lost == NEVER || unanswered == NEVER)
		return lost == NEVER ? unanswered : lost;
	return lost < unanswered ? lost : unanswered;
}

void host_availability_check(struct host_availability *s)
{
	int64_t since = host_availability_waiting_since(s), now = clock_now(s->clock);
	struct err why = {0};

	if (since == NEVER || now - since <= SILENT_NS)
		return;
	(void)pthread_mutex_lock(&s->lock);
	if (s->was_found && !s->is_unresponsive) {
		s->is_unresponsive = true;
		if (host_heartbeat_unanswered_since(s->pulse) != NEVER)
			host_heartbeat_last_error(s->pulse, &why);
		if (why.kind == ERR_NONE)
			why = s->why_lost;
		s->publish(s->arg, false, why.msg);
	}
	(void)pthread_mutex_unlock(&s->lock);
}

void host_availability_recovered(struct host_availability *s)
{
	(void)pthread_mutex_lock(&s->lock);
	s->was_found = true;
	if (s->is_unresponsive)
		s->publish(s->arg, true, NULL);
	s->is_unresponsive = false;
	(void)pthread_mutex_unlock(&s->lock);
}

bool host_availability_is_down(struct host_availability *s)
{
	bool is;

	(void)pthread_mutex_lock(&s->lock);
	is = s->is_unresponsive;
	(void)pthread_mutex_unlock(&s->lock);
	return is;
}

/* docker_depends.c - waits for the conditions of `depends_on`, and says why one does not hold. */
#include "base/clock.h"
#include "base/mem.h"
#include "runner/cluster/crash_loop.h"
#include "runner/cluster/docker_up.h"

#define CONDITION_NS (300 * NS_PER_S)

struct dependency_wait {
	struct startup *up;
	const struct dependency *dep;
	const struct service *on;
	struct clock clock;
	int restarts;
};

/* "service 'db' WHAT; its log ends with: ..." Caller frees. */
static char *dependency_describe(const struct dependency_wait *w, const char *what)
{
	struct cluster *c = &w->up->cluster->base;
	const struct node *n = topology_any_by_name(&c->topology, w->on->name);
	const char *lacks = replacement_breaks(&c->topology.replacement, w->on->name);
	struct strbuf out = STRBUF_INIT;

	strbuf_addf(&out, "service '%s' %s", w->on->name, what);
	if (lacks)
		strbuf_addf(&out, ", perhaps because Kafka was replaced (%s)", lacks);
	if (n)
		crash_append_log(c, n, &out);
	return strbuf_detach(&out);
}

/* As an error, or else as a line of the progress. Takes `what`. */
static int dependency_report(const struct dependency_wait *w, bool is_error, char *what,
			     struct err *e)
{
	char *text = dependency_describe(w, what);
	int rc = is_error ? err_set(e, CODE_DEPENDENCY, "%s", text)
			  : startup_report(w->up, text, e);

	FREE_TEXTS(text, what);
	return rc;
}

static int dependency_check_crashes(struct dependency_wait *w, int restarts,
				    struct err *e)
{
	enum crash_news news = crash_loop_update(&w->restarts, restarts,
						 clock_now(&w->clock));

	if (news == CRASHES_NO_NEWS)
		return startup_report(w->up, NULL, e);
	return dependency_report(w, news == CRASHES_GO_ON,
				 xasprintf("keeps crashing (%d restarts)", restarts), e);
}

/* 1: holds; 0: not yet. */
static int dependency_holds(struct dependency_wait *w, struct err *e)
{
	bool wants_health = w->dep->kind == DEPENDS_HEALTHY;
	struct container_state s = {0};
	int rc;

	if (container_inspect(startup_engine(w->up, w->on), w->on->container, &s, e) ==
	    ENGINE_FAILED)
		return -1;
	if (!s.running && (wants_health || s.exit_code != 0))
		rc = dependency_report(
			w, true, xasprintf("ended with exit code %d", s.exit_code), e);
	else if (wants_health ? strcmp(s.health, "healthy") == 0 : !s.running)
		rc = 1;
	else if (clock_now(&w->clock) > CONDITION_NS)
		rc = dependency_report(
			w, true,
			xasprintf("%s after %.0f s",
				  wants_health ? "is not healthy" : "has not ended",
				  ns_to_s(CONDITION_NS)),
			e);
	else
		rc = dependency_check_crashes(w, s.restart_count, e);
	container_state_release(&s);
	return rc;
}

int startup_await_dependency(struct startup *u, const struct service *s,
			     const struct dependency *dep, struct err *e)
{
	struct dependency_wait w = {
		.up = u, .dep = dep, .on = compose_service(u->compose, dep->service)};
	int rc;

	if (!w.on || w.on->left_out || dep->kind == DEPENDS_STARTED)
		return 0;
	clock_start(&w.clock);
	while ((rc = dependency_holds(&w, e)) == 0)
		clock_sleep_until(&w.clock, clock_now(&w.clock) + 100 * NS_PER_MS);
	return rc < 0 ? err_wrap(e, "cannot start service '%s'", s->name) : 0;
}

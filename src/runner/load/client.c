#include "runner/load/client.h"

#include "base/format.h"
#include "base/mem.h"

static void client_write_fact(const struct client *c, int64_t at_ns, struct fact fact,
			      const char *remark)
{
	struct event ev = EVENT(WORKLOAD, at_ns);
	char *sentence = fact_sentence(&fact, LANG_EN);

	ev.name = xstrdup(c->plan->name);
	ev.member = c->member;
	ev.fact = fact;
	ev.text = xasprintf("%s%s%s", sentence, *remark ? "; " : "", remark);
	control_write(c->control, &ev);
	event_release(&ev);
	free(sentence);
}

void client_fact(const struct client *c, struct fact fact)
{
	client_write_fact(c, control_now(c->control), fact, "");
}

/* ---- ended, paused and started again ---- */

static enum fact_id client_change_fact(const struct client *c, enum client_state to)
{
	switch (to) {
	case CLIENT_PAUSED: return FACT_PAUSED;
	case CLIENT_STOPPED: return FACT_STOPPED;
	case CLIENT_KILLED: return FACT_KILLED;
	case CLIENT_RUNNING: break;
	}
	if (client_awaits_start(c))
		return FACT_STARTED;
	return client_state_of(c) == CLIENT_PAUSED ? FACT_RESUMED : FACT_RESTARTED;
}

static void client_report_change(struct client *c, enum client_state want,
				 const struct client_effect *effect)
{
	bool has_partitions = c->plan->kind == WORKLOAD_CONSUME && want != CLIENT_RUNNING;
	const char *verb = want == CLIENT_PAUSED ? "has " : "had ";
	const char *running;
	char *text = xasprintf("%s%s", has_partitions ? verb : "",
			       strbuf_text(&effect->text));
	int64_t at = effect->event_ns == NEVER ? control_now(c->control)
					       : effect->event_ns;
	struct fact fact = fact_new(
		effect->fact ? effect->fact : client_change_fact(c, effect->state), NULL);

	if (has_partitions)
		params_set(&fact.values, "partitions", strbuf_text(&effect->text), 0);
	client_write_fact(c, at, fact, text);
	if (has_partitions && want != CLIENT_PAUSED) {
		client_write_fact(c, at, FACT(REVOKED, strbuf_text(&effect->text)), "");
		atomic_store(&c->assigned, 0);
	}
	running = atomic_exchange(&c->awaits_start, false) ? "runs" : "runs again";
	client_switch_confirm(&c->client_switch, want, effect->at_ns,
			      want == CLIENT_RUNNING ? running : text);
	free(text);
}

static int client_change(struct client *c, struct client_effect *effect, struct err *e)
{
	const struct driver *d = &c->team->driver;

	if (effect->state == CLIENT_PAUSED && d->kind->refuses_pause)
		return err_set(e, CODE_NO_LOAD, "workload '%s' %s", c->plan->name,
			       d->kind->refuses_pause);
	return d->ops->change(c, effect, e);
}

static void client_follow_switch(struct client *c, enum client_state want)
{
	struct client_effect effect = {.state = want,
				       .at_ns = control_now(c->control),
				       .event_ns = NEVER,
				       .text = STRBUF_INIT};
	struct err why = {0};

	if (client_awaits_start(c)) /* it is measured from this event on */
		effect.event_ns = effect.at_ns;
	if (client_change(c, &effect, &why) == 0)
		client_report_change(c, want, &effect);
	else
		client_switch_refuse(&c->client_switch, &why);
	strbuf_release(&effect.text);
}

void client_follow_slowings(struct client *c)
{
	int64_t ns = c->plan->each_record_ns;

	for (size_t i = 0; i < c->team->n_slowings; i++) {
		const struct slowing *s = &c->team->slowings[i];

		if ((s->member == ALL_MEMBERS || s->member == c->member) &&
		    s->each_record_ns > ns)
			ns = s->each_record_ns;
	}
	if (atomic_exchange(&c->each_record_ns, ns) == ns)
		return;
	if (ns > c->plan->each_record_ns)
		client_event(c, "slowed; %s for each record", DURATION_TEXT(ns));
	else
		client_event(c, "no longer slowed");
}

/* ---- the thread ---- */

static void *client_main(void *arg)
{
	struct client *c = arg;
	const struct client_ops *ops = c->team->driver.ops;

	if (!client_awaits_start(c))
		client_fact(c, FACT_PLAIN(STARTED));
	if (ops->warm_up)
		ops->warm_up(c);
	while (!client_must_end(c)) {
		enum client_state want = client_switch_wanted(&c->client_switch);

		if (want != client_state_of(c))
			client_follow_switch(c, want);
		if (!ops->poll(c))
			break;
	}
	atomic_store(&c->given_up, ops->finish ? ops->finish(c) : 0);
	if (c->plan->kind == WORKLOAD_CONSUME)
		client_event(c, "stop; records that are not of this run: %lld",
			     (long long)c->foreign);
	else
		client_event(c, "stop");
	atomic_store(&c->is_done, true);
	return NULL;
}

void client_note_warm(struct client *c)
{
	if (atomic_fetch_sub(&c->cold, 1) == 1)
		client_event(c, "warm");
}

/* ---- bursts ---- */

void client_add_burst(struct client *c, const struct schedule *schedule, int64_t until_ns)
{
	(void)pthread_mutex_lock(&c->lock); /* fails on misuse only */
	*GROW(c->bursts, c->n_bursts) = (struct burst_request){*schedule, until_ns};
	atomic_store(&c->has_bursts, true);
	(void)pthread_mutex_unlock(&c->lock);
}

void client_take_bursts(struct client *c, struct timetable *due)
{
	if (!atomic_load(&c->has_bursts))
		return;
	(void)pthread_mutex_lock(&c->lock);
	for (size_t i = 0; i < c->n_bursts; i++)
		timetable_add(due, &c->bursts[i].schedule, c->bursts[i].until_ns);
	free(c->bursts);
	c->bursts = NULL;
	c->n_bursts = 0;
	atomic_store(&c->has_bursts, false);
	(void)pthread_mutex_unlock(&c->lock);
}

/* ---- starting and ending ---- */

static struct stream *client_open_log(const struct client *c, struct err *e)
{
	char *name = xasprintf("logs/%s.program.log", c->plan->name);
	struct stream *log = record_stream(c->control->record, name, e);

	free(name);
	return log;
}

int client_init(struct client *c, struct control *control, struct client_team *team,
		int member, struct err *e)
{
	static const char *const suffixes[] = {[WORKLOAD_PRODUCE] = "produced",
					       [WORKLOAD_CONSUME] = "consumed",
					       [WORKLOAD_REQUEST] = "asked"};
	const struct plan *p = control->plan;
	const struct workload_plan *w =
		team->workload < p->n_workloads
			? &p->workloads[team->workload]
			: &p->programs[team->workload - p->n_workloads];

	*c = (struct client){.status_lock = PTHREAD_MUTEX_INITIALIZER,
			     .control = control,
			     .plan = w,
			     .team = team,
			     .member = member};
	(void)pthread_mutex_init(&c->lock, NULL); /* cannot fail with these attributes */
	atomic_init(&c->each_record_ns, w->each_record_ns);
	if (w->starts_late && member < w->members) { /* not one that `scale-group` adds */
		atomic_init(&c->awaits_start, true);
		client_switch_set(&c->client_switch, CLIENT_STOPPED);
		client_switch_confirm(&c->client_switch, CLIENT_STOPPED, NEVER, "");
	}
	client_follow_slowings(c);
	c->counters = live_counters_new();
	c->rows = w->kind == WORKLOAD_PROGRAM
			  ? client_open_log(c, e)
			  : control_rows(control, w->name, member, suffixes[w->kind], e);
	return c->rows ? 0 : -1;
}

void client_release(struct client *c)
{
	if (c->data)
		c->team->driver.ops->release(c);
	(void)pthread_mutex_destroy(&c->lock); /* no thread uses it any more */
	free(c->bursts);
	free(c->counters);
}

struct client *client_start(struct control *control, struct client_team *team, int member,
			    struct err *e)
{
	struct client *c = xcalloc(1, sizeof(*c));

	if (client_init(c, control, team, member, e) == 0 &&
	    team->driver.ops->open(c, e) == 0) {
		if (pthread_create(&c->thread, NULL, client_main, c) == 0)
			return c;
		err_set(e, CODE_NO_RESOURCE, "cannot start a thread for workload '%s'",
			c->plan->name);
	}
	client_release(c);
	free(c);
	return NULL;
}

void client_join(struct client *c)
{
	(void)pthread_join(c->thread, NULL); /* it was started, and is joined only here */
	client_release(c);
	free(c);
}

/* clients.c - ends, pauses, slows and starts clients of running workloads: load_change_clients() of
 * load.h. */
#include "runner/load/load.h"

#include "base/format.h"
#include "base/mem.h"
#include "model/plan/program.h"
#include "runner/load/running.h"

/* Longer than a producer waits for its acknowledgements, or a consumer for its coordinator. */
static const int64_t CHANGE_NS = CLIENT_STOP_NS + 10 * NS_PER_S;

/* The clients to be changed. */
struct client_refs {
	struct client **at;
	size_t len;
};

static bool client_has_ended(const struct client *c)
{
	return client_state_of(c) == CLIENT_STOPPED ||
	       client_state_of(c) == CLIENT_KILLED;
}

/* A client that has ended can only be started again. */
static bool client_needs_change(const struct client *c, enum client_state want)
{
	return client_state_of(c) != want &&
	       (want == CLIENT_RUNNING || !client_has_ended(c));
}

/* Clients that send follow a change only while their schedule runs. */
static bool workload_can_change(const struct load *l, const struct running_workload *r)
{
	return !r->team.driver.kind->refuses_change &&
	       (workload_consumes(r) || program_stops_last(l->control.plan, r->plan) ||
		control_is_scheduling(&l->control));
}

/* Starting all members of a workload does not start those that `scale-group` had added. */
static bool is_extra_start(const struct running_workload *r, int member,
			   enum client_state want)
{
	return want == CLIENT_RUNNING && member >= r->n_first;
}

/* False: the workload has no such client. Only a change that names it starts a client for the first time. */
static bool clients_add_of(const struct load *l, const struct running_workload *r,
			   const struct client_change *change, struct client_refs *refs)
{
	enum client_state want = change->want;
	int member = change->member;
	int n = workload_can_change(l, r) ? (int)atomic_load(&r->n_clients) : 0;

	for (int m = 0; m < n; m++)
		if ((member == m ||
		     (member == ALL_MEMBERS && !is_extra_start(r, m, want))) &&
		    client_needs_change(r->clients[m], want) &&
		    (change->workload || !client_awaits_start(r->clients[m])))
			*GROW(refs->at, refs->len) = r->clients[m];
	return n > 0 && member < n;
}

static int clients_find(const struct load *l, const struct client_change *change,
			struct client_refs *refs, struct err *e)
{
	bool found = false;

	for (size_t i = 0; i < l->len + l->n_programs; i++) {
		const struct running_workload *r = &l->running[i];

		if (!change->workload || strcmp(change->workload, r->plan->name) == 0)
			found |= clients_add_of(l, r, change, refs);
	}
	if (found || !change->workload)
		return 0;
	if (change->member == ALL_MEMBERS)
		return err_set(e, CODE_NO_LOAD, "workload '%s' has no running clients",
			       change->workload);
	return err_set(e, CODE_NO_LOAD, "workload '%s' has no client %d",
		       change->workload, change->member);
}

/* "ledger-2 had payments/1, payments/4" */
static void client_describe(const struct client *c, struct strbuf *done)
{
	const char *text = c->client_switch.text;

	strbuf_addf(done, "%s%s-%d%s%s", done->len ? "; " : "", c->plan->name, c->member,
		    *text ? " " : "", text);
}

/* Changes all clients at the same time. */
static int clients_switch(const struct load *l, const struct client_refs *refs,
			  enum client_state want, struct strbuf *done, int64_t *at_ns,
			  struct err *e)
{
	int64_t until = control_now(&l->control) + CHANGE_NS;
	struct err first = {0};

	for (size_t i = 0; i < refs->len; i++)
		client_switch_set(&refs->at[i]->client_switch, want);
	for (size_t i = 0; i < refs->len; i++) {
		struct client *c = refs->at[i];
		struct err why = {0};

		if (client_switch_await(&c->client_switch, l->control.clock, until,
					&why) < 0) {
			err_wrap(&why, "client %s-%d", c->plan->name, c->member);
			first = first.kind == ERR_NONE ? why : first;
			continue;
		}
		client_describe(c, done);
		if (c->client_switch.at_ns > *at_ns)
			*at_ns = c->client_switch.at_ns;
	}
	if (first.kind == ERR_NONE)
		return 0;
	*e = first;
	return -1;
}

/* A program that has ended by itself counts as running, until an action is to start it again. */
static void clients_clear_dead_program(const struct load *l,
				       const struct client_change *change)
{
	for (size_t i = l->len; change->workload && i < l->len + l->n_programs; i++) {
		struct client *c = l->running[i].clients[0];
		struct err ignored = {0}; /* then the start has no effect, and says so */

		if (change->want != CLIENT_RUNNING || !atomic_load(&c->has_died) ||
		    client_has_ended(c) || strcmp(change->workload, c->plan->name) != 0)
			continue;
		client_switch_set(&c->client_switch, CLIENT_KILLED);
		(void)client_switch_await(&c->client_switch, l->control.clock,
					  control_now(&l->control) + CHANGE_NS, &ignored);
	}
}

static int clients_change(const struct load *l, const struct client_change *change,
			  struct strbuf *done, int64_t *at_ns, struct err *e)
{
	struct client_refs refs = {0};
	int rc;

	clients_clear_dead_program(l, change);
	rc = clients_find(l, change, &refs, e);
	if (rc == 0)
		rc = clients_switch(l, &refs, change->want, done, at_ns, e);
	for (size_t i = 0; rc == 0 && i < refs.len; i++)
		effect_add_client(change->changed, refs.at[i]->plan->name,
				  refs.at[i]->member);
	free(refs.at);
	return rc;
}

/* ---- the user's programs ---- */

int load_check_programs(const struct load *l, struct err *e)
{
	for (size_t i = l->len; i < l->len + l->n_programs; i++) {
		const struct client *c = l->running[i].clients[0];

		if (atomic_load(&c->has_died) && c->end.kind != ERR_NONE)
			return err_set(e, (int)c->end.code, "before the first phase, %s",
				       c->end.msg);
	}
	return 0;
}

static bool program_is_alive(const struct client *c)
{
	return !client_has_ended(c) && !atomic_load(&c->has_died);
}

void load_rerun_programs(struct load *l)
{
	(void)pthread_mutex_lock(&l->clients_lock);
	for (size_t i = l->len; i < l->len + l->n_programs; i++) {
		const struct client *c = l->running[i].clients[0];
		const struct client_change start = {.workload = c->plan->name,
						    .member = ALL_MEMBERS,
						    .want = CLIENT_RUNNING};
		struct strbuf done = STRBUF_INIT;
		struct err ignored = {
			0}; /* then the timeline shows that it stayed away */
		int64_t at_ns = 0;

		if (c->plan->is_rerun && atomic_load(&c->has_died) &&
		    !client_has_ended(c))
			(void)clients_change(l, &start, &done, &at_ns, &ignored);
		strbuf_release(&done);
	}
	(void)pthread_mutex_unlock(&l->clients_lock);
}

int load_program_session(const struct load *l, const char *name)
{
	for (size_t i = l->len; i < l->len + l->n_programs; i++)
		if (strcmp(l->running[i].plan->name, name) == 0)
			return atomic_load(&l->running[i].clients[0]->session);
	return 0;
}

static enum program_activity program_activity_of(const struct client *c, int exit_code)
{
	if (atomic_load(&c->has_died))
		return exit_code == 0 && c->plan->is_finite ? PROGRAM_HAS_FINISHED
							    : PROGRAM_HAS_EXITED;
	if (client_has_ended(c))
		return PROGRAM_IS_STOPPED;
	return client_state_of(c) == CLIENT_PAUSED ? PROGRAM_IS_PAUSED
						   : PROGRAM_IS_RUNNING;
}

size_t load_program_statuses(const struct load *l, struct program_status *out)
{
	for (size_t i = 0; i < l->n_programs; i++) {
		struct client *c = l->running[l->len + i].clients[0];

		(void)pthread_mutex_lock(&c->status_lock);
		out[i] = c->status;
		out[i].activity = program_activity_of(c, c->status.exit_code);
		(void)pthread_mutex_unlock(&c->status_lock);
		out[i].name = c->plan->name;
	}
	return l->n_programs;
}

bool load_is_active(const struct load *l, size_t workload)
{
	const struct running_workload *r = &l->running[workload];

	for (size_t m = 0; m < atomic_load(&r->n_clients); m++)
		if (client_state_of(r->clients[m]) == CLIENT_RUNNING)
			return true;
	return false;
}

const char *load_bootstrap_failure(const struct load *l, const char *name)
{
	for (size_t i = l->len; i < l->len + l->n_programs; i++)
		if (strcmp(l->running[i].plan->name, name) == 0)
			return atomic_load(&l->running[i].clients[0]->bootstrap_failure);
	return NULL;
}

bool load_runs_program_without_role(const struct load *l)
{
	for (size_t i = l->len; i < l->len + l->n_programs; i++)
		if (l->running[i].plan->program_role == PROGRAM_ROLE_UNKNOWN &&
		    !plan_has_ids(l->control.plan) &&
		    program_is_alive(l->running[i].clients[0]))
			return true;
	return false;
}

void load_stop_programs(struct load *l, bool consumers)
{
	struct client_refs refs = {0};
	struct strbuf done = STRBUF_INIT;
	struct err ignored = {0}; /* load_stop() kills what is left */
	int64_t at_ns = 0;

	(void)pthread_mutex_lock(&l->clients_lock);
	for (size_t i = l->len; i < l->len + l->n_programs; i++) {
		struct client *c = l->running[i].clients[0];

		if (program_stops_last(l->control.plan, c->plan) == consumers &&
		    program_is_alive(c))
			*GROW(refs.at, refs.len) = c;
	}
	(void)clients_switch(l, &refs, CLIENT_STOPPED, &done, &at_ns, &ignored);
	(void)pthread_mutex_unlock(&l->clients_lock);
	strbuf_release(&done);
	free(refs.at);
}

/* ---- more or fewer members ---- */

static int running_members(const struct running_workload *r)
{
	int n = 0;

	for (size_t m = 0; m < atomic_load(&r->n_clients); m++)
		n += !client_has_ended(r->clients[m]);
	return n;
}

static size_t load_find_group(const struct load *l, const char *workload)
{
	size_t i = 0;

	while (i < l->len && !(l->running[i].plan->group && workload &&
			       strcmp(l->running[i].plan->name, workload) == 0))
		i++;
	return i;
}

int load_running_members(const struct load *l, const char *workload)
{
	size_t i = load_find_group(l, workload);

	for (size_t k = l->len; k < l->len + l->n_programs; k++)
		if (strcmp(l->running[k].plan->name, workload) == 0)
			return !atomic_load(&l->running[k].clients[0]->has_died) &&
			       running_members(&l->running[k]);
	return i < l->len ? running_members(&l->running[i]) : 0;
}

/* The first member that has ended, or the last one that runs; -1: none. */
static int member_to_change(const struct running_workload *r, bool is_growing)
{
	int n = (int)atomic_load(&r->n_clients);

	for (int k = 0; k < n; k++) {
		int m = is_growing ? k : n - 1 - k;

		if (client_has_ended(r->clients[m]) == is_growing)
			return m;
	}
	return -1;
}

static int group_add_new_member(struct load *l, size_t i, struct strbuf *done,
				int64_t *at_ns, struct err *e)
{
	const struct running_workload *r = &l->running[i];

	if ((int)atomic_load(&r->n_clients) >= r->team.received.len)
		return err_set(e, CODE_NO_LOAD,
			       "group '%s' has a member for each partition already",
			       r->plan->group);
	*at_ns = control_now(&l->control);
	strbuf_addf(done, "%s%s-%d joins", done->len ? "; " : "", r->plan->name,
		    (int)atomic_load(&r->n_clients));
	return load_add_member(l, i, e);
}

static int group_scale(struct load *l, const struct client_change *change,
		       struct strbuf *done, int64_t *at_ns, struct err *e)
{
	size_t i = load_find_group(l, change->workload);
	struct client_change one = {.workload = change->workload};
	int rc = 0;

	if (i == l->len)
		return err_set(e, CODE_NO_LOAD, "no group reads as workload '%s'",
			       change->workload ? change->workload : "");
	while (rc == 0) {
		int n = running_members(&l->running[i]);
		bool is_growing = n < change->running;

		if (n == change->running)
			break;
		one.member = member_to_change(&l->running[i], is_growing);
		one.want = is_growing ? CLIENT_RUNNING : CLIENT_STOPPED;
		rc = one.member < 0 ? group_add_new_member(l, i, done, at_ns, e)
				    : clients_change(l, &one, done, at_ns, e);
	}
	return rc;
}

/* ---- slow consumers ---- */

static void slowings_apply(struct running_workload *r, int member, struct strbuf *done)
{
	for (size_t m = 0; m < atomic_load(&r->n_clients); m++) {
		struct client *c = r->clients[m];
		int64_t ns;

		if (member != ALL_MEMBERS && member != c->member)
			continue;
		client_follow_slowings(c);
		ns = atomic_load(&c->each_record_ns);
		strbuf_addf(done, "%s%s-%d takes %s for each record",
			    done->len ? "; " : "", r->plan->name, c->member,
			    ns ? DURATION_TEXT(ns) : "no time");
	}
}

/* False: it has ended already, by `heal`. */
static bool slowing_remove(struct client_team *t, const struct client_change *change)
{
	for (size_t i = 0; i < t->n_slowings; i++) {
		if (t->slowings[i].member != change->member ||
		    t->slowings[i].each_record_ns != change->each_record_ns)
			continue;
		t->slowings[i] = t->slowings[--t->n_slowings];
		return true;
	}
	return false;
}

static int clients_slow(struct load *l, const struct client_change *change,
			struct strbuf *done, int64_t *at_ns, struct err *e)
{
	const struct workload_plan *w = plan_workload(l->control.plan, change->workload);
	struct running_workload *r = w ? &l->running[w - l->control.plan->workloads]
				       : NULL;

	if (!r || change->member >= (int)atomic_load(&r->n_clients))
		return err_set(e, CODE_NO_LOAD, "workload '%s' has no client %d",
			       change->workload, change->member);
	if (!change->ends_slowing && r->team.n_slowings == SLOWINGS_MAX)
		return err_set(
			e, CODE_FAULTS_CLASH,
			"workload '%s' is slowed by %d actions already: end them with 'for'",
			change->workload, (int)SLOWINGS_MAX);
	if (!change->ends_slowing)
		r->team.slowings[r->team.n_slowings++] = (struct slowing){
			change->member, change->each_record_ns};
	else if (!slowing_remove(&r->team, change))
		return 0;
	*at_ns = control_now(&l->control);
	slowings_apply(r, change->member, done);
	return 0;
}

static void slowings_end_all(struct load *l, struct strbuf *done)
{
	for (size_t i = 0; i < l->len; i++) {
		if (!l->running[i].team.n_slowings)
			continue;
		l->running[i].team.n_slowings = 0;
		slowings_apply(&l->running[i], ALL_MEMBERS, done);
	}
}

int load_change_clients(struct load *l, const struct client_change *change,
			struct strbuf *done, int64_t *at_ns, struct err *e)
{
	int rc;

	*at_ns = NEVER;
	(void)pthread_mutex_lock(&l->clients_lock); /* fails on misuse only */
	if (!change->workload && change->want == CLIENT_RUNNING)
		slowings_end_all(l, done);
	if (change->workload && change->each_record_ns > 0)
		rc = clients_slow(l, change, done, at_ns, e);
	else if (change->running > 0)
		rc = group_scale(l, change, done, at_ns, e);
	else
		rc = clients_change(l, change, done, at_ns, e);
	(void)pthread_mutex_unlock(&l->clients_lock);
	return rc;
}

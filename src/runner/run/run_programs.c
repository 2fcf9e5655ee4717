/* run_programs.c - the user's programs, groups and topics before the first phase and after the last one. */
#include "runner/run/running.h"

#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "model/plan/program.h"
#include "model/run/client_habits.h"
#include "model/run/watched.h"
#include "runner/admin/new_topics.h"
#include "runner/admin/reported_settings.h"
#include "runner/observe/offset_watch.h"

#define APPEAR_NS   (60 * NS_PER_S)
#define CATCH_UP_NS (CONNECT_COMMIT_NS + AUTO_COMMIT_NS)
/* More than two intervals of automatic commits. */
#define NO_COMMIT_NS (12 * NS_PER_S)
#define LOOK_NS      (100 * NS_PER_MS)

enum { NAMES_LISTED = 8, NAME_CHARS = 60 };

int running_start_watch(struct running_scenario *r, struct err *e)
{
	if (!plan_watches(r->plan))
		return 0;
	r->offsets = offset_watch_start(r->plan, r->topology, &r->clock, r->record,
					r->observer, e);
	return r->offsets ? 0 : -1;
}

/* ---- before the first phase ---- */

/* `num.partitions`, if the brokers set it; else 0. */
static int brokers_default_partitions(struct running_scenario *r)
{
	const struct topology *t = r->topology;
	SCOPED(params_release) struct params all = {0};
	const struct param *set;
	int64_t n = 0;

	for (size_t i = 0; i < t->len && !all.len; i++)
		if (t->nodes[i].roles & ROLE_BROKER)
			(void)admin_node_settings(r->cluster, &t->nodes[i], &all);
	set = params_get(&all, "num.partitions");
	if (!set || set->num == REPORTED_DEFAULT || !str_to_int(set->text, &n))
		n = 0;
	return n > 0 && n <= INT32_MAX ? (int)n : 0;
}

static int program_topic_create(struct running_scenario *r, const char *name,
				struct err *e)
{
	const struct plan *plan = r->plan;
	SCOPED(text_free)
	char *renamed = xasprintf("%s%s", plan->prefix ? plan->prefix : "", name);
	const struct topic_plan *like = plan_topic(plan, renamed);
	struct topic_plan t = admin_usual_topic(r->cluster);
	int rc, usual;

	if (like) {
		t = *like;
	} else if (plan->n_topics) {
		const char *least = params_text(&plan->topics[0].config,
						"min.insync.replicas", NULL);

		t.replication = plan->topics[0].replication;
		if (least)
			params_set(&t.config, "min.insync.replicas", least, 0);
	}
	/* A scenario's single partition is there to give kchaos' own clients one leader. */
	if ((!like || (like->partitions == 1 && !like->placement)) &&
	    (usual = brokers_default_partitions(r)))
		t.partitions = usual;
	rc = admin_ensure_topic(r->cluster, name, t, e);
	if (rc > 0)
		running_stage(r,
			      "created topic '%s' with %d partition%s for your programs",
			      name, t.partitions, t.partitions == 1 ? "" : "s");
	if (!like)
		params_release(&t.config);
	return rc;
}

int running_create_program_topics(struct running_scenario *r, struct err *e)
{
	for (size_t i = 0; !cluster_is_adopted(r->cluster) && i < r->plan->n_programs;
	     i++)
		for (size_t k = 0; k < r->plan->programs[i].own_topics.len; k++)
			if (program_topic_create(
				    r, r->plan->programs[i].own_topics.items[k], e) < 0)
				return -1;
	/* The first record would create it only a moment later, and some readers end without their topic. */
	for (size_t i = 0; r->plan->n_programs && i < r->plan->n_workloads; i++)
		if (workload_operation(&r->plan->workloads[i]) == OPERATION_RECORD &&
		    !topology_is_external(r->topology))
			admin_auto_create_topic(r->cluster, r->plan->workloads[i].topic);
	return 0;
}

static const struct watched_name *watched_first_missing(const struct plan *plan,
							const struct watched *w)
{
	for (size_t i = 0; i < plan->watch.n_names; i++) {
		const struct watched_name *n = &plan->watch.names[i];

		if (n->is_group ? !watched_group(w, n->name) : !watched_topic(w, n->name))
			return n;
	}
	return NULL;
}

static int watched_refuse_name(const struct watched_name *n, const struct watched *w,
			       struct err *e)
{
	size_t len = !w ? 0 : n->is_group ? w->n_groups : w->n_topics;
	const char *kind = n->is_group ? "group" : "topic";
	SCOPED(strbuf_release) struct strbuf seen = STRBUF_INIT;

	for (size_t i = 0; i < len && i < NAMES_LISTED; i++) {
		strbuf_addstr(&seen, i ? ", " : "; watched are: ");
		utf8_add_escaped(&seen,
				 n->is_group ? w->groups[i].name : w->topics[i].name,
				 NAME_CHARS);
	}
	(void)err_set(
		e, CODE_NOT_WATCHED,
		"the scenario names %s '%s', but the cluster has no such %s after %.0f s%s%s; correct the name, or let the application use it before the first phase",
		kind, n->name, kind, ns_to_s(APPEAR_NS), strbuf_text(&seen),
		len > NAMES_LISTED ? ", ..." : "");
	return -1;
}

int running_await_watched(struct running_scenario *r, struct err *e)
{
	int64_t until_ns = clock_now(&r->clock) + APPEAR_NS;
	const struct watched_name *shown = NULL;

	for (;;) {
		struct watched *w = running_watched(r);
		const struct watched_name *missing = watched_first_missing(r->plan, w);
		int rc = load_check_programs(r->load, e);

		if (rc == 0 && missing && clock_now(&r->clock) >= until_ns)
			rc = watched_refuse_name(missing, w, e);
		watched_free(w);
		if (rc < 0 || !missing)
			return rc;
		if (missing != shown)
			running_stage(r, "waiting for %s '%s'",
				      missing->is_group ? "group" : "topic",
				      missing->name);
		shown = missing;
		if (running_wait_until(r, clock_now(&r->clock) + LOOK_NS, e) < 0)
			return -1;
	}
}

/* ---- after the last phase ---- */

/* Kafka Streams and Connect commit more rarely than NO_COMMIT_NS, and fetch only while they process. */
static bool group_works_without_commits(struct running_scenario *r, const char *group)
{
	SCOPED(live_traffic_release) struct live_traffic t = parts_traffic(r);
	bool is = false;

	for (size_t i = 0; i < t.n_clients; i++)
		is |= client_commit_ns(t.clients[i].client_id) > AUTO_COMMIT_NS &&
		      text_list_has(&t.clients[i].groups, group) &&
		      t.clients[i].fetched_ns > clock_now(&r->clock) - 2 * NS_PER_S;
	return is;
}

/* What the groups still have to commit. *is_busy: one of those that are behind will go on. */
static int64_t groups_behind(struct running_scenario *r, bool *is_busy)
{
	struct watched *now = running_watched(r);
	int64_t all = 0;

	*is_busy = false;
	for (size_t i = 0; now && i < now->n_groups; i++) {
		const struct watched_group *g = &now->groups[i];
		int64_t lag = watched_lag(g, r->watched_before);

		all += lag;
		*is_busy |= lag > 0 && (g->is_rebalancing ||
					group_works_without_commits(r, g->name));
	}
	watched_free(now);
	return all;
}

int running_await_groups(struct running_scenario *r, struct err *e)
{
	int64_t begin_ns = clock_now(&r->clock), last = -1, lag;
	bool is_busy;

	r->groups_moved_ns = begin_ns;
	watched_free(r->watched_before);
	r->watched_before = running_watched(r);
	while ((lag = groups_behind(r, &is_busy)) > 0) {
		int64_t now_ns = clock_now(&r->clock);

		if (last < 0)
			running_stage(r, "waiting for the groups to catch up");
		if (lag != last || is_busy)
			r->groups_moved_ns = now_ns;
		last = lag;
		if (now_ns - begin_ns >= CATCH_UP_NS ||
		    now_ns - r->groups_moved_ns >= NO_COMMIT_NS)
			return 0;
		if (running_wait_until(r, now_ns + LOOK_NS, e) < 0)
			return -1;
	}
	r->groups_moved_ns = clock_now(&r->clock);
	return 0;
}

/* The undo journal starts it again if the cluster stays. */
static void running_stop_service(struct running_scenario *r, const char *name)
{
	const struct node *n = topology_any_by_name(r->topology, name);
	struct node_state s = {0};
	struct err why = {0};

	if (n && (cluster_inspect(r->cluster, n, &s, &why) < 0 ||
		  (s.state == PROCESS_RUNNING &&
		   (journal_add_undo(r->journal, UNDO_START, n, NULL, &why) < 0 ||
		    cluster_stop(r->cluster, n, -1, &why) < 0))))
		log_warning(why.code, "run", "service '%s' was not stopped: %s", name,
			    why.msg);
}

static void stop_producers_thread(void *arg)
{
	struct running_scenario *r = arg;

	load_stop_programs(r->load, false);
	for (size_t i = 0; i < r->plan->n_programs; i++) {
		const struct workload_plan *w = &r->plan->programs[i];

		if (program_is_service(w) && w->program_role == PROGRAM_PRODUCER)
			running_stop_service(r, w->target);
	}
}

static void stop_consumers_thread(void *arg)
{
	load_stop_programs(((struct running_scenario *)arg)->load, true);
}

int running_stop_producers(struct running_scenario *r, struct err *e)
{
	if (!r->offsets && !r->plan->n_programs)
		return 0;
	if (load_runs_program_without_role(r->load) && running_await_groups(r, e) < 0)
		return -1;
	if (r->plan->n_programs)
		running_stage(r, "stopping the programs that write");
	running_milestone(r, MARK_STOPPING);
	if (running_call(r, stop_producers_thread, r, &r->cancel, e) < 0 ||
	    running_wait_until(r, clock_now(&r->clock) + 3 * OFFSET_WATCH_EVERY_NS, e) <
		    0)
		return -1;
	running_milestone(r, MARK_WRITTEN);
	return 0;
}

void running_stop_watch(struct running_scenario *r)
{
	offset_watch_stop(r->offsets);
	r->offsets = NULL;
	watched_free(r->watched_before);
	watched_free(r->watched_at_start);
	watched_free(r->watched_at_fault);
	r->watched_before = r->watched_at_start = r->watched_at_fault = NULL;
}

int running_stop_programs(struct running_scenario *r, struct err *e)
{
	if (!r->offsets && !r->plan->n_programs)
		return 0;
	running_milestone(r, MARK_READ);
	running_stop_watch(r);
	return running_call(r, stop_consumers_thread, r, &r->cancel, e);
}

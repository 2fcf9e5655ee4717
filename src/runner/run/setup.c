/* setup.c - everything before the first phase: run directory, undo journal, start of the cluster and the load. */
#include "runner/run/running.h"

#include "base/build_id.h"
#include "base/file.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/strbuf.h"
#include "compose/redact.h"
#include "model/plan/path.h"
#include "model/plan/survival.h"
#include "model/run/coordinator.h"
#include "runner/admin/new_topics.h"
#include "runner/cluster/sidecar.h"
#include "runner/fault/heal.h"
#include "runner/run/services.h"

#include <inttypes.h>

#define READY_NS    (120 * NS_PER_S)
#define TOPICS_NS   (60 * NS_PER_S)
#define SERVICES_NS (500 * NS_PER_MS) /* between two checks of the services */
#define WARM_NS     (60 * NS_PER_S)
#define START_NS \
	(150 * NS_PER_S) /* instead, if the scenario waits for an application's start */

/* Included files are compose-2.yaml and so on. */
static int copy_compose(struct running_scenario *r, struct err *e)
{
	SCOPED(text_list_release) struct text_list files = {0};
	int rc = 0;

	cluster_files(r->cluster, &files);
	for (size_t i = 0; rc == 0 && i < files.len; i++) {
		SCOPED(text_free) char *text = compose_public_text(files.items[i], e);
		SCOPED(text_free)
		char *name = i ? xasprintf("compose-%zu.yaml", i + 1)
			       : xstrdup("compose.yaml");

		rc = text ? record_file(r->record, name, text, strlen(text), e) : -1;
	}
	return rc;
}

static int open_record(struct running_scenario *r, struct err *e)
{
	char *log_path;

	r->record = record_create(r->opts->dir, e);
	if (!r->record)
		return -1;
	if (plan_searches_logs(r->plan))
		record_keep_logs(r->record);
	r->events = record_stream(r->record, "events.jsonl", e);
	if (!r->events)
		return -1;
	log_path = path_join(r->opts->dir, "kchaos.log");
	r->log = fopen(log_path, "we");
	if (r->log)
		log_set_file(r->log, &r->clock);
	else
		log_warning(CODE_LOG_INCOMPLETE, "run",
			    "cannot write '%s', continuing without the log of kchaos",
			    log_path);
	free(log_path);
	/* The text without passwords. */
	if (record_file(r->record, "scenario.yaml", r->plan->file_text,
			strlen(r->plan->file_text), e) < 0)
		return -1;
	/* An adopted cluster may have been started without these files. */
	return cluster_is_adopted(r->cluster) ? 0 : copy_compose(r, e);
}

static int open_journal(struct running_scenario *r, struct err *e)
{
	char *path = journal_path(cluster_engine_id(r->cluster), r->topology->project, e);

	if (!path)
		return -1;
	r->journal = journal_open(path, e);
	free(path);
	if (!r->journal)
		return -1;
	if (journal_pending(r->journal) > 0)
		return err_set(
			e, CODE_NOT_GIVEN_BACK,
			"an earlier run left faults active in project '%s'; run 'kchaos heal %s' first",
			r->topology->project, r->topology->project);
	return 0;
}

static bool cluster_progress(void *arg, const char *text)
{
	struct running_scenario *r = arg;

	/* Not earlier, because until here the project could belong to another run. */
	running_cluster_starting(r);
	if (text)
		running_stage(r, "%s", text);
	return running_may_continue(r);
}

struct ready_wait {
	struct running_scenario *run;
	int64_t next_check_ns;
};

static bool ready_progress(void *arg, const char *text)
{
	struct ready_wait *w = arg;
	struct running_scenario *r = w->run;

	if (!cluster_progress(r, text))
		return false;
	if (clock_now(&r->clock) < w->next_check_ns)
		return true;
	w->next_check_ns = clock_now(&r->clock) + SERVICES_NS;
	return service_watch_check(&r->services, false, &r->stop) == 0;
}

static int setup_await_ready(struct running_scenario *r, struct err *e)
{
	struct ready_wait w = {.run = r};

	return running_reason(
		r, cluster_ready(r->cluster, READY_NS, ready_progress, &w, e), e);
}

/* Both may have to build the helper image. */
static void setup_on_start_step(void *arg)
{
	struct running_scenario *r = arg;

	cluster_set_progress(r->cluster, cluster_progress, r);
	fence_open(r->fence);
	cluster_set_progress(r->cluster, NULL, NULL);
	parts_tell(r, MOMENT_STARTING);
}

static int start_cluster(struct running_scenario *r, struct err *e)
{
	int rc;

	cluster_on_start_step(r->cluster, setup_on_start_step, r);
	rc = cluster_up(r->cluster, cluster_progress, r, e);
	cluster_on_start_step(r->cluster, NULL, NULL);
	r->was_started = rc == 0; /* else cluster_up() has removed everything */
	if (r->was_started && r->opts->keep) {
		watchdog_keep(r->opts->watchdog);
		if (r->opts->watchdog)
			running_set_leftover(
				r, CODE_KCHAOS_DIED,
				"the watchdog is reverting the faults in project '%s' and keeps it running (log: %s/watchdog.log).",
				r->topology->project, r->opts->dir);
	}
	return running_reason(r, rc, e);
}

static int setup_cluster(struct running_scenario *r, struct err *e)
{
	int64_t before = clock_now(&r->clock);
	size_t up = r->topology->len - cluster_absent_nodes(r->cluster)->len;
	bool adopts = cluster_is_adopted(r->cluster);
	char *dir = realpath(r->opts->dir, NULL); /* for messages of other processes */
	int rc = cluster_lock(r->cluster, dir ? dir : r->opts->dir, false, e);

	free(dir);
	if (rc < 0 || parts_at(r, MOMENT_LOCKED, e) < 0 ||
	    (adopts ? running_adopt(r, e) : start_cluster(r, e)) < 0 ||
	    join_network(r->cluster, r->journal, e) < 0)
		return -1;
	/* again, because the image in use is known now */
	cluster_describe(r->cluster, &r->header.environment);
	if (running_write_header(r, e) < 0) /* ports and image are known now */
		return -1;
	running_milestone(r, "start");
	r->instrument = instrument_start(&r->clock, r->record, e);
	if (!r->instrument)
		return -1;
	instrument_follow_cpu_use(r->instrument, r->topology);
	r->observer = observer_start(r->topology, &r->clock, r->record, NULL, e);
	if (!r->observer)
		return -1;
	if (cluster_watch(r->cluster, &r->clock, r->record, r->observer, &r->engine, e) <
	    0)
		return -1;
	parts_tell(r, MOMENT_WATCHED);
	r->snapshots = snapshots_begin(r->cluster, r->observer, &r->clock, r->record, e);
	if (!r->snapshots)
		return -1;
	if (setup_await_ready(r, e) < 0)
		return -1;
	running_stage(r, "%zu node%s ready after %.1f s", up, up == 1 ? "" : "s",
		      ns_to_s(clock_now(&r->clock) - before));
	running_milestone(r, "ready");
	running_note_emptiness(r);
	return 0;
}

/* The check of a network or disk fault is the first use of the helper image, which may have to be built. */
static int setup_check_actions(struct running_scenario *r, struct err *e)
{
	int rc;

	cluster_set_progress(r->cluster, cluster_progress, r);
	rc = running_check_actions(r, e);
	cluster_set_progress(r->cluster, NULL, NULL);
	if (rc < 0)
		(void)running_may_continue(r); /* a signal may be the reason */
	return running_reason(r, rc, e);
}

/* Waits in short steps, and checks the services after each. */
static int setup_warm_up(struct running_scenario *r, struct err *e)
{
	int64_t until_ns = clock_now(&r->clock) +
			   (r->plan->tests_application ? START_NS : WARM_NS);

	for (;;) {
		int64_t step_ns = clock_now(&r->clock) + SERVICES_NS;
		struct err cold = {0};
		int rc = load_warm(r->load, step_ns, &cold);
		bool has_failed = rc < 0 &&
				  (cold.code != CODE_NOT_WARM || step_ns >= until_ns ||
				   clock_now(&r->clock) < step_ns);

		if (!has_failed)
			running_restart_services(r, rc == 0);
		if ((r->fence && running_tick(r, e) < 0) ||
		    service_watch_check(&r->services, has_failed, e) < 0 ||
		    service_watch_check_nodes(&r->services, e) < 0)
			return -1;
		if (has_failed) {
			*e = cold;
			service_watch_add_restarts(&r->services, e);
		}
		if (has_failed || rc == 0)
			return rc;
	}
}

static int setup_failed(struct running_scenario *r, struct err *e)
{
	(void)running_may_continue(r); /* a signal may be the reason */
	return running_reason(r, -1, e);
}

static int setup_create_topics(struct running_scenario *r, struct err *e)
{
	size_t n = 0;

	for (size_t i = 0; i < r->plan->n_topics; i++)
		n += !r->plan->topics[i].existing;
	if (n)
		running_stage(r, "creating %zu topic%s", n, n == 1 ? "" : "s");
	return cluster_is_adopted(r->cluster)
		       ? running_make_topics(r, TOPICS_NS, e)
		       : admin_create_topics(r->cluster, r->plan, TOPICS_NS, NULL, e);
}

static int setup_load(struct running_scenario *r, struct err *e)
{
	size_t n = r->plan->n_workloads + r->plan->n_programs;

	if (running_raise_topics(r, e) < 0 || running_find_existing_topics(r, e) < 0 ||
	    parts_at(r, MOMENT_BEFORE_TOPICS, e) < 0 || setup_create_topics(r, e) < 0 ||
	    running_create_program_topics(r, e) < 0 ||
	    running_prepare_workloads(r, e) < 0) {
		struct err ended = {0};

		if (service_watch_check_nodes(&r->services, &ended) < 0)
			*e = ended;
		return setup_failed(r, e);
	}
	/* the plan is complete now */
	if (running_write_header(r, e) < 0 || running_start_watch(r, e) < 0)
		return -1;
	if (parts_at(r, MOMENT_BEFORE_LOAD, e) < 0 ||
	    running_close_fence(r, false, e) < 0)
		return setup_failed(r, e);
	r->load = load_start(r->plan, r->topology, &r->clock, r->record, r->header.run_id,
			     e);
	if (!r->load)
		return -1;
	if (n)
		running_stage(r, "warming up %zu workload%s", n, n == 1 ? "" : "s");
	(void)pthread_mutex_lock(&r->interruptible_lock); /* fails on misuse only */
	r->interruptible = r->load;
	(void)pthread_mutex_unlock(&r->interruptible_lock);
	return running_user_setup(r, e) < 0 || setup_warm_up(r, e) < 0
		       ? setup_failed(r, e)
		       : 0;
}

static int setup_cluster_and_load(struct running_scenario *r, struct err *e)
{
	secret_expect_more(r->plan->n_setup > 0);
	r->fence = fence_new(r->cluster, r->plan);
	running_allow_restarts(r);
	if (service_watch_require(&r->services, e) < 0 || setup_cluster(r, e) < 0)
		return -1;
	if (r->is_too_small)
		return 0;
	if (running_check_listeners(r, e) < 0 || running_try_health_checks(r, e) < 0 ||
	    setup_check_actions(r, e) < 0)
		return -1;
	return setup_load(r, e);
}

struct fact group_remark(const struct topology *t, const struct view *view,
			 const char *group)
{
	const struct partition_view *p = coordinator_view(view, group);
	const struct node *n = p && p->replicas.len == 1
				       ? topology_by_id(t, p->replicas.id[0])
				       : NULL;

	return n ? FACT(SINGLE_COORDINATOR, group, n->name) : FACT_PLAIN(NONE);
}

/* Consumer groups that do not survive the failure of a single broker. */
static void setup_remark_groups(struct running_scenario *r)
{
	SCOPED(view_release) struct view view = {};

	observer_view(r->observer, &view);
	for (size_t i = 0; i < r->plan->n_workloads; i++) {
		const char *group = r->plan->workloads[i].group;
		struct fact remark = group ? group_remark(r->topology, &view, group)
					   : FACT_PLAIN(NONE);

		if (remark.id)
			running_announce(r, remark);
	}
}

/* Kafka's placement may pass over a broker if racks differ in size. */
static void setup_remark_leaders(struct running_scenario *r)
{
	const struct topology *t = r->topology;
	const struct topic_plan *topic = r->plan->topics;
	SCOPED(ids_release) struct ids leaders = {0};
	struct view view;

	if (!topology_is_external(t) || r->plan->n_topics != 1 || topic->placement ||
	    (size_t)topic->partitions < topology_brokers(t))
		return;
	observer_view(r->observer, &view);
	for (int p = 0; view_partition(&view, topic->name, p); p++)
		ids_add(&leaders, view_partition(&view, topic->name, p)->leader);
	for (size_t i = 0; leaders.len && i < t->len; i++)
		if (t->nodes[i].roles & ROLE_BROKER && !ids_has(&leaders, t->nodes[i].id))
			running_announce(r, FACT(LEADS_NOTHING, t->nodes[i].name));
	view_release(&view);
}

static int setup_all(struct running_scenario *r, struct err *e)
{
	r->header.format = RUN_FORMAT;
	r->header.kchaos = xstrdup(KCHAOS_VERSION);
	r->header.build = xstrdup(build_id);
	r->header.run_id = (uint32_t)rng_fresh_seed();
	r->header.repeats = r->opts->repeats;
	r->header.wall_start_ns = r->clock.wall_start_ns;
	replacement_copy(&r->header.replacement, &r->topology->replacement);
	if (r->opts->review)
		r->header.review = review_copy(r->opts->review);
	r->header.language = xstrdup_or_null(r->opts->language);
	running_describe_machine(r);
	cluster_describe(r->cluster, &r->header.environment);
	load_describe(r->plan, &r->header.environment, &r->header.client_defaults);
	running_inherit_environment(r);
	if (open_record(r, e) < 0 || open_journal(r, e) < 0 ||
	    running_write_header(r, e) < 0)
		return -1;
	r->is_too_small = plan_outgrows_cluster(r->plan, r->topology);
	if (load_check(r->plan, e) < 0 || setup_cluster_and_load(r, e) < 0 ||
	    running_prove_overrides(r, e) < 0)
		return -1;
	if (r->is_too_small) {
		running_stage(
			r,
			"the cluster is too small to survive the loss of a node; no load, no faults");
		snapshots_take(r->snapshots, 0);
		return running_describe_version(r, e);
	}
	load_begin(r->load, clock_now(&r->clock) + 50 * NS_PER_MS);
	running_milestone(r, "loaded");
	if (running_await_watched(r, e) < 0 || running_await_settling(r, e) < 0 ||
	    running_describe_version(r, e) < 0 || running_check_reach(r, true, e) < 0 ||
	    load_check_programs(r->load, e) < 0)
		return -1;
	setup_remark_groups(r);
	setup_remark_leaders(r);
	if (r->is_overloaded)
		return 0;
	if (running_begin_in_sync(r, e) < 0)
		return -1;
	return parts_at(r, MOMENT_WARM, e);
}

int running_setup(struct running_scenario *r, struct err *e)
{
	struct err unreached = {0};

	if (setup_all(r, e) == 0)
		return 0;
	/* A wrong address is the better explanation of a program's end. */
	if (e->code == CODE_PROGRAM_ENDED && r->load &&
	    running_check_reach(r, false, &unreached) < 0)
		*e = unreached;
	return -1;
}

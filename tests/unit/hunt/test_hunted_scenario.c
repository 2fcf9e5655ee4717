/* Whatever a hunt writes is a valid scenario for the same cluster. Kept runs stand in for its first run. */
#include "hunt/hunted_scenario.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "hunt/aims.h"
#include "hunt/search.h"
#include "kept_run.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

static struct loaded_run run;
static struct yaml_doc doc;
static struct hunt_space space;
static int64_t now_ns;

/* `text` NULL: the run's own scenario. */
static void open_hunted(const char *name, const char *text)
{
	struct diags d = DIAGS_INIT;
	char *path;

	kept_open(&run, name);
	path = path_join(run.dir, "scenario.yaml");
	ck_assert_int_eq(scenario_read_tree(&doc, path, text, &d), 0);
	hunt_space_find(&space, doc.root, &run.f);
	now_ns = 0;
	diags_release(&d);
	free(path);
}

static void teardown(void)
{
	hunt_space_release(&space);
	yaml_release(&doc);
	loaded_run_close(&run);
}

/* Caller frees. */
static char *valid_text(const struct hunt_schedule *schedule)
{
	char *text = hunted_scenario_text(doc.root, &space, schedule, 7);
	struct scenario_source src = {.path = "found.yaml",
				      .text = text,
				      .len = strlen(text),
				      .trust_files = true};
	struct strbuf said = STRBUF_INIT;
	struct diags d = DIAGS_INIT;
	struct scenario s;

	if (scenario_parse(&s, &src, &d) == 0)
		(void)scenario_check(&s, &run.run.header.topology, &d);
	diags_text(&d, &said);
	ck_assert_msg(diags_count_errors(&d) == 0, "%.900s", strbuf_text(&said));
	strbuf_release(&said);
	diags_release(&d);
	scenario_release(&s);
	return text;
}

static void validating_run(UNUSED void *arg, const struct hunt_schedule *s,
			   UNUSED size_t n, UNUSED const char *purpose,
			   struct hunt_outcome *out)
{
	struct hunt_schedule stuck = *s;

	stuck.failure = hunt_failure_named(FAILURE_RECOVERY, NULL);
	free(valid_text(s));
	free(valid_text(&stuck));
	for (const struct hunt_episode *e = s->episodes; e < s->episodes + s->len; e++)
		for (const struct hunt_fault *f = e->faults + 1; f < e->faults + e->len;
		     f++) {
			const struct hunt_aim *a = &space.aims[f->aim],
					      *before = &space.aims[f[-1].aim];

			ck_assert(strcmp(before->action, "power-cut") != 0 ||
				  strcmp(a->action, "kill") != 0);
			ck_assert(strcmp(before->target, "brokers") != 0 ||
				  strstr(a->action, "-client"));
		}
	now_ns += schedule_cost_ns(&space, s);
	*out = (struct hunt_outcome){.result = HUNT_HELD};
}

static int64_t validating_now(UNUSED void *arg)
{
	return now_ns;
}

static size_t aim_named(const char *target, const char *what)
{
	size_t i = 0;

	while (i < space.len && (strcmp(space.aims[i].target, target) != 0 ||
				 strcmp(space.aims[i].what, what) != 0))
		i++;
	return i;
}

static const char *const kept[] = {"acks1-loss",
				   "wrong-role",
				   "live-transactions-coordinator",
				   "group-outage",
				   "live-causes-first-group",
				   "hunt-reader-stays-away",
				   "guide-deploy-fixed"};

SUITE(.teardown = teardown, .timeout = 60);

LOOP_TEST(each_schedule_of_an_hour_is_valid, ARRAY_LEN(kept))
{
	static struct hunt_search search;

	open_hunted(kept[_i], NULL);
	free(valid_text(&(struct hunt_schedule){0}));
	hunt_search(&search, &space,
		    &(struct hunt_ops){validating_run, validating_now, NULL, 0, 1}, 1,
		    (struct shard){0}, NS_PER_HOUR);
	ck_assert_int_gt(now_ns, NS_PER_HOUR / 2);
}

#define FRAME_NS (30 * NS_PER_S)

static void duplicating_run(UNUSED void *arg, const struct hunt_schedule *s,
			    UNUSED size_t n, UNUSED const char *purpose,
			    struct hunt_outcome *out)
{
	struct hunt_outcome o = {.result = HUNT_HELD};

	now_ns += FRAME_NS + schedule_cost_ns(&space, s);
	for (size_t i = 0; i < s->len; i++) {
		const struct hunt_aim *a = &space.aims[s->episodes[i].faults->aim];

		o.was_injected[i] = true;
		if (strcmp(a->what, "responses lost") == 0 &&
		    str_starts(a->target, "leader"))
			o.result = HUNT_FAILED;
	}
	*out = o;
}

TEST(the_textbook_duplicate_is_found_within_three_minutes)
{
	static struct hunt_search search;
	struct plan *p = &run.run.header.plan;

	open_hunted("acks1-loss", NULL);
	for (size_t i = 0; i < p->n_expects; i++) {
		free(p->expects[i].kind);
		p->expects[i].kind = xstrdup("duplicated");
	}
	hunt_space_release(&space);
	hunt_space_find(&space, doc.root, &run.f);
	for (uint64_t seed = 0; seed < 100; seed++) {
		now_ns = FRAME_NS;
		hunt_search(&search, &space,
			    &(struct hunt_ops){duplicating_run, validating_now, NULL,
					       FRAME_NS, 1},
			    seed, (struct shard){0}, 180 * NS_PER_S);
		ck_assert_int_eq(search.outcome.result, HUNT_FAILED);
	}
}

static size_t held_commits;

/* The first two cuts miss the moment. */
static void late_commit_run(UNUSED void *arg, const struct hunt_schedule *s,
			    UNUSED size_t n, UNUSED const char *purpose,
			    struct hunt_outcome *out)
{
	size_t cut = aim_named("coordinator of writer", "cut off from clients");

	now_ns += FRAME_NS + schedule_cost_ns(&space, s);
	for (const struct hunt_episode *e = s->episodes; e < s->episodes + s->len; e++)
		held_commits += e->len == 1 && e->faults->aim == cut;
	*out = (struct hunt_outcome){.result = held_commits >= 3 ? HUNT_FAILED
								 : HUNT_HELD};
}

TEST(a_late_commit_that_is_missed_twice_is_found_within_half_of_a_hunt)
{
	static struct hunt_search search;

	open_hunted("hunt-search", NULL);
	for (uint64_t seed = 0; seed < 100; seed++) {
		now_ns = FRAME_NS;
		held_commits = 0;
		hunt_search(&search, &space,
			    &(struct hunt_ops){late_commit_run, validating_now, NULL,
					       FRAME_NS, 1},
			    seed, (struct shard){0}, 600 * NS_PER_S);
		ck_assert_int_eq(search.outcome.result, HUNT_FAILED);
	}
}

LOOP_TEST(lengths_lie_around_the_timeouts_and_the_isr_is_emptied_with_a_quorum, 2)
{
	const struct hunt_aim *a;

	open_hunted(_i ? "wrong-role" : "acks1-loss", NULL);
	a = &space.aims[aim_named(_i ? "leader of t/0, alone in sync"
				     : "leader of payments/0, alone in sync",
				  "killed")];
	ck_assert_int_eq(a->lengths_ns[0], 15 * NS_PER_S);
	ck_assert_int_eq(a->lengths_ns[1], 6 * NS_PER_S);
	ck_assert_str_eq(space.aims[a->after].what,
			 _i ? "paused" : "cut off from replication");
	/* Only the second topic may have a single copy of a record. */
	ck_assert((aim_named(a->target, "power cut") == space.len) == _i);
}

/* The second cluster has a dedicated controller, so its followers can be fenced. */
LOOP_TEST(a_power_cut_ends_the_leader_while_it_is_alone, 2)
{
	struct hunt_schedule s = {.len = 1, .episodes = {{.len = 2}}};
	struct hunt_fault *f = s.episodes->faults;
	char *text;

	open_hunted(_i ? "hunt-reader-stays-away" : "acks1-loss", NULL);
	f[1].aim = aim_named(_i ? "leader of orders/0, alone in sync"
				: "leader of payments/0, alone in sync",
			     "power cut");
	f[0].aim = (size_t)space.aims[f[1].aim].after;
	f[0].for_ns = f[1].for_ns = 50 * NS_PER_S;
	f[1].wait_ns = (_i ? 13 : 48) * NS_PER_S;
	ck_assert_str_eq(space.aims[f->aim].what,
			 _i ? "cut off from controllers" : "cut off from replication");
	text = valid_text(&s);
	ck_assert_ptr_nonnull(strstr(
		text,
		_i ? "for: 50s}\n      - power-cut: {node: leader of orders/0, unflushed: 13s,"
		   : "- wait: 18s\n      - power-cut: {node: leader of payments/0, unflushed: 30s,"));
	free(text);
}

LOOP_TEST(only_expectations_about_safety_stay_and_then_only_the_failed_one, 2)
{
	struct hunt_schedule s = {.len = 1, .episodes = {{{{0, 0, NS_PER_S}}, 1}}};
	struct strbuf left_out = STRBUF_INIT;
	char *text;

	open_hunted(
		"acks1-loss",
		"name: x\ncluster: {compose: c.yaml}\nprefix: own-\ntopics: {payments: , other: {}}\n"
		"workloads:\n  hasty: &w\n    produce: payments\n    rate: ${RATE:-5}/s\n  careful: {<<: *w, produce: other}\n"
		"phases: [{name: a, for: 1m, do: [wipe-disk: all], expect: [exited: 0, command: ls]}]\n"
		"expect: [outage: {at_most: 1s}, lost: {at_least: 1}, duplicated: 0, reordered: 0, stale_controller: {at_most: 5s}]\n");
	s.episodes->faults->aim = aim_named("controller", _i ? "paused" : "killed");
	text = valid_text(&s);
	ck_assert(!strstr(text, "outage") && !strstr(text, "lost") &&
		  !strstr(text, "wipe-disk"));
	ck_assert(strstr(text, "reordered: 0") && strstr(text, "${RATE:-5}/s"));
	ck_assert((strstr(text, "stale_controller") == NULL) == _i);
	ck_assert(strstr(text, "exited: 0") && !strstr(text, "command"));
	hunted_list_left_out(doc.root, &left_out);
	ck_assert_str_eq(strbuf_text(&left_out),
			 "lost with at_least; command of a phase");
	strbuf_release(&left_out);
	free(text);
	s.episodes->faults->aim = aim_named("leader of payments/0", "killed");
	s.failure = hunt_failure_named("duplicated", NULL);
	s.dropped = hunted_workload_bit(doc.root, "careful");
	text = valid_text(&s);
	ck_assert(strstr(text, "duplicated: 0") && !strstr(text, "reordered") &&
		  !strstr(text, "other") && !strstr(text, "optional"));
	free(text);
}

LOOP_TEST(a_coordinator_is_hit_alone_and_what_was_prepared_stays, 2)
{
	struct hunt_schedule s = {.len = 1, .episodes = {{{{0, 0, NS_PER_S}}, 1}}};
	char *text;

	open_hunted(
		"live-transactions-coordinator",
		_i ? NULL
		   : "name: x\ncluster: {compose: c.yaml}\ntopics: {orders: {partitions: 1}}\n"
		     "workloads: {checkout: {produce: orders, rate: 5/s, transactional: {commit_every: 1s}}}\n");
	s.episodes->faults->aim = aim_named("coordinator of checkout", "paused");
	text = valid_text(&s);
	ck_assert((strstr(text,
			  "only: leader, to: brokers except coordinator of checkout") ==
		   NULL) == _i);
	ck_assert((strstr(text, "- heal") == NULL) == _i);
	free(text);
}

TEST(the_default_scenario_is_valid)
{
	open_hunted("acks1-loss", hunt_default_scenario);
	free(valid_text(&(struct hunt_schedule){0}));
}

/* No scenario that kchaos ships or writes depends on where Kafka has put its roles. */
#include "application/cli/check_text.h"
#include "base/file.h"
#include "base/mem.h"
#include "cli/help/template.h"
#include "compose/nodes/load.h"
#include "hunt/aims.h"
#include "hunt/hunted_scenario.h"
#include "hunt/search.h"
#include "model/plan/survival.h"
#include "placements.h"
#include "predict/simulation/sweep.h"
#include "runner/analyse/findings/findings.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

#include <glob.h>

static const struct shape {
	int combined, controllers, brokers;
} shapes[] = {
	{1, 0, 0}, {2, 0, 0}, {3, 0, 0}, {4, 0, 0}, {5, 0, 0}, {0, 1, 1}, {0, 1, 3},
	{0, 3, 1}, {0, 3, 3}, {0, 3, 4}, {1, 0, 2}, {3, 0, 1}, {2, 1, 1},
};

static struct topology topology;
static struct strbuf problems;

static void make_cluster(struct shape s)
{
	topology_release(&topology);
	topology = (struct topology){.quorum = QUORUM_DYNAMIC};
	for (int i = 0; i < s.combined + s.controllers + s.brokers; i++) {
		struct node *n = topology_add(&topology);

		n->id = i + 1;
		n->name = xasprintf("kafka%d", n->id);
		n->roles = i < s.combined ? ROLE_BROKER | ROLE_CONTROLLER
			   : i < s.combined + s.controllers ? ROLE_CONTROLLER
							    : ROLE_BROKER;
	}
}

/* Three hosts, each a rack. False: the failure of one would break the quorum. */
static bool spread_over_hosts(struct topology *t)
{
	struct hosts hosts = {0};
	int rc;

	for (const char *name = "abc"; *name; name++)
		*GROW(hosts.at,
		      hosts.len) = (struct host){.name = xstrndup(name, 1),
						 .rack = xstrndup(name, 1),
						 .engine_stop = xstrdup("true"),
						 .engine_kill = xstrdup("true"),
						 .engine_start = xstrdup("true")};
	rc = hosts_place(&hosts, t, &(struct err){0});
	hosts_release(&hosts);
	return rc == 0;
}

/* Where only some brokers vote, a leader may be a voter or not, and so may count for the quorum or not. */
static unsigned rules_for(const struct topology *t)
{
	size_t brokers = topology_brokers(t), voters = topology_voters(t);

	return brokers + voters == t->len || brokers + voters == 2 * t->len
		       ? PLACEMENT_SAME_COUNT
		       : 0;
}

static void parse(struct scenario *s, const char *path, const char *text)
{
	struct scenario_source src = {
		.path = path, .text = text, .len = strlen(text), .trust_files = true};
	struct strbuf said = STRBUF_INIT;
	struct diags d = DIAGS_INIT;
	int rc = scenario_parse(s, &src, &d);

	diags_text(&d, &said);
	ck_assert_msg(rc == 0, "%.900s", strbuf_text(&said));
	strbuf_release(&said);
	diags_release(&d);
}

/* False: the scenario does not accept this cluster. */
static bool play(const char *path, const char *text, const struct topology *t,
		 unsigned checked)
{
	struct strbuf problem = STRBUF_INIT;
	struct diags d = DIAGS_INIT;
	struct scenario s;
	bool accepts;

	parse(&s, path, text);
	accepts = scenario_check(&s, t, &d) == 0 && !plan_outgrows_cluster(&s.plan, t);
	if (accepts)
		placements_play(&s.plan, t, checked, &problem);
	if (problem.len)
		strbuf_addf(&problems, "\n%s on %zu nodes (%zu brokers, %zu voters): %s",
			    path, t->len, topology_brokers(t), topology_voters(t),
			    strbuf_text(&problem));
	strbuf_release(&problem);
	diags_release(&d);
	scenario_release(&s);
	return accepts;
}

static void expect_no_problems(void)
{
	ck_assert_msg(!problems.len, "%.1800s", strbuf_text(&problems));
}

static void release_all(void)
{
	topology_release(&topology);
	strbuf_release(&problems);
}

SUITE(.teardown = release_all, .timeout = 60);

/* ---- the player itself ---- */

static const struct {
	const char *actions, *problem;
} spoilt[] = {
	{"kill: majority, kill: controller", "there is no active controller"},
	{"kill: {node: 'controller, leader of t/0'}", "depends on where the roles are"},
	{"kill: {node: 'quorum-breaking, leader of t/0'}",
	 "takes more nodes than it says"},
	{"kill: random 1, kill: kafka1", "no effect"},
	{"kill: quorum-breaking, kill: leader of t/0", "which is stopped"},
	{"partition: {node: leader of t/0, from: controller}", "on both sides"},
};

LOOP_TEST(a_scenario_that_depends_on_the_placement_is_found, ARRAY_LEN(spoilt))
{
	char *text = xasprintf(
		"name: x\ncluster: {compose: c.yaml}\ntopics: {t: {}}\n"
		"workloads: {w: {produce: t}}\nphases: [{name: p, for: 1m, do: [%s]}]\n",
		spoilt[_i].actions);

	make_cluster((struct shape){3, 0, 0});
	ck_assert(play("x.yaml", text, &topology, PLACEMENT_SAME_COUNT));
	ck_assert_msg(strstr(strbuf_text(&problems), spoilt[_i].problem), "%s",
		      strbuf_text(&problems));
	free(text);
}

/* ---- shipped scenarios, and `init` ---- */

static char *read_text(const char *path)
{
	struct strbuf text = STRBUF_INIT;

	ck_assert_int_eq(file_read(path, 1 << 20, &text, &(struct err){0}), 0);
	return strbuf_detach(&text);
}

static void play_on_own_cluster(const char *path, const char *text)
{
	struct scenario s;
	struct compose *c;

	parse(&s, path, text);
	c = compose_load(s.plan.compose, &(struct compose_opts){0}, NULL);
	ck_assert_ptr_nonnull(c);
	ck_assert_msg(play(path, text, compose_topology(c),
			   PLACEMENT_SAME_COUNT | PLACEMENT_KEEPS_QUORUM),
		      "%s", path);
	compose_free(c);
	scenario_release(&s);
}

/* As `run --compose` and `init` in a project do. */
static bool play_fitted(const char *path, const char *text)
{
	struct strbuf fitted = STRBUF_INIT;
	bool accepts;

	strbuf_addstr(&fitted, text);
	template_fit(cluster_shape_of(&topology), &fitted);
	accepts = play(path, strbuf_text(&fitted), &topology,
		       topology.hosts.len ? 0 : rules_for(&topology));
	strbuf_release(&fitted);
	return accepts;
}

TEST(shipped_scenarios_on_each_cluster_that_they_accept)
{
	glob_t found;

	ck_assert_int_eq(glob("scenarios/*.yaml", 0, NULL, &found), 0);
	ck_assert_int_eq(glob("scenarios/*/*.yaml", GLOB_APPEND, NULL, &found), 0);
	for (char **path = found.gl_pathv; *path; path++) {
		bool needs_hosts = strstr(*path, "/hosts/");
		char *text = read_text(*path);
		int accepted = 0;

		if (!needs_hosts)
			play_on_own_cluster(*path, text);
		for (size_t i = 0; i < ARRAY_LEN(shapes); i++) {
			make_cluster(shapes[i]);
			if (!needs_hosts || spread_over_hosts(&topology))
				accepted += play_fitted(*path, text);
		}
		ck_assert_msg(accepted, "%s accepts none of the clusters", *path);
		free(text);
	}
	globfree(&found);
	expect_no_problems();
}

static void play_template(const struct template_row *row, struct shape shape)
{
	char *path = xasprintf("scenarios/%s.yaml", row->scenario),
	     *shipped = read_text(path);
	bool is_homework = strcmp(row->name, "homework") == 0;
	struct strbuf text = STRBUF_INIT;
	char *fitted;

	make_cluster(shape);
	fitted = is_homework ? template_homework(cluster_shape_of(&topology))
			     : xstrdup(shipped);
	template_scenario(fitted,
			  is_homework ? TEMPLATE_LEAST : shape.combined + shape.brokers,
			  "compose.yaml", &text);
	ck_assert(play(row->name, strbuf_text(&text), &topology,
		       PLACEMENT_SAME_COUNT | PLACEMENT_KEEPS_QUORUM));
	strbuf_release(&text);
	free(fitted);
	free(shipped);
	free(path);
}

TEST(templates_on_each_cluster_that_init_writes)
{
	for (const struct template_row *row = template_rows; row->scenario; row++) {
		for (int n = TEMPLATE_LEAST; row->any_number && n <= TEMPLATE_MOST; n++)
			play_template(row, (struct shape){n, 0, 0});
		if (row->dedicated)
			play_template(row, (struct shape){0, 3, 3});
	}
	expect_no_problems();
}

/* ---- check ---- */

enum {
	CHECK_SLOW = 1,
	CHECK_BOOTSTRAP = 2,
	CHECK_IDS = 4,
	CHECK_SKIPS = 8,
	CHECK_VARIANTS = 16
};

/* `nodes`: those that replace the project's Kafka, or 0. Caller frees. */
static char *check_scenario_text(unsigned variant, int nodes)
{
	struct check_request r = {.nodes = nodes,
				  .has_slow_faults = variant & CHECK_SLOW};
	struct strbuf text = STRBUF_INIT;

	text_list_add(&r.compose, "compose.yaml");
	if (variant & CHECK_BOOTSTRAP)
		r.bootstrap_node = topology.nodes[topology.len - 1].name;
	if (variant & CHECK_IDS) {
		r.topic = "orders";
		r.body = "{id}";
	}
	if (variant & CHECK_SKIPS)
		text_list_add(&r.skipped, "restart");
	ck_assert_int_eq(check_text_write(&r, &text, &(struct err){0}), 0);
	text_list_release(&r.compose);
	text_list_release(&r.skipped);
	return strbuf_detach(&text);
}

/* A saved scenario may meet a smaller cluster than `check` wrote it for. The phases in which the clients go on without one
 * broker need a second one. */
LOOP_TEST(check_with_each_of_its_options, ARRAY_LEN(shapes))
{
	bool has_second = shapes[_i].combined + shapes[_i].brokers > 1;

	make_cluster(shapes[_i]);
	for (unsigned variant = 0; variant < 2 * CHECK_VARIANTS; variant++) {
		bool replaces = variant >= CHECK_VARIANTS;
		char *text = check_scenario_text(variant,
						 replaces ? (int)topology.len : 0);

		if (replaces ? shapes[_i].combined == (int)topology.len &&
				       topology.len >= 3
			     : has_second || !(variant & CHECK_SLOW)) {
			ck_assert(play("check", text, &topology,
				       rules_for(&topology) | PLACEMENT_SKIPS_OPTIONAL));
			ck_assert(!has_second ||
				  play("check", text, &topology, rules_for(&topology)));
		}
		free(text);
	}
	expect_no_problems();
}

/* ---- sweep ---- */

LOOP_TEST(each_fault_of_a_sweep, ARRAY_LEN(shapes))
{
	struct sweep sweep = {.replicas = 1, .min_isr = 1};

	make_cluster(shapes[_i]);
	sweep.nodes = topology.len;
	sweep.brokers = topology_brokers(&topology);
	sweep.controllers = topology_voters(&topology);
	for (const struct sweep_fault *f = sweep_faults; f->name; f++) {
		struct strbuf text = STRBUF_INIT;

		sweep_scenario(&sweep, f, "sweep", "compose.yaml", &text);
		ck_assert(play(f->name, strbuf_text(&text), &topology,
			       PLACEMENT_SAME_COUNT) ||
			  f->brokers > sweep.brokers);
		strbuf_release(&text);
	}
	expect_no_problems();
}

/* ---- hunt ---- */

struct hunt {
	struct yaml_doc doc;
	struct hunt_space space;
	struct text_list played;
	int64_t now_ns;
};

/* Episodes that do the same to the same kinds of roles have the same key. Caller frees. */
static char *episode_key(const struct hunt_space *space, const struct hunt_episode *e)
{
	struct strbuf key = STRBUF_INIT;

	for (size_t i = 0; i < e->len; i++) {
		const struct hunt_aim *a = &space->aims[e->faults[i].aim];
		bool is_harmless = strstr(a->what, "client") ||
				   strstr(a->what, "responses");

		if (!(a->flags & AIM_HITS_CLIENT))
			strbuf_addf(&key, "%zu %s; ", a->role,
				    is_harmless ? "seen" : a->what);
	}
	return strbuf_detach(&key);
}

/* All faults of an episode begin at once, which is the worst case. */
static void play_episode(struct hunt *h, struct hunt_episode e)
{
	static struct hunt_schedule one = {.len = 1};
	char *key = episode_key(&h->space, &e), *text;

	for (size_t i = 0; i < e.len; i++)
		e.faults[i].wait_ns = 0;
	one.episodes[0] = e;
	if (!text_list_has(&h->played, key)) {
		text_list_add(&h->played, key);
		text = hunted_scenario_text(h->doc.root, &h->space, &one, 1);
		ck_assert(play(key, text, &topology, 0));
		free(text);
	}
	free(key);
}

static void play_schedule(void *arg, const struct hunt_schedule *s, UNUSED size_t n,
			  UNUSED const char *purpose, struct hunt_outcome *out)
{
	struct hunt *h = arg;

	for (size_t i = 0; i < s->len; i++)
		play_episode(h, s->episodes[i]);
	h->now_ns += schedule_cost_ns(&h->space, s);
	*out = (struct hunt_outcome){.result = HUNT_HELD};
}

static int64_t hunt_now(void *arg)
{
	return ((struct hunt *)arg)->now_ns;
}

/* With each role that a hunt aims at. Caller frees. */
static char *hunted_base(void)
{
	size_t brokers = topology_brokers(&topology);

	return xasprintf(
		"name: x\ncluster: {compose: c.yaml}\n"
		"topics: {t: {partitions: 1, replication: %zu, config: {min.insync.replicas: %d}}}\n"
		"workloads: {w: {produce: t, transactional: {commit_every: 1s}}, r: {consume: t, group: g}}\n"
		"phases: [{name: p, for: 1s}]\n",
		brokers < 3 ? brokers : 3, brokers < 3 ? 1 : 2);
}

LOOP_TEST(each_episode_of_a_long_hunt, ARRAY_LEN(shapes))
{
	static struct hunt_search search;
	static struct hunt h;
	struct diags d = DIAGS_INIT;
	struct run run = {0};
	struct scenario s;
	char *text;

	make_cluster(shapes[_i]);
	text = hunted_base();
	parse(&s, "x.yaml", text);
	run.header.plan = s.plan;
	run.header.topology = topology;
	h = (struct hunt){0};
	ck_assert_int_eq(scenario_read_tree(&h.doc, "x.yaml", text, &d), 0);
	hunt_space_find(&h.space, h.doc.root, &(struct findings){.run = &run});
	hunt_search(&search, &h.space,
		    &(struct hunt_ops){play_schedule, hunt_now, &h, 0, 1}, 1,
		    (struct shard){0}, 8 * NS_PER_HOUR);
	ck_assert_uint_gt(h.played.len, 5);
	text_list_release(&h.played);
	hunt_space_release(&h.space);
	yaml_release(&h.doc);
	scenario_release(&s);
	diags_release(&d);
	free(text);
	expect_no_problems();
}

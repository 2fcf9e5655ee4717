/* `started` and `commit`: what the plan has of them, and what is refused. */
#include "base/mem.h"
#include "diag_kit.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

static struct scenario s;
static struct diags d;

static void tear_down(void)
{
	scenario_release(&s);
	diags_release(&d);
}

static int read_with(const char *workload, const char *phase)
{
	char *text = xasprintf("name: x\ncluster: {compose: c.yaml}\n"
			       "topics: {t: {partitions: 3}}\n"
			       "workloads:\n  w: {%s}\n"
			       "phases: [{name: p, for: 10s, %s}]\n",
			       workload, phase);
	struct scenario_source src = {
		.path = "x.yaml", .text = text, .len = strlen(text), .trust_files = true};
	int rc = scenario_parse(&s, &src, &d);

	free(text);
	return rc;
}

#define LATE_GROUP "consume: t, group: g, members: 2, started: false"
#define STARTS     "do: [start-client: w]"

static const char *const starts[] = {
	STARTS,
	"do: [start-client: {workload: w, member: 0}, start-client: {workload: w, member: 1}]",
	"do: [scale-group: {workload: w, members: 2}]",
};

SUITE(.teardown = tear_down);

LOOP_TEST(a_late_workload_needs_a_start_of_each_client, ARRAY_LEN(starts))
{
	ck_assert_int_eq(read_with(LATE_GROUP, starts[_i]), 0);
	ck_assert(s.plan.workloads[0].starts_late);
}

static const struct {
	const char *workload;
	enum commit_mode commit;
} commits[] = {
	{"consume: t", COMMIT_UNSEEN},
	{"consume: t, group: g, client: java", COMMIT_UNSEEN},
	{"consume: t, group: g", COMMIT_AUTO},
	{"consume: t, group: g, commit: sync", COMMIT_SYNC},
	{"consume: t, group: g, commit: async", COMMIT_ASYNC},
};

LOOP_TEST(the_plan_says_who_commits, ARRAY_LEN(commits))
{
	ck_assert_int_eq(read_with(commits[_i].workload, "about: a"), 0);
	ck_assert_int_eq(s.plan.workloads[0].commit, commits[_i].commit);
	ck_assert(!s.plan.workloads[0].starts_late);
}

static const struct {
	const char *workload, *phase, *words;
} refused[] = {
	{LATE_GROUP, "do: [heal]", "no action starts client 0 of workload 'w'"},
	{LATE_GROUP, "do: [start-client: {workload: w, member: 0}]",
	 "no action starts client 1"},
	{LATE_GROUP ", client: java", STARTS, "use librdkafka, or stop-client"},
	{"produce: t, transactional: true, started: false", STARTS, "has transactions"},
	{"produce: t, records: 1000, started: false", "about: a", "say with 'phase'"},
	{"consume: t, commit: sync", "about: a", "needs 'group'"},
	{"consume: t, group: g, client: java, commit: sync", "about: a",
	 "use librdkafka"},
	{"consume: t, group: g, commit: async, config: {enable.auto.commit: true}",
	 "about: a", "remove that from 'config'"},
	{"consume: t", "expect: [failed_commits: {workload: w, at_most: 0}]",
	 "are not seen"},
};

LOOP_TEST(what_cannot_work_is_refused, ARRAY_LEN(refused))
{
	struct strbuf text = STRBUF_INIT;

	ck_assert_int_eq(read_with(refused[_i].workload, refused[_i].phase), -1);
	diags_text(&d, &text);
	ck_assert_msg(strstr(strbuf_text(&text), refused[_i].words) != NULL, "%s",
		      strbuf_text(&text));
	strbuf_release(&text);
}

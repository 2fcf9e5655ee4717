/* `transactional` and `isolation`: what the plan has of them, and what is refused. */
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

/* A file with the workloads w and r; the result of its reading. */
static int read_workloads_of(const char *w, const char *r)
{
	char *text = xasprintf("name: x\ncluster: {compose: c.yaml}\n"
			       "topics: {t: {}}\n"
			       "workloads:\n  w: %s\n  r: %s\n"
			       "phases: [{name: p, for: 10s}]\n",
			       w, r);
	struct scenario_source src = {
		.path = "x.yaml", .text = text, .len = strlen(text), .trust_files = true};
	int rc = scenario_parse(&s, &src, &d);

	free(text);
	return rc;
}

static const struct workload_plan *read_writer(const char *w)
{
	ck_assert_int_eq(read_workloads_of(w, "{consume: t}"), 0);
	return &s.plan.workloads[0];
}

SUITE(.teardown = tear_down);

TEST(true_is_a_commit_every_second_by_the_idempotent_producer)
{
	const struct workload_plan *w = read_writer("{produce: t, transactional: true}");

	ck_assert(workload_is_transactional(w));
	ck_assert_int_eq(w->commit_every_ns, NS_PER_S);
	ck_assert_int_eq(w->commit_records, 0);
	ck_assert(w->idempotent);
}

TEST(false_is_no_transaction)
{
	const struct workload_plan *w = read_writer("{produce: t, transactional: false}");

	ck_assert(!workload_is_transactional(w));
	ck_assert(!w->idempotent);
}

TEST(commits_are_as_stated)
{
	const struct workload_plan *w = read_writer(
		"{produce: t, transactional: {commit_every: 200ms, commit_records: 7}}");

	ck_assert_int_eq(w->commit_every_ns, 200 * NS_PER_MS);
	ck_assert_int_eq(w->commit_records, 7);
}

TEST(readers_of_committed_records_have_time_for_the_commit)
{
	ck_assert_int_eq(read_workloads_of("{produce: t, rate: 10/s, transactional: "
					   "{commit_records: 20}}",
					   "{consume: t}"),
			 0);
	ck_assert_int_eq(s.plan.workloads[1].late_after_ns, 2250 * NS_PER_MS);
}

TEST(readers_of_everything_need_none)
{
	ck_assert_int_eq(read_workloads_of("{produce: t, transactional: true}",
					   "{consume: t, isolation: read_uncommitted}"),
			 0);
	ck_assert_int_eq(s.plan.workloads[1].late_after_ns, 250 * NS_PER_MS);
	ck_assert_str_eq(params_text(&s.plan.workloads[1].config, "isolation.level", ""),
			 "read_uncommitted");
	ck_assert(!workload_reads_committed(&s.plan.workloads[1]));
}

static const struct {
	const char *writer, *reader, *said;
} refused[] = {
	{"{produce: t, transactional: true, acks: 1}", "{consume: t}",
	 "'transactional' needs acks all"},
	{"{produce: t, transactional: true, idempotent: false}", "{consume: t}",
	 "leave out 'idempotent: false'"},
	{"{produce: t, transactional: {}}", "{consume: t}",
	 "needs 'commit_every' or 'commit_records'"},
	{"{produce: t, transactional: maybe}", "{consume: t}", "must be true or false"},
	{"{produce: t, rate: 1/s, transactional: {commit_records: 100}}", "{consume: t}",
	 "would last 100.00 s"},
	{"{produce: t, transactional: true, config: {message.timeout.ms: 90000}}",
	 "{consume: t}", "must not be longer than a transaction may last"},
	{"{produce: t, config: {transactional.id: x}}", "{consume: t}",
	 "say it with 'transactional'"},
	{"{produce: t}",
	 "{consume: t, isolation: read_committed, config: {isolation.level: read_committed}}",
	 "'isolation.level' cannot be set here"},
};

LOOP_TEST(what_cannot_be_is_refused, ARRAY_LEN(refused))
{
	struct strbuf text = STRBUF_INIT;

	ck_assert_int_eq(read_workloads_of(refused[_i].writer, refused[_i].reader), -1);
	diags_text(&d, &text);
	ck_assert_msg(strstr(strbuf_text(&text), refused[_i].said) != NULL, "%s",
		      strbuf_text(&text));
	strbuf_release(&text);
}

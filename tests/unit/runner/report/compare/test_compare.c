/* Runs held against each other: hand-made findings of two, the second one changed. */
#include "report_kit.h"
#include "runner/report/compare/compare.h"
#include "unit.h"

static struct report_kit a, b;
static struct loaded_run runs[2];
static struct strbuf text;
static struct plan *plan; /* the second run's */
static struct phase_plan phases[2];
static struct workload_plan workloads[3];
static struct topic_plan topics[1];

static void begin(void)
{
	report_kit_begin(&a);
	report_kit_begin(&b);
	a.f.observed = b.f.observed = true;
	a.run.ended = b.run.ended = true;
	plan = &b.run.header.plan;
	memcpy(phases, plan->phases, sizeof(phases));
	memcpy(workloads, plan->workloads, sizeof(workloads));
	memcpy(topics, plan->topics, sizeof(topics));
	plan->phases = phases;
	plan->workloads = workloads;
	plan->topics = topics;
	text = (struct strbuf)STRBUF_INIT;
}

static void end(void)
{
	strbuf_release(&text);
	report_kit_end(&a);
	report_kit_end(&b);
}

#define HAS(text, part) \
	ck_assert_msg(strstr(text, part) != NULL, "no '%s' in: %.2000s", part, text)

static void make(struct comparison *c)
{
	runs[0] = report_kit_told(&a);
	runs[1] = report_kit_told(&b);
	compare_make(c, runs, 2, 0);
}

static const struct compared *row_of(const struct comparison *c, const char *title,
				     const char *what)
{
	for (size_t p = 0; p < c->n_parts; p++)
		for (size_t r = 0; r < c->parts[p].len; r++)
			if (strcmp(c->parts[p].title, title) == 0 &&
			    strcmp(c->parts[p].rows[r].what, what) == 0)
				return &c->parts[p].rows[r];
	return NULL;
}

/* What is said of B's number; the row must be there. */
static enum difference said(const char *title, const char *what)
{
	struct comparison c;
	const struct compared *row;
	enum difference d;

	make(&c);
	row = row_of(&c, title, what);
	ck_assert_msg(row != NULL, "no row '%s' of '%s'", what, title);
	d = compared_difference(row, 1);
	compare_release(&c);
	return d;
}

static bool is_compared(const char *title, const char *what)
{
	struct comparison c;
	bool found;

	make(&c);
	found = row_of(&c, title, what) != NULL;
	compare_release(&c);
	return found;
}

static bool is_worse(void)
{
	struct comparison c;
	bool worse;

	make(&c);
	worse = compare_is_worse(&c);
	compare_release(&c);
	return worse;
}

static const char *told(void)
{
	struct comparison c;

	strbuf_clear(&text);
	make(&c);
	compare_text(&c, 100, false, &text);
	compare_release(&c);
	return strbuf_text(&text);
}

SUITE(.setup = begin, .teardown = end);

TEST(a_run_against_itself_is_the_same)
{
	struct comparison c;

	make(&c);
	ck_assert_uint_gt(c.n_parts, 4);
	for (size_t p = 0; p < c.n_parts; p++)
		for (size_t r = 0; r < c.parts[p].len; r++)
			ck_assert_int_eq(compared_difference(&c.parts[p].rows[r], 1),
					 DIFFERENCE_SAME);
	ck_assert(!compare_is_worse(&c));
	ck_assert_uint_eq(c.n_settings, 0);
	compare_release(&c);
	HAS(told(),
	    "B compared with A: 0 worse, 0 better beyond the error bars; 0 within them, 0 unclear\n");
}

TEST(a_comparison_for_machines_has_intervals_and_words)
{
	struct comparison c;

	make(&c);
	strbuf_clear(&text);
	compare_json(&c, &text);
	compare_release(&c);
	HAS(strbuf_text(&text), "\"worse\": false,\n \"set_differently\": [],");
	HAS(strbuf_text(&text),
	    "\"text\": \"3.80 s ± 200 ms\",\n       \"value\": 3800000000.0,\n"
	    "       \"from\": 3600000000.0,\n       \"to\": 4000000000.0,\n");
	HAS(strbuf_text(&text), "\"against_first\": [\n      \"same\"\n     ]");
}

/* The only one of checkout, from the start of its first one. */
static void set_outage(struct report_kit *k, double s, double bar_s)
{
	struct outage *o = &k->workloads[0].windows[0].outage;
	const int64_t start_ns = outage_start_ns(o), half_ns = SEC(bar_s) / 2;

	k->workloads[0].n_windows = s > 0;
	o->from_ns = start_ns - half_ns;
	o->from_latest_ns = start_ns + half_ns;
	o->to_earliest_ns = start_ns + SEC(s) - half_ns;
	o->to_ns = start_ns + SEC(s) + half_ns;
}

/* A's longest outage is 3.80 s ± 0.20. */
static const struct {
	double s, bar_s;
	enum difference want;
} outages[] = {
	{3.8, 0.2, DIFFERENCE_SAME},   {4.1, 0.2, DIFFERENCE_WITHIN},
	{4.3, 0.2, DIFFERENCE_WORSE},  {4.3, 0.4, DIFFERENCE_WITHIN},
	{3.3, 0.2, DIFFERENCE_BETTER}, {0, 0, DIFFERENCE_BETTER},
};

LOOP_TEST(an_outage_is_held_against_both_bars, ARRAY_LEN(outages))
{
	set_outage(&b, outages[_i].s, outages[_i].bar_s);
	ck_assert_int_eq(said("outage, produce checkout", "longest outage"),
			 outages[_i].want);
	ck_assert_int_eq(is_worse(), outages[_i].want == DIFFERENCE_WORSE);
}

/* No outage was seen: one of up to late_after (500 ms) could not be. */
TEST(none_may_have_been_a_short_one)
{
	set_outage(&a, 0, 0);
	set_outage(&b, 0.4, 0.01);
	ck_assert_int_eq(said("outage, produce checkout", "longest outage"),
			 DIFFERENCE_WITHIN);
	set_outage(&b, 0.6, 0.01);
	ck_assert_int_eq(said("outage, produce checkout", "longest outage"),
			 DIFFERENCE_WORSE);
}

/* A serves 11608 of 12000: 96.4 to 97.0 % when records fail alone. */
static const struct {
	uint64_t served;
	enum difference want;
} shares[] = {
	{11608, DIFFERENCE_SAME},
	{11580, DIFFERENCE_WITHIN},
	{11500, DIFFERENCE_WORSE},
	{11990, DIFFERENCE_BETTER},
};

LOOP_TEST(a_share_is_held_against_the_interval_of_both, ARRAY_LEN(shares))
{
	b.scheduled_load[0][1].served = shares[_i].served;
	b.scheduled_load[0][1].late = 12000 - 12 - shares[_i].served;
	ck_assert_int_eq(said("outage, produce checkout", "succeeded in time"),
			 shares[_i].want);
}

TEST(what_was_lost_is_counted_and_what_was_doubled_may_be_chance)
{
	b.reconciliations[0].tally.lost = 1;
	b.reconciliations[0].tally.duplicated = 7;
	ck_assert_int_eq(said("whole run, produce checkout", "acknowledged and lost"),
			 DIFFERENCE_WORSE);
	ck_assert_int_eq(said("whole run, produce checkout", "duplicated"),
			 DIFFERENCE_CHANCE);
	b.f.settled = false;
	ck_assert_int_eq(said("whole run, produce checkout", "acknowledged and lost"),
			 DIFFERENCE_CAVEAT);
	ck_assert(!is_worse());
	HAS(told(), "1 (verification incomplete)  not judged");
}

TEST(how_many_were_lost_is_chance_but_not_whether_any)
{
	a.reconciliations[0].tally.lost = 2;
	b.reconciliations[0].tally.lost = 8;
	ck_assert_int_eq(said("whole run, produce checkout", "acknowledged and lost"),
			 DIFFERENCE_WITHIN);
	b.reconciliations[0].tally.lost = 0;
	ck_assert_int_eq(said("whole run, produce checkout", "acknowledged and lost"),
			 DIFFERENCE_BETTER);
}

TEST(a_busier_machine_is_said)
{
	a.f.instrument.contended = 0.9; /* B's is 0.41 */
	HAS(told(),
	    "The machine was busier in A: programs waited for a CPU 90 % of the time, "
	    "in B 41 %.");
	b.f.instrument.contended = -1;
	ck_assert_ptr_null(strstr(told(), "busier"));
}

static const struct {
	double leads_at_s;
	enum difference want;
} failovers[] = {
	{27.8, DIFFERENCE_SAME},
	{28.1, DIFFERENCE_WITHIN},
	{28.4, DIFFERENCE_WORSE},
	{26.0, DIFFERENCE_BETTER},
};

/* From the effect at 25.25 s to the next controller, each seen up to 0.2 s late. */
LOOP_TEST(a_fail_over_lasts_from_the_effect_to_the_next_controller, ARRAY_LEN(failovers))
{
	b.controllers[1].to_ns = b.controllers[2].from_ns = SEC(failovers[_i].leads_at_s);
	ck_assert_int_eq(said("outage", "fail-over of the controller"),
			 failovers[_i].want);
	if (_i == 0)
		HAS(told(), "fail-over of the controller  2.55 s ± 200 ms");
}

TEST(a_fault_that_spares_the_controller_is_no_fail_over)
{
	static int32_t three[] = {3};

	a.actions[0].nodes = b.actions[0].nodes = (struct ids){three, 1};
	ck_assert(!is_compared("outage", "fail-over of the controller"));
}

TEST(what_nobody_observed_is_not_compared)
{
	b.f.observed = false;
	ck_assert(!is_compared("outage", "fail-over of the controller"));
	ck_assert(!is_compared("outage", "changes of controller"));
	HAS(told(), "B has no monitoring data");
}

TEST(a_condition_that_did_not_come_is_worse_than_one_that_did)
{
	static char kind[] = "isr", timeout[] = "timeout";
	struct phase_plan *first = a.run.header.plan.phases;
	struct phase_plan own[2];

	memcpy(own, first, sizeof(own));
	own[1].until.kind = phases[1].until.kind = kind;
	a.run.header.plan.phases = own;
	ck_assert_int_eq(said("outage", "until its condition held"), DIFFERENCE_SAME);
	a.phases[1].end_ns = SEC(75);
	b.phases[1].why = timeout;
	b.phases[1].ended_by = PHASE_END_TIMEOUT;
	ck_assert_int_eq(said("outage", "until its condition held"), DIFFERENCE_WORSE);
	HAS(told(), "not within 60.00 s");
}

static const struct {
	enum verdict a, b;
	enum difference want;
} verdicts[] = {
	{VERDICT_PASS, VERDICT_FAIL, DIFFERENCE_WORSE},
	{VERDICT_FAIL, VERDICT_PASS, DIFFERENCE_BETTER},
	{VERDICT_FAIL, VERDICT_FAIL, DIFFERENCE_SAME},
	{VERDICT_PASS, VERDICT_INCONCLUSIVE, DIFFERENCE_CAVEAT},
};

LOOP_TEST(an_inconclusive_run_is_neither_better_nor_worse, ARRAY_LEN(verdicts))
{
	a.v.overall = verdicts[_i].a;
	b.v.overall = verdicts[_i].b;
	ck_assert_int_eq(said("whole run", "verdict"), verdicts[_i].want);
}

TEST(what_a_lagging_generator_saw_is_not_judged)
{
	set_outage(&b, 30, 0.2);
	b.scheduled_load[0][1].saturated = b.workloads[0].run.saturated = 3;
	ck_assert_int_eq(said("outage, produce checkout", "longest outage"),
			 DIFFERENCE_CAVEAT);
	ck_assert(!is_worse());
}

TEST(a_run_that_was_cut_off_is_not_judged)
{
	set_outage(&b, 30, 0.2);
	b.phases[1].ended = false;
	b.run.ended = false;
	ck_assert_int_eq(said("outage, produce checkout", "longest outage"),
			 DIFFERENCE_CAVEAT);
	ck_assert_int_eq(said("whole run, produce checkout", "succeeded in time"),
			 DIFFERENCE_CAVEAT);
	ck_assert(!is_worse());
}

TEST(only_what_both_have_is_compared_and_the_rest_is_named)
{
	static char other[] = "storm", metrics2[] = "clicks";

	phases[1].name = other;
	workloads[0].name = metrics2;
	told();
	HAS(strbuf_text(&text), "phase 'outage' is in A and not in B");
	HAS(strbuf_text(&text), "phase 'storm' is in B and not in A");
	HAS(strbuf_text(&text), "workload 'checkout' (produce) is in A and not in B");
	HAS(strbuf_text(&text), "workload 'clicks' (produce) is in B and not in A");
	HAS(strbuf_text(&text), "workload 'metrics' of A was not measured: acks=0");
	ck_assert(!is_compared("outage", "changes of controller"));
	ck_assert(is_compared("steady", "changes of controller"));
	ck_assert(!is_compared("steady, produce checkout", "succeeded in time"));
}

TEST(a_reader_is_not_compared_with_a_writer_of_its_name)
{
	workloads[0].kind = WORKLOAD_CONSUME;
	ck_assert(!is_compared("outage, produce checkout", "succeeded in time"));
	HAS(told(), "workload 'checkout' (consume) is in B and not in A");
}

TEST(a_phase_that_did_not_begin_is_named)
{
	b.phases[1].begun = false;
	ck_assert(!is_compared("outage, produce checkout", "succeeded in time"));
	HAS(told(), "phase 'outage' of B did not start");
}

TEST(settings_that_differ_are_listed)
{
	workloads[0].acks = ACKS_LEADER;
	topics[0].partitions = 6;
	told();
	HAS(strbuf_text(&text), "\ndifferent settings\n");
	HAS(strbuf_text(&text), "\n  checkout: acks              all  1\n");
	HAS(strbuf_text(&text), "\n  topic payments: partitions  2    6\n");
	ck_assert_ptr_null(strstr(strbuf_text(&text), "checkout: rate"));
}

/* What the Compose file was filled in with is what most runs are compared for; older runs have it in their plans. */
TEST(variables_of_the_compose_file_come_first)
{
	struct params set = {0}, *env = &b.run.header.environment, before = *env;

	workloads[0].acks = ACKS_LEADER;
	params_set(&set, "variable SESSION_MS", "9000", 0);
	params_set(&plan->variables, "AUTO_LEADER_REBALANCE", "false", 0);
	params_set(&plan->variables, "SSL_PASSWORD", "hunter2", 0);
	*env = set;
	told();
	*env = before;
	params_release(&set);
	params_release(&plan->variables);
	HAS(strbuf_text(&text), "\n  variable SESSION_MS ");
	ck_assert_ptr_null(strstr(strbuf_text(&text), "hunter2"));
	ck_assert(strstr(strbuf_text(&text), "variable AUTO_LEADER_REBALANCE") <
		  strstr(strbuf_text(&text), "librdkafka  "));
}

/* The column of the first `mark` in the line that begins with `label`. */
static size_t column_of(const char *label, const char *mark)
{
	const char *line = strstr(strbuf_text(&text), label), *at;
	size_t n = 0;

	ck_assert_msg(line != NULL, "no '%s'", label);
	at = strstr(line, mark);
	ck_assert_ptr_nonnull(at);
	for (; line < at; line++)
		n += ((unsigned char)*line & 0xc0) != 0x80;
	return n;
}

/* B's action comes 10 s earlier after its begin: the same column all the same. */
TEST(timelines_are_aligned_at_the_first_fault)
{
	size_t zero;

	b.f.first_fault_ns = b.actions[0].requested_ns = SEC(15);
	b.any[0] = (struct span){SEC(15.3), SEC(19.1)};
	told();
	zero = column_of("  seconds", " 0 ") + 1;
	ck_assert_uint_eq(column_of("\n  A produce checkout", "▒") - 1, zero);
	ck_assert_uint_eq(column_of("\n  B produce checkout", "▒") - 1, zero);
	ck_assert_uint_lt(column_of("\n  A produce checkout", "█"),
			  column_of("\n  B produce checkout", "█"));
}

TEST(the_same_runs_give_the_same_text)
{
	struct strbuf again = STRBUF_INIT;
	struct comparison c;

	told();
	make(&c);
	compare_text(&c, 100, false, &again);
	compare_release(&c);
	ck_assert_str_eq(strbuf_text(&text), strbuf_text(&again));
	strbuf_release(&again);
}

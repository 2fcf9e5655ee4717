/*
 * bench_ids.c - how long a million ids take: the search in the outputs of two stages, their rows, and all findings and
 * verdicts. The run is made up in memory, with a fault each minute. The first stage lacks each 100th id, and the second
 * one has each 50th twice. Fails if a count is wrong; ids.sh judges the time.
 */
#include "base/clock.h"
#include "base/mem.h"
#include "model/plan/request_id.h"
#include "runner/analyse/analyse.h"
#include "runner/analyse/subjects/arrivals.h"
#include "runner/expect/verdict.h"

enum { IDS = 1000000, STAGES = 2, PIECE = 16384, LOST_EACH = 100, DOUBLED_EACH = 50 };

#define EVERY_NS (10 * NS_PER_MS)

static char name[] = "users", nothing[] = "", fault[] = "kill", lost[] = "lost";
static const struct id_series series = {ID_TEXT, 0x5f3a9c01, 0, 0};

static void make_output(size_t stage, struct strbuf *out)
{
	char id[REQUEST_ID_MAX];

	for (uint32_t seq = 0; seq < IDS; seq++) {
		int times = seq % LOST_EACH == 0               ? 0
			    : stage && seq % DOUBLED_EACH == 1 ? 2
							       : 1;

		while (times-- > 0)
			strbuf_addf(
				out,
				"{\"order\": \"%s\", \"item\": \"tea\", \"pieces\": 2}\n",
				request_id_write(id, &series, seq));
	}
}

static struct ledger make_requests(uint8_t *rows)
{
	for (uint32_t seq = 0; seq < IDS; seq++)
		produced_pack(rows + (size_t)seq * PRODUCED_BYTES,
			      &(struct produced){.due_ns = seq * EVERY_NS,
						 .sent_ns = seq * EVERY_NS,
						 .done_ns = seq * EVERY_NS + NS_PER_MS,
						 .seq = seq,
						 .outcome = OUTCOME_ACKED});
	return (struct ledger){.kind = LEDGER_REQUESTS,
			       .rows = rows,
			       .row_bytes = PRODUCED_BYTES,
			       .len = IDS};
}

static struct event *add_event(struct timeline *t, struct event ev, const char *called)
{
	struct event *added = timeline_add(t);

	*added = ev;
	added->name = xstrdup_or_null(called);
	added->phase = 0;
	return added;
}

static void make_timeline(struct timeline *t)
{
	int action = 0;

	add_event(t, (struct event)EVENT(PHASE, 0), NULL)->up = true;
	for (int64_t at = 60 * NS_PER_S; at < IDS * EVERY_NS;
	     at += 60 * NS_PER_S, action++) {
		add_event(t, (struct event)EVENT(ACTION, at), fault)->action = action;
		t->at[t->len - 1].step = STEP_REQUESTED;
	}
	(void)add_event(t, (struct event)EVENT(PHASE, IDS * EVERY_NS), NULL);
	for (int stage = 0; stage < STAGES; stage++) {
		struct event *ev = add_event(
			t, (struct event)EVENT(ARRIVAL, IDS * EVERY_NS), name);

		ev->member = stage;
		ev->complete = ev->up = true;
	}
}

static void count_id(void *counts, uint32_t seq)
{
	((uint32_t *)counts)[seq]++;
}

/* Appends the rows of a stage to the ledger, whose memory is `rows`. */
static void search_output(const struct strbuf *output, uint16_t stage, uint8_t *rows,
			  struct ledger *l)
{
	uint32_t *counts = xcalloc(IDS, sizeof(*counts));
	struct id_search search;

	id_search_init(&search, &series, count_id, counts);
	for (size_t at = 0; at < output->len; at += PIECE)
		id_search_feed(&search, output->buf + at,
			       output->len - at < PIECE ? output->len - at : PIECE);
	for (uint32_t seq = 0; seq < IDS; seq++)
		if (counts[seq])
			arrived_pack(rows + l->len++ * ARRIVED_BYTES,
				     &(struct arrived){.seq = seq,
						       .count = counts[seq],
						       .stage = stage});
	free(counts);
}

/* Are counts and verdict right? */
static bool judge(const struct run *run)
{
	struct findings f;
	struct verdicts v;
	struct err e = {0};
	bool is_right;

	if (findings_make(&f, run, &e) < 0)
		return false;
	verdicts_make(&v, &f, false);
	is_right = v.overall == VERDICT_FAIL &&
		   f.arrivals->tally.lost == IDS / LOST_EACH &&
		   f.arrivals->tally.duplicated == IDS / DOUBLED_EACH;
	verdicts_release(&v);
	findings_release(&f);
	return is_right;
}

static int measure(struct run *run, const struct strbuf outputs[STAGES], uint8_t *arrived)
{
	struct clock clock;
	int64_t searched_ns, all_ns;
	bool is_right;

	clock_start(&clock);
	for (size_t stage = 0; stage < STAGES; stage++)
		search_output(&outputs[stage], (uint16_t)stage, arrived,
			      &run->ledgers[1]);
	searched_ns = clock_now(&clock);
	is_right = judge(run);
	all_ns = clock_now(&clock);
	(void)printf("%d ids at %d stages: %.2f s, of which %.2f s search %zu MB%s\n",
		     IDS, STAGES, ns_to_s(all_ns), ns_to_s(searched_ns),
		     (outputs[0].len + outputs[1].len) / 1000000,
		     is_right ? "" : "; THE COUNTS ARE WRONG");
	return !is_right;
}

int main(void)
{
	struct stage_plan stages[STAGES] = {
		{.kind = STAGE_TOPIC, .target = name, .times = 1},
		{.kind = STAGE_COMMAND, .target = name, .times = 1}};
	struct workload_plan users = {.name = name,
				      .kind = WORKLOAD_REQUEST,
				      .ask = OPERATION_HTTP,
				      .topic = nothing,
				      .every_ns = EVERY_NS,
				      .late_after_ns = NS_PER_S,
				      .id_form = ID_TEXT,
				      .arrives = stages,
				      .n_arrives = STAGES};
	struct phase_plan phase = {.name = name};
	struct expect_plan expect = {.kind = lost, .phase = NO_PHASE};
	uint8_t *requests = xcalloc(IDS, PRODUCED_BYTES);
	uint8_t *arrived = xcalloc((size_t)IDS * STAGES, ARRIVED_BYTES);
	struct ledger ledgers[] = {
		make_requests(requests),
		{.kind = LEDGER_ARRIVED, .rows = arrived, .row_bytes = ARRIVED_BYTES}};
	struct run run = {
		.ledgers = ledgers, .n_ledgers = ARRAY_LEN(ledgers), .ended = true};
	struct strbuf outputs[STAGES] = {STRBUF_INIT, STRBUF_INIT};
	int rc;

	params_set(&expect.params, "at_most", "0", 0);
	run.header.plan = (struct plan){.name = name,
					.workloads = &users,
					.n_workloads = 1,
					.phases = &phase,
					.n_phases = 1,
					.expects = &expect,
					.n_expects = 1};
	make_timeline(&run.timeline);
	for (size_t stage = 0; stage < STAGES; stage++)
		make_output(stage, &outputs[stage]);
	rc = measure(&run, outputs, arrived);
	for (size_t stage = 0; stage < STAGES; stage++)
		strbuf_release(&outputs[stage]);
	timeline_release(&run.timeline);
	params_release(&expect.params);
	free(arrived);
	free(requests);
	return rc;
}

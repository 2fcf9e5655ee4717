/* dual_writes - requests that were not accepted, and have left a trace at only some of their stages. */
#include "model/plan/path.h"
#include "model/plan/program.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/expect/accepted.h"
#include "runner/expect/evaluation.h"

/* The places that a request reaches without a reader of Kafka. */
static size_t path_count_first_places(const struct workload_plan *w)
{
	size_t n = 0;

	for (size_t i = 0; i < w->n_arrives; i++)
		n += stage_source(w, i) == FROM_REQUEST;
	return n;
}

/* Code 0: failed requests can be compared, or have only one place. */
static struct doubt dual_writes_plan_doubt(const struct plan *p, bool *out_has_two)
{
	if (!plan_has_ids(p))
		return (struct doubt){CODE_NOT_MEASURED, MESSAGE_PLAIN(TRY_IDS)};
	for (const struct workload_plan *w = p->workloads;
	     w < p->workloads + p->n_workloads; w++) {
		bool has_two = path_count_first_places(w) > 1;

		*out_has_two |= has_two;
		if (workload_has_ids(w) && !path_first_topic(w))
			return (struct doubt){CODE_NOT_MEASURED,
					      MESSAGE(DUAL_WRITES_NO_TOPIC, w->name)};
		if (w->id_from && has_two)
			return (struct doubt){CODE_NOT_MEASURED,
					      MESSAGE_PLAIN(TRY_OWN_IDS)};
	}
	return (struct doubt){0};
}

static void evaluate_dual_writes(struct evaluation *j, struct message *expected)
{
	struct measured_value r = {.limit = (double)evaluation_num(j, "at_most"),
				   .at_most = true};
	bool has_two = false, is_tried = false;
	struct doubt doubt = dual_writes_plan_doubt(j->plan, &has_two);
	uint64_t n = 0;

	*expected = MESSAGE(EXPECT_DUAL_WRITES, evaluation_limits(j, evaluation_count));

	for (struct subject s = {0}; subject_next_of(j->f, SOURCE_IDS, &s);) {
		n += s.ids->dual_writes;
		is_tried |= s.ids->is_dual_write_tried;
		if (!doubt.code)
			doubt = subject_doubt(j->f, &s, DAMAGE_LOST);
	}
	r.value = (double)n;
	j->is_idle = !is_tried && !doubt.code && !n;
	if (j->is_idle)
		r.observed = has_two ? MESSAGE_PLAIN(DUAL_WRITES_NONE_FAILED)
				     : MESSAGE_PLAIN(DUAL_WRITES_ONE_PLACE);
	else
		r.observed = MESSAGE(DUAL_WRITES_SEEN, n);
	evaluation_add_requests(j, &r, ANOMALY_DUAL_WRITE, doubt);
}

static const struct field dual_writes_fields[] = {
	{"at_most", FIELD_INT, 0, NULL, NULL, "maximum number of requests"},
	FIELD_END,
};

static const struct expect_row dual_writes_expectation = {
	.name = "dual_writes",
	.order = 90,
	.traits = EXPECT_OWN_SCOPE,
	.counts = ANOMALY_DUAL_WRITE,
	.harm = HARM_INTEGRITY,
	.bound = BOUND_COUNT,
	.help = "failed requests that reached only some stages, such as the table but not the topic",
	.scope = EXPECT_IN_RUN,
	.fields = dual_writes_fields,
	.shorthand = "at_most",
	.some_of = "at_most",
	.example = "dual_writes: 0",
	.evaluate = evaluate_dual_writes,
};
EXPECT_REGISTER(dual_writes_expectation)

/* stale_controller - how long a controller considered itself active after another one had taken over. */
#include "runner/analyse/cluster/clocks.h"
#include "runner/expect/evaluation.h"

static struct message stale_controller_format(const struct evaluation *j,
					      const struct stale_controller *s,
					      int64_t ns)
{
	int64_t from_ns;

	if (!s)
		return MESSAGE_PLAIN(NO_STALE);
	from_ns = s->from_ns > j->from_ns ? s->from_ns : j->from_ns;
	return MESSAGE(STALE, message_textf("%d", s->node), message_textf("%d", s->epoch),
		       message_duration(ns), evaluation_when(j, from_ns),
		       message_textf("%d", s->by), message_textf("%d", s->by_epoch));
}

/* It may have ended with its process, whose end Docker reports. */
static void add_clock(const struct evaluation *j, const struct stale_controller *s,
		      struct measured_value *r)
{
	int64_t unsure = clock_unsure_ns(j->f, s->node, s->to_ns);
	struct message caveat;

	if (unsure != NEVER)
		r->bar += (double)unsure;
	caveat = clock_caveat(j->f, s->node, s->to_ns);
	if (caveat.en)
		r->caveat = caveat_new(CODE_CLOCK_UNSURE, caveat);
}

/* NULL: the verdict is the same, however long a hidden controller was stale. */
static struct caveat *hidden_controller_caveat(const struct evaluation *j,
					       const struct measured_value *seen)
{
	const struct stale_controller *s;
	struct measured_value most = *seen;

	most.value = (double)stale_longest_ns(j->f->hidden_controllers,
					      j->f->n_hidden_controllers, j->from_ns,
					      j->to_ns, &s);
	if (most.value <= seen->value ||
	    measured_value_passes(&most) == measured_value_passes(seen))
		return NULL;
	return caveat_new(CODE_NOT_OBSERVED,
			  MESSAGE(STALE_HIDDEN, message_textf("%d", s->node)));
}

static void stale_controller_check_limit(struct evaluation *j, const char *limit,
					 bool at_most)
{
	const struct stale_controller *s;
	int64_t ns = stale_longest_ns(j->f->stale_controllers, j->f->n_stale_controllers,
				      j->from_ns, j->to_ns, &s);
	struct measured_value r = {.value = (double)ns,
				   .bar = s ? (double)SEEN_WITHIN_NS : 0,
				   .limit = (double)evaluation_num(j, limit),
				   .at_most = at_most,
				   .observed = stale_controller_format(j, s, ns)};

	r.caveat = evaluation_controller_caveat(j);
	if (!r.caveat)
		r.caveat = hidden_controller_caveat(j, &r);
	if (!r.caveat && s)
		add_clock(j, s, &r);
	evaluation_add(j, &r);
}

static void evaluate_stale_controller(struct evaluation *j, struct message *expected)
{
	*expected = MESSAGE(EXPECT_STALE, evaluation_limits(j, message_duration));
	if (evaluation_has(j, "at_least"))
		stale_controller_check_limit(j, "at_least", false);
	if (evaluation_has(j, "at_most"))
		stale_controller_check_limit(j, "at_most", true);
}

static const struct field stale_controller_fields[] = {
	{"at_least", FIELD_DURATION, 0, NULL, NULL,
	 "lower limit for the longest duration"},
	{"at_most", FIELD_DURATION, 0, NULL, NULL,
	 "upper limit for the longest duration"},
	FIELD_END,
};

static const struct expect_row stale_controller_expectation = {
	.name = "stale_controller",
	.order = 70,
	.traits = EXPECT_OF_SPLIT_BRAIN | EXPECT_COUNTS_WAITING,
	.harm = HARM_CLUSTER_STATE,
	.bound = BOUND_STATE,
	.help = "how long a former controller considered itself active after another one took over",
	.scope = EXPECT_ANYWHERE,
	.fields = stale_controller_fields,
	.some_of = EXPECT_LIMITS,
	.example = "stale_controller: {at_least: 1s}",
	.parts = PARTS_BY_PHASE,
	.advice = SEARCH_CONTROLLERS,
	.evaluate = evaluate_stale_controller,
};
EXPECT_REGISTER(stale_controller_expectation)

/* stale_controller - how long a controller considered itself active after another one had taken over. */
#include "analyse/cluster/clocks.h"
#include "expect/evaluation.h"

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

static void stale_controller_check_limit(struct evaluation *j, const char *limit,
					 bool at_most)
{
	const struct stale_controller *s;
	int64_t ns = findings_stale_ns(j->f, j->from_ns, j->to_ns, &s);
	struct measured_value r = {.value = (double)ns,
				   .bar = s ? (double)SEEN_WITHIN_NS : 0,
				   .limit = (double)evaluation_num(j, limit),
				   .at_most = at_most,
				   .observed = stale_controller_format(j, s, ns)};

	r.caveat = evaluation_controller_caveat(j);
	if (!r.caveat && s)
		add_clock(j, s, &r);
	evaluation_add(j, &r);
}

void evaluate_stale_controller(struct evaluation *j, struct message *expected)
{
	*expected = MESSAGE(EXPECT_STALE, evaluation_limits(j, message_duration));
	if (evaluation_has(j, "at_least"))
		stale_controller_check_limit(j, "at_least", false);
	if (evaluation_has(j, "at_most"))
		stale_controller_check_limit(j, "at_most", true);
}

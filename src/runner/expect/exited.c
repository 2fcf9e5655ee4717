/* exited - how often a node or another service ended although no action stopped it. */
#include "base/mem.h"
#include "runner/analyse/cluster/exits.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/expect/culprits.h"
#include "runner/expect/evaluation.h"
#include "runner/expect/fields.h"

enum { EXITS_NAMED = 3 };

/* The whole run includes the time before the first phase and after the last one. */
static bool exit_is_in_scope(const struct evaluation *j, const struct exit_finding *x)
{
	return j->x->phase < 0 || (x->at_ns >= j->from_ns && x->at_ns < j->to_ns);
}

bool expectation_counts_exit(const struct findings *f, const struct expect_plan *x,
			     const struct exit_finding *exit)
{
	const struct evaluation j = evaluation_of(f, x, false);

	return exit_is_in_scope(&j, exit);
}

static size_t exited_count(const struct evaluation *j, struct message *observed,
			   struct message *brief)
{
	const struct exit_finding *first = NULL;
	struct message named = MESSAGE_NONE;
	size_t n = 0;

	for (size_t i = 0; i < j->f->n_exits; i++) {
		const struct exit_finding *x = &j->f->exits[i];

		if (!exit_is_in_scope(j, x))
			continue;
		first = first ? first : x;
		if (n++ < EXITS_NAMED)
			message_append(&named, ", ",
				       MESSAGE(EXIT_AT, exit_message(j->f, x),
					       evaluation_when(j, x->at_ns)));
	}
	if (n > EXITS_NAMED)
		named = MESSAGE(STORY_MORE, named, n - EXITS_NAMED);
	if (n > 1)
		*brief = MESSAGE(FAILED_EXITS, n, exit_subject(j->f, first));
	*observed = n > 1 ? MESSAGE(EXITS_FIRST, n, named)
		    : n   ? named
			  : MESSAGE_PLAIN(EXITS_NONE);
	return n;
}

static struct message exit_unconnected(const struct findings *f,
				       const struct exit_finding *x)
{
	SCOPED(text_free) char *tried = exit_foreign_addresses(f, x);

	if (!tried)
		return MESSAGE_NONE;
	SCOPED(text_free) char *brokers = topology_bootstrap(&f->run->header.topology);

	return MESSAGE(APP_NEVER_CONNECTED, x->program, tried, brokers);
}

/* NULL: there are too many exits also without those that a wrong address or the replacement of Kafka may have caused. */
static struct caveat *exited_excuse(const struct evaluation *j, double limit)
{
	struct message first = MESSAGE_NONE;
	enum code code = CODE_IMPAIRED;
	double unexcused = 0;

	for (size_t i = 0; i < j->f->n_exits; i++) {
		struct message excuse;

		if (!exit_is_in_scope(j, &j->f->exits[i]))
			continue;
		excuse = exit_unconnected(j->f, &j->f->exits[i]);
		if (!excuse.en)
			excuse = service_excuse(j->f, j->f->exits[i].node);
		else if (!first.en)
			code = CODE_NO_TRAFFIC;
		unexcused += !excuse.en;
		if (!first.en)
			first = excuse;
	}
	if (first.en && unexcused <= limit)
		return caveat_new(code, first);
	return NULL;
}

/* Then none has exited by itself. One that was silent may have, and so may a controller that is not known. */
static bool external_nodes_kept_responding(const struct findings *f)
{
	for (size_t i = 0; i < f->n_node_spans; i++)
		if (f->node_spans[i].state != NODE_UP && !f->node_spans[i].by)
			return false;
	return topology_is_external(&f->run->header.topology) &&
	       topology_voters(&f->run->header.topology) > 0;
}

/* Too many exits are a failure even if the run was cut off or an action failed, perhaps because of them. */
static void exited_check_limit(struct evaluation *j, const char *limit, bool at_most)
{
	struct measured_value r = {.limit = (double)evaluation_num(j, limit),
				   .at_most = at_most};

	r.value = (double)exited_count(j, &r.observed, &r.brief);
	if (!at_most || r.value <= r.limit)
		r.caveat = j->f->exits_observed || external_nodes_kept_responding(j->f)
				   ? evaluation_scope_caveat(j)
				   : caveat_new(
					     CODE_NOT_OBSERVED,
					     message_make(
						     topology_is_external(
							     &j->f->run->header.topology)
							     ? MSG_EXTERNAL_NO_EXITS
							     : MSG_EXITS_NOT_OBSERVED,
						     NULL));
	else
		r.caveat = exited_excuse(j, r.limit);
	evaluation_add(j, &r);
}

static void evaluate_exited(struct evaluation *j, struct message *expected)
{
	*expected = MESSAGE(EXPECT_EXITS, evaluation_limits(j, evaluation_count));
	if (evaluation_has(j, "at_least"))
		exited_check_limit(j, "at_least", false);
	if (evaluation_has(j, "at_most"))
		exited_check_limit(j, "at_most", true);
}

static const struct field exited_fields[] = {
	FIELD_COUNT_LIMITS,
	FIELD_END,
};

static const struct expect_row exited_expectation = {
	.name = "exited",
	.order = 80,
	.traits = EXPECT_OWN_SCOPE | EXPECT_ANY_LOAD | EXPECT_OF_EXITS,
	.harm = HARM_CRASH,
	.bound = BOUND_COUNT,
	.help = "how often a node, another service or a program ended although no action stopped it",
	.scope = EXPECT_ANYWHERE,
	.fields = exited_fields,
	.shorthand = "at_most",
	.some_of = EXPECT_LIMITS,
	.example = "exited: 0",
	.advice = SEARCH_EXITS,
	.evaluate = evaluate_exited,
};
EXPECT_REGISTER(exited_expectation)

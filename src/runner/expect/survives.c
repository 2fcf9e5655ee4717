/* survives - by the design of the cluster, the loss of any one node is no outage. */
#include "runner/expect/evaluation.h"

static struct caveat *survives_caveat(const struct cluster_design *d)
{
	struct message all = MESSAGE_NONE;

	for (size_t i = 0; i < d->n_unknown; i++)
		message_append(&all, "; ", d->unknown[i]);
	return caveat_new(CODE_NOT_OBSERVED, MESSAGE(NOT_CHECKED, all));
}

/* A weakness is a fact, whatever else is unknown and however the run went. */
static void evaluate_survives(struct evaluation *j, struct message *expected)
{
	const struct cluster_design *d = &j->f->design;
	struct measured_value r = {.value = (double)d->n_weaknesses, .at_most = true};

	*expected = MESSAGE_PLAIN(EXPECT_SURVIVES);
	if (d->n_weaknesses) {
		r.observed = MESSAGE(DOES_NOT_SURVIVE, cluster_design_mistakes(d));
		r.brief = MESSAGE(FAILED_DESIGN, d->weaknesses[0].mistake);
		if (d->n_weaknesses > 1)
			r.brief = MESSAGE(STORY_MORE, r.brief, d->n_weaknesses - 1);
	} else if (d->n_unknown) {
		evaluation_add_caveat(j, survives_caveat(d));
		return;
	} else {
		r.observed = MESSAGE(SURVIVES, d->n_voters, d->n_brokers, d->n_topics);
		/* The claim is that of a run that took place. */
		r.caveat = evaluation_scope_caveat(j);
	}
	evaluation_add(j, &r);
}

static const struct field survives_fields[] = {
	{"loss_of", FIELD_CHOICE, FIELD_REQUIRED, NULL, "any-node",
	 "any-node: each broker and each controller, one at a time"},
	FIELD_END,
};

static const struct expect_row survives_expectation = {
	.name = "survives",
	.order = 140,
	.traits = EXPECT_OWN_SCOPE | EXPECT_ANY_LOAD | EXPECT_OF_DESIGN,
	.harm = HARM_DESIGN,
	.bound = BOUND_NONE,
	.help = "whether voters, replicas, minimums and defaults let the cluster lose a node without an outage",
	.scope = EXPECT_IN_RUN,
	.fields = survives_fields,
	.shorthand = "loss_of",
	.example = "survives: any-node",
	.advice = SEARCH_DESIGN,
	.evaluate = evaluate_survives,
};
EXPECT_REGISTER(survives_expectation)

/* survives - by the design of the cluster, the loss of any one node is no outage. */
#include "runner/expect/evaluation.h"

static struct caveat *survives_caveat(const struct cluster_design *d)
{
	struct message all = MESSAGE_NONE;

	for (size_t i = 0; i < d->n_unknown; i++)
		message_append(&all, "; ", d->unknown[i]);
	return caveat_new(CODE_NOT_OBSERVED, MESSAGE(NOT_CHECKED, all));
}

static bool survives_accepts(const struct review *review, const struct weakness *w)
{
	SCOPED(text_list_release) struct text_list accepted = {};

	review_list_rules(review, true, &accepted);
	return w->place == PLACE_NODES &&
	       text_list_has(&accepted, review_rule_names[weakness_rule(w)]);
}

/* A weakness is a fact, whatever else is unknown and however the run went. */
static void evaluate_survives(struct evaluation *j, struct message *expected)
{
	const struct cluster_design *d = &j->f->design;
	const struct run_header *h = &j->f->run->header;
	const struct weakness *first = nullptr;
	struct measured_value r = {.at_most = true};
	size_t n = 0;

	for (size_t i = 0; i < d->n_weaknesses; i++)
		if (!survives_accepts(&h->review, &d->weaknesses[i]) && n++ == 0)
			first = &d->weaknesses[i];
	r.value = (double)n;
	*expected = MESSAGE_PLAIN(EXPECT_SURVIVES);
	if (d->n_weaknesses) {
		r.observed = MESSAGE(DOES_NOT_SURVIVE, cluster_design_mistakes(d));
		j->is_accepted = !first;
		if (first)
			r.brief = MESSAGE(FAILED_DESIGN, first->mistake);
		if (n > 1)
			r.brief = MESSAGE(STORY_MORE, r.brief, n - 1);
	} else if (h->replacement.nodes > 0) {
		r.observed = MESSAGE_PLAIN(SURVIVES_REPLACED);
		j->is_idle = true;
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

/* wait: delays the next action of the phase, for a time or until a condition holds. */
#include "base/format.h"
#include "runner/fault/chain.h"

static const struct field wait_fields[] = {
	{"for", FIELD_DURATION, 0, NULL, NULL, "duration of the wait"},
	WAIT_CONDITIONS(CONDITION_FIELD) /* and */
	{"timeout", FIELD_DURATION, 0, "60s", NULL,
	 "time limit; the action fails if the condition does not hold by then"},
	ACTION_AT,
	FIELD_END,
};

static int wait_action(struct action_ctx *ctx, const struct action_plan *a,
		       UNUSED struct action_result *r, struct strbuf *text, struct err *e)
{
	struct chain c;

	chain_init(&c, ctx);
	if (schedule_wait(&c.schedule, a, text, e) < 0)
		return -1;
	if (!text->len && action_text(a, "for"))
		strbuf_addf(text, "waited %s", DURATION_TEXT(action_num(a, "for")));
	return 0;
}

static const struct action_row wait_row = {
	.type.name = "wait",
	.type.traits = ACTION_IS_HARMLESS | ACTION_WAITS,
	.type.order = 390,
	.type.fields = wait_fields,
	.type.sentence =
		{"waiting[for: for {for}][isr: until the ISR is {isr}]"
		 "[quorum: until a quorum is {quorum}][leaders: until the leaders are {leaders}]"
		 "[nodes: until the nodes are {nodes}][reassignments: until the reassignments are done]"
		 "[served: until the clients are available ({served})][written: until {written} has written its records]"
		 "[traffic: until there is traffic ({traffic})][caught_up: until the groups have caught up ({caught_up})]",
		 "ожидание[for: {for}][isr: условия isr: {isr}]"
		 "[quorum: условия quorum: {quorum}][leaders: условия leaders: {leaders}]"
		 "[nodes: условия nodes: {nodes}][reassignments: конца переноса партиций]"
		 "[served: условия served: {served}][written: условия written: {written}]"
		 "[traffic: условия traffic: {traffic}][caught_up: условия caught_up: {caught_up}]"},
	.help = "wait for a duration or a condition before the next action",
	.example = "wait: {isr: full, timeout: 2m}",
	.proven = "the condition holds, or the duration has passed",
	.shorthand = "for",
	.one_of = "for" WAIT_CONDITIONS(CONDITION_CHOICE),
	.possible = chain_possible,
	.on_cluster = wait_action,
	.external = EXTERNAL_NOTHING,
};
ACTION_REGISTER(wait_row)

/* repeat: runs the same actions again and again, at times that are the same for the same seed. */
#include "runner/fault/chain.h"

static const struct field repeat_fields[] = {
	{"every", FIELD_DURATION, FIELD_REQUIRED, NULL, NULL,
	 "interval between two starts; a round that takes longer delays the next one"},
	{"jitter", FIELD_DURATION, 0, "0s", NULL,
	 "maximum random delay of each start, repeatable with the same seed"},
	{"times", FIELD_INT, 0, NULL, NULL, "number of rounds"},
	{"for", FIELD_DURATION, 0, NULL, NULL, "duration; no round starts afterwards"},
	{"until", FIELD_MAP, 0, NULL, NULL,
	 "condition that ends the loop (isr, quorum or nodes, and a timeout, as in a phase); checked before each round except the first"},
	{"do", FIELD_LIST, FIELD_REQUIRED, NULL, NULL, "actions of a round, in order"},
	ACTION_AT,
	FIELD_END,
};

static const struct bound repeat_bounds[] = {
	{"times", 1, 100000, "1 to 100000"},
	ACTION_BOUNDS,
};

static int repeat_action(struct action_ctx *ctx, const struct action_plan *a,
			 UNUSED struct action_result *result, struct strbuf *text,
			 struct err *e)
{
	struct strbuf seen = STRBUF_INIT;
	struct chain c;
	int rc;

	if (chain_begin(&c, ctx, e) < 0)
		return -1;
	rc = schedule_repeat(&c.schedule, a, &seen, e);
	if (rc == 0)
		rc = chain_end(&c, e);
	strbuf_addf(text, "%zu time%s%s%s", c.schedule.rounds,
		    c.schedule.rounds == 1 ? "" : "s", seen.len ? "; then " : "",
		    strbuf_text(&seen));
	chain_release(&c);
	strbuf_release(&seen);
	return rc;
}

static const struct action_row repeat_row = {
	.type.name = "repeat",
	.type.order = 410,
	.type.fields = repeat_fields,
	.type.is_chain = true,
	.type.inner = "do",
	.type.sentence =
		{"actions repeated every {every}[times:, rounds: {times}][for: for {for}]",
		 "повтор действий с интервалом {every}[times:, повторов: {times}]"
		 "[for: в течение {for}]"},
	.help = "repeat actions: a number of times, for a duration, or until a condition holds",
	.example = "repeat: {times: 3, every: 30s, do: [restart: controller]}",
	.proven = "as for each of the actions",
	.undone = "as for each of the actions",
	.bounds = repeat_bounds,
	.one_of = "times|for|until",
	.possible = chain_possible,
	.on_cluster = repeat_action,
	.external = EXTERNAL_NOTHING,
};
ACTION_REGISTER(repeat_row)

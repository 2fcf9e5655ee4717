/* wait: delays the next action of the phase, for a time or until a condition holds. */
#include "base/format.h"
#include "runner/admin/admin.h"
#include "runner/fault/chain.h"
#include "runner/selector/condition.h"

#define POLL_NS (200 * NS_PER_MS)

static const struct field wait_fields[] = {
	{"for", FIELD_DURATION, 0, NULL, NULL, "duration of the wait"},
	CONDITION_KEYS,
	{"reassignments", FIELD_CHOICE, 0, NULL, "done",
	 "done: the active controller lists no reassignment in progress, of any topic"},
	{"timeout", FIELD_DURATION, 0, "60s", NULL,
	 "time limit; the action fails if the condition does not hold by then"},
	ACTION_AT,
	FIELD_END,
};

/* The metadata of brokers does not show reassignments, so this is no condition of the view. */
static int wait_for_reassignments(const struct action_ctx *ctx, int64_t limit_ns,
				  struct strbuf *text, struct err *e)
{
	int64_t until = clock_now(ctx->clock) + limit_ns;
	bool is_reassigning = true;

	while (admin_is_reassigning(ctx->cluster, NULL, -1,
				    until - clock_now(ctx->clock) + NS_PER_S,
				    &is_reassigning, e) == 0) {
		if (!is_reassigning) {
			strbuf_addstr(text, "no reassignment is in progress");
			return 0;
		}
		if (clock_now(ctx->clock) >= until)
			return err_set(
				e, CODE_IN_VAIN,
				"timed out after %s: a reassignment is in progress; one of its brokers is down or slow",
				DURATION_TEXT(limit_ns));
		if (action_sleep(ctx, clock_now(ctx->clock) + POLL_NS, e) < 0)
			break;
	}
	return -1;
}

static int wait_action(struct action_ctx *ctx, const struct action_plan *a,
		       UNUSED struct action_result *r, struct strbuf *text, struct err *e)
{
	struct chain c;

	if (action_text(a, "reassignments"))
		return wait_for_reassignments(ctx, action_num(a, "timeout"), text, e);
	chain_init(&c, ctx);
	if (schedule_wait(&c.schedule, a, text, e) < 0)
		return -1;
	if (!text->len) /* it has no condition */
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
		 "[nodes: until the nodes are {nodes}][reassignments: until the reassignments are done]",
		 "ожидание[for: {for}][isr: условия isr: {isr}]"
		 "[quorum: условия quorum: {quorum}][leaders: условия leaders: {leaders}]"
		 "[nodes: условия nodes: {nodes}][reassignments: конца переноса партиций]"},
	.help = "wait for a duration or a condition before the next action",
	.example = "wait: {isr: full, timeout: 2m}",
	.proven = "the condition holds, or the duration has passed",
	.shorthand = "for",
	.one_of = "for|isr|quorum|leaders|nodes|reassignments",
	.on_cluster = wait_action,
	.external = EXTERNAL_NOTHING,
};
ACTION_REGISTER(wait_row)

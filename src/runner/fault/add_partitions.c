/* add-partitions: Kafka cannot remove them again, so it is only for topics that end with the run. */
#include "runner/admin/admin.h"
#include "runner/fault/job.h"

/* Brokers learn of changes milliseconds after the controllers. */
#define SEEN_NS             (10 * NS_PER_S)
#define SEEN_AFTER_ERROR_NS (200 * NS_PER_MS)
#define POLL_NS             (20 * NS_PER_MS)

static const struct field add_partitions_fields[] = {
	{"topic", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL,
	 "name of a topic that the run creates"},
	{"to", FIELD_INT, FIELD_REQUIRED, NULL, NULL,
	 "number of its partitions afterwards"},
	{"timeout", FIELD_DURATION, 0, "30s", NULL,
	 "time limit; the action fails if no active controller accepts it by then"},
	ACTION_AT,
	FIELD_END,
};

static const struct bound add_partitions_bounds[] = {
	{"to", 2, 10000, "2 to 10000"},
	ACTION_BOUNDS,
};

static int add_partitions_fits(const struct plan *plan, const struct action_plan *a,
			       struct err *e)
{
	const char *name = action_text(a, "topic");
	const struct topic_plan *t = plan_topic(plan, name);

	if (action_check_own_topic(plan, name, ANY_PARTITION_OF, e) < 0)
		return -1;
	if (!t)
		return err_set(
			e, CODE_ACTION_VALUE,
			"partitions cannot be removed from '%s' again: use a topic that the run creates",
			name);
	if (t->partitions < INT32_MAX && action_num(a, "to") <= t->partitions)
		return err_set(
			e, CODE_ACTION_VALUE,
			"topic '%s' has %d partitions: 'to' is their number afterwards, so it must be larger",
			name, t->partitions);
	return 0;
}

static int add_partitions_confirm(const struct action_ctx *ctx,
				  const struct action_plan *a, int64_t limit_ns,
				  struct err *e)
{
	const char *topic = action_text(a, "topic");
	int64_t until = clock_now(ctx->clock) + limit_ns;
	int32_t seen = 0;

	while (admin_count_partitions(ctx->cluster, topic, SEEN_NS, &seen, e) == 0) {
		if (seen >= action_num(a, "to"))
			return 0;
		if (clock_now(ctx->clock) >= until)
			return err_set(e, CODE_NO_EFFECT,
				       "no effect: topic '%s' still has %d partitions",
				       topic, seen);
		if (action_sleep(ctx, clock_now(ctx->clock) + POLL_NS, e) < 0)
			break;
	}
	return -1;
}

static bool add_partitions_is_in_view(const struct view *v, const void *action)
{
	return view_partition(v, action_text(action, "topic"),
			      (int32_t)action_num(action, "to") - 1) != NULL;
}

/* Only the partitions that the brokers report afterwards count, not the result of the call. */
static int add_partitions_action(struct action_ctx *ctx, const struct action_plan *a,
				 struct action_result *r, struct strbuf *text,
				 struct err *e)
{
	const char *topic = action_text(a, "topic");
	int32_t before = 0, to = (int32_t)action_num(a, "to");
	struct err said = {0}, unseen = {0};
	int rc;

	if (admin_count_partitions(ctx->cluster, topic, action_num(a, "timeout"), &before,
				   e) < 0)
		return -1;
	if (before >= to)
		return err_set(e, CODE_NO_EFFECT,
			       "no effect: topic '%s' has %d partitions already", topic,
			       before);
	rc = admin_add_partitions(ctx->cluster, topic, to, action_num(a, "timeout"),
				  &said);
	if (add_partitions_confirm(ctx, a, rc < 0 ? SEEN_AFTER_ERROR_NS : SEEN_NS,
				   &unseen) < 0) {
		*e = rc < 0 ? said : unseen;
		return -1;
	}
	r->effective_ns = clock_now(ctx->clock);
	strbuf_addf(text, "%s has %d partitions instead of %d", topic, to, before);
	action_await_view(ctx, add_partitions_is_in_view, a);
	return 0;
}

static const struct action_row add_partitions_row = {
	.type.name = "add-partitions",
	.type.traits = ACTION_IS_ORDERLY | ACTION_ADDS_PARTITIONS,
	.type.order = 372,
	.type.fields = add_partitions_fields,
	.type.sentence = {"number of partitions of {topic} raised to {to}",
			  "{topic}: число партиций увеличено до {to}"},
	.help = "add partitions to a topic",
	.example = "add-partitions: {topic: payments, to: 12}",
	.needs = "an active controller",
	.proven = "the brokers report the new partitions",
	.undone = "not possible; they are removed with the topic",
	.bounds = add_partitions_bounds,
	.fits = add_partitions_fits,
	.on_cluster = add_partitions_action,
	.external = EXTERNAL_OWN_TOPIC,
};
ACTION_REGISTER(add_partitions_row)

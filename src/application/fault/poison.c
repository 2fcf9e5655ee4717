/* poison: writes a record that cannot be parsed into the topics that the application reads. */
#include "model/run/client_habits.h"
#include "model/run/poison_record.h"
#include "model/run/watched.h"
#include "runner/admin/write_record.h"
#include "runner/fault/job.h"
#include "runner/fault/stored.h"

/* Neither UTF-8, JSON, Avro, Protobuf nor a number. */
static const char unparsable[] = "\xff\xff{ " POISON_TEXT;

static const struct field poison_fields[] = {
	{"topic", FIELD_TEXT, 0, NULL, NULL,
	 "a watched topic; default: all that watched groups read, except internal ones; required in an adopted cluster, and with your data in place"},
	{"value", FIELD_TEXT, 0, NULL, NULL,
	 "value of the record; default: bytes that no usual format allows"},
	ACTION_AT,
	FIELD_END,
};

static bool topic_has_reader(const struct watched *w, const struct watched_topic *t)
{
	for (size_t i = 0; i < t->n_readers; i++)
		if (w->groups[t->readers[i]].members > 0)
			return true;
	return false;
}

static bool poison_aims_at(const struct action_plan *a, const struct watched *w,
			   const struct watched_topic *t)
{
	if (action_text(a, "topic"))
		return action_text_is(a, "topic", t->name);
	return topic_has_reader(w, t) && !topic_is_of_framework(t->name);
}

static int poison_write(const struct action_ctx *ctx, const struct action_plan *a,
			const char *topic, size_t partitions, struct strbuf *text,
			struct err *e)
{
	struct record_to_write record = {
		.topic = topic,
		.partitions = partitions,
		.key = POISON_KEY,
		.value = params_text(&a->params, "value", unparsable),
		.cancel = ctx->cancel};

	strbuf_addf(text, "%s%s", text->len ? ", " : "written to each partition of ",
		    topic);
	return admin_write_record(ctx->topology, &record, e);
}

/* With `text` NULL it only looks for the topics. */
static int poison_topics(struct action_ctx *ctx, const struct action_plan *a,
			 struct strbuf *text, struct err *e)
{
	struct view view;
	size_t n = 0;
	int rc = 0;

	ctx->copy_view(ctx->arg, &view);
	for (size_t i = 0; rc == 0 && view.watched && i < view.watched->n_topics; i++) {
		const struct watched_topic *t = &view.watched->topics[i];

		if (!t->n_partitions || !poison_aims_at(a, view.watched, t))
			continue;
		n++;
		if (!text)
			break;
		rc = poison_write(ctx, a, t->name, t->n_partitions, text, e);
	}
	view_release(&view);
	if (n == 0 && action_text(a, "topic"))
		return err_set(e, CODE_NO_EFFECT, "topic '%s' does not exist",
			       action_text(a, "topic"));
	return n ? rc : err_set(e, CODE_NO_EFFECT, "no consumer group reads a topic");
}

static int poison_action(struct action_ctx *ctx, const struct action_plan *a,
			 UNUSED struct action_result *r, struct strbuf *text,
			 struct err *e)
{
	const char *name = action_text(a, "topic");
	/* Only a run watches topics. */
	const struct topic_plan *t = ctx->is_single && name ? plan_topic(ctx->plan, name)
							    : NULL;

	return t ? poison_write(ctx, a, name, (size_t)t->partitions, text, e)
		 : poison_topics(ctx, a, text, e);
}

static int poison_has_subject(struct action_ctx *ctx, const struct action_plan *a,
			      struct err *e)
{
	return poison_topics(ctx, a, NULL, e);
}

static int poison_possible(struct action_ctx *ctx, const struct action_plan *a,
			   struct err *e)
{
	if (action_text(a, "topic"))
		return 0;
	return stored_check_irreversible(
		ctx->cluster,
		"a record cannot be taken back; to write it nevertheless, name its topic: 'poison: TOPIC'",
		e);
}

static int poison_fits(const struct plan *plan, const struct action_plan *a,
		       struct err *e)
{
	const char *topic = action_text(a, "topic");

	if (topic ? plan_watches_topic(plan, topic) : plan_watches(plan))
		return 0;
	return err_set(
		e, CODE_ACTION_VALUE,
		"'poison' is for watched topics of your application: add 'watch: all'");
}

static const struct action_row poison_row = {
	.type.name = "poison",
	.type.traits = ACTION_POISONS,
	.type.order = 349,
	.type.fields = poison_fields,
	.type.sentence = {"a record that cannot be parsed[topic: in topic {topic}]",
			  "запись, которую нельзя разобрать[topic:, в топике {topic}]"},
	.help = "write a record that cannot be parsed into each partition that the application reads; it stays there",
	.example = "poison: {topic: orders}",
	.needs = "`watch`",
	.proven = "the brokers have acknowledged the records",
	.shorthand = "topic",
	.fits = poison_fits,
	.possible = poison_possible,
	.has_subject = poison_has_subject,
	.on_cluster = poison_action,
};
ACTION_REGISTER(poison_row)

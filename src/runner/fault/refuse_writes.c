/* refuse-writes: the application's topics refuse every record as too large, which no retry can change. */
#include "base/str.h"
#include "model/plan/path.h"
#include "model/run/client_habits.h"
#include "runner/admin/topic_transactions.h"
#include "runner/fault/configure.h"
#include "runner/fault/heal.h"
#include "runner/fault/job.h"

#define ASK_WRITERS_NS (30 * NS_PER_S)

static const struct field refuse_writes_fields[] = {
	{"topic", FIELD_TEXT, 0, NULL, NULL,
	 "name of the topic; default: those that captured clients write to, except with transactions, Kafka Streams or Kafka Connect"},
	{"for", FIELD_DURATION, 0, "2s", NULL, "time in which writes are refused"},
	{"in_turn", FIELD_BOOL, 0, "false", NULL,
	 "topics under `arrives` refuse one after the other, so that a later service has something to write; the action ends when the last one begins"},
	ACTION_AT,
	FIELD_END,
};

enum topic_writer {
	WRITER_TRANSACTIONAL = 1 << 0,
	/* These two stop at such an error by design. */
	WRITER_STREAMS = 1 << 1,
	WRITER_CONNECT = 1 << 2,
};

/* Users choose the names of Connect's topics. Newer workers have ids such as "GROUP-offsets". */
static bool writer_is_connect(const char *client_id, const char *topic)
{
	static const char *const stores[][2] = {
		{"-offsets", "offset"}, {"-configs", "config"}, {"-statuses", "status"}};
	bool names_connect = strcasestr(topic, "connect") &&
			     !strcasestr(topic, "connection");

	for (size_t i = 0; i < ARRAY_LEN(stores); i++)
		if (str_ends(client_id, stores[i][0]) ||
		    (names_connect && strcasestr(topic, stores[i][1])))
			return true;
	return client_id_task(client_id) || str_ends(client_id, "-schemahistory");
}

/* enum topic_writer */
static unsigned topic_writer_kinds(const struct plan *plan, const struct live_traffic *t,
				   const char *topic)
{
	unsigned kinds = plan_topic_has_transactions(plan, topic) ? WRITER_TRANSACTIONAL
								  : 0;

	for (size_t i = 0; i < t->n_clients; i++) {
		const struct live_client *c = &t->clients[i];
		const char *id = c->client_id ? c->client_id : "";

		if (!text_list_has(&c->topics_written, topic))
			continue;
		if (c->is_transactional)
			kinds |= WRITER_TRANSACTIONAL;
		if (client_id_is_streams(id))
			kinds |= WRITER_STREAMS;
		if (writer_is_connect(id, topic))
			kinds |= WRITER_CONNECT;
	}
	return kinds;
}

static int refuse_fail_transactions(const char *topic, int code, struct err *e)
{
	return err_set(
		e, code,
		"topic '%s' is written in transactions: their markers would be refused, too, and they would never end",
		topic);
}

static int refuse_fail_no_topic(unsigned kinds, struct err *e)
{
	if (kinds & (WRITER_TRANSACTIONAL | WRITER_STREAMS))
		return err_set(
			e, CODE_NO_EFFECT,
			"the application writes only in transactions or with Kafka Streams");
	return err_set(e, CODE_NO_EFFECT, "%s",
		       kinds ? "the application writes only with Kafka Connect"
			     : "the application was not seen to write to a topic");
}

static int refuse_default_topics(const struct plan *plan, const struct live_traffic *t,
				 struct text_list *out, struct err *e)
{
	struct text_list written = {0};
	unsigned all_kinds = 0;

	for (size_t i = 0; i < t->n_clients; i++)
		text_list_copy(&written, &t->clients[i].topics_written);
	for (size_t i = 0; i < written.len; i++) {
		const char *topic = written.items[i];
		const struct topic_plan *planned = plan_topic(plan, topic);
		unsigned kinds;

		if (topic_is_of_framework(topic) || (planned && planned->existing) ||
		    text_list_has(out, topic))
			continue;
		kinds = topic_writer_kinds(plan, t, topic);
		all_kinds |= kinds;
		if (!kinds)
			text_list_add(out, topic);
	}
	text_list_release(&written);
	if (!out->len)
		return refuse_fail_no_topic(all_kinds, e);
	text_list_sort(out);
	return 0;
}

static int refuse_find_topics(const struct action_ctx *ctx, const struct action_plan *a,
			      struct text_list *out, struct err *e)
{
	struct live_traffic t = action_copy_traffic(ctx);
	const char *topic = action_text(a, "topic");
	int rc = 0;

	if (!topic)
		rc = refuse_default_topics(ctx->plan, &t, out, e);
	else if (topic_writer_kinds(ctx->plan, &t, topic) & WRITER_TRANSACTIONAL)
		rc = refuse_fail_transactions(topic, CODE_NO_EFFECT, e);
	else
		text_list_add(out, topic);
	live_traffic_release(&t);
	return rc;
}

static int refuse_writes_has_subject(struct action_ctx *ctx, const struct action_plan *a,
				     struct err *e)
{
	struct text_list topics = {0};
	int rc = refuse_find_topics(ctx, a, &topics, e);

	text_list_release(&topics);
	return rc;
}

static int refuse_for_a_turn(struct action_ctx *ctx, const char *topic, int64_t for_ns,
			     struct action_result *r, struct err *e)
{
	struct text_list one = {0};
	size_t first = r->n_numbers;
	int rc;

	text_list_add(&one, topic);
	rc = configure_topics(ctx, &one, "max.message.bytes", "1", r, e);
	text_list_release(&one);
	if (rc < 0 || action_sleep(ctx, clock_now(ctx->clock) + for_ns, e) < 0 ||
	    heal_these(ctx->cluster, ctx->journal, r->numbers + first,
		       r->n_numbers - first, NULL, NULL, e) < 0)
		return -1;
	r->n_numbers = first;
	return action_sleep(ctx, clock_now(ctx->clock) + for_ns / 2, e);
}

/* One topic of the path has the last turn, together with those that are not on it. */
static int refuse_topics(struct action_ctx *ctx, const struct action_plan *a,
			 const struct text_list *topics, struct action_result *r,
			 struct err *e)
{
	struct text_list last = {0};
	size_t on_path = 0;
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < topics->len; i++)
		if (action_num(a, "in_turn") &&
		    plan_follows_ids_in(ctx->plan, topics->items[i]) && on_path++)
			rc = refuse_for_a_turn(ctx, topics->items[i],
					       action_num(a, "for"), r, e);
		else
			text_list_add(&last, topics->items[i]);
	if (rc == 0)
		rc = configure_topics(ctx, &last, "max.message.bytes", "1", r, e);
	text_list_release(&last);
	return rc;
}

/* Without a capture, only the brokers know who writes the topic. */
static int refuse_ask_brokers(const struct action_ctx *ctx, const char *topic,
			      struct err *e)
{
	bool has_transactions = false;

	if (!topic || ctx->plan->capture)
		return 0;
	if (admin_topic_has_transactions(ctx->cluster, topic, ASK_WRITERS_NS,
					 &has_transactions, e) < 0)
		return -1;
	return has_transactions ? refuse_fail_transactions(topic, CODE_NO_EFFECT, e) : 0;
}

/* Followers do not check the size of what they copy, so they stay in sync. */
static int refuse_writes(struct action_ctx *ctx, const struct action_plan *a,
			 struct action_result *r, struct strbuf *text, struct err *e)
{
	struct text_list topics = {0};
	int rc = refuse_find_topics(ctx, a, &topics, e);

	if (rc == 0)
		rc = refuse_ask_brokers(ctx, action_text(a, "topic"), e);
	if (rc == 0)
		rc = refuse_topics(ctx, a, &topics, r, e);
	for (size_t i = 0; i < topics.len; i++)
		strbuf_addf(text, "%s%s", i ? ", " : "max.message.bytes=1 for ",
			    topics.items[i]);
	text_list_release(&topics);
	return rc;
}

static int refuse_writes_fits(const struct plan *plan, const struct action_plan *a,
			      struct err *e)
{
	const char *topic = action_text(a, "topic");

	if (topic && plan_topic_has_transactions(plan, topic))
		return refuse_fail_transactions(topic, CODE_ACTION_VALUE, e);
	if (topic)
		return configure_check_topic(plan, topic, e);
	if (plan->capture)
		return 0;
	return err_set(
		e, CODE_ACTION_VALUE,
		"the application's topics are not known: set 'capture: true', or name a 'topic'");
}

static const struct action_row refuse_writes_row = {
	.type.name = "refuse-writes",
	.type.traits = ACTION_REFUSES_WRITES,
	.type.order = 346,
	.type.fields = refuse_writes_fields,
	.type.lasts = true,
	.type.sentence =
		{"writes to [topic:topic {topic}][!topic:the application's topics] refused",
		 "запись в [topic:топик {topic}][!topic:топики приложения] отклоняется"},
	.help = "let topics refuse every record with an error that is not retriable (max.message.bytes=1)",
	.example = "refuse-writes: {topic: payments, for: 5s}",
	.needs = "a capture, or a `topic`; no transactions in the topic",
	.proven = "the brokers report the new value",
	.undone = "the previous value is restored",
	.shorthand = "topic",
	.fits = refuse_writes_fits,
	.has_subject = refuse_writes_has_subject,
	.on_cluster = refuse_writes,
};
ACTION_REGISTER(refuse_writes_row)

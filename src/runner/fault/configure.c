/* configure, quota: change a topic's configuration or a client's quota, and restore the original value. */
#include "runner/fault/configure.h"

#include "base/mem.h"
#include "base/shell_word.h"
#include "base/str.h"
#include "model/kafka/quota.h"
#include "model/run/watched.h"
#include "runner/admin/admin.h"
#include "runner/fault/job.h"
#include "runner/fault/override_layer.h"
#include "runner/fault/stored.h"
#include "runner/fault/undo.h"

#define CALL_NS (30 * NS_PER_S)
#define UNDO_NS (60 * NS_PER_S) /* brokers that were just started respond late */
#define SEEN_NS \
	(10 * NS_PER_S) /* brokers learn of changes milliseconds after the controllers */
#define POLL_NS (20 * NS_PER_MS)

static const struct field configure_fields[] = {
	{"topic", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL, "name of the topic"},
	{"config", FIELD_MAP, FIELD_REQUIRED, NULL, NULL,
	 "Kafka topic configuration, such as min.insync.replicas: 1"},
	ACTION_FOR,
	ACTION_AT,
	FIELD_END,
};

struct config_key {
	struct cluster *cluster;
	bool is_quota;
	/* of the topic, or of the client */
	const char *name, *key;
	int64_t timeout_ns; /* of each call */
};

static const char *config_entity(const struct config_key *s)
{
	return s->is_quota ? "client" : "topic";
}

static const char *config_value_text(const char *value)
{
	return value ? value : "not set";
}

static int configure_read_value(const struct config_key *s, char **out, struct err *e)
{
	return (s->is_quota ? admin_quota : admin_topic_config)(
		s->cluster, s->name, s->key, s->timeout_ns, out, e);
}

static int configure_wait_value(const struct config_key *s, const char *value,
				int64_t limit_ns, struct err *e)
{
	struct clock clock;
	char *seen;
	int rc;

	clock_start(&clock);
	for (;;) {
		if (configure_read_value(s, &seen, e) < 0)
			return -1;
		if (str_equal(seen, value) || clock_now(&clock) >= limit_ns)
			break;
		free(seen);
		clock_sleep_until(&clock, clock_now(&clock) + POLL_NS);
	}
	rc = str_equal(seen, value)
		     ? 0
		     : err_set(e, CODE_NO_EFFECT, "no effect: %s of %s '%s' is still %s",
			       s->key, config_entity(s), s->name,
			       config_value_text(seen));
	free(seen);
	return rc;
}

/* Only the value that the brokers report afterwards counts, not the result of the call. */
static int configure_set_value(const struct config_key *s, const char *value,
			       struct err *e)
{
	struct err said = {0}, unseen = {0};
	int rc = (s->is_quota ? admin_set_quota : admin_set_topic_config)(
		s->cluster, s->name, s->key, value, s->timeout_ns, &said);

	if (said.kind != ERR_INTERRUPTED &&
	    configure_wait_value(s, value, rc < 0 ? 0 : SEEN_NS, &unseen) == 0)
		return 0;
	*e = rc < 0 ? said : unseen;
	return -1;
}

/* ---- the action ---- */

/* A key that has the value already is not changed. */
static int configure_change_key(struct action_ctx *ctx, const struct config_key *s,
				const char *value, struct action_result *r,
				struct strbuf *text, struct err *e)
{
	char *thing = xasprintf("%s/%s", s->name, s->key), *now = NULL;
	int rc = configure_read_value(s, &now, e);

	if (rc == 0 && str_equal(now, value)) {
		strbuf_addf(text, "; %s is %s already", s->key, value);
	} else if (rc == 0) {
		rc = override_layer_add_undo(r, ctx->journal,
					     s->is_quota ? UNDO_QUOTA : UNDO_CONFIG,
					     thing, now, value, e);
		if (rc == 0)
			rc = configure_set_value(s, value, e);
		if (!s->is_quota)
			effect_add_setting(&r->effect, s->name, s->key, value);
		strbuf_addf(text, "; %s %s, was %s", s->key, value,
			    config_value_text(now));
	}
	free(now);
	free(thing);
	return rc;
}

static int configure_change_all(struct action_ctx *ctx, const struct action_plan *a,
				struct action_result *r, struct strbuf *text,
				struct err *e)
{
	const struct params *p = &a->params;
	struct config_key s = {.cluster = ctx->cluster,
			       .name = action_text(a, "topic"),
			       .timeout_ns = CALL_NS};

	strbuf_addf(text, "topic %s", s.name);
	for (size_t i = 0; i < p->len; i++) {
		if (!action_config_key(&p->item[i]))
			continue;
		s.key = action_config_key(&p->item[i]);
		if (configure_change_key(ctx, &s, p->item[i].text, r, text, e) < 0)
			return -1;
	}
	if (!r->n_numbers)
		return err_set(e, CODE_NO_EFFECT, "no effect: %s", strbuf_text(text));
	return 0;
}

int configure_check_topic(const struct plan *plan, const char *topic, struct err *e)
{
	if (!plan_topic(plan, topic) && plan_watches_topic(plan, topic))
		return 0;
	return action_check_own_topic(plan, topic, ANY_PARTITION_OF, e);
}

static int configure_fits(const struct plan *plan, const struct action_plan *a,
			  struct err *e)
{
	const struct params *p = &a->params;
	size_t keys = 0;

	for (size_t i = 0; i < p->len; i++) {
		if (!action_config_key(&p->item[i]))
			continue;
		keys++;
		if (strchr(p->item[i].text, '\n') || strchr(p->item[i].name, '\n'))
			return err_set(e, CODE_ACTION_VALUE,
				       "a topic's configuration has no line breaks: '%s'",
				       action_config_key(&p->item[i]));
	}
	if (keys == 0)
		return err_set(e, CODE_ACTION_VALUE, "'config' names nothing to change");
	return configure_check_topic(plan, action_text(a, "topic"), e);
}

static int configure_action(struct action_ctx *ctx, const struct action_plan *a,
			    struct action_result *r, struct strbuf *text, struct err *e)
{
	int rc;

	node_lock(UNDO_CONFIG, NO_NODE);
	rc = configure_change_all(ctx, a, r, text, e);
	node_unlock(UNDO_CONFIG, NO_NODE);
	return rc;
}

/* ---- several topics: all changes are sent before the brokers are waited for ---- */

/* An entry for each topic, and one with their numbers: "7=1 8=1". */
static int configure_journal_topics(struct action_ctx *ctx,
				    const struct text_list *topics, struct config_key s,
				    const char *value, struct action_result *r,
				    struct err *e)
{
	SCOPED(strbuf_release) struct strbuf numbers = STRBUF_INIT;
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < topics->len; i++) {
		char *thing = xasprintf("%s/%s", topics->items[i], s.key), *now = NULL;

		s.name = topics->items[i];
		rc = configure_read_value(&s, &now, e);
		if (rc == 0)
			rc = override_layer_add_undo(r, ctx->journal, UNDO_CONFIG, thing,
						     now, value, e);
		free(now);
		free(thing);
	}
	for (size_t i = 0; i < r->n_numbers; i++)
		strbuf_addf(&numbers, "%s%lld=1", i ? " " : "", (long long)r->numbers[i]);
	if (rc == 0 && topics->len > 1)
		rc = result_add_undo(r, ctx->journal, UNDO_CONFIGS, NULL,
				     strbuf_text(&numbers), e);
	return rc;
}

int configure_topics(struct action_ctx *ctx, const struct text_list *topics,
		     const char *key, const char *value, struct action_result *r,
		     struct err *e)
{
	struct config_key s = {
		.cluster = ctx->cluster, .key = key, .timeout_ns = CALL_NS};
	int rc;

	node_lock(UNDO_CONFIG, NO_NODE);
	rc = configure_journal_topics(ctx, topics, s, value, r, e);
	for (size_t i = 0; rc == 0 && i < topics->len; i++)
		rc = admin_set_topic_config(ctx->cluster, topics->items[i], key, value,
					    CALL_NS, e);
	for (size_t i = 0; rc == 0 && i < topics->len; i++) {
		s.name = topics->items[i];
		rc = configure_wait_value(&s, value, SEEN_NS, e);
	}
	node_unlock(UNDO_CONFIG, NO_NODE);
	return rc;
}

/* ---- undoing ---- */

static void configure_report_restored(struct undo_job *job, const struct config_key *s,
				      const char *value, const char *was)
{
	if (!s->is_quota)
		effect_add_setting(job->effect, s->name, s->key, value);
	if (value)
		undo_append_text(job, "%s %s: %s %s again, was %s", config_entity(s),
				 s->name, s->key, value, config_value_text(was));
	else
		undo_append_text(job, "%s %s: %s back to its default", config_entity(s),
				 s->name, s->key);
}

static int configure_restore(struct undo_job *job, bool confirms, struct err *e)
{
	struct config_key s = {.cluster = job->cluster,
			       .is_quota = job->undo_entry->undo == UNDO_QUOTA,
			       .timeout_ns = confirms ? UNDO_NS : SEEN_NS};
	struct override_layer o;
	char *want, *now = NULL, *slash;
	int rc = override_layer_open(job, &o, &want, e);

	if (rc <= 0)
		return rc;
	slash = strchr(o.thing, '/');
	if (slash) {
		*slash = '\0';
		s.name = o.thing;
		s.key = slash + 1;
	}
	rc = slash ? configure_read_value(&s, &now, e) : undo_damaged(job, e);
	if (rc == 0 && !str_equal(now, want)) {
		rc = confirms ? configure_set_value(&s, want, e)
			      : admin_set_topic_config(s.cluster, s.name, s.key, want,
						       s.timeout_ns, e);
		if (rc == 0)
			configure_report_restored(job, &s, want, now);
	}
	free(now);
	free(want);
	override_layer_release(&o);
	return rc;
}

int undo_config(struct undo_job *job, struct err *e)
{
	return configure_restore(job, true, e);
}

void config_repair(const struct undo_entry *entry, struct strbuf *out)
{
	struct override_layer o;
	char *key, *change;

	if (!override_layer_parse(entry->detail, &o))
		return;
	key = o.thing + strcspn(o.thing, "/");
	if (*key)
		*key++ = '\0';
	change = o.before ? xasprintf(entry->undo == UNDO_QUOTA ? "%s=%s" : "%s=[%s]",
				      key, o.before)
			  : xstrdup(key);
	strbuf_addstr(
		out, "kafka-configs.sh --bootstrap-server BROKER --alter --entity-type ");
	strbuf_addstr(out, entry->undo == UNDO_QUOTA ? "clients" : "topics");
	if (strcmp(o.thing, QUOTA_DEFAULT) == 0) {
		strbuf_addstr(out, " --entity-default");
	} else {
		strbuf_addstr(out, " --entity-name ");
		shell_append_quoted(out, o.thing);
	}
	strbuf_addstr(out, o.before ? " --add-config " : " --delete-config ");
	shell_append_quoted(out, change);
	free(change);
	override_layer_release(&o);
}

/* Only saves time. The entries of the topics are reverted next; they confirm it, and report errors. */
int undo_configs(struct undo_job *job, UNUSED struct err *e)
{
	const struct undo_entry *own = job->undo_entry;
	/* Brokers learn of changes in order, so only the last one is waited for. */
	int64_t last = strtoll(own->detail, NULL, 10);
	struct undo_entries pending;
	struct err ignored = {0};
	int rc = 0;

	node_lock(UNDO_CONFIG, NO_NODE);
	journal_list(job->journal, UNDO_CONFIG, JOURNAL_ANY_NODE, &pending);
	for (size_t i = pending.len; rc == 0 && i-- > 0;) {
		char number[24];

		job->undo_entry = &pending.item[i];
		(void)snprintf(number, sizeof(number), "%lld",
			       (long long)pending.item[i].number);
		if (undo_detail_num(own->detail, number, 0))
			rc = configure_restore(job, pending.item[i].number == last,
					       &ignored);
	}
	job->undo_entry = own;
	undo_entries_release(&pending);
	node_unlock(UNDO_CONFIG, NO_NODE);
	return 0;
}

static const struct action_row configure_row = {
	.type.name = "configure",
	.type.traits = ACTION_CONFIGURES_TOPIC,
	.type.order = 350,
	.type.fields = configure_fields,
	.type.lasts = true,
	.type.sentence = {"topic {topic} set to {config}",
			  "топику {topic} задано {config}"},
	.help = "change the configuration of a topic",
	.example = "configure: {topic: payments, config: {min.insync.replicas: 1}}",
	.proven = "the brokers report the new value",
	.undone = "the previous value is restored",
	.fits = configure_fits,
	.on_cluster = configure_action,
	.external = EXTERNAL_OWN_TOPIC,
};
ACTION_REGISTER(configure_row)

/* ---- quota ---- */

static const struct field quota_fields[] = {
	{"per_second", FIELD_SIZE, FIELD_REQUIRED, NULL, NULL,
	 "bytes per second that a client may exchange with each broker"},
	{"of", FIELD_CHOICE, 0, "producers", "producers|consumers",
	 "sets producer_byte_rate or consumer_byte_rate"},
	{"client", FIELD_TEXT, 0, NULL, NULL,
	 "a client id; all workloads share the id kchaos; default: each client without a quota of its own"},
	ACTION_FOR,
	ACTION_AT,
	FIELD_END,
};

static int quota_fits(UNUSED const struct plan *plan, const struct action_plan *a,
		      struct err *e)
{
	const char *client = action_text(a, "client");

	if (action_num(a, "per_second") < 1)
		return err_set(e, CODE_ACTION_VALUE,
			       "'per_second' must be at least 1 byte");
	if (client && (!*client || strpbrk(client, "/\n")))
		return err_set(
			e, CODE_ACTION_VALUE,
			"'client' must be a client id without '/' or a line break; leave it out to limit all clients");
	return 0;
}

static int quota_action(struct action_ctx *ctx, const struct action_plan *a,
			struct action_result *r, struct strbuf *text, struct err *e)
{
	const char *client = action_text(a, "client");
	struct config_key s = {.cluster = ctx->cluster,
			       .is_quota = true,
			       .name = client ? client : QUOTA_DEFAULT,
			       .key = action_text_is(a, "of", "consumers")
					      ? QUOTA_OF_CONSUMERS
					      : QUOTA_OF_PRODUCERS,
			       .timeout_ns = CALL_NS};
	SCOPED(text_free)
	char *value = xasprintf("%lld", (long long)action_num(a, "per_second"));
	int rc;

	strbuf_addf(text, "client %s", s.name);
	node_lock(UNDO_QUOTA, NO_NODE);
	rc = configure_change_key(ctx, &s, value, r, text, e);
	node_unlock(UNDO_QUOTA, NO_NODE);
	return rc == 0 && !r->n_numbers
		       ? err_set(e, CODE_NO_EFFECT, "no effect: %s", strbuf_text(text))
		       : rc;
}

int undo_quota(struct undo_job *job, struct err *e)
{
	return configure_restore(job, true, e);
}

static const struct action_row quota_row = {
	.type.name = "quota",
	.type.order = 355,
	.type.fields = quota_fields,
	.type.lasts = true,
	.type.sentence =
		{"{of}[client: with the id {client}] limited to {per_second}/s on each broker",
		 "квота для [of=consumers:консьюмеров][!of=consumers:продюсеров][client: с идентификатором {client}]: {per_second}/с на каждом брокере"},
	.help = "limit the throughput of clients with a Kafka quota",
	.example = "quota: {per_second: 100KiB, of: producers}",
	.proven = "the brokers report the quota",
	.undone = "the previous quota is restored",
	.shorthand = "per_second",
	.fits = quota_fits,
	.on_cluster = quota_action,
};
ACTION_REGISTER(quota_row)

/* elect: asks the controller to elect leaders now. */
#include "base/format.h"
#include "runner/admin/admin.h"
#include "runner/fault/job.h"
#include "runner/fault/stored.h"

#define CALL_NS  (10 * NS_PER_S)
#define AGAIN_NS (500 * NS_PER_MS)
#define SEEN_NS \
	(2 * NS_PER_S) /* brokers learn of changes milliseconds after the controllers */
#define POLL_NS (20 * NS_PER_MS)

enum { ANY = ANY_PARTITION_OF, MOST_SHOWN = 6 };

static const struct field elect_fields[] = {
	{"type", FIELD_CHOICE, FIELD_REQUIRED, NULL, "preferred|unclean",
	 "preferred: the preferred replica becomes leader; unclean: a partition without a leader gets an out-of-sync replica as leader, and records that only other replicas had are lost"},
	{"topic", FIELD_TEXT, 0, NULL, NULL, "name of the topic; default: all topics"},
	{"partition", FIELD_INT, 0, NULL, NULL,
	 "number of the partition; default: all partitions of the topic"},
	{"timeout", FIELD_DURATION, 0, "10s", NULL,
	 "time limit for repeated attempts, until at least one partition has a new leader"},
	ACTION_AT,
	FIELD_END,
};

static const struct bound elect_bounds[] = {
	{"partition", 0, 9999, "0 to 9999"},
	ACTION_BOUNDS,
};

static int elect_fits(const struct plan *plan, const struct action_plan *a, struct err *e)
{
	const char *topic = action_text(a, "topic");
	int64_t partition = action_num_or(a, "partition", ANY);

	if (partition != ANY && !topic)
		return err_set(e, CODE_ACTION_VALUE, "'partition' requires 'topic'");
	return topic ? action_check_topic(plan, topic, partition, e) : 0;
}

/* An unclean election loses records. Where the data stays, only topics of the scenario may lose some. */
static int elect_possible(struct action_ctx *ctx, const struct action_plan *a,
			  struct err *e)
{
	const char *topic = action_text(a, "topic");
	const struct topic_plan *planned = topic ? plan_topic(ctx->plan, topic) : NULL;

	if (!action_text_is(a, "type", "unclean") || (planned && !planned->existing))
		return 0;
	return stored_check_irreversible(
		ctx->cluster,
		"an unclean election loses records: name one of the scenario's topics ('topic')",
		e);
}

struct election {
	struct cluster *cluster;
	enum admin_election how;
	const char *topic; /* NULL: all */
	int32_t partition; /* ANY: all */
	size_t elected;
	struct strbuf refused; /* "payments/0: PREFERRED_LEADER_NOT_AVAILABLE" */
	struct view before;    /* the last election */
};

/* Repeats the request, because the controller elects a new leader only when the session of a dead broker has ended. */
static int elect_retry_until_elected(struct action_ctx *ctx, struct election *el,
				     int64_t limit_ns, struct err *e)
{
	int64_t until = clock_now(ctx->clock) + limit_ns;

	for (;;) {
		int64_t now = clock_now(ctx->clock);

		strbuf_clear(&el->refused);
		view_release(&el->before);
		ctx->copy_view(ctx->arg, &el->before);
		if (admin_elect(el->cluster, el->how, el->topic, el->partition, CALL_NS,
				&el->elected, &el->refused, e) < 0)
			return -1;
		if (el->elected > 0)
			return 0;
		if (now >= until)
			return err_set(
				e, CODE_NO_EFFECT, "no effect within %s: %s",
				DURATION_TEXT(limit_ns),
				el->refused.len ? strbuf_text(&el->refused)
				: el->how == ADMIN_ELECT_UNCLEAN
					? "every partition has a leader"
					: "every partition is led by its first replica already");
		if (action_sleep(ctx, now + AGAIN_NS, e) < 0)
			return -1;
	}
}

/* ---- the result ---- */

/* Is the partition part of the election, and has it a new leader? A new leader has a new epoch. */
static bool elect_leader_is_new(const struct election *el, const struct partition_view *p)
{
	const struct partition_view *was = view_partition(&el->before, p->topic,
							  p->partition);

	return (!el->topic || strcmp(el->topic, p->topic) == 0) &&
	       (el->partition == ANY || el->partition == p->partition) &&
	       p->leader >= 0 && was && was->epoch != p->epoch;
}

static void add_leader(const struct partition_view *p, size_t number, struct strbuf *out,
		       struct ids *leaders)
{
	ids_add_once(leaders, p->leader);
	if (number <= MOST_SHOWN)
		strbuf_addf(out, "%s%s/%d led by node %d", number > 1 ? ", " : "",
			    p->topic, p->partition, p->leader);
}

/* The new leaders that brokers report now. Returns their number. */
static size_t new_leaders(struct action_ctx *ctx, const struct election *el,
			  struct strbuf *out, struct ids *leaders)
{
	const struct partition_view **all;
	struct view view = {0};
	size_t n = 0, len;

	strbuf_clear(out);
	ids_release(leaders);
	ctx->copy_view(ctx->arg, &view);
	all = view_partitions(&view, &len);
	for (size_t i = 0; i < len; i++)
		if (elect_leader_is_new(el, all[i]))
			add_leader(all[i], ++n, out, leaders);
	if (n > MOST_SHOWN)
		strbuf_addf(out, " and %zu more", n - MOST_SHOWN);
	free(all);
	view_release(&view);
	return n;
}

/* The controller has confirmed the elections. The new leaders are added to the text if brokers report them
 * soon. */
static void elect_report_leaders(struct action_ctx *ctx, const struct election *el,
				 struct action_result *r, struct strbuf *text)
{
	int64_t until = clock_now(ctx->clock) + SEEN_NS;
	struct strbuf leaders = STRBUF_INIT;

	while (new_leaders(ctx, el, &leaders, &r->nodes) < el->elected &&
	       clock_now(ctx->clock) < until && !job_cancelled(ctx))
		clock_sleep_until(ctx->clock, clock_now(ctx->clock) + POLL_NS);
	strbuf_addf(text, "%zu partition%s got a leader by election", el->elected,
		    el->elected == 1 ? "" : "s");
	if (leaders.len)
		strbuf_addf(text, "; now %s", strbuf_text(&leaders));
	if (el->refused.len)
		strbuf_addf(text, "; refused: %s", strbuf_text(&el->refused));
	strbuf_release(&leaders);
}

static int elect_action(struct action_ctx *ctx, const struct action_plan *a,
			struct action_result *r, struct strbuf *text, struct err *e)
{
	struct election el = {.cluster = ctx->cluster,
			      .topic = action_text(a, "topic"),
			      .partition = (int32_t)action_num_or(a, "partition", ANY),
			      .refused = STRBUF_INIT};
	int rc;

	el.how = action_text_is(a, "type", "unclean") ? ADMIN_ELECT_UNCLEAN
						      : ADMIN_ELECT_PREFERRED;
	rc = elect_retry_until_elected(ctx, &el, action_num(a, "timeout"), e);
	if (rc == 0) {
		r->effective_ns = clock_now(ctx->clock);
		elect_report_leaders(ctx, &el, r, text);
	}
	strbuf_release(&el.refused);
	view_release(&el.before);
	return rc;
}

static const struct action_row elect_row = {
	.type.name = "elect",
	.type.traits = ACTION_IS_ORDERLY,
	.type.order = 360,
	.type.fields = elect_fields,
	.type.sentence = {"{type} leader election requested[topic: for {topic}]"
			  "[partition:/{partition}]",
			  "запрошены [type=unclean:«нечистые» выборы лидеров]"
			  "[type=preferred:выборы предпочтительных лидеров]"
			  "[topic: для {topic}][partition:/{partition}]"},
	.help = "trigger a leader election: preferred, or unclean for partitions without a leader",
	.example = "elect: {type: preferred}",
	.needs = "an active controller",
	.proven = "the controller reports which partitions have a new leader",
	.bounds = elect_bounds,
	.shorthand = "type",
	.fits = elect_fits,
	.possible = elect_possible,
	.on_cluster = elect_action,
	.external = EXTERNAL_OWN_TOPIC,
};
ACTION_REGISTER(elect_row)

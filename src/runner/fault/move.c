/* move: moves the replicas of a partition to other brokers, or only its leader, and back. */
#include "base/format.h"
#include "base/mem.h"
#include "base/str.h"
#include "runner/admin/admin.h"
#include "runner/fault/job.h"
#include "runner/fault/override_layer.h"
#include "runner/fault/stored.h"
#include "runner/fault/undo.h"

#define CALL_NS (30 * NS_PER_S)
#define UNDO_NS (60 * NS_PER_S)  /* brokers that were just started respond late */
#define BACK_NS (120 * NS_PER_S) /* the replicas are copied */
#define SEEN_NS \
	(10 * NS_PER_S) /* brokers learn of changes milliseconds after the controllers */
#define POLL_NS (200 * NS_PER_MS)

static const struct field move_fields[] = {
	{"partition", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL,
	 "partition as TOPIC/PARTITION, such as payments/0"},
	{"to", FIELD_SELECTOR, FIELD_REQUIRED, NULL, NULL,
	 "brokers that receive the replicas: a selector; the first one becomes the preferred leader"},
	{"only", FIELD_CHOICE, 0, NULL, "leader", "the replicas stay; one of `to` leads"},
	{"wait", FIELD_BOOL, 0, "true", NULL,
	 "false: the next action starts as soon as the reassignment has begun"},
	{"timeout", FIELD_DURATION, 0, "2m", NULL,
	 "the action fails if the wait takes longer"},
	ACTION_FOR,
	ACTION_AT,
	FIELD_END,
};

struct reassigned_partition {
	struct cluster *cluster;
	char *topic;
	int32_t partition;
	int64_t call_ns;           /* of each call */
	const atomic_bool *cancel; /* NULL: never */
	struct clock clock;
	/* The action does not wait for the end. */
	bool only_begins;
};

static char *text_of_ids(const struct ids *ids)
{
	struct strbuf b = STRBUF_INIT;

	ids_text(ids, &b);
	return strbuf_detach(&b);
}

/* "1,2,3": the replicas that the brokers report. Caller frees. */
static int reassign_read_replicas(const struct reassigned_partition *p, char **out,
				  struct err *e)
{
	struct ids ids = {0};
	int rc = admin_replicas(p->cluster, p->topic, p->partition, p->call_ns, &ids, e);

	*out = rc < 0 ? NULL : text_of_ids(&ids);
	ids_release(&ids);
	return rc < 0 ? -1 : 0;
}

static int reassign_sleep(const struct reassigned_partition *p, int64_t ns, struct err *e)
{
	if (p->cancel && atomic_load(p->cancel))
		return err_set(e, CODE_INTERRUPTED, "interrupted");
	clock_sleep_until(&p->clock, clock_now(&p->clock) + ns);
	return 0;
}

static int wait_until_moved(const struct reassigned_partition *p, int64_t limit_ns,
			    struct err *e)
{
	int64_t until = clock_now(&p->clock) + limit_ns;
	bool is_reassigning;

	for (;;) {
		if (admin_is_reassigning(p->cluster, p->topic, p->partition, p->call_ns,
					 &is_reassigning, e) < 0)
			return -1;
		if (!is_reassigning)
			return 0;
		if (clock_now(&p->clock) >= until)
			return err_set(
				e, CODE_IN_VAIN,
				"the reassignment of %s/%d was not complete within %s: one of the new brokers is down or slow; the reassignment continues",
				p->topic, p->partition, DURATION_TEXT(limit_ns));
		if (reassign_sleep(p, POLL_NS, e) < 0)
			return -1;
	}
}

/* Waits until the brokers report the replicas. */
static int wait_until_seen(const struct reassigned_partition *p, const char *want,
			   int64_t limit_ns, struct err *e)
{
	int64_t until = clock_now(&p->clock) + limit_ns;

	for (;;) {
		char *seen;
		bool is_so;

		if (reassign_read_replicas(p, &seen, e) < 0)
			return -1;
		is_so = strcmp(seen, want) == 0;
		if (!is_so && clock_now(&p->clock) >= until)
			err_set(e, CODE_NO_EFFECT,
				"no effect: the replicas of %s/%d are still %s", p->topic,
				p->partition, seen);
		free(seen);
		if (is_so)
			return 0;
		if (e->kind != ERR_NONE || reassign_sleep(p, POLL_NS / 10, e) < 0)
			return -1;
	}
}

/* Only the replicas that the brokers report afterwards count, not the result of the call. */
static int reassign_and_wait(const struct reassigned_partition *p, const struct ids *to,
			     int64_t limit_ns, struct err *e)
{
	struct err said = {0}, unseen = {0};
	int rc = admin_reassign(p->cluster, p->topic, p->partition, to, p->call_ns,
				&said);
	char *want = text_of_ids(to);
	bool done = said.kind != ERR_INTERRUPTED &&
		    wait_until_moved(p, limit_ns, &unseen) == 0 &&
		    wait_until_seen(p, want, rc < 0 ? 0 : SEEN_NS, &unseen) == 0;

	free(want);
	if (done)
		return 0;
	*e = rc < 0 ? said : unseen;
	return -1;
}

/* A small partition may have arrived before it is seen on its way. */
static int reassign_begin(const struct reassigned_partition *p, const struct ids *to,
			  struct err *e)
{
	bool is_reassigning = false;
	char *want;
	int rc;

	if (admin_reassign(p->cluster, p->topic, p->partition, to, p->call_ns, e) < 0 ||
	    admin_is_reassigning(p->cluster, p->topic, p->partition, p->call_ns,
				 &is_reassigning, e) < 0)
		return -1;
	if (is_reassigning)
		return 0;
	want = text_of_ids(to);
	rc = wait_until_seen(p, want, SEEN_NS, e);
	free(want);
	return rc;
}

/* ---- the action ---- */

static int move_fits(const struct plan *plan, const struct action_plan *a, struct err *e)
{
	const char *text = action_text(a, "partition");
	int32_t partition;
	char *topic;
	int rc;

	if (!partition_from_text(text, &topic, &partition))
		return err_set(
			e, CODE_ACTION_VALUE,
			"'partition' must be TOPIC/PARTITION such as payments/0, not '%s'",
			text);
	rc = action_check_own_topic(plan, topic, partition, e);
	free(topic);
	return rc;
}

static int check_brokers(const struct action_ctx *ctx, const struct ids *to,
			 struct err *e)
{
	for (size_t i = 0; i < to->len; i++) {
		const struct node *n = topology_by_id(ctx->topology, to->id[i]);

		if (!n || !(n->roles & ROLE_BROKER))
			return err_set(e, CODE_PICKED_WRONG,
				       "node %d is no broker: it cannot have replicas",
				       to->id[i]);
	}
	return 0;
}

static int reassign_write_undo(struct action_ctx *ctx,
			       const struct reassigned_partition *p, const struct ids *to,
			       struct action_result *r, struct strbuf *text,
			       struct err *e)
{
	char *thing = xasprintf("%s/%d", p->topic, p->partition), *now = NULL;
	char *want = text_of_ids(to);
	int rc = reassign_read_replicas(p, &now, e);

	if (rc == 0)
		rc = override_layer_add_undo(r, ctx->journal, UNDO_REPLICAS, thing, now,
					     want, e);
	if (rc == 0)
		strbuf_addf(text, "; %s %s from %s to %s", thing,
			    p->only_begins ? "began to move" : "moved", now, want);
	free(thing);
	free(now);
	free(want);
	return rc;
}

/* A reassignment in progress lists the old replicas, too, and ends with others. */
static int reassign_is_needed(const struct reassigned_partition *p, const struct ids *to,
			      bool *out, struct err *e)
{
	char *want = text_of_ids(to), *now = NULL;
	int rc = reassign_read_replicas(p, &now, e);

	*out = true;
	if (rc == 0 && strcmp(now, want) == 0)
		rc = admin_is_reassigning(p->cluster, p->topic, p->partition, p->call_ns,
					  out, e);
	free(now);
	free(want);
	return rc;
}

/* The result names no changed nodes: see action_was_unneeded(). */
static void move_say_unneeded(const struct reassigned_partition *p,
			      struct action_result *r, struct strbuf *text)
{
	strbuf_clear(text);
	strbuf_addf(text, "%s/%d was not moved, because its replicas are already ",
		    p->topic, p->partition);
	ids_text(&r->nodes, text);
	ids_release(&r->nodes);
}

struct begun_move {
	const struct reassigned_partition *of;
	const struct ids *to;
};

static bool move_is_in_view(const struct view *v, const void *arg)
{
	const struct begun_move *m = arg;
	const struct partition_view *p = view_partition(v, m->of->topic,
							m->of->partition);

	for (size_t i = 0; p && i < m->to->len; i++)
		if (!ids_has(&p->replicas, m->to->id[i]))
			return false;
	return true;
}

static int move_it(struct action_ctx *ctx, const struct reassigned_partition *p,
		   const struct ids *to, int64_t limit_ns, struct action_result *r,
		   struct strbuf *text, struct err *e)
{
	int64_t begun = clock_now(ctx->clock);
	bool is_needed;
	int rc;

	node_lock(UNDO_REPLICAS, NO_NODE);
	rc = reassign_is_needed(p, to, &is_needed, e);
	if (rc == 0 && !is_needed) {
		node_unlock(UNDO_REPLICAS, NO_NODE);
		move_say_unneeded(p, r, text);
		return 0;
	}
	if (rc == 0)
		rc = reassign_write_undo(ctx, p, to, r, text, e);
	if (rc == 0)
		rc = p->only_begins ? reassign_begin(p, to, e)
				    : reassign_and_wait(p, to, limit_ns, e);
	node_unlock(UNDO_REPLICAS, NO_NODE);
	r->effective_ns = clock_now(ctx->clock);
	if (!p->only_begins)
		strbuf_addf(text, " in %s", DURATION_TEXT(r->effective_ns - begun));
	else if (rc == 0)
		action_await_view(ctx, move_is_in_view, &(struct begun_move){p, to});
	return rc;
}

/* The present replicas, beginning with the one that is to lead. Empty: one of `to` leads already. */
static int move_order_for_leader(const struct partition_view *seen,
				 const struct ids *replicas, const struct ids *to,
				 struct ids *out, struct err *e)
{
	if (seen && ids_has(to, seen->leader) && ids_has(replicas, seen->leader))
		return 0;
	for (size_t i = 0; seen && i < to->len; i++)
		if (ids_has(&seen->isr, to->id[i]) && ids_has(replicas, to->id[i])) {
			ids_add(out, to->id[i]);
			ids_merge(out, replicas);
			return 0;
		}
	return err_set(
		e, CODE_PICKED_WRONG,
		"no broker of 'to' has a replica of the partition that is in sync; choose one that has, or leave out 'only'");
}

/* During a reassignment the brokers list the old and the new replicas, so a new order of them would keep both. */
static int move_read_settled_replicas(const struct reassigned_partition *p,
				      struct ids *out, struct err *e)
{
	bool is_reassigning;

	if (admin_is_reassigning(p->cluster, p->topic, p->partition, p->call_ns,
				 &is_reassigning, e) < 0)
		return -1;
	if (is_reassigning)
		return err_set(
			e, CODE_FAULTS_CLASH,
			"the leader of %s/%d cannot be moved while its replicas are reassigned; wait for the end of that reassignment first",
			p->topic, p->partition);
	return admin_replicas(p->cluster, p->topic, p->partition, p->call_ns, out, e);
}

static int move_find_order(struct action_ctx *ctx, const struct reassigned_partition *p,
			   const struct ids *to, struct ids *out, struct err *e)
{
	struct ids replicas = {0};
	struct view view = {0};
	int rc = move_read_settled_replicas(p, &replicas, e);

	if (rc == 0) {
		action_await_view(ctx, move_is_in_view,
				  &(struct begun_move){p, &replicas});
		ctx->copy_view(ctx->arg, &view);
		rc = move_order_for_leader(view_partition(&view, p->topic, p->partition),
					   &replicas, to, out, e);
		view_release(&view);
	}
	ids_release(&replicas);
	return rc;
}

static bool move_leader_is_in_view(const struct view *v, const void *arg)
{
	const struct begun_move *m = arg;
	const struct partition_view *p = view_partition(v, m->of->topic,
							m->of->partition);

	return p && p->leader == m->to->id[0];
}

static int move_elect_first(struct action_ctx *ctx, const struct reassigned_partition *p,
			    const struct ids *order, struct action_result *r,
			    struct err *e)
{
	struct strbuf refused = STRBUF_INIT;
	size_t elected;
	int rc = admin_elect(p->cluster, ADMIN_ELECT_PREFERRED, p->topic, p->partition,
			     p->call_ns, &elected, &refused, e);

	if (rc == 0 && refused.len)
		rc = err_set(e, CODE_NO_EFFECT, "no effect: %s", strbuf_text(&refused));
	strbuf_release(&refused);
	if (rc < 0)
		return -1;
	r->effective_ns = clock_now(ctx->clock);
	ids_add_once(&r->nodes, order->id[0]);
	action_await_view(ctx, move_leader_is_in_view, &(struct begun_move){p, order});
	return 0;
}

static int move_leader(struct action_ctx *ctx, const struct reassigned_partition *p,
		       int64_t limit_ns, struct action_result *r, struct strbuf *text,
		       struct err *e)
{
	struct ids order = {0};
	int rc = move_find_order(ctx, p, &r->nodes, &order, e);

	if (rc < 0)
		return -1;
	ids_release(&r->nodes);
	if (order.len)
		rc = move_it(ctx, p, &order, limit_ns, r, text, e) < 0
			     ? -1
			     : move_elect_first(ctx, p, &order, r, e);
	strbuf_clear(text);
	if (!order.len)
		strbuf_addf(text,
			    "the leader of %s/%d was not moved, because it is in place",
			    p->topic, p->partition);
	else if (rc == 0)
		strbuf_addf(text, "%s/%d is now led by node %d", p->topic, p->partition,
			    order.id[0]);
	ids_release(&order);
	return rc;
}

static int move_action(struct action_ctx *ctx, const struct action_plan *a,
		       struct action_result *r, struct strbuf *text, struct err *e)
{
	struct reassigned_partition p = {.cluster = ctx->cluster,
					 .call_ns = CALL_NS,
					 .cancel = ctx->cancel,
					 .only_begins = !action_num(a, "wait")};
	int rc;

	if (move_fits(ctx->plan, a, e) < 0 ||
	    action_select_nodes(ctx, a, action_text(a, "to"), &r->nodes, text, e) < 0 ||
	    check_brokers(ctx, &r->nodes, e) < 0)
		return -1;
	/* move_fits() has checked the text */
	(void)partition_from_text(action_text(a, "partition"), &p.topic, &p.partition);
	clock_start(&p.clock);
	rc = action_text_is(a, "only", "leader")
		     ? move_leader(ctx, &p, action_num(a, "timeout"), r, text, e)
		     : move_it(ctx, &p, &r->nodes, action_num(a, "timeout"), r, text, e);
	free(p.topic);
	return rc;
}

/* ---- undoing ---- */

int undo_replicas(struct undo_job *job, struct err *e)
{
	struct reassigned_partition p = {.cluster = job->cluster, .call_ns = UNDO_NS};
	struct override_layer o;
	char *want, *now = NULL;
	struct ids to = {0};
	bool is_reassigning = false;
	int rc = override_layer_open(job, &o, &want, e);

	if (rc <= 0)
		return rc;
	clock_start(&p.clock);
	if (want && ids_from_text(want, strlen(want), 0, &to) && to.len > 0 &&
	    partition_from_text(o.thing, &p.topic, &p.partition))
		rc = reassign_read_replicas(&p, &now, e);
	else
		rc = undo_damaged(job, e);
	/* A reassignment that only removes replicas has the old ones until its end. */
	if (rc == 0 && now && strcmp(now, want) == 0)
		rc = admin_is_reassigning(p.cluster, p.topic, p.partition, p.call_ns,
					  &is_reassigning, e);
	if (rc == 0 && now && (is_reassigning || strcmp(now, want) != 0)) {
		rc = reassign_and_wait(&p, &to, BACK_NS, e);
		if (rc == 0)
			undo_append_text(job, "%s/%d moved back to %s", p.topic,
					 p.partition, want);
	}
	ids_release(&to);
	free(p.topic);
	free(now);
	free(want);
	override_layer_release(&o);
	return rc;
}

void replicas_repair(const struct undo_entry *entry, struct strbuf *out)
{
	struct override_layer o;
	int32_t partition;
	char *topic;

	if (!override_layer_parse(entry->detail, &o))
		return;
	if (o.before && partition_from_text(o.thing, &topic, &partition)) {
		strbuf_addf(
			out,
			"echo '{\"partitions\":[{\"topic\":\"%s\",\"partition\":%d,\"replicas\":[%s]}]}' >/tmp/back.json && "
			"kafka-reassign-partitions.sh --bootstrap-server BROKER --execute --additional --reassignment-json-file /tmp/back.json",
			topic, partition, o.before);
		free(topic);
	}
	override_layer_release(&o);
}

static const struct action_row move_row = {
	.type.name = "move",
	.type.traits = ACTION_IS_ORDERLY,
	.type.order = 370,
	.type.fields = move_fields,
	.type.lasts = true,
	.type.sentence =
		{"reassignment of [only:the leader of ]{partition}[0: to {0}] requested",
		 "запрошен перенос [only:лидера ]партиции {partition}[0: на {0}]"},
	.help = "reassign the replicas of a partition to other brokers, and wait for completion unless `wait` is false",
	.example = "move: {partition: payments/0, to: [kafka3, kafka2]}",
	.needs = "an active controller",
	.proven =
		"the brokers report the new replicas, and no reassignment is in progress; without `wait`, also: the active controller lists the reassignment",
	.undone =
		"a reassignment in progress is cancelled, and the partition gets its previous replicas",
	.fits = move_fits,
	.on_cluster = move_action,
};
ACTION_REGISTER(move_row)

/*
 * restart, rolling-restart: restart nodes at the same time, or one after the other with the active controller
 * last. A node may come back with another image or configuration, as in an upgrade.
 */
#include "base/mem.h"
#include "base/secret.h"
#include "model/run/view_answers.h"
#include "runner/fault/chain.h"
#include "runner/fault/stop.h"

/* Keys of both actions: image, configuration and address of the node after the restart. */
static const char image_help[] =
	"new image of the node, such as another Kafka version; default: the same";
static const char config_help[] =
	"Kafka broker configuration that the node is started with, such as broker.session.timeout.ms: 18000";
static const char new_address_help[] =
	"true: the node comes back with another IP address";
#define RESTART_CHANGES                                                       \
	{"image", FIELD_TEXT, 0, NULL, NULL, image_help},                     \
		{"config", FIELD_MAP, 0, NULL, NULL, config_help},            \
	{                                                                     \
		"new_address", FIELD_BOOL, 0, "false", NULL, new_address_help \
	}

#define RESTART_EN                                                                       \
	"[down_for:, down for {down_for}][image:, with {image}][config:, with {config}]" \
	"[new_address:, with a new address]"
#define RESTART_RU                                                                                        \
	"[down_for:, простой {down_for}][image:, с образом {image}][config:, с {config}]" \
	"[new_address:, с новым адресом]"

static const struct field restart_fields[] = {
	ACTION_NODE,
	{"timeout", FIELD_DURATION, 0, NULL, NULL,
	 "time between SIGTERM and SIGKILL; default: the container's stop timeout"},
	{"down_for", FIELD_DURATION, 0, "0s", NULL, "time between stop and start"},
	RESTART_CHANGES,
	ACTION_LAST_KEYS,
};

static const struct field rolling_fields[] = {
	ACTION_NODE,
	{"wait", FIELD_CHOICE, 0, "isr", "isr|no",
	 "isr: after each node, wait until it is back, has caught up as a voter and is in all its ISRs; no: continue at once"},
	{"timeout", FIELD_DURATION, 0, "120s", NULL,
	 "time limit of this wait; the action fails if it takes longer"},
	{"down_for", FIELD_DURATION, 0, "0s", NULL,
	 "time between stop and start of each node"},
	RESTART_CHANGES,
	ACTION_LAST_KEYS,
};

/* False: nothing is different. The caller calls pair_list_release(&out->settings). */
static bool restart_read_change(const struct action_plan *a, struct node_change *out)
{
	const struct params *p = &a->params;

	*out = (struct node_change){.image = action_text(a, "image"),
				    .new_address = action_num(a, "new_address")};
	for (size_t i = 0; i < p->len; i++)
		if (action_config_key(&p->item[i]))
			pair_list_set(&out->settings, action_config_key(&p->item[i]),
				      p->item[i].text);
	return out->image || out->settings.len > 0 || out->new_address;
}

/* Do the nodes get a new container? */
static bool restart_recreates(const struct action_plan *a)
{
	struct node_change change;
	bool does = restart_read_change(a, &change);

	pair_list_release(&change.settings);
	return does;
}

static int restart_possible(struct action_ctx *ctx, const struct action_plan *a,
			    struct err *e)
{
	struct node_change change;
	int rc = 0;

	if (restart_read_change(a, &change))
		for (size_t i = 0; rc == 0 && i < ctx->topology->len; i++)
			if (action_may_select(ctx, a, &ctx->topology->nodes[i]))
				rc = cluster_can_recreate(ctx->cluster,
							  &ctx->topology->nodes[i],
							  &change, e);
	pair_list_release(&change.settings);
	return rc;
}

/* ---- restart ---- */

static void restart_write_proof(struct node_job *job, int64_t down_ns,
				const struct node_change *change)
{
	struct strbuf text = STRBUF_INIT;

	strbuf_addf(&text, "exited, running again %.2f s later", ns_to_s(down_ns));
	if (change->image)
		strbuf_addf(&text, ", with image %s", change->image);
	for (size_t i = 0; i < change->settings.len; i++) {
		const struct text_pair *p = &change->settings.items[i];
		char *shown = secret_shown_setting(p->key, p->value);

		strbuf_addf(&text, ", with %s=%s", p->key, shown);
		effect_add_setting(&job->effect, NULL, p->key, shown);
		free(shown);
	}
	if (change->new_address)
		strbuf_addstr(&text, ", with another address");
	job->effect.flags |= change->new_address ? EFFECT_NEW_ADDRESS : 0;
	job->effect.image = xstrdup_or_null(change->image);
	strbuf_release(&job->proof);
	job->proof = text;
}

static int restart_stop_and_start(struct node_job *job, struct err *e)
{
	int64_t down_for = action_num(job->plan, "down_for"), stopped_ns;
	struct node_change change;
	int rc = stop_node(job, e);

	stopped_ns = job->effective_ns;
	if (rc == 0)
		rc = action_sleep(job->ctx, clock_now(job->ctx->clock) + down_for, e);
	if (restart_read_change(job->plan, &change) && rc == 0)
		rc = cluster_recreate(job->ctx->cluster, job->node, &change, e);
	if (rc == 0)
		rc = start_node(job, e);
	if (rc == 0) {
		restart_write_proof(job, job->effective_ns - stopped_ns, &change);
		job->effective_ns = stopped_ns;
	}
	pair_list_release(&change.settings);
	return rc;
}

/* Docker chooses the first free address, which is the old one if Docker had chosen that, too. */
static int restart_with_new_address(struct node_job *job, struct err *e)
{
	struct strbuf before = STRBUF_INIT, after = STRBUF_INIT;
	int rc = cluster_addresses(job->ctx->cluster, job->node, &before, e);

	if (rc == 0)
		rc = restart_stop_and_start(job, e);
	if (rc == 0)
		rc = cluster_addresses(job->ctx->cluster, job->node, &after, e);
	if (rc == 0 && strcmp(strbuf_text(&before), strbuf_text(&after)) == 0)
		rc = err_set(e, CODE_NO_EFFECT,
			     "no effect: Docker gave %s the address '%s' again",
			     node_title(job->node).text, strbuf_text(&after));
	strbuf_release(&before);
	strbuf_release(&after);
	return rc;
}

static int restart_node(struct node_job *job, struct err *e)
{
	return action_num(job->plan, "new_address") ? restart_with_new_address(job, e)
						    : restart_stop_and_start(job, e);
}

/* ---- rolling-restart ---- */

static int rolling_possible(struct action_ctx *ctx, const struct action_plan *a,
			    struct err *e)
{
	struct view view = {0};
	int rc = 0;

	ctx->copy_view(ctx->arg, &view);
	for (size_t i = 0; rc == 0 && i < view.len && i < ctx->topology->len &&
			   action_text_is(a, "wait", "isr");
	     i++) {
		const struct node *n = &ctx->topology->nodes[i];

		if (n->roles == ROLE_CONTROLLER && view_hides_voters(&view) &&
		    action_may_select(ctx, a, n))
			rc = err_set(
				e, CODE_CANNOT_ASK,
				"kchaos cannot see when %s has caught up: publish the ports of all controllers, or restart only 'brokers'",
				node_title(n).text);
	}
	view_release(&view);
	return rc < 0 ? -1 : restart_possible(ctx, a, e);
}

static int rolling_action(struct action_ctx *ctx, const struct action_plan *a,
			  struct action_result *r, struct strbuf *text, struct err *e)
{
	struct ids nodes = {0};
	struct chain s;
	int rc = chain_begin(&s, ctx, e);

	if (rc == 0)
		rc = action_select_nodes(ctx, a, action_text(a, "node"), &nodes, text, e);
	if (rc == 0) {
		rc = schedule_rolling_restart(&s.schedule, a, &nodes, e);
		if (rc == 0)
			rc = chain_end(&s, e);
		for (size_t i = 0; i < s.schedule.rounds; i++)
			ids_add(&r->nodes, nodes.id[i]);
		strbuf_addf(text, "; restarted %zu of %zu, in this order: ", r->nodes.len,
			    nodes.len);
		ids_text(&r->nodes, text);
	}
	chain_release(&s);
	ids_release(&nodes);
	return rc;
}

static const struct action_row restart_row = {
	.type.name = "restart",
	.type.traits = ACTION_IS_ORDERLY | ACTION_STOPS_GRACEFULLY | ACTION_STARTS |
		       ACTION_RESTARTS,
	.type.stops = true,
	.type.order = 50,
	.type.fields = restart_fields,
	.type.effect = ACTION_TAKES_DOWN,
	.type.sentence = {"{0} restarted" RESTART_EN, "{0}: перезапуск" RESTART_RU},
	.help = "stop the node and start it again, also with another image or configuration",
	.example = "restart: {node: controller, down_for: 10s}",
	.proven = "Docker reports the container as exited, then as running",
	.undone = "the node is started again if the action was interrupted",
	.any_container = true,
	.shorthand = "node",
	.undo = UNDO_START,
	.reverts = REVERTS(START) | REVERTS(UNPAUSE),
	.possible = restart_possible,
	.node = restart_node,
	.needs_log_volume = restart_recreates,
	.external = EXTERNAL_STOP | EXTERNAL_START,
	.container_keys = "timeout image config new_address",
};
ACTION_REGISTER(restart_row)

static const struct action_row rolling_restart_row = {
	.type.name = "rolling-restart",
	.type.traits = ACTION_IS_ORDERLY,
	.type.order = 60,
	.type.fields = rolling_fields,
	.type.is_chain = true,
	.type.effect = ACTION_TAKES_DOWN,
	.type.sentence = {"{0}[!0:nodes] restarted one after the other" RESTART_EN,
			  "{0}[!0:узлы]: перезапуск по очереди" RESTART_RU},
	.help = "restart the nodes one after the other, the active controller last; by default, each has to catch up before the next",
	.example = "rolling-restart: all",
	.proven =
		"for each restart, Docker reports the container as exited, then as running, and the node has caught up",
	.undone = "the node is started again if the action was interrupted",
	.shorthand = "node",
	.possible = rolling_possible,
	.on_cluster = rolling_action,
	.needs_log_volume = restart_recreates,
	.may_end_process = true,
	.external = EXTERNAL_STOP | EXTERNAL_START,
	.container_keys = "image config new_address",
};
ACTION_REGISTER(rolling_restart_row)

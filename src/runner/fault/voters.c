/* add-voter, remove-voter: change the voters of a dynamic quorum. Like an operator's changes, they stay. */
#include "runner/admin/admin.h"
#include "runner/fault/job.h"

static const struct field voter_fields[] = {
	ACTION_NODE,
	{"timeout", FIELD_DURATION, 0, "60s", NULL,
	 "time in which the change of each node must be committed"},
	ACTION_LAST_KEYS,
};

static size_t voters_count_controllers(const struct topology *t, const struct ids *nodes)
{
	size_t n = 0;

	for (size_t i = 0; i < t->len; i++)
		n += t->nodes[i].roles & ROLE_CONTROLLER &&
		     ids_has(nodes, t->nodes[i].id);
	return n;
}

static int voters_suit(UNUSED const struct action_row *row, const struct topology *t,
		       const struct ids *may, struct err *e)
{
	if (t->quorum == QUORUM_STATIC)
		return err_set(
			e, CODE_ACTION_VALUE,
			"the quorum is static, so controller.quorum.voters fixes its voters: use a dynamic one, as in compose/dynamic-3.yaml");
	if (!voters_count_controllers(t, may))
		return err_set(e, CODE_ACTION_VALUE,
			       "only a node with the controller role can be a voter");
	return 0;
}

static bool voter_is_in_view(const struct view *v, const void *id)
{
	return view_is_voter(v, *(const int32_t *)id);
}

static bool voter_is_out_of_view(const struct view *v, const void *id)
{
	return !voter_is_in_view(v, id);
}

/* Kafka changes one voter at a time. */
static int voters_change(struct action_ctx *ctx, const struct action_plan *a,
			 enum admin_voter_change how, struct action_result *r,
			 struct strbuf *text, struct err *e)
{
	if (action_select_nodes(ctx, a, action_text(a, "node"), &r->nodes, text, e) < 0)
		return -1;
	if (voters_count_controllers(ctx->topology, &r->nodes) < r->nodes.len)
		return err_set(e, CODE_PICKED_WRONG,
			       "only a node with the controller role can be a voter: %s",
			       strbuf_text(text));
	for (size_t i = 0; i < r->nodes.len; i++) {
		const struct node *n = topology_by_id(ctx->topology, r->nodes.id[i]);

		strbuf_addf(text, "; node %d %s, ", n->id,
			    how == ADMIN_ADD_VOTER ? "added" : "removed");
		if (admin_change_voter(ctx->cluster, how, n, action_num(a, "timeout"),
				       text, e) < 0)
			return -1;
		r->effective_ns = clock_now(ctx->clock);
		action_await_view(ctx,
				  how == ADMIN_ADD_VOTER ? voter_is_in_view
							 : voter_is_out_of_view,
				  &n->id);
	}
	return 0;
}

static int add_voter_action(struct action_ctx *ctx, const struct action_plan *a,
			    struct action_result *r, struct strbuf *text, struct err *e)
{
	return voters_change(ctx, a, ADMIN_ADD_VOTER, r, text, e);
}

static int remove_voter_action(struct action_ctx *ctx, const struct action_plan *a,
			       struct action_result *r, struct strbuf *text,
			       struct err *e)
{
	return voters_change(ctx, a, ADMIN_REMOVE_VOTER, r, text, e);
}

#define VOTER_ROW                                                                       \
	.type.fields = voter_fields, .shorthand = "node", .suits = voters_suit,         \
	.needs = "a dynamic quorum with an active controller",                          \
	.proven =                                                                       \
		"the active controller reports the new voters, and has committed them", \
	.not_adopted = "kchaos cannot restore its voters if the change costs the quorum"

static const struct action_row add_voter_row = {
	.type.name = "add-voter",
	.repairs = true,
	.type.traits = ACTION_IS_ORDERLY,
	.type.order = 374,
	.type.sentence = {"adding[0: {0} as] a voter", "добавление в кворум[0:: {0}]"},
	.help = "make a running controller a voter of a dynamic quorum, with its present directory id",
	.example = "add-voter: kafka3",
	.on_cluster = add_voter_action,
	VOTER_ROW,
};
ACTION_REGISTER(add_voter_row)

static const struct action_row remove_voter_row = {
	.type.name = "remove-voter",
	.type.traits = ACTION_IS_ORDERLY,
	.type.order = 376,
	.type.sentence = {"removing[0: {0} as] a voter",
			  "исключение из кворума[0:: {0}]"},
	.help = "remove a voter from a dynamic quorum; if the node runs, it becomes an observer",
	.example = "remove-voter: kafka3",
	.undone = "only by add-voter",
	.on_cluster = remove_voter_action,
	VOTER_ROW,
};
ACTION_REGISTER(remove_voter_row)

#include "application/fault/reading_parts.h"

#include "base/mem.h"
#include "model/run/client_habits.h"
#include "model/run/watched.h"

/* ---- finding them ---- */

static bool reading_part_shares_group(const struct reading_part *p,
				      const struct text_list *groups)
{
	for (size_t i = 0; i < groups->len; i++)
		if (text_list_has(&p->groups, groups->items[i]))
			return true;
	return false;
}

static void reading_parts_add(struct reading_parts *all,
			      const struct application_parts *one,
			      const struct live_traffic *t)
{
	struct text_list groups = application_groups(all->ctx->plan, one, t);
	size_t k = 0;

	while (k < all->len && !reading_part_shares_group(&all->at[k], &groups))
		k++;
	if (groups.len) {
		struct reading_part *p = k < all->len ? &all->at[k]
						      : GROW(all->at, all->len);

		text_list_copy(&p->parts.services, &one->services);
		text_list_copy(&p->parts.programs, &one->programs);
		p->parts.has_all_programs |= one->has_all_programs;
		for (size_t i = 0; i < groups.len; i++)
			text_list_add_once(&p->groups, groups.items[i]);
	}
	text_list_release(&groups);
}

static void reading_part_describe(struct reading_part *p, const struct live_traffic *t,
				  const struct watched *w)
{
	p->paused_ns = NEVER;
	p->name = p->parts.services.len ? p->parts.services.items[0]
					: p->parts.programs.items[0];
	for (size_t i = 0; i < t->n_clients; i++) {
		const struct live_client *c = &t->clients[i];

		if (!application_has_client(&p->parts, t, c))
			continue;
		text_list_copy(&p->topics_written, &c->topics_written);
		p->is_transactional |= c->is_transactional ||
				       client_id_is_streams(c->client_id);
	}
	for (size_t i = 0; i < p->groups.len; i++) {
		const struct watched_group *g = watched_group(w, p->groups.items[i]);

		for (size_t k = 0; g && k < g->n_positions; k++)
			if (g->positions[k].is_read && g->positions[k].is_committed)
				GROW(p->partitions, p->n_partitions)->of =
					(struct group_partition){
						g->name,
						w->topics[g->positions[k].topic].name,
						g->positions[k].partition};
	}
}

static void reading_part_release(struct reading_part *p)
{
	application_parts_release(&p->parts);
	text_list_release(&p->groups);
	text_list_release(&p->topics_written);
	free(p->partitions);
}

int reading_parts_find(struct action_ctx *ctx, const struct action_plan *a,
		       struct reading_parts *out, struct err *e)
{
	struct application_parts whole = {0};
	int rc = application_find_parts(ctx, a, &whole, e);
	struct live_traffic t = action_copy_traffic(ctx);
	size_t kept = 0;

	*out = (struct reading_parts){.ctx = ctx};
	ctx->copy_view(ctx->arg, &out->view);
	for (size_t i = 0; i < whole.services.len; i++)
		reading_parts_add(out,
				  &(struct application_parts){
					  .services = {&whole.services.items[i], 1}},
				  &t);
	for (size_t i = 0; i < whole.programs.len; i++)
		reading_parts_add(out,
				  &(struct application_parts){
					  .programs = {&whole.programs.items[i], 1},
					  .has_all_programs = whole.has_all_programs},
				  &t);
	for (size_t i = 0; i < out->len; i++) {
		reading_part_describe(&out->at[i], &t, out->view.watched);
		if (out->at[i].n_partitions)
			out->at[kept++] = out->at[i];
		else
			reading_part_release(&out->at[i]);
	}
	out->len = kept;
	live_traffic_release(&t);
	application_parts_release(&whole);
	return rc < 0 || kept
		       ? rc
		       : err_set(e, CODE_NO_EFFECT,
				 "no running service or program has committed an offset");
}

int reading_parts_fit(const struct plan *plan, const struct action_plan *a, struct err *e)
{
	if (plan->capture && plan->watch.all_groups)
		return 0;
	return err_set(
		e, CODE_ACTION_VALUE,
		"'%s' needs 'capture: true' and 'watch: all', which find the application's groups",
		a->kind);
}

void reading_parts_release(struct reading_parts *all)
{
	for (size_t i = 0; i < all->len; i++)
		reading_part_release(&all->at[i]);
	free(all->at);
	if (all->offsets)
		offset_client_close(all->offsets);
	view_release(&all->view);
}

bool reading_part_feeds(const struct reading_part *from, const struct reading_part *to)
{
	for (size_t i = 0; i < to->n_partitions; i++)
		if (text_list_has(&from->topics_written, to->partitions[i].of.topic))
			return true;
	return false;
}

struct application_parts reading_parts_together(const struct reading_parts *all)
{
	struct application_parts readers = {};

	for (size_t i = 0; i < all->len; i++)
		application_parts_add(&readers, &all->at[i].parts);
	return readers;
}

static bool client_writes_beside_kchaos(const struct plan *plan,
					const struct live_client *c)
{
	for (size_t i = 0; i < plan->n_workloads; i++)
		if (plan->workloads[i].ask == OPERATION_RECORD &&
		    text_list_has(&c->topics_written, plan->workloads[i].topic))
			return true;
	return false;
}

struct application_parts reading_parts_other_writers(const struct reading_parts *all,
						     const struct action_plan *a)
{
	SCOPED(live_traffic_release)
	struct live_traffic t = action_copy_traffic(all->ctx);
	SCOPED(application_parts_release)
	struct application_parts readers = reading_parts_together(all);
	SCOPED(application_parts_release) struct application_parts running = {};
	struct application_parts writers = {};

	(void)application_find_parts(all->ctx, a, &running, &(struct err){});
	for (const struct live_client *c = t.clients; c < t.clients + t.n_clients; c++) {
		if (!client_writes_beside_kchaos(all->ctx->plan, c) ||
		    !application_has_client(&running, &t, c) ||
		    application_has_client(&readers, &t, c))
			continue;
		if (c->service)
			text_list_add_once(&writers.services, c->service);
		else if (c->program)
			text_list_add_once(&writers.programs, c->program);
	}
	return writers;
}

/* ---- their offsets ---- */

static struct offset_client *reading_parts_offsets(struct reading_parts *all)
{
	if (!all->offsets) {
		struct ids brokers = application_running_brokers(all->ctx);

		all->offsets = offset_client_open(all->ctx->cluster, &brokers);
		ids_release(&brokers);
	}
	return all->offsets;
}

bool reading_part_note_commits(struct reading_parts *all, struct reading_part *p)
{
	bool has_all = true;

	for (size_t i = 0; has_all && i < p->n_partitions; i++)
		has_all = offset_client_fetch(reading_parts_offsets(all),
					      &p->partitions[i].of,
					      &p->partitions[i].committed);
	return has_all;
}

/* A partition without an answer counts as one record behind. */
int64_t reading_part_progress(struct reading_parts *all, const struct reading_part *p,
			      int64_t *out_behind)
{
	int64_t ahead = 0, behind = 0;

	for (size_t i = 0; i < p->n_partitions; i++) {
		int64_t noted = p->partitions[i].committed, now = noted - 1;

		(void)offset_client_fetch(reading_parts_offsets(all),
					  &p->partitions[i].of, &now);
		ahead += now > noted ? now - noted : 0;
		behind += now < noted ? noted - now : 0;
	}
	if (out_behind)
		*out_behind = behind;
	return ahead;
}

int reading_part_await_commit(struct reading_parts *all, const struct reading_part *p,
			      int64_t records, int64_t until_ns, struct err *e)
{
	constexpr int64_t look_ns = 2 * NS_PER_MS;
	const struct action_ctx *ctx = all->ctx;

	while (reading_part_progress(all, p, nullptr) < records) {
		if (clock_now(ctx->clock) >= until_ns)
			return 0;
		if (action_sleep(ctx, clock_now(ctx->clock) + look_ns, e) < 0)
			return -1;
	}
	return 1;
}

/* -1: unknown */
static int64_t read_partition_end(const struct read_partition *x, const struct watched *w)
{
	const struct watched_topic *t = watched_topic(w, x->of.topic);

	return t ? watched_end(w, (size_t)(t - w->topics), x->of.partition) : -1;
}

bool reading_part_set_back(struct reading_parts *all, const struct reading_part *p,
			   int64_t records)
{
	bool is_done = true;

	for (size_t i = 0; i < p->n_partitions; i++) {
		const struct read_partition *x = &p->partitions[i];
		const int64_t paused = read_partition_end(x, all->ctx->paused);
		const int64_t from = records && paused >= 0 && paused < x->committed
					     ? paused
					     : x->committed;

		if (from >= 0)
			is_done &= offset_client_commit(
				reading_parts_offsets(all), &x->of,
				from > records ? from - records : 0);
	}
	return is_done;
}

int64_t reading_part_backlog(const struct reading_parts *all,
			     const struct reading_part *p)
{
	struct view now;
	int64_t records = 0;

	all->ctx->copy_view(all->ctx->arg, &now);
	for (size_t i = 0; i < p->n_partitions; i++) {
		const struct read_partition *x = &p->partitions[i];
		const int64_t end = read_partition_end(x, now.watched);

		records += end > x->committed ? end - x->committed : 0;
	}
	view_release(&now);
	return records;
}

bool reading_part_has_joined(const struct reading_parts *all,
			     const struct reading_part *p)
{
	struct view now;
	bool has = true;

	all->ctx->copy_view(all->ctx->arg, &now);
	for (size_t i = 0; i < p->n_partitions; i++) {
		const struct watched_group *g = watched_group(now.watched,
							      p->partitions[i].of.group);

		has &= g && g->members > 0 && !g->is_rebalancing;
	}
	view_release(&now);
	return has;
}

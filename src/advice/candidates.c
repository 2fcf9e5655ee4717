#include "advice/candidates.h"

#include "advice/advice.h"
#include "analyse/application/subject.h"
#include "analyse/cluster/peculiarities.h"
#include "base/mem.h"
#include "model/kafka/image_maker.h"

#include <inttypes.h>

static void fix_candidates_add(struct fix_candidates *all, const struct text_list *sets)
{
	bool is_new = sets->len > 0;

	for (size_t i = 0; is_new && i < all->len; i++) {
		is_new = all->at[i].len != sets->len;
		for (size_t k = 0; k < sets->len; k++)
			is_new |= !text_list_has(&all->at[i], sets->items[k]);
	}
	if (!is_new)
		return;
	*GROW(all->at, all->len) = (struct text_list){0};
	text_list_copy(&all->at[all->len - 1], sets);
}

/* Takes `set`. */
static void fix_candidates_add_one(struct fix_candidates *all, char *set)
{
	fix_candidates_add(all, &(struct text_list){&set, 1});
	free(set);
}

static void sets_merge(struct text_list *to, const struct text_list *more)
{
	for (size_t i = 0; i < more->len; i++)
		if (!text_list_has(to, more->items[i]))
			text_list_add(to, more->items[i]);
}

/* The first fix of each failure together; then each fix alone; then all of them. */
static void fix_candidates_add_printed(struct fix_candidates *all,
				       const struct findings *f, const struct verdicts *v)
{
	struct text_list firsts = {0}, together = {0};
	struct fix_candidates single = {0};

	for (size_t i = 0; i < v->len; i++) {
		struct next_steps steps = next_steps_of(f, &v->expect_result[i]);
		bool has_first = false;

		for (size_t k = 0; k < steps.len; k++) {
			if (!has_first)
				sets_merge(&firsts, &steps.at[k].sets);
			has_first |= steps.at[k].sets.len > 0;
			fix_candidates_add(&single, &steps.at[k].sets);
			sets_merge(&together, &steps.at[k].sets);
		}
		next_steps_release(&steps);
	}
	fix_candidates_add(all, &firsts);
	for (size_t i = 0; i < single.len; i++)
		fix_candidates_add(all, &single.at[i]);
	fix_candidates_add(all, &together);
	fix_candidates_release(&single);
	text_list_release(&firsts);
	text_list_release(&together);
}

/* Numbers of replicas only upwards: fewer may pass a scenario, and lose data elsewhere. */
static void fix_candidates_add_default(struct fix_candidates *all,
				       const struct findings *f, enum setting_id id)
{
	const struct kafka_setting_row *row = &kafka_setting_rows[id];
	struct setting_value has = cluster_setting_at(&f->run->settings, id, f->begin_ns);

	if (has.source == SOURCE_UNKNOWN || has.value == kafka_setting_default(id))
		return;
	if (row->unit == 1 &&
	    (has.value > row->fallback ||
	     row->fallback > (int64_t)topology_brokers(&f->run->header.topology)))
		return;
	fix_candidates_add_one(
		all, row->unit ? xasprintf("nodes:%s=%" PRId64, row->key, row->fallback)
			       : xasprintf("nodes:%s=%s", row->key,
					   row->fallback ? "true" : "false"));
}

struct fix_candidates fix_candidates_of(const struct findings *f,
					const struct verdicts *v)
{
	struct setting_value version = cluster_setting_at(&f->run->settings,
							  SETTING_VERSION, f->begin_ns);
	struct peculiarities peculiar = peculiarities_find(f);
	struct fix_candidates all = {0};

	for (size_t i = 0; i < peculiar.len; i++)
		if (peculiar.at[i].set && peculiar.at[i].at_ns != NEVER)
			fix_candidates_add_one(&all, xstrdup(peculiar.at[i].set));
	peculiarities_release(&peculiar);
	fix_candidates_add_printed(&all, f, v);
	if (version.value < image_kafka_version(NEWEST_KAFKA_IMAGE))
		fix_candidates_add_one(&all, xstrdup("image=" NEWEST_KAFKA_IMAGE));
	for (enum setting_id id = 0; id < SETTINGS_WITH_KEY; id++)
		fix_candidates_add_default(&all, f, id);
	return all;
}

void fix_candidates_release(struct fix_candidates *all)
{
	for (size_t i = 0; i < all->len; i++)
		text_list_release(&all->at[i]);
	free(all->at);
}

static bool findings_have_fault_like(const struct findings *f,
				     const struct action_finding *like)
{
	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];

		if (a->phase == like->phase &&
		    (like->is_inner || a->action == like->action) &&
		    strcmp(a->kind, like->kind) == 0 && !a->failed &&
		    a->effective_ns != NEVER)
			return true;
	}
	return false;
}

static bool plan_allows_losses(const struct plan *p)
{
	for (size_t i = 0; i < p->n_expects; i++)
		if (strcmp(p->expects[i].kind, "lost") == 0 &&
		    params_num(&p->expects[i].params, "at_most", 1) > 0 &&
		    !params_get(&p->expects[i].params, "workload"))
			return true;
	return false;
}

char *fix_objection(const struct findings *failed, const struct findings *tried)
{
	uint64_t lost = findings_total(tried, DAMAGE_LOST, NULL);
	struct doubt doubt = findings_total_doubt(tried, DAMAGE_LOST);

	message_release(&doubt.text);
	for (size_t i = 0; i < failed->n_actions; i++) {
		const struct action_finding *a = &failed->actions[i];

		if (a->is_fault && !a->failed && !findings_have_fault_like(tried, a))
			return xasprintf("the fault '%s' had no effect", a->kind);
	}
	if (plan_allows_losses(&tried->run->header.plan))
		return NULL;
	if (lost)
		return xasprintf("it lost %" PRIu64 " record%s", lost,
				 lost == 1 ? "" : "s");
	return doubt.code && doubt.code != CODE_NO_DEMAND
		       ? xstrdup("its records could not all be verified")
		       : NULL;
}

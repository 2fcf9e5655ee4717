#include "runner/advice/candidates.h"

#include "base/mem.h"
#include "model/kafka/image_maker.h"
#include "runner/advice/evidence.h"
#include "runner/analyse/cluster/peculiarities.h"
#include "runner/analyse/subjects/subject.h"

#include <inttypes.h>
#include <math.h>

static void fix_candidates_add(struct fix_candidates *all, const struct text_list *sets)
{
	bool is_new = sets->len > 0 && all->len < FIX_CANDIDATES_MAX;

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

/* The index of the value with the same place and name; `len`: there is none. */
static size_t sets_find(const struct text_list *sets, const char *set)
{
	size_t i = 0;

	while (i < sets->len && strncmp(sets->items[i], set, strcspn(set, "=") + 1) != 0)
		i++;
	return i;
}

/* Of two values for one setting, the earlier one stays. */
static void sets_merge(struct text_list *to, const struct text_list *more)
{
	for (size_t i = 0; i < more->len; i++)
		if (sets_find(to, more->items[i]) == to->len)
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
			if (steps.at[k].sets.len && steps.at[k].cost.en)
				pair_list_set(&all->costs, steps.at[k].sets.items[0],
					      steps.at[k].cost.en);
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
	char *usual;

	if (has.source == SOURCE_UNKNOWN || has.value == kafka_setting_default(id))
		return;
	if (row->unit == 1 &&
	    (has.value > row->fallback ||
	     row->fallback > (int64_t)topology_brokers(&f->run->header.topology)))
		return;
	usual = advice_setting_text(id, kafka_setting_default(id));
	fix_candidates_add_one(all, xasprintf("nodes:%s=%s", row->key, usual));
	free(usual);
}

struct fix_candidates fix_candidates_of(const struct findings *f,
					const struct verdicts *v)
{
	struct peculiarities peculiar = peculiarities_find(f);
	struct fix_candidates all = {0};

	for (size_t i = 0; i < peculiar.len; i++)
		if (peculiar.at[i].set && peculiar.at[i].at_ns != NEVER)
			fix_candidates_add_one(&all, xstrdup(peculiar.at[i].set));
	peculiarities_release(&peculiar);
	fix_candidates_add_printed(&all, f, v);
	for (size_t i = 0; i < all.len; i++)
		text_list_copy(&all.printed, &all.at[i]);
	if (advice_older_kafka(f))
		fix_candidates_add_one(&all, xstrdup("image=" NEWEST_KAFKA_IMAGE));
	for (enum setting_id id = 0; id < SETTINGS_WITH_KEY; id++)
		fix_candidates_add_default(&all, f, id);
	return all;
}

void fix_candidates_extend(struct fix_candidates *all, size_t tried,
			   const struct findings *f, const struct verdicts *v)
{
	struct fix_candidates printed = {0};
	struct text_list both = {0};
	size_t before = all->len;
	bool is_news = false;

	fix_candidates_add_printed(&printed, f, v);
	for (size_t i = 0; printed.len && i < printed.at->len; i++)
		is_news |= !text_list_has(&all->printed, printed.at->items[i]);
	if (is_news) {
		text_list_copy(&all->printed, printed.at);
		pair_list_copy(&all->costs, &printed.costs);
		sets_merge(&both, printed.at);
		sets_merge(&both, &all->at[tried]);
		fix_candidates_add(all, &both);
	}
	if (all->len > before) {
		struct text_list added = all->at[before];

		memmove(&all->at[tried + 2], &all->at[tried + 1],
			(before - tried - 1) * sizeof(added));
		all->at[tried + 1] = added;
	}
	text_list_release(&both);
	fix_candidates_release(&printed);
}

void fix_candidates_release(struct fix_candidates *all)
{
	for (size_t i = 0; i < all->len; i++)
		text_list_release(&all->at[i]);
	free(all->at);
	text_list_release(&all->printed);
	pair_list_release(&all->costs);
}

char *fix_advised_cost(const struct fix_candidates *all, size_t candidate)
{
	const struct text_list *sets = &all->at[candidate];
	struct strbuf text = STRBUF_INIT;

	for (size_t i = 0; i < sets->len; i++) {
		const char *cost = pair_list_get(&all->costs, sets->items[i]);

		if (cost && !strstr(strbuf_text(&text), cost))
			strbuf_addf(&text, "%s%s", text.len ? "; " : "", cost);
	}
	return text.len ? strbuf_detach(&text) : NULL;
}

/* Each further candidate and each further round is a chance of an accident, so it needs more evidence. The weights keep the sum of
 * these chances below the level in simulations. Three runs against three are exactly at the limit. */
bool fix_is_proven(struct proportion controls, size_t passes, size_t tried)
{
	enum { LEAST_ROUNDS = 3 };
	double weight = (double)(tried * (tried + 1)) / 2 *
			sqrt(fmax((double)passes / (double)LEAST_ROUNDS, 1));

	return fisher_p_rarer(controls, (struct proportion){0, passes}) * weight <=
	       SIGNIFICANCE * (1 + 1e-9);
}

size_t fix_rounds_to_prove(struct proportion controls, size_t tried)
{
	/* The run that began the trials counts for the estimate. */
	for (size_t n = controls.n + 1; n <= FIX_ROUNDS_MAX; n++)
		if (fix_is_proven(
			    (struct proportion){n * (controls.k + 1) / (controls.n + 1),
						n},
			    n, tried))
			return n;
	return 0;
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
		if (expect_counts(&p->expects[i]) == ANOMALY_LOST &&
		    params_num(&p->expects[i].params, "at_most", 1) > 0 &&
		    !params_get(&p->expects[i].params, "workload"))
			return true;
	return false;
}

/* The user's own files ask for unclean elections, only on the wrong nodes, and these explain every loss. */
static bool losses_were_asked_for(const struct findings *failed,
				  const struct findings *tried)
{
	struct peculiarity p = peculiarity_of_setting(failed->run,
						      SETTING_UNCLEAN_ELECTION);
	bool is_asked = p.nodes.len > 0;
	uint64_t unclean = 0;

	peculiarity_release(&p);
	for (const struct loss *l = NULL; (l = subject_next_loss(tried, NULL, l));)
		unclean += l->cause == LOSS_UNCLEAN_ELECTION ? l->damage.records : 0;
	return is_asked && unclean && unclean == findings_total(tried, DAMAGE_LOST, NULL);
}

char *fix_objection(const struct findings *failed, const struct findings *tried)
{
	uint64_t lost = findings_total(tried, DAMAGE_LOST, NULL);
	struct doubt doubt = findings_total_doubt(tried, DAMAGE_LOST);

	for (size_t i = 0; i < failed->n_actions; i++) {
		const struct action_finding *a = &failed->actions[i];

		if (a->is_fault && !a->failed && !findings_have_fault_like(tried, a))
			return xasprintf("the fault '%s' had no effect", a->kind);
	}
	if (plan_allows_losses(&tried->run->header.plan) ||
	    losses_were_asked_for(failed, tried))
		return NULL;
	if (lost) {
		struct message owner = records_owner(
			tried, findings_damaged_sources(tried, DAMAGE_LOST), NULL);
		char *text = xasprintf("it lost %" PRIu64 " record%s of %s", lost,
				       lost == 1 ? "" : "s", owner.en);

		return text;
	}
	return doubt.code && doubt.code != CODE_NO_DEMAND
		       ? xstrdup("its records could not all be verified")
		       : NULL;
}

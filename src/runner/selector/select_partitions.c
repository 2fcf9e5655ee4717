/* select_partitions.c - selectors by the state of partitions: leaders, replicas, and nodes whose loss affects a topic. */
#include "runner/selector/select_nodes.h"

#include "base/mem.h"
#include "model/kafka/image_maker.h"
#include "model/plan/action.h"
#include "model/run/effective_settings.h"

#include <inttypes.h>

static const struct partition_view *selector_find_partition(
	const struct selector_world *w, const struct selector_term *t, struct err *e)
{
	const struct partition_view *p = view_partition(w->view, t->name, t->number);

	const char *needs =
		strcmp(t->name, "__transaction_state") == 0
			? ": the topic exists when a producer has used transactions"
		: strcmp(t->name, "__consumer_offsets") == 0
			? ": the topic exists when a consumer group was active"
			: "";

	if (!p)
		err_set(e, CODE_NOT_KNOWN_YET, "%s/%d is in no broker's metadata%s%s",
			t->name, t->number, *needs ? "" : " yet", needs);
	return p;
}

static const struct partition_view *selector_find_led_partition(
	const struct selector_world *w, const struct selector_term *t, struct err *e)
{
	const struct partition_view *p = selector_find_partition(w, t, e);

	if (!p || p->leader >= 0)
		return p;
	err_set(e, CODE_NO_LEADER, "%s/%d has no leader now", t->name, t->number);
	return NULL;
}

static void note_partition(const struct selector_world *w, const struct partition_view *p,
			   struct strbuf *note)
{
	int32_t reporter = view_freshest(w->view);

	strbuf_addf(note, ", leader epoch %d, ISR ", p->epoch);
	ids_text(&p->isr, note);
	if (reporter >= 0)
		strbuf_addf(note, ", reported by node %d", reporter);
}

static int select_leader(const struct selector_world *w, const struct partition_view *p,
			 struct ids *out, struct err *e)
{
	if (selector_node_is_stopped(w, p->leader))
		return err_set(
			e, CODE_NO_LEADER,
			"the leader of %s/%d last seen is node %d, which is stopped",
			p->topic, p->partition, p->leader);
	ids_add(out, p->leader);
	return 0;
}

int select_by_partition(const struct selector_world *w, const struct selector_term *t,
			struct selection *out, struct err *e)
{
	const struct partition_view *p = t->kind == SELECT_REPLICAS
						 ? selector_find_partition(w, t, e)
						 : selector_find_led_partition(w, t, e);

	if (!p)
		return -1;
	if (t->kind == SELECT_LEADER && select_leader(w, p, &out->ids, e) < 0)
		return -1;
	for (size_t i = 0; t->kind != SELECT_LEADER && i < p->replicas.len; i++)
		if (t->kind == SELECT_REPLICAS || p->replicas.id[i] != p->leader)
			ids_add(&out->ids, p->replicas.id[i]);
	if (!out->ids.len)
		return err_set(e, CODE_NO_LEADER, "%s/%d has no followers", t->name,
			       t->number);
	note_partition(w, p, &out->note);
	return 0;
}

/* ---- the follower with the greatest lag ---- */

/* The in-sync followers that are up, and last the leader, whose log end is the reference. */
static int laggard_find_candidates(const struct selector_world *w,
				   const struct partition_view *p, struct ids *of,
				   struct err *e)
{
	struct strbuf isr = STRBUF_INIT;

	for (size_t i = 0; i < p->isr.len; i++)
		if (p->isr.id[i] != p->leader && !selector_node_is_down(w, p->isr.id[i]))
			ids_add(of, p->isr.id[i]);
	if (!of->len) {
		ids_text(&p->isr, &isr);
		err_set(e, CODE_NO_LEADER,
			"%s/%d has no in-sync follower that is up: ISR %s, leader %d",
			p->topic, p->partition, strbuf_text(&isr), p->leader);
		strbuf_release(&isr);
		return -1;
	}
	ids_sort(of);
	ids_shuffle(of, w->rng); /* of equal lags, the first one counts */
	ids_add(of, p->leader);
	return 0;
}

/* The index of the follower with the greatest lag. of->len: none has reported it. */
static size_t laggard_find_farthest(const struct ids *of, const int64_t *lags)
{
	size_t best = of->len;

	for (size_t i = 0; i + 1 < of->len; i++)
		if (lags[i] >= 0 && (best == of->len || lags[i] > lags[best]))
			best = i;
	return best;
}

static void note_lags(const struct ids *of, const int64_t *lags, size_t best,
		      struct strbuf *note)
{
	strbuf_addf(note, ", %" PRId64 " record%s behind", lags[best],
		    lags[best] == 1 ? "" : "s");
	for (size_t i = 0; i + 1 < of->len; i++) {
		if (i == best)
			continue;
		if (lags[i] < 0)
			strbuf_addf(note, ", node %d did not report it", of->id[i]);
		else
			strbuf_addf(note, ", node %d %" PRId64, of->id[i], lags[i]);
	}
}

static int laggard_query_lags(const struct selector_world *w,
			      const struct selector_term *t, const struct ids *of,
			      int64_t *lags, struct err *e)
{
	if (w->ask && w->ask->lags)
		return w->ask->lags(w->ask_arg, t->name, t->number, of, lags, e);
	return err_set(e, CODE_CANNOT_ASK,
		       "the lag of replicas cannot be requested here");
}

int select_laggard(const struct selector_world *w, const struct selector_term *t,
		   struct selection *out, struct err *e)
{
	const struct partition_view *p = selector_find_led_partition(w, t, e);
	struct ids of = {0};
	int64_t *lags = NULL;
	size_t best;
	int rc = -1;

	if (!p || laggard_find_candidates(w, p, &of, e) < 0)
		goto out;
	lags = xcalloc(of.len, sizeof(*lags));
	if (laggard_query_lags(w, t, &of, lags, e) < 0)
		goto out;
	best = laggard_find_farthest(&of, lags);
	if (best == of.len) {
		err_set(e, CODE_NO_LEADER,
			"no in-sync follower of %s/%d reports its log end offset",
			t->name, t->number);
		goto out;
	}
	ids_add(&out->ids, of.id[best]);
	note_lags(&of, lags, best, &out->note);
	note_partition(w, p, &out->note);
	rc = 0;
out:
	ids_release(&of);
	free(lags);
	return rc;
}

/* ---- the partitions of a topic ---- */

static int partition_view_compare(const void *a, const void *b)
{
	const struct partition_view *const *x = a, *const *y = b;
	int order = strcmp((*x)->topic, (*y)->topic);

	return order ? order
		     : ((*x)->partition > (*y)->partition) -
			       ((*x)->partition < (*y)->partition);
}

/* The partitions of the topic (NULL: of all), sorted, so that the same seed selects the same. Caller frees the array.
 * NULL: there are none. */
static const struct partition_view **selector_list_partitions(
	const struct selector_world *w, const char *topic, size_t *out_len, struct err *e)
{
	size_t len, n = 0;
	const struct partition_view **all = view_partitions(w->view, &len);

	for (size_t i = 0; i < len; i++)
		if (!topic || strcmp(all[i]->topic, topic) == 0)
			all[n++] = all[i];
	*out_len = n;
	if (n) {
		qsort(all, n, sizeof(all[0]), partition_view_compare);
		return all;
	}
	free(all);
	if (topic)
		err_set(e, CODE_NOT_KNOWN_YET,
			"topic '%s' is in no broker's metadata yet", topic);
	else
		err_set(e, CODE_NOT_KNOWN_YET,
			"no topic is in any broker's metadata yet");
	return NULL;
}

/* ---- leader of most partitions ---- */

static size_t led_by(const struct partition_view *const *all, size_t len, int32_t id)
{
	size_t n = 0;

	for (size_t i = 0; i < len; i++)
		n += all[i]->leader == id;
	return n;
}

/* The running nodes that lead the most partitions. Returns the number of these partitions. */
static size_t leaders_of_most(const struct selector_world *w,
			      const struct partition_view *const *all, size_t len,
			      struct ids *out)
{
	size_t most = 1;

	for (size_t i = 0; i < w->topology->len; i++) {
		int32_t id = w->topology->nodes[i].id;
		size_t n = led_by(all, len, id);

		if (n < most || selector_node_is_stopped(w, id))
			continue;
		if (n > most)
			out->len = 0;
		most = n;
		ids_add(out, id);
	}
	return most;
}

int select_leader_of_most(const struct selector_world *w, const struct selector_term *t,
			  struct selection *out, struct err *e)
{
	size_t len, most;
	const struct partition_view **all = selector_list_partitions(w, t->name, &len, e);
	struct ids best = {0};
	int rc = 0;

	if (!all)
		return -1;
	most = leaders_of_most(w, all, len, &best);
	if (best.len) {
		ids_add(&out->ids, best.id[rng_below(w->rng, best.len)]);
		strbuf_addf(&out->note, ", leads %zu of %zu partitions%s%s", most, len,
			    t->name ? " of " : "", t->name ? t->name : "");
	} else {
		rc = err_set(e, CODE_NO_LEADER, "no partition%s%s has a leader now",
			     t->name ? " of " : "", t->name ? t->name : "");
	}
	ids_release(&best);
	free(all);
	return rc;
}

/* ---- nodes whose loss affects a partition ---- */

/* The partition for which the smallest number of nodes must fail, and the nodes to choose from. */
struct loss_candidate {
	const struct partition_view *partition;
	struct ids among;
	size_t need;
	size_t ties; /* number of partitions with the same `need` so far */
};

/* Takes ownership of `among`. Partitions with the same number have the same probability. */
static void consider(struct loss_candidate *best, const struct partition_view *p,
		     struct ids *among, size_t need, struct rng *rng)
{
	if (!best->partition || need < best->need) {
		best->ties = 1;
	} else if (need > best->need || rng_below(rng, ++best->ties) > 0) {
		ids_release(among);
		return;
	}
	ids_release(&best->among);
	best->partition = p;
	best->among = *among;
	best->need = need;
}

/* Adds the nodes of `from` that are up. */
static void selector_append_running(const struct selector_world *w,
				    const struct ids *from, struct ids *to)
{
	for (size_t i = 0; i < from->len; i++)
		if (!selector_node_is_down(w, from->id[i]))
			ids_add_once(to, from->id[i]);
}

/* "payments/0 has ISR 1,2, of them up 1" */
static void add_isr_text(const struct partition_view *p, const struct ids *up,
			 struct strbuf *out)
{
	strbuf_addf(out, "%s/%d has ISR ", p->topic, p->partition);
	if (p->isr.len)
		ids_text(&p->isr, out);
	else
		strbuf_addstr(out, "of nobody");
	if (up->len == p->isr.len)
		return;
	strbuf_addstr(out, ", of them up ");
	if (up->len)
		ids_text(up, out);
	else
		strbuf_addstr(out, "nobody");
}

static void selector_append_targets(const struct selector_world *w,
				    struct loss_candidate *best, struct selection *out)
{
	const struct partition_view *p = best->partition;
	struct ids up = {0};

	ids_sort(&best->among);
	ids_shuffle(&best->among, w->rng);
	ids_move_to_back(&best->among, p->leader);
	for (size_t i = 0; i < best->need; i++)
		ids_add(&out->ids, best->among.id[i]);
	selector_append_running(w, &p->isr, &up);
	strbuf_addstr(&out->note, ", ");
	add_isr_text(p, &up, &out->note);
	ids_release(&up);
	if (p->leader >= 0)
		strbuf_addf(&out->note, ", leader %d", p->leader);
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the file */
static bool actions_set_min_isr(const struct action_plan *a, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if ((action_traits(a[i].kind) & ACTION_CONFIGURES_TOPIC &&
		     params_get(&a[i].params, "config:min.insync.replicas")) ||
		    actions_set_min_isr(a[i].inner, a[i].n_inner))
			return true;
	return false;
}

/* The scenario's value, unless an action may have changed it. */
static struct setting_value plan_constant_min_isr(const struct plan *plan,
						  const char *topic)
{
	const struct topic_plan *t = plan ? plan_topic(plan, topic) : NULL;

	for (size_t i = 0; t && i < plan->n_phases; i++)
		if (actions_set_min_isr(plan->phases[i].actions,
					plan->phases[i].n_actions))
			t = NULL;
	return planned_topic_setting(t, SETTING_MIN_ISR);
}

/* Gets min.insync.replicas from the cluster; if that does not respond, from the scenario. */
static int selector_topic_min_insync(const struct selector_world *w, const char *topic,
				     int *out, struct err *e)
{
	struct setting_value planned = plan_constant_min_isr(w->plan, topic);
	struct err why = {0};

	if (w->ask && w->ask->min_insync &&
	    w->ask->min_insync(w->ask_arg, topic, out, &why) == 0)
		return 0;
	if (planned.source) {
		*out = (int)planned.value;
		return 0;
	}
	if (why.kind != ERR_NONE) {
		*e = why;
		return -1;
	}
	return err_set(
		e, CODE_CANNOT_ASK,
		"min.insync.replicas of '%s' cannot be requested here: set it in the topic's config",
		topic);
}

/* Adds the partition to the candidates. `min`: number of replicas that must remain in sync. */
static int consider_partition(const struct selector_world *w, enum selector_kind kind,
			      const struct partition_view *p, int min,
			      struct loss_candidate *best, struct err *e)
{
	size_t least = (size_t)kafka_min_isr(min, p->replicas.len,
					     image_tag_version(w->topology->image));
	struct strbuf text = STRBUF_INIT;
	struct ids up = {0};

	selector_append_running(w, &p->isr, &up);
	if (up.len && up.len >= least) {
		if (kind == SELECT_LEADERLESS) /* these can become leader, too */
			selector_append_running(w, &p->elr, &up);
		consider(best, p, &up, up.len - least + 1, w->rng);
		return 0;
	}
	add_isr_text(p, &up, &text);
	if (kind == SELECT_LEADERLESS)
		strbuf_addstr(&text, "; no in-sync replica is up already");
	else
		strbuf_addf(&text, "; min.insync.replicas %d is already not met", min);
	err_set(e, CODE_TOO_MANY_DOWN, "%s", strbuf_text(&text));
	strbuf_release(&text);
	ids_release(&up);
	return -1;
}

int select_by_loss(const struct selector_world *w, const struct selector_term *t,
		   struct selection *out, struct err *e)
{
	size_t len;
	const struct partition_view **all = selector_list_partitions(w, t->name, &len, e);
	struct loss_candidate best = {0};
	int min = 1, rc = 0;

	if (!all)
		return -1;
	if (t->kind == SELECT_ISR_BELOW_MIN)
		rc = selector_topic_min_insync(w, t->name, &min, e);
	for (size_t i = 0; i < len && rc == 0; i++)
		rc = consider_partition(w, t->kind, all[i], min, &best, e);
	if (rc == 0)
		selector_append_targets(w, &best, out);
	if (rc == 0 && t->kind == SELECT_ISR_BELOW_MIN)
		strbuf_addf(&out->note, ", min.insync.replicas %d", min);
	ids_release(&best.among);
	free(all);
	return rc;
}

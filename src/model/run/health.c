#include "model/run/health.h"

#include "base/mem.h"
#include "model/plan/expectation.h"

/* No broker starts faster. A load balancer may drop its connections for less. */
#define RESTART_LEAST_NS (1400 * NS_PER_MS)

static const struct {
	const char *name;
	enum symptom_weight weight;
} symptom_table[] = {
#define SYMPTOM_TABLE(id, name, weight) {name, WEIGHT_##weight},
	SYMPTOMS(SYMPTOM_TABLE)
#undef SYMPTOM_TABLE
};

const char *symptom_name(enum symptom s)
{
	return symptom_table[s].name;
}

enum symptom_weight symptom_weight(enum symptom s)
{
	return symptom_table[s].weight;
}

/* ---- rows ---- */

/* False: there is no such row, and it belongs at `*out_index`. */
static bool health_find(const struct health *h, enum symptom s, const char *subject,
			size_t *out_index)
{
	size_t low = 0, high = h->n_rows;

	while (low < high) {
		size_t mid = low + (high - low) / 2;
		const struct symptom_row *row = &h->rows[mid];
		int order = row->symptom == s ? strcmp(row->subject, subject)
					      : (int)row->symptom - (int)s;

		if (order == 0) {
			*out_index = mid;
			return true;
		}
		if (order < 0)
			low = mid + 1;
		else
			high = mid;
	}
	*out_index = low;
	return false;
}

static struct symptom_row *health_row(struct health *h, enum symptom s,
				      const char *subject)
{
	size_t i;

	if (!health_find(h, s, subject, &i)) {
		(void)GROW(h->rows, h->n_rows);
		memmove(&h->rows[i + 1], &h->rows[i],
			(h->n_rows - 1 - i) * sizeof(*h->rows));
		h->rows[i] = (struct symptom_row){.symptom = s,
						  .subject = xstrdup(subject)};
	}
	return &h->rows[i];
}

const struct ids *health_ids(const struct health *h, enum symptom s, const char *subject)
{
	static const struct ids none;
	size_t i;

	return health_find(h, s, subject, &i) ? &h->rows[i].ids : &none;
}

bool health_has(const struct health *h, enum symptom s)
{
	size_t i;

	for ((void)health_find(h, s, "", &i); i < h->n_rows && h->rows[i].symptom == s;
	     i++)
		if (h->rows[i].ids.len)
			return true;
	return false;
}

void health_note(struct health *h, enum symptom s, const char *subject, int32_t id,
		 const char *error)
{
	struct symptom_row *row = health_row(h, s, subject);

	ids_add_once(&row->ids, id);
	if (!row->error)
		row->error = xstrdup_or_null(error);
}

void health_release(struct health *h)
{
	for (size_t i = 0; i < h->n_rows; i++) {
		free(h->rows[i].subject);
		free(h->rows[i].error);
		ids_release(&h->rows[i].ids);
		ids_release(&h->rows[i].episodes);
	}
	free(h->rows);
	free(h->episodes);
	text_list_release(&h->errors);
	*h = (struct health){0};
}

/* ---- episodes ---- */

static void health_end_episodes(struct health *h, struct symptom_row *row,
				const struct event *ev)
{
	size_t kept = 0;

	for (size_t i = 0; i < row->ids.len; i++) {
		struct episode *x = &h->episodes[row->episodes.id[i]];

		if (ids_has(&ev->ids, x->id)) {
			row->ids.id[kept] = x->id;
			row->episodes.id[kept++] = row->episodes.id[i];
			continue;
		}
		x->is_open = false;
		x->to_ns = ev->at_ns - ev->unsure_ns / 2;
		x->bar_ns += ev->unsure_ns / 2;
	}
	row->ids.len = row->episodes.len = kept;
}

static void health_begin_episodes(struct health *h, struct symptom_row *row,
				  const struct event *ev)
{
	if (ev->text)
		text_list_add(&h->errors, ev->text);
	for (size_t i = 0; i < ev->ids.len; i++) {
		if (ids_has(&row->ids, ev->ids.id[i]))
			continue;
		ids_add(&row->ids, ev->ids.id[i]);
		ids_add(&row->episodes, (int32_t)h->len);
		*GROW(h->episodes, h->len) = (struct episode){
			.symptom = row->symptom,
			.subject = row->subject,
			.error = ev->text ? h->errors.items[h->errors.len - 1] : "",
			.id = ev->ids.id[i],
			.from_ns = ev->at_ns - ev->unsure_ns / 2,
			.bar_ns = ev->unsure_ns / 2,
			.is_open = true,
			.was_at_start = ev->up};
	}
}

void health_apply(struct health *h, const struct event *ev)
{
	for (enum symptom s = 0; ev->name && s < SYMPTOM_COUNT; s++)
		if (strcmp(ev->name, symptom_name(s)) == 0) {
			struct symptom_row *row = health_row(h, s,
							     ev->topic ? ev->topic : "");

			health_end_episodes(h, row, ev);
			health_begin_episodes(h, row, ev);
		}
}

int64_t episode_ns(const struct episode *x, int64_t now_ns)
{
	int64_t to_ns = x->is_open ? now_ns : x->to_ns;

	return to_ns > x->from_ns ? to_ns - x->from_ns : 0;
}

bool episode_is_trouble(const struct episode *x)
{
	return !x->was_at_start && symptom_weight(x->symptom) != WEIGHT_NOTE;
}

int64_t health_calm_since(const struct health *h)
{
	int64_t since_ns = NEVER;

	for (size_t i = 0; i < h->len; i++) {
		const struct episode *x = &h->episodes[i];
		int64_t to_ns = x->is_open ? INT64_MAX : x->to_ns;

		if (episode_is_trouble(x) && to_ns > since_ns)
			since_ns = to_ns;
	}
	return since_ns;
}

int64_t health_troubled_since(const struct health *h)
{
	int64_t since_ns = INT64_MAX;

	for (size_t i = 0; i < h->len; i++)
		if (episode_is_trouble(&h->episodes[i]))
			since_ns = ns_min(since_ns, h->episodes[i].from_ns);
	return since_ns;
}

int64_t health_out_since(const struct health *h)
{
	int64_t since_ns = INT64_MAX;

	for (size_t i = 0; i < h->len; i++) {
		const struct episode *x = &h->episodes[i];

		if (x->is_open && episode_is_trouble(x) &&
		    symptom_weight(x->symptom) == WEIGHT_OUTAGE && x->from_ns < since_ns)
			since_ns = x->from_ns;
	}
	return since_ns;
}

struct turnover health_turnover(const struct health *h)
{
	struct ids first = {0}, known = {0}, all = {0}, returned = {0};
	struct turnover t = {0};

	for (size_t i = 0; i < h->len; i++) {
		const struct episode *x = &h->episodes[i];

		if (x->symptom != SYMPTOM_RUNNING && x->symptom != SYMPTOM_DOWN)
			continue;
		if (x->was_at_start)
			ids_add_once(&known, x->id);
		if (x->was_at_start || x->symptom == SYMPTOM_RUNNING)
			ids_add_once(&all, x->id);
		if (x->symptom == SYMPTOM_RUNNING && x->was_at_start)
			ids_add_once(&first, x->id);
		if (x->symptom == SYMPTOM_DOWN && !x->is_open &&
		    episode_ns(x, 0) >= RESTART_LEAST_NS)
			ids_add_once(&returned, x->id);
	}
	for (size_t i = 0; i < first.len; i++)
		if (ids_has(health_ids(h, SYMPTOM_REMOVED, ""), first.id[i]))
			t.removed++;
		else
			t.restarted += ids_has(&returned, first.id[i]);
	t.at_start = first.len;
	t.joined = all.len - known.len;
	ids_release(&known);
	ids_release(&first);
	ids_release(&all);
	ids_release(&returned);
	return t;
}

/* ---- in a scenario ---- */

const struct params *plan_health(const struct plan *p)
{
	const struct expect_plan *x = plan_expectation(p, EXPECT_OF_HEALTH);

	return x ? &x->params : NULL;
}

int64_t health_limit_ns(const struct params *healthy)
{
	return params_num(healthy, "outage", 10 * NS_PER_S);
}

/* Consumers commit every 5 s by default, which must fit a third of it. */
int64_t health_before_ns(const struct params *healthy)
{
	return healthy ? params_num(healthy, "before", 20 * NS_PER_S) : 0;
}

bool plan_says_leaving(const struct plan *p, int32_t broker)
{
	const struct params *healthy = plan_health(p);
	const char *text = healthy ? params_text(healthy, "leaving", "") : "";
	SCOPED(ids_release) struct ids leaving = {0};

	return ids_from_text(text, strlen(text), 0, &leaving) &&
	       ids_has(&leaving, broker);
}

bool action_is_maintenance(const struct action_plan *a)
{
	return strcmp(a->kind, "maintenance") == 0;
}

static bool action_is_not_maintenance(const struct action_plan *a)
{
	return !action_is_maintenance(a);
}

bool plan_only_watches(const struct plan *p)
{
	return p->external.servers && !plan_first_action(p, action_is_not_maintenance);
}

bool plan_awaits_change(const struct plan *p)
{
	const struct params *healthy = plan_health(p);

	return healthy && params_num(healthy, "changes", 1) &&
	       plan_first_action(p, action_is_maintenance);
}

char *plan_commit_group(const struct plan *p)
{
	return xasprintf("%shealth", p->prefix ? p->prefix : "kchaos-");
}

struct topic_plan *plan_canary(const struct plan *p)
{
	for (size_t i = 0; i < p->n_topics; i++)
		if (p->topics[i].is_canary)
			return &p->topics[i];
	return NULL;
}

#include "application/arrival/places.h"

#include "base/mem.h"
#include "model/plan/path.h"
#include "model/run/client_habits.h"

#define PLACE_READ_NS (30 * NS_PER_S)

void sent_requests_release(struct sent_requests *s)
{
	free(s->at);
	assigned_ids_release(&s->assigned);
	id_aliases_free(s->aliases);
	*s = (struct sent_requests){0};
}

static bool place_names_agree(const char *a, const char *b)
{
	return strcmp(a ? a : "", b ? b : "") == 0;
}

static bool stages_are_same(const struct stage_plan *a, const struct stage_plan *b)
{
	return a->kind == b->kind && place_names_agree(a->target, b->target) &&
	       place_names_agree(a->service, b->service) &&
	       place_names_agree(a->database, b->database);
}

static struct place *place_new(const struct places *all, const struct stage_plan *plan)
{
	struct place *p = xcalloc(1, sizeof(*p));

	p->plan = stage_plan_copy(plan);
	stage_reader_init(&p->reader, all->context, &p->plan, &all->requests->series,
			  all->requests->len);
	p->reader.assigned = &all->requests->assigned;
	p->reader.aliases = all->requests->aliases;
	return p;
}

static void place_free(struct place *p)
{
	stage_reader_release(&p->reader);
	stage_plan_release(&p->plan);
	free(p);
}

void places_add(struct places *all, const struct stage_plan *plan)
{
	for (size_t i = 0; i < all->len; i++)
		if (stages_are_same(&all->at[i]->plan, plan))
			return;
	if (all->len < ARRAY_LEN(all->at))
		all->at[all->len++] = place_new(all, plan);
}

void places_add_topics(struct places *all, const struct watched *w,
		       const struct workload_plan *except)
{
	for (size_t i = 0; w && i < w->n_topics; i++) {
		const struct watched_topic *t = &w->topics[i];
		struct stage_plan plan = {
			.kind = STAGE_TOPIC, .target = t->name, .times = 1};
		bool is_wanted = false;

		for (size_t p = 0; p < t->n_partitions; p++)
			is_wanted |= t->partitions[p].end > 0;
		for (size_t k = 0; except && k < except->n_arrives; k++)
			is_wanted &= !stages_are_same(&except->arrives[k], &plan);
		if (is_wanted && !topic_is_of_framework(t->name))
			places_add(all, &plan);
	}
}

enum table_search { TABLES_WITH_IDS, TABLES_WITH_ALIASES, TABLES_PASSED };

static int places_search_tables(struct places *all, const char *service,
				enum table_search search, struct err *e)
{
	struct stage_plan plan = {.kind = STAGE_TABLE,
				  .service = xstrdup(service),
				  .has_aliases = search == TABLES_WITH_ALIASES,
				  .times = 1};
	struct place *whole = place_new(all, &plan);
	int rc;

	whole->reader.seeks_passing = search == TABLES_PASSED;
	rc = stage_read(&whole->reader, PLACE_READ_NS, e);
	for (size_t i = 0; i < whole->reader.tables.len; i++) {
		plan.database = whole->reader.tables.items[i];
		plan.target = strchr(plan.database, '\t');
		if (!plan.target)
			continue;
		*plan.target++ = '\0';
		places_add(all, &plan);
	}
	place_free(whole);
	free(plan.service);
	return rc;
}

int places_add_tables(struct places *all, const char *service, struct err *e)
{
	return places_search_tables(all, service, TABLES_WITH_IDS, e);
}

void places_add_passed_tables(struct places *all, const char *service)
{
	if (!all->requests->assigned.len)
		(void)places_search_tables(all, service, TABLES_PASSED, &(struct err){0});
}

void places_add_aliased_tables(struct places *all, const char *service)
{
	if (all->requests->aliases && id_aliases_unique(all->requests->aliases)->len)
		(void)places_search_tables(all, service, TABLES_WITH_ALIASES,
					   &(struct err){0});
}

uint64_t place_read(struct place *p)
{
	uint64_t n = 0;

	p->failure = (struct err){0};
	(void)stage_read(&p->reader, PLACE_READ_NS, &p->failure);
	for (size_t seq = 0; seq < p->reader.n_seqs; seq++)
		n += p->reader.counts[seq];
	return n;
}

/* Topics come first, so that an outbox has deleted the ids that they have. */
uint64_t places_read(struct places *all)
{
	uint64_t n = 0;

	for (size_t i = 0; i < all->len; i++)
		n += all->at[i]->plan.kind == STAGE_TOPIC ? place_read(all->at[i]) : 0;
	for (size_t i = 0; i < all->len; i++)
		n += all->at[i]->plan.kind != STAGE_TOPIC ? place_read(all->at[i]) : 0;
	return n;
}

size_t place_count_ids(const struct place *p)
{
	size_t n = 0;

	for (size_t seq = 0; seq < p->reader.n_seqs; seq++)
		n += p->reader.counts[seq] > 0;
	return n;
}

void places_release(struct places *all)
{
	while (all->len)
		place_free(all->at[--all->len]);
}

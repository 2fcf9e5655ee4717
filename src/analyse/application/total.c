#include "analyse/application/total.h"

#include "analyse/application/arrivals.h"
#include "analyse/capture/captured_clients.h"

enum stage_place { STAGE_ON_THE_WAY = 1, STAGE_LAST = 2 };

/* Where the topic is a stage of ids: enum stage_place; 0: nowhere. */
static unsigned topic_stage_places(const struct plan *plan, const char *topic)
{
	unsigned places = 0;

	for (size_t i = 0; i < plan->n_workloads; i++) {
		const struct workload_plan *w = &plan->workloads[i];

		for (size_t s = 0; s < w->n_arrives; s++)
			if (w->arrives[s].kind == STAGE_TOPIC &&
			    strcmp(w->arrives[s].target, topic) == 0)
				places |= s + 1 < w->n_arrives ? STAGE_ON_THE_WAY
							       : STAGE_LAST;
	}
	return places;
}

static uint64_t client_damage_at_stages(const struct findings *f,
					const struct captured_client *c,
					enum damage_kind kind, unsigned places)
{
	uint64_t records = 0;

	for (size_t i = 0; !c->is_own && i < c->n_damages; i++)
		if (c->damages[i].damage.kind == kind &&
		    topic_stage_places(&f->run->header.plan, c->damages[i].topic) &
			    places)
			records += c->damages[i].damage.records;
	return records;
}

uint64_t client_duplicates_on_the_way(const struct findings *f,
				      const struct captured_client *c)
{
	return client_damage_at_stages(f, c, DAMAGE_DUPLICATED, STAGE_ON_THE_WAY);
}

uint64_t capture_lasting_duplicates(const struct findings *f)
{
	uint64_t records = f->capture->total.duplicated;

	for (size_t i = 0; i < f->capture->n_clients; i++)
		records -= client_duplicates_on_the_way(f, &f->capture->clients[i]);
	return records;
}

/* In a topic in which ids are followed, a record and an id are taken for the same thing. */
static uint64_t capture_beyond_ids(const struct findings *f, enum damage_kind kind,
				   uint64_t ids)
{
	bool is_lost = kind == DAMAGE_LOST;
	uint64_t all = is_lost ? f->capture->total.lost : capture_lasting_duplicates(f);
	uint64_t both = 0;

	for (size_t i = 0; i < f->capture->n_clients; i++)
		both += client_damage_at_stages(f, &f->capture->clients[i], kind,
						is_lost ? STAGE_ON_THE_WAY | STAGE_LAST
							: STAGE_LAST);
	both = both < ids ? both : ids;
	return all > both ? all - both : 0;
}

static uint64_t total_of_workload(const struct findings *f, enum damage_kind kind,
				  const char *name, size_t workload,
				  const struct tally *t)
{
	if (name && strcmp(name, f->run->header.plan.workloads[workload].name) != 0)
		return 0;
	return kind == DAMAGE_LOST ? t->lost : t->duplicated;
}

uint64_t findings_total(const struct findings *f, enum damage_kind kind,
			const char *workload)
{
	uint64_t own = 0, ids = 0;

	for (size_t i = 0; i < f->n_reconciliations; i++)
		own += total_of_workload(f, kind, workload,
					 f->reconciliations[i].workload,
					 &f->reconciliations[i].tally);
	for (size_t i = 0; i < f->n_arrivals; i++)
		ids += total_of_workload(f, kind, workload, f->arrivals[i].workload,
					 &f->arrivals[i].tally);
	return own + ids +
	       (f->capture && !workload ? capture_beyond_ids(f, kind, ids) : 0);
}

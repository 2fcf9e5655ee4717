/* captured.c - the records of captured clients, as a source of `lost` and `duplicated`. */
#include "analyse/application.h"
#include "analyse/arrivals.h"
#include "expect/count_source.h"

static struct message captured_count_text(enum counted what,
					  const struct client_records *all, bool is_open)
{
	if (what == COUNTED_LOST)
		return is_open && !all->lost
			       ? MESSAGE(CAPTURED_COUNT_OPEN,
					 MESSAGE_PLAIN(CAPTURED_LOST_OPEN))
			       : MESSAGE(CAPTURED_LOST_OF, message_number(all->lost),
					 message_number(all->acknowledged));
	return is_open && !all->duplicated
		       ? MESSAGE(CAPTURED_COUNT_OPEN, MESSAGE_PLAIN(CAPTURED_TWICE_OPEN))
		       : MESSAGE(CAPTURED_TWICE_OF, message_number(all->duplicated),
				 message_number(all->sent));
}

/* Duplicates of ids count at the last stage only. */
static bool topic_counts_ids(const struct workload_plan *w, const char *topic,
			     enum client_damage_kind kind)
{
	for (size_t i = kind == DAMAGE_LOST ? 0 : w->n_arrives - 1; i < w->n_arrives; i++)
		if (w->arrives[i].kind == STAGE_TOPIC &&
		    strcmp(w->arrives[i].target, topic) == 0)
			return true;
	return false;
}

static uint64_t client_count_with_ids(const struct findings *f,
				      const struct captured_client *c,
				      enum client_damage_kind kind)
{
	uint64_t records = 0;

	for (size_t i = 0; !c->is_own && i < c->n_damages; i++) {
		bool has_ids = false;

		for (size_t k = 0; k < f->n_arrivals; k++)
			has_ids = has_ids ||
				  topic_counts_ids(
					  &f->run->header.plan
						   .workloads[f->arrivals[k].workload],
					  c->damages[i].topic, kind);
		records += has_ids && c->damages[i].kind == kind ? c->damages[i].records
								 : 0;
	}
	return records;
}

/* In a topic in which ids are followed, a record and an id are taken for the same thing. */
static uint64_t captured_count_without_ids(const struct findings *f, enum counted what,
					   uint64_t all)
{
	uint64_t records = 0, ids = 0, both;

	for (size_t i = 0; i < f->capture->n_clients; i++)
		records += client_count_with_ids(
			f, &f->capture->clients[i],
			what == COUNTED_LOST ? DAMAGE_LOST : DAMAGE_DUPLICATED);
	for (size_t i = 0; i < f->n_arrivals; i++)
		ids += what == COUNTED_LOST ? f->arrivals[i].lost
					    : f->arrivals[i].duplicated;
	both = records < ids ? records : ids;
	return all > both ? all - both : 0;
}

/* A complete capture without a write has nothing to add. */
struct count_part count_captured(const struct evaluation *j, enum counted what,
				 const char *workload)
{
	const struct capture_findings *c = j->f->capture;
	const struct message *doubt;
	struct count_part part = {0};
	struct client_records total;

	if (!c || workload)
		return part;
	doubt = what == COUNTED_LOST ? &c->lost_doubt : &c->duplicated_doubt;
	if (!c->total.sent && !doubt->en)
		return part;
	total = c->total;
	for (size_t i = 0; i < c->n_clients; i++)
		total.duplicated -= client_duplicates_on_the_way(j->f, &c->clients[i]);
	part.applies = true;
	part.value = captured_count_without_ids(
		j->f, what, what == COUNTED_LOST ? total.lost : total.duplicated);
	part.observed = captured_count_text(what, &total, doubt->en != NULL);
	if (doubt->en)
		part.caveat = caveat_new(CODE_NOT_CAPTURED, message_copy(doubt));
	else if (what == COUNTED_LOST && !c->total.acknowledged)
		part.caveat = caveat_new(CODE_NO_DEMAND,
					 MESSAGE_PLAIN(NONE_ACKNOWLEDGED));
	return part;
}

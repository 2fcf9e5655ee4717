/* captured.c - the records of captured clients, as a source of `lost` and `duplicated`. */
#include "analyse/application.h"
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
	part.value = what == COUNTED_LOST ? total.lost : total.duplicated;
	part.observed = captured_count_text(what, &total, doubt->en != NULL);
	if (doubt->en)
		part.caveat = caveat_new(CODE_NOT_CAPTURED, message_copy(doubt));
	else if (what == COUNTED_LOST && !c->total.acknowledged)
		part.caveat = caveat_new(CODE_NO_DEMAND,
					 MESSAGE_PLAIN(NONE_ACKNOWLEDGED));
	return part;
}

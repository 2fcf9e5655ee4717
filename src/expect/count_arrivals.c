/* count_arrivals.c - `lost` and `duplicated` of the ids that requests carry (analyse/arrivals.h). */
#include "analyse/arrivals.h"
#include "expect/count_source.h"

static struct message arrival_count_text(const struct arrival_finding *a,
					 enum counted what, const char *name)
{
	if (what == COUNTED_LOST)
		return MESSAGE(ARRIVAL_LOST_OF, message_number(a->lost),
			       message_number(a->accepted), message_text(name));
	return MESSAGE(ARRIVAL_DUPLICATED_OF, message_number(a->duplicated),
		       message_number(a->accepted + a->refused + a->unknown),
		       message_text(name));
}

struct count_part count_arrivals(const struct evaluation *j, enum counted what,
				 const char *workload)
{
	struct count_part part = {0};

	for (size_t i = 0; i < j->f->n_arrivals; i++) {
		const struct arrival_finding *a = &j->f->arrivals[i];
		const char *name = j->plan->workloads[a->workload].name;

		if (workload && strcmp(workload, name) != 0)
			continue;
		part.applies = true;
		part.value += what == COUNTED_LOST ? a->lost : a->duplicated;
		message_append(&part.observed, "; ", arrival_count_text(a, what, name));
		if (a->doubt.en && !part.caveat)
			part.caveat = caveat_new(a->doubt_code, message_copy(&a->doubt));
	}
	return part;
}

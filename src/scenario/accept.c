/* accept.c - the findings that a team knows about. */
#include "scenario/build.h"

#include "base/mem.h"

void read_accepted(struct build *b, const struct ynode *list)
{
	yaml_foreach (e, ynode_is_list(list) ? list : NULL) {
		struct params p = {0};

		if (read_fields(b, e->value, accept_fields, NULL, "an item of 'accept'",
				&p))
			*GROW(b->plan->accepted,
			      b->plan->n_accepted) = (struct accepted_finding){
				xstrdup(params_text(&p, "finding", "")),
				xstrdup(params_text(&p, "service", "")),
				xstrdup_or_null(params_text(&p, "reason", NULL))};
		params_release(&p);
	}
}

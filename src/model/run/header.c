#include "model/run/header.h"

#include <stdlib.h>

void run_header_release(struct run_header *h)
{
	free(h->kchaos);
	free(h->build);
	free(h->language);
	plan_release(&h->plan);
	topology_release(&h->topology);
	replacement_release(&h->replacement);
	review_release(&h->review);
	params_release(&h->environment);
	params_release(&h->client_defaults);
	*h = (struct run_header){0};
}

bool run_has_started_nodes(const struct run_header *h)
{
	return !topology_is_external(&h->topology) &&
	       !params_text(&h->environment, "adopted", NULL);
}

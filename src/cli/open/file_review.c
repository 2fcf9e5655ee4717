#include "cli/open/file_review.h"

#include "compose/nodes/load.h"
#include "compose/service.h"
#include "runner/review/review.h"

static bool compose_has_ports_of(const struct compose *c, const struct compose *written)
{
	for (const struct service *s = written->services;
	     s < written->services + written->n_services; s++)
		for (size_t i = 0; i < s->spec.n_ports; i++)
			if (s->spec.ports[i].host_port &&
			    !compose_has_host_port(c, s->spec.ports[i].host_port))
				return false;
	return true;
}

void opened_review(struct opened *o, const struct plan *plan, struct compose_opts opts,
		   struct diags *d)
{
	if (plan->replace.nodes || plan->hosts.len)
		return;
	opts.image = nullptr;

	struct compose *written = compose_load(plan->compose, &opts, nullptr);

	if (!written)
		return;
	o->review = review_cluster(written, plan, &o->risks);
	o->has_moved_ports = !compose_has_ports_of(o->compose, written);
	compose_free(written);
	if (review_count(&o->review, LEVEL_FATAL))
		diags_add_all(d, &o->risks, nullptr);
}

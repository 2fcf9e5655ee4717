#include "runner/analyse/findings/findings.h"

#include "base/mem.h"

#define DAMAGED_GAP_NS (2 * NS_PER_S)
/* In a long run, the gap is this part of it, which limits the entries. */
enum { DAMAGED_PARTS = 100 };

static bool phase_begins_between(const struct findings *f, int64_t a_ns, int64_t b_ns)
{
	for (size_t i = 0; f->phases && i < f->run->header.plan.n_phases; i++)
		if (f->phases[i].begun &&
		    (a_ns < f->phases[i].begin_ns) != (b_ns < f->phases[i].begin_ns))
			return true;
	return false;
}

void damaged_add(struct damaged_list *all, const struct findings *f,
		 struct damaged_records more)
{
	int64_t gap_ns = ns_max(DAMAGED_GAP_NS,
				(f->end_ns - f->begin_ns) / DAMAGED_PARTS);

	if (more.when.from_ns == NEVER)
		more.when = (struct span){f->begin_ns, f->end_ns};
	for (size_t i = all->len; i-- > 0;) {
		struct damaged_records *d = &all->at[i];

		if (d->workload != more.workload ||
		    more.when.from_ns - gap_ns > d->when.to_ns ||
		    more.when.to_ns + gap_ns < d->when.from_ns || d->kind != more.kind ||
		    phase_begins_between(f, d->when.from_ns, more.when.from_ns))
			continue;
		d->count += more.count;
		d->when = (struct span){ns_min(d->when.from_ns, more.when.from_ns),
					ns_max(d->when.to_ns, more.when.to_ns)};
		return;
	}
	*GROW(all->at, all->len) = more;
}

void findings_add_damaged(struct findings *f, enum anomaly kind, struct record_ref record,
			  int64_t at_ns)
{
	damaged_add(&f->damaged, f,
		    (struct damaged_records){
			    kind, record.workload, 1, {at_ns, at_ns}, record});
}

/* disks.c - what was measured after the last phase: speed of the read-back, disk space, comparison of replicas. */
#include "base/mem.h"
#include "runner/analyse/cluster/steps.h"

void find_disks(struct findings *f)
{
	const struct description *last;

	if (!f->run->n_snapshots)
		return;
	last = &f->run->snapshots[f->run->n_snapshots - 1];
	for (size_t i = 0; i < last->n_nodes; i++)
		if (last->nodes[i].is_broker)
			*GROW(f->disks, f->n_disks) = (struct disk_finding){
				last->nodes[i].id, last->nodes[i].bytes};
}

static bool event_is_run_state(const struct event *ev, const char *text)
{
	return ev->kind == EVENT_RUN && ev->text && strcmp(ev->text, text) == 0;
}

void find_read_back(struct findings *f)
{
	const struct timeline *t = &f->run->timeline;
	int64_t begin = NEVER;

	f->read_back_ns = -1;
	for (size_t i = 0; i < t->len; i++) {
		const struct event *ev = &t->at[i];

		if (event_is_run_state(ev, "drained"))
			begin = ev->at_ns;
		if (ev->kind == EVENT_SETTLED && ev->read > 0)
			f->read_back += (uint64_t)ev->read;
		if (begin != NEVER && (event_is_run_state(ev, "settled") ||
				       event_is_run_state(ev, "not settled")))
			f->read_back_ns = ev->at_ns - begin;
	}
}

void find_replicas(struct findings *f)
{
	const struct timeline *t = &f->run->timeline;
	struct replicas_finding *r = &f->replicas;

	for (size_t i = 0; i < t->len; i++) {
		const struct event *ev = &t->at[i];

		if (ev->kind != EVENT_REPLICA)
			continue;
		*GROW(r->all, r->len) = ev;
		if (!ev->complete)
			r->unread++;
		else if (ev->up)
			r->same++;
		else
			r->differ++;
	}
}

#include "runner/analyse/common/active_faults.h"

enum { FAULTS_LISTED = 4 };

/* "delay kafka2 at +8.00 s". */
static struct message active_fault_text(const struct findings *f,
					const struct action_finding *a)
{
	struct message what = message_text(a->kind);

	for (size_t i = 0; i < a->nodes.len; i++) {
		const char *name = topology_name(&f->run->header.topology,
						 a->nodes.id[i]);

		if (name)
			message_append(&what, i ? "+" : " ", message_text(name));
	}
	return MESSAGE(FAULT_AT, what, message_at(a->requested_ns - f->begin_ns));
}

struct message active_faults_text(const struct findings *f,
				  const struct observation_list *faults)
{
	struct message list = MESSAGE_NONE;

	for (size_t i = 0; i < faults->len && i < FAULTS_LISTED; i++)
		message_append(
			&list, ", ",
			active_fault_text(
				f, &f->actions[faults->at[faults->len - 1 - i].action]));
	if (faults->len > FAULTS_LISTED)
		list = MESSAGE(STORY_MORE, list, faults->len - FAULTS_LISTED);
	return faults->len ? MESSAGE(ACTIVE_FAULTS, list) : list;
}

struct message active_faults_within(const struct findings *f, struct span within)
{
	struct observations all = {0}, some = {0};
	struct message text;

	observations_find_faults(&all, f);
	observations_copy_within(&some, &all, within);
	text = active_faults_text(f, &some.of[SEEN_FAULT]);
	observations_release_copy(&some);
	observations_release(&all);
	return text;
}

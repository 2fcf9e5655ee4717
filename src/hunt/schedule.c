#include "hunt/schedule.h"

#define RECOVERY_USUAL_NS   (5 * NS_PER_S)
#define RECOVERY_RESTART_NS (12 * NS_PER_S)

void hunt_space_release(struct hunt_space *space)
{
	for (size_t i = 0; i < space->len; i++) {
		free(space->aims[i].target);
		free(space->aims[i].action);
		free(space->aims[i].keys);
		free(space->aims[i].separation);
	}
	space->len = 0;
}

bool hunt_failure_is_recovery(const struct hunt_failure *failure)
{
	return strcmp(failure->name, FAILURE_RECOVERY) == 0;
}

int64_t episode_length_ns(const struct hunt_episode *e)
{
	int64_t at_ns = 0, end_ns = 0;

	for (size_t i = 0; i < e->len; i++) {
		at_ns += e->faults[i].wait_ns;
		end_ns = ns_max(end_ns, at_ns + e->faults[i].for_ns);
	}
	return end_ns;
}

unsigned episode_flags(const struct hunt_space *space, const struct hunt_episode *e)
{
	unsigned flags = 0;

	for (size_t i = 0; i < e->len; i++)
		flags |= space->aims[e->faults[i].aim].flags;
	return flags;
}

int64_t episode_cost_ns(const struct hunt_space *space, const struct hunt_episode *e)
{
	return episode_length_ns(e) + (episode_flags(space, e) & AIM_ENDS
					       ? RECOVERY_RESTART_NS
					       : RECOVERY_USUAL_NS);
}

int64_t schedule_cost_ns(const struct hunt_space *space, const struct hunt_schedule *s)
{
	int64_t ns = hunt_failure_is_recovery(&s->failure) ? space->recovery_ns : 0;

	for (size_t i = 0; i < s->len; i++)
		ns += episode_cost_ns(space, &s->episodes[i]);
	return ns;
}

size_t schedule_count_faults(const struct hunt_schedule *s)
{
	size_t n = 0;

	for (size_t i = 0; i < s->len; i++)
		n += s->episodes[i].len;
	return n;
}

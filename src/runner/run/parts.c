#include "runner/run/parts.h"

#include "base/mem.h"
#include "runner/run/running.h"

/* The place of a part that is not linked stays empty. */
static struct run_part parts[PART_PLACES];

void run_part_register(enum part_place place, const struct run_part *part)
{
	parts[place] = *part;
}

void parts_open(struct running_scenario *r)
{
	for (size_t i = 0; i < PART_PLACES; i++)
		if (parts[i].state_size)
			r->part_states[i] = xcalloc(1, parts[i].state_size);
}

void parts_close(struct running_scenario *r)
{
	for (size_t i = 0; i < PART_PLACES; i++)
		free(r->part_states[i]);
}

int parts_at(struct running_scenario *r, enum run_moment moment, struct err *e)
{
	for (size_t i = 0; i < PART_PLACES; i++)
		if (r->part_states[i] && parts[i].at(r, moment, e) < 0)
			return -1;
	return 0;
}

void parts_tell(struct running_scenario *r, enum run_moment moment)
{
	struct err none = {};

	(void)parts_at(r, moment, &none);
}

enum wait_state parts_look(struct running_scenario *r, struct run_wait *w)
{
	enum wait_state state = WAIT_GOES_ON;

	for (size_t i = 0; i < PART_PLACES && state != WAIT_IS_OVER; i++) {
		enum wait_state found = parts[i].look ? parts[i].look(r, w)
						      : WAIT_GOES_ON;

		if (found != WAIT_GOES_ON)
			state = found;
	}
	return state;
}

int parts_before_action(struct running_scenario *r, const struct action_plan *a,
			struct action_ctx *ctx, struct err *e)
{
	for (size_t i = 0; i < PART_PLACES; i++)
		if (parts[i].before_action && parts[i].before_action(r, a, ctx, e) < 0)
			return -1;
	return 0;
}

void parts_after_action(struct running_scenario *r, const struct action_plan *a)
{
	for (size_t i = 0; i < PART_PLACES; i++)
		if (parts[i].after_action)
			parts[i].after_action(r, a);
}

struct live_traffic parts_traffic(void *arg)
{
	for (size_t i = 0; i < PART_PLACES; i++)
		if (parts[i].traffic)
			return parts[i].traffic(arg);
	return (struct live_traffic){};
}

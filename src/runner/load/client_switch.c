#include "runner/load/client_switch.h"

static const int64_t LOOK_AGAIN_NS = 2 * NS_PER_MS;

void client_switch_set(struct client_switch *s, enum client_state want)
{
	atomic_store(&s->is_refused, false);
	atomic_store(&s->wanted, (int)want);
}

enum client_state client_switch_wanted(const struct client_switch *s)
{
	return (enum client_state)atomic_load(&s->wanted);
}

enum client_state client_switch_state(const struct client_switch *s)
{
	return (enum client_state)atomic_load(&s->state);
}

void client_switch_confirm(struct client_switch *s, enum client_state state,
			   int64_t at_ns, const char *text)
{
	s->at_ns = at_ns;
	(void)snprintf(s->text, sizeof(s->text), "%s", text); /* cut if need be */
	atomic_store(&s->state, (int)state);
}

void client_switch_refuse(struct client_switch *s, const struct err *why)
{
	s->why = *why;
	atomic_store(&s->is_refused, true); /* first: see client_switch_await() */
	atomic_store(&s->wanted, atomic_load(&s->state));
}

int client_switch_await(struct client_switch *s, const struct clock *clock,
			int64_t until_ns, struct err *e)
{
	while (client_switch_state(s) != client_switch_wanted(s)) {
		if (clock_now(clock) >= until_ns)
			return err_set(e, CODE_NO_LOAD, "the client does not react");
		clock_sleep_until(clock, clock_now(clock) + LOOK_AGAIN_NS);
	}
	if (!atomic_load(&s->is_refused))
		return 0;
	*e = s->why;
	return -1;
}

/* When a cluster has done what it can about a fault. */
#include "runner/selector/condition.h"
#include "unit.h"

#define LED .controller = 1, .can_elect = true, .any_broker_responds = true

static const struct {
	const char *about;
	struct condition_state state;
	struct condition_partition partition;
	enum failover_stage wanted;
} cases[] = {
	{"a healthy cluster", {LED}, {.has_leader = true}, FAILOVER_IS_OVER},
	{"a dead broker is still in the ISR",
	 {LED},
	 {.has_leader = true, .silent_in_sync = 1},
	 FAILOVER_GOES_ON},
	{"the last one stays there",
	 {LED},
	 {.silent_in_sync = 1},
	 FAILOVER_LEFT_DEGRADED},
	{"too few replicas are left",
	 {LED},
	 {.has_leader = true, .is_below_min_isr = true},
	 FAILOVER_LEFT_DEGRADED},
	{"an election goes on",
	 {.controller = -1, .can_elect = true},
	 {.has_leader = true},
	 FAILOVER_GOES_ON},
	{"no election is possible",
	 {.controller = -1},
	 {.has_leader = true, .silent_in_sync = 2},
	 FAILOVER_LEFT_DEGRADED},
	{"the leader has yet to resign",
	 {.controller = -1, .is_leader_resigning = true},
	 {0},
	 FAILOVER_GOES_ON},
	{"no broker has answered since the fault",
	 {.controller = 1},
	 {.has_leader = true},
	 FAILOVER_GOES_ON},
	{"no broker is left",
	 {.controller = 1, .has_no_broker = true},
	 {.has_leader = true},
	 FAILOVER_LEFT_DEGRADED},
	{"a hidden quorum is not an absent one",
	 {.controller = -1, .is_quorum_hidden = true, .any_broker_responds = true},
	 {.has_leader = true, .silent_in_sync = 1},
	 FAILOVER_GOES_ON},
};

LOOP_TEST(a_state_is_passing_or_settled, ARRAY_LEN(cases))
{
	struct condition_partition partition = cases[_i].partition;
	struct condition_state state = cases[_i].state;

	state.partitions = &partition;
	state.n_partitions = 1;
	ck_assert_msg(condition_settling_in(&state) == cases[_i].wanted, "%s",
		      cases[_i].about);
}

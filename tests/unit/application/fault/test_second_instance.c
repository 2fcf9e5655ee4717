/* What is said when a service does not get to run twice. tests/live/application/deployment.sh starts real instances. */
#include "application/fault/second_instance.h"
#include "unit.h"

static const struct {
	struct instance_wait seen;
	const char *said;
} instance_waits[] = {
	{{}, nullptr},
	{{.has_second_ended = true}, "it ended by itself"},
	{{.has_own_group = true}, "it did not join the groups of the first"},
	{{.has_first_ended = true}, "the first one ended meanwhile"},
	{{.has_first_ended = true, .is_overdue = true}, "the first one ended meanwhile"},
	/* The first one may run on outside its group. */
	{{.is_overdue = true}, "its groups got no additional member"},
};

LOOP_TEST(the_second_instance_is_not_blamed_when_the_first_has_left,
	  ARRAY_LEN(instance_waits))
{
	ck_assert_pstr_eq(second_instance_failure(instance_waits[_i].seen),
			  instance_waits[_i].said);
}

/* Which brokers get the further replicas of a partition. */
#include "runner/admin/raise_replicas.h"

#include "unit.h"

/* Nodes 1 to 5, of which 4 is a controller only. */
static void assert_filled(const char *now, size_t least, const char *want)
{
	struct strbuf text = STRBUF_INIT;
	struct ids before = {0}, after = {0};
	struct topology t = {0};

	for (int32_t id = 1; id <= 5; id++)
		*topology_add(&t) = (struct node){
			.id = id, .roles = id == 4 ? ROLE_CONTROLLER : ROLE_BROKER};
	ck_assert(ids_from_text(now, strlen(now), 0, &before));
	replicas_fill_up(&before, &t, least, &after);
	ids_text(&after, &text);
	ck_assert_str_eq(strbuf_text(&text), want);
	strbuf_release(&text);
	ids_release(&before);
	ids_release(&after);
	topology_release(&t);
}

TEST(the_leader_stays_first_and_the_next_brokers_follow)
{
	assert_filled("1", 3, "1,2,3");
	assert_filled("3", 3, "3,5,1");
}

TEST(no_broker_gets_two_replicas)
{
	assert_filled("5,1", 3, "5,1,2");
	assert_filled("2", 9, "2,3,5,1");
}

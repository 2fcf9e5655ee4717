/* Which topics the observer reports. */
#include "base/mem.h"
#include "runner/observe/topic_reports.h"
#include "unit.h"

TEST(only_the_topics_of_probes_are_dropped)
{
	static const char *const names[] = {"kchaos-admin-a", "orders", "kchaos-admin-b",
					    "kchaos-admin"};
	struct topic_list list = {0};

	for (size_t i = 0; i < ARRAY_LEN(names); i++)
		*GROW(list.rows,
		      list.len) = (struct topic_row){.name = xstrdup(names[i])};
	topic_list_drop_probes(&list);
	ck_assert_uint_eq(list.len, 2);
	ck_assert_str_eq(list.rows[0].name, "orders");
	ck_assert_str_eq(list.rows[1].name, "kchaos-admin");
	topic_list_release(&list);
}

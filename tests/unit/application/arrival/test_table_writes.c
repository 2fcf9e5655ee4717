/* Which tables were written to, also across a restart of their server. */
#include "application/arrival/table_writes.h"
#include "model/plan/path.h"
#include "unit.h"

static void list_two(struct table_writes *w, const char *first, const char *second)
{
	struct text_list now = {0};

	text_list_add(&now, first);
	text_list_add(&now, second);
	table_writes_update(w, now);
}

TEST(a_write_stays_known_when_the_server_forgets_it)
{
	struct table_writes w = {0};

	list_two(&w, "d\tmigrations\t1\t", "d\tcache\t1\texpires");
	table_writes_begin(&w);
	list_two(&w, "d\tmigrations\t1\t", "d\ttotals\t5");
	list_two(&w, "garbled", "d\ttotals\t9");
	table_writes_update(&w, (struct text_list){0});
	ck_assert_uint_eq(w.written.len, 2);
	ck_assert_str_eq(w.written.items[0], "d\tcache\t1\texpires");
	ck_assert_str_eq(w.written.items[1], "d\ttotals\t9");
	table_writes_release(&w);
}

LOOP_TEST(only_a_fault_of_the_database_needs_a_listing, 2)
{
	char kinds[][16] = {"kill", "fail-database"};
	struct action_plan a = {.kind = kinds[_i]};
	struct phase_plan ph = {.actions = &a, .n_actions = 1};

	params_set(&a.params, "target", "db", 0);
	ck_assert(phase_may_restart(&ph, "db"));
	ck_assert_int_eq(phase_may_restart(&ph, "other"), _i);
	params_release(&a.params);
}

/* Effects on top of each other: what is left when one goes. */
#include "base/mem.h"
#include "fault_world.h"
#include "runner/fault/override_layer.h"
#include "unit.h"

static int64_t put_on(const char *thing, const char *before, const char *mine)
{
	struct override_layer o = {.thing = xstrdup(thing),
				   .before = xstrdup_or_null(before),
				   .mine = xstrdup(mine)};
	char *detail = override_layer_detail(&o);
	int64_t number = journal_add_undo(journal, UNDO_CONFIG, NULL, detail, &why);

	ck_assert_int_ge(number, 0);
	free(detail);
	override_layer_release(&o);
	return number;
}

/* What intent `number` leaves behind. */
static char *without(int64_t number)
{
	struct undo_entries pending;
	struct override_layer o = {0};
	char *value;

	journal_list(journal, UNDO_CONFIG, JOURNAL_ANY_NODE, &pending);
	for (size_t i = 0; i < pending.len; i++)
		if (pending.item[i].number == number)
			ck_assert(override_layer_parse(pending.item[i].detail, &o));
	ck_assert_ptr_nonnull(o.thing);
	value = override_layer_without(journal, UNDO_CONFIG, number, &o);
	override_layer_release(&o);
	undo_entries_release(&pending);
	return value;
}

static void check_left(int64_t number, const char *want)
{
	char *value = without(number);

	if (want)
		ck_assert_str_eq(value, want);
	else
		ck_assert_ptr_null(value);
	free(value);
}

static const struct override_layer shapes[] = {
	{(char[]){"t/k"}, (char[]){"1"}, (char[]){"2"}},
	{(char[]){"t/k"}, NULL, (char[]){"2"}},
	{(char[]){"t/k"}, (char[]){""}, (char[]){"-a=b c"}},
	{(char[]){""}, (char[]){"=x"}, NULL},
};

SUITE(.setup = fault_set_up, .teardown = fault_tear_down);

LOOP_TEST(what_is_written_is_read_back, ARRAY_LEN(shapes))
{
	char *detail = override_layer_detail(&shapes[_i]);
	struct override_layer o;

	ck_assert(override_layer_parse(detail, &o));
	ck_assert_str_eq(o.thing, shapes[_i].thing);
	ck_assert_pstr_eq(o.before, shapes[_i].before);
	ck_assert_pstr_eq(o.mine, shapes[_i].mine);
	override_layer_release(&o);
	free(detail);
}

static const char *const garbage[] = {
	"", "t/k", "t/k\n=1", "t/k\n1\n2", "t/k\n=1\n=2\n", "t/k\n=1\n=2\n=3", "\n\n"};

LOOP_TEST(what_is_anything_else_is_refused, ARRAY_LEN(garbage))
{
	struct override_layer o;

	ck_assert(!override_layer_parse(garbage[_i], &o));
}

TEST(alone_it_leaves_what_was_before)
{
	check_left(put_on("t/k", "1", "2"), "1");
	check_left(put_on("t/other", NULL, "2"), NULL);
}

TEST(the_youngest_of_the_others_counts)
{
	int64_t first = put_on("t/k", "1", "2"), second = put_on("t/k", "1", "3"),
		third = put_on("t/k", "1", "4");

	check_left(first, "4");
	check_left(third, "3");
	journal_done(journal, second);
	check_left(third, "2");
	journal_done(journal, first);
	check_left(third, "1");
}

TEST(other_things_do_not_count)
{
	int64_t number = put_on("t/k", "1", "2");

	put_on("t/k2", "7", "8");
	put_on("t2/k", "7", "8");
	check_left(number, "1");
}

TEST(what_was_before_all_is_found)
{
	char *before = NULL;

	ck_assert(!override_layer_find_before(journal, UNDO_CONFIG, "t/k", &before));
	put_on("t/k", NULL, "2");
	ck_assert(override_layer_find_before(journal, UNDO_CONFIG, "t/k", &before));
	ck_assert_ptr_null(before);
	put_on("t/other", "5", "2");
	put_on("t/other", "5", "3");
	ck_assert(override_layer_find_before(journal, UNDO_CONFIG, "t/other", &before));
	ck_assert_str_eq(before, "5");
	free(before);
	ck_assert(!override_layer_find_before(journal, UNDO_REPLICAS, "t/k", &before));
}

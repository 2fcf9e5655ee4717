#include "base/file.h"
#include "base/mem.h"
#include "base/written.h"
#include "scratch.h"
#include "unit.h"

#include <sys/stat.h>
#include <unistd.h>

enum { SUM_BYTES = 32, FULL_BYTES = WRITTEN_MOST * SUM_BYTES };

static char *state, *list;

static void use_new_state(void)
{
	state = scratch_dir();
	list = path_join(state, "kchaos/written");
	ck_assert_int_eq(setenv("XDG_STATE_HOME", state, 1), 0);
}

static void release_state(void)
{
	free(list);
	free(state);
}

SUITE(.setup = use_new_state, .teardown = release_state);

static char first_text[] = "first", second_text[] = "second";
static const struct strbuf first = {.buf = first_text, .len = sizeof(first_text) - 1},
			   second = {.buf = second_text, .len = sizeof(second_text) - 1};

static off_t list_bytes(void)
{
	struct stat st;

	ck_assert_int_eq(stat(list, &st), 0);
	return st.st_size;
}

TEST(each_content_is_remembered_once)
{
	written_remember(&first);
	ck_assert(!written_is_known(&second));
	written_remember(&second);
	written_remember(&first);
	ck_assert(written_is_known(&first) && written_is_known(&second));
	ck_assert_int_eq(list_bytes(), 2 * (off_t)SUM_BYTES);
}

TEST(a_full_list_does_not_grow)
{
	written_remember(&first);
	ck_assert_int_eq(truncate(list, FULL_BYTES), 0);
	written_remember(&second);
	ck_assert(written_is_known(&first) && written_is_known(&second));
	ck_assert_int_eq(list_bytes(), FULL_BYTES);
}

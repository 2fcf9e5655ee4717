#include "base/secret.h"
#include "runner/fault/saved_command.h"
#include "unit.h"

TEST(expands_only_with_the_values_of_the_run)
{
	struct err e = {0};
	char *saved, *command;

	secret_add_typed("login hunter2 $X", "login ${TEST_PW} $$X");
	saved = saved_command_new("login hunter2 $X");
	ck_assert_ptr_null(strstr(saved, "hunter2"));
	secret_forget_all();
	ck_assert_int_eq(setenv("TEST_PW", "hunter2", 1), 0);
	command = saved_command_expand(saved, &e);
	ck_assert_str_eq(command, "login hunter2 $X");
	ck_assert_int_eq(unsetenv("TEST_PW"), 0);
	ck_assert_ptr_null(saved_command_expand(saved, &e));
	ck_assert(strstr(e.msg, "${TEST_PW}"));
	free(command);
	free(saved);
}

TEST(a_plain_entry_is_not_expanded)
{
	struct err e = {0};
	char *command = saved_command_expand("true\necho $HOME $$", &e);

	ck_assert_str_eq(command, "true\necho $HOME $$");
	free(command);
}

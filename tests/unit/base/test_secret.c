#include "base/err.h"
#include "base/secret.h"
#include "unit.h"

static void assert_text(char *got, const char *want)
{
	ck_assert_str_eq(got, want);
	free(got);
}

TEST(parts_of_a_value_are_masked_alone)
{
	secret_add_setting("URL", "postgres://shop:first-1@db/shop?token=second-2&x=y");
	secret_add_setting("JAAS", "Module required user_app=\"third 3\";");
	secret_add_setting("KEY", "-----BEGIN-----\nfourth-4\n-----END-----\n");
	secret_add_parts("redis --requirepass fifth-5 --port 123456 {\"a\":\"sixth-6\"}");
	assert_text(
		secret_mask(
			"first-1 xsecond-2x third 3 fourth-4 fifth-5 sixth-6 a=123456"),
		"*** x***x *** *** *** *** a=123456");
}

TEST(ordinary_words_are_masked_only_as_values_and_in_output)
{
	secret_add_setting("A", "controller");
	secret_add_setting("B", "1");
	assert_text(secret_mask("active controller at epoch=1, pw=controller"),
		    "active controller at epoch=1, pw=***");
	assert_text(secret_mask_output("controller controllers 1 10"),
		    "*** controllers *** 10");
}

TEST(a_name_is_not_masked_but_the_setting_stays_hidden)
{
	secret_add_setting("PW", "kafka1");
	secret_add_setting("KAFKA_LISTENERS", "A://kafka1:9092");
	secret_add_parts("{\"first\": kafka1, \"second\": kafka1,x}");
	assert_text(secret_mask("kafka1, kafka1,x}"), "kafka1, ***");
	assert_text(secret_mask("kafka1 exited"), "kafka1 exited");
	assert_text(secret_shown_setting("PW", "kafka1"), "***");
}

TEST(a_cut_message_keeps_no_start_of_a_secret)
{
	static const char token[] =
		"tok-0123456789012345678901234567890123456789012345678901234567890123456789";
	struct err full = {0}, quoted = {0};

	secret_add(token, NULL);
	err_set(&full, CODE_FILE_READ, "%*s%s", (int)sizeof(full.msg) - 10, "", token);
	ck_assert_ptr_null(strstr(full.msg, "tok"));
	err_set(&quoted, CODE_FILE_READ, "'%.60s' is wrong", token);
	ck_assert_str_eq(quoted.msg, "'***' is wrong");
}

TEST(columns_are_kept)
{
	secret_add("h\u00fcnter2", "${PW}");
	assert_text(secret_mask_columns("a h\u00fcnter2 b"), "a ******* b");
}

TEST(a_name_is_joined_with_its_masked_form)
{
	ck_assert(secret_masked_fits("connect-***", "connect-to-store"));
	ck_assert(secret_masked_fits("***.public.***-x", "shop.public.orders-x"));
	ck_assert(!secret_masked_fits("connect-***", "billing"));
	ck_assert(!secret_masked_fits("***", "billing"));
	secret_add_parts("name=to-store\ntopic.prefix=shop-main\nuser.name=hunter-two");
	assert_text(secret_mask("connect-to-store shop-main.orders hunter-two"),
		    "connect-to-store shop-main.orders ***");
}

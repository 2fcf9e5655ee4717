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
	secret_add("h\u00fcnter2", NULL);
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

static const char *const spellings[][2] = {
	{"pw%2Fp%40ss%20%C3%A9%22x", "***"},
	{"pw/p%40ss+%c3%a9%22x", "***"},
	{"pw\\/p@ss \\u00e9\\\"x", "***"},
	/* behind 0, 1 and 2 other bytes, and with the digits of URLs */
	{"cHcvcEBzcyDDqSJ4", "***"},
	{"OnB3L3BAc3Mgw6kieA==", "On***A=="},
	{"Basic c2hvcDpwdy9wQHNzIMOpIng=", "Basic c2hvcDp***g="},
	{"Pz8_Pz8_ Pz8/Pz8/", "*** ***"},
	{"100% + \\u12 %zz", "100% + \\u12 %zz"},
};

LOOP_TEST(encoded_forms_are_masked, ARRAY_LEN(spellings))
{
	secret_add_setting("A", "pw/p@ss \u00e9\"x");
	secret_add_setting("B", "??????");
	assert_text(secret_mask(spellings[_i][0]), spellings[_i][1]);
}

TEST(a_credential_is_known_as_its_program_gets_it)
{
	secret_add_text("pg://me:p%40ss-1@db -H 'Authorization: Basic c2hvcDpwYXNzLTI='");
	secret_add_text("{\"password\": \"pa\\\"ss-3\"}");
	assert_text(secret_mask("p@ss-1 pass-2 pa\"ss-3"), "*** *** ***");
}

TEST(a_typed_text_is_recorded_without_what_is_read_later)
{
	static const char url[] = "http://api:8080/orders/{id}?a=later-1&pin=12";

	secret_add_typed(url, url);
	secret_add_setting("A", "later-1");
	secret_add_setting("B", "http://api:8080/orders");
	secret_add_setting("C", "orders/{id}");
	assert_text(secret_as_written(url), "http://api:8080/orders/{id}?a=***&pin=***");
	assert_text(secret_unexpanded(url), url);
	assert_text(secret_as_written("later-1.topic"), "later-1.topic");
}

TEST(a_message_quotes_a_command_without_its_short_password)
{
	secret_add_typed("PGPASSWORD=x psql", "PGPASSWORD=x psql");
	assert_text(secret_mask("'PGPASSWORD=x psql' failed"),
		    "'PGPASSWORD=*** psql' failed");
}

TEST(of_secrets_that_overlap_nothing_is_left)
{
	secret_add("left-both", NULL);
	secret_add("both-right", NULL);
	assert_text(secret_mask("a left-both-right b"), "a *** b");
}

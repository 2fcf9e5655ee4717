#include "model/messages/message.h"
#include "model/messages/styled.h"
#include "unit.h"

TEST(values_are_names_counts_or_messages)
{
	struct message m = MESSAGE_FILL("{0} {1} {2} {3}", "kafka2", (size_t)7, -1,
					message_duration(1500 * NS_PER_MS));

	ck_assert_str_eq(m.en, "kafka2 7 -1 1.50 s");
	ck_assert_str_eq(m.ru, "kafka2 7 -1 1,50 с");
}

TEST(only_rows_have_markup)
{
	struct message m = MESSAGE_FILL("**{0}** {1}", "`a*b`\372", message_code("x"));

	ck_assert_str_eq(message_styled(&m, LANG_RU),
			 BOLD_TEXT("`a*b`\xef\xbf\xbd") " " CODE_TEXT("x"));
}

TEST(a_list_keeps_the_styles_of_its_items)
{
	struct message_list all = {0};
	struct message m;

	ck_assert_str_eq(message_list_and(&all).en, "");
	message_list_add(&all, message_text("a"));
	message_list_add(&all, MESSAGE_NONE);
	message_list_add(&all, message_text("b"));
	message_list_add(&all, message_code("c"));
	m = message_list_and(&all);
	ck_assert_str_eq(message_styled(&m, LANG_EN), "a, b and " CODE_TEXT("c"));
	ck_assert_str_eq(m.ru, "a, b и `c`");
}

TEST(appending_leaves_a_copy_as_it_was)
{
	struct message m = message_text("a"), copy = m;

	message_append(&m, ", ", message_text("b"));
	ck_assert_str_eq(m.en, "a, b");
	ck_assert_str_eq(copy.en, "a");
}

TEST(an_inner_pool_has_only_its_own_messages)
{
	struct message_pool outer, inner;
	struct message kept;
	size_t before;

	message_pool_begin(&outer);
	kept = message_text("kept");
	before = outer.len;
	message_pool_begin(&inner);
	ck_assert_str_eq(MESSAGE_FILL("{0}!", kept).en, "kept!");
	ck_assert_uint_gt(inner.len, 0);
	message_pool_end(&inner);
	ck_assert_uint_eq(outer.len, before);
	ck_assert_str_eq(kept.en, "kept");
	message_pool_end(&outer);
}

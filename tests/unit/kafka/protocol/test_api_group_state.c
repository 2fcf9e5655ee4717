/* The members of a group and their partitions, in both protocols. */
#include "kafka/protocol/api_group_state.h"
#include "unit.h"

static struct strbuf b;

static void put_texts(size_t n, const char *text)
{
	while (n-- > 0)
		wire_put_str(&b, text);
}

static void put_classic_assignment(void)
{
	static const char bytes[] =
		"\0\1\0\0\0\1\0\6orders\0\0\0\1\0\0\0\4\xff\xff\xff\xff";

	put_texts(1, "subscription");
	wire_put_count(&b, sizeof(bytes) - 1);
	strbuf_add(&b, bytes, sizeof(bytes) - 1);
}

static void put_assignment(void)
{
	wire_put_count(&b, 1);
	put_texts(2, "orders");
	wire_put_count(&b, 1);
	wire_put_uuid(&b, (struct wire_uuid){{1}});
	put_texts(1, "orders");
	wire_put_count(&b, 1);
	wire_put_i32(&b, 4);
	wire_put_no_tags(&b);
	wire_put_no_tags(&b);
	wire_put_count(&b, 0);
	wire_put_no_tags(&b);
}

static void put_group(bool is_classic)
{
	wire_put_i32(&b, 0);
	wire_put_count(&b, 1);
	wire_put_i16(&b, 0);
	put_texts(is_classic ? 1 : 2, "g");
	put_texts(1, "Stable");
	if (!is_classic)
		wire_put_i64(&b, 7);
	put_texts(is_classic ? 2 : 1, "range");
	wire_put_count(&b, 1);
	put_texts(is_classic ? 2 : 3, NULL);
	if (!is_classic)
		wire_put_i32(&b, 7);
	put_texts(1, "shop");
	put_texts(1, "/10.0.0.5");
	(is_classic ? put_classic_assignment : put_assignment)();
	wire_put_no_tags(&b);
	wire_put_i32(&b, 0);
	wire_put_no_tags(&b);
	wire_put_no_tags(&b);
}

static void begin(void)
{
	b = (struct strbuf)STRBUF_INIT;
}

static void end(void)
{
	strbuf_release(&b);
}

START_TEST(a_member_is_read_and_every_shorter_response_refused)
{
	put_group(_i);
	for (size_t len = 0; len <= b.len; len++) {
		struct wire_reader r = wire_reader_of(b.buf, len);
		struct group_description d = {0};
		struct err e = {0};
		int rc = group_description_read(_i ? KAPI_DESCRIBE_GROUPS
						   : KAPI_CONSUMER_GROUP_DESCRIBE,
						&r, &d, &e);

		ck_assert_int_eq(rc, len == b.len ? 0 : -1);
		if (rc == 0) {
			ck_assert_str_eq(d.state, "Stable");
			ck_assert_str_eq(d.members.items[0], "shop@10.0.0.5");
			ck_assert_str_eq(d.assigned[0].name, "orders");
			ck_assert_int_eq(d.assigned[0].partitions.id[0], 4);
		}
		group_description_release(&d);
	}
}
END_TEST

static Suite *suite(void)
{
	Suite *s = suite_create("kafka/protocol/api_group_state");
	TCase *tc = tcase_create("groups");

	tcase_add_checked_fixture(tc, begin, end);
	tcase_add_loop_test(tc, a_member_is_read_and_every_shorter_response_refused, 0,
			    2);
	suite_add_tcase(s, tc);
	return s;
}

UNIT_SUITE(suite)

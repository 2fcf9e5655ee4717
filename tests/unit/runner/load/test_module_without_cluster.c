/* The parts of load/ that need no cluster: schedule, values, records in flight. */
#include "base/mem.h"
#include "runner/load/drivers/value.h"
#include "runner/load/inflight.h"
#include "runner/load/schedule.h"
#include "unit.h"

static const struct {
	int64_t rate_mps, n, want_ns;
} dues[] = {
	{1000, 0, 0}, /* 1/s */
	{1000, 1, NS_PER_S},
	{1000, 86400, 86400 * NS_PER_S},
	{3000, 1, 333333333}, /* 1/3 s, rounded down */
	{3000, 2, 666666666},
	{3000, 3, NS_PER_S},
	{3000, 3000000001, 1000000000333333333}, /* after 31 years still no drift */
	{500, 1, 2 * NS_PER_S},                  /* one in two seconds */
	{1, 1, 1000 * NS_PER_S},
	{99999999, 99999999,
	 1000 * NS_PER_S}, /* 99999.999/s: the product needs 67 bits */
	{99999999, 1, 10000},
	{99999999, 99999998, 1000 * NS_PER_S - 10001},
	{1000000000, 7, 7000}, /* a million per second */
};

LOOP_TEST(each_due_time_is_exact, ARRAY_LEN(dues))
{
	struct schedule s = {.start_ns = 5, .rate_mps = dues[_i].rate_mps};

	ck_assert_int_eq(schedule_due(&s, dues[_i].n), 5 + dues[_i].want_ns);
}

TEST(the_count_is_the_inverse_of_due)
{
	struct schedule s = {.start_ns = -1000, .rate_mps = 333333};

	for (int64_t n = 1; n < 100000; n = n * 3 + 1) {
		ck_assert_int_eq(schedule_count(&s, schedule_due(&s, n)), n);
		ck_assert_int_eq(schedule_count(&s, schedule_due(&s, n) + 1), n + 1);
	}
	ck_assert_int_eq(schedule_count(&s, -1000), 0);
	ck_assert_int_eq(schedule_count(&s, INT64_MIN), 0);
	ck_assert_int_eq(schedule_count(&s, -999), 1);
}

/* Values. */

static struct workload_plan workload;
static struct value_maker maker;

static void setup_value(void)
{
	static char name[] = "w";

	workload = (struct workload_plan){.name = name, .keys = 4};
	value_maker_init(&maker, &workload, 42);
}

static void teardown_value(void)
{
	value_maker_release(&maker);
}

static char *made(uint16_t producer, uint32_t seq)
{
	struct value_facts f = {
		.stamp = {.run = 7, .producer = producer, .seq = seq, .partition = 1},
		.due_wall_ns = 1700000000 * NS_PER_S,
		.key = "key-1"};

	return xstrdup(strbuf_text(value_make(&maker, &f)));
}

static void same(char *a, char *b)
{
	ck_assert_str_eq(a, b);
	free(a);
	free(b);
}

static void different(char *a, char *b)
{
	ck_assert_str_ne(strchr(a, ';'), strchr(b, ';'));
	free(a);
	free(b);
}

static const enum value_kind built_in[] = {VALUE_PAYMENT, VALUE_CLICK, VALUE_LOG,
					   VALUE_SIZE};

SUITE(.setup = setup_value, .teardown = teardown_value);

LOOP_TEST(a_value_begins_with_its_stamp, ARRAY_LEN(built_in))
{
	struct stamp s;
	char *text;

	workload.value = built_in[_i];
	text = made(3, 12);
	ck_assert(stamp_read(text, strlen(text), &s));
	ck_assert_uint_eq(s.seq, 12);
	free(text);
}

LOOP_TEST(a_value_depends_on_its_own_number_only, ARRAY_LEN(built_in))
{
	char *first;

	workload.value = built_in[_i];
	workload.value_bytes = 100;
	first = made(3, 12);
	free(made(3, 13));
	same(first, made(3, 12));
}

LOOP_TEST(two_records_have_different_payloads, ARRAY_LEN(built_in))
{
	workload.value = built_in[_i];
	workload.value_bytes = 100;
	different(made(3, 12), made(3, 13));
	different(made(3, 12), made(4, 12));
}

TEST(a_size_is_met_to_the_byte)
{
	char *text;

	workload.value = VALUE_SIZE;
	workload.value_bytes = 1024;
	text = made(0, 99);
	ck_assert_uint_eq(strlen(text), 1024);
	free(text);
}

TEST(a_size_smaller_than_the_stamp_is_the_stamp)
{
	char *text;

	workload.value = VALUE_SIZE;
	workload.value_bytes = 3;
	text = made(0, 99);
	ck_assert_str_eq(text, "kc1:00000007:0:99:1;");
	free(text);
}

TEST(a_least_size_pads_a_payment)
{
	char *text;

	workload.value = VALUE_PAYMENT;
	workload.value_bytes = 500;
	text = made(0, 99);
	ck_assert_uint_eq(strlen(text), 500);
	free(text);
}

TEST(a_template_is_filled_in)
{
	char *text;
	struct err e = {0};

	workload.value = VALUE_FILE;
	workload.value_file = xstrdup(
		"${seq} ${partition} ${run} ${producer} ${now} ${key} $$ $5 {x}");

	ck_assert_int_eq(value_check(&workload, &e), 0);
	text = made(3, 12);
	ck_assert_str_eq(
		text, "kc1:00000007:3:12:1;12 1 00000007 3 1700000000000 key-1 $ $5 {x}");
	free(text);
	free(workload.value_file);
}

static const struct {
	const char *text, *want;
} bad_templates[] = {
	{"x ${sek}", "did you mean '${seq}'?"},
	{"${}", "unknown variable"},
	{"${weather}", "there are seq, partition"},
	{"${seq", "'${' without '}'"},
};

LOOP_TEST(a_template_with_a_mistake_is_refused_before_the_run, ARRAY_LEN(bad_templates))
{
	struct err e = {0};

	workload.value = VALUE_FILE;
	workload.value_file = xstrdup(bad_templates[_i].text);
	ck_assert_int_eq(value_check(&workload, &e), -1);
	ck_assert_int_eq(e.kind, ERR_USAGE);
	ck_assert_msg(strstr(e.msg, bad_templates[_i].want) != NULL, "%s", e.msg);
	free(workload.value_file);
}

TEST(keys_are_as_many_as_asked_for)
{
	unsigned seen = 0;
	char key[KEY_MAX];

	for (uint32_t seq = 0; seq < 200; seq++) {
		(void)value_key(&maker, 1, seq, key);
		ck_assert_uint_eq(strlen(key), 5);
		ck_assert(key[4] >= '0' && key[4] < '4');
		seen |= 1u << (key[4] - '0');
	}
	ck_assert_uint_eq(seen, 0xf);
}

TEST(each_kind_of_value_is_listed_once)
{
	size_t n;
	const struct value_kind_row *rows = value_kinds(&n);

	for (size_t i = 0; i < n; i++)
		ck_assert_uint_eq(rows[i].kind, i);
	ck_assert_uint_eq(n, VALUE_FILE + 1);
}

/* Records in flight. */

static struct inflight flight;

static void setup_flight(void)
{
	flight = (struct inflight){0};
}

static void teardown_flight(void)
{
	inflight_release(&flight);
}

static void add(int n)
{
	for (int i = 0; i < n; i++)
		inflight_add(&flight, &(struct sent_record){.due_ns = flight.next,
							    .partition = 1});
}

SUITE(.setup = setup_flight, .teardown = teardown_flight);

TEST(nothing_in_flight_has_no_oldest)
{
	ck_assert_int_eq(inflight_oldest_due(&flight), NEVER);
}

TEST(the_oldest_is_the_oldest_unanswered)
{
	struct sent_record s;

	add(5);
	ck_assert(inflight_take(&flight, 1, &s));
	ck_assert_int_eq(inflight_oldest_due(&flight), 0);
	ck_assert(inflight_take(&flight, 0, &s));
	ck_assert_int_eq(inflight_oldest_due(&flight), 2);
}

TEST(a_record_is_answered_once)
{
	struct sent_record s;

	add(3);
	ck_assert(inflight_take(&flight, 1, &s));
	ck_assert(!inflight_take(&flight, 1, &s));
	ck_assert(inflight_take(&flight, 0, &s));
	ck_assert(!inflight_take(&flight, 0, &s));
}

TEST(a_record_never_sent_is_not_in_flight)
{
	struct sent_record s;

	ck_assert(!inflight_take(&flight, 0, &s));
	add(3);
	ck_assert(!inflight_take(&flight, 3, &s));
	ck_assert(!inflight_take(&flight, UINT32_MAX, &s));
}

TEST(one_stuck_record_does_not_lose_the_others)
{
	struct sent_record s;

	add(1);
	for (uint32_t seq = 1; seq < 10000; seq++) {
		add(1);
		ck_assert(inflight_take(&flight, seq, &s));
		ck_assert_int_eq(s.due_ns, seq);
	}
	ck_assert_int_eq(flight.n_open, 1);
	ck_assert_int_eq(inflight_oldest_due(&flight), 0);
}

TEST(what_flows_takes_no_more_room)
{
	struct sent_record s;

	for (uint32_t seq = 0; seq < 100000; seq++) {
		add(1);
		if (seq >= 10)
			ck_assert(inflight_take(&flight, seq - 10, &s));
	}
	ck_assert_uint_le(flight.cap, 64);
}

TEST(sequence_numbers_may_wrap)
{
	struct sent_record s;

	flight.oldest = flight.next = UINT32_MAX - 1;
	add(4);
	for (uint32_t i = 0; i < 4; i++)
		ck_assert(inflight_take(&flight, UINT32_MAX - 1 + i, &s));
	ck_assert_int_eq(flight.n_open, 0);
}

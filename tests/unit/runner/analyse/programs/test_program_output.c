#include "runner/analyse/programs/program_output.h"

#include "unit.h"

static const struct {
	const char *text, *kind;
	enum line_weight weight;
} lines[] = {
	{"7 failed: KafkaTimeoutError('Timeout after 2 secs')", "KafkaTimeoutError",
	 LINE_ERROR},
	{"kafka.errors.NoBrokersAvailable: none", "NoBrokersAvailable", LINE_ERROR},
	{"\033[31mKafkaError{code=_MSG_TIMED_OUT,val=-192}\033[0m", "_MSG_TIMED_OUT",
	 LINE_ERROR},
	{"[Error 19] NotEnoughReplicasError", "NotEnoughReplicasError", LINE_ERROR},
	{"Ошибка отправки 17", "Ошибка", LINE_ERROR},
	{"%3|17.5|FAIL|rdkafka: Disconnected", "FAIL rdkafka Disconnected ",
	 LINE_COMPLAINT},
	{"sent payment 5 status=failed", "sent payment status ", LINE_COMPLAINT},
	{"12:00:01 sent {\"status\": \"failed\", \"why\": \"CardError\"}", "sent ",
	 LINE_PLAIN},
	{"{\"level\":\"ERROR\",\"message\":\"[Consumer] Crash: KafkaJSError\"}",
	 "KafkaJSError", LINE_ERROR},
	{"{\"level\":\"error\",\"msg\":\"closed the connection\"}",
	 "closed the connection ", LINE_COMPLAINT},
	{"{\"level\":\"info\",\"msg\":\"no CardError\"}", "", LINE_PLAIN},
	{"    raise KafkaTimeoutError()", "raise KafkaTimeoutError ", LINE_DETAIL},
};

LOOP_TEST(a_line_has_the_kind_of_its_words, ARRAY_LEN(lines))
{
	struct program_output o = {0};

	program_output_add(&o, 0, lines[_i].text);
	ck_assert_str_eq(o.lines[0].kind, lines[_i].kind);
	ck_assert_int_eq(o.lines[0].weight, lines[_i].weight);
	program_output_release(&o);
}

TEST(an_error_is_counted_among_any_number_of_other_lines)
{
	struct program_output o = {0};
	struct output_digest d;

	for (int i = 0; i < 100; i++)
		program_output_add(
			&o, i, (char[]){(char)('a' + i % 10), (char)('a' + i / 10), 0});
	for (int i = 100; i < 120; i++)
		program_output_add(&o, i, lines[0].text);
	d = program_output_within(&o, (struct span){0, 118});
	ck_assert_uint_eq(d.lines, 118);
	ck_assert_uint_eq(d.kinds[0].count, 18);
	ck_assert_int_eq(d.kinds[0].last->at_ns, 117);
	ck_assert(!d.has_gap);
	free(d.kinds);
	program_output_release(&o);
}

TEST(lines_that_were_left_out_are_no_silence)
{
	struct program_output o = {0};

	program_output_add(&o, 10, "sent");
	program_output_add(&o, 90, "[kchaos: 7 lines left out]");
	ck_assert(program_output_within(&o, (struct span){20, 30}).has_gap);
	program_output_release(&o);
}

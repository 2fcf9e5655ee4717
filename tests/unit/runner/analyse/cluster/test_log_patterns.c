/* The nodes' logs in plain words: counted by phase, from a run directory, and shown. */
#include "base/mem.h"
#include "base/strbuf.h"
#include "record_kit.h"
#include "report_kit.h"
#include "runner/analyse/analyse.h"
#include "runner/analyse/cluster/log_warnings.h"
#include "runner/report/text/text_report.h"
#include "unit.h"

static struct kit dir;
static struct run run;
static struct findings f;

/* Phases of the kit's plan: steady from 10 to 20 s, hurt from 20 to 40 s. */
static void add_phase(struct stream *s, int phase, int64_t from_s, int64_t to_s)
{
	struct event ev = EVENT(PHASE, from_s * NS_PER_S);

	ev.phase = phase;
	ev.up = true;
	stream_event(s, &ev);
	ev.up = false;
	ev.at_ns = to_s * NS_PER_S;
	stream_event(s, &ev);
}

static void begin(void)
{
	struct stream *s;

	dir = kit_new();
	s = kit_stream(&dir, "events.jsonl");
	add_phase(s, 0, 10, 20);
	add_phase(s, 1, 20, 40);
}

static void make(void)
{
	struct err e = {0};

	kit_close(&dir);
	kit_open(&dir, &run);
	ck_assert_msg(findings_make(&f, &run, &e) == 0, "%s", e.msg);
}

static void end(void)
{
	findings_release(&f);
	run_close(&run);
	kit_remove(&dir);
}

static void check(size_t i, int phase, int32_t node, const char *words, uint64_t lines)
{
	ck_assert_uint_lt(i, f.n_log_patterns);
	ck_assert_str_eq(f.log_patterns[i].words.en, words);
	ck_assert_int_eq(f.log_patterns[i].phase, phase);
	ck_assert_int_eq(f.log_patterns[i].node, node);
	ck_assert_uint_eq(f.log_patterns[i].count, lines);
}

SUITE(.setup = begin, .teardown = end);

/* Lines as Kafka 4.3 wrote them. */
TEST(lines_are_told_by_phase_and_node)
{
	struct stream *one = kit_stream(&dir, "logs/kafka1.log");
	struct stream *two = kit_stream(&dir, "logs/kafka2.log");

	stream_log_line(one, 9 * NS_PER_S, false,
			"INFO [KafkaRaftServer nodeId=1] Kafka Server started");
	stream_log_line(
		one, 25 * NS_PER_S, false,
		"INFO [QuorumController id=1] Becoming the active controller at epoch 12, "
		"next write offset 4711. (org.apache.kafka.controller.QuorumController)");
	stream_log_line(one, 33 * NS_PER_S, false,
			"INFO Fencing broker 3 at epoch 9 because its session has timed "
			"out.");
	stream_log_line(one, 34 * NS_PER_S, false, "INFO nothing to speak of");
	stream_log_line(one, 41 * NS_PER_S, false,
			"INFO [KafkaRaftServer nodeId=1] Kafka Server started");
	for (int i = 0; i < 3; i++)
		stream_log_line(two, (22 + 2 * i) * NS_PER_S, true,
				"WARN Unable to send a heartbeat because the RPC got "
				"timed out before it could be sent.");
	make();
	ck_assert_uint_eq(f.n_log_patterns, 3);
	check(0, 1, 2, "could not send a heartbeat to the controller", 3);
	check(1, 1, 1, "became the active controller, epoch 12", 1);
	check(2, 1, 1, "fenced broker 3, because its session expired", 1);
	ck_assert_int_eq(f.log_patterns[0].first_ns, 22 * NS_PER_S);
	ck_assert_int_eq(f.log_patterns[0].last_ns, 26 * NS_PER_S);
}

LOOP_TEST(equal_lines_count_once_only_if_the_image_prints_all_twice, 2)
{
	struct stream *one = kit_stream(&dir, "logs/kafka1.log");

	for (int i = 0; i < 2; i++)
		stream_log_line(
			one, 21 * NS_PER_S + i, false,
			"INFO Kafka Server started (kafka.server.KafkaRaftServer)");
	for (int i = 0; i < 1 + _i; i++)
		stream_log_line(one, 22 * NS_PER_S + i, false,
				"INFO nothing to speak of (kafka.log.LogManager)");
	make();
	ck_assert_uint_eq(f.n_log_patterns, 1);
	ck_assert_uint_eq(f.log_patterns[0].count, _i ? 1 : 2);
}

TEST(a_name_that_is_missing_or_endless_is_no_trouble)
{
	struct stream *one = kit_stream(&dir, "logs/kafka1.log");

	stream_log_line(one, 21 * NS_PER_S, false, "Fencing broker ");
	stream_log_line(one, 22 * NS_PER_S, false,
			"Fencing broker 1234567890123456789012345678901234567890123");
	stream_log_line(one, 23 * NS_PER_S, false,
			"from now on will use node kafka-1:9093 (id: 1 rack: null)");
	make();
	ck_assert_uint_eq(f.n_log_patterns, 3);
	check(0, 1, 1, "fenced broker , because its session expired", 1);
	check(1, 1, 1,
	      "fenced broker 1234567890123456789012345678901234567890, because its session expired",
	      1);
	check(2, 1, 1, "tried kafka-1 as the controller", 1);
}

/* As Kafka 4.3 and 3.9 write it, and cut off. */
TEST(a_refused_write_has_its_topic_and_its_line)
{
	static const char *const lines[] = {
		"org.apache.kafka.common.errors.NotEnoughReplicasException: The size of the current ISR : 1 is "
		"insufficient to satisfy the min.isr requirement of 2 for partition a.b-c-10, live replica(s)",
		"org.apache.kafka.common.errors.NotEnoughReplicasException: The size of the current ISR Set(1) is "
		"insufficient to satisfy the min.isr requirement of 2 for partition a.b-c-0",
		"NotEnoughReplicasException: The size for partition ",
	};
	struct stream *one = kit_stream(&dir, "logs/kafka1.log");

	for (size_t i = 0; i < ARRAY_LEN(lines); i++)
		stream_log_line(one, (21 + (int64_t)i) * NS_PER_S, false, lines[i]);
	make();
	ck_assert_uint_eq(f.n_log_patterns, 2);
	check(0, 1, 1,
	      "refused writes to a.b-c, whose ISR was smaller than min.insync.replicas",
	      2);
	ck_assert_str_eq(f.log_patterns[0].topic, "a.b-c");
	ck_assert_str_eq(f.log_patterns[0].line, lines[0]);
	ck_assert_str_eq(f.log_patterns[1].topic, "?");
}

TEST(a_log_that_is_garbled_is_a_note_and_no_more)
{
	kit_put_text(&dir, "logs/kafka1.log", "no time at all\n");
	make();
	ck_assert_uint_eq(f.n_log_patterns, 0);
	ck_assert_ptr_nonnull(
		strstr(f.notes[0].en, "the logs of the nodes could not be evaluated: "));
	ck_assert_ptr_nonnull(
		strstr(f.notes[0].en, "kafka1.log:1: not a line of a node's log"));
}

TEST(unknown_warnings_are_folded_with_new_and_rare_ones_first)
{
	struct findings with_fault;
	struct log_warnings all;

	kit_put_text(&dir, "logs/kafka1.log",
		     "+1.000000000 out WARN only at the start\n"
		     "+2.000000000 out WARN usual 1\n"
		     "+21.000000000 out WARN usual 2\n"
		     "+23.000000000 out WARN frequent 1\n"
		     "+24.000000000 out INFO no ERROR\n"
		     "+25.000000000 out WARN Fencing broker 2\n"
		     "+26.000000000 out [2026-01-31 12:34:56,789] ERROR rare\n"
		     "+26.000000000 out java.io.IOException: why\n"
		     "+41.000000000 out WARN only at the end\n");
	kit_put_text(&dir, "logs/kafka2.log", "+22.000000000 out WARN frequent 2\n");
	make();
	with_fault = f;
	with_fault.first_fault_ns = SEC(20);
	all = log_warnings_find(&with_fault);
	ck_assert_uint_eq(all.len, 3);
	ck_assert_str_eq(all.at[0].text, "ERROR rare java.io.IOException: why");
	ck_assert_str_eq(all.at[1].text, "WARN frequent 2");
	ck_assert(all.at[1].is_new && all.at[1].count == 2 && all.at[1].nodes.len == 2);
	ck_assert(!all.at[2].is_new && all.at[2].count == 1);
	log_warnings_release(&all);
}

static struct report_kit k;

SUITE();

TEST(the_summary_tells_them)
{
	static const struct text_style style = {.width = 100};
	static char many[] = "had to wait", once[] = "was unfenced";
	struct log_pattern_row rows[15];
	struct strbuf text = STRBUF_INIT;

	report_kit_begin(&k);
	for (size_t i = 0; i < ARRAY_LEN(rows); i++)
		rows[i] = (struct log_pattern_row){.phase = 1,
						   .node = 2,
						   .words = {.en = i ? once : many},
						   .count = i ? 1 : 4,
						   .first_ns = SEC(26),
						   .last_ns = SEC(28.5)};
	k.f.log_patterns = rows;
	k.f.n_log_patterns = ARRAY_LEN(rows);
	report_text(&k.f, &k.v, &style, &text);
	ck_assert_msg(
		strstr(strbuf_text(&text),
		       "\nlogs of the nodes\n  outage\n       first      last  node    lines  meaning\n    +21.00 s  +23.50 s  kafka2      4  had to wait\n    +21.00 s            kafka2      1  was unfenced\n") !=
			NULL,
		"%s", strbuf_text(&text));
	ck_assert_ptr_nonnull(
		strstr(strbuf_text(&text), "  + 3 not shown here; see results.json\n"));
	report_kit_end(&k);
	strbuf_release(&text);
}

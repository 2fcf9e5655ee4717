/* Stages are read until the application has drained: commands, a web server of this process, a mock cluster. */
#include "application/arrival/drain.h"
#include "base/mem.h"
#include "fake_web.h"
#include "load_kit.h"
#include "unit.h"

#define ID(n) "kc00000abcw00n0000000" #n

enum { SEQS = 3 };

static const struct id_series series = {ID_TEXT, BENCH_RUN, 0, 0};
static struct bench bench;
static atomic_bool cancel;
static struct stage_context context;
static struct workload_plan *plan;
static struct stage_reader reader;
static struct err failure;
static struct event result;

static void setup(void)
{
	bench_open(&bench);
	for (size_t i = 0; i < bench.topology.len; i++)
		bench.topology.nodes[i].name = xasprintf("kafka%zu", i + 1);
	plan = bench_asker(&bench, "users", OPERATION_COMMAND);
	plan->drain_quiet_ns = 30 * NS_PER_S;
	plan->drain_timeout_ns = 40 * NS_PER_S;
	atomic_store(&cancel, false);
	context = (struct stage_context){
		.topology = &bench.topology, .clock = &bench.clock, .cancel = &cancel};
	reader = (struct stage_reader){0};
	failure = (struct err){0};
	result = (struct event){0};
}

static void teardown(void)
{
	event_release(&result);
	stage_reader_release(&reader);
	bench_close(&bench);
}

/* Takes the target. */
static void add_stage(enum stage_kind kind, char *target)
{
	struct stage_plan *s = GROW(plan->arrives, plan->n_arrives);

	s->kind = kind;
	s->target = target;
	s->times = 1;
	stage_reader_init(&reader, &context, s, &series, SEQS);
}

static void assert_reads(uint32_t first, uint32_t second, uint32_t third)
{
	ck_assert_msg(stage_read(&reader, 20 * NS_PER_S, &failure) == 0, "%s",
		      failure.msg);
	ck_assert_uint_eq(reader.counts[0], first);
	ck_assert_uint_eq(reader.counts[1], second);
	ck_assert_uint_eq(reader.counts[2], third);
}

static void assert_fails(const char *words)
{
	ck_assert_int_eq(stage_read(&reader, 20 * NS_PER_S, &failure), -1);
	ck_assert_msg(strstr(failure.msg, words), "%s", failure.msg);
	ck_assert_uint_eq(reader.counts[0], 0);
}

SUITE(.setup = setup, .teardown = teardown, .timeout = 60, .is_long = true);

TEST(a_command_is_read_anew_whatever_its_length_and_without_its_errors)
{
	add_stage(STAGE_COMMAND,
		  xstrdup("echo " ID(0) "; head -c 5000000 /dev/zero; echo " ID(
			  1) " >&2; echo " ID(2) ID(2) ID(9)));
	assert_reads(1, 0, 2);
	assert_reads(1, 0, 2);
}

TEST(a_command_that_fails_has_no_ids)
{
	add_stage(STAGE_COMMAND,
		  xstrdup("echo " ID(0) " payload; echo no table >&2; exit 3"));
	assert_fails("exit code 3: no table");
	ck_assert_ptr_null(strstr(failure.msg, "payload"));
}

TEST(a_response_is_read_whatever_its_length_if_its_status_is_good)
{
	struct fake_web *web = fake_web_new();

	add_stage(STAGE_URL, xasprintf("http://127.0.0.1:%d/", fake_web_port(web)));
	fake_web_say(web,
		     &(struct fake_web_reply){.content = ID(0) ",", .repeat = 100000});
	assert_reads(100000, 0, 0);
	fake_web_say(web, &(struct fake_web_reply){.content = ID(0), .status = 500});
	assert_fails("500");
	fake_web_free(web);
}

static void produce(int partition, const char *key, const char *value, const char *header)
{
	rd_kafka_conf_t *conf = rd_kafka_conf_new();
	char *copy = xstrdup(value);
	rd_kafka_t *rk;

	ck_assert(!rd_kafka_conf_set(conf, "bootstrap.servers", bench.mock.bootstrap,
				     NULL, 0));
	rk = rd_kafka_new(RD_KAFKA_PRODUCER, conf, NULL, 0);
	ck_assert(!rd_kafka_producev(
		rk, RD_KAFKA_V_TOPIC("t"), RD_KAFKA_V_PARTITION(partition),
		RD_KAFKA_V_KEY(key, strlen(key)), RD_KAFKA_V_VALUE(copy, strlen(copy)),
		RD_KAFKA_V_HEADER("empty", NULL, 0), RD_KAFKA_V_HEADER("h", header, -1),
		RD_KAFKA_V_END));
	ck_assert(!rd_kafka_flush(rk, 20000));
	rd_kafka_destroy(rk);
	free(copy);
}

TEST(a_record_counts_once_and_a_topic_is_read_on)
{
	add_stage(STAGE_TOPIC, xstrdup("t"));
	assert_reads(0, 0, 0);
	produce(0, ID(0), ID(0) ID(0), ID(0));
	produce(1, ID(1), "", "");
	assert_reads(1, 1, 0);
	produce(0, "", ID(1), ID(2));
	assert_reads(1, 2, 1);
	ck_assert_int_eq(reader.read, 3);
	ck_assert(!stage_is_trimmed(&reader));
}

/* Each reading of the stage runs `script` with its number in $n. Ids 0 and 1 are accepted. */
static void drain_command(const char *script)
{
	struct sent_requests sent = {
		.series = series, .at = xcalloc(SEQS, sizeof(*sent.at)), .len = SEQS};
	struct timeline events = {0};
	struct drain *d;

	sent.at[0].is_accepted = sent.at[1].is_accepted = true;
	add_stage(STAGE_COMMAND, xasprintf("echo >>%s/n; n=$(($(wc -l <%s/n))); %s",
					   bench.dir, bench.dir, script));
	d = drain_new(&context, plan, sent);
	drain_all(&d, 1, 0);
	drain_add_events(d, &events);
	event_copy(&result, events.at);
	timeline_release(&events);
	drain_free(d);
}

TEST(the_wait_outlasts_errors_and_ends_soon_after_the_last_id)
{
	drain_command(
		"[ $n -gt 1 ] || exit 1; echo " ID(0) "; [ $n -lt 5 ] || echo " ID(1));
	ck_assert(result.up && result.complete);
	ck_assert_int_eq(result.read, 2 * sizeof(ID(0)));
	ck_assert_int_lt(result.late_ns, plan->drain_quiet_ns);
}

TEST(a_missing_id_is_awaited_for_the_quiet_time)
{
	plan->drain_quiet_ns = 2 * DRAIN_CALM_NS;
	drain_command("echo " ID(0));
	ck_assert(result.up && result.complete);
	ck_assert_int_ge(result.late_ns, plan->drain_quiet_ns);
}

TEST(the_quiet_time_begins_anew_when_a_stage_is_back)
{
	plan->drain_quiet_ns = 4 * NS_PER_S;
	drain_command("[ $n -lt 2 ] || [ $n -gt 3 ] || exit 1; echo " ID(0));
	ck_assert(result.up && result.complete);
	ck_assert_int_ge(result.late_ns, plan->drain_quiet_ns + 3 * NS_PER_S);
}

TEST(an_application_that_goes_on_has_not_drained)
{
	plan->drain_quiet_ns = NS_PER_S / 2;
	plan->drain_timeout_ns = 2 * NS_PER_S;
	drain_command("yes " ID(0) " | head -n $n");
	ck_assert(!result.up && result.complete);
}

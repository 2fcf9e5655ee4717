/* Ids in the log of a service. */
#include "application/arrival/stage_reader.h"
#include "runner/record/service_log.h"
#include "scratch.h"
#include "unit.h"

enum { IDS = 20 };

static const struct id_series series = {ID_TEXT, 1, 0, 0};
static char app[] = "app", got[] = "GOT", *dir;
static struct stage_plan plan;
static struct stage_context context;
static struct stage_reader reader;
static struct service_log *output;
static struct err e;

static void setup(void)
{
	context.dir = dir = scratch_dir();
	context.record = record_create(dir, &e);
	record_keep_logs(context.record);
	output = service_log_new(record_stream(context.record, "logs/app.log", &e));
	service_log_set_limit(output, 1);
	plan = (struct stage_plan){.kind = STAGE_LOG, .target = app};
	stage_reader_init(&reader, &context, &plan, &series, IDS);
}

static void teardown(void)
{
	stage_reader_release(&reader);
	service_log_free(output);
	ck_assert_int_eq(record_close(context.record, &e), 0);
	free(dir);
}

static void print(int64_t ms, const char *text, uint32_t seq)
{
	char *line = request_id_fill(text, &series, seq);

	service_log_add(output, ms * NS_PER_MS, false, line);
	free(line);
	ck_assert_int_eq(stage_read(&reader, 0, &e), 0);
}

SUITE(.setup = setup, .teardown = teardown);

TEST(an_id_counts_once_and_only_in_the_chosen_lines)
{
	plan.contains = got;
	print(0, "sent {id}", 0);
	print(0, "got {id} {id}", 1);
	print(0, "got {id}", 1);
	ck_assert_uint_eq(reader.counts[0], 0);
	ck_assert_uint_eq(reader.counts[1], 1);
}

TEST(lines_in_bursts_may_come_from_a_buffer)
{
	for (uint32_t seq = 0; seq < IDS; seq++)
		print((int64_t)(seq / 2) * 100, "{id}", seq);
	ck_assert_pstr_eq(reader.log_doubt, "buffered");
}

TEST(the_log_of_a_second_instance_counts_with_its_gaps)
{
	char *second = request_id_fill("+1.0 out {id}\n+2.0 err " SERVICE_LOG_GAP "\n",
				       &series, 0);

	for (uint32_t seq = 1; seq < IDS; seq++)
		print((int64_t)seq * 50, "{id}", seq);
	ck_assert_ptr_null(reader.log_doubt);
	ck_assert_int_eq(record_file(context.record, "logs/app.second.log", second,
				     strlen(second), &e),
			 0);
	print(0, "", 0);
	ck_assert_uint_eq(reader.counts[0], 1);
	ck_assert_pstr_eq(reader.log_doubt, "cut");
	free(second);
}

#include "base/file.h"
#include "base/mem.h"
#include "record_kit.h"
#include "unit.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#define GAP_LINE "{\"t\":1,\"event\":\"gap\",\"late_ns\":0}"

/* Two lines or rows in each file. */
static struct kit complete_run(void)
{
	struct kit k = kit_new();
	struct stream *events = kit_stream(&k, "events.jsonl");
	struct stream *observer = kit_stream(&k, "observer.jsonl");
	struct stream *rows = kit_stream(&k, "load/checkout-0.produced");
	struct stream *log = kit_stream(&k, "logs/kafka1.log");
	struct event gap = EVENT(GAP, 1), end = EVENT(RUN, 2), copy;

	for (uint32_t i = 0; i < 2; i++) {
		stream_event(observer, &gap);
		stream_produced(rows, &(struct produced){.seq = i, .offset = -1});
		stream_log_line(log, 1, false, "started");
	}
	stream_event(events, &gap);
	end.text = xstrdup("end");
	stream_list_others(events, &end);
	stream_produced(rows, &(struct produced){.seq = 2, .offset = -1}); /* too late */
	event_copy(&copy, &end);
	event_release(&end);
	stream_event(events, &copy);
	event_release(&copy);
	kit_close(&k);
	return k;
}

enum { REMOVED = -1 };

static void cut(const struct kit *k, const char *file, off_t keep)
{
	char *path = path_join(k->dir, file);

	ck_assert_int_eq(keep == REMOVED ? unlink(path) : truncate(path, keep), 0);
	free(path);
}

static void replace(const struct kit *k, const char *file, const char *text)
{
	char *path = path_join(k->dir, file);

	ck_assert_int_eq(file_write_atomic(path, text, strlen(text), &(struct err){0}),
			 0);
	free(path);
}

static void assert_opens(struct kit *k)
{
	struct run run;

	kit_open(k, &run);
	ck_assert(run.ended);
	ck_assert_uint_eq(run.new_lines, 0);
	run_close(&run);
	kit_remove(k);
}

static void assert_refused(struct kit *k, const char *message)
{
	struct err e = {0};
	struct run run;

	ck_assert_int_eq(run_open(&run, k->dir, &e), -1);
	ck_assert_int_eq(e.code, CODE_RUN_DAMAGED);
	ck_assert_msg(strstr(e.msg, message) != NULL, "%s", e.msg);
	kit_remove(k);
}

static const struct {
	const char *file;
	off_t keep;
	const char *message;
} cuts[] = {
	{"observer.jsonl", sizeof(GAP_LINE),
	 "observer.jsonl is cut off: it has 1 of the 2 lines"},
	{"observer.jsonl", 2 * sizeof(GAP_LINE) - 2,
	 "observer.jsonl is cut off: it has 1 of the 2 lines"},
	{"observer.jsonl", REMOVED, "observer.jsonl is missing"},
	{"load/checkout-0.produced", 16 + PRODUCED_BYTES,
	 "load/checkout-0.produced is cut off: it has 60 of the 104 bytes"},
	{"load/checkout-0.produced", REMOVED, "load/checkout-0.produced is missing"},
	{"load/checkout-0.produced", 16 + 3 * PRODUCED_BYTES,
	 "load/checkout-0.produced is too long: it has 148 instead of the 104 bytes"},
	{"observer.jsonl", 2 * sizeof(GAP_LINE) + 9, "observer.jsonl is too long"},
};

LOOP_TEST(a_complete_run_with_a_file_of_another_length_is_refused, ARRAY_LEN(cuts))
{
	struct kit k = complete_run();

	cut(&k, cuts[_i].file, cuts[_i].keep);
	assert_refused(&k, cuts[_i].message);
}

static void overwrite(const struct kit *k, const char *file, off_t at, char byte)
{
	char *path = path_join(k->dir, file);
	int fd = open(path, O_WRONLY | O_CLOEXEC);

	ck_assert_int_eq(pwrite(fd, &byte, 1, at), 1);
	ck_assert_int_eq(close(fd), 0);
	free(path);
}

/* In a time, so that the line or row stays valid. */
static const struct {
	const char *file;
	off_t at;
} changes[] = {
	{"events.jsonl", 5}, {"observer.jsonl", 5}, {"load/checkout-0.produced", 16}};

LOOP_TEST(a_changed_byte_is_refused, ARRAY_LEN(changes))
{
	struct kit k = complete_run();
	char *message = xasprintf("%s has changed", changes[_i].file);

	overwrite(&k, changes[_i].file, changes[_i].at, '2');
	assert_refused(&k, message);
	free(message);
}

TEST(empty_lines_do_not_replace_lost_ones)
{
	struct kit k = complete_run();

	replace(&k, "observer.jsonl", GAP_LINE "\n\n");
	assert_refused(&k, "observer.jsonl is cut off: it has 1 of the 2 lines");
}

TEST(logs_may_be_removed)
{
	struct kit k = complete_run();

	cut(&k, "logs/kafka1.log", REMOVED);
	assert_opens(&k);
}

static const char *const saved_again[] = {
	"\xEF\xBB\xBF" GAP_LINE "\r\n" GAP_LINE "\r\n\r\n", GAP_LINE "\n" GAP_LINE,
	GAP_LINE "\r" GAP_LINE "\r", GAP_LINE "\r\n" GAP_LINE "\r"};

LOOP_TEST(text_may_be_saved_again, ARRAY_LEN(saved_again))
{
	struct kit k = complete_run();

	replace(&k, "observer.jsonl", saved_again[_i]);
	assert_opens(&k);
}

TEST(a_run_of_an_earlier_version_has_no_lengths)
{
	struct kit k = complete_run();

	replace(&k, "events.jsonl", "{\"t\":2,\"event\":\"run\",\"text\":\"end\"}\n");
	cut(&k, "observer.jsonl", REMOVED);
	assert_opens(&k);
}

static const char *const foreign_files[] = {
	"{\"length\":1}", "{\"file\":\"/other\",\"length\":1}",
	"{\"file\":\"load/../../other\",\"length\":1}"};

LOOP_TEST(no_file_outside_the_run_is_read, ARRAY_LEN(foreign_files))
{
	struct kit k = complete_run();
	char *line = xasprintf(
		"{\"t\":2,\"event\":\"run\",\"text\":\"end\",\"files\":[%s]}\n",
		foreign_files[_i]);

	replace(&k, "events.jsonl", line);
	free(line);
	assert_refused(&k, "files[0] is not in the run directory");
}

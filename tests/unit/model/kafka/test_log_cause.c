/* Which line of a log tells why a program ended. */
#include "model/kafka/log_cause.h"
#include "model/kafka/log_format.h"

#include "base/mem.h"
#include "base/str.h"
#include "unit.h"

static const struct {
	const char *log, *line;
} ends[] = {
	{"Traceback:\n  File \"a.py\"\nKeyError: 1\n", "KeyError: 1\n"},
	{"started\nKafkaJSError: no leader\n    at send (a.js:1) {\n  retriable: true\n}\n\nNode.js v18.20.4\n",
	 "KafkaJSError: no leader\n"},
	{"StreamsException\nCaused by: bad byte\n\tat A.b\n[main] INFO closed\n",
	 "Caused by: bad byte\n"},
	{"Caused by: old\n[main] WARN slow\n[main] INFO done\n", "[main] INFO done\n"},
};

LOOP_TEST(the_last_message_is_the_error_and_not_its_trace, ARRAY_LEN(ends))
{
	const char *line = log_last_message(ends[_i].log);

	ck_assert_msg(str_starts(line, ends[_i].line), "%s", line);
}

static const struct {
	const char *log, *quote;
} crashes[] = {
	{"{\"level\":\"ERROR\",\"message\":\"Crash: Error: no\",\"stack\":\"Error: no\\n    at a\"}\n{\"level\":\"INFO\",\"message\":\"Stopped\"}\n",
	 "Crash: Error: no"},
	{"{\"level\":50,\"err\":{\"message\":\"a: b\",\"stack\":\"Error: a\\n    at x\\ncaused by: Error: b\\n    at y\"},\"msg\":\"gave up\"}\n{\"level\":30,\"msg\":\"ERROR count\"}\n",
	 "gave up; caused by: Error: b"},
	{"{\"level\":\"fatal\",\"msg\":\"read\",\"error\":\"dial \\\"db\\\": refused\"}\n",
	 "read; caused by: dial \"db\": refused"},
	{"{\"message\":\"failed\",\"level\":\"ERROR\",\"stack_trace\":\"a.Boom: x\\n\\tat A\\nCaused by: b.Bad: y\\n\\tat B\"}\n",
	 "failed; caused by: b.Bad: y"},
	{"ts=1 level=error msg=\"cannot commit\" err=EOF\nts=2 level=info msg=closed\n",
	 "cannot commit; caused by: EOF"},
	{"1 ERROR failed\n\na.Boom: x\n\tat A\nCaused by: b.Mid\nCaused by: c.Root: z\n\tSuppressed: d\n\tCaused by: e\n2 WARN closing\n",
	 "a.Boom: x; caused by: c.Root: z"},
	{"Traceback (most recent call last):\n  File \"a.py\"\nOSError: 1\n\nDuring handling of the above exception, another exception occurred:\n\nTraceback (most recent call last):\n  File \"a.py\"\nKeyError: 2\n\nThe above exception was the direct cause of the following exception:\n\nTraceback (most recent call last):\n  File \"a.py\"\ndb.Down: 3\n[SQL: x]\nINFO:app:closed\n",
	 "db.Down: 3; caused by: OSError: 1"},
	{"Traceback (most recent call last):\n  File \"a.py\"\nOSError: handled\nTraceback (most recent call last):\n  File \"a.py\"\nKeyError: 2\nShutting down...\n",
	 "KeyError: 2"},
	{"panic: nil map\n\ngoroutine 1 [running]:\nmain.main()\n\t/a.go:1\nexit status 2\n",
	 "panic: nil map"},
	{"1\tFATAL\tno topic\nmain.main\n\t/a.go:1\n", "1 FATAL no topic"},
	{"1 ERROR old\n2026/01/31 invalid character\nexit status 1\n",
	 "2026/01/31 invalid character"},
	{"Unhandled exception. A.BException: x\r\n ---> C.DException: y\r\n   at E\r\n",
	 "Unhandled exception. A.BException: x; caused by: C.DException: y"},
	{"fail: Host[9]\n      Service failed\n      A.BException: x\n         at E\ninfo: Host[0]\n      Stopping\n",
	 "Service failed; caused by: A.BException: x"},
	{"fail: Host[9]\n      Service failed\n      A.BException: x\ncrit: Host[10]\n      Stops\n      A.BException: x\n       ---> C: y\n",
	 "Stops; caused by: C: y"},
	{"[Nest] 1 \033[31mERROR\033[39m [Server] lost\a\n[Nest] 1 LOG [App] closed\n",
	 "[Nest] 1 ERROR [Server] lost\\x07"},
	{"TypeError: fetch failed\n    at a {\n  [cause]: Error: refused\n}\n\nNode.js v20\nnpm ERR! code 1\n",
	 "TypeError: fetch failed; caused by: Error: refused"},
	{"Traceback (most recent call last):\n  File \"a.py\"\nKeyError: 2\n%3|1.2|FAIL|rdkafka#consumer-1| refused\n%4|1.3|TERMINATE|rdkafka#producer-2| 290 messages\n",
	 "KeyError: 2"},
	{"%3|1.2|FAIL|rdkafka#consumer-1| refused\n%6|1.3|FAIL|rdkafka#consumer-1| Disconnected\n",
	 "%3|1.2|FAIL|rdkafka#consumer-1| refused"},
	{"Traceback (most recent call last):\n  File \"a.py\"\nAssertionError\n\nThe above exception was the direct cause of the following exception:\n\nTraceback (most recent call last):\n  File \"a.py\"\nRuntimeError: handler failed\n",
	 "RuntimeError: handler failed; caused by: AssertionError"},
	{"a.ConnectException: Exiting\n  at A\nCaused by: java.io.IOException: HTTP 502:\n<html>\n</html>\n  at B\n",
	 "a.ConnectException: Exiting; caused by: java.io.IOException: HTTP 502: <html> </html>"},
	{"a banner\n1 INFO no ERROR so far\n", NULL},
	{"", NULL},
};

LOOP_TEST(a_crash_quotes_its_last_error_and_the_root, ARRAY_LEN(crashes))
{
	char *quote = log_last_error(crashes[_i].log, 300);

	ck_assert_pstr_eq(quote, crashes[_i].quote);
	free(quote);
}

TEST(the_end_of_a_node_has_its_root_whatever_that_says)
{
	char cause[300];

	log_cause(
		"[1] INFO Error sending fetch request\njava.io.IOException: disconnected\n\tat A\n"
		"[2] ERROR Error while appending\na.KafkaStorageException: append\n\tat B\n"
		"Caused by: java.io.IOException: Too many open files\n\tat C\n"
		"[3] WARN Stopping\njava.io.IOException: closed\n\tat D\n[4] ERROR Shutdown broker\n",
		cause, sizeof(cause));
	ck_assert_str_eq(
		cause,
		"a.KafkaStorageException: append; caused by: java.io.IOException: Too many open files");
}

TEST(only_a_fatal_error_ends_a_client)
{
	ck_assert(
		log_line_ends_client("KafkaError{FATAL,code=FENCED_INSTANCE_ID,val=82"));
	ck_assert(log_line_ends_client("Error: Local: Fatal error"));
	ck_assert(log_line_ends_client("%0|1.2|FATAL|rdkafka#producer-1| fenced"));
	ck_assert(!log_line_ends_client("KafkaError{code=_MSG_TIMED_OUT,val=-192"));
	ck_assert(!log_line_ends_client("12:00|FATAL|no such table"));
}

LOOP_TEST(a_log_may_be_cut_anywhere, ARRAY_LEN(crashes))
{
	for (size_t n = 0; crashes[_i].log[n]; n++) {
		char *start = xstrndup(crashes[_i].log, n);
		char *quote = log_last_error(start, 40);

		ck_assert(!quote || strlen(quote) <= 60);
		free(log_last_error(crashes[_i].log + n, 40));
		free(log_new_error(start, crashes[_i].log + n, n % 2, 40));
		free(quote);
		free(start);
	}
}

#define COMMIT_FAILS(n)                                 \
	"[05:54:0" n "] ERROR Task{id=" n "} Commit " n \
	" failed\norg.apache.kafka.RetriableException: again\n"
#define TASK_DIES                                                                                                             \
	"[05:55:02] ERROR Task{id=0} is being killed\norg.example.SinkException: cannot write\n\tat Sink.put(Sink.java:26)\n" \
	"Caused by: java.net.ConnectException: refused\n"

static const struct {
	const char *before, *log;
	bool wants_last;
	const char *quote;
} new_errors[] = {
	{COMMIT_FAILS("1"), COMMIT_FAILS("2") TASK_DIES COMMIT_FAILS("3"), false,
	 "Task{id=0} is being killed; caused by: java.net.ConnectException: refused"},
	{"", COMMIT_FAILS("2") TASK_DIES COMMIT_FAILS("3"), true,
	 "Task{id=0} is being killed; caused by: java.net.ConnectException: refused"},
	{"", COMMIT_FAILS("2") TASK_DIES, false,
	 "Task{id=2} Commit 2 failed; caused by: org.apache.kafka.RetriableException: again"},
	{COMMIT_FAILS("1"), COMMIT_FAILS("2") "[05:55:03] INFO no error\n", true, NULL},
	{"",
	 "Exception in thread reader:\nTraceback (most recent call last):\n  File \"a.py\"\nKeyError: 'id'\n",
	 true, "KeyError: 'id'"},
	{"",
	 "1 ERROR handler failed\nTraceback (most recent call last):\n  File \"a.py\"\nAssertionError\nThe above exception was the direct cause\nTraceback (most recent call last):\n  File \"a.py\"\nRuntimeError: x\n",
	 false, "handler failed; caused by: AssertionError"},
	{"stored 1\n",
	 "stored 2\ncould not store 3 (2013, 'Lost connection')\ncould not store 3 (0, '')\n",
	 true, "could not store 3 (2013, 'Lost connection')"},
	{"", "insert failed: connection already closed\n", false,
	 "insert failed: connection already closed"},
	{"", "could not store 3\n" TASK_DIES, false,
	 "Task{id=0} is being killed; caused by: java.net.ConnectException: refused"},
	{"cannot find user 1\n", "cannot find user 2\n", false, NULL},
	{"",
	 "done: 9, failed: 0\nsent 4, error: None\nINFO could not renew the lease yet\n",
	 false, NULL},
};

LOOP_TEST(a_living_process_is_quoted_with_an_error_that_is_new, ARRAY_LEN(new_errors))
{
	char *quote = log_new_error(new_errors[_i].before, new_errors[_i].log,
				    new_errors[_i].wants_last, 300);

	ck_assert_pstr_eq(quote, new_errors[_i].quote);
	free(quote);
}

TEST(a_line_of_json_whose_level_was_cut_off_is_an_error_by_its_trace)
{
	char *quote = log_last_error(
		"%3|1.2|FAIL|rdkafka#consumer-1| Connection refused\n"
		"{\"message\": \"stopped\", \"exc_info\": \"Traceback (most recent call last):\\n  File x\\nReadOnlyError: no\\nThe above exception was the cause\\nTraceback (most recent call last):\\n  File\n"
		"{\"message\": \"bye\", \"level\": \"INFO\"}\n",
		300);

	ck_assert_str_eq(quote, "stopped; caused by: ReadOnlyError: no");
	free(quote);
}

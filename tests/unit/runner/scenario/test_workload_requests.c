/* Requests to applications in a scenario: what may be written, and what is said of the rest. */
#include "base/mem.h"
#include "diag_kit.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

static struct scenario s;
static struct diags d;

static void tear_down(void)
{
	scenario_release(&s);
	diags_release(&d);
}

static int read_workload(const char *text, struct strbuf *said)
{
	char *file = xasprintf("name: x\n"
			       "cluster: {compose: c.yaml}\n"
			       "topics: {t: {}}\n"
			       "workloads:\n"
			       "  w: {%s}\n"
			       "phases: [{name: p, for: 10s}]\n",
			       text);
	struct scenario_source src = {
		.path = "x.yaml", .text = file, .len = strlen(file), .trust_files = true};
	int rc = scenario_parse(&s, &src, &d);

	diags_text(&d, said);
	free(file);
	return rc;
}

static const struct workload_plan *read_good(const char *text)
{
	struct strbuf said = STRBUF_INIT;

	ck_assert_msg(read_workload(text, &said) == 0, "%s", strbuf_text(&said));
	ck_assert_str_eq(strbuf_text(&said), "");
	strbuf_release(&said);
	return &s.plan.workloads[0];
}

SUITE(.teardown = tear_down);

TEST(a_url_is_enough)
{
	const struct workload_plan *w = read_good(
		"ask: http, url: 'http://orders:8080/new'");

	ck_assert_int_eq(w->ask, OPERATION_HTTP);
	ck_assert_str_eq(w->target, "http://orders:8080/new");
	ck_assert_str_eq(w->method, "GET");
	ck_assert_str_eq(w->status, "200-299");
	ck_assert_ptr_null(w->body);
	ck_assert_ptr_null(w->contains);
	ck_assert_str_eq(w->topic, "");
}

TEST(everything_can_be_said)
{
	const struct workload_plan *w = read_good(
		"ask: http, url: https://localhost/a, method: POST, body: '{\"id\": 7}', "
		"status: 201, contains: 7, every: 1s, timeout: 5s, late_after: 1s");

	ck_assert_str_eq(w->method, "POST");
	ck_assert_str_eq(w->body, "{\"id\": 7}");
	ck_assert_str_eq(w->status, "201");
	ck_assert_str_eq(w->contains, "7");
	ck_assert_int_eq(w->timeout_ns, 5 * NS_PER_S);
}

TEST(a_command_is_a_text)
{
	const struct workload_plan *w = read_good(
		"ask: command, command: 'test -e /tmp', contains: ok");

	ck_assert_int_eq(w->ask, OPERATION_COMMAND);
	ck_assert_str_eq(w->target, "test -e /tmp");
	ck_assert_str_eq(w->contains, "ok");
	ck_assert_ptr_null(w->status);
}

static const struct {
	const char *text, *want;
} refused[] = {
	{"ask: http", "'ask: http' needs 'url', such as http://SERVICE:8080/path"},
	{"ask: command", "'ask: command' needs 'command'"},
	{"ask: http, url: 'localhost:8080'",
	 "'url' must be a URL such as http://SERVICE:8080/path; 'localhost:8080' has no 'http://' in front"},
	{"ask: http, url: 'http://a:b@orders/'", "has a user name or password"},
	{"ask: http, url: http://orders, status: 2xx",
	 "'status' must be a status code such as 200, or a range such as 200-299, not '2xx'"},
	{"ask: http, url: http://orders, method: post", "'method' must be "},
	{"ask: http, url: http://orders, body: x",
	 "a request with 'body' needs 'method', mostly 'method: POST'"},
	{"ask: http, url: http://orders, body: x, method: HEAD",
	 "a request with 'method: HEAD' has no 'body'"},
	{"ask: http, url: http://orders, contains: x, method: HEAD",
	 "the response to 'method: HEAD' has no text"},
	{"ask: http, url: http://orders, command: ls",
	 "'ask: http' has no 'command'; it belongs to 'ask: command'"},
	{"ask: http, url: http://orders, topic: t", "'ask: http' is not about a topic"},
	{"ask: http, url: http://orders, partition: 1",
	 "'ask: http' is not about one partition"},
	{"ask: http, url: http://orders, fresh: true", "only metadata is fresh or stale"},
	{"ask: command, command: ls, url: http://orders",
	 "'ask: command' has no 'url'; it belongs to 'ask: http'"},
	{"ask: command, command: ls, status: 200",
	 "'ask: command' has no 'status'; it belongs to 'ask: http'"},
	{"ask: describe, url: http://orders",
	 "'ask: describe' has no 'url'; it belongs to 'ask: http'"},
	{"ask: metadata, topic: t, contains: x",
	 "'ask: metadata' has no 'contains'; it belongs to 'ask: http'"},
};

LOOP_TEST(what_does_not_fit_is_said_once, ARRAY_LEN(refused))
{
	struct strbuf said = STRBUF_INIT;

	ck_assert_int_eq(read_workload(refused[_i].text, &said), -1);
	ck_assert_msg(strstr(strbuf_text(&said), refused[_i].want) != NULL, "%s",
		      strbuf_text(&said));
	ck_assert_uint_eq(diags_count_errors(&d), 1);
	strbuf_release(&said);
}

/* With the services kafka1 and orders. */
static int check_url(const char *url, struct strbuf *said)
{
	struct topology t = {0};
	char *text = xasprintf("ask: http, url: '%s'", url);
	int rc;

	topology_add(&t)->name = xstrdup("kafka1");
	(void)topology_add_aux_service(&t, "orders");
	(void)read_good(text);
	rc = scenario_check_urls(&s, &t, &d);
	diags_text(&d, said);
	free(text);
	topology_release(&t);
	return rc;
}

static const char *const fit_urls[] = {"http://orders:8080/new", "http://localhost:80",
				       "http://10.0.0.1", "http://[::1]:80",
				       "http://shop.example"};

LOOP_TEST(a_host_is_a_service_or_elsewhere, ARRAY_LEN(fit_urls))
{
	struct strbuf said = STRBUF_INIT;

	ck_assert_int_eq(check_url(fit_urls[_i], &said), 0);
	strbuf_release(&said);
}

TEST(a_misspelt_service_is_reported_with_those_there_are)
{
	struct strbuf said = STRBUF_INIT;

	ck_assert_int_eq(check_url("http://order:8080/new", &said), -1);
	ck_assert_ptr_nonnull(strstr(strbuf_text(&said), "no service is called 'order'"));
	ck_assert_ptr_nonnull(
		strstr(strbuf_text(&said), "the services are kafka1, orders"));
	strbuf_release(&said);
}

/* Requests to applications: an HTTP server of this process, also as a service of a canned Docker daemon, and
 * commands of the shell. */
#include "base/mem.h"
#include "docker/containers.h"
#include "fake_engine.h"
#include "fake_web.h"
#include "load_kit.h"
#include "runner/load/drivers/request_service.h"
#include "unit.h"

enum { TRANSPORT = -195, TIMED_OUT = -185, NEVER_ASKED = -166, EXIT_CODES = 1000 };

static struct bench bench;
static struct fake_web *web;
static struct fake_engine *engine;

static void setup(void)
{
	bench_open(&bench);
	for (size_t i = 0; i < bench.topology.len; i++)
		bench.topology.nodes[i].name = xasprintf("kafka%zu", i + 1);
	web = fake_web_new();
}

static void teardown(void)
{
	bench_close(&bench);
	fake_web_free(web);
	fake_engine_free(engine);
}

static struct workload_plan *add_http(const char *url)
{
	struct workload_plan *w = bench_asker(&bench, "w", OPERATION_HTTP);

	w->target = xstrdup(url);
	w->method = xstrdup("GET");
	w->status = xstrdup("200-299");
	return w;
}

static struct workload_plan *add_web(void)
{
	char *url = xasprintf("http://127.0.0.1:%d/new", fake_web_port(web));
	struct workload_plan *w = add_http(url);

	free(url);
	return w;
}

static void begin(void)
{
	bench_start(&bench);
	bench_begin(&bench);
}

/* Requests of one workload take turns: so many that none waits for another one, and at most 16. */
static int count_clients(void)
{
	const struct workload_plan *w = &bench.plan.workloads[0];
	int64_t n = (w->timeout_ns + w->every_ns - 1) / w->every_ns;

	return n < 16 ? (int)n : 16;
}

static int by_due(const void *a, const void *b)
{
	const struct produced *x = a, *y = b;

	return (x->due_ns > y->due_ns) - (x->due_ns < y->due_ns);
}

/* The rows of all clients after warming up, without those that were never sent: a busy machine has some. */
static struct bench_rows finish(void)
{
	struct bench_rows all = {0};
	int clients = count_clients();

	(void)bench_end(&bench, 10000); /* returns with the last response */
	for (int m = 0; m < clients; m++) {
		struct bench_rows r = bench_asked(&bench, "w", m);

		for (size_t i = 0; i < r.len; i++)
			if (!r.at[i].warm && r.at[i].error != NEVER_ASKED)
				*GROW(all.at, all.len) = r.at[i];
		free(r.at);
	}
	ck_assert_uint_gt(all.len, 0);
	qsort(all.at, all.len, sizeof(*all.at), by_due);
	return all;
}

static size_t count(const struct bench_rows *r, enum outcome outcome, int error)
{
	size_t n = 0;

	for (size_t i = 0; i < r->len; i++)
		n += r->at[i].outcome == outcome && r->at[i].error == error;
	return n;
}

/* ---- http ---- */

SUITE(.setup = setup, .teardown = teardown, .timeout = 30, .is_long = true);

TEST(a_response_of_the_expected_status_is_served)
{
	struct bench_rows r;

	(void)add_web();
	begin();
	bench_await_asked(&bench, "w", ALL_MEMBERS, 0, 2);
	fake_web_say(web, &(struct fake_web_reply){.status = 503});
	bench_await_asked(&bench, "w", ALL_MEMBERS, 503, 2);
	r = finish();
	ck_assert_uint_ge(count(&r, OUTCOME_ACKED, 0), 2);
	ck_assert_uint_ge(count(&r, OUTCOME_REJECTED, 503), 2);
	for (size_t i = 0; i < r.len; i++) /* a late client may change the order */
		ck_assert_int_eq(r.at[i].offset,
				 r.at[i].outcome == OUTCOME_ACKED ? 200 : 503);
	free(r.at);
}

TEST(a_request_has_its_id_everywhere_and_a_connection_of_its_own)
{
	char *url = xasprintf("http://127.0.0.1:%d/{id}", fake_web_port(web)), *last,
	     *want;
	struct workload_plan *w = add_http(url);
	struct bench_rows r;
	size_t matches = 0;

	w->id_form = ID_TEXT;
	w->body = xstrdup("order={id}");
	params_set(&w->headers, "X-Order", "{id}", 0);
	params_set(&w->headers, "content-type", "text/plain", 0);
	begin();
	bench_await_asked(&bench, "w", ALL_MEMBERS, 0, 2);
	r = finish();
	last = fake_web_last(web);
	for (size_t i = 0; i < r.len; i++) {
		const char *const places[] = {"GET /", "X-Order: ", "order="};

		for (size_t k = 0; k < ARRAY_LEN(places); k++) {
			want = xasprintf("%skc00000abcw00n%08u", places[k], r.at[i].seq);
			matches += strstr(last, want) != NULL;
			free(want);
		}
	}
	ck_assert_msg(matches == 3 && !strstr(last, "urlencoded"), "%s", last);
	ck_assert_uint_ge(fake_web_connections(web), fake_web_count(web));
	free(r.at);
	free(last);
	free(url);
}

TEST(a_response_without_the_expected_text_is_not_served)
{
	struct bench_rows r;

	add_web()->contains = xstrdup("\"saved\"");
	fake_web_say(web, &(struct fake_web_reply){.content = "{\"state\": \"saved\"}"});
	begin();
	bench_await_asked(&bench, "w", ALL_MEMBERS, 0, 1);
	fake_web_say(web, &(struct fake_web_reply){.content = "{\"state\": \"lost\"}"});
	bench_await_asked(&bench, "w", ALL_MEMBERS, 200, 1);
	r = finish();
	ck_assert_uint_ge(count(&r, OUTCOME_ACKED, 0), 1);
	ck_assert_uint_ge(count(&r, OUTCOME_REJECTED, 200), 1);
	free(r.at);
}

TEST(an_application_that_is_away_or_silent_is_unknown)
{
	struct bench_rows r;
	size_t served_again = 0;
	int64_t back_ns;

	add_web()->timeout_ns = 200 * NS_PER_MS;
	begin();
	fake_web_stop(web);
	bench_await_asked(&bench, "w", ALL_MEMBERS, TRANSPORT, 2);
	fake_web_say(web, &(struct fake_web_reply){.mood = FAKE_WEB_SILENT});
	fake_web_start(web);
	bench_await_asked(&bench, "w", ALL_MEMBERS, TIMED_OUT, 1);
	back_ns = clock_now(&bench.clock);
	fake_web_say(web, &(struct fake_web_reply){0});
	/* Each client may still write one row of the time before. */
	bench_await_asked(&bench, "w", ALL_MEMBERS, 0, 4 + (size_t)count_clients());
	r = finish();
	ck_assert_uint_ge(count(&r, OUTCOME_UNKNOWN, TRANSPORT), 2);
	ck_assert_uint_ge(count(&r, OUTCOME_UNKNOWN, TIMED_OUT), 1);
	for (size_t i = 0; i < r.len; i++)
		served_again += r.at[i].outcome == OUTCOME_ACKED &&
				r.at[i].done_ns > back_ns;
	ck_assert_uint_ge(served_again, 4);
	free(r.at);
}

TEST(no_request_waits_for_another_one)
{
	struct bench_rows r;
	size_t hung = 0;

	add_web()->timeout_ns = 600 * NS_PER_MS;
	begin();
	fake_web_say(web, &(struct fake_web_reply){.mood = FAKE_WEB_SILENT});
	bench_await_asked(&bench, "w", ALL_MEMBERS, TIMED_OUT, 5);
	r = finish();
	for (size_t i = 0; i < r.len; i++) {
		ck_assert_int_eq((r.at[i].due_ns - bench.begin_ns) % (50 * NS_PER_MS), 0);
		ck_assert(i == 0 || r.at[i].due_ns > r.at[i - 1].due_ns);
		hung += r.at[i].done_ns - r.at[i].sent_ns > 400 * NS_PER_MS;
	}
	ck_assert_uint_ge(hung, 5); /* of one client it could be two */
	free(r.at);
}

TEST(giving_up_does_not_wait_for_a_response)
{
	int64_t before;

	add_web()->timeout_ns = 60 * NS_PER_S;
	begin();
	fake_web_say(web, &(struct fake_web_reply){.mood = FAKE_WEB_SILENT});
	bench_await(&bench, "w", (struct bench_counts){.sent = 4});
	before = clock_now(&bench.clock);
	ck_assert_int_ge(bench_end(&bench, 100), 1);
	ck_assert_int_lt(clock_now(&bench.clock) - before, 30 * NS_PER_S);
}

/* ---- services of the Compose file ---- */

#define CONTAINER(running, port)                                                             \
	"{\"Id\":\"c1\",\"Name\":\"/x-orders-1\",\"State\":{\"Running\":" running            \
	"},\"HostConfig\":{\"NetworkMode\":\"x\"},\"NetworkSettings\":{\"Ports\":"           \
	"{\"8080/tcp\":[{\"HostIp\":\"127.0.0.1\",\"HostPort\":\"%d\"}]},\"Networks\":{}}}", \
		port

static void add_service(const char *running, size_t times)
{
	char *up = xasprintf(CONTAINER("true", fake_web_port(web)));
	char *down = xasprintf(CONTAINER("false", fake_web_port(web)));

	fake_engine_on(engine, "GET", "/containers/x-orders-1/json",
		       &(struct fake_reply){.body = *running == 't' ? up : down,
					    .times = times});
	free(up);
	free(down);
}

static void begin_with_service(void)
{
	engine = fake_engine_new();
	ck_assert_int_eq(setenv("DOCKER_HOST", fake_engine_host(engine), 1), 0);
	topology_add_aux_service(&bench.topology, "orders")->container = xstrdup(
		"x-orders-1");
	(void)add_http("http://orders:8080/new");
}

static size_t count_inspections(void)
{
	size_t n = 0;

	for (size_t i = 0; i < fake_engine_count(engine); i++)
		n += strstr(fake_engine_request(engine, i), "/x-orders-1/json") != NULL;
	return n;
}

TEST(a_service_is_reached_where_docker_says)
{
	struct bench_rows r;
	char *last;

	begin_with_service();
	add_service("true", 0);
	begin();
	bench_await_asked(&bench, "w", ALL_MEMBERS, 0, 3);
	r = finish();
	ck_assert_uint_eq(count(&r, OUTCOME_ACKED, 0), r.len);
	/* One check before the load, one for each client, and none for a request. */
	ck_assert_uint_eq(count_inspections(), 1 + (size_t)count_clients());
	last = fake_web_last(web);
	ck_assert_ptr_nonnull(strstr(last, "Host: orders:8080\r\n"));
	free(last);
	free(r.at);
}

TEST(a_service_out_of_reach_is_refused)
{
	const char *state =
		"{\"Id\":\"c1\",\"State\":{\"Running\":true},\"NetworkSettings\":{\"Networks\":"
		"{\"x\":{\"IPAddress\":\"203.0.113.5\",\"Gateway\":\"203.0.113.1\"}}}}";
	struct err e = {0};

	begin_with_service();
	fake_engine_on(engine, "GET", "/containers/x-orders-1/json",
		       &(struct fake_reply){.body = state});
	ck_assert_int_eq(request_service_check(&bench.topology,
					       bench.topology.aux_services, 8080, &e),
			 -1);
	ck_assert_msg(strstr(e.msg, "publish the port"), "%s", e.msg);
}

TEST(a_service_that_comes_back_at_another_address_is_found)
{
	struct bench_rows r;

	begin_with_service();
	bench.plan.workloads[0].every_ns = 10 * NS_PER_MS;
	add_service("true", 1 + (size_t)count_clients());
	begin();
	bench_await_asked(&bench, "w", ALL_MEMBERS, 0, 1);
	add_service("false", 3);
	fake_web_stop(web);
	bench_await_asked(&bench, "w", ALL_MEMBERS, TRANSPORT, 2);
	fake_web_free(web);
	web = fake_web_new(); /* on another port */
	add_service("true", 0);
	/* Each client must find it. The first response may still be from the old address. */
	for (int m = 0; m < count_clients(); m++)
		bench_await_asked(&bench, "w", m, 0, 2);
	r = finish();
	ck_assert_uint_ge(count(&r, OUTCOME_UNKNOWN, TRANSPORT), 2);
	ck_assert_int_eq(r.at[r.len - 1].outcome, OUTCOME_ACKED);
	free(r.at);
}

/* What Docker tells of a container, and the way to its port 80 from here, from a container beside it, and from
 * one in the machine's own network. */
static char net_x[] = "x", net_y[] = "y", net_host[] = "host";
static char ip_x[] = "172.18.0.5", ip_y[] = "172.19.0.2", ip_host[] = "10.0.0.1",
	    id[] = "";
static struct endpoint shared = {.network = net_x, .network_id = id, .ipv4 = ip_x};
static struct endpoint own = {.network = net_y, .network_id = id, .ipv4 = ip_y};
static struct port_map any = {
	.container_port = 80, .is_published = true, .host_port = 8001};
static struct port_map local = {.container_port = 80,
				.is_published = true,
				.host_ip = ip_host,
				.host_port = 8001};
static struct container_state in_x = {
	.running = true, .network_mode = net_x, .networks = &shared, .n_networks = 1};
static struct container_state in_y = {
	.running = true, .network_mode = net_y, .networks = &own, .n_networks = 1};
static struct container_state in_host = {.running = true, .network_mode = net_host};

static const struct {
	struct port_map *port;
	struct container_state *self;
	const char *want;
} ways[] = {
	{NULL, NULL, NULL}, /* the bridge of its network is not on this machine */
	{&any, NULL, "127.0.0.1:8001"},
	{&local, NULL, "10.0.0.1:8001"},
	{&any, &in_x, "172.18.0.5:80"},
	{&any, &in_y, NULL},
	{&any, &in_host, "127.0.0.1:8001"},
};

LOOP_TEST(the_way_to_a_service_depends_on_where_kchaos_runs, ARRAY_LEN(ways))
{
	struct container_state s = in_x;
	char *address;

	s.ports = ways[_i].port;
	s.n_ports = ways[_i].port != NULL;
	address = request_service_address(&s, ways[_i].self, "127.0.0.1", 80);
	if (ways[_i].want)
		ck_assert_str_eq(address ? address : "(none)", ways[_i].want);
	else
		ck_assert_ptr_null(address);
	free(address);
	s.running = false;
	ck_assert_ptr_null(request_service_address(&s, ways[_i].self, "127.0.0.1", 80));
}

TEST(a_service_in_the_machines_network_has_its_ports)
{
	char *address = request_service_address(&in_host, NULL, "127.0.0.1", 80);

	ck_assert_str_eq(address, "127.0.0.1:80");
	free(address);
}

static void refuse(const char *want)
{
	struct err e = {0};

	bench.load = load_start(&bench.plan, &bench.topology, &bench.clock, bench.record,
				BENCH_RUN, &e);
	ck_assert_ptr_null(bench.load);
	ck_assert_msg(strstr(e.msg, want) != NULL, "%s", e.msg);
}

TEST(a_host_that_nobody_knows_is_refused_before_the_load)
{
	(void)add_http("http://ordres.invalid:8080/new");
	refuse("no service of the Compose file is called 'ordres.invalid'");
}

TEST(a_service_that_was_left_out_is_refused_with_the_reason)
{
	topology_add_aux_service(&bench.topology, "orders")->left_out = xstrdup(
		"its image is not here");
	(void)add_http("http://orders:8080/new");
	refuse("service 'orders' is left out: its image is not here");
}

/* ---- commands ---- */

static struct workload_plan *add_command(const char *text)
{
	struct workload_plan *w = bench_asker(&bench, "w", OPERATION_COMMAND);

	w->target = xstrdup(text);
	return w;
}

/* Succeeds until the folder has a file "fails", which has the exit code. */
static char *until_told(char **out_file)
{
	*out_file = xasprintf("%s/fails", bench.dir);
	return xasprintf("if [ -e '%s' ]; then exit $(cat '%s'); fi; echo saved",
			 *out_file, *out_file);
}

static void write_file(const char *path, const char *text)
{
	FILE *f = fopen(path, "w");

	ck_assert_ptr_nonnull(f);
	ck_assert_int_ge(fputs(text, f), 0);
	ck_assert_int_eq(fclose(f), 0);
}

TEST(one_process_answers_all_ids_and_is_started_again)
{
	char *file = xasprintf("%s/answer", bench.dir);
	char *text = xasprintf("while read -r id; do echo noise; . '%s'; done", file);
	struct workload_plan *w = add_command(text);
	struct bench_rows r;

	w->reads_ids = true;
	w->id_form = ID_TEXT;
	write_file(file, "echo $id ok");
	begin();
	write_file(file, "echo $id failed: full");
	bench_await_asked(&bench, "w", ALL_MEMBERS, EXIT_CODES + 1, 1);
	write_file(file, "echo $id okay");
	bench_await_asked(&bench, "w", ALL_MEMBERS, TIMED_OUT, 1);
	write_file(file, "exit 7");
	bench_await_asked(&bench, "w", ALL_MEMBERS, EXIT_CODES + 7, 1);
	write_file(file, "echo $id ok");
	bench_await_asked(&bench, "w", ALL_MEMBERS, 0, 1);
	r = finish();
	ck_assert_uint_ge(count(&r, OUTCOME_REJECTED, EXIT_CODES + 1), 1);
	ck_assert_uint_ge(count(&r, OUTCOME_UNKNOWN, TIMED_OUT), 1);
	ck_assert_uint_ge(count(&r, OUTCOME_UNKNOWN, EXIT_CODES + 7), 1);
	free(r.at);
	free(file);
	free(text);
}

TEST(requests_follow_a_new_interval)
{
	struct bench_rows r;

	(void)add_command("true");
	begin();
	load_set_interval(bench.load, 0, 0);
	bench_sleep(&bench, 300);
	load_set_interval(bench.load, 0, 170 * NS_PER_MS);
	bench_await_asked(&bench, "w", ALL_MEMBERS, 0, 4);
	r = finish();
	ck_assert_int_eq(
		(r.at[r.len - 1].due_ns - r.at[r.len - 2].due_ns) % (170 * NS_PER_MS), 0);
	free(r.at);
}

TEST(a_command_serves_by_its_exit_code)
{
	struct bench_rows r;
	char *file, *text = until_told(&file);

	add_command(text)->every_ns = 100 * NS_PER_MS;
	begin();
	bench_await_asked(&bench, "w", ALL_MEMBERS, 0, 1);
	write_file(file, "7");
	bench_await_asked(&bench, "w", ALL_MEMBERS, EXIT_CODES + 7, 2);
	r = finish();
	ck_assert_uint_ge(count(&r, OUTCOME_ACKED, 0), 1);
	ck_assert_uint_ge(count(&r, OUTCOME_REJECTED, EXIT_CODES + 7), 1);
	ck_assert_int_eq(r.at[r.len - 1].offset, 7);
	free(r.at);
	free(file);
	free(text);
}

TEST(a_command_without_the_expected_text_is_not_served)
{
	struct bench_rows r;
	char *file, *text = until_told(&file);

	bench.topology.project = xstrdup("shop");
	add_command(
		"[ ! -e \"$FAILS\" ] && echo \"$KCHAOS_PROJECT $KCHAOS_BOOTSTRAP\"; exit 0")
		->contains = xstrdup("shop 127.0.0.1:");
	ck_assert_int_eq(setenv("FAILS", file, 1), 0);
	begin();
	bench_await_asked(&bench, "w", ALL_MEMBERS, 0, 1);
	write_file(file, "");
	bench_await_asked(&bench, "w", ALL_MEMBERS, EXIT_CODES, 1);
	r = finish();
	ck_assert_uint_ge(count(&r, OUTCOME_ACKED, 0), 1);
	ck_assert_uint_ge(count(&r, OUTCOME_REJECTED, EXIT_CODES), 1);
	free(r.at);
	free(file);
	free(text);
}

/* The id of the process that the command has started beside itself. */
static pid_t read_pid(const char *file)
{
	FILE *f = fopen(file, "r");
	int pid = 0;

	ck_assert_ptr_nonnull(f);
	ck_assert_int_eq(fscanf(f, "%d", &pid), 1);
	(void)fclose(f);
	return pid;
}

/* It may be left as a zombie for a moment. */
static bool is_gone(pid_t pid)
{
	for (int i = 0; i < 100; i++) {
		char *path = xasprintf("/proc/%d/stat", (int)pid), state = 'Z';
		FILE *f = fopen(path, "r");

		free(path);
		if (f) {
			if (fscanf(f, "%*d %*s %c", &state) != 1)
				state = 'Z';
			(void)fclose(f);
		}
		if (state == 'Z')
			return true;
		bench_sleep(&bench, 20);
	}
	return false;
}

TEST(a_command_that_hangs_is_killed_with_its_children)
{
	struct bench_rows r;
	char *file = xasprintf("%s/child", bench.dir);
	char *text = xasprintf(
		"[ -e '%s.hangs' ] || exit 0; sleep 60 & echo $! >'%s'; wait", file,
		file);
	char *hangs = xasprintf("%s.hangs", file);

	add_command(text)->timeout_ns = 300 * NS_PER_MS;
	begin();
	write_file(hangs, "");
	bench_await_asked(&bench, "w", ALL_MEMBERS, TIMED_OUT, 2);
	r = finish();
	ck_assert_uint_ge(count(&r, OUTCOME_UNKNOWN, TIMED_OUT), 1);
	for (size_t i = 0; i < r.len; i++)
		ck_assert_int_lt(r.at[i].done_ns - r.at[i].sent_ns, 3 * NS_PER_S);
	ck_assert(is_gone(read_pid(file)));
	free(r.at);
	free(file);
	free(text);
	free(hangs);
}

TEST(output_without_end_is_bounded)
{
	struct bench_rows r;

	add_command("head -c 3000000 /dev/zero")->every_ns = 200 * NS_PER_MS;
	begin();
	bench_await_asked(&bench, "w", ALL_MEMBERS, 0, 1);
	r = finish();
	ck_assert_uint_ge(count(&r, OUTCOME_ACKED, 0), 1);
	free(r.at);
}

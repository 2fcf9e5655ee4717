/* The watch of the engine and of the nodes' logs, against canned replies. */
#include "runner/observe/engine_watch.h"

#include "await.h"
#include "base/mem.h"
#include "base/strbuf.h"
#include "fake_engine.h"
#include "record_kit.h"
#include "runner/observe/instrument.h"
#include "unit.h"

#include <inttypes.h>
#include <unistd.h>

/* One node "kafka1" in container "kc-kafka1-1", an engine that knows it, a watch and a record. */
struct rig {
	struct kit kit;
	struct clock clock;
	struct topology topology;
	struct fake_engine *engine;
	struct engine_watch *watch;
	/* Until the watch has started: what it finds by inspecting comes first. */
	atomic_bool holds_events;
	struct run run; /* after rig_read() */
};

/* The reply is chunked in pieces of `line_bytes`: one event to each, 100 ms apart. */
enum { EVENT_BYTES = 256 };

/* An engine event, padded with blanks to EVENT_BYTES. */
static void add_event(struct strbuf *b, const char *type, const char *action,
		      const char *id, const char *attributes, int64_t wall_ns)
{
	size_t end = b->len + EVENT_BYTES;

	strbuf_addf(
		b,
		"{\"Type\":\"%s\",\"Action\":\"%s\",\"Actor\":{\"ID\":\"%s\",\"Attributes\":{%s}},"
		"\"timeNano\":%" PRId64 "}",
		type, action, id, attributes, wall_ns);
	while (b->len < end - 1)
		strbuf_addch(b, ' ');
	strbuf_addch(b, '\n');
}

#define MINE "\"name\":\"kc-kafka1-1\""

static void add_container_event(struct strbuf *b, const char *action, int64_t wall_ns)
{
	add_event(b, "container", action, "c1", MINE, wall_ns);
}

/* What inspect tells of the one container; `times` as struct fake_reply's. */
static void rig_stands(struct rig *r, const char *status, bool running, bool paused,
		       size_t times)
{
	char *body = xasprintf(
		"{\"Id\":\"c1\",\"Name\":\"/kc-kafka1-1\",\"State\":{\"Status\":\"%s\","
		"\"Running\":%s,\"Paused\":%s,\"ExitCode\":137,"
		"\"StartedAt\":\"2026-11-22T04:10:00.5Z\","
		"\"FinishedAt\":\"2026-11-22T04:11:00Z\"},\"Config\":{}}",
		status, running ? "true" : "false", paused ? "true" : "false");

	fake_engine_on(r->engine, "GET", "/containers/kc-kafka1-1/json",
		       &(struct fake_reply){.body = body, .times = times});
	free(body);
}

static void rig_events(struct rig *r, struct strbuf *events, bool stays_open,
		       size_t times)
{
	struct fake_reply reply = {.body = strbuf_text(events),
				   .len = events->len,
				   .chunk = EVENT_BYTES,
				   .pause_ms = 100,
				   .is_held = &r->holds_events,
				   .stays_open = stays_open,
				   .times = times};

	fake_engine_on(r->engine, "GET", "/events", &reply);
	strbuf_release(events);
}

static struct rig *rig_new(void)
{
	struct rig *r = xcalloc(1, sizeof(*r));

	(void)unsetenv("DOCKER_API_VERSION");
	r->kit = kit_new();
	r->engine = fake_engine_new();
	atomic_init(&r->holds_events, true);
	clock_start(&r->clock);
	*topology_add(&r->topology) = (struct node){
		.id = 1, .name = xstrdup("kafka1"), .container = xstrdup("kc-kafka1-1")};
	return r;
}

static void rig_start(struct rig *r)
{
	struct engine_watch_opts opts = {.engine = fake_engine_host(r->engine),
					 .logs_since_ns = -NS_PER_S};
	struct err e = {0};

	r->watch = engine_watch_start(&r->topology, &r->clock, r->kit.record,
				      NULL /* no observer */, &opts, &e);
	ck_assert_msg(r->watch != NULL, "%s", e.msg);
	atomic_store(&r->holds_events, false);
}

static void rig_read(struct rig *r)
{
	engine_watch_stop(r->watch);
	kit_close(&r->kit);
	kit_open(&r->kit, &r->run);
}

static void rig_free(struct rig *r)
{
	run_close(&r->run);
	fake_engine_free(r->engine);
	topology_release(&r->topology);
	kit_remove(&r->kit);
	free(r);
}

/* "start die:137 pause(inspected) ": the events in order. */
static char *emitted_events(const struct rig *r)
{
	struct strbuf b = STRBUF_INIT;

	for (size_t i = 0; i < r->run.timeline.len; i++) {
		const struct event *ev = &r->run.timeline.at[i];

		ck_assert_int_eq(ev->kind, EVENT_ENGINE);
		strbuf_addf(&b, "%s", ev->name);
		if (ev->exit_code >= 0)
			strbuf_addf(&b, ":%d", ev->exit_code);
		if (ev->text)
			strbuf_addf(&b, "(%s)", ev->text);
		strbuf_addch(&b, ' ');
	}
	return strbuf_detach(&b);
}

static void check_told(struct rig *r, const char *want)
{
	char *got = emitted_events(r);

	ck_assert_str_eq(got, want);
	free(got);
}

static bool wait_for(struct rig *r, const char *word)
{
	return kit_wait_engine(&r->kit, 1, word, NULL);
}

/* Events of the time before the watch are none of its business: all of them come later. */
#define LATER (1000 * NS_PER_S)

static int64_t wall(const struct rig *r, int64_t after_later_ns)
{
	return clock_to_wall(&r->clock, LATER + after_later_ns);
}

/* What inspect tells where there is no such container. */
static void rig_stands_nowhere(struct rig *r)
{
	fake_engine_on(
		r->engine, "GET", "/containers/kc-kafka1-1/json",
		&(struct fake_reply){.status = 404,
				     .body = "{\"message\":\"No such container: x\"}"});
}

SUITE(.timeout = 30);

TEST(a_running_node_is_reported_with_its_start_time)
{
	struct rig *r = rig_new();
	struct strbuf none = STRBUF_INIT;
	int64_t started;

	ck_assert(clock_parse_rfc3339("2026-11-22T04:10:00.5Z", &started));
	rig_events(r, &none, true, 0);
	rig_stands(r, "running", true, false, 0);
	rig_start(r);
	rig_read(r);
	check_told(r, "start(inspected) ");
	ck_assert_int_eq(r->run.timeline.at[0].at_ns,
			 clock_from_wall(&r->clock, started));
	rig_free(r);
}

TEST(a_paused_node_is_reported)
{
	struct rig *r = rig_new();
	struct strbuf none = STRBUF_INIT;

	rig_events(r, &none, true, 0);
	rig_stands(r, "paused", true, true, 0);
	rig_start(r);
	rig_read(r);
	check_told(r, "start(inspected) pause(inspected) ");
	rig_free(r);
}

TEST(an_exited_node_is_reported_as_dead)
{
	struct rig *r = rig_new();
	struct strbuf none = STRBUF_INIT;

	rig_events(r, &none, true, 0);
	rig_stands(r, "exited", false, false, 0);
	rig_start(r);
	rig_read(r);
	check_told(r, "die:137(inspected) ");
	rig_free(r);
}

TEST(a_node_that_ran_out_of_memory_is_reported)
{
	struct rig *r = rig_new();
	struct strbuf none = STRBUF_INIT;

	rig_events(r, &none, true, 0);
	fake_engine_on(
		r->engine, "GET", "/containers/kc-kafka1-1/json",
		&(struct fake_reply){
			.body = "{\"Id\":\"c1\",\"Name\":\"/kc-kafka1-1\",\"State\":{"
				"\"Status\":\"exited\",\"ExitCode\":137,"
				"\"OOMKilled\":true,"
				"\"StartedAt\":\"2026-11-22T04:10:00.5Z\","
				"\"FinishedAt\":\"2026-11-22T04:11:00Z\"},"
				"\"Config\":{}}"});
	rig_start(r);
	rig_read(r);
	check_told(r, "oom(inspected) die:137(inspected) ");
	rig_free(r);
}

TEST(an_oom_event_keeps_the_engines_name)
{
	struct rig *r = rig_new();
	struct strbuf b = STRBUF_INIT;

	rig_stands(r, "running", true, false, 0);
	add_container_event(&b, "oom", wall(r, 0));
	rig_events(r, &b, true, 0);
	rig_start(r);
	ck_assert(wait_for(r, "oom"));
	rig_read(r);
	check_told(r, "start(inspected) oom ");
	rig_free(r);
}

TEST(events_carry_the_engines_time)
{
	struct rig *r = rig_new();
	struct strbuf b = STRBUF_INIT;
	struct event ev;

	add_container_event(&b, "pause", wall(r, 123456789));
	rig_events(r, &b, true, 0);
	rig_stands_nowhere(r);
	rig_start(r);
	ck_assert(kit_wait_engine(&r->kit, 1, "pause", &ev));
	ck_assert_int_eq(ev.at_ns, LATER + 123456789);
	event_release(&ev);
	rig_read(r);
	rig_free(r);
}

TEST(a_kill_comes_with_its_signal_and_a_death_with_its_code)
{
	struct rig *r = rig_new();
	struct strbuf b = STRBUF_INIT;

	add_event(&b, "container", "kill", "c1", MINE ",\"signal\":\"9\"", wall(r, 10));
	add_event(&b, "container", "die", "c1", MINE ",\"exitCode\":\"137\"",
		  wall(r, 20));
	rig_events(r, &b, true, 0);
	rig_stands_nowhere(r);
	rig_start(r);
	ck_assert(wait_for(r, "die"));
	rig_read(r);
	check_told(r, "kill(9) die:137 ");
	rig_free(r);
}

TEST(other_containers_and_health_checks_are_ignored)
{
	struct rig *r = rig_new();
	struct strbuf b = STRBUF_INIT;

	add_event(&b, "container", "die", "c9", "\"name\":\"somebody\"", wall(r, 10));
	add_container_event(&b, "exec_start: sh", wall(r, 20));
	add_container_event(&b, "unpause", wall(r, 30));
	rig_events(r, &b, true, 0);
	rig_stands_nowhere(r);
	rig_start(r);
	ck_assert(wait_for(r, "unpause"));
	rig_read(r);
	check_told(r, "unpause ");
	rig_free(r);
}

/* Until the watch says that the cluster's containers are gone, or that they are there. */
static void await_removed(const struct rig *r, bool want)
{
	AWAIT((engine_watch_removed_ns(r->watch) > 0) == want);
}

/* Stopped, killed, paused and disconnected nodes are there, also those of an engine that was restarted. */
LOOP_TEST(only_containers_that_are_destroyed_are_gone, 2)
{
	static const char *const lives_on[] = {"kill", "die", "stop", "pause",
					       "disconnect"};
	struct rig *r = rig_new();
	struct strbuf b = STRBUF_INIT;

	for (size_t i = 0; i < ARRAY_LEN(lives_on); i++)
		add_container_event(&b, lives_on[i], wall(r, 10 * (int64_t)i));
	if (_i)
		add_container_event(&b, "destroy", wall(r, 100));
	add_container_event(&b, "rename", wall(r, 110));
	rig_events(r, &b, true, 0);
	rig_stands(r, "running", true, false, 0);
	rig_start(r);
	ck_assert(wait_for(r, "rename"));
	await_removed(r, _i == 1);
	engine_watch_stop(r->watch);
	kit_close(&r->kit);
	rig_free(r);
}

TEST(a_container_made_anew_is_there_again)
{
	struct rig *r = rig_new();
	struct strbuf b = STRBUF_INIT;

	add_container_event(&b, "destroy", wall(r, 10));
	add_container_event(&b, "create", wall(r, 20));
	rig_events(r, &b, true, 0);
	rig_stands(r, "running", true, false, 0);
	rig_start(r);
	ck_assert(wait_for(r, "create"));
	await_removed(r, false);
	engine_watch_stop(r->watch);
	kit_close(&r->kit);
	rig_free(r);
}

/* Its starts and ends are reported like a node's; its log is followed, too. */
TEST(a_companion_is_reported_with_its_own_id)
{
	struct rig *r = rig_new();
	struct strbuf b = STRBUF_INIT;
	size_t logs = 0;

	topology_add_aux_service(&r->topology, "ui")->container = xstrdup("kc-ui-1");
	topology_add_aux_service(&r->topology, "gone")->left_out = xstrdup("no image");
	add_event(&b, "container", "die", "c2", "\"name\":\"kc-ui-1\"", wall(r, 10));
	add_container_event(&b, "pause", wall(r, 20));
	rig_events(r, &b, true, 0);
	rig_stands_nowhere(r);
	fake_engine_on(
		r->engine, "GET", "/containers/kc-ui-1/json",
		&(struct fake_reply){.status = 404,
				     .body = "{\"message\":\"No such container\"}"});
	rig_start(r);
	ck_assert(wait_for(r, "pause"));
	rig_read(r);
	check_told(r, "die pause ");
	ck_assert_int_eq(r->run.timeline.at[0].node,
			 topology_any_by_name(&r->topology, "ui")->id);
	ck_assert_int_eq(r->run.timeline.at[1].node, 1);
	for (size_t i = 0; i < fake_engine_count(r->engine); i++)
		logs += strstr(fake_engine_request(r->engine, i), "kc-ui-1/logs") != NULL;
	ck_assert_uint_gt(logs, 0);
	rig_free(r);
}

TEST(a_network_event_is_matched_by_container_id)
{
	struct rig *r = rig_new();
	struct strbuf b = STRBUF_INIT;

	add_event(&b, "network", "disconnect", "n1",
		  "\"name\":\"kc_default\",\"container\":\"c1\"", wall(r, 10));
	rig_events(r, &b, true, 0);
	rig_stands(r, "running", true, false, 0);
	rig_start(r);
	ck_assert(wait_for(r, "disconnect"));
	rig_read(r);
	ck_assert_uint_eq(r->run.timeline.len, 2);
	ck_assert_str_eq(r->run.timeline.at[1].text, "kc_default");
	rig_free(r);
}

TEST(lost_events_are_asked_for_again_from_the_last_one_on)
{
	struct rig *r = rig_new();
	struct strbuf b = STRBUF_INIT;
	char *want = xasprintf("GET /v1.41/events?since=%" PRId64 ".%09" PRId64 "&",
			       wall(r, 10) / NS_PER_S, wall(r, 10) % NS_PER_S);
	bool found = false;

	add_container_event(&b, "pause", wall(r, 10));
	rig_events(r, &b, false, 1);
	add_container_event(&b, "pause", wall(r, 10)); /* reported before */
	add_container_event(&b, "unpause", wall(r, 20));
	rig_events(r, &b, true, 0);
	rig_stands_nowhere(r);
	rig_start(r);
	ck_assert(wait_for(r, "unpause"));
	for (size_t i = 0; i < fake_engine_count(r->engine); i++)
		found |= strncmp(fake_engine_request(r->engine, i), want, strlen(want)) ==
			 0;
	ck_assert(found);
	rig_read(r);
	check_told(r, "pause unpause ");
	free(want);
	rig_free(r);
}

TEST(a_change_without_an_event_is_found_by_inspecting)
{
	struct rig *r = rig_new();
	struct strbuf none = STRBUF_INIT;

	rig_events(r, &none, false, 1);
	rig_events(r, &none, true, 0);
	rig_stands(r, "running", true, false, 2); /* for its id, and at the start */
	rig_stands(r, "exited", false, false, 0);
	rig_start(r);
	ck_assert(wait_for(r, "die"));
	rig_read(r);
	check_told(r, "start(inspected) die:137(inspected) ");
	rig_free(r);
}

TEST(engine_events_reach_the_observers_view)
{
	struct rig *r = rig_new();
	struct engine_watch_opts opts = {.engine = fake_engine_host(r->engine)};
	struct strbuf none = STRBUF_INIT;
	struct err e = {0};
	struct observer *o = observer_start(&r->topology, &r->clock, r->kit.record, NULL,
					    &e);
	struct view v;

	rig_events(r, &none, true, 0);
	rig_stands(r, "paused", true, true, 0);
	r->watch = engine_watch_start(&r->topology, &r->clock, r->kit.record, o, &opts,
				      &e);
	ck_assert_msg(r->watch != NULL, "%s", e.msg);
	observer_view(o, &v);
	ck_assert_int_eq(v.nodes[0].process, PROCESS_PAUSED);
	view_release(&v);
	engine_watch_stop(r->watch);
	r->watch = NULL;
	observer_stop(o);
	rig_read(r);
	rig_free(r);
}

/* A frame of the engine's log stream: one line with its time. */
static void add_line(struct strbuf *b, int stream, int64_t wall_ns, const char *text)
{
	char *stamp = clock_format_wall((char[64]){0}, 64, wall_ns);
	char *line = xasprintf("%s %s\n", stamp, text);
	char head[8] = {(char)stream, 0, 0, 0, 0, 0, 0, (char)strlen(line)};

	strbuf_add(b, head, sizeof(head));
	strbuf_addstr(b, line);
	free(line);
}

static void rig_log(struct rig *r, struct strbuf *lines, bool stays_open, size_t times)
{
	struct fake_reply reply = {.body = strbuf_text(lines),
				   .len = lines->len,
				   .chunk = 8192,
				   .stays_open = stays_open,
				   .times = times};

	fake_engine_on(r->engine, "GET", "/containers/kc-kafka1-1/logs", &reply);
	strbuf_release(lines);
}

static size_t count_asked(struct rig *r, const char *start)
{
	size_t n = 0;

	for (size_t i = 0; i < fake_engine_count(r->engine); i++)
		n += strncmp(fake_engine_request(r->engine, i), start, strlen(start)) ==
		     0;
	return n;
}

static void await_asked(struct rig *r, const char *start, size_t want)
{
	AWAIT(count_asked(r, start) >= want);
}

static char *read_log(const struct rig *r)
{
	struct strbuf b = STRBUF_INIT;
	struct node_log_line *lines;
	struct err e = {0};
	size_t n;

	ck_assert_int_eq(run_log_lines(&r->run, INT64_MIN, INT64_MAX, &lines, &n, &e), 0);
	for (size_t i = 0; i < n; i++)
		strbuf_addf(&b, "%" PRId64 "%s%s|", lines[i].at_ns / NS_PER_MS,
			    lines[i].is_stderr ? "!" : " ", lines[i].text);
	run_log_lines_free(lines, n);
	return strbuf_detach(&b);
}

static bool has_logged(struct rig *r)
{
	char *log;
	bool has;

	record_flush(r->kit.record);
	kit_open(&r->kit, &r->run);
	log = read_log(r);
	has = *log != '\0';
	free(log);
	run_close(&r->run);
	return has;
}

static void check_log(struct rig *r, const char *want)
{
	char *got = read_log(r);

	ck_assert_str_eq(got, want);
	free(got);
}

/* A wall-clock instant of whole ms, so that three decimals tell it all. */
static int64_t whole_ms(struct rig *r)
{
	r->clock.wall_start_ns -= r->clock.wall_start_ns % NS_PER_MS;
	return r->clock.wall_start_ns;
}

#define LOGS "GET /v1.41/containers/kc-kafka1-1/logs"

TEST(a_log_is_written_with_run_time)
{
	struct rig *r = rig_new();
	struct strbuf b = STRBUF_INIT;
	int64_t zero = whole_ms(r);

	rig_events(r, &b, true, 0);
	rig_stands(r, "running", true, false, 0);
	add_line(&b, 1, zero + 5 * NS_PER_MS, "hello");
	add_line(&b, 2, zero + 7 * NS_PER_MS, "oops");
	rig_log(r, &b, false, 1);
	rig_log(r, &b, true, 0);
	rig_start(r);
	await_asked(r, LOGS, 2); /* the first one has ended: it is read */
	rig_read(r);
	check_log(r, "5 hello|7!oops|");
	rig_free(r);
}

TEST(a_log_goes_on_after_its_node_started_again_without_doubles)
{
	struct rig *r = rig_new();
	struct strbuf b = STRBUF_INIT;
	int64_t zero = whole_ms(r);

	add_container_event(&b, "start", wall(r, 0));
	rig_events(r, &b, true, 0);
	rig_stands(r, "exited", false, false, 0);
	add_line(&b, 1, zero + 5 * NS_PER_MS, "one");
	rig_log(r, &b, false, 1);
	add_line(&b, 1, zero + 5 * NS_PER_MS, "one");
	add_line(&b, 1, zero + 30 * NS_PER_MS, "two");
	rig_log(r, &b, false, 1);
	rig_log(r, &b, true, 0);
	rig_start(r);
	await_asked(r, LOGS, 3);
	rig_read(r);
	check_log(r, "5 one|30 two|");
	rig_free(r);
}

TEST(the_log_of_a_node_that_is_down_is_read_once)
{
	struct rig *r = rig_new();
	struct strbuf b = STRBUF_INIT;

	rig_events(r, &b, true, 0);
	rig_stands(r, "exited", false, false, 0);
	add_line(&b, 1, whole_ms(r), "last words");
	rig_log(r, &b, false, 0);
	rig_start(r);
	AWAIT(has_logged(r));
	(void)usleep(350000); /* three tries' time: none is to come */
	ck_assert_uint_eq(count_asked(r, LOGS), 1);
	rig_read(r);
	check_log(r, "0 last words|");
	rig_free(r);
}

TEST(an_engine_that_is_not_there_is_a_failure_at_the_start)
{
	struct rig *r = rig_new();
	struct engine_watch_opts opts = {.engine = fake_engine_host(r->engine)};
	struct err e = {0};

	fake_engine_die(r->engine);
	ck_assert_ptr_null(engine_watch_start(&r->topology, &r->clock, r->kit.record,
					      NULL, &opts, &e));
	ck_assert_int_eq(e.kind, ERR_ENVIRONMENT);
	rig_read(r);
	rig_free(r);
}

TEST(an_engine_that_dies_is_survived)
{
	struct rig *r = rig_new();
	struct strbuf none = STRBUF_INIT;

	rig_events(r, &none, true, 0);
	rig_stands_nowhere(r);
	rig_start(r);
	fake_engine_die(r->engine);
	(void)usleep(300000); /* for the watch to find out */
	rig_read(r);
	rig_free(r);
}

static bool is_instrument(const struct event *ev, UNUSED const void *arg)
{
	return ev->kind == EVENT_INSTRUMENT;
}

TEST(our_own_lateness_is_reported_each_second)
{
	struct kit k = kit_new();
	struct err e = {0};
	struct clock c;
	struct instrument *i;
	struct run run;

	clock_start(&c);
	i = instrument_start(&c, k.record, &e);
	ck_assert_msg(i != NULL, "%s", e.msg);
	ck_assert(kit_wait_event(&k, is_instrument, NULL, NULL));
	instrument_stop(i);
	kit_close(&k);
	kit_open(&k, &run);
	ck_assert_uint_ge(run.timeline.len, 2); /* the whole second and the rest */
	ck_assert_int_gt(run.timeline.at[0].late_ns, 0);
	ck_assert_int_gt(run.timeline.at[0].cpu_ns, 0);
	ck_assert_int_gt(run.timeline.at[0].rss_kib, 100);
	run_close(&run);
	kit_remove(&k);
}

#include "runner/load/drivers/java_tool.h"

#include "base/label_names.h"
#include "base/log.h"
#include "base/mem.h"
#include "docker/docker.h"
#include "docker/streams.h"

#include <ctype.h>

#define CONFIG_FILE "/tmp/kchaos-client.properties"

enum { CALL_MS = 20 * 1000 };
static const int64_t TOOL_OPEN_AGAIN_NS = 200 * NS_PER_MS;

/*
 * Images of different makers have the script in different folders. $0 is the option for the
 * configuration before Kafka 4.2 (Confluent 8.2), which replaces it. The name of a jar has the
 * version; an image's tag may not.
 */
static const char SCRIPT[] =
	"PATH=$PATH:/opt/kafka/bin:/opt/bitnami/kafka/bin; "
	"run=$(command -v kafka-run-class.sh || command -v kafka-run-class) || "
	"{ echo 'the image has no kafka-run-class.sh' >&2; exit 127; }; "
	"option=$0; top=${run%/*}/..; "
	"for jar in \"$top\"/libs/* \"$top\"/share/java/kafka/*; do "
	"case ${jar##*/kafka-tools-} in [37].* | [48].[01].*) ;; "
	"[1-9]*) option=--command-config ;; esac; done; "
	"exec \"$run\" \"$@\" \"$option\" " CONFIG_FILE;

struct java_tool {
	struct client *client;
	struct control *control;
	java_event_fn *on_event;
	struct engine *engine;
	char *container;
	struct streams *streams; /* of the thread that polls */
	bool is_open;            /* the log is being read */
	bool has_ended;
	bool is_ending; /* it got the signal to end */
	bool is_frozen;
	int64_t not_before_ns; /* the log is not opened again before */
	int64_t last_wall_ns;  /* of the last line */
	int64_t clock_offset;  /* from the container's clock to that of the run */
	char *last_words;      /* the last line that was no event */
};

/* ---- its container ---- */

void java_add_option(struct text_list *to, const char *option, const char *value)
{
	text_list_add(to, option);
	text_list_add(to, value);
}

/* The brokers by the names that they have in their own network. */
static char *java_bootstrap(const struct topology *t, const struct ids *only)
{
	struct strbuf text = STRBUF_INIT;

	for (size_t i = 0; i < t->len; i++)
		if (t->nodes[i].listens.replication &&
		    (!only->len || ids_has(only, t->nodes[i].id)))
			strbuf_addf(&text, "%s%s:%d", text.len ? "," : "",
				    t->nodes[i].name, t->nodes[i].listens.replication);
	return strbuf_detach(&text);
}

static void java_set_command(struct container_spec *s, const struct java_tool_spec *spec,
			     const char *bootstrap)
{
	struct text_list *to = &s->entrypoint;

	text_list_add(to, "sh");
	text_list_add(to, "-c");
	text_list_add(to, SCRIPT);
	text_list_add(to, spec->config_option);
	text_list_add(to, spec->class_name);
	java_add_option(to, "--topic", spec->client->plan->topic);
	java_add_option(to, "--bootstrap-server", bootstrap);
	for (size_t i = 0; i < spec->arguments->len; i++)
		text_list_add(to, spec->arguments->items[i]);
	s->clears_cmd = true;
}

static void java_fill_spec(struct container_spec *s, const struct java_tool_spec *spec,
			   const struct container_state *broker, const char *bootstrap)
{
	const char *project = spec->client->control->topology->project;

	s->name = xasprintf("%s-%s-%d-%08x", project, spec->client->plan->name,
			    spec->client->member, spec->client->control->run_id);
	s->image = xstrdup(broker->image_id);
	java_set_command(s, spec, bootstrap);
	text_list_add(&s->env, "KAFKA_HEAP_OPTS=-Xmx128m");
	for (size_t i = 0; i < broker->n_networks; i++)
		GROW(s->networks, s->n_networks)->network = xstrdup(
			broker->networks[i].network);
	text_list_add(&s->cap_drop, "ALL");
	text_list_add(&s->health.test, "NONE");
	s->log_driver = xstrdup("json-file"); /* others may not allow reading */
	pair_list_set(&s->labels, LABEL_PROJECT, project);
	pair_list_set(&s->labels, LABEL_ROLE, "helper");
	if (pair_list_get(&broker->labels, LABEL_CPU_PRIORITY)) {
		s->cpu_shares = broker->cpu_shares;
		s->cgroup_parent = xstrdup(broker->cgroup_parent);
	}
}

/* A line of a Java properties file: a backslash begins an escape sequence. */
static void java_add_property(struct strbuf *to, const struct param *p)
{
	strbuf_addf(to, "%s=", p->name);
	for (const char *c = p->text; *c; c++) {
		if (*c == '\\' || *c == '\n')
			strbuf_addch(to, '\\');
		strbuf_addch(to, (char)(*c == '\n' ? 'n' : *c));
	}
	strbuf_addch(to, '\n');
}

static int java_copy_config(struct java_tool *t, const struct java_tool_spec *spec,
			    struct err *e)
{
	struct strbuf text = STRBUF_INIT;
	struct file_copy file = {.path = xstrdup(CONFIG_FILE), .mode = 0444};
	enum engine_result result;

	for (size_t i = 0; i < spec->config->len; i++)
		java_add_property(&text, &spec->config->item[i]);
	for (size_t i = 0; i < spec->client->plan->config.len; i++)
		java_add_property(&text, &spec->client->plan->config.item[i]);
	file.text = strbuf_detach(&text);
	result = container_copy_file(t->engine, t->container, &file, e);
	free(file.path);
	free(file.text);
	if (result == ENGINE_GONE)
		return err_set(e, CODE_CONTAINER_GONE, "its container was removed");
	return result == ENGINE_FAILED ? -1 : 0;
}

static int java_create(struct java_tool *t, const struct java_tool_spec *spec,
		       const char *bootstrap, struct err *e)
{
	const struct topology *topology = spec->client->control->topology;
	struct container_state broker = {0};
	struct container_spec s = {0};
	enum engine_result result = container_inspect(
		t->engine, topology->nodes[0].container, &broker, e);
	int rc = result == ENGINE_FAILED ? -1 : 0;

	if (result == ENGINE_GONE || (rc == 0 && broker.n_networks == 0))
		rc = err_set(e, CODE_CONTAINER_GONE, "%s has no network to join",
			     node_title(&topology->nodes[0]).text);
	if (rc == 0) {
		java_fill_spec(&s, spec, &broker, bootstrap);
		rc = container_create(t->engine, &s, &t->container, e);
	}
	container_spec_release(&s);
	container_state_release(&broker);
	return rc;
}

static int java_launch(struct java_tool *t, const struct java_tool_spec *spec,
		       struct err *e)
{
	char *bootstrap = java_bootstrap(spec->client->control->topology,
					 &spec->client->plan->bootstrap_nodes);
	int rc = -1;

	if (spec->client->control->topology->hosts.len > 0)
		err_set(e, CODE_NO_LOAD, "the cluster is on several hosts");
	else
		t->engine = engine_open(NULL, e);
	if (!*bootstrap && t->engine)
		err_set(e, CODE_NO_LOAD,
			"the brokers' settings do not show the listener that they use among "
			"themselves");
	else if (t->engine && java_create(t, spec, bootstrap, e) == 0 &&
		 java_copy_config(t, spec, e) == 0)
		rc = container_start(t->engine, t->container, e) < 0 ? -1 : 0;
	free(bootstrap);
	return rc;
}

struct java_tool *java_tool_start(const struct java_tool_spec *spec, struct err *e)
{
	struct java_tool *t = xcalloc(1, sizeof(*t));

	*t = (struct java_tool){.client = spec->client,
				.control = spec->client->control,
				.on_event = spec->on_event,
				.clock_offset = INT64_MAX,
				.last_words = xstrdup("")};
	if (java_launch(t, spec, e) == 0)
		return t;
	(void)err_wrap(e, "cannot start Kafka's Java client in a container");
	java_tool_free(t);
	return NULL;
}

int java_tool_freeze(struct java_tool *t, bool is_frozen, struct err *e)
{
	enum engine_result result;

	if (t->is_frozen == is_frozen)
		return 0;
	engine_set_timeout(t->engine, CALL_MS);
	result = is_frozen ? container_pause(t->engine, t->container, e)
			   : container_unpause(t->engine, t->container, e);
	if (result == ENGINE_GONE)
		return err_set(e, CODE_CONTAINER_GONE, "its container was removed");
	if (result == ENGINE_FAILED)
		return -1;
	t->is_frozen = is_frozen;
	return 0;
}

/* A frozen process would not react to the signal. */
static int java_send_signal(struct java_tool *t, const char *signal, struct err *e)
{
	if (java_tool_freeze(t, false, e) < 0)
		return -1;
	t->is_ending = true;
	engine_set_timeout(t->engine, CALL_MS);
	if (container_kill(t->engine, t->container, signal, e) != ENGINE_FAILED)
		return 0;
	t->is_ending = false;
	return -1;
}

static bool java_await_end(struct java_tool *t, int64_t timeout_ns)
{
	int64_t until = control_now(t->control) + timeout_ns;

	while (java_tool_poll(t, LOAD_GLANCE_MS))
		if (control_now(t->control) >= until)
			return false;
	return true;
}

void java_tool_end(struct java_tool *t)
{
	struct err e = {0};

	if (java_send_signal(t, "SIGTERM", &e) < 0)
		log_warning(CODE_HELPER_FAILED, t->client->plan->name, "%s", e.msg);
}

bool java_tool_end_wait(struct java_tool *t, int64_t timeout_ns)
{
	java_tool_end(t);
	return java_await_end(t, timeout_ns);
}

int java_tool_stop(struct java_tool *t, struct client_effect *effect, struct err *e)
{
	if (effect->state == CLIENT_STOPPED && java_tool_end_wait(t, CLIENT_STOP_NS)) {
		effect->at_ns = control_now(t->control);
		return 0;
	}
	effect->state = CLIENT_KILLED;
	if (java_send_signal(t, "SIGKILL", e) < 0)
		return -1;
	/* It has ended; its log may be incomplete. */
	(void)java_await_end(t, CALL_MS * NS_PER_MS);
	return 0;
}

void java_tool_free(struct java_tool *t)
{
	struct err e = {0};

	if (!t)
		return;
	streams_free(t->streams);
	if (t->container &&
	    container_remove(t->engine, t->container, true, true, &e) == ENGINE_FAILED)
		log_warning(CODE_HELPER_STAYS, t->client->plan->name,
			    "its container may stay until 'kchaos down %s': %s",
			    t->control->topology->project, e.msg);
	engine_close(t->engine);
	free(t->container);
	free(t->last_words);
	free(t);
}

/* ---- its events ---- */

int64_t java_tool_time(const struct java_tool *t, int64_t container_ms)
{
	return container_ms * NS_PER_MS + t->clock_offset;
}

static void java_compare_clocks(struct java_tool *t, int64_t container_ms)
{
	int64_t offset = control_now(t->control) - container_ms * NS_PER_MS;

	if (offset < t->clock_offset)
		t->clock_offset = offset;
}

static void java_on_event(struct java_tool *t, const char *text, size_t len)
{
	struct err ignored = {0}; /* a line that is cut has no complete event */
	json_t *o = js_parse(text, len, &ignored);
	struct java_event event = {.name = js_text(o, "name"),
				   .at_ms = js_int(o, "timestamp"),
				   .members = o};

	if (event.at_ms > 0) {
		java_compare_clocks(t, event.at_ms);
		event.at_ns = java_tool_time(t, event.at_ms);
		t->on_event(t->client, &event);
	}
	json_decref(o);
}

/* The lines of a stack trace are indented; the line before them has the cause. */
static void java_on_line(struct java_tool *t, const struct container_log_line *line)
{
	t->last_wall_ns = line->wall_ns;
	if (!line->is_stderr && line->text[0] == '{') {
		java_on_event(t, line->text, line->len);
		return;
	}
	log_debug(t->client->plan->name, "%s", line->text);
	if (line->len == 0 || isspace((unsigned char)line->text[0]))
		return;
	free(t->last_words);
	t->last_words = xstrdup(line->text);
}

static void java_on_log(void *arg, const struct logs_news *n)
{
	struct java_tool *t = arg;

	if (n->news == STREAM_ITEM)
		java_on_line(t, n->line);
	else if (n->news != STREAM_OPENED)
		t->is_open = false;
}

static void java_report_end(const struct java_tool *t)
{
	client_fact(t->client, FACT(JAVA_ENDED, t->last_words));
	log_warning(CODE_HELPER_FAILED, t->client->plan->name,
		    "the Java client has ended: %s", t->last_words);
}

/* The log also ends when the Docker daemon is restarted. */
static void java_open_log(struct java_tool *t)
{
	struct container_state state = {0};
	struct err ignored = {0}; /* tried again */
	bool is_first = !t->streams;

	if (control_now(t->control) < t->not_before_ns)
		return;
	t->not_before_ns = control_now(t->control) + TOOL_OPEN_AGAIN_NS;
	if (is_first)
		t->streams = streams_new(engine_where(t->engine), &ignored);
	if (!is_first) {
		enum engine_result result = container_inspect(t->engine, t->container,
							      &state, &ignored);

		t->has_ended = result == ENGINE_GONE ||
			       (result == ENGINE_DONE && !state.running);
		container_state_release(&state);
		if (t->has_ended && !t->is_ending)
			java_report_end(t);
	}
	t->is_open = t->streams && !t->has_ended &&
		     streams_logs(t->streams, t->container, 0, t->last_wall_ns,
				  java_on_log, t) != 0;
}

bool java_tool_poll(struct java_tool *t, int timeout_ms)
{
	struct err ignored = {0}; /* then the log is opened again */

	if (!t->is_open && !t->has_ended)
		java_open_log(t);
	if (!t->is_open)
		clock_sleep_until(t->control->clock,
				  control_now(t->control) + timeout_ms * NS_PER_MS);
	else if (streams_run_once(t->streams, timeout_ms, &ignored) < 0)
		t->is_open = false;
	return !t->has_ended;
}

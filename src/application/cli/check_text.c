#include "application/cli/check_text.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/yaml/quote.h"
#include "model/plan/request_id.h"
#include "runner/scenario/script_source.h"

#include <ctype.h>
#include <inttypes.h>

static void check_add_value(struct strbuf *out, const char *before, const char *value,
			    const char *after)
{
	strbuf_addstr(out, before);
	yaml_add_literal(out, value);
	strbuf_addstr(out, after);
}

/* "KEY: [a, b]" of the items from `first` on; nothing without one. */
static void check_add_list(struct strbuf *out, const char *key, const struct text_list *l,
			   size_t first)
{
	if (first < l->len)
		strbuf_addf(out, "%s: [", key);
	for (size_t i = first; i < l->len; i++)
		check_add_value(out, "", l->items[i], i + 1 < l->len ? ", " : "]\n");
}

static void check_add_cluster(const struct check_request *r, struct strbuf *out)
{
	strbuf_addstr(
		out,
		"name: check\n"
		"title: Does the application lose or duplicate records when Kafka fails?\n\n");
	check_add_value(out, "cluster:\n  compose: ", r->compose.items[0], "\n");
	check_add_list(out, "  merge", &r->compose, 1);
	check_add_list(out, "  in_place", &r->in_place, 0);
	check_add_list(out, "  allow_outside", &r->allowed_outside, 0);
	check_add_list(out, "  block_outside", &r->blocked_outside, 0);
	if (r->image)
		check_add_value(out, "  image: ", r->image, "\n");
	if (r->client_config)
		check_add_value(out, "  client: ", r->client_config, "\n");
	if (r->is_shipped)
		strbuf_addstr(
			out,
			"  variables: {SESSION_TIMEOUT_MS: 4000, HEARTBEAT_INTERVAL_MS: 500}\n");
	else if (r->profiles)
		check_add_value(out, "  variables: {COMPOSE_PROFILES: ", r->profiles,
				"}\n");
	if (r->kafka)
		check_add_value(out, "  kafka: ", r->kafka, "\n");
	if (r->nodes)
		strbuf_addf(
			out,
			"  nodes: %d          # instead of the file's Kafka\n"
			"  settings:         # shorter than Kafka's defaults, to save time\n"
			"    broker.session.timeout.ms: 4000\n"
			"    broker.heartbeat.interval.ms: 500\n"
			"    group.initial.rebalance.delay.ms: 0\n",
			r->nodes);
	strbuf_addf(out,
		    "  services: all     # also those whose images must be pulled\n\n"
		    "capture: true       # see what the clients send and are answered\n"
		    "watch: all          # follow the offsets of all topics and groups\n"
		    "delivery: %s\n",
		    r->is_exactly_once ? "exactly-once" : "at-least-once");
	check_add_list(out, "ignore", &r->ignored, 0);
	strbuf_addch(out, '\n');
}

/* COMMAND or SERVICE:COMMAND, as the keys `run` and `in`. */
static void check_add_command(const struct check_request *r, const char *text,
			      const char *before_run, const char *before_in,
			      struct strbuf *out)
{
	size_t len = strcspn(text, ":");
	char *service = xstrndup(text, len);
	bool is_inside = text[len] && text_list_has(&r->services, service);

	check_add_value(out, before_run, is_inside ? text + len + 1 : text, "\n");
	if (is_inside)
		check_add_value(out, before_in, service, "\n");
	free(service);
}

static void check_add_setup(const struct check_request *r, struct strbuf *out)
{
	for (size_t i = 0; i < r->setup.len; i++)
		check_add_command(r, r->setup.items[i],
				  i ? "  - run: " : "setup:\n  - run: ", "    in: ", out);
	if (r->setup.len)
		strbuf_addch(out, '\n');
}

/* ---- workloads ---- */

/* "8080/orders" */
static bool text_is_port_and_path(const char *text)
{
	size_t digits = strspn(text, "0123456789");

	return digits && (!text[digits] || text[digits] == '/');
}

/* With a service of that name, "log:" begins a command in it. */
static bool place_is_log(const struct check_request *r, const char *place)
{
	return str_starts(place, "log:") && !text_list_has(&r->services, "log");
}

/* SERVICE or SERVICE:TEXT */
static void check_add_log(const char *place, struct strbuf *out)
{
	size_t n = strcspn(place, ":");
	char *service = xstrndup(place, n);

	check_add_value(out, "      - log: ", service, "\n");
	if (place[n] && place[n + 1])
		check_add_value(out, "        contains: ", place + n + 1, "\n");
	free(service);
}

static int check_add_stage(const struct check_request *r, const char *option,
			   const char *place, struct strbuf *out, struct err *e)
{
	const char *colon = strchr(place, ':');
	char *service;

	if (!colon || colon == place || !colon[1])
		return err_set(
			e, CODE_OPTION_VALUE,
			"option '--%s' must be topic:NAME, log:SERVICE, a URL, command:TEXT or SERVICE:TEXT, not '%.100s'",
			option, place);
	if (str_starts(place, "http://") || str_starts(place, "https://")) {
		check_add_value(out, "      - url: ", place, "\n");
	} else if (str_starts(place, "topic:")) {
		check_add_value(out, "      - topic: ", colon + 1, "\n");
	} else if (place_is_log(r, place)) {
		check_add_log(colon + 1, out);
	} else if (text_is_port_and_path(colon + 1)) {
		return err_set(
			e, CODE_OPTION_VALUE,
			"option '--%s': a URL needs its scheme, as in 'http://%.100s'",
			option, place);
	} else {
		check_add_value(out, "      - command: ", colon + 1, "\n");
		service = xstrndup(place, (size_t)(colon - place));
		if (strcmp(service, "command") != 0)
			check_add_value(out, "        in: ", service, "\n");
		free(service);
	}
	return 0;
}

static bool check_has_id(const struct check_request *r)
{
	bool has = r->id_from || r->send;

	for (enum id_form form = ID_TEXT; form <= ID_NUMBER; form++) {
		has |= text_has_placeholder(r->url, form) ||
		       text_has_placeholder(r->body, form) ||
		       text_has_placeholder(r->key, form);
		for (size_t i = 0; i < r->headers.len; i++)
			has |= text_has_placeholder(r->headers.items[i].value, form);
	}
	return has;
}

static bool check_has_key(const struct check_request *r)
{
	bool has = text_has_key_placeholder(r->url) ||
		   text_has_key_placeholder(r->body) ||
		   text_has_key_placeholder(r->key) || text_has_key_placeholder(r->send);

	for (size_t i = 0; i < r->headers.len; i++)
		has |= text_has_key_placeholder(r->headers.items[i].value);
	return has;
}

bool check_finds_path(const struct check_request *r)
{
	for (size_t i = 0; i < r->arrives.len; i++)
		if (r->topic || str_starts(r->arrives.items[i], "topic:"))
			return false;
	return (r->url || r->topic || r->send) && check_has_id(r);
}

char *check_capitals(const char *text)
{
	char *copy = xstrdup_or_null(text);

	for (char *c = copy; c && *c; c++)
		if (*c >= 'a' && *c <= 'z')
			*c = (char)(*c - 'a' + 'A');
		else if (!isalnum((unsigned char)*c))
			*c = '_';
	return copy;
}

static void check_add_headers(const struct pair_list *headers, struct strbuf *out)
{
	for (size_t i = 0; i < headers->len; i++) {
		check_add_value(out, i ? "      " : "    headers:\n      ",
				headers->items[i].key, ": ");
		check_add_value(out, "", headers->items[i].value, "\n");
	}
}

static const char check_arrives[] =
	"    arrives:   # where each id must be found, in turn\n";

static void check_add_found(const struct workload_plan *w, struct strbuf *out)
{
	strbuf_addstr(out, check_arrives);
	for (size_t i = 0; i < w->n_arrives; i++) {
		const struct stage_plan *s = &w->arrives[i];

		strbuf_addf(out, "      - %s", stage_kind_name(s->kind));
		check_add_value(out, ": ", s->target, "\n");
		if (s->service)
			check_add_value(out, "        in: ", s->service, "\n");
		if (s->database)
			check_add_value(out, "        database: ", s->database, "\n");
		if (s->skips)
			strbuf_addf(out, "        after: %d\n", stage_parent(w, i) + 1);
		if (s->times > 1)
			strbuf_addf(out, "        times: %d\n", s->times);
		if (s->contains)
			check_add_value(out, "        contains: ", s->contains, "\n");
		if (s->has_aliases)
			strbuf_addstr(out, "        aliases: true\n");
		if (s->by && s->kind != STAGE_LOG)
			check_add_value(out, "        by: ", s->by, "\n");
		if (s->role == STAGE_PASSES_ON)
			strbuf_addstr(
				out,
				"        role: passes-on   # it deletes its rows; else: keeps\n");
	}
}

/* The topic that kchaos writes to is the first stage, whether it is named or not. */
static int check_add_stages(const struct check_request *r, struct strbuf *out,
			    struct err *e)
{
	const char *first = r->arrives.items[0];

	if (!check_has_id(r))
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"option '--arrives' needs an id to look for: write {id}, {uuid} or {number} into '--body' or '--%s'",
			r->url ? "url" : "key");
	strbuf_addstr(out, check_arrives);
	if (r->topic && !(str_starts(first, "topic:") &&
			  strcmp(first + strlen("topic:"), r->topic) == 0))
		check_add_value(out, "      - topic: ", r->topic, "\n");
	for (size_t i = 0; i < r->arrives.len; i++)
		if (check_add_stage(r, "arrives", r->arrives.items[i], out, e) < 0)
			return -1;
	return 0;
}

static bool check_names_only_logs(const struct check_request *r)
{
	for (size_t i = 0; i < r->arrives.len; i++)
		if (!place_is_log(r, r->arrives.items[i]))
			return false;
	return true;
}

static int check_add_path(const struct check_request *r, struct strbuf *out,
			  struct err *e)
{
	if (r->id_from)
		check_add_value(out, "    id_from: ", r->id_from, "\n");
	strbuf_addstr(out, r->dead_letters.len ? "    dead_letters:\n" : "");
	for (size_t i = 0; i < r->dead_letters.len; i++)
		if (check_add_stage(r, "dead-letters", r->dead_letters.items[i], out, e) <
		    0)
			return -1;
	if (r->found) {
		check_add_found(r->found, out);
		return 0;
	}
	if (check_finds_path(r))
		strbuf_addstr(out, "    find_path: true\n");
	if (!r->arrives.len || (check_finds_path(r) && check_names_only_logs(r)))
		check_add_list(out, "    databases", &r->searched, 0);
	return r->arrives.len ? check_add_stages(r, out, e) : 0;
}

static void check_add_sender(const char *command, struct strbuf *out)
{
	check_add_value(out, "  users:\n    ask: command\n    command: ", command, "\n");
	for (enum id_form form = ID_TEXT; form <= ID_NUMBER; form++)
		if (text_has_placeholder(command, form))
			return;
	strbuf_addstr(out, "    stdin: id   # or uuid, or number\n");
}

static int check_add_requests(const struct check_request *r, struct strbuf *out,
			      struct err *e)
{
	if (r->send)
		check_add_sender(r->send, out);
	else if (r->url)
		check_add_value(out, "  users:\n    ask: http\n    url: ", r->url, "\n");
	else
		check_add_value(out, "  users:\n    ask: record\n    topic: ", r->topic,
				"\n");
	if (r->url && (r->method || r->body))
		check_add_value(out, "    method: ", r->method ? r->method : "POST",
				"\n");
	if (r->key)
		check_add_value(out, "    key: ", r->key, "\n");
	if (r->body_file)
		check_add_value(out, "    body_file: ", r->body_file, "\n");
	else if (r->body)
		check_add_value(out, "    body: ", r->body, "\n");
	check_add_headers(&r->headers, out);
	if (check_has_key(r))
		strbuf_addstr(out, "    keys: 5   # {key} is 1 to 5, in turn\n");
	if (r->every_ns)
		strbuf_addf(out, "    every: %" PRId64 "ms\n", r->every_ns / NS_PER_MS);
	else
		strbuf_addstr(
			out,
			"    every: 100ms\n    fit_rate: true   # more rarely if a reader is too slow\n");
	strbuf_addstr(out, "    timeout: 10s\n    late_after: 2s\n");
	return r->arrives.len || check_has_id(r) ? check_add_path(r, out, e) : 0;
}

static const char *check_option_of_ids(const struct check_request *r)
{
	if (r->is_in_order)
		return "in-order";
	return r->dead_letters.len ? "dead-letters" : NULL;
}

/* One that was given, and is about requests; or NULL. */
static const char *check_request_option(const struct check_request *r)
{
	if (r->body)
		return "body";
	if (r->arrives.len)
		return "arrives";
	if (r->headers.len)
		return "header";
	return r->every_ns ? "rate" : check_option_of_ids(r);
}

static int check_refuse_options(const struct check_request *r, struct err *e)
{
	const char *lone = check_request_option(r);

	if (r->send && (r->url || r->topic || r->body || r->headers.len))
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"the command of '--send' makes the requests itself: leave out '--url', '--topic', '--body' and '--header'");
	if (r->url && r->topic)
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"give either '--url' or '--topic'; the topic behind a URL is '--arrives topic:%.100s'",
			r->topic);
	if (lone && !r->url && !r->topic && !r->send)
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"option '--%s' is about requests: say with '--url' or '--topic' where they go",
			lone);
	if ((r->method || r->id_from) && !r->url)
		return err_set(e, CODE_OPTIONS_TOGETHER, "option '--%s' needs '--url'",
			       r->method ? "method" : "id-from");
	if (check_option_of_ids(r) && !check_has_id(r))
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"option '--%s' needs {id}, {uuid} or {number} in the request",
			check_option_of_ids(r));
	if (r->key && !r->topic)
		return err_set(e, CODE_OPTIONS_TOGETHER,
			       "option '--key' needs '--topic'");
	if (r->topic && !r->body)
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"option '--topic' needs '--body': a value that the application can read, with {id} in it");
	return 0;
}

/* "order-service" for "java -jar target/order-service-1.0.jar"; or NULL. Caller frees. */
static char *check_jar_name(const char *command)
{
	const char *option = strstr(command, " -jar ");
	const char *end = option ? strstr(option, ".jar") : NULL, *from = end, *to;

	if (!end)
		return NULL;
	while (!strchr("/ '\"", from[-1]))
		from--;
	for (to = from; to < end && !(*to == '-' && isdigit((unsigned char)to[1]));)
		to++;
	return xstrndup(from, (size_t)(to - from));
}

/* One is the application. Each of several has the name of its file, if that can be the name of a workload. */
static void check_name_program(const struct text_list *commands, struct text_list *names)
{
	const char *command = commands->items[names->len];
	char *first = xstrndup(command, strcspn(command, " "));
	char *numbered = xasprintf("app-%zu", names->len + 1);
	char *jar = check_jar_name(command);
	struct script_source script = {0};
	const char *file;

	script_source_read(&script, command, ".");
	file = script.file                                 ? script.file
	       : strchr(first, '/') && !strchr(first, '=') ? strrchr(first, '/') + 1
							   : NULL;
	if (jar)
		file = jar;
	if (commands->len == 1)
		text_list_add(names, "app");
	else if (file && script_names_workload(file) && !text_list_has(names, file) &&
		 strcmp(file, "users") != 0 && !str_starts(file, "app-"))
		text_list_add(names, file);
	else
		text_list_add(names, numbered);
	free(numbered);
	free(jar);
	script_source_release(&script);
	free(first);
}

static int check_add_workloads(const struct check_request *r, struct strbuf *out,
			       struct err *e)
{
	bool sends = r->url || r->topic || r->send;
	struct text_list names = {0};

	if (!sends && !r->commands.len)
		return 0;
	strbuf_addstr(out, "workloads:\n");
	for (size_t i = 0; i < r->commands.len; i++) {
		check_name_program(&r->commands, &names);
		strbuf_addf(out, "  %s", names.items[i]);
		check_add_value(out, ":\n    program: ", r->commands.items[i],
				"\n    finite: true        # exit code 0 is no crash\n");
		if (sends)
			strbuf_addstr(
				out,
				"    role: consumer      # it runs until the last request has arrived\n");
	}
	text_list_release(&names);
	if (sends && check_add_requests(r, out, e) < 0)
		return -1;
	strbuf_addch(out, '\n');
	return 0;
}

int check_text_write(const struct check_request *r, struct strbuf *out, struct err *e)
{
	check_add_cluster(r, out);
	check_add_setup(r, out);
	if (check_refuse_options(r, e) < 0 || check_add_workloads(r, out, e) < 0)
		return -1;
	check_add_phases(r, out);
	strbuf_addstr(
		out,
		"expect:\n"
		"  - recovered: all    # no client stays away, and no service crashes\n"
		"  - lost: 0\n"
		"  - duplicated: 0     # remove it if the readers of your records skip repetitions\n");
	if ((r->url || r->send) && !r->id_from &&
	    (check_names_only_logs(r) ? check_has_id(r) && r->databases.len
				      : r->arrives.len > 1))
		strbuf_addstr(
			out,
			"  - dual_writes: 0   # a request that fails is everywhere or nowhere\n");
	if (r->is_in_order || (!r->topic && check_has_key(r) && check_has_id(r)))
		strbuf_addstr(out, "  - out_of_order: 0\n");
	if (check_replays(r))
		strbuf_addstr(out, "  - idempotent: all\n");
	for (size_t i = 0; i < r->invariants.len; i++)
		check_add_command(r, r->invariants.items[i],
				  "  - invariant:\n      run: ", "      in: ", out);
	return 0;
}

/*
 * What is read of Compose files, held against what compose-go reads, the library inside docker compose.
 *
 * tests/data/compose-go/NAME.txt has cases, one a line; NAME.jsonl what compose-go makes of each: recorded
 * by tests/replay/projects/compose_go.sh, so that neither Go nor a network is needed here. A case is
 *     mem_limit: 512m                 what stands in a service, or
 *     {"a.env": "A=1\n"}              files beside the Compose file; "service" is what stands in the service, or
 *     file compose/combined-3.yaml    a whole Compose file.
 * "! " before a case: Compose takes it, kchaos refuses it and says why.
 */
#include "compose/service.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/load.h"
#include "compose_kit.h"
#include "scratch.h"
#include "unit.h"

#include <inttypes.h>
#include <jansson.h>

#define FOLDER "tests/data/compose-go/"

static const char frame[] = "name: proj\n"
			    "services:\n"
			    "  case:\n"
			    "    image: busybox\n";
static const char frame_end[] = "networks: {front: , back: }\n"
				"volumes: {data: }\n";

/* ---- what was read, as the recorded answers have it ---- */

/* What is empty says as much as what is not there. */
static void put(json_t *o, const char *key, json_t *value)
{
	bool is_empty = json_is_false(value) ||
			(json_is_integer(value) && json_integer_value(value) == 0) ||
			(json_is_string(value) && !*json_string_value(value)) ||
			(json_is_array(value) && json_array_size(value) == 0) ||
			(json_is_object(value) && json_object_size(value) == 0);

	if (is_empty || !value)
		json_decref(value);
	else
		ck_assert_int_eq(json_object_set_new(o, key, value), 0);
}

static void put_text(json_t *o, const char *key, const char *text)
{
	put(o, key, json_string(text ? text : ""));
}

static void add_text(json_t *list, char *take_text)
{
	ck_assert_int_eq(json_array_append_new(list, json_string(take_text)), 0);
	free(take_text);
}

static json_t *texts(const struct text_list *l)
{
	json_t *list = json_array();

	for (size_t i = 0; i < l->len; i++)
		add_text(list, xstrdup(l->items[i]));
	return list;
}

static json_t *pairs(const struct pair_list *l)
{
	json_t *o = json_object();

	for (size_t i = 0; i < l->len; i++)
		json_object_set_new(o, l->items[i].key, json_string(l->items[i].value));
	return o;
}

static json_t *environment(const struct service *s)
{
	json_t *o = json_object();

	for (size_t i = 0; i < s->n_env; i++)
		json_object_set_new(o, s->env[i].key, json_string(s->env[i].value));
	return o;
}

static void put_ports(json_t *o, const struct service *s)
{
	json_t *published = json_array(), *exposed = json_array();

	for (size_t i = 0; i < s->spec.n_ports; i++) {
		const struct port_map *p = &s->spec.ports[i];

		if (s->port_origins[i].at == s->at)
			continue; /* published for kchaos */
		if (p->is_published)
			add_text(published,
				 xasprintf("%s %u %u/%s", p->host_ip,
					   (unsigned)p->host_port,
					   (unsigned)p->container_port, p->protocol));
		else
			add_text(exposed, xasprintf("%u/%s", (unsigned)p->container_port,
						    p->protocol));
	}
	put(o, "ports", published);
	put(o, "expose", exposed);
}

/* "/." is the folder itself. */
static const char *below(const char *path, const char *folder)
{
	const char *rest = str_starts(path, folder) ? path + strlen(folder) : path;

	return strcmp(rest, "/.") == 0 ? "" : rest;
}

static json_t *volumes(const struct service *s)
{
	static const char *const kinds[] = {[MOUNT_VOLUME] = "volume",
					    [MOUNT_BIND] = "bind",
					    [MOUNT_TMPFS] = "tmpfs"};
	json_t *list = json_array();

	for (size_t i = 0; i < s->spec.n_mounts; i++) {
		const struct mount_map *m = &s->spec.mounts[i];
		const char *source = m->source ? m->source : "";
		char *prefix = xasprintf("%s_", compose->project);
		bool is_here = m->kind == MOUNT_BIND && str_starts(source, compose->dir);

		add_text(list,
			 xasprintf("%s %s%s %s %s", kinds[m->kind], is_here ? "." : "",
				   is_here ? below(source, compose->dir)
					   : below(source, prefix),
				   m->target, m->is_read_only ? "ro" : "rw"));
		free(prefix);
	}
	return list;
}

static json_t *networks(const struct service *s)
{
	json_t *list = json_array();

	for (size_t i = 0; i < s->n_networks; i++)
		add_text(list, xstrdup(s->networks[i].key));
	return list;
}

static json_t *health(const struct health_check *h)
{
	json_t *o = json_object();

	put(o, "test", texts(&h->test));
	put(o, "interval", json_integer(h->interval_ns));
	put(o, "timeout", json_integer(h->timeout_ns));
	put(o, "start_period", json_integer(h->start_period_ns));
	put(o, "start_interval", json_integer(h->start_interval_ns));
	put(o, "retries", json_integer(h->retries));
	return o;
}

static json_t *ulimits(const struct container_spec *s)
{
	json_t *o = json_object();

	for (size_t i = 0; i < s->n_ulimits; i++)
		json_object_set_new(o, s->ulimits[i].name,
				    json_sprintf("%" PRId64 ":%" PRId64,
						 s->ulimits[i].soft, s->ulimits[i].hard));
	return o;
}

static void put_restart(json_t *o, const struct container_spec *s)
{
	const char *policy = s->restart_policy ? s->restart_policy : "";

	if (strcmp(policy, "no") == 0)
		policy = "";
	if (s->restart_max > 0)
		put(o, "restart", json_sprintf("%s:%d", policy, s->restart_max));
	else
		put_text(o, "restart", policy);
}

static void put_limits(json_t *o, const struct container_spec *s)
{
	put(o, "memory", json_integer(s->memory_bytes));
	put(o, "memory_reservation", json_integer(s->memory_reservation_bytes));
	put(o, "memory_swap", json_integer(s->memory_swap_bytes));
	put(o, "shm_size", json_integer(s->shm_bytes));
	put(o, "cpus_ppm", json_integer((s->nano_cpus + 500) / 1000));
	put(o, "pids", json_integer(s->pids_limit));
}

static json_t *describe(const struct service *s)
{
	const struct container_spec *spec = &s->spec;
	json_t *o = json_object();

	put(o, "environment", environment(s));
	put(o, "command", texts(&spec->cmd));
	put(o, "entrypoint", texts(&spec->entrypoint));
	put_ports(o, s);
	put(o, "volumes", volumes(s));
	put(o, "networks", networks(s));
	put_text(o, "hostname", spec->hostname);
	put_text(o, "container_name", s->own_name);
	put_text(o, "user", spec->user);
	put_text(o, "working_dir", spec->working_dir);
	put_text(o, "stop_signal", spec->stop_signal);
	put(o, "stop_grace_s", json_integer(spec->stop_timeout_s));
	put_restart(o, spec);
	put(o, "healthcheck", health(&spec->health));
	put(o, "ulimits", ulimits(spec));
	put(o, "extra_hosts", texts(&spec->extra_hosts));
	put(o, "labels", pairs(&spec->labels));
	put(o, "sysctls", pairs(&spec->sysctls));
	put(o, "cap_add", texts(&spec->cap_add));
	put(o, "init", json_boolean(spec->init));
	put(o, "tty", json_boolean(spec->tty));
	put(o, "privileged", json_boolean(spec->privileged));
	put(o, "read_only", json_boolean(spec->read_only));
	put_limits(o, spec);
	return o;
}

/* ---- a case ---- */

static void write_text(const char *dir, const char *name, const char *text)
{
	char *path = path_join(dir, name);
	struct err e = {0};

	ck_assert_msg(file_write_atomic(path, text, strlen(text), &e) == 0, "%s", e.msg);
	free(path);
}

/* The Compose file around what stands in the service. */
static void write_service(const char *dir, const char *body)
{
	struct strbuf text = STRBUF_INIT;

	strbuf_addf(&text, "%s    ", frame);
	for (; *body; body++)
		strbuf_addstr(&text, *body == '\n' ? "\n    " : (char[2]){*body});
	strbuf_addf(&text, "\n%s%s", COMPOSE_NODE, frame_end);
	write_text(dir, "compose.yaml", strbuf_text(&text));
	strbuf_release(&text);
}

static void write_files(const char *dir, const char *line)
{
	json_t *files = json_loads(line, 0, NULL), *text;
	const char *name;

	ck_assert_msg(json_is_object(files), "%s", line);
	json_object_foreach (files, name, text)
		if (strcmp(name, "service") != 0)
			write_text(dir, name, json_string_value(text));
	text = json_object_get(files, "service");
	write_service(dir, text ? json_string_value(text) : "env_file: a.env");
	json_decref(files);
}

/* NULL: refused, `said` has why. */
static json_t *read_file(const char *path, bool is_case, char **said)
{
	struct compose_opts opts = {0};
	struct strbuf text = STRBUF_INIT;
	json_t *all = NULL, *one;

	diags = (struct diags)DIAGS_INIT;
	compose = compose_load(path, &opts, &diags);
	diags_text(&diags, &text);
	*said = strbuf_detach(&text);
	for (size_t i = 0; compose && i < compose->n_services; i++) {
		const struct service *s = &compose->services[i];

		all = all ? all : json_object();
		json_object_set_new(all, s->name, describe(s));
	}
	compose_kit_close();
	if (!is_case || !all)
		return all;
	one = json_incref(json_object_get(all, "case"));
	json_decref(all);
	return one;
}

static json_t *read_case(const char *line, char **said)
{
	char *dir, *path;
	json_t *got;

	if (str_starts(line, "file "))
		return read_file(line + strlen("file "), false, said);
	dir = scratch_dir();
	path = path_join(dir, "compose.yaml");
	if (*line == '{')
		write_files(dir, line);
	else
		write_service(dir, line);
	got = read_file(path, true, said);
	free(path);
	free(dir);
	return got;
}

static void add_difference(struct strbuf *out, const char *line, const json_t *want,
			   const json_t *got, const char *said)
{
	char *theirs = json_dumps(want, JSON_SORT_KEYS);
	char *ours = got ? json_dumps(got, JSON_SORT_KEYS) : xstrdup("refused");

	strbuf_addf(out, "\n%s\n  compose-go: %s\n  kchaos:     %s\n%s", line, theirs,
		    ours, got ? "" : said);
	free(theirs);
	free(ours);
}

/* What Compose refuses may be taken: nobody has such a file that works. */
static void check_case(const char *line, const json_t *want, struct strbuf *differences)
{
	bool is_refused_here = str_starts(line, "! ");
	char *said = NULL;
	json_t *got = read_case(line + (is_refused_here ? 2 : 0), &said);
	bool ok = is_refused_here ? !got && (strstr(said, "error: ") ||
					     strstr(said, "is left out: "))
				  : got && json_equal(want, got);

	if (!ok && !json_object_get(want, "refused"))
		add_difference(differences, line, want, got, said);
	json_decref(got);
	free(said);
}

static char *next_line(char **text)
{
	char *line = strsep(text, "\n");

	while (line && (!*line || *line == '#'))
		line = strsep(text, "\n");
	return line;
}

static char *load_text(const char *name, const char *ending)
{
	struct strbuf text = STRBUF_INIT;
	struct err e = {0};
	char *path = xasprintf(FOLDER "%s.%s", name, ending);

	ck_assert_msg(file_read(path, 1 << 20, &text, &e) == 0, "%s", e.msg);
	free(path);
	return strbuf_detach(&text);
}

static const char *const corpora[] = {"services", "env_files", "whole"};

SUITE(.setup = compose_kit_open, .teardown = compose_kit_close);

LOOP_TEST(a_file_is_read_as_compose_reads_it, ARRAY_LEN(corpora))
{
	char *cases = load_text(corpora[_i], "txt");
	char *answers = load_text(corpora[_i], "jsonl"), *line;
	char *case_rest = cases, *answer_rest = answers;
	struct strbuf differences = STRBUF_INIT;
	size_t n = 0;

	ck_assert_int_eq(setenv("OUTER", "outer", 1), 0);
	ck_assert_int_eq(setenv("EMPTY", "", 1), 0);
	ck_assert_int_eq(setenv("HOME", "/home/me", 1), 0);
	for (; (line = next_line(&case_rest)); n++) {
		const char *answer = next_line(&answer_rest);
		json_t *want = json_loads(answer ? answer : "", 0, NULL);

		ck_assert_msg(want != NULL, "%s: no answer is recorded", line);
		check_case(line, want, &differences);
		json_decref(want);
	}
	ck_assert_ptr_null(next_line(&answer_rest));
	ck_assert_uint_ge(n, 10);
	ck_assert_msg(differences.len == 0, "%.4000s", strbuf_text(&differences));
	strbuf_release(&differences);
	free(cases);
	free(answers);
}

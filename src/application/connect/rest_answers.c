#include "application/connect/rest_answers.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/strbuf.h"
#include "base/utf8.h"

#include <jansson.h>

enum { FRAMES_KEPT = 2, TRACE_LINE_CHARS = 500, RETRY_SETTINGS_MAX = 4 };

void connector_statuses_release(struct connector_statuses *all)
{
	for (size_t i = 0; i < all->len; i++)
		connector_status_release(&all->at[i]);
	free(all->at);
	*all = (struct connector_statuses){0};
}

struct connector_status *connector_statuses_find(const struct connector_statuses *all,
						 const char *name)
{
	for (size_t i = 0; i < all->len; i++)
		if (strcmp(all->at[i].name, name) == 0)
			return &all->at[i];
	return NULL;
}

static const char *rest_text(const json_t *object, const char *key)
{
	const char *text = json_string_value(json_object_get(object, key));

	return text ? text : "";
}

/* ---- states ---- */

/* A chain that is too long loses its middle, because the root tells most. */
static char *rest_shorten_trace(const char *trace)
{
	struct strbuf out = STRBUF_INIT;
	size_t frames = 0, last_cause = 0;

	while (*trace) {
		size_t n = strcspn(trace, "\r\n");
		bool is_frame = *trace == '\t' || *trace == ' ';
		char *line = xstrndup(trace, n), *from = line + strspn(line, " \t");

		frames = is_frame ? frames + 1 : 0;
		if (str_starts(line, "Caused by: ")) {
			if (out.len > TRACE_BYTES_MAX / 2 && last_cause)
				out.buf[out.len = last_cause] = '\0';
			last_cause = out.len;
		}
		if (*from && frames <= FRAMES_KEPT && out.len < TRACE_BYTES_MAX) {
			strbuf_addstr(&out, is_frame ? "  " : "");
			utf8_add_escaped(&out, from, TRACE_LINE_CHARS);
			strbuf_addch(&out, '\n');
		}
		free(line);
		trace += n + strspn(trace + n, "\r\n");
	}
	return strbuf_detach(&out);
}

static enum connector_state rest_state(const json_t *part)
{
	const char *word = rest_text(part, "state");

	if (str_is(word, "RUNNING"))
		return CONNECTOR_RUNNING;
	if (str_is(word, "FAILED"))
		return CONNECTOR_FAILED;
	return str_is(word, "PAUSED") || str_is(word, "STOPPED") ? CONNECTOR_PAUSED
								 : CONNECTOR_UNASSIGNED;
}

/* `part`: the connector itself, or a task. */
static void rest_add_part(struct connector_status *s, const json_t *part)
{
	const json_t *id = json_object_get(part, "id");
	json_int_t task = json_is_integer(id) ? json_integer_value(id) : CONNECTOR_ITSELF;
	enum connector_state state = rest_state(part);

	if (state <= s->state)
		return;
	s->state = state;
	if (state != CONNECTOR_FAILED)
		return;
	s->task = task >= 0 && task <= INT32_MAX ? (int)task : CONNECTOR_ITSELF;
	s->trace = rest_shorten_trace(rest_text(part, "trace"));
}

static struct connector_status rest_read_status(const char *name, const json_t *status,
						const struct pair_list *services)
{
	const json_t *tasks = json_object_get(status, "tasks");
	struct connector_status s = {
		.name = xstrdup(name),
		.is_sink = str_is(rest_text(status, "type"), "sink")};

	for (size_t i = 0; i < json_array_size(tasks); i++)
		rest_add_part(&s, json_array_get(tasks, i));
	rest_add_part(&s, json_object_get(status, "connector"));
	if (s.state == CONNECTOR_RUNNING && !json_array_size(tasks))
		s.state = CONNECTOR_IDLE;
	for (size_t i = 0; s.state == CONNECTOR_RUNNING && i < json_array_size(tasks);
	     i++)
		text_list_add_once(
			&s.workers,
			pair_list_get(services,
				      rest_text(json_array_get(tasks, i), "worker_id")));
	return s;
}

bool rest_read_statuses(const char *json, size_t len, const struct pair_list *services,
			struct connector_statuses *all)
{
	json_t *root = json_loadb(json, len, 0, NULL), *value;
	bool is_answer = json_is_object(root);
	const char *name;

	json_object_foreach (root, name, value) {
		const json_t *status = json_object_get(value, "status");

		if (json_is_object(status) && all->len < CONNECTORS_MAX &&
		    strlen(name) <= CONNECT_NAME_MAX &&
		    !connector_statuses_find(all, name))
			*GROW(all->at, all->len) = rest_read_status(name, status,
								    services);
	}
	json_decref(root);
	return is_answer;
}

/* ---- settings ---- */

char *rest_read_class(const char *config)
{
	json_t *root = json_loads(config, 0, NULL);
	const char *name = rest_text(root, "connector.class");
	char *copy = *name && strlen(name) <= CONNECT_NAME_MAX ? xstrdup(name) : NULL;

	json_decref(root);
	return copy;
}

/* Connect's own, errors.retry.*, cover only converters and transformations. */
static bool setting_is_for_retries(const char *name)
{
	return (strstr(name, "retry") || strstr(name, "retries")) &&
	       !str_starts(name, "errors.retry.") && strlen(name) <= CONNECT_NAME_MAX;
}

void rest_read_retries(const char *config, const char *definition,
		       struct connector_status *s)
{
	json_t *given = json_loads(config, 0, NULL),
	       *keys = json_loads(definition, 0, NULL);
	struct strbuf out = STRBUF_INIT;
	size_t n = 0;

	for (size_t i = 0; i < json_array_size(keys) && n < RETRY_SETTINGS_MAX; i++) {
		const json_t *key = json_array_get(keys, i);
		const char *name = rest_text(key, "name"), *text = rest_text(given, name);
		int64_t value;

		if (!setting_is_for_retries(name) ||
		    !str_to_int(*text ? text : rest_text(key, "default_value"), &value))
			continue;
		strbuf_addstr(&out, n++ ? ", " : "");
		utf8_add_escaped(&out, name, CONNECT_NAME_MAX);
		strbuf_addf(&out, "=%lld", (long long)value);
	}
	free(s->retries);
	s->retries = strbuf_detach(&out);
	s->tolerates_errors = str_mentions(rest_text(given, "errors.tolerance"), "all");
	json_decref(given);
	json_decref(keys);
}

#include "compose/nodes/container_habits.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/word_list.h"
#include "compose/build.h"
#include "compose/nodes/settings.h"
#include "compose/nodes/shell_script.h"
#include "compose/service_files.h"

#include <strings.h>

/* Scripts may call each other without end. */
enum { START_SCRIPTS_MAX = 16 };

/* Of several commands in a script, the greatest counts. */
enum kafka_start { KAFKA_START_UNSEEN, KAFKA_START_IN_SHELL, KAFKA_START_DIRECT };

struct start_search {
	const struct service *service;
	/* of its Dockerfile */
	struct text_list entrypoint, cmd;
	/* source and target of each COPY */
	struct pair_list copies;
	int scripts_read;
};

/* ---- the Dockerfile ---- */

/* Of `a b` or `["a", "b"]`, which is changed. */
static void instruction_words(char *text, struct text_list *out)
{
	struct shell_script script;
	bool is_quoted = false;

	for (char *c = text; *c; c++) {
		is_quoted ^= *c == '"';
		if (!is_quoted && strchr("[,]", *c))
			*c = ' ';
	}
	shell_script_read(text, &script);
	if (script.n_commands)
		text_list_copy(out, &script.commands[0]);
	shell_script_release(&script);
}

static void instruction_command(char *text, struct text_list *out)
{
	text_list_release(out);
	if (text[strspn(text, " \t")] == '[') {
		instruction_words(text, out);
		return;
	}
	text_list_add(out, "sh");
	text_list_add(out, "-c");
	text_list_add(out, text);
}

static void start_read_instruction(struct start_search *s, char *line)
{
	struct text_list words = {0};

	if (strncasecmp(line, "FROM ", 5) == 0) {
		text_list_release(&s->entrypoint);
		text_list_release(&s->cmd);
	} else if (strncasecmp(line, "ENTRYPOINT ", 11) == 0) {
		instruction_command(line + 11, &s->entrypoint);
	} else if (strncasecmp(line, "CMD ", 4) == 0) {
		instruction_command(line + 4, &s->cmd);
	} else if (strncasecmp(line, "COPY ", 5) == 0 ||
		   strncasecmp(line, "ADD ", 4) == 0) {
		instruction_words(line + 4, &words);
	}
	for (size_t i = 0; i + 1 < words.len && !str_starts(words.items[i], "--from");
	     i++)
		pair_list_set(&s->copies, words.items[i], words.items[words.len - 1]);
	text_list_release(&words);
}

static void start_read_dockerfile(struct start_search *s)
{
	const struct service_build *b = s->service->build;
	struct strbuf text = STRBUF_INIT;
	struct err ignored = {0}; /* the build reports it */
	char *rest = NULL;

	if (b && !b->is_remote && !b->target &&
	    service_build_dockerfile(b, &text, &ignored) == 0 && text.len) {
		for (char *c = strstr(text.buf, "\\\n"); c; c = strstr(c, "\\\n"))
			c[0] = c[1] = ' ';
		for (char *line = strtok_r(text.buf, "\r\n", &rest); line;
		     line = strtok_r(NULL, "\r\n", &rest))
			start_read_instruction(s, line + strspn(line, " \t"));
	}
	strbuf_release(&text);
}

/* ---- commands and scripts ---- */

/* Of a mounted or copied file. A copied one is known by its name, as PATH and WORKDIR may be the base image's. */
static void start_read_script(const struct start_search *s, const char *path,
			      struct strbuf *out)
{
	const char *name = path_last(path);
	struct err ignored = {0};

	if (service_has_file(s->service, path))
		(void)service_file_read(s->service, path, out, &ignored);
	for (size_t i = s->copies.len; !out->len && i-- > 0;) {
		const struct text_pair *copy = &s->copies.items[i];
		char *source = path_join(s->service->build->context, copy->key);
		char *inside = path_join(source, name);
		bool is_named = strcmp(path_last(source), name) == 0 ||
				strcmp(path_last(copy->value), name) == 0;

		(void)file_read(is_named ? source : inside, SERVICE_FILE_MAX, out,
				&ignored);
		FREE_TEXTS(source, inside);
	}
}

static bool program_starts_kafka(const char *path)
{
	return word_list_has("kafka-server-start.sh kafka-server-start",
			     path_last(path)) ||
	       word_list_has(
		       "/etc/kafka/docker/run /etc/kafka/docker/launch /etc/confluent/docker/run "
		       "/etc/confluent/docker/launch /opt/bitnami/scripts/kafka/run.sh",
		       path);
}

static bool word_precedes_program(const char *word)
{
	return *word == '-' || shell_assignment(word) ||
	       word_list_has("exec env nohup then else do { . source sh bash ash dash",
			     path_last(word));
}

static enum kafka_start start_by_command(struct start_search *s,
					 const struct text_list *words);

/* `is_inline`: of `sh -c`, where most shells replace themselves by the last command. */
static enum kafka_start start_by_script(struct start_search *s, const char *text,
					bool is_inline)
{
	enum kafka_start found = KAFKA_START_UNSEEN;
	struct shell_script script;
	bool has_trap = false;

	if (++s->scripts_read > START_SCRIPTS_MAX)
		return found;
	shell_script_read(text, &script);
	for (size_t i = 0; i < script.n_commands; i++) {
		const struct text_list *words = &script.commands[i];
		enum kafka_start how = start_by_command(s, words);
		bool replaces_shell = text_list_has(words, "exec") ||
				      word_list_has(". source", words->items[0]) ||
				      (is_inline && i + 1 == script.n_commands);

		has_trap |= text_list_has(words, "trap");
		if (how == KAFKA_START_DIRECT && !replaces_shell)
			how = KAFKA_START_IN_SHELL;
		if (how > found)
			found = how;
	}
	shell_script_release(&script);
	return found && has_trap ? KAFKA_START_DIRECT : found;
}

static enum kafka_start start_by_command(struct start_search *s,
					 const struct text_list *words)
{
	enum kafka_start how = KAFKA_START_UNSEEN;
	struct strbuf text = STRBUF_INIT;
	size_t i = 0;

	for (; i + 1 < words->len && word_precedes_program(words->items[i]); i++)
		if (*words->items[i] == '-' && strchr(words->items[i], 'c'))
			return start_by_script(s, words->items[i + 1], true);
	if (i == words->len)
		return how;
	start_read_script(s, words->items[i], &text);
	if (text.len)
		how = start_by_script(s, strbuf_text(&text), false);
	strbuf_release(&text);
	return !how && program_starts_kafka(words->items[i]) ? KAFKA_START_DIRECT : how;
}

bool service_starts_without_exec(const struct service *s)
{
	struct start_search search = {.service = s};
	bool has_entrypoint = s->spec.entrypoint.len || s->spec.clears_entrypoint;
	const struct text_list *cmd = has_entrypoint || s->spec.cmd.len ||
						      s->spec.clears_cmd
					      ? &s->spec.cmd
					      : &search.cmd;
	struct text_list words = {0};
	enum kafka_start how;

	start_read_dockerfile(&search);
	text_list_copy(&words, has_entrypoint ? &s->spec.entrypoint : &search.entrypoint);
	text_list_copy(&words, cmd);
	how = start_by_command(&search, &words);
	/* An entry point that does not start Kafka itself runs its arguments. */
	if (!how)
		how = start_by_command(&search, cmd);
	text_list_release(&words);
	text_list_release(&search.entrypoint);
	text_list_release(&search.cmd);
	pair_list_release(&search.copies);
	return how == KAFKA_START_IN_SHELL;
}

/* ---- data ---- */

const char *image_volume_of(const char *dir)
{
	static const char *const volumes[] = {"/var/lib/kafka/data", "/bitnami/kafka"};

	for (size_t i = 0; i < ARRAY_LEN(volumes); i++)
		if (path_below(dir, volumes[i]))
			return volumes[i];
	return nullptr;
}

/* `dirs`: with commas. */
static bool service_has_bare_dir(const struct service *s, const char *dirs)
{
	bool has = false;

	while (*dirs == '/') {
		size_t n = strcspn(dirs, ", ");
		char *dir = xstrndup(dirs, n);

		has |= !mounts_find(s->spec.mounts, s->spec.n_mounts, dir) &&
		       !image_volume_of(dir);
		free(dir);
		dirs += n + strspn(dirs + n, ", ");
	}
	return has;
}

bool service_lacks_data_volume(const struct service *s)
{
	struct settings all = {0};
	const char *key, *dirs;
	bool lacks = false;

	if (s->spec.volumes_from.len || s->spec.read_only)
		return false;
	settings_read(s, &all, NULL);
	key = settings_find(&all, "log.dirs") ? "log.dirs" : "log.dir";
	dirs = settings_get(&all, key, NULL);
	if (dirs)
		lacks = service_has_bare_dir(s, dirs);
	else if (!settings_find(&all, key) && s->spec.image &&
		 strstr(s->spec.image, "apache/kafka"))
		lacks = service_has_bare_dir(s, "/tmp/kafka-logs") &&
			service_has_bare_dir(s, "/tmp/kraft-combined-logs");
	settings_release(&all);
	return lacks;
}

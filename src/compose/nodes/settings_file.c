#include "compose/nodes/settings_file.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/properties.h"
#include "base/str.h"
#include "base/utf8.h"
#include "base/word_list.h"
#include "compose/nodes/shell_script.h"
#include "compose/service_files.h"
#include "model/kafka/image_maker.h"

/* ---- what a service runs ---- */

/* A value that is not known keeps its '$'. Caller frees. */
static char *word_with_variables(const struct service *scope, const char *word)
{
	char *filled = strchr(word, '$') ? placeholders_fill(scope, word, NULL) : NULL;

	return filled ? filled : xstrdup(word);
}

/* The latest assignment comes first, where it is found. */
static void scope_assign(struct service *scope, const char *name, size_t len,
			 const char *value)
{
	(void)GROW(scope->env, scope->n_env);
	memmove(scope->env + 1, scope->env, (scope->n_env - 1) * sizeof(*scope->env));
	scope->env[0] = (struct env_var){.key = xstrndup(name, len),
					 .value = xstrdup(value)};
}

/* With the service's variables, and those that the script sets. */
static void add_expanded_script(const struct service *s, const char *text,
				struct text_list *out)
{
	enum { ASSIGNED_MAX = 4096 };
	SCOPED(service_release)
	struct service scope = {
		.name = xstrdup(s->spec.hostname ? s->spec.hostname : s->name)};
	SCOPED(shell_script_release) struct shell_script script = {};

	for (size_t i = 0; i < s->n_env; i++)
		*GROW(scope.env, scope.n_env) = (struct env_var){
			.key = xstrdup(s->env[i].key), .value = xstrdup(s->env[i].value)};
	shell_script_read(text, &script);
	for (size_t i = 0; i < script.n_commands; i++) {
		const struct text_list *words = &script.commands[i];
		bool is_conditional = word_list_has("then else do", words->items[0]);
		bool assigns = true;

		for (size_t k = is_conditional; k < words->len; k++) {
			char *word = word_with_variables(&scope, words->items[k]);
			size_t n = shell_assignment(word);

			assigns &= n || strcmp(word, "export") == 0;
			if (assigns && n)
				scope_assign(&scope, word, n,
					     is_conditional || strlen(word) > ASSIGNED_MAX
						     ? "$"
						     : word + n + 1);
			text_list_take(out, word);
		}
	}
}

void start_command_words(const struct service *s, struct text_list *out)
{
	const struct text_list *parts[] = {&s->spec.entrypoint, &s->spec.cmd};
	const char *before = "";

	for (size_t i = 0; i < ARRAY_LEN(parts); i++)
		for (size_t k = 0; k < parts[i]->len; k++) {
			const char *word = parts[i]->items[k];

			if (strpbrk(word, " \n\t") && strcmp(before, "--override") != 0)
				add_expanded_script(s, word, out);
			else
				text_list_add(out, word);
			before = word;
		}
}

/* What a shell would not take for a part of a path or a program's name. */
static const char separators[] = " \t\r\n;|&()<>\"'`=,";

/* The words of a shell's text; comments are left out. */
static void split_script(const char *text, struct text_list *out)
{
	while (*text) {
		size_t n;

		text += strspn(text, separators);
		if (*text == '#') {
			text += strcspn(text, "\n");
			continue;
		}
		n = strcspn(text, separators);
		if (n > 0)
			text_list_take(out, xstrndup(text, n));
		text += n;
	}
}

static void split_command(const struct service *s, struct text_list *out)
{
	const struct text_list *parts[] = {&s->spec.entrypoint, &s->spec.cmd};

	for (size_t i = 0; i < ARRAY_LEN(parts); i++)
		for (size_t k = 0; k < parts[i]->len; k++)
			split_script(parts[i]->items[k], out);
}

void start_command_scripts(const struct service *s, struct text_list *out)
{
	SCOPED(text_list_release) struct text_list words = {0};

	split_command(s, &words);
	for (size_t i = 0; i < words.len; i++)
		if (words.items[i][0] == '/' && str_ends(words.items[i], ".sh"))
			text_list_add_once(out, words.items[i]);
}

/* Words of the command and then of each start script that can be read. */
static void all_words(const struct service *s, struct text_list *out)
{
	SCOPED(text_list_release) struct text_list scripts = {0};

	split_command(s, out);
	start_command_scripts(s, &scripts);
	for (size_t i = 0; i < scripts.len; i++) {
		SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
		struct err ignored = {0}; /* a script is only a hint */

		if (service_has_file(s, scripts.items[i]) &&
		    service_file_read(s, scripts.items[i], &text, &ignored) == 0)
			split_script(strbuf_text(&text), out);
	}
}

/* Could it be a server's? Those of clients and of the log have their usual names. */
static bool is_properties(const char *word)
{
	static const char *const others[] = {"admin",      "client", "connect",
					     "consumer",   "log4j",  "producer",
					     "tools-log4j"};

	for (size_t i = 0; i < ARRAY_LEN(others); i++)
		if (str_starts(path_last(word), others[i]))
			return false;
	return str_ends(word, ".properties");
}

static bool has_any(const struct text_list *words, const char *const *parts, bool begins)
{
	for (size_t i = 0; i < words->len; i++)
		for (size_t k = 0; parts[k]; k++)
			if (begins ? str_starts(path_last(words->items[i]), parts[k])
				   : strstr(words->items[i], parts[k]) != NULL)
				return true;
	return false;
}

/* Start scripts of the images, which write the server's file themselves, from variables. */
static const char *const image_scripts[] = {"docker/run", "docker/launch", "/run.sh",
					    "entrypoint", NULL};

/* Does the word at `i` only name the file that a log directory is formatted with, as in `kafka-storage format
 * --config FILE`? */
static bool is_for_formatting(const struct text_list *words, size_t i)
{
	if (i < 1 || (strcmp(words->items[i - 1], "-c") != 0 &&
		      strcmp(words->items[i - 1], "--config") != 0))
		return false;
	while (i-- > 0) {
		if (strstr(words->items[i], "kafka-storage"))
			return true;
		if (strstr(words->items[i], "kafka-"))
			return false;
	}
	return false;
}

/* The properties file that Kafka is started with, as it is written there, variables and all; NULL: none is
 * named. Caller frees. */
static char *start_command_config(const struct service *s)
{
	SCOPED(text_list_release) struct text_list words = {0};
	const char *found = NULL, *started = NULL;
	bool has_own_file;

	all_words(s, &words);
	has_own_file = has_any(&words, image_scripts, false);
	for (size_t i = 0; i < words.len; i++) {
		if (is_properties(words.items[i]) &&
		    !(has_own_file && is_for_formatting(&words, i)))
			found = words.items[i];
		/* Options such as -daemon may stand between. */
		if (strstr(words.items[i], "kafka-server-start"))
			for (size_t k = i + 1; k < words.len && k <= i + 3; k++)
				if (is_properties(words.items[k])) {
					started = words.items[k];
					break;
				}
	}
	found = started ? started : found;
	return xstrdup_or_null(found);
}

bool start_command_is_client(const struct service *s)
{
	static const char *const servers[] = {"kafka-server-start",
					      "kafka-start",
					      "start-kafka",
					      "start.sh",
					      "docker/run",
					      "docker/launch",
					      "/run.sh",
					      "entrypoint",
					      "kafka.Kafka",
					      NULL};
	static const char *const clients[] = {"connect-distributed",
					      "connect-mirror-maker",
					      "connect-standalone",
					      "kafka-acls",
					      "kafka-broker-api-versions",
					      "kafka-configs",
					      "kafka-console-",
					      "kafka-consumer-",
					      "kafka-features",
					      "kafka-get-offsets",
					      "kafka-leader-election",
					      "kafka-metadata-",
					      "kafka-mirror-maker",
					      "kafka-producer-",
					      "kafka-ready",
					      "kafka-reassign-partitions",
					      "kafka-storage",
					      "kafka-topics",
					      "kafka-verifiable-",
					      NULL};
	SCOPED(text_list_release) struct text_list words = {0};

	all_words(s, &words);
	return has_any(&words, clients, true) && !has_any(&words, servers, false);
}

/* ---- the properties file ---- */

/* Where the images look for a file that replaces their own. */
static const char *const usual_paths[] = {
	"/mnt/shared/config/server.properties",
	"/opt/kafka/config/server.properties",
	"/opt/kafka/config/kraft/server.properties",
	"/etc/kafka/kafka.properties",
	"/etc/kafka/server.properties",
	"/bitnami/kafka/config/server.properties",
	"/opt/bitnami/kafka/config/server.properties",
	"/opt/bitnami/kafka/config/kraft/server.properties",
};

/* Below a folder that is mounted in a container: what can be there is only known by asking for it. */
static const char *const usual_names[] = {
	"server.properties",     "kraft/server.properties",        "kafka.properties",
	"kraft.properties",      "config/server.properties",       "broker.properties",
	"controller.properties", "config/kraft/server.properties",
};

/* Bitnami's image leaves variables aside when its file is there. An unknown image may be built on it. */
static bool replaces_variables(const struct service *s, const char *path)
{
	const struct image_maker *maker = image_maker_of(s->spec.image);

	return (!maker || maker == &maker_bitnami) &&
	       strcmp(path, maker_bitnami.config_file) == 0;
}

void settings_file_release(struct settings_file *f)
{
	free(f->path);
	free(f->others);
	*f = (struct settings_file){0};
}

static void note_roles(void *arg, const struct property *p)
{
	bool *found = arg;

	*found |= strcmp(p->key, "process.roles") == 0;
}

bool settings_file_has_roles(const char *text)
{
	bool found = false;

	(void)properties_each(text, note_roles,
			      &found); /* more than it reads: no matter */
	return found;
}

static bool has_roles(const struct service *s, const char *path)
{
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	struct err ignored = {0}; /* reported if it is the one that is read */
	bool found = false;

	if (service_file_read(s, path, &text, &ignored) == 0) {
		(void)utf8_from_marked(&text);
		found = settings_file_has_roles(strbuf_text(&text));
	}
	return found;
}

/* A path that is not whole ("config/server.properties", "$HOME/server.properties") is that of the mounted
 * file which ends so. */
static char *whole_path(const struct service *s, const char *written)
{
	char *path = placeholders_fill(s, written, NULL), *end;
	SCOPED(text_list_release) struct text_list files = {0};
	const char *rest = path ? path : strchr(written, '/');

	if (path && *path == '/')
		return path;
	while (rest && str_starts(rest, "./"))
		rest += 2;
	end = rest ? xasprintf("%s%s", *rest == '/' ? "" : "/", rest) : NULL;
	free(path);
	path = NULL;
	service_files_list(s, ".properties", &files);
	for (size_t i = 0; end && i < files.len && !path; i++)
		if (str_ends(files.items[i], end))
			path = xstrdup(files.items[i]);
	free(end);
	return path;
}

/* The file that the command or a start script names, if it can be seen. Caller frees. */
static char *named_file(const struct service *s)
{
	SCOPED(text_free) char *written = start_command_config(s);
	char *path = written ? whole_path(s, written) : NULL;
	SCOPED(text_free) char *source = path ? service_file_source(s, path) : NULL;

	/* A mounted file that does not exist is reported later. */
	if (path && !source && !service_has_file(s, path)) {
		free(path);
		path = NULL;
	}
	return path;
}

/* Several files have process.roles: the one that a variable names, or that is called as the service. */
static const char *settings_file_choose(const struct service *s,
					const struct text_list *files)
{
	const char *found = NULL;

	for (size_t i = 0; i < s->n_env; i++)
		for (size_t k = 0; k < files->len; k++)
			if (strstr(s->env[i].value, path_last(files->items[k])))
				return files->items[k];
	for (size_t i = 0; i < files->len && !found; i++)
		if (strstr(files->items[i], s->name))
			found = files->items[i];
	for (size_t i = 0; i < files->len && !found; i++)
		if (str_ends(files->items[i], "/server.properties"))
			found = files->items[i];
	return found;
}

/* Of all mounted files, those with process.roles. */
static void find_mounted(const struct service *s, struct settings_file *out)
{
	struct text_list all = {0}, files = {0};
	const char *chosen;

	service_files_list(s, ".properties", &all);
	for (size_t i = 0; i < all.len; i++)
		if (has_roles(s, all.items[i]))
			text_list_add(&files, all.items[i]);
	chosen = files.len == 1 ? files.items[0] : settings_file_choose(s, &files);
	if (chosen)
		out->path = xstrdup(chosen);
	else if (files.len > 1)
		out->others = xasprintf("%s, %s%s", files.items[0], files.items[1],
					files.len > 2 ? ", ..." : "");
	text_list_release(&files);
	text_list_release(&all);
}

void settings_file_find(const struct service *s, struct settings_file *out)
{
	const char *usual = NULL;

	*out = (struct settings_file){.path = named_file(s)};
	out->beats_variables = out->path != NULL;
	for (size_t i = 0; !out->path && i < ARRAY_LEN(usual_paths); i++) {
		if (!service_has_file(s, usual_paths[i]))
			continue;
		if (!usual)
			usual = usual_paths[i];
		if (has_roles(s, usual_paths[i]))
			out->path = xstrdup(usual_paths[i]);
	}
	if (!out->path)
		find_mounted(s, out);
	if (!out->path && usual)
		out->path = xstrdup(usual);
	if (out->path && replaces_variables(s, out->path))
		out->beats_variables = true;
}

void settings_file_candidates(const struct service *s, struct text_list *out)
{
	SCOPED(text_free) char *written = start_command_config(s);
	SCOPED(text_free)
	char *named = written ? placeholders_fill(s, written, NULL) : NULL;

	if (named && *named == '/')
		text_list_add(out, named);
	for (size_t i = 0; out->len == 0 && i < ARRAY_LEN(usual_paths); i++)
		if (service_mounts(s, usual_paths[i]))
			text_list_add(out, usual_paths[i]);
	/* If variables define the node, no file is searched. */
	for (size_t i = 0; !named && i < s->spec.n_mounts; i++) {
		const struct mount_map *m = &s->spec.mounts[i];

		if (!mount_host_path(m) || service_env(s, "KAFKA_PROCESS_ROLES", NULL) ||
		    service_env(s, "KAFKA_CFG_PROCESS_ROLES", NULL))
			continue;
		if (str_ends(m->target, ".properties"))
			text_list_add(out, m->target);
		for (size_t k = 0;
		     !strchr(path_last(m->target), '.') && k < ARRAY_LEN(usual_names);
		     k++)
			text_list_take(out, path_join(m->target, usual_names[k]));
	}
}

/* translate_paths.c - the data folders, mounts and commands of a node, for the image of another maker. */
#include <sys/stat.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/kafka_node.h"
#include "compose/nodes/settings.h"
#include "compose/nodes/settings_file.h"
#include "compose/nodes/translation.h"
#include "compose/service_files.h"
#include "compose/values.h"

/* ---- the user ---- */

static bool service_runs_as(const struct service *s, const char *user)
{
	return s->spec.user && str_starts(s->spec.user, user) &&
	       strcspn(s->spec.user, ":") == strlen(user);
}

static bool translation_changes_user(const struct translation *t)
{
	return t->from->uid != t->to->uid && !service_runs_as(t->service, "0") &&
	       !service_runs_as(t->service, "root");
}

static void refuse_user(struct translation *t)
{
	if (t->service->spec.user && translation_changes_user(t))
		translation_refuse(
			t, "the files of that image are for user %u; remove 'user'",
			t->to->uid);
}

/* ---- the data ---- */

static bool is_private_to(const char *path /* or NULL */, unsigned uid)
{
	struct stat st;

	return path && stat(path, &st) == 0 && st.st_uid == uid &&
	       !(st.st_mode & S_IWOTH);
}

/* kchaos does not change the owner of a user's files. */
static void refuse_foreign_data(struct translation *t, const struct mount_map *m,
				const char *dir)
{
	const struct resource *volume = compose_mounted_volume(t->reader->compose, m);
	char *source = service_file_source(t->service, dir);

	if ((volume && volume->is_external) ||
	    (source && (is_private_to(source, t->from->uid) ||
			is_private_to(m->source, t->from->uid))))
		translation_refuse(
			t,
			"the data in '%s' is for user %u, and that image runs as %u; use a volume of the project",
			m->source, t->from->uid, t->to->uid);
	free(source);
}

/* Docker gives a new volume the owner of the folder that it covers: root, if the image has no such folder. */
static bool mount_takes_owner(const struct translation *t, const struct mount_map *m)
{
	const struct resource *volume = compose_mounted_volume(t->reader->compose, m);

	return m->kind == MOUNT_VOLUME &&
	       !(volume && volume_is_tmpfs(volume->driver, &volume->options));
}

/* The folder in the new image. *moved is the one mount that has to move for it. Caller frees. */
static char *translate_data_dir(struct translation *t, const char *dir,
				const struct mount_map **moved)
{
	const struct container_spec *spec = &t->service->spec;
	const struct mount_map *m = mounts_find(spec->mounts, spec->n_mounts, dir);
	const char *rest = path_below(dir, t->from->home);

	if (m && translation_changes_user(t))
		refuse_foreign_data(t, m, dir);
	if (!rest || strcmp(t->from->home, t->to->home) == 0 ||
	    (m && !mount_takes_owner(t, m)))
		return xstrdup(dir);
	if (!m)
		return xasprintf("%s%s", t->to->home, rest);
	if (*moved && *moved != m)
		translation_refuse(
			t,
			"that image has a folder for one volume only; put the data on one");
	*moved = m;
	return xasprintf("%s%s", t->to->volume, path_below(dir, m->target));
}

/* `now` is what the new image would use by itself. */
static void translate_data_dirs(struct translation *t, const char *key, const char *dirs,
				const char *now, const struct mount_map **moved)
{
	struct strbuf all = STRBUF_INIT;
	char *dir;

	while ((dir = names_next(&dirs))) {
		char *there = translate_data_dir(t, dir, moved);

		strbuf_addf(&all, "%s%s", all.len ? "," : "", there);
		FREE_TEXTS(dir, there);
	}
	if (strcmp(strbuf_text(&all), now) != 0) {
		translation_set(t, key, strbuf_text(&all));
		translation_note(t, "%s=%s", key, strbuf_text(&all));
	}
	strbuf_release(&all);
}

/* Without log.dirs. NULL: any folder will do. Only Apache's images leave log.dirs unset, so that log.dir counts. */
static const char *default_data_dir(const struct translation *t,
				    const struct settings *all)
{
	const char *dir = settings_get(all, "log.dir", NULL);

	if (!makers_share_scripts(t->from, &maker_apache))
		return dir && t->has_read_file ? dir : t->from->log_dir;
	if (dir)
		return dir;
	return service_mounts(t->service, t->from->log_dir) ? t->from->log_dir : NULL;
}

static void translate_data(struct translation *t)
{
	struct container_spec *spec = &t->service->spec;
	const struct mount_map *moved = NULL;
	const char *set, *dirs, *metadata;
	struct settings all = {0};

	settings_read(t->service, &all, NULL);
	set = settings_get(&all, "log.dirs", NULL);
	dirs = set ? set : default_data_dir(t, &all);
	metadata = settings_get(&all, "metadata.log.dir", NULL);
	if (dirs)
		translate_data_dirs(t, "log.dirs", dirs, set ? set : t->to->log_dir,
				    &moved);
	if (metadata)
		translate_data_dirs(t, "metadata.log.dir", metadata, metadata, &moved);
	if (moved && service_mounts(t->service, t->to->volume)) {
		translation_refuse(
			t,
			"the data must move to %s, where something else is mounted; remove that",
			t->to->volume);
	} else if (moved) {
		free(moved->target);
		spec->mounts[moved - spec->mounts].target = xstrdup(t->to->volume);
		translation_note(t, "volume at %s", t->to->volume);
	}
	settings_release(&all);
}

/* ---- the data of a project's own image, which usually runs as root ---- */

enum data_access { DATA_IS_WRITABLE, DATA_MUST_MOVE, DATA_NEEDS_ROOT };

static enum data_access own_image_dir_access(const struct translation *t, const char *dir)
{
	const struct container_spec *spec = &t->service->spec;
	const struct mount_map *m = mounts_find(spec->mounts, spec->n_mounts, dir);

	if (!m)
		return path_below(dir, "/tmp") || path_below(dir, t->to->home)
			       ? DATA_IS_WRITABLE
			       : DATA_MUST_MOVE;
	if (m->kind == MOUNT_BIND)
		return is_private_to(m->source, t->to->uid) ? DATA_IS_WRITABLE
							    : DATA_NEEDS_ROOT;
	return mount_takes_owner(t, m) && strcmp(m->target, t->to->volume) != 0
		       ? DATA_MUST_MOVE
		       : DATA_IS_WRITABLE;
}

/* Only one folder moves. A command of the project may name it, and then it stays. */
static enum data_access own_image_access(const struct translation *t)
{
	static const char *const keys[] = {"log.dirs", "log.dir", "metadata.log.dir"};
	enum data_access worst = DATA_IS_WRITABLE;
	struct settings all = {0};
	size_t n = 0;

	settings_read(t->service, &all, NULL);
	for (size_t i = 0; i < ARRAY_LEN(keys); i++) {
		const char *dirs = settings_get(&all, keys[i], NULL);

		for (char *dir; dirs && (dir = names_next(&dirs)); n++) {
			enum data_access access = own_image_dir_access(t, dir);

			worst = access > worst ? access : worst;
			free(dir);
		}
	}
	settings_release(&all);
	return worst == DATA_MUST_MOVE && (n > 1 || service_has_command(t->service) ||
					   service_mounts(t->service, t->to->volume))
		       ? DATA_NEEDS_ROOT
		       : worst;
}

void translate_own_image_data(struct translation *t)
{
	enum data_access access = t->service->spec.user ? DATA_IS_WRITABLE
							: own_image_access(t);
	struct image_maker own = *t->to;

	own.home = "";
	t->from = &own;
	if (access == DATA_MUST_MOVE)
		translate_data(t);
	t->from = t->to;
	if (access != DATA_NEEDS_ROOT)
		return;
	t->service->spec.user = xstrdup("0");
	translation_note(t, "user root, to write its data");
}

/* ---- other files ---- */

static bool maker_owns_path(const struct image_maker *maker, const char *path)
{
	for (const char *const *folder = maker->own_folders; *folder; folder++)
		if (path_below(path, *folder))
			return true;
	return false;
}

static bool only_old_image_has(const struct translation *t, const char *path)
{
	return maker_owns_path(t->from, path) && !maker_owns_path(t->to, path);
}

/* Of a mount, or of a file that is copied in. */
static void translate_target(struct translation *t, char **target)
{
	const char *jar = t->from->libs ? path_below(*target, t->from->libs) : NULL;

	if (jar && t->to->libs && str_ends(jar, ".jar")) {
		char *there = xasprintf("%s%s", t->to->libs, jar);

		free(*target);
		*target = there;
		translation_note(t, "jars in %s", t->to->libs);
	} else if (jar ||
		   (t->from == &maker_bitnami &&
		    path_below(*target, "/docker-entrypoint-initdb.d")) ||
		   (only_old_image_has(t, *target) &&
		    (str_ends(*target, ".sh") || strstr(*target, "/docker/")))) {
		translation_refuse(
			t, "that image does not run what is mounted at %s; remove it",
			*target);
	}
}

static void translate_mounts(struct translation *t)
{
	struct service *s = t->service;
	struct text_list files = {0};

	for (size_t i = 0; i < s->spec.n_mounts; i++)
		translate_target(t, &s->spec.mounts[i].target);
	for (size_t i = 0; i < s->n_copies; i++)
		translate_target(t, &s->copies[i].path);
	if (!makers_share_scripts(t->from, t->to) &&
	    !service_env(s, "KAFKA_LOG4J_OPTS", NULL))
		service_files_list(s, "", &files);
	for (size_t i = 0; i < files.len; i++)
		if (str_starts(path_last(files.items[i]), "log4j"))
			text_list_add_once(&t->summary->unused,
					   path_last(files.items[i]));
	text_list_release(&files);
}

/* ---- commands ---- */

/* "kafka-topics" for that tool as any image has it; NULL: the word is none, as the host "kafka-1". */
static const char *tool_of_word(const struct translation *t, const char *word)
{
	static const char *const tools[] = {"kafka-acls",
					    "kafka-broker-api-versions",
					    "kafka-cluster",
					    "kafka-configs",
					    "kafka-console-consumer",
					    "kafka-console-producer",
					    "kafka-consumer-groups",
					    "kafka-features",
					    "kafka-get-offsets",
					    "kafka-log-dirs",
					    "kafka-metadata-quorum",
					    "kafka-run-class",
					    "kafka-server-start",
					    "kafka-storage",
					    "kafka-topics"};
	const char *name = path_last(word);

	if (service_mounts(t->service, word))
		return NULL;
	for (size_t i = 0; i < ARRAY_LEN(tools); i++)
		if (str_starts(name, tools[i]) &&
		    (!name[strlen(tools[i])] ||
		     strcmp(name + strlen(tools[i]), ".sh") == 0))
			return tools[i];
	return NULL;
}

static bool new_image_lacks(const struct translation *t, const char *word)
{
	static const char *const of_confluent[] = {"cub", "dub", "ub", NULL};

	if (t->from == &maker_confluent && word_is_one_of(word, of_confluent))
		return true;
	if (str_starts(word, "$KAFKA_") || str_starts(word, "${KAFKA_"))
		return !makers_share_variables(t->from, t->to);
	return only_old_image_has(t, word) && !service_mounts(t->service, word);
}

static void translate_word(struct translation *t, const char *what, const char *word,
			   bool is_host, struct strbuf *out)
{
	const char *tool = is_host ? NULL : tool_of_word(t, word);

	if (tool && t->to->tools) {
		strbuf_addf(out, "%s%s%s", t->to->tools, tool, t->to->tool_suffix);
	} else if (strcmp(word, t->from->start) == 0) {
		strbuf_addstr(out, t->to->start);
	} else {
		if (tool || new_image_lacks(t, word))
			translation_refuse(
				t, "%s uses %.80s, which that image lacks; change it",
				what, tool ? tool : word);
		strbuf_addstr(out, word);
	}
}

/* Caller frees. */
static char *translate_script(struct translation *t, const char *what, const char *text)
{
	static const char separators[] = " \t\r\n;|&()<>\"'`=,:";
	struct strbuf out = STRBUF_INIT;

	while (*text) {
		size_t n = strcspn(text, separators), gap = strspn(text + n, separators);
		char *word = xstrndup(text, n);

		translate_word(t, what, word,
			       text[n] == ':' || service_has_name(t->service, word),
			       &out);
		strbuf_add(&out, text + n, gap);
		text += n + gap;
		free(word);
	}
	return strbuf_detach(&out);
}

static void translate_words(struct translation *t, const char *what,
			    struct text_list *words)
{
	for (size_t i = 0; i < words->len; i++) {
		char *text = translate_script(t, what, words->items[i]);

		if (strcmp(text, words->items[i]) != 0)
			translation_note(t, "paths in %s", what);
		free(words->items[i]);
		words->items[i] = text;
	}
}

/* For what kchaos does not change: a mounted script, options of Java. */
static void refuse_paths_in(struct translation *t, const char *what, const char *text)
{
	char *needed = translate_script(t, what, text);

	if (strcmp(needed, text) != 0)
		translation_refuse(
			t, "%s calls scripts that are elsewhere in that image; change it",
			what);
	free(needed);
}

static void refuse_start_scripts(struct translation *t)
{
	struct text_list scripts = {0};

	start_command_scripts(t->service, &scripts);
	for (size_t i = 0; i < scripts.len; i++) {
		struct strbuf text = STRBUF_INIT;
		struct err ignored = {0}; /* it is one of the image */

		if (service_file_read(t->service, scripts.items[i], &text, &ignored) == 0)
			refuse_paths_in(t, scripts.items[i], strbuf_text(&text));
		strbuf_release(&text);
	}
	text_list_release(&scripts);
}

/* A command may set variables, and Bitnami's image sets Kafka up before the command instead of in it. */
static void translate_command(struct translation *t)
{
	struct container_spec *spec = &t->service->spec;
	bool is_usual = spec->entrypoint.len == 0 && spec->cmd.len == 1 &&
			strcmp(spec->cmd.items[0], t->from->start) == 0;

	if (service_has_command(t->service) && !is_usual &&
	    !makers_share_variables(t->from, t->to)) {
		translation_refuse(
			t,
			"service '%s' has a 'command' or an 'entrypoint' of its own; remove it",
			t->service->name);
		return;
	}
	refuse_start_scripts(t);
	translate_words(t, "'entrypoint'", &spec->entrypoint);
	translate_words(t, "'command'", &spec->cmd);
}

void translate_paths(struct translation *t)
{
	struct service *s = t->service;

	refuse_user(t);
	translate_data(t);
	translate_mounts(t);
	translate_command(t);
	translate_words(t, "'healthcheck'", &s->spec.health.test);
	for (size_t i = 0; i < s->n_env; i++)
		if (str_ends(s->env[i].key, "_OPTS"))
			refuse_paths_in(t, s->env[i].key, s->env[i].value);
}

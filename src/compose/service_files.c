#include "compose/service_files.h"

#include <dirent.h>
#include <sys/stat.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/word_list.h"
#include "compose/mounted_secrets.h"

enum { FOLDERS_DEEP = 2 };

const char *path_below(const char *path, const char *folder)
{
	size_t n = strlen(folder);

	while (n > 0 && folder[n - 1] == '/')
		n--;
	return strncmp(path, folder, n) == 0 && (path[n] == '/' || !path[n]) ? path + n
									     : NULL;
}

const struct mount_map *mounts_find(const struct mount_map *mounts, size_t len,
				    const char *path)
{
	const struct mount_map *best = NULL;
	const char *best_rest = path;

	for (size_t i = 0; i < len; i++) {
		const char *rest = path_below(path, mounts[i].target);

		if (rest && rest > path && rest >= best_rest) {
			best = &mounts[i];
			best_rest = rest;
		}
	}
	return best;
}

bool service_mounts(const struct service *s, const char *path)
{
	return mounts_find(s->spec.mounts, s->spec.n_mounts, path) != NULL;
}

const char *mount_host_path(const struct mount_map *m)
{
	if (m->original)
		return m->original;
	return m->kind == MOUNT_BIND ? m->source : NULL;
}

char *service_file_source(const struct service *s, const char *path)
{
	const struct mount_map *m =
		s->map ? mounts_find(s->spec.mounts, s->spec.n_mounts, path) : NULL;

	if (!m || !mount_host_path(m))
		return NULL;
	return xasprintf("%s%s", mount_host_path(m), path_below(path, m->target));
}

static bool is_regular(const char *path)
{
	struct stat st;

	return stat(path, &st) == 0 && S_ISREG(st.st_mode);
}

bool service_has_file(const struct service *s, const char *path)
{
	char *source = service_file_source(s, path);
	bool found = source ? is_regular(source) : pair_list_get(&s->files, path) != NULL;

	free(source);
	return found;
}

int service_file_read(const struct service *s, const char *path, struct strbuf *out,
		      struct err *e)
{
	const char *text = pair_list_get(&s->files, path);
	char *source = service_file_source(s, path);
	int rc = 0;

	if (text)
		strbuf_addstr(out, text);
	else if (source && is_regular(source))
		rc = file_read(source, SERVICE_FILE_MAX, out, e);
	else
		rc = err_set(e, CODE_FILE_READ, "'%s' is no file here",
			     source ? source : path);
	if (rc == 0 && file_is_configuration(path))
		secret_add_parts(strbuf_text(out));
	else if (rc == 0)
		secret_add_source_code(strbuf_text(out));
	free(source);
	return rc;
}

/* A walk through the folder `source`, which the container calls `target`. */
struct folder_walk {
	const char *ending;
	struct text_list *out;
	int left; /* entries that may still be looked at */
	bool skips_libraries, lists_dotenv;
};

/* What is in a folder, sorted, without what is hidden. */
static void list_folder(struct folder_walk *w, const char *path, struct text_list *out)
{
	DIR *dir = opendir(path);
	const struct dirent *entry;

	/* NOLINTNEXTLINE(concurrency-mt-unsafe): the folder is open here only */
	while (dir && w->left > 0 && (entry = readdir(dir))) {
		w->left--;
		if (entry->d_name[0] != '.' ||
		    (w->lists_dotenv && str_starts(entry->d_name, ".env")))
			text_list_add(out, entry->d_name);
	}
	if (dir)
		(void)closedir(dir);
	text_list_sort(out);
}

static bool folder_is_of_libraries(const char *source, const char *target)
{
	static const char names[] =
		"node_modules bower_components site-packages dist-packages";
	/* of a virtual environment, Conda, Go and Composer */
	static const char *const markers[] = {"pyvenv.cfg", "conda-meta/history",
					      "modules.txt", "composer/installed.json"};
	const char *name = path_last(source);
	bool is = word_list_has(names, name) || word_list_has(names, path_last(target));

	/* A project may be its own environment, so a marker alone is not enough. */
	for (size_t i = 0; !is && i < ARRAY_LEN(markers) &&
			   word_list_has("vendor venv .venv env", name);
	     i++) {
		char *path = path_join(source, markers[i]);

		is = is_regular(path);
		free(path);
	}
	return is;
}

/* Adds the entries of `dir` that pip has installed for one package. The user's own code may lie beside them. */
static void add_installed_names(const char *dir, const char *dist_info,
				struct text_list *out)
{
	char *path = xasprintf("%s/%s/RECORD", dir, dist_info);
	struct strbuf text = STRBUF_INIT;
	struct err ignored = {0};

	if (is_regular(path))
		(void)file_read(path, SERVICE_FILE_MAX, &text, &ignored);
	for (const char *line = strbuf_text(&text);
	     *line && out->len < SERVICE_FOLDER_MAX;) {
		char *name = xstrndup(line, strcspn(line, "/,\n"));

		text_list_add_once(out, name);
		free(name);
		line += strcspn(line, "\n");
		line += *line == '\n';
	}
	strbuf_release(&text);
	free(path);
}

static void walk_folder(struct folder_walk *w, const char *source, const char *target,
			int depth)
{
	struct text_list names = {0}, installed = {0};

	if (w->skips_libraries && folder_is_of_libraries(source, target))
		return;
	list_folder(w, source, &names);
	for (size_t i = 0; w->skips_libraries && i < names.len; i++)
		if (str_ends(names.items[i], ".dist-info"))
			add_installed_names(source, names.items[i], &installed);
	for (size_t i = 0; i < names.len; i++) {
		char *inner, *seen;

		if (text_list_has(&installed, names.items[i]))
			continue;
		inner = path_join(source, names.items[i]);
		seen = path_join(target, names.items[i]);
		if (!is_regular(inner) && depth < FOLDERS_DEEP)
			walk_folder(w, inner, seen, depth + 1);
		else if (str_ends(seen, w->ending) && is_regular(inner))
			text_list_add(w->out, seen);
		free(inner);
		free(seen);
	}
	text_list_release(&names);
	text_list_release(&installed);
}

void folder_files_list(const char *dir, struct text_list *out)
{
	walk_folder(&(struct folder_walk){"", out, SERVICE_FOLDER_MAX, false, false}, dir,
		    "", 0);
}

static void walk_mount(struct folder_walk *w, const struct mount_map *m)
{
	const char *source = mount_host_path(m);

	if (!source)
		return;
	if (is_regular(source) && str_ends(m->target, w->ending)) {
		text_list_add(w->out, m->target);
	} else if (!is_regular(source)) {
		char *target = path_trimmed(m->target);

		walk_folder(w, source, target, 0);
		free(target);
	}
}

static void walk_mounts(const struct service *s, const char *ending, bool skips_libraries,
			struct text_list *out)
{
	struct folder_walk w = {ending, out, SERVICE_FOLDER_MAX, skips_libraries, false};

	for (size_t i = 0; i < s->files.len; i++)
		if (str_ends(s->files.items[i].key, ending))
			text_list_add(out, s->files.items[i].key);
	for (size_t i = 0; s->map && i < s->spec.n_mounts; i++)
		walk_mount(&w, &s->spec.mounts[i]);
}

void mount_own_files_list(const struct mount_map *m, struct text_list *out)
{
	walk_mount(&(struct folder_walk){"", out, SERVICE_FOLDER_MAX, true, true}, m);
}

void service_files_list(const struct service *s, const char *ending,
			struct text_list *out)
{
	walk_mounts(s, ending, false, out);
}

void service_own_files_list(const struct service *s, struct text_list *out)
{
	walk_mounts(s, "", true, out);
}

/* ---- variables in texts ---- */

static const char capitals[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789";
static const char letters[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789"
			      "abcdefghijklmnopqrstuvwxyz";

/* One placeholder at the begin of a text. */
struct placeholder {
	const char *name;
	size_t name_len;
	const char *value; /* of ${NAME:-value}; NULL: none */
	size_t value_len;
	size_t len; /* all of it; 0: the text begins with none */
};

static bool placeholder_is_name_start(char c)
{
	return c == '_' || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
}

/* ${NAME}, ${NAME:-value} or ${env:NAME}. ${file:...} and the like are Kafka's own to fill in. */
static struct placeholder in_braces(const char *text)
{
	struct placeholder p = {.name = text + 2};
	const char *end = strchr(text, '}');

	if (str_starts(p.name, "env:"))
		p.name += strlen("env:");
	p.name_len = strspn(p.name, letters);
	if (!end || !placeholder_is_name_start(*p.name))
		return p;
	if (str_starts(p.name + p.name_len, ":-")) {
		p.value = p.name + p.name_len + 2;
		p.value_len = (size_t)(end - p.value);
	} else if (p.name + p.name_len != end) {
		return p;
	}
	p.len = (size_t)(end - text) + 1;
	return p;
}

static struct placeholder placeholder_at(const char *text)
{
	struct placeholder p = {.name = text + 1};

	if (str_starts(text, "${"))
		return in_braces(text);
	if ((*text != '$' && *text != '@') || !placeholder_is_name_start(text[1]))
		return p;
	p.name_len = strspn(p.name, capitals);
	if (p.name_len > 0 && *text == '$')
		p.len = p.name_len + 1;
	else if (p.name_len > 0 && p.name[p.name_len] == '@')
		p.len = p.name_len + 2;
	return p;
}

/* Every container has HOSTNAME, whether or not it is set for it. */
static const char *variable(const struct service *s, const char *name)
{
	const char *value = service_env(s, name, NULL);

	if (!value && strcmp(name, "HOSTNAME") == 0)
		value = s->spec.hostname ? s->spec.hostname : s->name;
	return value;
}

char *placeholders_fill(const struct service *s, const char *text, char **out_missing)
{
	struct strbuf out = STRBUF_INIT;

	while (*text) {
		struct placeholder p = placeholder_at(text);
		char *name;
		const char *value;

		if (p.len == 0) {
			strbuf_addch(&out, *text++);
			continue;
		}
		name = xstrndup(p.name, p.name_len);
		value = variable(s, name);
		if (!value && !p.value) {
			if (out_missing)
				*out_missing = name;
			else
				free(name);
			strbuf_release(&out);
			return NULL;
		}
		if (value && (*value || !p.value))
			strbuf_addstr(&out, value);
		else
			strbuf_add(&out, p.value, p.value_len);
		free(name);
		text += p.len;
	}
	return strbuf_detach(&out);
}

/* find.c - finds a scenario or Compose file by its name. */
#include "runner/scenario/scenario.h"

#include "base/file.h"
#include "base/lists.h"
#include "base/mem.h"
#include "base/shipped.h"
#include "base/str.h"
#include "base/strbuf.h"

#include <dirent.h>

/* Files of one kind: in `folder` of the current folder, and in the one of that name that comes with kchaos. */
struct shipped {
	const char *what; /* "scenario" */
	const char *folder;
	enum code missing;
};

static const struct shipped scenarios = {"scenario", "scenarios",
					 CODE_SCENARIO_NOT_FOUND};
static const struct shipped compose_files = {"Compose file", "compose",
					     CODE_COMPOSE_MISSING};

static struct text_list folders_to_search(const struct shipped *of)
{
	struct text_list folders = {0};
	char *shipped = shipped_path(of->folder), *here = realpath(of->folder, NULL);

	text_list_add(&folders, of->folder);
	if (strcmp(shipped, of->folder) != 0 && (!here || strcmp(shipped, here) != 0))
		text_list_add(&folders, shipped);
	free(here);
	free(shipped);
	return folders;
}

static char *try_path(char *path)
{
	if (path_is_file(path))
		return path;
	free(path);
	return NULL;
}

static char *try_folder(const char *folder, const char *name)
{
	char *path = try_path(xasprintf("%s/%s.yaml", folder, name));

	return path ? path : try_path(xasprintf("%s/%s", folder, name));
}

static void scenario_append_names(struct text_list *out, const char *folder)
{
	DIR *dir = opendir(folder);
	const struct dirent *entry;

	/* The folder may be missing; one thread looks at a time, and readdir() is safe per DIR. */
	while (dir && (entry = readdir(dir))) { /* NOLINT(concurrency-mt-unsafe) */
		size_t len = strlen(entry->d_name);

		if (len > 5 && strcmp(entry->d_name + len - 5, ".yaml") == 0)
			*GROW(out->items, out->len) = xstrndup(entry->d_name, len - 5);
	}
	if (dir)
		(void)closedir(dir); /* only read */
}

static void set_not_found(const struct shipped *of, const char *name, struct err *e)
{
	struct strbuf where = STRBUF_INIT;
	struct text_list known = {0}, folders = folders_to_search(of);
	const char *near;

	for (size_t i = 0; i < folders.len; i++) {
		scenario_append_names(&known, folders.items[i]);
		strbuf_addf(&where, " nor in %s/", folders.items[i]);
	}
	near = known.len ? str_nearest(name, known.items, known.len, sizeof(*known.items))
			 : NULL;
	if (near)
		strbuf_addf(&where, " (did you mean '%s'?)", near);
	err_set(e, (int)of->missing, "there is no %s '%s', neither as a file%s", of->what,
		name, strbuf_text(&where));
	text_list_release(&known);
	text_list_release(&folders);
	strbuf_release(&where);
}

static char *find_shipped(const struct shipped *of, const char *name)
{
	struct text_list folders = folders_to_search(of);
	char *found = NULL;

	for (size_t i = 0; i < folders.len && !found && !strchr(name, '/'); i++)
		found = try_folder(folders.items[i], name);
	text_list_release(&folders);
	return found;
}

char *scenario_find(const char *name, struct err *e)
{
	char *found = path_is_file(name) ? xstrdup(name) : find_shipped(&scenarios, name);

	if (!found)
		set_not_found(&scenarios, name, e);
	return found;
}

struct text_list scenario_names(void)
{
	struct text_list all = {0}, names = {0}, folders = folders_to_search(&scenarios);

	for (size_t i = 0; i < folders.len; i++)
		scenario_append_names(&all, folders.items[i]);
	text_list_sort(&all);
	for (size_t i = 0; i < all.len; i++)
		if (i == 0 || strcmp(all.items[i - 1], all.items[i]) != 0)
			text_list_add(&names, all.items[i]);
	text_list_release(&all);
	text_list_release(&folders);
	return names;
}

char *compose_find_in_folder(const char *folder)
{
	/* The names that `docker compose` looks for, in its order. */
	static const char *const names[] = {"compose.yaml", "compose.yml",
					    "docker-compose.yml", "docker-compose.yaml"};
	char *dir = path_trimmed(folder), *found = NULL;

	for (size_t i = 0; i < ARRAY_LEN(names) && !found; i++)
		found = try_path(path_join(dir, names[i]));
	free(dir);
	return found;
}

static char *find_in_project(const char *folder, struct err *e)
{
	char *found = compose_find_in_folder(folder);

	if (!found)
		err_set(e, CODE_COMPOSE_MISSING,
			"folder '%s' has no Compose file: neither compose.yaml, compose.yml, "
			"docker-compose.yml nor docker-compose.yaml",
			folder);
	return found;
}

char *compose_find(const char *name, struct err *e)
{
	/* As it is written in a clone and in the documentation. */
	const char *plain = str_starts(name, "compose/") ? name + strlen("compose/")
							 : name;
	char *found;

	if (path_is_file(name))
		return xstrdup(name);
	found = find_shipped(&compose_files, plain);
	if (!found && path_is_dir(name))
		return find_in_project(name, e);
	if (!found)
		set_not_found(&compose_files, *plain ? plain : name, e);
	return found;
}

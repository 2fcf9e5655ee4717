#include "cli/open/project_folder.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "runner/scenario/scenario.h"

/* The absolute path without links; "" for "/", so that a slash and a name can follow. */
static char *folder_resolve(const char *dir)
{
	char *real = realpath(dir, NULL);

	if (!real)
		return path_trimmed(dir);
	if (strcmp(real, "/") == 0)
		real[0] = '\0';
	return real;
}

/* In place. False: there is no folder above it. */
static bool folder_go_up(char *folder)
{
	char *slash = strrchr(folder, '/');

	if (slash)
		*slash = '\0';
	return slash != NULL;
}

char *project_find_compose(const char *dir)
{
	struct strbuf path = STRBUF_INIT;
	char *folder = folder_resolve(dir), *found;

	while (!(found = compose_find_in_folder(*folder ? folder : "/")) &&
	       folder_go_up(folder))
		strbuf_addstr(&path, "../");
	free(folder);
	if (!found) {
		strbuf_release(&path);
		return NULL;
	}
	strbuf_addstr(&path, path_last(found));
	free(found);
	return strbuf_detach(&path);
}

/* In a work tree or submodule .git is a file. */
static bool folder_is_repository(const char *folder)
{
	char *git = xasprintf("%s/.git", folder);
	bool is = file_exists(git);

	free(git);
	return is;
}

char *project_root(const char *dir, const char *compose)
{
	char *folder = folder_resolve(dir), *root = xstrdup(folder);
	char *parent = compose ? path_dir(compose) : xstrdup(".");
	char *current = folder_resolve("."), *project = folder_resolve(parent);
	size_t len = strlen(root);
	bool is_root;

	do {
		is_root = folder_is_repository(folder);
		if (is_root || strcmp(folder, current) == 0 ||
		    strcmp(folder, project) == 0)
			len = strlen(folder);
	} while (!is_root && folder_go_up(folder));
	free(folder);
	free(parent);
	free(current);
	free(project);
	folder = len ? xstrndup(root, len) : xstrdup("/");
	free(root);
	return folder;
}

char *project_path_from_root(const char *root, const char *path)
{
	char *way = path_from_folder(root, path);
	bool is_outside = strcmp(way, "..") == 0 || str_starts(way, "../");
	/* With "./", a file that is missing is not looked for among the shipped ones. */
	char *inside = is_outside ? NULL : xasprintf("./%s", way);

	free(way);
	return inside;
}

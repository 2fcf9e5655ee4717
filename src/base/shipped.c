#include "base/shipped.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/os.h"
#include "base/str.h"

/* How far the program is below the top: PREFIX/bin/kchaos, CLONE/build/MODE/kchaos. */
enum { DEPTH_INSTALLED = 2, DEPTH_BUILT = 3 };

static char *path_above(const char *program, int depth, const char *name)
{
	size_t len = strlen(program);

	while (len > 0 && depth > 0)
		if (program[--len] == '/')
			depth--;
	return xasprintf("%.*s/%s", (int)len, program, name);
}

static bool exists_above(const char *program, int depth, const char *name)
{
	char *path = program ? path_above(program, depth, name) : NULL;
	bool exists = path && file_exists(path);

	free(path);
	return exists;
}

static const char *installed_name(const char *name)
{
	if (str_starts(name, "docs/"))
		return name + strlen("docs/");
	return str_starts(name, "src/") ? name + strlen("src/") : name;
}

char *shipped_path_of(const char *program, const char *name)
{
	char *path;

	if (exists_above(program, DEPTH_INSTALLED, "share/kchaos/scenarios")) {
		char *share = path_above(program, DEPTH_INSTALLED, "share/kchaos");

		path = path_join(share, installed_name(name));
		free(share);
		return path;
	}
	if (exists_above(program, DEPTH_BUILT, "src/base/shipped.c"))
		return path_above(program, DEPTH_BUILT, name);
	path = path_join(KCHAOS_DATADIR, installed_name(name));
	if (file_exists(path) || !file_exists(name))
		return path;
	free(path);
	return xstrdup(name);
}

char *shipped_path(const char *name)
{
	char *program = os_program_path();
	char *path = shipped_path_of(program, name);

	free(program);
	return path;
}

char *shipped_below_prefix(const char *name)
{
	char *program = os_program_path(), *path = NULL;

	if (exists_above(program, DEPTH_INSTALLED, name))
		path = path_above(program, DEPTH_INSTALLED, name);
	free(program);
	return path;
}

struct shipped_script shipped_script_find(const char *name)
{
	char *path = file_exists(name) ? xstrdup(name) : shipped_path(name);
	bool exists = file_exists(path);
	struct shipped_script s;

	(void)snprintf(s.text, sizeof(s.text), "'%s'%s", exists ? path : name,
		       exists ? "" : " of kchaos's sources");
	free(path);
	return s;
}

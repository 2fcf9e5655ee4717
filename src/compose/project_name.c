#include "compose/project_name.h"

#include <ctype.h>

#include "base/mem.h"
#include "compose/values.h"

static bool fits_name(char c, bool is_first)
{
	bool is_mark = c == '_' || c == '-';

	return isalnum((unsigned char)c) || (is_mark && !is_first);
}

static char project_lower(char c)
{
	return (char)tolower((unsigned char)c);
}

/* What Compose makes of `name`, or of a folder's: lower case, letters, digits, '_' and '-'. */
static char *project_normalised(const char *name)
{
	struct strbuf out = STRBUF_INIT;

	for (const char *p = name; *p; p++)
		if (fits_name(*p, out.len == 0))
			strbuf_addch(&out, project_lower(*p));
	return strbuf_detach(&out);
}

static char *project_from_dir(const char *dir)
{
	const char *slash = strrchr(dir, '/');

	return project_normalised(slash ? slash + 1 : dir);
}

/* A name of which nothing would be left stays as it is, to be reported. */
static char *project_from_file(const char *name)
{
	char *project = project_normalised(name);

	if (*project)
		return project;
	free(project);
	return xstrdup(name);
}

static bool is_project_name(const char *name)
{
	if (!isalnum((unsigned char)*name))
		return false;
	for (; *name; name++)
		if (!islower((unsigned char)*name) && !isdigit((unsigned char)*name) &&
		    !strchr("_-", *name))
			return false;
	return true;
}

void compose_name_project(struct compose *c, const struct ynode *at,
			  const struct compose_opts *opts, struct diags *d)
{
	const char *name = compose_variable(c, "COMPOSE_PROJECT_NAME");
	const char *wanted = opts->project;

	c->is_renamed = wanted || opts->project_suffix;
	if (name && *name)
		at = NULL;
	else
		name = at && (wanted || compose_check_scalar(at, "name", d)) ? at->text
									     : NULL;
	if (name)
		c->own_project = at ? project_from_file(name) : xstrdup(name);
	else
		c->own_project = project_from_dir(c->dir);
	if (wanted) {
		name = wanted;
		at = NULL;
	}
	c->project = xstrdup(wanted ? wanted : c->own_project);
	if (!is_project_name(c->project))
		diags_report(
			d, CODE_COMPOSE_PROJECT, at,
			"'%s' is no project name: lower case letters, digits, '_' and '-', "
			"starting with a letter or digit%s",
			c->project, name ? "" : "; set 'name:' at the top of the file");
	if (!wanted && opts->project_suffix) {
		free(c->project);
		c->project = xasprintf("%s-%s", c->own_project, opts->project_suffix);
	}
}

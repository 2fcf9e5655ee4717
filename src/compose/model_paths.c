/* model_paths.c - the places of a Compose model that hold a path of this machine. */
#include "base/file.h"
#include "base/str.h"
#include "compose/files.h"

struct path_walk {
	model_path_fn *visit;
	void *arg;
};

static void visit_path(const struct path_walk *w, struct ynode *n)
{
	if (ynode_is_scalar(n) && !ynode_is_null(n) && *n->text)
		w->visit(w->arg, n, strlen(n->text));
}

/* A path, or a list of paths or of {path: ...}. */
static void visit_files(const struct path_walk *w, struct ynode *n)
{
	visit_path(w, ynode_is_map(n) ? ynode_get(n, "path") : n);
	yaml_foreach (e, ynode_is_list(n) ? n : NULL)
		visit_files(w, e->value);
}

/* "./data:/data:ro" and {type: bind, source: ./data}; without a dot or a slash it is a volume's name. */
static void visit_mount(const struct path_walk *w, struct ynode *n)
{
	const struct ynode *type = ynode_get(n, "type");

	if (type && strcmp(type->text, "bind") == 0)
		visit_path(w, ynode_get(n, "source"));
	else if (strchr(n->text, ':') && strchr("./", *n->text))
		w->visit(w->arg, n, strcspn(n->text, ":"));
}

/* The Dockerfile is found from the context. */
static void visit_service(const struct path_walk *w, struct ynode *service)
{
	const struct ynode *volumes = ynode_get(service, "volumes");
	struct ynode *build = ynode_get(service, "build");
	struct ynode *context = ynode_is_map(build) ? ynode_get(build, "context") : build;

	if (context && !compose_path_is_remote(context->text))
		visit_path(w, context);
	visit_files(w, ynode_get(service, "env_file"));
	visit_files(w, ynode_get(service, "label_file"));
	yaml_foreach (e, ynode_is_list(volumes) ? volumes : NULL)
		visit_mount(w, e->value);
}

void model_each_path(struct ynode *model, model_path_fn *visit, void *arg)
{
	const struct path_walk w = {visit, arg};

	yaml_foreach (e, ynode_get(model, "services"))
		visit_service(&w, e->value);
	yaml_foreach (e, ynode_get(model, "volumes")) {
		const struct ynode *options = ynode_get(e->value, "driver_opts"),
				   *kind = ynode_get(options, "o");

		if (kind && strcmp(kind->text, "bind") == 0)
			visit_path(&w, ynode_get(options, "device"));
	}
	yaml_foreach (e, ynode_get(model, "secrets"))
		visit_path(&w, ynode_get(e->value, "file"));
	yaml_foreach (e, ynode_get(model, "configs"))
		visit_path(&w, ynode_get(e->value, "file"));
}

static void make_path_absolute(void *dir, struct ynode *n, UNUSED size_t len)
{
	const char *path = n->text;
	char *full;

	if (*path == '/' || *path == '~')
		return;
	while (str_starts(path, "./"))
		path += 2;
	full = path_join(*(const char **)dir, path);
	ynode_set_text(n, full);
	free(full);
}

void model_resolve_paths(struct ynode *model, const char *dir)
{
	model_each_path(model, make_path_absolute, &dir);
}

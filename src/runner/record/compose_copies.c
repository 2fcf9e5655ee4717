#include "runner/record/compose_copies.h"

#include "base/file.h"
#include "base/mem.h"

void compose_copies_load(struct compose_copies *c, const char *dir, size_t most)
{
	while (dir && c->len < most && c->len < COMPOSE_COPIES_MAX) {
		SCOPED(text_free)
		char *path = c->len ? xasprintf("%s/compose-%zu.yaml", dir, c->len + 1)
				    : path_join(dir, "compose.yaml");
		SCOPED(diags_release) struct diags ignored = {};
		struct yaml_doc *doc;

		if (!file_exists(path))
			return;
		doc = c->files[c->len++] = xcalloc(1, sizeof(*doc));
		if (yaml_load_layers(doc, path, nullptr, 0, &ignored) < 0)
			continue;
		for (size_t i = 0; i < doc->n_layers; i++)
			*GROW(c->services, c->n_services) = ynode_get(doc->layers[i],
								      "services");
	}
}

void compose_copies_release(struct compose_copies *c)
{
	for (size_t i = 0; i < c->len; i++) {
		yaml_release(c->files[i]);
		free(c->files[i]);
	}
	free(c->services);
}

void copied_service_environment(const struct ynode *service, struct params *out)
{
	yaml_foreach (variable, ynode_get(service, "environment")) {
		const char *text = variable->value->text;
		size_t n = strcspn(text, "=");
		SCOPED(text_free) char *name = xstrndup(text, n);

		if (variable->key)
			params_set(out, variable->key->text, text, 0);
		else
			params_set(out, name, text[n] ? text + n + 1 : "", 0);
	}
}

#include "docker/volumes.h"

#include "base/mem.h"
#include "docker/call.h"

void volume_release(struct volume *v)
{
	free(v->name);
	free(v->driver);
	free(v->mountpoint);
	pair_list_release(&v->labels);
	pair_list_release(&v->options);
	*v = (struct volume){0};
}

void volume_list_release(struct volume_list *l)
{
	for (size_t i = 0; i < l->len; i++)
		volume_release(&l->items[i]);
	free(l->items);
	*l = (struct volume_list){0};
}

enum engine_result volume_create(struct engine *en, const struct volume_spec *spec,
				 struct err *e)
{
	struct call c = CALL("POST");
	json_t *o = c.body = json_object();

	call_path(&c, "/volumes/create", "", "");
	js_put_text(o, "Name", spec->name);
	js_put_text(o, "Driver", spec->driver ? spec->driver : "local");
	js_put_pairs(o, "DriverOpts", &spec->options);
	js_put_pairs(o, "Labels", &spec->labels);
	return call_act(en, &c, NEVER_GONE, e);
}

enum engine_result volume_remove(struct engine *en, const char *name, struct err *e)
{
	struct call c = CALL("DELETE");

	call_path(&c, "/volumes/", name, "");
	return call_act(en, &c, NULL, e);
}

static void volume_read(const json_t *o, struct volume *out)
{
	*out = (struct volume){.name = js_dup(o, "Name"),
			       .driver = js_dup(o, "Driver"),
			       .mountpoint = js_dup(o, "Mountpoint")};
	js_pairs(o, "Labels", &out->labels);
	js_pairs(o, "Options", &out->options);
}

enum engine_result volume_inspect(struct engine *en, const char *name, struct volume *out,
				  struct err *e)
{
	json_t *o;
	enum engine_result result = call_get(en, "/volumes/", name, "", NULL, &o, e);

	if (result == ENGINE_DONE)
		volume_read(o, out);
	json_decref(o);
	return result;
}

int volume_list(struct engine *en, const char *label, struct volume_list *out,
		struct err *e)
{
	json_t *all, *o;
	int rc = call_list(en, "/volumes", label, &all, e);
	size_t i;

	*out = (struct volume_list){0};
	json_array_foreach (js_at(all, "Volumes"), i, o) {
		struct volume one;

		volume_read(o, &one);
		if (pair_list_carries(&one.labels, label)) /* as containers.c */
			*GROW(out->items, out->len) = one;
		else
			volume_release(&one);
	}
	json_decref(all);
	return rc;
}

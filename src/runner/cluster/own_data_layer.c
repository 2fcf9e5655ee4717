/*
 * own_data_layer.c - a copy on write, for a folder that would take long to copy: a volume that is an overlay. Its lower
 * layer is the original, which the kernel never writes to, and its upper one lies in the place's first volume.
 */
#include "runner/cluster/own_data_copy.h"

#include "base/log.h"
#include "base/mem.h"
#include "runner/cluster/storage.h"

/* The root of an overlay is that of its upper layer. */
static const char layer_prepare[] = "mkdir /to/.upper /to/.work\n"
				    "chown \"$(stat -c %u:%g /from)\" /to/.upper\n"
				    "chmod \"$(stat -c %a /from)\" /to/.upper\n";

/* Not every file system can be a layer, and SELinux may deny the original's labels. */
static const char layer_try[] =
	"file=$(find /to -type f -size -200 | head -n 1)\n"
	"[ -z \"$file\" ] || chmod \"$(stat -c %a \"$file\")\" \"$file\"\n"
	"ls /to >/dev/null\n";

static const char layer_clear[] = "rm -rf /to/.upper /to/.work\n";

static int layer_run(const struct data_copy *c, const char *script, const char *volume,
		     struct err *e)
{
	struct data_copy step = *c;
	int code;

	step.script = script;
	step.layered = volume;
	return data_copy_run(&step, &code, e);
}

static int layer_make_volume(const struct data_copy *c, struct resource *r, struct err *e)
{
	struct volume upper = {0};
	char *options;

	if (volume_inspect(c->engine, c->place->volume, &upper, e) != ENGINE_DONE)
		return -1;
	options = xasprintf("lowerdir=%s,upperdir=%s/.upper,workdir=%s/.work", c->lower,
			    upper.mountpoint, upper.mountpoint);
	pair_list_set(&r->options, "type", "overlay");
	pair_list_set(&r->options, "device", LAYER_DEVICE);
	pair_list_set(&r->options, "o", options);
	volume_release(&upper);
	free(options);
	return startup_make_volume(c->startup, c->engine, r, e);
}

/* Without root, an overlay cannot hide a folder that was removed. */
static bool layer_is_possible(const struct data_copy *c)
{
	struct engine_info info = {0};
	bool is = c->lower && !strpbrk(c->lower, ":,\\\"") &&
		  engine_info(c->engine, &info, &(struct err){0}) == 0 &&
		  !info.is_rootless;

	engine_info_release(&info);
	return is;
}

bool data_copy_layer(struct data_copy *c)
{
	struct compose *compose = c->startup->compose;
	struct data_place *p = c->place;
	struct err e = {0};
	struct resource *r;

	if (!layer_is_possible(c))
		return false;
	r = GROW(compose->volumes, compose->n_volumes);
	r->name = xasprintf("%s-layered", p->volume);
	r->key = xstrdup(r->name + strlen(compose->project) + 1);
	if (layer_run(c, layer_prepare, NULL, &e) == 0 &&
	    layer_make_volume(c, r, &e) == 0 &&
	    layer_run(c, layer_try, r->name, &e) == 0) {
		p->layered = xstrdup(r->name);
		return true;
	}
	log_info("cluster", "%s is copied, because it cannot be a layer: %s", p->shown,
		 e.msg);
	(void)layer_run(c, layer_clear, NULL, &(struct err){0}); /* the copy says why */
	return false;
}

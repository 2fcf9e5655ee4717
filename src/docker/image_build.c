/* image_build.c - has the engine build an image. */
#include "base/mem.h"
#include "base/secret.h"
#include "docker/image_steps.h"
#include "docker/tar.h"

/* The engine keeps the proxies out of the image and its history. */
static void build_query_args(struct call *c, const struct engine *en,
			     const struct pair_list *given)
{
	static const char *const names[][2] = {{"httpProxy", "http_proxy"},
					       {"httpsProxy", "https_proxy"},
					       {"noProxy", "no_proxy"}};
	char *dir = docker_config_dir(), *text;
	json_t *config = docker_config_read(dir, "config.json"), *args = json_object();
	const json_t *all = js_at(config, "proxies"), *own = js_at(all, engine_url(en));

	for (size_t i = 0; i < ARRAY_LEN(names); i++) {
		const char *value = js_text(own ? own : js_at(all, "default"),
					    names[i][0]);

		secret_add_parts(value);
		if (*value)
			json_object_set_new(args, names[i][1], json_string(value));
	}
	for (size_t i = 0; given && i < given->len; i++)
		json_object_set_new(args, given->items[i].key,
				    json_string(given->items[i].value));
	text = json_object_size(args) ? json_dumps(args, JSON_COMPACT) : NULL;
	if (text)
		call_query(c, "buildargs", text);
	json_decref(args);
	json_decref(config);
	FREE_TEXTS(dir, text);
}

int image_build_archive(struct engine *en, const struct image_recipe *recipe,
			const struct image_pull *of, struct err *e)
{
	const char *const query[][2] = {{"t", of->ref},
					{"forcerm", "1"},
					{"platform", of->platform},
					{"dockerfile", recipe->dockerfile},
					{"target", recipe->target},
					{"networkmode", recipe->network}};
	struct call c = CALL("POST");

	call_path(&c, "/build", "", "");
	for (size_t i = 0; i < ARRAY_LEN(query); i++)
		if (query[i][1])
			call_query(&c, query[i][0], query[i][1]);
	build_query_args(&c, en, recipe->args);
	c.req.content_type = "application/x-tar";
	c.req.body = recipe->archive;
	c.req.body_len = recipe->len;
	return image_follow_call(en, &c, of, e);
}

int image_build(struct engine *en, const char *dockerfile, const struct image_pull *of,
		struct err *e)
{
	struct strbuf context = STRBUF_INIT;
	int rc;

	tar_write(&context, "Dockerfile", 0644, 0, 0, dockerfile, strlen(dockerfile));
	rc = image_build_archive(
		en, &(struct image_recipe){.archive = context.buf, .len = context.len},
		of, e);
	strbuf_release(&context);
	return rc < 0 ? err_wrap(e, "cannot build it") : 0;
}

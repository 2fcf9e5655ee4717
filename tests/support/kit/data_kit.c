#include "data_kit.h"

#include "base/file.h"
#include "base/mem.h"
#include "compose/nodes/load.h"
#include "compose_kit.h"
#include "scratch.h"
#include "unit.h"

struct data_kit data_kit;

static bool data_kit_note(UNUSED void *arg, const char *text)
{
	if (text)
		strbuf_addstr(&data_kit.reported, text);
	return true;
}

void data_kit_open(void)
{
	static const struct progress progress = {data_kit_note, NULL};
	char *dir = scratch_dir();

	data_kit = (struct data_kit){.fake = fake_engine_new(),
				     .dir = realpath(dir, NULL),
				     .startup = {.cluster = &data_kit.cluster,
						 .progress = &progress,
						 .engines = &data_kit.engine,
						 .n_engines = 1,
						 .up = "up"}};
	free(dir);
	fake_engine_speaks(data_kit.fake, "26.0.0", "1.45", "1.24");
	data_kit.engine = fake_engine_open(data_kit.fake, &data_kit.err);
	ck_assert_msg(data_kit.engine, "%s", data_kit.err.msg);
}

void data_kit_close(void)
{
	own_data_release(&data_kit.data);
	compose_free(data_kit.startup.compose);
	free(data_kit.startup.images);
	engine_close(data_kit.engine);
	fake_engine_free(data_kit.fake);
	strbuf_release(&data_kit.reported);
	free(data_kit.dir);
}

void data_kit_on(const char *method, const char *path, int status, const char *json)
{
	struct strbuf body = STRBUF_INIT;

	for (; *json; json++)
		if (*json == '@')
			strbuf_addstr(&body, data_kit.dir);
		else
			strbuf_add(&body, *json == '\'' ? "\"" : json, 1);
	fake_engine_on(
		data_kit.fake, method, path,
		&(struct fake_reply){.status = status, .body = strbuf_text(&body)});
	strbuf_release(&body);
}

void data_kit_file(const char *name)
{
	char *path = path_join(data_kit.dir, name), *dir = path_dir(path);

	ck_assert_int_eq(file_make_dirs(dir, &data_kit.err), 0);
	ck_assert_int_eq(file_write_atomic(path, "", 0, &data_kit.err), 0);
	FREE_TEXTS(path, dir);
}

void data_kit_load(const char *text)
{
	char *file = xasprintf("name: proj\nservices:\n" COMPOSE_NODE "%s", text);
	char *path = path_join(data_kit.dir, "compose.yaml");
	struct strbuf said = STRBUF_INIT;
	struct diags d = DIAGS_INIT;

	data_kit.startup.compose = compose_parse(path, file, strlen(file),
						 &(struct compose_opts){}, &d);
	diags_text(&d, &said);
	ck_assert_msg(data_kit.startup.compose, "%s", strbuf_text(&said));
	strbuf_release(&said);
	diags_release(&d);
	FREE_TEXTS(file, path);
}

struct service *data_kit_service(const char *name)
{
	struct compose *c = data_kit.startup.compose;
	size_t i = 0;

	while (i < c->n_services && strcmp(c->services[i].name, name) != 0)
		i++;
	ck_assert_uint_lt(i, c->n_services);
	return &c->services[i];
}

int data_kit_plan(enum data_mode mode)
{
	struct startup *u = &data_kit.startup;

	for (size_t i = 0; i < u->compose->n_services; i++) {
		const struct service *s = &u->compose->services[i];
		char *path = xasprintf("/images/%s/json", s->spec.image);

		data_kit_on("GET", path, 200, "{}");
		free(path);
		*GROW(u->images, u->n_images) = (struct image_choice){
			.named = s->spec.image, .use = s->spec.image, .host = s->host};
	}
	for (size_t i = 0; i < u->compose->n_volumes; i++) {
		char *path = xasprintf("/volumes/%s", u->compose->volumes[i].name);

		data_kit_on("GET", path, 404, "{'message':'no such volume'}");
		free(path);
	}
	data_kit_on("GET", "/containers/json", 200, "[]");
	data_kit.cluster.opts.data = mode;
	return own_data_plan(u, &data_kit.data, &data_kit.err);
}

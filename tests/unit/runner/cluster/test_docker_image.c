/* What the first pull of an image shows, and what it advises if the registry refuses. */
#include "fake_engine.h"
#include "runner/cluster/docker_cluster.h"
#include "unit.h"

#define LAYER(id, bytes)                           \
	"{\"status\":\"Downloading\",\"id\":\"" id \
	"\",\"progressDetail\":{\"current\":" #bytes ",\"total\":41943040}}\n"
#define REFUSAL(text) "{\"errorDetail\":{\"message\":\"" text "\"},\"error\":\"x\"}\n"

static bool note_line(void *arg, const char *text)
{
	if (text)
		strbuf_addf(arg, "%s;", text);
	return true;
}

/* The image is not there, before or afterwards. */
static void pull(const char *stream, struct strbuf *lines, struct err *e)
{
	struct fake_engine *f = fake_engine_new();
	struct engine *en = fake_engine_open(f, e);
	struct image_choice choice = {0};
	atomic_bool stop = false;

	fake_engine_on(f, "GET", "/images/json", &(struct fake_reply){.body = "[]"});
	fake_engine_on(
		f, "GET", "/images/a/b:1/json",
		&(struct fake_reply){.status = 404,
				     .body = "{\"message\":\"No such image: a/b:1\"}"});
	fake_engine_on(f, "POST", "/images/create", &(struct fake_reply){.body = stream});
	ck_assert_int_eq(image_choose(en, &(struct image_request){.named = "a/b:1"},
				      &(struct progress){note_line, lines}, &stop,
				      &choice, e),
			 -1);
	image_choice_release(&choice);
	engine_close(en);
	fake_engine_free(f);
}

TEST(each_layer_counts_once)
{
	struct strbuf lines = STRBUF_INIT;

	pull(LAYER("x", 10485760) LAYER("x", 11534336) LAYER("x", 31457280)
		     LAYER("y", 20971520),
	     &lines, &(struct err){0});
	ck_assert_str_eq(
		strbuf_text(&lines),
		"fetching a/b:1;fetching a/b:1: 10 of 40 MiB;fetching a/b:1: 30 of 40 MiB;fetching a/b:1: 50 of 80 MiB;");
	strbuf_release(&lines);
}

static const struct {
	const char *stream, *advice;
} refusals[] = {
	{REFUSAL("toomanyrequests: try later"),
	 "'docker login' raises the registry's limit"},
	{REFUSAL("unauthorized"), "If it is private: 'docker login'"},
	{REFUSAL("manifest unknown"), "are its name and its tag right?"},
	{REFUSAL("no route to host"), "'docker load' from a file"},
};

LOOP_TEST(the_advice_fits_the_refusal, ARRAY_LEN(refusals))
{
	struct strbuf lines = STRBUF_INIT;
	struct err e = {0};

	pull(refusals[_i].stream, &lines, &e);
	ck_assert_msg(e.code == CODE_IMAGE_MISSING && strstr(e.msg, refusals[_i].advice),
		      "%s", e.msg);
	strbuf_release(&lines);
}

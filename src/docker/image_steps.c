#include "docker/image_steps.h"

#include "base/mem.h"
#include "base/str.h"

void steps_init(struct steps *s, pull_progress_fn *fn, void *arg)
{
	*s = (struct steps){.fn = fn, .arg = arg};
	json_split_init(&s->split);
}

void steps_release(struct steps *s)
{
	json_split_release(&s->split);
	free(s->failure);
}

/* Without the colours in which the engine wraps standard error. */
static char *build_output_plain(const char *text)
{
	struct strbuf out = STRBUF_INIT;

	for (; *text; text++) {
		if (str_starts(text, "\033[")) {
			size_t n = 2 + strspn(text + 2, "0123456789;");

			text += text[n] ? n : n - 1;
		} else if (*text == '\n' || *text == '\r') {
			strbuf_addch(&out, '\n');
		} else if (*text >= ' ' && *text <= '~') {
			strbuf_addch(&out, *text);
		}
	}
	return strbuf_detach(&out);
}

static void steps_take_output(struct steps *s, const char *text)
{
	char *plain = build_output_plain(text);
	size_t len;
	const char *line = str_last_line(plain, &len);

	/* The engine's own lines follow the cause of a failure. */
	if (len > 0 && !strstr(line, "--->") && !strstr(line, "intermediate container")) {
		(void)snprintf(s->output, sizeof(s->output), "%.*s", (int)len, line);
		if (s->fn)
			s->fn(s->arg,
			      &(struct pull_progress){.layer = "", .status = s->output});
	}
	free(plain);
}

static void on_step(void *arg, const char *text, size_t n)
{
	struct steps *s = arg;
	json_t *o = json_loadb(text, n, 0, NULL);
	const json_t *detail = js_at(o, "progressDetail");
	struct pull_progress step = {.layer = js_text(o, "id"),
				     .status = js_text(o, "status"),
				     .current_bytes = js_int(detail, "current"),
				     .total_bytes = js_int(detail, "total")};
	const char *failure = js_text(js_at(o, "errorDetail"), "message");

	if (!*failure)
		failure = js_text(o, "error"); /* engines before errorDetail */
	if (*failure && !s->failure)
		s->failure = xstrdup(failure);
	else if (*step.status && s->fn)
		s->fn(s->arg, &step);
	else if (*js_text(o, "stream"))
		steps_take_output(s, js_text(o, "stream"));
	json_decref(o);
}

bool steps_feed(void *arg, const char *bytes, size_t n)
{
	struct steps *s = arg;

	if (json_split_feed(&s->split, bytes, n, on_step, s) == 0)
		return true;
	free(s->failure);
	s->failure = xstrdup("the Docker daemon's progress report is garbled");
	return false;
}

int steps_outcome(const struct steps *s, const struct call *c, int rc, struct err *e)
{
	if (s->failure && e->kind == ERR_NONE)
		return err_set(e, CODE_IMAGE_MISSING, "%s", s->failure);
	if (rc == 0 && !call_ok(c))
		return call_refused(c, e);
	return rc;
}

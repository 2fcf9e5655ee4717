#include "docker/images.h"

#include "base/clock.h"
#include "base/format.h"
#include "base/mem.h"
#include "base/shipped.h"
#include "base/str.h"
#include "docker/call.h"
#include "docker/image_steps.h"
#include "docker/registry_login.h"

/* ---- which there are, and fetching one ---- */

void image_release(struct image *i)
{
	free(i->user);
	FREE_TEXTS(i->id, i->arch);
	text_list_release(&i->tags);
	text_list_release(&i->env);
	text_list_release(&i->cmd);
	text_list_release(&i->entrypoint);
	text_list_release(&i->layers);
	pair_list_release(&i->labels);
	*i = (struct image){0};
}

void image_list_release(struct image_list *l)
{
	for (size_t i = 0; i < l->len; i++)
		image_release(&l->items[i]);
	free(l->items);
	*l = (struct image_list){0};
}

/* Both inspect and list rows; labels lie in Config in the one, on top in the other. */
static void image_read(const json_t *o, struct image *out)
{
	const json_t *config = js_at(o, "Config");

	*out = (struct image){.id = js_dup(o, "Id"),
			      .arch = js_dup(o, "Architecture"),
			      /* A text in the one, seconds in the other. */
			      .created_at_ns = json_is_string(js_at(o, "Created"))
						       ? js_instant(o, "Created")
						       : js_seconds(o, "Created")};
	js_texts(o, "RepoTags", &out->tags);
	js_pairs(config ? config : o, "Labels", &out->labels);
	out->user = js_dup(config, "User");
	js_texts(config, "Env", &out->env);
	js_texts(config, "Cmd", &out->cmd);
	js_texts(config, "Entrypoint", &out->entrypoint);
	js_texts(js_at(o, "RootFS"), "Layers", &out->layers);
}

enum engine_result image_inspect(struct engine *en, const char *ref, struct image *out,
				 struct err *e)
{
	json_t *o;
	enum engine_result result = call_get(en, "/images/", ref, "/json", NULL, &o, e);

	if (result == ENGINE_DONE)
		image_read(o, out);
	json_decref(o);
	return result;
}

int image_list(struct engine *en, const char *label, struct image_list *out,
	       struct err *e)
{
	json_t *all, *o;
	int rc = call_list(en, "/images/json", label, &all, e);
	size_t i;

	*out = (struct image_list){0};
	json_array_foreach (all, i, o) {
		image_read(o, GROW(out->items, out->len));
	}
	json_decref(all);
	return rc;
}

/* "name:tag", "name@digest" or "name" into the two parts of the request. */
static void pull_query(struct call *c, const char *ref)
{
	const char *slash = strrchr(ref, '/');
	const char *cut = strchr(ref, '@');
	char *name;

	if (!cut) /* a colon before the last slash belongs to a port */
		cut = strrchr(slash ? slash : ref, ':');
	name = cut ? xstrndup(ref, (size_t)(cut - ref)) : xstrdup(ref);
	call_query(c, "fromImage", name);
	call_query(c, "tag", cut ? cut + 1 : "latest"); /* without: every tag there is */
	free(name);
}

struct pull {
	const struct image_pull *of;
	struct steps steps;
	const struct engine *engine;
};

static bool image_pull_is_cancelled(void *arg)
{
	const struct pull *p = arg;

	return engine_is_cancelled(p->engine) ||
	       (p->of->is_off && p->of->is_off(p->of->arg));
}

/* "kchaos/kafka:4" of "docker.io/kchaos/kafka:4". */
static const char *image_hub_name(const char *ref)
{
	static const char *const hubs[] = {"docker.io/", "index.docker.io/",
					   "registry-1.docker.io/"};

	for (size_t i = 0; i < ARRAY_LEN(hubs); i++)
		if (str_starts(ref, hubs[i]))
			return ref + strlen(hubs[i]);
	return ref;
}

bool image_is_local_only(const char *ref)
{
	return str_starts(image_hub_name(ref), "kchaos/");
}

char *image_advice(const char *ref)
{
	const char *name = image_hub_name(ref);

	if (!image_is_local_only(ref))
		return xasprintf("'docker pull %s' gets it", ref);
	if (str_starts(name, "kchaos/kafka"))
		return xasprintf("%s builds it",
				 shipped_script_find("compose/image/build.sh").text);
	if (str_starts(name, "kchaos/helper"))
		return xasprintf("%s builds it",
				 shipped_script_find("compose/image/helper.sh").text);
	return xstrdup("build it, or 'docker load' it from a file");
}

/* Runs a call whose response is a report of steps, and releases it. */
static int pull_follow(struct engine *en, struct call *c, struct pull *p, struct err *e)
{
	int rc;

	steps_init(&p->steps, p->of->progress, p->of->arg);
	c->extra_ms = IMAGE_PATIENCE_MS;
	c->req.is_endless = true;
	c->req.on_bytes = steps_feed;
	c->req.arg = &p->steps;
	c->req.is_off = image_pull_is_cancelled;
	c->req.read_arg = p;
	rc = call_run(en, c, e);
	rc = steps_outcome(&p->steps, c, rc, e);
	if (rc < 0 && p->steps.failure && *p->steps.output)
		(void)err_wrap(e, "%s", p->steps.output);
	steps_release(&p->steps);
	call_release(c);
	return rc;
}

int image_pull(struct engine *en, const struct image_pull *of, struct err *e)
{
	struct pull p = {.of = of, .engine = en};
	struct call c = CALL("POST");
	char *login;
	int rc;

	if (image_is_local_only(of->ref))
		return err_set(e, CODE_IMAGE_MISSING,
			       "'%s' is never pulled: kchaos publishes no images",
			       of->ref);
	login = registry_login_header(of->ref, image_pull_is_cancelled, &p);
	call_path(&c, "/images/create", "", "");
	pull_query(&c, of->ref);
	if (of->platform)
		call_query(&c, "platform", of->platform);
	c.req.header = login;
	rc = pull_follow(en, &c, &p, e);
	free(login);
	return rc < 0 ? err_wrap(e, "cannot pull image '%s'", of->ref) : 0;
}

int image_follow_call(struct engine *en, struct call *c, const struct image_pull *of,
		      struct err *e)
{
	return pull_follow(en, c, &(struct pull){.of = of, .engine = en}, e);
}

/* ---- a body that is read piece by piece ---- */

enum { WAITING_MAX = 256 * 1024, PULL_GLANCE_MS = 200 };

/* What was received and not read yet is limited: the engine then has to wait. The engine may be silent for the call's
 * timeout while the reader waits; the whole may take any time. */
struct download {
	struct engine *en;
	const struct engine *also; /* its cancel flag ends the download, too */
	struct call *call;
	struct transfer transfer;
	struct strbuf waiting; /* received, not yet read */
	size_t read;           /* bytes of it that were read */
	bool is_paused;
};

/* curl keeps a piece that is refused and offers it again. */
static size_t on_piece(char *bytes, size_t size, size_t n, void *arg)
{
	struct download *d = arg;

	if (d->waiting.len > 0 && d->waiting.len + n > WAITING_MAX) {
		d->is_paused = true;
		return CURL_WRITEFUNC_PAUSE;
	}
	strbuf_add(&d->waiting, bytes, size * n);
	return size * n;
}

/* Until there is something to be read, or it is over. */
static int download_wait(struct download *d, struct err *e)
{
	int64_t limit_ns = d->call->req.timeout_ms * NS_PER_MS;
	struct clock since;

	clock_start(&since);
	if (d->is_paused) {
		d->is_paused = false;
		(void)curl_easy_pause(d->transfer.curl, CURLPAUSE_CONT);
	}
	while (d->waiting.len == 0 && transfer_run(&d->transfer) && d->waiting.len == 0) {
		if (engine_is_cancelled(d->en) || engine_is_cancelled(d->also))
			return err_set(e, ERR_INTERRUPTED, "%s: interrupted",
				       d->call->req.what);
		if (clock_now(&since) > limit_ns)
			return err_set(e, CODE_ENGINE_GONE,
				       "the Docker daemon at %s sent nothing of %s for "
				       "%s",
				       engine_url(d->en), d->call->req.what,
				       DURATION_TEXT(limit_ns));
		transfer_wait(&d->transfer, PULL_GLANCE_MS);
	}
	return 0;
}

/* Sends the request, and waits for the first bytes. ENGINE_GONE: a 404. */
static enum engine_result download_begin(struct download *d, struct err *e)
{
	struct call *c = d->call;

	transfer_begin(&d->transfer, d->en, c);
	(void)curl_easy_setopt(d->transfer.curl, CURLOPT_WRITEFUNCTION, on_piece);
	(void)curl_easy_setopt(d->transfer.curl, CURLOPT_WRITEDATA, d);
	if (download_wait(d, e) < 0)
		return ENGINE_FAILED;
	if (d->transfer.is_over && d->transfer.code != CURLE_OK)
		return http_finish(d->transfer.http, d->transfer.code, e) < 0
			       ? ENGINE_FAILED
			       : ENGINE_DONE;
	(void)curl_easy_getinfo(d->transfer.curl, CURLINFO_RESPONSE_CODE,
				&c->reply.status);
	if (c->reply.status == 200)
		return ENGINE_DONE;
	strbuf_add(&c->reply.body, d->waiting.buf, d->waiting.len);
	if (call_gone(c, NULL))
		return ENGINE_GONE;
	(void)call_refused(c, e);
	return ENGINE_FAILED;
}

/* The number of bytes, at most `n`; 0 at the end, -1 when it broke off. */
static ssize_t download_read(struct download *d, char *buf, size_t n, struct err *e)
{
	size_t left;

	if (d->read == d->waiting.len) {
		strbuf_clear(&d->waiting);
		d->read = 0;
		if (download_wait(d, e) < 0)
			return -1;
	}
	left = d->waiting.len - d->read;
	if (left == 0 && d->transfer.code != CURLE_OK)
		return http_finish(d->transfer.http, d->transfer.code, e);
	n = n < left ? n : left;
	if (n > 0)
		memcpy(buf, d->waiting.buf + d->read, n);
	d->read += n;
	return (ssize_t)n;
}

/* ---- from one engine to another ---- */

struct copy {
	struct engine *from, *to;
	const char *ref; /* with its tag */
	struct download source;
	struct err source_err; /* why reading broke off */
	int64_t bytes;
	image_copy_fn *progress;
	void *arg;
};

/* "name:latest" of a name without tag: the engine would export every tag there is. Caller frees. */
char *image_ref_with_tag(const char *ref)
{
	const char *slash = strrchr(ref, '/');

	if (str_starts(ref, "sha256:") || strchr(slash ? slash : ref, ':'))
		return xstrdup(ref);
	return xasprintf("%s:latest", ref);
}

bool image_is_same(const struct image *a, const struct image *b)
{
	if (strcmp(a->id, b->id) == 0)
		return true;
	return a->layers.len > 0 && text_lists_same(&a->layers, &b->layers) &&
	       text_lists_same(&a->env, &b->env) && text_lists_same(&a->cmd, &b->cmd) &&
	       text_lists_same(&a->entrypoint, &b->entrypoint) &&
	       a->created_at_ns == b->created_at_ns;
}

/* Has `to` the same image under that name? ENGINE_DONE: yes; ENGINE_GONE: none, or another. */
static enum engine_result image_copy_inspect_target(const struct copy *c,
						    const struct image *original,
						    struct err *e)
{
	struct image there;
	enum engine_result result = image_inspect(c->to, c->ref, &there, e);

	if (result != ENGINE_DONE)
		return result;
	if (!image_is_same(original, &there))
		result = ENGINE_GONE;
	image_release(&there);
	return result;
}

static ssize_t image_copy_read_piece(void *arg, char *buf, size_t n)
{
	struct copy *c = arg;
	ssize_t got = download_read(&c->source, buf, n, &c->source_err);

	if (got > 0) {
		c->bytes += got;
		if (c->progress)
			c->progress(c->arg, c->bytes);
	}
	return got;
}

static bool image_copy_is_cancelled(void *arg)
{
	const struct copy *c = arg;

	return engine_is_cancelled(c->from);
}

static int image_copy_load(struct copy *c, struct err *e)
{
	struct call call = CALL("POST");
	struct steps steps;
	int rc;

	steps_init(&steps, NULL, NULL);
	call_path(&call, "/images/load", "", "");
	call.extra_ms = IMAGE_PATIENCE_MS;
	call.req.content_type = "application/x-tar";
	call.req.read_body = image_copy_read_piece;
	call.req.is_off = image_copy_is_cancelled;
	call.req.read_arg = c;
	call.req.is_endless = true;
	call.req.on_bytes = steps_feed;
	call.req.arg = &steps;
	rc = call_run(c->to, &call, e);
	if (c->source_err.kind != ERR_NONE) {
		*e = c->source_err;
		rc = err_wrap(e, "reading it from %s", engine_url(c->from));
	} else {
		rc = steps_outcome(&steps, &call, rc, e);
		if (rc < 0)
			(void)err_wrap(e, "loading it into %s", engine_url(c->to));
	}
	steps_release(&steps);
	call_release(&call);
	return rc;
}

static enum engine_result image_copy_transfer(struct copy *c, struct err *e)
{
	struct call call = CALL("GET");
	enum engine_result result;

	call_path(&call, "/images/", c->ref, "/get");
	call.extra_ms = IMAGE_PATIENCE_MS;
	c->source = (struct download){.en = c->from, .also = c->to, .call = &call};
	result = download_begin(&c->source, e);
	if (result == ENGINE_FAILED)
		(void)err_wrap(e, "reading it from %s", engine_url(c->from));
	if (result == ENGINE_DONE && image_copy_load(c, e) < 0)
		result = ENGINE_FAILED;
	transfer_end(&c->source.transfer);
	strbuf_release(&c->source.waiting);
	call_release(&call);
	return result;
}

/* Between the two looks, the image goes over. */
static enum engine_result image_copy_and_verify(struct copy *c, struct err *e)
{
	enum engine_result result, seen;
	struct image original;

	result = image_inspect(c->from, c->ref, &original, e);
	if (result != ENGINE_DONE)
		return result;
	seen = image_copy_inspect_target(c, &original, e);
	result = seen == ENGINE_DONE ? ENGINE_ALREADY : seen;
	if (seen == ENGINE_GONE)
		result = image_copy_transfer(c, e);
	if (result == ENGINE_DONE) {
		seen = image_copy_inspect_target(c, &original, e);
		if (seen == ENGINE_GONE)
			(void)err_set(e, CODE_IMAGE_COPY,
				      "%s took it, but does not have it under that name",
				      engine_url(c->to));
		result = seen == ENGINE_DONE ? ENGINE_DONE : ENGINE_FAILED;
	}
	image_release(&original);
	return result;
}

enum engine_result image_copy(struct engine *from, struct engine *to, const char *ref,
			      image_copy_fn *progress, void *arg, struct err *e)
{
	char *whole = image_ref_with_tag(ref);
	struct copy c = {
		.from = from, .to = to, .ref = whole, .progress = progress, .arg = arg};
	enum engine_result result = ENGINE_FAILED;

	if (strchr(ref, '@'))
		(void)err_set(e, CODE_IMAGE_COPY,
			      "a digest does not go over with a copy: give the image a "
			      "tag ('docker tag'), or let each Docker daemon pull it");
	else
		result = image_copy_and_verify(&c, e);
	if (result == ENGINE_FAILED)
		(void)err_wrap(e, "cannot copy image '%s' from %s to %s", ref,
			       engine_url(from), engine_url(to));
	free(whole);
	return result;
}

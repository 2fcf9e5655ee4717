/* docker_image.c - finds the image of a node on the Docker daemon, or pulls it. */
#include "base/log.h"
#include "base/mem.h"
#include "base/shipped.h"
#include "base/str.h"
#include "docker/registry_login.h"
#include "model/kafka/image_maker.h"
#include "runner/cluster/docker_cluster.h"
#include "runner/cluster/labels.h"

void image_choice_release(struct image_choice *i)
{
	FREE_TEXTS(i->named, i->use, i->id);
	*i = (struct image_choice){0};
}

static void image_choice_set(struct image_choice *out, const char *named, const char *use,
			     const char *id)
{
	*out = (struct image_choice){
		.named = xstrdup(named), .use = xstrdup(use), .id = xstrdup(id)};
}

/* 1: found; 0: not here. */
static int image_find_named(struct engine *en, const char *named,
			    struct image_choice *out, struct err *e)
{
	struct image image = {0};
	enum engine_result result = image_inspect(en, named, &image, e);

	if (result == ENGINE_DONE)
		image_choice_set(out, named, named, image.id);
	image_release(&image);
	return result == ENGINE_FAILED ? -1 : result == ENGINE_DONE;
}

static bool stand_in_has_own_name(const struct image *image)
{
	for (size_t i = 0; i < image->tags.len; i++)
		if (str_starts(image->tags.items[i], "kchaos/kafka:"))
			return true;
	return false;
}

/* Images that are built on a stand-in inherit its label. They have other names, and are younger. */
static const struct image *stand_in_among(const struct image_list *labelled)
{
	const struct image *oldest = &labelled->items[0];

	for (size_t i = 0; i < labelled->len; i++) {
		if (stand_in_has_own_name(&labelled->items[i]))
			return &labelled->items[i];
		if (labelled->items[i].created_at_ns < oldest->created_at_ns)
			oldest = &labelled->items[i];
	}
	return oldest;
}

/* An image that was built here to stand for the named one. */
static int find_stand_in(struct engine *en, const char *named, const struct progress *p,
			 struct image_choice *out, struct err *e)
{
	char *tagged = image_ref_with_tag(named);
	char *label = label_filter(LABEL_STANDS_FOR, tagged);
	struct image_list list = {0};
	int rc = image_list(en, label, &list, e);

	if (rc == 0 && list.len > 0) {
		const struct image *i = stand_in_among(&list);

		image_choice_set(out, named, i->tags.len > 0 ? i->tags.items[0] : i->id,
				 i->id);
		(void)progress_reportf(p, "using %s, built here, for %s", out->use,
				       named);
		rc = 1;
	}
	image_list_release(&list);
	free(label);
	free(tagged);
	return rc;
}

#define MIB INT64_C(1048576)

/* Docker reports each layer; their sum is shown in one line. */
struct pulling {
	const struct progress *p;
	const char *named;
	struct layer {
		char *id;
		int64_t current, total;
	} * layers;
	size_t len;
	int64_t reported_mib; /* MiB in the last line */
	atomic_bool *stop;    /* the engine's cancel flag: ends the fetching */
};

static struct layer *layer_of(struct pulling *w, const char *id)
{
	for (size_t i = 0; i < w->len; i++)
		if (strcmp(w->layers[i].id, id) == 0)
			return &w->layers[i];
	GROW(w->layers, w->len)->id = xstrdup(id);
	return &w->layers[w->len - 1];
}

static void pull_step(void *arg, const struct pull_progress *step)
{
	struct pulling *w = arg;
	int64_t current = 0, total = 0;

	if (*step->layer && step->total_bytes > 0 &&
	    strcmp(step->status, "Downloading") == 0) {
		struct layer *l = layer_of(w, step->layer);

		l->current = step->current_bytes;
		l->total = step->total_bytes;
	}
	for (size_t i = 0; i < w->len; i++) {
		current += w->layers[i].current;
		total += w->layers[i].total;
	}
	current /= MIB;
	if (!progress_report(w->p, NULL))
		atomic_store(w->stop, true);
	if (current < w->reported_mib + 10)
		return;
	w->reported_mib = current;
	if (!progress_reportf(w->p, "fetching %s: %lld of %lld MiB", w->named,
			      (long long)current, (long long)(total / MIB)))
		atomic_store(w->stop, true);
}

/* Called also while the engine unpacks and reports nothing. */
static bool image_fetch_is_cancelled(void *arg)
{
	const struct pulling *w = arg;

	if (!progress_report(w->p, NULL))
		atomic_store(w->stop, true);
	return atomic_load(w->stop);
}

int image_fetch(struct engine *en, const struct image_request *request,
		const struct progress *p, atomic_bool *stop, struct err *e)
{
	struct pulling w = {.p = p, .named = request->named, .stop = stop};
	struct image_pull how = {.ref = request->named,
				 .platform = request->platform,
				 .progress = pull_step,
				 .is_off = image_fetch_is_cancelled,
				 .arg = &w};
	int rc;

	if (request->no_pull)
		return err_set(e, CODE_IMAGE_MISSING, "fetching is turned off");
	if (!image_is_local_only(request->named) &&
	    !progress_reportf(p, "fetching %s", request->named))
		return err_set(e, CODE_INTERRUPTED, "interrupted");
	rc = image_pull(en, &how, e);
	for (size_t i = 0; i < w.len; i++)
		free(w.layers[i].id);
	free(w.layers);
	return rc;
}

/* ---- advice if the image is missing ---- */

static bool err_mentions_any(const struct err *e, const char *const *words)
{
	for (; *words; words++)
		if (strcasestr(e->msg, *words))
			return true;
	return false;
}

static const char *const limit_words[] = {"toomanyrequests", "rate limit", ": 429 ",
					  NULL};
static const char *const login_words[] = {"no basic auth",
					  "unauthorized",
					  "access denied",
					  "authentication required",
					  "denied: ",
					  " 401 ",
					  NULL};
static const char *const name_words[] = {"manifest unknown", "not found", "name unknown",
					 "no matching manifest", NULL};

static void advise_to_pull(const char *named, const struct err *e, struct strbuf *out)
{
	char *registry = registry_of_image(named);
	const char *where = strcmp(registry, "docker.io") == 0 ? "" : registry;
	char *advice = image_advice(named);

	if (image_is_local_only(named))
		strbuf_addstr(out, advice);
	else if (err_mentions_any(e, limit_words))
		strbuf_addf(
			out,
			"'docker login%s%s' raises the registry's limit, or wait, then "
			"'docker pull %s'",
			*where ? " " : "", where, named);
	else if (err_mentions_any(e, login_words))
		strbuf_addf(out,
			    "is the name right? If it is private: 'docker login%s%s'",
			    *where ? " " : "", where);
	else if (err_mentions_any(e, name_words))
		strbuf_addf(out, "are its name and its tag right? 'docker pull %s'",
			    named);
	else
		strbuf_addf(out, "'docker pull %s', or 'docker load' from a file", named);
	FREE_TEXTS(registry, advice);
}

/* An image of Kafka that was built here can take the place of any other. */
static void advise_to_replace(struct engine *en, struct strbuf *out)
{
	struct image_list list = {0};
	struct err ignored = {0}; /* then there is no such advice */

	if (image_list(en, LABEL_STANDS_FOR, &list, &ignored) == 0 && list.len > 0 &&
	    list.items[0].tags.len > 0)
		strbuf_addf(out, "'--image %s' takes the one that is here; ",
			    list.items[0].tags.items[0]);
	image_list_release(&list);
}

static bool is_apache_kafka(const char *named)
{
	return str_starts(named, "apache/kafka:") || strcmp(named, "apache/kafka") == 0 ||
	       str_starts(named, "docker.io/apache/kafka:");
}

static int image_fail_missing(struct engine *en, const struct image_request *request,
			      struct err *e)
{
	struct strbuf advice = STRBUF_INIT;
	const char *named = request->named, *bitnami = strstr(named, "bitnami/");

	if (request->is_node)
		advise_to_replace(en, &advice);
	if (bitnami && (bitnami == named || bitnami[-1] == '/'))
		strbuf_addf(&advice, "bitnami's images moved: %s'%.*sbitnamilegacy/%s'",
			    request->is_node ? "'--image' with " : "name ",
			    (int)(bitnami - named), named, bitnami + strlen("bitnami/"));
	else
		advise_to_pull(named, e, &advice);
	if (request->is_node && is_apache_kafka(named))
		strbuf_addf(&advice, "; %s builds one without a registry",
			    shipped_script_find("compose/image/build.sh").text);
	if (request->is_node && is_apache_kafka(named) && image_kafka_version(named) &&
	    !str_ends(named, NEWEST_KAFKA_IMAGE))
		strbuf_addf(&advice, ", with KAFKA_VERSION=%s", strchr(named, ':') + 1);
	/* A registry's refusal comes as the engine's; an engine that went away is another matter. */
	(void)err_wrap_as(e,
			  e->code == CODE_ENGINE_REFUSED ? CODE_IMAGE_MISSING : e->code,
			  "image '%s' is not here and cannot be fetched (%s)", named,
			  strbuf_text(&advice));
	strbuf_release(&advice);
	return -1;
}

int image_find(struct engine *en, const char *named, const struct progress *p,
	       struct image_choice *out, struct err *e)
{
	int found = image_find_named(en, named, out, e);

	return found == 0 ? find_stand_in(en, named, p, out, e) : found;
}

int image_is_here(struct engine *en, const char *named, struct err *e)
{
	struct image_choice choice = {0};
	struct progress quiet = {0};
	int found = image_find(en, named, &quiet, &choice, e);

	image_choice_release(&choice);
	return found;
}

void cluster_image_env(const char *image, struct text_list *out)
{
	struct err ignored = {0}; /* then the file alone has to say what a service is */
	struct engine *en = engine_open(NULL, &ignored);
	struct image found = {0};

	if (en && image_inspect(en, image, &found, &ignored) == ENGINE_DONE)
		for (size_t i = 0; i < found.env.len; i++)
			text_list_add(out, found.env.items[i]);
	image_release(&found);
	engine_close(en);
}

int image_choose(struct engine *en, const struct image_request *request,
		 const struct progress *p, atomic_bool *stop, struct image_choice *out,
		 struct err *e)
{
	int found = image_find(en, request->named, p, out, e);

	if (found != 0)
		return found < 0 ? -1 : 0;
	if (image_fetch(en, request, p, stop, e) < 0)
		return e->kind == ERR_INTERRUPTED ? -1
						  : image_fail_missing(en, request, e);
	found = image_find_named(en, request->named, out, e);
	if (found == 0)
		return err_set(
			e, CODE_IMAGE_MISSING,
			"image '%s' was fetched, but the Docker daemon does not know it",
			request->named);
	return found < 0 ? -1 : 0;
}

#include "runner/cluster/helper_image.h"

#include <ctype.h>

#include "../../../compose/image/helper_recipe.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/shipped.h"
#include "runner/cluster/labels.h"

/* ---- which image ---- */

bool service_runs_helper(const struct service *s)
{
	return s->spec.image && strcmp(s->spec.image, HELPER_TAG) == 0 && s->has_build;
}

const char *helper_image_named(void)
{
	return environment_text("KCHAOS_HELPER_IMAGE");
}

static const char *helper_chosen_base(void)
{
	return environment_text("KCHAOS_HELPER_BASE");
}

const char *helper_image_base(void)
{
	const char *chosen = helper_chosen_base();

	return chosen ? chosen : HELPER_BASE;
}

/* An image from another base has a tag of its own, the same as in helper.sh. Caller frees. */
char *helper_image_name(void)
{
	const char *named = helper_image_named(), *base = helper_chosen_base();
	char *name;

	if (named || !base)
		return xstrdup(named ? named : HELPER_TAG);
	name = xasprintf("%s-%.120s", HELPER_TAG, base);
	for (char *at = name + strlen(HELPER_TAG); *at; at++)
		if (!isalnum((unsigned char)*at))
			*at = '-';
	return name;
}

static int helper_find_labelled(struct engine *en, char **out, struct err *e)
{
	SCOPED(image_list_release) struct image_list list = {0};
	const struct image *newest = NULL;
	int rc = image_list(en, LABEL_HELPER, &list, e);

	for (size_t i = 0; i < list.len; i++)
		if (!newest || list.items[i].created_at_ns > newest->created_at_ns)
			newest = &list.items[i];
	if (newest) {
		*out = xstrdup(newest->id);
		rc = 1;
	}
	return rc;
}

typedef int helper_find_fn(struct engine *en, char **out, struct err *e);

static int helper_find_by_name(struct engine *en, char **out, struct err *e)
{
	SCOPED(image_release) struct image image = {0};
	SCOPED(text_free) char *name = helper_image_name();
	enum engine_result result = image_inspect(en, name, &image, e);

	*out = result == ENGINE_DONE ? xstrdup(name) : NULL;
	return result == ENGINE_FAILED ? -1 : result == ENGINE_DONE;
}

int helper_image_find(struct engine *en, char **out, struct err *e)
{
	*out = NULL;
	if (!helper_image_named() && !helper_chosen_base())
		return helper_find_labelled(en, out, e);
	return helper_find_by_name(en, out, e);
}

/* ---- from another engine ---- */

/* False also if that engine is away, or its image is for another processor. */
static bool helper_copy_from(const struct engine_where *where, struct engine *to,
			     const char *arch)
{
	struct err ignored = {0};
	struct engine *from = engine_open(where, &ignored);
	struct image image = {0};
	char *name = helper_image_name();
	bool is_copied = from &&
			 image_inspect(from, name, &image, &ignored) == ENGINE_DONE &&
			 strcmp(image.arch, arch) == 0 &&
			 image_copy(from, to, name, NULL, NULL, &ignored) !=
				 ENGINE_FAILED;

	free(name);
	image_release(&image);
	engine_close(from);
	return is_copied;
}

static int helper_share(struct docker_cluster *d, struct engine *en, helper_find_fn *find,
			char **out, struct err *e)
{
	struct engine_info info = {0};
	int found = find(en, out, e);
	bool is_copied = false;

	if (found != 0 || d->engines.hosts.len == 0)
		return found;
	if (engine_info(en, &info, e) < 0)
		return -1;
	for (size_t i = 0; !is_copied && i < d->engines.len; i++)
		is_copied = helper_copy_from(&d->engines.pools[i].where, en, info.arch);
	is_copied = is_copied || helper_copy_from(NULL, en, info.arch);
	engine_info_release(&info);
	return is_copied ? find(en, out, e) : 0;
}

int helper_image_share(struct docker_cluster *d, struct engine *en, char **out,
		       struct err *e)
{
	return helper_share(d, en, helper_image_find, out, e);
}

/* ---- pulling and building ---- */

#define BUILD_REPORT_NS (3 * NS_PER_S)

struct helper_build {
	const struct progress *progress;
	struct clock since_report;
};

static void helper_build_report(void *arg, const struct pull_progress *step)
{
	struct helper_build *b = arg;

	if (clock_now(&b->since_report) < BUILD_REPORT_NS)
		return;
	clock_start(&b->since_report);
	(void)progress_reportf(b->progress, "building the helper image: %.70s",
			       step->status);
}

static bool helper_build_is_cancelled(void *arg)
{
	const struct helper_build *b = arg;

	return !progress_report(b->progress, NULL);
}

/* The step that can fail is the first, so a failed build leaves no layer. */
static char *helper_dockerfile(const char *base)
{
	return xasprintf("FROM %s\nRUN %s %s && %s\n%s", base, HELPER_INSTALL,
			 HELPER_PACKAGES, HELPER_CLEAN,
			 helper_chosen_base() ? "" : "LABEL " LABEL_HELPER "=1\n");
}

static int helper_build_from(struct engine *en, const char *base,
			     const struct progress *p, struct err *e)
{
	char *tag = helper_image_name(), *dockerfile = helper_dockerfile(base);
	struct helper_build b = {.progress = p};
	struct image_pull how = {.ref = tag,
				 .progress = helper_build_report,
				 .is_off = helper_build_is_cancelled,
				 .arg = &b};
	int rc;

	clock_start(&b.since_report);
	(void)progress_reportf(p, "building the helper image %s from %s, once", tag,
			       base);
	rc = image_build(en, dockerfile, &how, e);
	FREE_TEXTS(tag, dockerfile);
	return rc;
}

static int helper_image_make(const struct docker_cluster *d, struct engine *en,
			     struct err *e)
{
	const char *named = helper_image_named();
	struct image_request request = {.named = named ? named : helper_image_base(),
					.no_pull = d->opts.no_pull};
	int rc = image_is_here(en, request.named, e);
	atomic_bool stop = false;

	if (rc == 0)
		rc = image_fetch(en, &request, &d->base.progress, &stop, e);
	if (rc >= 0 && !named)
		rc = helper_build_from(en, request.named, &d->base.progress, e);
	return rc < 0 ? -1 : 0;
}

/* The advice comes first, because a long cause is cut off. */
static void helper_image_advise(struct err *e)
{
	if (e->code != CODE_IMAGE_MISSING && e->code != CODE_ENGINE_REFUSED)
		return;
	if (helper_image_named())
		(void)err_wrap_as(
			e, CODE_HELPER_MISSING,
			"no helper image (correct or unset KCHAOS_HELPER_IMAGE)");
	else if (helper_chosen_base())
		(void)err_wrap_as(
			e, CODE_HELPER_MISSING,
			"no helper image (KCHAOS_HELPER_BASE must name an image in which apt-get works)");
	else
		(void)err_wrap_as(
			e, CODE_HELPER_MISSING,
			"no helper image (set KCHAOS_HELPER_BASE to a Debian image that you have, or run %s)",
			shipped_script_find("compose/image/helper.sh").text);
}

static int helper_image_obtain(struct docker_cluster *d, struct engine *en,
			       helper_find_fn *find, char **out, struct err *e)
{
	int found = helper_share(d, en, find, out, e);

	if (found == 0)
		found = helper_image_make(d, en, e) < 0 ? -1 : find(en, out, e);
	if (found == 0)
		return err_set(
			e, CODE_IMAGE_MISSING,
			"the Docker daemon at %s reported no error, but does not have it",
			engine_url(en));
	return found;
}

static char *helper_provide(struct docker_cluster *d, struct engine *en,
			    helper_find_fn *find, struct err *e)
{
	/* Threads that waited find the image of the first one. */
	static pthread_mutex_t making = PTHREAD_MUTEX_INITIALIZER;
	char *image;

	if (find(en, &image, e) != 0)
		return image;
	(void)pthread_mutex_lock(&making); /* fails on misuse only */
	if (helper_image_obtain(d, en, find, &image, e) < 0)
		helper_image_advise(e);
	(void)pthread_mutex_unlock(&making);
	return image;
}

char *helper_image_provide(struct docker_cluster *d, struct engine *en, struct err *e)
{
	return helper_provide(d, en, helper_image_find, e);
}

char *helper_image_provide_current(struct docker_cluster *d, struct engine *en,
				   struct err *e)
{
	return helper_provide(d, en, helper_find_by_name, e);
}

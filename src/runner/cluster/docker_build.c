/*
 * docker_build.c - the images of services with `build`.
 *
 * They are built at every start, so that they are of today's sources; Docker's cache makes that short. The Compose
 * plugin does it where it is installed, since it has BuildKit; else the engine's own builder.
 */

#include "base/child.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/word_list.h"
#include "compose/build.h"
#include "compose/words.h"
#include "docker/build_context.h"
#include "runner/cluster/docker_up.h"
#include "runner/cluster/helper_image.h"

enum { OUTPUT_KEPT = 8192, OUTPUT_LINE_MAX = 200 };

static bool build_mode_is(const char *word)
{
	const char *mode = environment_get("KCHAOS_BUILD");

	return mode && strcmp(mode, word) == 0;
}

static bool build_is_off(void *arg)
{
	struct startup *u = arg;

	startup_tick(u);
	return atomic_load(&u->cluster->stop);
}

/* ---- by the Compose plugin ---- */

/* The value that the scenario or a .env gives it. These do not choose our engine, so neither the plugin's. */
static const char *plugin_given_variable(const struct compose *c, const char *name)
{
	return word_list_has("DOCKER_HOST DOCKER_CONTEXT DOCKER_CONFIG", name)
		       ? NULL
		       : pair_list_get(&c->given, name);
}

/* The scenario's variables come first: of two with one name, the other is not passed. */
static void plugin_environment(const struct compose *c, struct text_list *out)
{
	for (size_t i = 0; i < c->given.len; i++)
		if (plugin_given_variable(c, c->given.items[i].key))
			text_list_take(out, xasprintf("%s=%s", c->given.items[i].key,
						      c->given.items[i].value));
	for (char **entry = environ; *entry; entry++) {
		char *name = xstrndup(*entry, strcspn(*entry, "="));

		if (!plugin_given_variable(c, name))
			text_list_add(out, *entry);
		free(name);
	}
	*GROW(out->items, out->len) = NULL;
}

/* The project's name decides on that of the image, unless the file writes it with ${COMPOSE_PROJECT_NAME}. */
static void plugin_arguments(const struct compose *c, const struct service *s,
			     const char *const *verb, struct text_list *out)
{
	const char *const first[] = {"docker",
				     "compose",
				     "--ansi",
				     "never",
				     "-p",
				     strstr(s->spec.image, c->project) &&
						     ynode_get(s->map, "image")
					     ? c->project
					     : c->own_project,
				     "-f",
				     c->file};

	for (size_t i = 0; i < ARRAY_LEN(first); i++)
		text_list_add(out, first[i]);
	for (size_t i = 0; i < c->merged.len; i++) {
		text_list_add(out, "-f");
		text_list_add(out, c->merged.items[i]);
	}
	for (; *verb; verb++)
		text_list_add(out, *verb);
	text_list_add(out, s->name);
	*GROW(out->items, out->len) = NULL;
}

/* Keeps the end of the output. Returns the exit code; -1: there is no `docker`. */
static int docker_program_run(struct startup *u, const struct text_list *argv,
			      struct strbuf *output)
{
	struct text_list env = {0};
	struct child_result r;

	plugin_environment(u->compose, &env);
	r = child_run(&(struct child_job){
		.argv = argv->items,
		.env = env.items,
		.out = {.text = output, .most = OUTPUT_KEPT, .keeps_end = true},
		.joins_outputs = true,
		.own_session = true,
		.is_cancelled = build_is_off,
		.arg = u});
	text_list_release(&env);
	return r.ending == CHILD_NOT_STARTED ? -1 : r.exit_code;
}

/* `docker compose VERB SERVICE` */
static int plugin_run(struct startup *u, const struct service *s, const char *const *verb,
		      struct strbuf *output)
{
	struct text_list argv = {0};
	int code;

	plugin_arguments(u->compose, s, verb, &argv);
	code = docker_program_run(u, &argv, output);
	text_list_release(&argv);
	return code;
}

/* Without Buildx, or with DOCKER_BUILDKIT=0, the plugin uses the classic builder. */
static bool plugin_has_buildkit(struct startup *u)
{
	const char *wanted = compose_variable(u->compose, "DOCKER_BUILDKIT");
	struct strbuf ignored = STRBUF_INIT;
	struct text_list argv = {0};
	bool has;

	if (wanted && word_list_has("0 f F false False FALSE", wanted))
		return false;
	(void)value_words("docker buildx version", &argv);
	*GROW(argv.items, argv.len) = NULL;
	has = docker_program_run(u, &argv, &ignored) == 0;
	text_list_release(&argv);
	strbuf_release(&ignored);
	return has;
}

/* Is it installed, does it use our engine, and does it accept the file? It refuses one for a service that is left out here.
 * If it had another name for the image, as with COMPOSE_COMPATIBILITY, an old image would run. */
static bool plugin_is_usable(struct startup *u, const struct service *s)
{
	struct strbuf images = STRBUF_INIT;
	char *line = xasprintf("\n%s\n", s->spec.image);
	bool is_usable;

	strbuf_addch(&images, '\n');
	is_usable = !build_mode_is("engine") && !u->cluster->engines.hosts.len &&
		    !u->cluster->opts.engine &&
		    plugin_run(u, s, (const char *const[]){"config", "--images", NULL},
			       &images) == 0 &&
		    strstr(strbuf_text(&images), line);
	strbuf_release(&images);
	free(line);
	return is_usable;
}

/* BuildKit prints more behind its cause. */
static const char *plugin_failure_line(const char *output, size_t *out_len)
{
	const char *cause = strstr(output, "failed to solve");

	if (!cause)
		return str_last_line(output, out_len);
	*out_len = strcspn(cause, "\r\n");
	return cause;
}

static int plugin_build(struct startup *u, const struct service *s, struct err *e)
{
	struct strbuf output = STRBUF_INIT;
	int code = plugin_run(u, s, (const char *const[]){"build", NULL}, &output);
	char *masked = secret_mask_output(strbuf_text(&output)); /* before it is cut */
	size_t len;
	const char *line = plugin_failure_line(masked, &len);

	if (code != 0)
		(void)err_set(e, CODE_BUILD_FAILED,
			      "%.*s; 'docker compose build %s' shows all of the output",
			      len < OUTPUT_LINE_MAX ? (int)len : OUTPUT_LINE_MAX, line,
			      s->name);
	free(masked);
	strbuf_release(&output);
	return code == 0 ? 0 : -1;
}

/* ---- by the engine ---- */

#define PLUGIN_ADVICE \
	"install Docker's Compose and Buildx plugins, or build the image yourself and set KCHAOS_BUILD=no"

static int engine_build_text(struct startup *u, const struct service *s, const char *text,
			     struct err *e)
{
	const struct service_build *b = s->build;
	const struct context_source from = {b->context, text, b->dockerfile, build_is_off,
					    u};
	const struct image_pull of = {.ref = s->spec.image,
				      .platform = s->spec.platform,
				      .is_off = build_is_off,
				      .arg = u};
	struct build_context context;
	int rc = build_context_pack(&from, &context, e);

	if (rc == 0)
		rc = image_build_archive(
			startup_engine(u, s),
			&(struct image_recipe){.archive = context.bytes,
					       .len = context.len,
					       .dockerfile = CONTEXT_DOCKERFILE,
					       .target = b->target,
					       .network = b->network,
					       .args = &b->args},
			&of, e);
	build_context_release(&context);
	return rc;
}

static int engine_build(struct startup *u, const struct service *s, struct err *e)
{
	const struct service_build *b = s->build;
	struct strbuf text = STRBUF_INIT;
	struct err cause = {0};
	char *masked;
	int rc;

	if (b->is_remote || b->plugin_key)
		return err_set(e, CODE_BUILD_FAILED,
			       "its '%s' needs 'docker compose build'; " PLUGIN_ADVICE,
			       b->is_remote ? "context" : b->plugin_key);
	rc = service_build_dockerfile(b, &text, &cause);
	if (rc == 0)
		rc = engine_build_text(u, s, strbuf_text(&text), &cause);
	masked = secret_mask_output(cause.msg); /* before it is cut */
	if (rc < 0)
		(void)err_set(e,
			      cause.code == CODE_ENGINE_GONE ? CODE_ENGINE_GONE
							     : CODE_BUILD_FAILED,
			      "%.300s", masked);
	free(masked);
	strbuf_release(&text);
	return rc;
}

/* ---- all services ---- */

/* Built once, so that all hosts have the same one. */
static int startup_copy_built(struct startup *u, const struct service *built,
			      struct err *e)
{
	for (size_t i = 0; i < u->compose->n_services; i++) {
		const struct service *s = &u->compose->services[i];

		if (s->host != built->host &&
		    strcmp(s->spec.image, built->spec.image) == 0 &&
		    image_copy(startup_engine(u, built), startup_engine(u, s),
			       s->spec.image, NULL, NULL, e) == ENGINE_FAILED)
			return -1;
	}
	return 0;
}

/* The classic builder would drop a here-document, succeed, and give a bad image the name of the user's good one.
 * Without Buildx, the plugin also takes the file Dockerfile in the place of `dockerfile_inline`. */
static int build_with_fitting_builder(struct startup *u, const struct service *s,
				      struct err *e)
{
	const struct service_build *b = s->build;
	struct strbuf text = STRBUF_INIT;
	struct err unread = {0}; /* the builder reports it */
	char *feature = service_build_dockerfile(b, &text, &unread) == 0
				? dockerfile_buildkit_feature(strbuf_text(&text),
							      &b->args)
				: NULL;
	bool suits_plugin = feature ? plugin_has_buildkit(u)
				    : !b->text || b->is_remote || b->plugin_key;
	int rc;

	if (suits_plugin && plugin_is_usable(u, s))
		rc = plugin_build(u, s, e);
	else if (feature)
		rc = err_set(
			e, CODE_BUILD_FAILED,
			"its Dockerfile has %.60s, which needs BuildKit; " PLUGIN_ADVICE,
			feature);
	else
		rc = engine_build(u, s, e);
	strbuf_release(&text);
	free(feature);
	return rc;
}

static int startup_build_service(struct startup *u, const struct service *s,
				 struct err *e)
{
	int rc;

	if (!progress_reportf(u->progress, "building %s", s->name))
		atomic_store(&u->cluster->stop, true);
	if (!s->build->is_remote && !path_is_dir(s->build->context))
		return err_set(e, CODE_BUILD_FAILED, "its context '%s' is no folder",
			       s->build->context);
	rc = build_with_fitting_builder(u, s, e);
	return rc < 0 ? -1 : startup_copy_built(u, s, e);
}

/* A file that names an image may be used where the sources are not. */
static bool service_is_built(const struct service *s)
{
	return s->has_build && s->build && !service_runs_helper(s) &&
	       (!ynode_get(s->map, "image") ||
		(!s->build->is_remote && path_is_dir(s->build->context)));
}

int startup_build_images(struct startup *u, struct pair_list *failed, struct err *e)
{
	struct text_list done = {0};
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < u->compose->n_services; i++) {
		const struct service *s = &u->compose->services[i];
		struct err cause = {0};

		if (!service_is_built(s) || text_list_has(&done, s->spec.image))
			continue;
		text_list_add(&done, s->spec.image);
		if (build_mode_is("no"))
			(void)progress_reportf(u->progress,
					       "not building %s (KCHAOS_BUILD=no)",
					       s->name);
		else if (startup_build_service(u, s, &cause) < 0)
			pair_list_set(failed, s->spec.image, cause.msg);
		rc = startup_report(u, NULL, e);
		if (rc == 0 && cause.code == CODE_ENGINE_GONE)
			rc = err_set(e, (int)cause.code, "%s", cause.msg);
	}
	text_list_release(&done);
	return rc;
}

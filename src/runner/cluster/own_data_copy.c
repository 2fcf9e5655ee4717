#include "runner/cluster/own_data_copy.h"

#include "base/mem.h"
#include "base/os.h"
#include "base/str.h"

enum { COPY_POLL_MS = 200, COPY_MAX_MS = 15 * 60 * 1000 };

/*
 * Copies /from to /to, but for the content of the folders that are its arguments. It needs only what busybox has.
 * Docker Desktop shows a host's files as those of any user that looks, so what root seems to own is given to the
 * service's user, and so is a server's data. DATA has a folder of that on each line. MySQL 8 notes
 * lower_case_table_names=2 there, which it refuses on a volume. Files may vanish meanwhile, as those of an editor do.
 * With LAYER it leaves a large folder, unless an overlay would hide the mounts in it, or its owner has to change.
 */
static const char copy_script[] =
	"for tool in cp du stat chown chmod mkdir grep; do command -v $tool >/dev/null || exit 127; done\n"
	"export LC_ALL=C\n"
	"walk() {\n"
	"  local at=\"$1\" holds= path; shift\n"
	"  for path; do\n"
	"    case \"/from$path/\" in \"$at/\") holds=all; break ;; \"$at\"/*) holds=some ;; esac\n"
	"  done\n"
	"  if [ -L \"$at\" ] || [ ! -d \"$at\" ]; then whole \"$at\"; return; fi\n"
	"  mkdir -p \"/to${at#/from}\"\n"
	"  chown \"$(stat -c %u:%g \"$at\")\" \"/to${at#/from}\"\n"
	"  chmod \"$(stat -c %a \"$at\")\" \"/to${at#/from}\"\n"
	"  case $holds in all) return ;; '') whole \"$at/.\"; return ;; esac\n"
	"  for path in \"$at\"/* \"$at\"/.[!.]* \"$at\"/..?*; do\n"
	"    if [ -e \"$path\" ] || [ -L \"$path\" ]; then walk \"$path\" \"$@\"; fi\n"
	"  done\n"
	"}\n"
	"case $OWNER in 0 | 0:* | root | root:*) OWNER= ;; esac\n"
	"to=/to\n"
	"[ ! -f /from ] || to=/to/" COPIED_FILE "\n"
	"if [ -e /from ]; then\n"
	"  [ -d /from ] || [ -f /from ] || { echo it is no file and no folder; exit 1; }\n"
	"  printf %s \"$DATA\" | while IFS= read -r path; do\n"
	"    for left; do [ \"$left\" != \"$path\" ] || continue 2; done\n"
	"    if grep -qs 'LCTN=2;' \"/from$path/mysql.ibd\"; then exit 71; fi\n"
	"  done\n"
	"  too_large=70\n"
	"  if [ \"${LAYER:-}\" ] && [ -d /from ] && ! grep -qs ' /from/' /proc/self/mountinfo &&\n"
	"    { [ $LAYER = any-owner ] || [ -z \"$OWNER\" ]; }; then\n"
	"    too_large=73\n"
	"    [ \"$(find /from -xdev 2>&- | head -n 2000 | wc -l)\" != 2000 ] || exit 73\n"
	"  fi\n"
	"  kib=0\n"
	"  whole() { n=$(du -sk \"$1\" || :); kib=$((kib + ${n%%[!0-9]*} + 0)); [ $kib -le $MAX_KIB ] || exit $too_large; }\n"
	"  walk /from \"$@\"\n"
	"  whole() {\n"
	"    said=$(cp -RpP \"$1\" \"$to${1#/from}\" 2>&1) && return\n"
	"    if echo \"$said\" | grep -v 'No such file'; then exit 1; fi\n"
	"  }\n"
	"  walk /from \"$@\"\n"
	"fi\n"
	"[ -n \"$DATA\" ] || [ \"$(stat -c %u $to)\" = 0 ] || OWNER=\n"
	"[ -z \"$OWNER\" ] || chown -hR \"$OWNER\" /to || chmod -R a+rwX /to\n"
	"[ $to = /to ] || exit 72\n";

static char *data_folders_variable(const struct data_place *p)
{
	struct strbuf text = STRBUF_INIT;

	strbuf_addstr(&text, "DATA=");
	for (size_t i = 0; i < p->folders.len; i++)
		strbuf_addf(&text, "%s\n", p->folders.items[i]);
	return strbuf_detach(&text);
}

static void data_copy_spec(const struct data_copy *c, const char *image,
			   struct container_spec *s)
{
	const char *const words[] = {"sh", "-ec", c->script ? c->script : copy_script,
				     "copy"};
	const struct data_place *p = c->place;
	const struct startup *u = c->startup;

	*s = (struct container_spec){.image = xstrdup(image),
				     .user = xstrdup("0"),
				     .network_mode = xstrdup("none"),
				     .log_driver = xstrdup("json-file"),
				     .clears_cmd = true};
	for (size_t i = 0; i < ARRAY_LEN(words); i++)
		text_list_add(&s->entrypoint, words[i]);
	if (p->starts_empty)
		text_list_copy(&s->entrypoint, &p->folders);
	text_list_copy(&s->entrypoint, &p->hidden);
	text_list_take(&s->env, xasprintf("MAX_KIB=%d", DATA_COPY_MAX_GIB * 1024 * 1024));
	text_list_take(&s->env, xasprintf("OWNER=%s", c->owner));
	text_list_take(&s->env, data_folders_variable(p));
	text_list_add(&s->health.test, "NONE");
	if (c->may_layer)
		text_list_add(&s->env,
			      os_has_containers() ? "LAYER=any-owner" : "LAYER=root");
	/* With SELinux, the user's files keep their labels. */
	if (!c->layered)
		text_list_add(&s->security_opt, "label=disable");
	labels_beside(u->compose->project, "helper", u->cluster->opts.run_id, u->up,
		      &s->labels);
	*GROW(s->mounts, s->n_mounts) = (struct mount_map){
		.kind = MOUNT_VOLUME,
		.source = xstrdup(c->layered ? c->layered : p->volume),
		.target = xstrdup("/to")};
	if (p->source.source)
		*GROW(s->mounts, s->n_mounts) = (struct mount_map){
			.kind = p->source.kind,
			.source = xstrdup(p->source.source),
			.target = xstrdup("/from"),
			.subpath = xstrdup_or_null(p->source.subpath),
			.no_copy = p->source.no_copy,
			.is_read_only = true};
}

/* Only the Docker daemon knows whether a folder of its machine exists. */
static int data_copy_create(const struct data_copy *c, const char *image, char **out_id,
			    struct err *e)
{
	struct mount_map *source = &c->place->source;
	struct container_spec spec;
	int rc;

	data_copy_spec(c, image, &spec);
	rc = container_create(c->engine, &spec, out_id, e);
	container_spec_release(&spec);
	if (rc == 0 || !source->source || e->code != CODE_ENGINE_REFUSED ||
	    !(str_mentions(e->msg, "does not exist") ||
	      str_mentions(e->msg, "no such file")))
		return rc;
	free(source->source);
	source->source = NULL;
	*e = (struct err){0};
	return data_copy_create(c, image, out_id, e);
}

/* A busy or distant Docker daemon does not begin to respond in so short a wait. An inspection gives it the usual time. */
static enum engine_result data_copy_poll(const struct data_copy *c, const char *id,
					 int *out_code, struct err *e)
{
	struct container_state state = {0};
	enum engine_result result = container_wait(c->engine, id, COPY_POLL_MS, out_code,
						   e);

	if (result != ENGINE_FAILED || e->code == CODE_ENGINE_REFUSED ||
	    e->kind == ERR_INTERRUPTED)
		return result;
	*e = (struct err){0};
	result = container_inspect(c->engine, id, &state, e);
	if (result == ENGINE_DONE && state.running)
		result = ENGINE_TIMED_OUT;
	else if (result == ENGINE_DONE)
		*out_code = state.exit_code;
	container_state_release(&state);
	return result;
}

static int data_copy_wait(const struct data_copy *c, const char *id, int *out_code,
			  struct err *e)
{
	for (int ms = 0; ms < COPY_MAX_MS; ms += COPY_POLL_MS) {
		enum engine_result result = data_copy_poll(c, id, out_code, e);

		if (result != ENGINE_TIMED_OUT)
			return result == ENGINE_FAILED ? -1 : 0;
		if (startup_report(c->startup, NULL, e) < 0)
			return -1;
	}
	return err_set(e, CODE_DATA_NOT_COPIED, "it takes more than %d minutes",
		       COPY_MAX_MS / 60000);
}

/* Docker Desktop has the folder under another path in its virtual machine. */
static int data_copy_note_source(struct data_copy *c, const char *id, struct err *e)
{
	struct container_state state = {0};
	enum engine_result result = container_inspect(c->engine, id, &state, e);

	for (size_t i = 0; i < state.n_mounts; i++)
		if (!c->lower && strcmp(state.mounts[i].target, "/from") == 0)
			c->lower = xstrdup(state.mounts[i].source);
	container_state_release(&state);
	return result == ENGINE_FAILED ? -1 : 0;
}

static int data_copy_conclude(struct data_copy *c, const char *id, int code,
			      struct err *e)
{
	struct strbuf log = STRBUF_INIT;
	struct err unread = {0};

	c->place->is_file = code == COPY_WAS_FILE;
	if (code == 0 || code == COPY_WAS_FILE)
		return 0;
	if (code == COPY_WANTS_LAYER)
		return data_copy_note_source(c, id, e);
	if (code == COPY_TOO_LARGE)
		return err_set(e, CODE_DATA_NOT_COPIED, "it has more than %d GiB",
			       DATA_COPY_MAX_GIB);
	if (code == COPY_NEEDS_ITS_DISK)
		return err_set(e, CODE_DATA_NOT_COPIED, NEEDS_ITS_DISK);
	(void)container_logs(c->engine, id, &(struct logs_query){.tail = 1},
			     log_line_append, &log, &unread);
	(void)err_set(e, CODE_DATA_NOT_COPIED, "exit code %d: %.*s", code,
		      (int)strcspn(strbuf_text(&log), "\n"), strbuf_text(&log));
	strbuf_release(&log);
	return -1;
}

/* *out_code: COPY_LACKS_TOOLS also if the container does not start. */
static int data_copy_run_in(struct data_copy *c, const struct service *image_of,
			    int *out_code, struct err *e)
{
	struct err ignored = {0}; /* then it is removed with the project */
	char *id = NULL;
	int rc = -1;

	*out_code = -1;
	if (data_copy_create(c, startup_image(c->startup, image_of)->use, &id, e) < 0)
		return -1;
	if (container_start(c->engine, id, e) == ENGINE_FAILED)
		*out_code = COPY_LACKS_TOOLS;
	else if (data_copy_wait(c, id, out_code, e) == 0)
		rc = data_copy_conclude(c, id, *out_code, e);
	(void)container_remove(c->engine, id, true, true, &ignored);
	free(id);
	return rc;
}

/* In the service's image, which knows the name of its user; without a shell there, in Kafka's. */
int data_copy_run(struct data_copy *c, int *out_code, struct err *e)
{
	const struct service *own = c->place->service;
	struct err why = {0};

	if (data_copy_run_in(c, own, out_code, &why) == 0)
		return 0;
	if (*out_code == COPY_LACKS_TOOLS)
		return data_copy_run_in(c, kafka_service_beside(c->startup->compose, own),
					out_code, e);
	*e = why;
	return -1;
}

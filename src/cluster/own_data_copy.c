/* own_data_copy.c - fills a run's own volumes from the user's storage, and says what was done. */
#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "cluster/own_data.h"

enum {
	COPY_TOO_LARGE = 70,
	COPY_NEEDS_ITS_DISK = 71,
	COPY_WAS_FILE = 72,
	COPY_LACKS_TOOLS = 127,
	COPY_POLL_MS = 200,
	COPY_MAX_MS = 15 * 60 * 1000
};

#define NEEDS_ITS_DISK "MySQL can open it only on a disk that ignores letter case"

/* What a volume calls the copy of a single file. */
#define COPIED_FILE "file"

/*
 * Copies /from to /to, but for the content of the folders that are its arguments. It needs only what busybox has.
 * Docker Desktop shows a host's files as those of any user that looks, so what root seems to own is given to the
 * service's user, and so is a server's data. DATA has a folder of that on each line. MySQL 8 notes
 * lower_case_table_names=2 there, which it refuses on a volume. Files may vanish meanwhile, as those of an editor do.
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
	"to=/to\n"
	"[ ! -f /from ] || to=/to/" COPIED_FILE "\n"
	"if [ -e /from ]; then\n"
	"  [ -d /from ] || [ -f /from ] || { echo it is no file and no folder; exit 1; }\n"
	"  printf %s \"$DATA\" | while IFS= read -r path; do\n"
	"    for left; do [ \"$left\" != \"$path\" ] || continue 2; done\n"
	"    if grep -qs 'LCTN=2;' \"/from$path/mysql.ibd\"; then exit 71; fi\n"
	"  done\n"
	"  kib=0\n"
	"  whole() { n=$(du -sk \"$1\" || :); kib=$((kib + ${n%%[!0-9]*} + 0)); [ $kib -le $MAX_KIB ] || exit 70; }\n"
	"  walk /from \"$@\"\n"
	"  whole() {\n"
	"    said=$(cp -RpP \"$1\" \"$to${1#/from}\" 2>&1) && return\n"
	"    if echo \"$said\" | grep -v 'No such file'; then exit 1; fi\n"
	"  }\n"
	"  walk /from \"$@\"\n"
	"fi\n"
	"[ -n \"$DATA\" ] || [ \"$(stat -c %u $to)\" = 0 ] || OWNER=\n"
	"case $OWNER in '' | 0 | 0:* | root | root:*) ;; *) chown -hR \"$OWNER\" /to || chmod -R a+rwX /to ;; esac\n"
	"[ $to = /to ] || exit 72\n";

struct data_copy {
	struct startup *startup;
	struct engine *engine;
	struct data_place *place;
	const char *owner;
};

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
	static const char *const words[] = {"sh", "-ec", copy_script, "copy"};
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
	/* With SELinux, the user's files keep their labels. */
	text_list_add(&s->security_opt, "label=disable");
	labels_beside(u->compose->project, "helper", u->cluster->opts.run_id, u->up,
		      &s->labels);
	*GROW(s->mounts, s->n_mounts) = (struct mount_map){.kind = MOUNT_VOLUME,
							   .source = xstrdup(p->volume),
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

static int data_copy_conclude(const struct data_copy *c, const char *id, int code,
			      struct err *e)
{
	struct strbuf log = STRBUF_INIT;
	struct err unread = {0};

	c->place->is_file = code == COPY_WAS_FILE;
	if (code == 0 || code == COPY_WAS_FILE)
		return 0;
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
static int data_copy_run(const struct data_copy *c, const struct service *image_of,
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

static const struct service *kafka_service_beside(const struct compose *c,
						  const struct service *s)
{
	for (size_t i = 0; i < c->n_services; i++)
		if (c->services[i].is_kafka && !c->services[i].left_out &&
		    c->services[i].host == s->host)
			return &c->services[i];
	return s;
}

/* The folders of one service fit only each other. */
static bool data_place_is_alone(const struct own_data *d, const struct data_place *p)
{
	for (size_t i = 0; i < d->len; i++)
		if (&d->places[i] != p && d->places[i].service == p->service &&
		    d->places[i].folders.len)
			return false;
	return true;
}

static int data_place_fail(const struct data_place *p, const struct err *why,
			   struct err *e)
{
	const char *name = p->shown +
			   (str_starts(p->shown, "volume ") ? strlen("volume ") : 0);

	if (why->kind == ERR_INTERRUPTED) {
		*e = *why;
		return -1;
	}
	return err_set(
		e, CODE_DATA_NOT_COPIED,
		"cannot copy %s, which service '%s' can write to: %.250s; %s, and '--in-place %s' works on the original",
		p->shown, p->service->name, why->msg,
		p->folders.len ? "'--data empty' starts without it"
			       : "a mount with ':ro' needs no copy",
		name);
}

/* In the service's image, which knows the name of its user; without a shell there, in Kafka's. */
static int data_place_fill(struct startup *u, const struct own_data *d,
			   struct data_place *p, struct err *e)
{
	struct data_copy c = {u, startup_engine(u, p->service), p, p->service->spec.user};
	struct image image = {0};
	struct err why = {0};
	int code, rc;

	if (image_inspect(c.engine, startup_image(u, p->service)->use, &image, e) ==
	    ENGINE_FAILED)
		return -1;
	if (!c.owner)
		c.owner = image.user ? image.user : "";
	rc = data_copy_run(&c, p->service, &code, &why);
	if (rc < 0 && code == COPY_LACKS_TOOLS) {
		why = (struct err){0};
		rc = data_copy_run(&c, kafka_service_beside(u->compose, p->service),
				   &code, &why);
	}
	image_release(&image);
	if (code == COPY_NEEDS_ITS_DISK && !p->starts_empty &&
	    data_place_is_alone(d, p)) {
		p->starts_empty = p->needs_its_disk = true;
		return data_place_fill(u, d, p, e);
	}
	return rc < 0 ? data_place_fail(p, &why, e) : 0;
}

/* ---- parts of a volume ---- */

/* Before API 1.45 Docker mounts only whole volumes, and later only parts that exist. So a part is bound by its path. */
static void mount_bind_part(struct mount_map *m, const struct data_place *p,
			    const char *mountpoint)
{
	const char *part = p->is_file ? COPIED_FILE : m->subpath;

	if (!part || m->kind != MOUNT_VOLUME || !str_is(m->source, p->volume))
		return;
	free(m->source);
	m->source = path_join(mountpoint, part);
	free(m->subpath);
	m->subpath = NULL;
	m->kind = MOUNT_BIND;
	m->no_copy = false;
	m->makes_source = true;
}

static int data_place_bind_parts(struct startup *u, const struct data_place *p,
				 struct err *e)
{
	const struct compose *c = u->compose;
	struct volume v = {0};
	enum engine_result result = volume_inspect(startup_engine(u, p->service),
						   p->volume, &v, e);

	if (result == ENGINE_GONE)
		return err_set(e, CODE_DATA_NOT_COPIED,
			       "volume '%s' was removed from outside; start again",
			       p->volume);
	if (result == ENGINE_FAILED)
		return -1;
	for (const struct service *s = c->services; s < c->services + c->n_services; s++)
		for (size_t i = 0; i < s->spec.n_mounts; i++)
			mount_bind_part(&s->spec.mounts[i], p, v.mountpoint);
	volume_release(&v);
	return 0;
}

/* ---- the line ---- */

static const char *const data_outcomes[] = {"the run works on copies of",
					    "the run has empty volumes instead of",
					    "used in place:"};

static size_t data_place_outcome(const struct data_place *p)
{
	if (!p->volume)
		return 2;
	return p->starts_empty || !p->source.source ? 1 : 0;
}

static void own_data_describe(const struct own_data *d, size_t outcome,
			      struct strbuf *out)
{
	size_t n = 0;

	for (size_t i = 0; i < d->len; i++) {
		const struct data_place *p = &d->places[i];

		if (data_place_outcome(p) != outcome)
			continue;
		if (n++)
			strbuf_addch(out, ',');
		else
			strbuf_addf(out, "%s%s", out->len ? "; " : "your data: ",
				    data_outcomes[outcome]);
		strbuf_addf(out, " %s (%s", p->shown, p->service->name);
		if (p->user)
			strbuf_addf(out, ", in use by container %s", p->user);
		if (p->needs_its_disk)
			strbuf_addstr(out, ", " NEEDS_ITS_DISK);
		strbuf_addch(out, ')');
	}
}

int own_data_fill(struct startup *u, struct own_data *d, struct err *e)
{
	struct strbuf line = STRBUF_INIT;
	int rc = 0;

	for (size_t i = 0; i < d->len; i++)
		if (d->places[i].volume &&
		    (data_place_fill(u, d, &d->places[i], e) < 0 ||
		     data_place_bind_parts(u, &d->places[i], e) < 0))
			return -1;
	for (size_t i = 0; i < ARRAY_LEN(data_outcomes); i++)
		own_data_describe(d, i, &line);
	if (line.len && u->cluster->opts.data != DATA_AS_COMPOSE)
		rc = startup_report(u, strbuf_text(&line), e);
	strbuf_release(&line);
	return rc;
}

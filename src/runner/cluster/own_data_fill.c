/* own_data_fill.c - fills a run's own volumes from the user's storage, and says what was done. */
#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "runner/cluster/own_data_copy.h"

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

/* A server's data is always copied: its files are written anyway, and it may have to start empty. */
static int data_copy_or_layer(struct data_copy *c, int *out_code, struct err *e)
{
	int rc;

	c->may_layer = !c->place->folders.len && c->place->source.kind == MOUNT_BIND;
	rc = data_copy_run(c, out_code, e);
	c->may_layer = false;
	if (rc == 0 && *out_code == COPY_WANTS_LAYER && !data_copy_layer(c))
		rc = data_copy_run(c, out_code, e);
	free(c->lower);
	return rc;
}

static int data_place_fill(struct startup *u, const struct own_data *d,
			   struct data_place *p, struct err *e)
{
	struct data_copy c = {.startup = u,
			      .engine = startup_engine(u, p->service),
			      .place = p,
			      .owner = p->service->spec.user};
	struct image image = {0};
	struct err why = {0};
	int code, rc;

	if (image_inspect(c.engine, startup_image(u, p->service)->use, &image, e) ==
	    ENGINE_FAILED)
		return -1;
	if (!c.owner)
		c.owner = image.user ? image.user : "";
	rc = data_copy_or_layer(&c, &code, &why);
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
static void mount_use_copy(struct mount_map *m, const struct data_place *p,
			   const char *mountpoint)
{
	const char *part = p->is_file ? COPIED_FILE : m->subpath;

	if (m->kind != MOUNT_VOLUME || !str_is(m->source, p->volume) ||
	    !(part || p->layered))
		return;
	free(m->source);
	if (!part) {
		m->source = xstrdup(p->layered);
		return;
	}
	m->source = path_join(mountpoint, part);
	free(m->subpath);
	m->subpath = NULL;
	m->kind = MOUNT_BIND;
	m->no_copy = false;
	m->makes_source = true;
}

static int data_place_mount(struct startup *u, const struct data_place *p, struct err *e)
{
	const struct compose *c = u->compose;
	struct volume v = {0};
	enum engine_result result = volume_inspect(startup_engine(u, p->service),
						   p->layered ? p->layered : p->volume,
						   &v, e);

	if (result == ENGINE_GONE)
		return err_set(e, CODE_DATA_NOT_COPIED,
			       "volume '%s' was removed from outside; start again",
			       p->volume);
	if (result == ENGINE_FAILED)
		return -1;
	for (const struct service *s = c->services; s < c->services + c->n_services; s++)
		for (size_t i = 0; i < s->spec.n_mounts; i++)
			mount_use_copy(&s->spec.mounts[i], p, v.mountpoint);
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
		if (d->places[i].volume && (data_place_fill(u, d, &d->places[i], e) < 0 ||
					    data_place_mount(u, &d->places[i], e) < 0))
			return -1;
	for (size_t i = 0; i < ARRAY_LEN(data_outcomes); i++)
		own_data_describe(d, i, &line);
	if (line.len && u->cluster->opts.data != DATA_AS_COMPOSE)
		rc = startup_report(u, strbuf_text(&line), e);
	strbuf_release(&line);
	return rc;
}

#include "docker/directories.h"

#include "base/mem.h"
#include "docker/call.h"
#include "docker/exec.h"

static bool any_file(UNUSED void *arg, UNUSED const char *name)
{
	return true;
}

static bool no_file(UNUSED void *arg, UNUSED const char *name)
{
	return false;
}

static bool no_more(UNUSED void *arg, UNUSED const char *bytes, UNUSED size_t n)
{
	return false;
}

enum engine_result container_has_path(struct engine *en, const char *id, const char *path,
				      struct err *e)
{
	return container_read_dir(en, id, path, any_file, no_more, NULL, e);
}

static const char *last_component(const char *dir)
{
	const char *slash = strrchr(dir, '/');

	return slash ? slash + 1 : dir;
}

/* The archive of a directory has its name, so it is unpacked in the parent. Releases the call. */
static int unpack_dir(struct engine *en, struct call *c, const char *id, const char *dir,
		      struct err *e)
{
	char *parent = xstrndup(dir, (size_t)(last_component(dir) - dir));

	call_path(c, "/containers/", id, "/archive");
	call_query(c, "path", parent);
	free(parent);
	c->req.content_type = "application/x-tar";
	return call_act(en, c, NEVER_GONE, e) == ENGINE_FAILED ? -1 : 0;
}

int container_share_dir(struct engine *en, const char *id, const char *dir, struct err *e)
{
	struct strbuf tar = STRBUF_INIT;
	struct call c = CALL("PUT");
	char name[TAR_NAME_MAX + 1];
	int rc;

	if (snprintf(name, sizeof(name), "%s/", last_component(dir)) > TAR_NAME_MAX)
		return err_set(
			e, CODE_NODE_FOLDER,
			"the name of directory '%s' is too long: use fewer than %d bytes",
			dir, TAR_NAME_MAX);
	tar_write(&tar, name, 0777, 0, 0, "", 0);
	c.req.body = tar.buf;
	c.req.body_len = tar.len;
	rc = unpack_dir(en, &c, id, dir, e);
	strbuf_release(&tar);
	return rc;
}

/* An archive between two containers. It is walked, because the engine just ends one that it cannot complete. */
struct spool {
	FILE *file;
	struct tar_walk walk;
	struct err *err;
};

static int spool_failed(const struct spool *s)
{
	return err_set(s->err, CODE_NODE_FOLDER,
		       "cannot keep the copy in a temporary file: make room in /tmp");
}

static bool spool_write(void *arg, const char *bytes, size_t n)
{
	struct spool *s = arg;

	if (fwrite(bytes, 1, n, s->file) == n)
		return tar_walk_feed(&s->walk, bytes, n, s->err) == 0;
	(void)spool_failed(s);
	return false;
}

static ssize_t spool_read(void *arg, char *buf, size_t n)
{
	const struct spool *s = arg;
	size_t got = fread(buf, 1, n, s->file);

	return ferror(s->file) ? spool_failed(s) : (ssize_t)got;
}

static enum engine_result spool_fill(struct spool *s, struct engine *en, const char *id,
				     const char *dir)
{
	struct call c = CALL("GET");

	tar_walk_init(&s->walk, no_file, no_more, NULL);
	call_path(&c, "/containers/", id, "/archive");
	call_query(&c, "path", dir);
	c.req.is_endless = true;
	c.req.on_bytes = spool_write;
	c.req.arg = s;
	return call_act(en, &c, NULL, s->err);
}

static int spool_unpack(struct spool *s, struct engine *en, const char *id,
			const char *dir)
{
	struct call c = CALL("PUT");

	if (tar_walk_end(&s->walk, s->err) < 0)
		return -1;
	if (fseek(s->file, 0, SEEK_SET) != 0)
		return spool_failed(s);
	c.req.is_endless = true;
	c.req.read_body = spool_read;
	c.req.read_arg = s;
	return unpack_dir(en, &c, id, dir, s->err);
}

enum engine_result container_copy_dir(struct engine *en, const char *from, const char *to,
				      const char *dir, struct err *e)
{
	struct spool s = {.file = tmpfile(), .err = e};
	enum engine_result result;

	if (!s.file) {
		(void)spool_failed(&s);
		return ENGINE_FAILED;
	}
	result = spool_fill(&s, en, from, dir);
	if (result == ENGINE_DONE && spool_unpack(&s, en, to, dir) < 0)
		result = ENGINE_FAILED;
	(void)fclose(s.file); /* it is deleted */
	return result;
}

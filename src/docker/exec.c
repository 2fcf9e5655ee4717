#include "docker/exec.h"

#include "docker/call.h"

#define NO_CONTAINER "no such container"

/* ---- commands ---- */

enum {
	OUTPUT_MAX = 1024 * 1024,
	STREAMED_KEPT = 16 * 1024,
	SETTLE_POLLS =
		400, /* x 5 ms: how long an exit code may come after the output's end */
};

void exec_result_release(struct exec_result *r)
{
	strbuf_release(&r->out);
	strbuf_release(&r->err);
}

/* The output while it comes in. */
struct output {
	struct frames frames;
	struct exec_result *result;
	const struct exec_spec *spec;
};

static void on_output(void *arg, enum frame_stream stream, const char *bytes, size_t n,
		      UNUSED bool is_last)
{
	const struct output *o = arg;
	const struct exec_spec *spec = o->spec;
	bool is_stderr = stream == FRAME_STDERR;
	struct strbuf *to = is_stderr && !spec->mixes ? &o->result->err : &o->result->out;

	if (spec->on_stdout && !is_stderr)
		spec->on_stdout(spec->arg, bytes, n);
	if (spec->on_stdout && n > STREAMED_KEPT - to->len)
		n = STREAMED_KEPT - to->len;
	strbuf_add(to, bytes, n);
}

static bool on_exec_bytes(void *arg, const char *bytes, size_t n)
{
	struct output *o = arg;

	return frames_feed(&o->frames, bytes, n, on_output, o) == 0 &&
	       !o->result->out.overflow && !o->result->err.overflow;
}

static enum engine_result exec_create(struct engine *en, const char *id,
				      const struct exec_spec *spec, char **out_exec,
				      struct err *e)
{
	struct call c = CALL("POST");
	json_t *o = c.body = json_object(), *reply;
	enum engine_result result;

	call_path(&c, "/containers/", id, "/exec");
	js_put_true(o, "AttachStdout", true);
	js_put_true(o, "AttachStderr", true);
	js_put_texts(o, "Cmd", &spec->cmd);
	if (spec->env.len)
		js_put_texts(o, "Env", &spec->env);
	js_put_text(o, "User", spec->user);
	result = call_json(en, &c, NO_CONTAINER, &reply, e);
	if (result == ENGINE_DONE)
		*out_exec = js_dup(reply, "Id");
	json_decref(reply);
	return result;
}

static int exec_start(struct engine *en, const char *exec, const struct exec_spec *spec,
		      struct exec_result *out, struct err *e)
{
	struct call c = CALL("POST");
	struct output o = {.result = out, .spec = spec};
	enum engine_result result;

	call_path(&c, "/exec/", exec, "/start");
	c.body = json_pack("{s:b,s:b}", "Detach", 0, "Tty", 0);
	c.req.timeout_ms = spec->timeout_ms;
	c.req.is_last = true; /* the engine takes the connection over */
	c.req.on_bytes = on_exec_bytes;
	c.req.arg = &o;
	result = call_result(en, &c, NEVER_GONE, e);
	if (c.reply.given_up)
		(void)err_set(e, CODE_HELPER_FAILED,
			      out->out.overflow || out->err.overflow
				      ? "its output is longer than %zu bytes"
				      : "its output is garbled (limit %zu bytes)",
			      out->out.max);
	call_release(&c);
	return result == ENGINE_DONE ? 0 : -1;
}

/* 0 and the exit code, 1 while it runs, -1. */
static int exec_inspect(struct engine *en, const char *exec, int *out_code, struct err *e)
{
	json_t *o;
	int rc = -1;

	if (call_get(en, "/exec/", exec, "/json", NEVER_GONE, &o, e) == ENGINE_DONE) {
		rc = js_bool(o, "Running") || !json_is_integer(js_at(o, "ExitCode"));
		if (rc == 0)
			*out_code = (int)js_int(o, "ExitCode");
	}
	json_decref(o);
	return rc;
}

/* The output's end may come some milliseconds before the engine has the exit code, and there is no event for it:
 * repeat the query. */
static int exec_wait_exit_code(struct engine *en, const char *exec, int *out_code,
			       struct err *e)
{
	const struct timespec pause = {.tv_nsec = 5 * NS_PER_MS};
	int rc = exec_inspect(en, exec, out_code, e);

	for (int i = 0; rc > 0 && i < SETTLE_POLLS; i++) {
		(void)nanosleep(&pause, NULL);
		rc = exec_inspect(en, exec, out_code, e);
	}
	if (rc > 0)
		return err_set(e, CODE_HELPER_FAILED,
			       "it closed its output but goes on running");
	return rc;
}

enum engine_result container_exec(struct engine *en, const char *id,
				  const struct exec_spec *spec, struct exec_result *out,
				  struct err *e)
{
	size_t max = spec->max_output ? spec->max_output : OUTPUT_MAX;
	char *exec = NULL;
	enum engine_result result = exec_create(en, id, spec, &exec, e);

	if (result != ENGINE_DONE)
		return result;
	*out = (struct exec_result){0};
	strbuf_limit(&out->out, max);
	strbuf_limit(&out->err, max);
	if (exec_start(en, exec, spec, out, e) < 0 ||
	    exec_wait_exit_code(en, exec, &out->exit_code, e) < 0) {
		(void)err_wrap(e, "cannot run '%s' in container '%.12s'",
			       spec->called ? spec->called : spec->cmd.items[0], id);
		exec_result_release(out);
		result = ENGINE_FAILED;
	}
	free(exec);
	return result;
}

/* ---- files and logs ---- */

/* A tar of the file: headers and padding on top of its bytes. */
enum { TAR_EXTRA = 64 * 1024 };

enum engine_result container_read_file(struct engine *en, const char *id,
				       const char *path, size_t max, struct strbuf *out,
				       struct err *e)
{
	struct call c = CALL("GET");
	const struct strbuf *tar = &c.reply.body;
	enum engine_result result;

	call_path(&c, "/containers/", id, "/archive");
	call_query(&c, "path", path);
	c.req.max_body = max + TAR_EXTRA;
	result = call_result(en, &c, NULL, e);
	if (result == ENGINE_DONE && tar_read(strbuf_text(tar), tar->len, out, e) < 0) {
		(void)err_wrap(e, "cannot read '%s' in container '%.12s'", path, id);
		result = ENGINE_FAILED;
	}
	call_release(&c);
	return result;
}

struct dir_reader {
	struct tar_walk walk;
	struct err err; /* what the archive was refused for */
	bool failed;
};

static bool on_dir_bytes(void *arg, const char *bytes, size_t n)
{
	struct dir_reader *r = arg;

	r->failed = tar_walk_feed(&r->walk, bytes, n, &r->err) < 0;
	return !r->failed && !r->walk.enough;
}

static enum engine_result dir_result(struct dir_reader *r, const char *id,
				     const char *dir, struct err *e)
{
	if (!r->failed && tar_walk_end(&r->walk, &r->err) == 0)
		return ENGINE_DONE;
	*e = r->err;
	(void)err_wrap(e, "cannot read '%s' in container '%.12s'", dir, id);
	return ENGINE_FAILED;
}

enum engine_result container_read_dir(struct engine *en, const char *id, const char *dir,
				      tar_file_fn *file, tar_bytes_fn *bytes, void *arg,
				      struct err *e)
{
	struct call c = CALL("GET");
	enum engine_result result;
	struct dir_reader r = {0};

	tar_walk_init(&r.walk, file, bytes, arg);
	call_path(&c, "/containers/", id, "/archive");
	call_query(&c, "path", dir);
	c.req.is_endless = true;
	c.req.on_bytes = on_dir_bytes;
	c.req.arg = &r;
	result = call_result(en, &c, NULL, e);
	if (result == ENGINE_DONE || c.reply.given_up)
		result = dir_result(&r, id, dir, e);
	call_release(&c);
	return result;
}

enum engine_result container_copy_file(struct engine *en, const char *id,
				       const struct file_copy *f, struct err *e)
{
	struct strbuf tar = STRBUF_INIT;
	struct call c = CALL("PUT");
	enum engine_result result;

	tar_write(&tar, f->path + strspn(f->path, "/"), f->mode, f->uid, f->gid, f->text,
		  strlen(f->text));
	call_path(&c, "/containers/", id, "/archive");
	call_query(&c, "path", "/");
	c.req.body = tar.buf;
	c.req.body_len = tar.len;
	c.req.content_type = "application/x-tar";
	result = call_act(en, &c, NO_CONTAINER, e);
	strbuf_release(&tar);
	return result;
}

static bool on_log_bytes(void *arg, const char *bytes, size_t n)
{
	return log_lines_feed(arg, bytes, n) == 0;
}

enum engine_result container_logs(struct engine *en, const char *id,
				  const struct logs_query *q, log_line_fn *on_line,
				  void *arg, struct err *e)
{
	struct call c = CALL("GET");
	enum engine_result result;
	struct log_lines lines;

	log_lines_init(&lines, q->since_wall_ns, on_line, arg);
	call_logs(&c, id, q->tail, q->since_wall_ns);
	c.req.is_endless = true;
	c.req.on_bytes = on_log_bytes;
	c.req.arg = &lines;
	result = call_result(en, &c, NO_CONTAINER, e);
	if (result == ENGINE_DONE)
		log_lines_end(&lines);
	else if (c.reply.given_up)
		(void)err_set(e, CODE_ENGINE_GARBLED,
			      "the log of container '%.12s' is garbled", id);
	log_lines_release(&lines);
	call_release(&c);
	return result;
}

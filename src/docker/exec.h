/*
 * exec.h - what goes on inside a container: commands, files, logs and figures.
 *
 * Owner: results are the caller's, to be released. Threads and failures as engine.h.
 */
#ifndef DOCKER_EXEC_H
#define DOCKER_EXEC_H

#include "base/lists.h"
#include "docker/engine.h"
#include "docker/loglines.h"
#include "docker/tar.h"

struct exec_spec {
	struct text_list cmd;
	struct text_list env; /* NAME=VALUE, besides the container's */
	const char *called;   /* in errors; NULL: cmd's first word */
	const char *user;     /* NULL: the container's */
	bool mixes;         /* both outputs in the order they came, in exec_result.out */
	int64_t timeout_ms; /* 0: the engine's */
	size_t max_output; /* bytes kept of out and err each; 0: 1 MiB. More is a failure */
	/* Gets the standard output, of any length. Then only the beginning of both outputs is kept. Or NULL. */
	void (*on_stdout)(void *arg, const char *bytes, size_t n);
	void *arg;
};

struct exec_result {
	int exit_code; /* 126, 127: could not be started, the cause is in `out` */
	struct strbuf out;
	struct strbuf err;
};
void exec_result_release(struct exec_result *r);

/* Runs a command to its end. A command that outlives the timeout goes on running in the container:
 * wrap it in "timeout". ENGINE_GONE: no such container. */
enum engine_result container_exec(struct engine *en, const char *id,
				  const struct exec_spec *spec, struct exec_result *out,
				  struct err *e);

/* The bytes of one regular file, at most `max`. ENGINE_GONE: no such container or file. */
enum engine_result container_read_file(struct engine *en, const char *id,
				       const char *path, size_t max, struct strbuf *out,
				       struct err *e);

/* The files of a directory and below, in the order of the Docker daemon (by name), as tar_walk gives
 * them; in memory is never more than a piece. `enough` ends it. ENGINE_GONE: no such
 * container or directory. The engine may be silent for its timeout, as a whole it may take any time. */
enum engine_result container_read_dir(struct engine *en, const char *id, const char *dir,
				      tar_file_fn *file, tar_bytes_fn *bytes, void *arg,
				      struct err *e);

/* A file that is copied into a container, with folders that are missing. */
struct file_copy {
	char *path; /* absolute, at most TAR_NAME_MAX bytes behind the slash */
	char *text;
	unsigned mode; /* 0444 */
	unsigned uid, gid;
};
enum engine_result container_copy_file(struct engine *en, const char *id,
				       const struct file_copy *f, struct err *e);

struct logs_query {
	int64_t tail;          /* last lines; 0: all */
	int64_t since_wall_ns; /* 0: from the start; a line at that very instant is not repeated */
};

/* The log so far, line by line. See loglines.h for struct container_log_line. */
enum engine_result container_logs(struct engine *en, const char *id,
				  const struct logs_query *q, log_line_fn *on_line,
				  void *arg, struct err *e);

#endif

/*
 * project.h - finds the remains of earlier runs in Docker, by their labels, so that status, down and heal
 * work without the Compose file and after a crash.
 *
 * Owner: results are the caller's. Threads: one. Fails: ERR_ENVIRONMENT (no daemon, refused).
 */
#ifndef CLUSTER_PROJECT_H
#define CLUSTER_PROJECT_H

#include "runner/cluster/cluster.h"

/* A project of which this program made something. */
struct project {
	char *name;
	char *compose; /* the Compose file's path, "" when its containers are gone */
	char *run_id;  /* "" when it was not a run */
	char *owner; /* user and machine that started it: "alice@build-7"; "": an older release started it */
	size_t nodes;
	size_t running;        /* of them */
	int64_t started_nodes; /* with those that were removed since; 0: unknown */
	size_t networks;
	size_t volumes;
};

/* This user on this machine, as `owner` names them. Caller frees. */
char *project_owner_here(void);

struct project_list {
	struct project *items; /* by name */
	size_t len;
};

/* `engine` as in DOCKER_HOST; NULL: from the environment. With hosts: on theirs instead. */
int project_list(const char *engine /* or NULL */,
		 const struct hosts *hosts /* or NULL */, struct project_list *out,
		 struct err *e);
void project_list_release(struct project_list *l);

/* The user of a project: a run, or the watchdog of a run that was killed. All owned, "" if unknown. */
struct project_lock {
	char *owner;   /* "alice@build-7" */
	char *process; /* its number there */
	char *dir;     /* the run directory */
	char *since;   /* "2026-12-18T04:00:32Z" */
};

/* The lock of a process that has just ended is gone within this time: it lasts 3 s, and Docker must notice its end. */
#define LOCK_GONE_WITHIN_NS (5 * NS_PER_S)

/* 1: it is in use, by any machine, user or container with access to the Docker daemon; 0: it is not. Of several hosts,
 * those that do not answer are passed over. */
int project_locked(const char *engine /* or NULL */,
		   const struct hosts *hosts /* or NULL */, const char *name,
		   struct project_lock *out, struct err *e);
/* "alice@build-7 (process 4711, since ..., run directory ...)". Caller frees. */
char *project_lock_text(const struct project_lock *l);
void project_lock_release(struct project_lock *l);

/* What was removed. */
struct project_removed {
	size_t containers;
	size_t networks;
	size_t volumes;
};
size_t project_removed_total(const struct project_removed *n);

/* Removes only the helper containers and the lock that a process left beside a project when it was killed. The caller
 * holds the project's journal, so no other process uses them. *out_n: the number of removed containers. */
int project_sweep(const char *engine /* or NULL */,
		  const struct hosts *hosts /* or NULL */, const char *name,
		  size_t *out_n, struct err *e);

/* Removes the lock that a killed run of this user with run directory `dir` left, and waits until it is
 * gone. The locks of other runs and of a watchdog stay. */
int project_remove_run_lock(const char *engine /* or NULL */,
			    const struct hosts *hosts /* or NULL */, const char *name,
			    const char *dir, struct err *e);

/*
 * Removes what carries this program's and the project's labels, but for its lock; containers with SIGKILL. To be
 * repeated at will: what is gone or going is no failure. `out` may be NULL.
 */
int project_remove(const char *engine /* or NULL */,
		   const struct hosts *hosts /* or NULL */, const char *name,
		   bool keep_volumes, cluster_progress_fn *progress /* or NULL */,
		   void *arg, struct project_removed *out, struct err *e);

#endif

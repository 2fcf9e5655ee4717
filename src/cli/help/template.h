/*
 * template.h - files to begin with: a shipped scenario and its Compose file, made to fit another number of nodes.
 *
 * Texts in, texts out: the shipped files are the only copies. With N nodes each topic has N replicas, and as many must be
 * in sync as are left when a minority is down, so that what a template shows of three nodes holds of N.
 * Owner: the caller of the buffers. Threads: one. Fails: when a Compose file is not of the shape of ours.
 */
#ifndef HELP_TEMPLATE_H
#define HELP_TEMPLATE_H

#include "base/err.h"
#include "base/lists.h"
#include "base/strbuf.h"
#include "model/cluster/topology.h"

enum { TEMPLATE_LEAST = 3, TEMPLATE_MOST = 9 };

struct template_row {
	const char *name;     /* first member: str_nearest() walks these */
	const char *scenario; /* NULL: a fixture; these rows are the last */
	const char *about;
	bool any_number; /* holds of other numbers of nodes than three */
	bool dedicated;  /* holds where the controllers are nodes of their own */
};
extern const struct template_row template_rows[];           /* ends with name NULL */
const struct template_row *template_find(const char *name); /* or NULL */

/* The scenario's text for `nodes`, with `compose` as the path of its Compose file. Appends. */
void template_scenario(const char *text, int nodes, const char *compose,
		       struct strbuf *out);

struct cluster_shape {
	size_t nodes, brokers, voters;
};
struct cluster_shape cluster_shape_of(const struct topology *t);

/* The text of `homework` for a cluster. Caller frees; NULL: it has too few brokers, or only some voters are brokers. */
char *template_homework(struct cluster_shape shape);

/* Makes the text of a shipped scenario fit: the steps of `homework`, and of the others the words that count nodes. */
void template_fit(struct cluster_shape shape, struct strbuf *scenario);

/* Adds lines to the mapping of a key at the top level, or with "" to that level. */
void template_add_lines(const char *key, const char *lines, struct strbuf *scenario);
/* Of its load test. */
void template_set_records(const char *records, struct strbuf *scenario);

/* Adds `replicas` to the `cluster` of such a scenario. */
void template_add_replicas(int replicas, struct strbuf *scenario);
/* The same for the key `kafka`. */
void template_add_kafka(const char *services, struct strbuf *scenario);
/* The same for a project as it is: all its services, the files of `merge`, and `nodes` unless that is 0. */
void template_add_project(int nodes, const struct text_list *merge,
			  struct strbuf *scenario);

/* What a CI job runs. No text has a control character. */
/* Around the name of a secret in the options of a job, as GitHub writes it. */
#define JOB_SECRET_BEGIN "${{ secrets."
#define JOB_SECRET_END   " }}"

struct template_job {
	bool is_check;
	/* of the Compose file for `check`, or else of the scenario */
	char *path;
	/* "--name value", without quotes */
	struct text_list options;
	/* The container of kchaos cannot build these Compose files with these profiles (or NULL). */
	bool needs_buildkit;
	struct text_list files;
	const char *profiles;
};

/* Change the text of a file of docs/ci, so that it runs these in turn instead of a shipped scenario. */
int template_github(const struct template_job *jobs, size_t len, struct strbuf *text,
		    struct err *e);
int template_gitlab(const struct template_job *jobs, size_t len, struct strbuf *text,
		    struct err *e);

/* A Compose file of three combined nodes kafka1 to kafka3, for `nodes`. Appends. */
int template_compose(const char *text, int nodes, struct strbuf *out, struct err *e);

#endif

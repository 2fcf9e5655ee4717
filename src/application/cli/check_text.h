/*
 * check_text.h - the scenario that `kchaos check` writes, as text.
 *
 * Pure. Owner: the caller of everything. Threads: any. Fails: with the option that is wrong.
 */
#ifndef APPLICATION_CLI_CHECK_TEXT_H
#define APPLICATION_CLI_CHECK_TEXT_H

#include "base/err.h"
#include "base/lists.h"
#include "base/strbuf.h"
#include "model/plan/path.h"

/* Texts and lists are borrowed; NULL: not given. */
struct check_request {
	/* as paths from the scenario's folder */
	struct text_list compose;
	/* in the place of the file's Kafka; 0: it runs as it is */
	int nodes;
	/* The file is kchaos' cluster for programs. */
	bool is_shipped;
	/* the broker that is down while the application starts again; NULL: none */
	const char *bootstrap_node;
	const char *image, *client_config, *profiles, *kafka;
	/* the values of --in-place, --allow-outside and --block-outside */
	struct text_list in_place, allowed_outside, blocked_outside;
	/* for /bin/sh */
	struct text_list commands;
	const char *url, *topic, *send, *method, *key, *body;
	/* the file that `body` is from; the scenario has only this name */
	const char *body_file;
	struct pair_list headers;
	/* the values of --arrives and --dead-letters */
	struct text_list arrives, dead_letters;
	/* those of --setup and --invariant, and the services that they may begin with */
	struct text_list setup, invariants, services;
	/* the service that takes the requests, unless it is only a proxy */
	const char *entry;
	/* services, and the words of --skip */
	struct text_list databases, ignored, skipped;
	/* the services in which ids are looked for */
	struct text_list searched;
	bool is_exactly_once, is_in_order, has_slow_faults;
	const char *id_from;
	/* between two requests; 0: the run fits it to the readers */
	int64_t every_ns;
	/* the workload with the path that a run has found; NULL: none has */
	const struct workload_plan *found;
};

/* Its requests have ids, and `--arrives` leaves their topics open. */
bool check_finds_path(const struct check_request *r);

/* "X-Key" becomes "X_KEY". Takes NULL. Caller frees. */
char *check_capitals(const char *text);

/* It has the credentials of the options; see written_scenario_refer(). */
int check_text_write(const struct check_request *r, struct strbuf *out, struct err *e);

/* Has the scenario a replay? */
bool check_replays(const struct check_request *r);

/* A part of that, in check_phases.c. */
void check_add_phases(const struct check_request *r, struct strbuf *out);

#endif

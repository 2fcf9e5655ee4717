/*
 * header.h - what is fixed about a run before it starts: run.json of the run directory.
 */
#ifndef MODEL_RUN_HEADER_H
#define MODEL_RUN_HEADER_H

#include "model/cluster/review.h"
#include "model/cluster/topology.h"
#include "model/plan/plan.h"

enum {
	RUN_FORMAT = 2
}; /* raised when earlier versions would misread the files; docs/reference/run-directory.md */

struct run_header {
	int format;
	/* version of kchaos that wrote the run */
	char *kchaos;
	/* its build (base/build_id.h); NULL in runs of builds that did not record it */
	char *build;
	uint32_t run_id; /* in every record's stamp */
	int64_t wall_start_ns;
	/* number of attempts before this one (--retry) */
	int repeats;
	/* of its reports, as --lang gave it; NULL: English */
	char *language;
	struct plan plan;
	struct topology topology;
	/* that of the topology, and the topics that the run has raised */
	struct replacement replacement;
	/* of the Compose file, with what the run has added */
	struct review review;
	/* versions and hardware: librdkafka, engine, kernel, cpus, memory, image, ...; for
	 * reports only */
	struct params environment;
	struct params client_defaults; /* librdkafka properties set for every workload */
};

/* Prefix of names in `environment` that are variables of the Compose file. */
#define VARIABLE_PREFIX "variable "

void run_header_release(struct run_header *h);
/* The cluster is neither external nor adopted, so `--set` can change its nodes. */
bool run_has_started_nodes(const struct run_header *h);

#endif

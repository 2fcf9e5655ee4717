/*
 * what_if_source.h - reads the cluster that the argument of `kchaos what-if` names: saved output of
 * Kafka's tools, bootstrap servers, or a Compose project.
 *
 * Owner: the caller; cluster_state_release(), also after a failure. Threads: the main one.
 * Fails: -1 if there are no topics to judge. What else could not be read is in the evidence.
 */
#ifndef PREDICT_CLI_WHAT_IF_SOURCE_H
#define PREDICT_CLI_WHAT_IF_SOURCE_H

#include "cli/arguments/command.h"
#include "model/failures/cluster_state.h"

/* Each call reads anew. */
int what_if_source_read(const struct cli *cli, struct cluster_state *out, struct err *e);

/* A file or standard input, as opposed to a cluster that can be asked again. */
bool what_if_source_is_text(const struct cli *cli);

/* NULL: the argument is not bootstrap servers. */
const char *what_if_source_servers(const struct cli *cli);

#endif

/*
 * tool_output.h - reads a cluster's state from the output of Kafka's command-line tools, as people
 * save it.
 *
 * Understood are the outputs of these, one behind the other, of Kafka 2.8 to 4.x:
 *
 *     kafka-topics --describe
 *     kafka-metadata-quorum describe --status, or --replication
 *     kafka-broker-api-versions     (racks)
 *     kafka-configs --describe --all --entity-type brokers --entity-name ID     (timeouts)
 *
 * A text with prefixes, colours, wrapped lines, prompts or log lines gives the state of the clean
 * text, or is refused with the line.
 * Owner: the caller of `out`; cluster_state_release(). Threads: any.
 * Fails: -1 with CODE_FILE_INVALID, if the topics are missing, or a part is cut or garbled. `out` is
 * empty then.
 */
#ifndef PREDICT_INPUT_TOOL_OUTPUT_H
#define PREDICT_INPUT_TOOL_OUTPUT_H

#include "base/err.h"
#include "model/failures/cluster_state.h"

enum {
	/* bytes */
	TOOL_OUTPUT_MAX = 64 << 20,
	/* of a partition */
	TOOL_OUTPUT_REPLICAS_MAX = 200,
	TOOL_OUTPUT_NODES_MAX = 10000,
	/* of all partitions together */
	TOOL_OUTPUT_ALL_REPLICAS_MAX = 4000000,
};

/* `text` is UTF-8; `name` is for messages. */
int tool_output_read(struct cluster_state *out, const char *text, size_t len,
		     const char *name, struct err *e);

#endif

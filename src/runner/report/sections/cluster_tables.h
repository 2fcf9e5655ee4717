/*
 * cluster_tables.h - a description of the cluster as text tables. Quorum and topics have the form of
 * kafka-metadata-quorum and kafka-topics; the table of nodes is kchaos's own.
 *
 * Pure. Owner: the caller of the buffer, to which is appended. Threads: one. Fails: never.
 */
#ifndef REPORT_SECTIONS_CLUSTER_TABLES_H
#define REPORT_SECTIONS_CLUSTER_TABLES_H

#include "base/lang.h"
#include "base/layout.h"
#include "model/cluster/description.h"

/* The table of nodes alone. */
void report_nodes(const struct description *d, int width, struct strbuf *out);

/* `width`: columns of the terminal; 0: 100. */
void report_description(const struct description *d, int width, struct strbuf *out);

/* The same, but only the topics of `listed` have their partitions listed; all are counted. */
void report_description_of(const struct description *d, const struct description *listed,
			   int width, struct strbuf *out);

/* One topic as kafka-topics --describe prints it, with its first `most` partitions. */
void report_topic(const struct described_topic *t, size_t most, struct strbuf *out);

/* As kafka-metadata-quorum describe --status prints it; the quorum has a leader. */
void report_quorum_status(const struct description *d, struct strbuf *out);

/* The cells of the tables of nodes and of the quorum's replicas, their heads first. The caller empties them. */
struct table report_node_cells(const struct description *d, enum lang lang);
struct table report_quorum_cells(const struct description *d);

/* The output of kafka-metadata-quorum --status: a label and a value in a row. */
struct table report_status_cells(const struct description *d);

#endif

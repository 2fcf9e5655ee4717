/*
 * cluster_json.h - what `kchaos up --json` and `kchaos do --json` print: one line each. Pure; appends.
 */
#ifndef HELP_CLUSTER_JSON_H
#define HELP_CLUSTER_JSON_H

#include "base/ids.h"
#include "base/strbuf.h"
#include "model/cluster/topology.h"

struct json_table;

void started_cluster_json(const struct topology *t, struct strbuf *out);
extern const struct json_table started_cluster_table;

/* Borrowed for the call. */
struct done_action {
	const struct topology *topology;
	const char *name;
	const struct ids *nodes;
	const char *text, *proof;
};
void done_action_json(const struct done_action *a, struct strbuf *out);
extern const struct json_table done_action_table;

const char *node_roles(const struct node *n); /* "broker,controller" */

#endif

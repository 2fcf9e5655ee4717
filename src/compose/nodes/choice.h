/*
 * choice.h - which servers of a Compose file are the Kafka to test: its only cluster, or the one that the user names.
 *
 * `named` is the value of --kafka, or NULL. Pure but for the diags. Threads: any.
 */
#ifndef NODES_CHOICE_H
#define NODES_CHOICE_H

#include "compose/nodes/survey.h"

/* One name stands for its whole cluster. */
bool server_is_chosen(const struct survey *s, const char *named,
		      const struct surveyed *it);

/* false: they are not one cluster with a broker, and `d` says how to name one. `at`: the key "services". */
bool choice_check(const struct survey *s, const char *named, const struct ynode *at,
		  struct diags *d);

/* Appends "'--kafka east1' or '--kafka west1'", and returns the number of clusters. */
size_t choice_list_clusters(const struct survey *s, struct strbuf *out);

#endif

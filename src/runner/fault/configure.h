/* configure.h - one change of the configuration of several topics. Private to fault/. */
#ifndef FAULT_CONFIGURE_H
#define FAULT_CONFIGURE_H

#include "runner/fault/action.h"

/* Writes the journal, and returns when the brokers report the value for all. */
int configure_topics(struct action_ctx *ctx, const struct text_list *topics,
		     const char *key, const char *value, struct action_result *r,
		     struct err *e);

/* For action_row.fits: is it a topic that the run creates or watches? */
int configure_check_topic(const struct plan *plan, const char *topic, struct err *e);

#endif

/*
 * restart_advice.h - what `kchaos what-if` adds to its verdict for those who restart nodes: the
 * order, the partitions that block, the remedy, and what there is to wait for.
 *
 * Owner: the caller fills the members and releases each. Threads: any. Fails: never.
 */
#ifndef PREDICT_WHAT_IF_RESTART_ADVICE_H
#define PREDICT_WHAT_IF_RESTART_ADVICE_H

#include "model/failures/what_if.h"
#include "predict/what_if/ignored_topics.h"
#include "predict/what_if/remedy.h"
#include "predict/what_if/restart_order.h"

struct restart_advice {
	/* empty unless it was asked for */
	struct restart_order order;
	struct remedy remedy;
	struct ignored_topics ignored;

	/* For the command lines of Kafka's tools; borrowed, and NULL if there is none. */
	const char *servers, *client_config, *reassignment_file;
	/* long lists are not cut */
	bool lists_all;
};

/* What is wrong now, the batches, and the verdict. */
void restart_order_text(const struct what_if_answer *a, const struct restart_order *o,
			struct strbuf *out);
/* The ids of each batch on a line, as --stop takes them. */
void restart_order_lines(const struct restart_order *o, struct strbuf *out);

/* The partitions that block, and what to do about them. Nothing if the stop is not unsafe. */
void remedy_text(const struct what_if_answer *a, const struct restart_advice *advice,
		 struct strbuf *out);
void ignored_topics_text(const struct what_if *w, const struct ignored_topics *t,
			 struct strbuf *out);

/* "kafka-configs.sh --bootstrap-server ... min.insync.replicas=2" */
void min_isr_change_command(const struct restart_advice *advice,
			    const struct min_isr_change *c, struct strbuf *out);

/* What keeps the answer from being "safe", to go on from "waiting for ". */
void awaited_text(const struct what_if_answer *a, const struct restart_advice *advice,
		  struct strbuf *out);

#endif

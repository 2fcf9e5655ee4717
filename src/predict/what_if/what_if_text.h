/*
 * what_if_text.h - the answers of model/failures/what_if.h in words.
 *
 * Pure. Owner: the caller of the buffer, to which is appended. Threads: any. Fails: never.
 */
#ifndef PREDICT_WHAT_IF_WHAT_IF_TEXT_H
#define PREDICT_WHAT_IF_WHAT_IF_TEXT_H

#include "model/failures/what_if.h"

/* What is wrong now, the table or the steps, the verdict, and what is missing. */
void what_if_answer_text(const struct what_if_answer *a, struct strbuf *out);
/* The verdict on one line, and what is missing. */
void what_if_verdict_text(const struct what_if_answer *a, struct strbuf *out);
/* "loses records", "may lose records"; NULL for UNCLEAN_NO. */
const char *unclean_risk_words(enum unclean_risk risk);
/* What is wrong now. */
void what_if_current_text(const struct what_if *w, struct strbuf *out);
/* "payments, orders and 3 more" */
void what_if_topics_text(const struct description *d, const struct ids *topics,
			 size_t most, struct strbuf *out);
/* The answer about a rolling restart. */
void what_if_text(const struct what_if *w, struct strbuf *out);
/* "kafka1, kafka2 and 3 more" */
void what_if_nodes_text(const struct what_if *w, const struct ids *nodes,
			struct strbuf *out);

/* ---- what_if_rows.c ---- */

void what_if_rows_text(const struct what_if *w, struct strbuf *out);

/* ---- what_if_missing.c ---- */

/* "topics", "min-isr", "quorum", "node-states", "current-metadata" */
const char *missing_kind_name(enum missing_kind kind);
/* "the state of the quorum (kafka1:9092: no reply within 4 s)" */
void missing_text(const struct what_if *w, enum missing_kind kind, struct strbuf *out);
/* How to get it: the ACL or the command. */
const char *missing_remedy(const struct what_if *w, enum missing_kind kind);

#endif

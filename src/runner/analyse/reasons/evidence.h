/*
 * evidence.h - writes the evidence for the reasons of an outage. Private to evidence.c, evidence_state.c (what the
 * state of the cluster shows) and evidence_client.c (times in which it showed no obstacle).
 *
 * Owner: functions that get a message take it. Threads: one. Fails: never.
 */
#ifndef ANALYSE_REASONS_EVIDENCE_H
#define ANALYSE_REASONS_EVIDENCE_H

#include "runner/analyse/reasons/outage_reasons.h"

struct evidence_writer {
	const struct reason_ctx *reason_ctx;
	const struct state_history *c;
	const struct reason_intervals *reason_intervals;
	struct outage_reason *out;
};

/* Appends the sentence unless it is there already. */
void evidence_append(const struct evidence_writer *w, struct message m);

/* "+10.31 s" since the first phase began. */
struct message evidence_time(const struct evidence_writer *w, int64_t at_ns);
struct message evidence_node(const struct evidence_writer *w, int32_t id);
struct message evidence_partition(const struct evidence_writer *w);

/* "kafka2 (kill at +10.90 s)", "kafka2 (no response from +10.90 s on)". */
struct message evidence_dead_node(const struct evidence_writer *w, int32_t id,
				  int64_t at_ns);

/* "kafka2 (delay at +10.90 s)"; `action` is an index in the findings. */
struct message evidence_action(const struct evidence_writer *w, struct message subject,
			       int action);

/* "until +19.80 s"; what was not seen to end lasted longer than the window. */
struct message evidence_end(const struct evidence_writer *w,
			    const struct state_interval *m);

/* evidence_state.c */
void evidence_append_state(const struct evidence_writer *w,
			   const struct reason_interval *p);

/* evidence_client.c */
void evidence_append_controller(const struct evidence_writer *w,
				const struct reason_interval *p);
void evidence_append_application(const struct evidence_writer *w,
				 const struct reason_interval *p);
void evidence_append_client(const struct evidence_writer *w,
			    const struct reason_interval *p);
void evidence_append_not_found(const struct evidence_writer *w,
			       const struct reason_interval *p);

#endif

/*
 * forecast_check.h - compares the forecast for a finished run with what was observed: for each phase and workload, whether the
 * rules are right about it.
 *
 * The forecast gets the state that was recorded when each phase began, the nodes that were really affected, the times at
 * which actions took effect and were reverted, the length of the phases, and the effective settings at the start.
 * Where the timeouts are unknown, there is a claim only if it does not depend on them: no outage,
 * or one to the end of the phase. Without min.insync.replicas there is none.
 *
 * It is STEP_FORECAST, and sets `expected` in the findings of each phase with a claim.
 * Owner: the findings. Threads: one. Fails: never.
 */
#ifndef PREDICT_CHECK_FORECAST_CHECK_H
#define PREDICT_CHECK_FORECAST_CHECK_H

#include "compose/nodes/compose_settings.h"
#include "predict/simulation/forecast.h"
#include "runner/analyse/findings/findings.h"

enum agreement {
	AGREES,
	DIFFERS,
	/* the observed value differs, but its error bar reaches the prediction */
	UNDECIDED,
	NO_CLAIM, /* there is no rule for what was done, or a busy machine made the difference */
	NOT_SHOWN, /* nothing was due in this phase, or acks=0 proves nothing */
};

/* "right", "wrong", "undecided", "no claim", "-" */
const char *agreement_name(enum agreement a);

struct checked_outage {
	enum agreement agreement;
	int64_t observed_ns; /* longest outage of one partition; 0: served */
	int64_t bar_ns;      /* its error bar */
	bool is_to_end;
	/* It agrees only by the tolerance of 0.5 s. */
	bool is_near;
	/* Another value within the error bar would have another result. */
	bool bar_decides;
	/* The share of the records that were not served in time. */
	double late;
	const struct window *window;      /* NULL: served */
	struct expected_finding expected; /* empty unless there is a claim */
};

/* The claim about the loss of a producer's acknowledged records. Only "none" can be wrong. */
struct checked_loss {
	const char *workload;
	enum agreement agreement;
	bool may_lose;
	uint64_t lost;
};

/* Sets `agreement`, `is_near` and `bar_decides` from what `c` has observed. */
void checked_outage_compare(struct checked_outage *c, const struct expected_outage *e,
			    const struct workload_plan *w);

/* There was no outage, but most records were not served in time. */
bool checked_outage_is_late(const struct checked_outage *c,
			    const struct workload_plan *w);

/* Did an outage of this length last from about the phase's start to its end? */
bool phase_ends_in_outage(const struct phase_finding *p, int64_t longest_ns);

struct forecast_check {
	const struct findings *findings;
	struct compose_settings settings;
	bool has_settings; /* false: those of Kafka's defaults */
	struct seen_phase *seen;
	struct forecast forecast;
	struct checked_outage *cells;      /* [phase * workloads + workload] */
	size_t count[NOT_SHOWN + 1];       /* of cells, by agreement */
	size_t count_early[NOT_SHOWN + 1]; /* the same, before the first fault */
	/* The phase of the first fault. */
	size_t first_phase;
	/* by producer */
	struct checked_loss *losses;
	size_t n_losses;
};

/* A table of all phases and workloads, and a sentence for each difference. */
void forecast_check_text(const struct forecast_check *o, struct strbuf *out);

#endif

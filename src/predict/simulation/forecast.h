/*
 * forecast.h - what a scenario will do to a cluster and its clients, phase by phase: the same plan is played in many
 * simulations, and the result is the range of their outcomes.
 *
 * For a finished run, each phase can begin with the state that was recorded and affect the nodes that were really
 * affected (struct seen_phase). Then the forecast says what the rules expect of exactly this situation.
 *
 * Owner: the caller of forecast_make(); the input is borrowed until forecast_release(). Threads: one.
 * Fails: never. The same input gives the same forecast.
 */
#ifndef PREDICT_SIMULATION_FORECAST_H
#define PREDICT_SIMULATION_FORECAST_H

#include "model/cluster/description.h"
#include "model/cluster/topology.h"
#include "model/failures/rules.h"
#include "model/plan/plan.h"

enum { FORECAST_DRAWS = 64 };

/* An action of a finished run. */
struct seen_action {
	const struct action_plan *plan;
	/* "kill", "start" or "restart": a step of `plan`, see schedule_step(). NULL: `plan` itself. */
	const char *step;
	struct ids nodes;
	/* Its request, after the start of its phase. */
	int64_t at_ns;
	/* The same for its effect on the first and on the last node, and the end of its duration. 0: unknown. */
	int64_t first_effect_ns, last_effect_ns, undone_ns;
};

struct seen_phase {
	const struct description *state; /* when it began; NULL: not recorded */
	int64_t length_ns;
	struct seen_action *actions; /* by time */
	size_t n_actions;
	/* The kind of an action on nodes that has failed; NULL: none has. */
	const char *failed;
};

struct forecast_input {
	const struct plan *plan;
	const struct topology *topology;
	const struct failover_settings *settings;
	const struct node_traits *traits; /* by node; NULL: 10 s of grace, no racks */
	const struct seen_phase *seen; /* by phase; NULL: the run has not taken place */
	int draws;                     /* 0: FORECAST_DRAWS */
	/* Called after each simulation; may be NULL. */
	void (*progress)(void *arg, size_t done, size_t all);
	void *progress_arg;
};

struct range {
	int64_t least, most;
};

/* The longest outage of one partition, or of another target of requests, in one phase for one workload. */
struct expected_outage {
	const char *workload;
	bool is_measured;     /* false: nothing can ever be said, as with acks=0 */
	bool has_claim;       /* false: or an action in this phase has no rule */
	bool is_short;        /* the phase: nothing is due in it */
	struct range ns;      /* 0: served all the time */
	double to_end;        /* share of the simulations in which it lasted to the end */
	struct range targets; /* number of partitions with an outage */
	int n_targets;
	enum rule_id why; /* RULE_NONE: no outage */
};

struct expected_phase {
	const char *name;
	/* What there is no rule for; then the other members mean nothing. NULL: there is a claim. */
	char *no_claim;
	struct range length_ns;
	double has_controller; /* at its end, as a share of the simulations */
	struct range controller_changes;
	struct range in_sync; /* at its end, of the plan's topics */
	int replicas;
	struct expected_outage *workloads; /* as the plan's */
	size_t n_workloads;
};

struct expected_records {
	const char *workload;
	/* Acknowledged ones: share of the simulations. 1 if nothing is known. */
	double may_lose, may_repeat;
	/* A phase has no claim, and no simulation has lost or repeated records. */
	bool loss_is_unknown, repeat_is_unknown;
};

struct forecast {
	struct forecast_input in;
	struct expected_phase *phases;    /* as the plan's */
	struct expected_records *records; /* as the plan's workloads */
};

void forecast_make(struct forecast *f, const struct forecast_input *in);
void forecast_release(struct forecast *f);

/* ---- forecast_claims.c ---- */

/* The last step of forecast_make(): takes back the claims that no rule supports. */
void forecast_mark_unknown(struct forecast *f);

/* Why nothing is said about the outages of this workload, in any phase. NULL: something is. */
const char *forecast_unknown_workload(const struct forecast *f,
				      const struct workload_plan *w);
/* The same about the loss of its records. */
const char *forecast_unknown_records(const struct forecast *f,
				     const struct workload_plan *w);
/* Is each controller a voter at the start, as the simulation takes it? */
bool forecast_knows_voters(const struct forecast_input *in);

/* ---- forecast_text.c ---- */

/* "served", "8-11 s", "out" */
void expected_outage_text(const struct expected_outage *o, struct strbuf *out);

/* "1 broker", "3 brokers" */
char *forecast_count(char *buf, size_t cap, size_t n, const char *noun);
#define COUNTED(n, noun) forecast_count((char[48]){0}, 48, (n), (noun))

/* Columns of the texts of predictions. */
enum { FORECAST_WIDTH = 100 };

/* A line for each thing without a rule, after an empty one. */
void forecast_unknown_text(const struct forecast *f, struct strbuf *out);

/* The forecast of a plan on one screen. */
void forecast_text(const struct forecast *f, struct strbuf *out);

#endif

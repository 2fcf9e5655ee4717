/*
 * health.h - what was wrong with an external cluster, and from when to when. It is computed from HEALTH events, so the
 * waits of a run and its verdict agree. Rules: docs/reference/watch.md.
 *
 * Owner: health_release(); zeroed is empty. Threads: one at a time. Fails: never.
 */
#ifndef MODEL_RUN_HEALTH_H
#define MODEL_RUN_HEALTH_H

#include "model/plan/plan.h"
#include "model/run/event.h"

enum symptom_weight {
	/* Clients notice it, so it has a time limit. */
	WEIGHT_OUTAGE,
	/* It is normal during a maintenance, but must be over at the end. */
	WEIGHT_DEGRADED,
	/* While it lasts, the cluster is not known to be healthy. */
	WEIGHT_DOUBT,
	WEIGHT_NOTE,
};

/* Causes come before their effects. The comments name subject and ids; without ids, 0 stands for "yes". */
/* clang-format off */
#define SYMPTOMS(X) \
	X(BOOTSTRAP, "bootstrap", OUTAGE) /* the servers */ \
	X(BROKER, "broker", OUTAGE) /* its address; the broker */ \
	X(QUORUM, "quorum", OUTAGE) \
	X(OFFLINE, "offline", OUTAGE) /* topic; partitions */ \
	X(UNWRITABLE, "unwritable", OUTAGE) /* the same, offline ones included */ \
	X(COMMITS, "commits", OUTAGE) \
	X(STOPPED, "stopped", DEGRADED) /* brokers with replicas that ran at the start, and are down */ \
	X(EMPTY_BROKER, "empty-broker", DEGRADED) /* as BROKER, of one that is in no ISR */ \
	X(LAGGING, "lagging", DEGRADED) /* brokers that an ISR lacks which is smaller than at the start */ \
	X(VOTER, "voter", DEGRADED) /* voters that do not follow */ \
	X(MISSING, "missing", DOUBT) /* brokers that are down, and may have replicas of hidden topics */ \
	X(NO_METADATA, "no-metadata", DOUBT) \
	X(DOWN, "down", NOTE) /* brokers */ \
	X(UNDER_REPLICATED, "under-replicated", NOTE) /* brokers that any ISR lacks */ \
	X(RUNNING, "running", NOTE) /* brokers */ \
	X(REMOVED, "removed", NOTE) /* brokers that are down and have no replicas */ \
	X(OLD_BOOTSTRAP, "old-bootstrap", NOTE) /* as BOOTSTRAP, if it names only such brokers */ \
	X(CANARY, "canary", NOTE) /* as UNWRITABLE, of a canary, while all other topics are judged */ \
	X(FRAGILE, "fragile", NOTE) /* a topic that cannot survive a restart */ \
	X(FRAGILE_QUORUM, "fragile-quorum", NOTE) \
	X(FRAGILE_BOOTSTRAP, "fragile-bootstrap", NOTE) /* it is the address of one broker */ \
	X(IGNORED, "ignored", NOTE) /* topic */ \
	X(GONE, "gone", NOTE) /* a topic that was there at the start */ \
	X(HIDDEN_TOPICS, "hidden-topics", NOTE) \
	X(HIDDEN_MIN_ISR, "hidden-min-isr", NOTE) /* topic */ \
	X(HIDDEN_QUORUM, "hidden-quorum", NOTE) \
	X(HIDDEN_VOTERS, "hidden-voters", NOTE) \
	X(PACE, "pace", NOTE) /* the seconds between two readings of all partitions */
/* clang-format on */

enum symptom {
#define SYMPTOM_ENUM(id, name, weight) SYMPTOM_##id,
	SYMPTOMS(SYMPTOM_ENUM)
#undef SYMPTOM_ENUM
		SYMPTOM_COUNT
};
#define SYMPTOM_BIT(id) (1U << SYMPTOM_##id)

const char *symptom_name(enum symptom s);
enum symptom_weight symptom_weight(enum symptom s);

/* One partition or node had one symptom. Each edge lies midway between two looks. */
struct episode {
	/* "": none. Both are borrowed from the health. */
	const char *subject, *error;
	int64_t from_ns, to_ns, bar_ns;
	enum symptom symptom;
	int32_t id;
	bool is_open, was_at_start;
};

/* Those of one subject that have a symptom now. */
struct symptom_row {
	char *subject;
	struct ids ids;
	/* for each id, the index of its episode */
	struct ids episodes;
	/* of health_note(); or NULL */
	char *error;
	enum symptom symptom;
};

struct health {
	/* by symptom and subject */
	struct symptom_row *rows;
	size_t n_rows;
	struct episode *episodes;
	size_t len;
	struct text_list errors;
};

/* Ignores symptoms of later versions. */
void health_apply(struct health *h, const struct event *ev);
/* Collects the result of one look, without episodes. `error` may be NULL. */
void health_note(struct health *h, enum symptom s, const char *subject, int32_t id,
		 const char *error);
void health_release(struct health *h);

/* Never NULL. */
const struct ids *health_ids(const struct health *h, enum symptom s, const char *subject);
/* Does anything have it now? */
bool health_has(const struct health *h, enum symptom s);

int64_t episode_ns(const struct episode *x, int64_t now_ns);
/* It began after the start, and is more than a note. */
bool episode_is_trouble(const struct episode *x);

/* When the last trouble ended. NEVER: there was none. INT64_MAX: it lasts. */
int64_t health_calm_since(const struct health *h);
/* When the first trouble began. INT64_MAX: there was none. */
int64_t health_troubled_since(const struct health *h);
/* When the oldest outage began that is trouble and lasts. INT64_MAX: there is none. */
int64_t health_out_since(const struct health *h);

/* Numbers of brokers. Those that restarted or were removed ran at the start. */
struct turnover {
	size_t at_start, restarted, removed, joined;
};
struct turnover health_turnover(const struct health *h);

/* ---- in a scenario ---- */

#define HEALTHY "healthy"

/* The values of its expectation `healthy`; NULL: it has none, and the health is not recorded. */
const struct params *plan_health(const struct plan *p);
int64_t health_limit_ns(const struct params *healthy);
/* How long the user's topics and groups are watched before the first phase. 0 for NULL. */
int64_t health_before_ns(const struct params *healthy);
/* Has the user said that this broker is to be removed? */
bool plan_says_leaving(const struct plan *p, int32_t broker);
bool action_is_maintenance(const struct action_plan *a);
/* Are all its actions maintenances, so that the run has nothing to revert? */
bool plan_only_watches(const struct plan *p);
/* Has it a maintenance that must be seen to change something? */
bool plan_awaits_change(const struct plan *p);
/* The group whose commits are tried. Caller frees. */
char *plan_commit_group(const struct plan *p);
/* The first topic with `canary: true`; or NULL. */
struct topic_plan *plan_canary(const struct plan *p);

#endif

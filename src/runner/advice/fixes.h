/*
 * fixes.h - the table of all fixes. A row has its conditions, its change and its cost; the files fixes_*.c have its sections.
 *
 * The searches of evidence.h find what went wrong, and describe it as a case. Of the rows that apply to a case, those of the
 * highest rank are given, all of them. So the order of rows decides only the order in which they are printed. A row does not apply
 * if the run already had its change.
 * Pure. Threads: any. Fails: never.
 */
#ifndef ADVICE_FIXES_H
#define ADVICE_FIXES_H

#include "runner/advice/evidence.h"
#include "runner/analyse/cluster/ailments.h"
#include "runner/analyse/common/observations.h"
#include "runner/analyse/programs/stall_cause.h"
#include "runner/analyse/subjects/data_entries.h"
#include "runner/analyse/workloads/group.h"

/* In brackets: what `cause` is, and the members of the case that it has beside `name`, `client` and `topic`. */
enum fix_subject {
	/* (enum reason; outage, and `state` with the smallest ISR) */
	FIX_OUTAGE,
	/* (enum timeout_id; wait) */
	FIX_WAIT,
	/* (Kafka's error) */
	FIX_ERROR,
	/* How a client behaved (enum client_symptom; `when` is as long as that lasted, or as its limit). */
	FIX_SYMPTOM,
	/* What a client has reported, or a limit on the links (seen, workload). */
	FIX_SIGNAL,
	/* A member of a group was lost (the anomaly that is counted; member). */
	FIX_MEMBER,
	/* (the anomaly that is counted; workload, when) */
	FIX_GROUP,
	/* Fewer rebalances than expected (when). */
	FIX_CALM_GROUP,
	/* (enum loss_cause; loss, state) */
	FIX_LOSS,
	/* Duplicated or reordered records (workload). */
	FIX_REPETITION,
	/* (enum skip_cause; skip) */
	FIX_SKIP,
	/* Ids whose damage no client explains (the anomaly). */
	FIX_IDS,
	/* Its program was away (watch, stall). */
	FIX_STALL,
	/* (exit) */
	FIX_EXIT,
	/* A partition without a leader (state, when). */
	FIX_LEADERLESS,
	/* A replica that is not in sync (enum node_condition). */
	FIX_REPLICA,
	/* The cluster as a whole (the search of the expectation). */
	FIX_CLUSTER,
	/* (enum symptom; ailment) */
	FIX_HEALTH,
	/* (enum entry_kind; entry) */
	FIX_DATA,
	/* (enum problem_kind; application, problem) */
	FIX_PROBLEM,
};

enum { ANY_CAUSE = INT32_MIN };

enum fix_rank {
	/* What usually helps. */
	RANK_USUAL,
	/* The run shows that it had a share. */
	RANK_SHARES,
	/* The run shows that it decided. */
	RANK_DECIDES,
	/* It is the cause of what the other rows are about. */
	RANK_PRECEDES,
};

struct fix_case {
	struct advice_search *search;
	enum fix_subject subject;
	int cause;
	/* What the sentence names; NULL: the client. */
	const char *name;
	/* NULL: there is none. `topic`: that of the client, unless it is set. */
	const struct workload_plan *client;
	const char *topic;
	size_t workload;
	/* Settings are those of its end; zeroed: the scope of the search. */
	struct span when;
	const struct window *outage;
	const struct timed_wait *wait;
	const struct partition_step *state;
	const struct observations *seen;
	const struct client_loss *member;
	const struct loss *loss;
	const struct skipped_records *skip;
	const struct watch_finding *watch;
	const struct stall_cause *stall;
	const struct exit_finding *exit;
	const struct ailment *ailment;
	const struct data_entry *entry;
	const struct application_client *application;
	const struct client_problem *problem;
};

typedef bool fix_condition(const struct fix_case *c);
typedef struct message fix_sentence(const struct fix_case *c);
/* NULL: there is none. Caller frees. */
typedef char *fix_value(const struct fix_case *c);

enum change_direction { CHANGE_TO, CHANGE_DOWN_TO, CHANGE_UP_TO };

struct fix_change {
	enum advice_scope scope;
	/* NULL: there is no change */
	const char *setting;
	enum change_direction direction;
	/* one of both */
	const char *value;
	fix_value *find_value;
	/* The default, where it is already as far as the value. */
	const char *usual;
	/* What the run had, if that is no setting of the cluster or of `config`. */
	fix_value *find_present;
};

/* NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): the tables give the first members by position */
struct fix_row {
	/* `rule` in results.json; NULL: it passes the case on */
	const char *name;
	enum fix_subject subject;
	int cause;
	enum fix_rank rank;
	/* All of the first hold, and none of the second. */
	fix_condition *when[3], *unless[3];
	/* The change in words, which get the name of the case; `say` makes those that need more. */
	bool has_words, has_cost;
	enum msg_id words, cost;
	fix_sentence *say, *say_cost;
	/* It only says where to look. */
	bool is_hint;
	/* The first that changes something counts, together with `with`. If both are made, a number can go further in words. */
	struct fix_change change, or_else, with;
	/* Set if the change stands first, and the words are its effect. For `kchaos explain`: the terms that it belongs to, with '|'
	 * between them, and when it applies. */
	const char *terms, *applies;
	/* Instead of words and change: it adds its steps by itself, or passes the case on. False: it has added none. */
	bool (*give)(const struct fix_row *row, const struct fix_case *c);
};

#define OF_NODES(name)  .scope = ADVICE_OF_NODES, .setting = name
#define OF_TOPIC(name)  .scope = ADVICE_OF_TOPIC, .setting = name
#define OF_CLIENT(name) .scope = ADVICE_OF_WORKLOAD, .setting = name

#define SAYS(id)  .has_words = true, .words = MSG_##id
#define COSTS(id) .has_cost = true, .cost = MSG_##id

/* The parts of the table, in its order. */
enum {
	OUTAGE_FIXES,
	TIMEOUT_FIXES,
	CLIENT_FIXES,
	RECORD_FIXES,
	CLUSTER_FIXES,
	APPLICATION_FIXES,
	FIX_SECTIONS
};
extern struct fix_section {
	const struct fix_row *rows;
	size_t len;
} fix_sections[FIX_SECTIONS];
#define FIX_SECTION(id, rows) REGISTER_ROW(fix_sections, id, rows, ARRAY_LEN(rows))

/* NULL after the last one. */
const struct fix_row *fix_row_at(size_t index);

/* Adds the fixes to the search. False: no row applies. */
bool advise(struct fix_case c);
bool advise_by_rank(struct fix_case c, enum fix_rank least, enum fix_rank most);
/* Of one row, without asking its conditions. */
bool fix_row_advise(const struct fix_row *row, struct fix_case c);

/* For `give`: a step of the row, without a text. It takes the change. */
struct next_step fix_row_step(const struct fix_row *row, enum advice_scope scope,
			      const char *of, struct advised_setting change);

/* ---- what several sections ask ---- */

static inline const struct findings *case_findings(const struct fix_case *c)
{
	return c->search->f;
}

/* fixes_cluster.c. The last report of a partition by then, without `partition` (-1) of any; it has no replicas if there is none. */
struct partition_step advice_partition_at(const struct findings *f, const char *topic,
					  int32_t partition, int64_t at_ns);
fix_value value_usual_replicas, value_present_replicas;
fix_sentence say_cost_of_replicas;
fix_condition if_one_replica, if_more_brokers;

/* fixes_outages.c */
fix_sentence say_throttled;

/* fixes_clients.c */
fix_condition if_cooperative, if_static, if_member_is_idle, if_racks_changed;
fix_value value_own_name;

#endif

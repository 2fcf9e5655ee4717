/*
 * action.h - the description of each action: its keys with their defaults, its effect and its
 * sentence. Scenarios, runs, the analysis, predictions and reports all take them from here.
 *
 * A description stands in the file of its action in fault/, which registers it before main().
 * Threads: const from then on. Fails: never.
 */
#ifndef MODEL_PLAN_ACTION_H
#define MODEL_PLAN_ACTION_H

#include "base/field.h"
#include "model/plan/client_change.h"
#include "model/plan/plan.h"

/* What an action does to the nodes that it is applied to. */
enum action_effect {
	ACTION_LEAVES_UP,   /* the node stays up, perhaps slower */
	ACTION_TAKES_DOWN,  /* stopped, paused, or cut off from the other nodes */
	ACTION_BRINGS_BACK, /* ends what another action did */
};

/* What the analysis of a run must know about an action beside its effect. */
enum action_trait {
	/* It is never the fault behind an outage or a loss. */
	ACTION_IS_HARMLESS = 1 << 0,
	/* It only lets time pass. */
	ACTION_WAITS = 1 << 1,
	/* The cluster waits for no timeout after it. */
	ACTION_IS_ORDERLY = 1 << 2,
	/* The node goes at once, and tells nobody. */
	ACTION_IS_SUDDEN = 1 << 3,
	ACTION_STOPS_GRACEFULLY = 1 << 4,
	ACTION_KILLS = 1 << 5,
	ACTION_STARTS = 1 << 6,
	ACTION_REVERTS_ALL = 1 << 7,
	ACTION_SLOWS = 1 << 8,
	ACTION_DAMAGES_LOGS = 1 << 9,
	/* The node loses its networks, and with them its published ports. */
	ACTION_DISCONNECTS = 1 << 10,
	/* It drops the packets between some nodes, or between nodes and clients. */
	ACTION_CUTS_LINKS = 1 << 11,
	ACTION_LOSES_RESPONSES = 1 << 12,
	ACTION_CORRUPTS_PACKETS = 1 << 13,
	/* Of the clients of a workload. */
	ACTION_STOPS_CLIENTS = 1 << 14,
	ACTION_STARTS_CLIENTS = 1 << 15,
	/* A command of the user, which can do anything. */
	ACTION_RUNS_COMMAND = 1 << 16,
	/* The node comes back by itself, with the image and the settings of the action. */
	ACTION_RESTARTS = 1 << 17,
	ACTION_CONFIGURES_TOPIC = 1 << 18,
	ACTION_KILLS_DAEMON = 1 << 19,
	/* Topics refuse writes with an error that clients do not retry. */
	ACTION_REFUSES_WRITES = 1 << 20,
	ACTION_FAILS_DATABASE = 1 << 21,
	ACTION_RESTARTS_APPLICATION = 1 << 22,
	ACTION_POISONS = 1 << 23,
	/* The consumers of its `workload` take longer for each record. */
	ACTION_SLOWS_CLIENTS = 1 << 24,
	/* Its `workload` has `members` clients afterwards. */
	ACTION_SCALES_GROUP = 1 << 25,
	/* Its `topic` has `to` partitions afterwards. */
	ACTION_ADDS_PARTITIONS = 1 << 26,
	/* Its inner actions stop the application with SIGTERM. */
	ACTION_DEPLOYS = 1 << 27,
	/* It delivers records again, while the requests pause. */
	ACTION_REPLAYS = 1 << 28,
	/* Its inner actions freeze the application's readers, and resume them. */
	ACTION_PAUSES_APPLICATION = 1 << 29,
};

struct action_type {
	const char *name;
	/* Help and manual list the actions by this number. */
	int order;
	/* Its keys. This is the only place of their defaults. */
	const struct field *fields;
	enum action_effect effect;
	/* enum action_trait */
	unsigned traits;
	/* With ACTION_STOPS_CLIENTS or ACTION_STARTS_CLIENTS: the state in which it leaves them. */
	enum client_state clients;
	/* The action that ends it when it is applied to the same node; NULL: none. */
	const char *reverted_by;
	/* What was done, with the places of model/plan/action_sentence.h. */
	struct {
		const char *en, *ru;
	} sentence;
	/* The command of `docker compose` that does the same to a node, such as "stop"; NULL: there is none. */
	const char *compose_verb;
	/* Its first step is to stop or kill the process. */
	bool stops;
	/* It is reverted at the end of its duration `for`. */
	bool lasts;
	/* It ends with the node's process, unless kchaos is the one that starts the next. */
	bool ends_with_process;
	/* Reverting it stops the process and starts it again. */
	bool revert_restarts;
	/* It is made of other actions, which are recorded, too. Not allowed in a storm. */
	bool is_chain;
	/* The key with a list of actions: "do", or "of" (with weights). NULL: none. Such an
	 * action cannot be part of another one. */
	const char *inner;
};

enum { ACTIONS_MAX = 128 };

void action_type_register(const struct action_type *type); /* see ACTION_REGISTER */
size_t action_count(void);
const struct action_type *action_type_at(size_t i);
/* NULL: none, as for a run that a later version recorded. Takes NULL. */
const struct action_type *action_type_find(const char *name);

/* An unknown action leaves its nodes up. */
enum action_effect action_effect(const char *name);
/* An unknown action has no traits. Takes NULL. */
unsigned action_traits(const char *name);
/* Each action is a fault that can harm: `kill`, `move`, a `command` of the user, an unknown one. `note`, `wait` and `start`
 * are none. Nor is a chain such as `storm`, whose steps are recorded as actions of their own. */
bool action_kind_is_fault(const char *name);
/* The same, or a chain with steps of its own choice. `deploy` makes a group rebalance before its first step. */
bool action_kind_begins_fault(const char *name);
/* Does it begin a fault, or does one of the actions that it lists? */
bool action_plans_fault(const struct action_plan *a);

/* ---- values of keys: as in the scenario, else the default ---- */

/* `config: {a.b: 1}` gives the parameter "config:a.b". */
#define ACTION_CONFIG_PREFIX "config:"

/* NULL: the key has neither a value nor a default. */
const char *action_text(const struct action_plan *a, const char *key);
/* 0: the key has neither. */
int64_t action_num(const struct action_plan *a, const char *key);
/* For a key without a default, if 0 is one of its values. */
int64_t action_num_or(const struct action_plan *a, const char *key, int64_t absent);
bool action_text_is(const struct action_plan *a, const char *key, const char *text);
/* Has the key a value other than its default? */
bool action_sets(const struct action_plan *a, const char *key);
/* The key that a parameter is from: "config" for "config:a.b". Caller frees. */
char *action_param_key(const struct param *p);
/* The name of the Kafka setting, if this parameter is one of `config`; else NULL. */
const char *action_config_key(const struct param *p);

/* ---- what the actions of a plan add; while a scenario is read, the actions so far ---- */

/* Of a consuming workload. */
int plan_most_members(const struct plan *p, const struct workload_plan *w);

#endif

/*
 * plan.h - a checked scenario as plain data.
 *
 * scenario/ makes it, and record/ writes it to the run directory and reads it. It owns its texts.
 * Selectors are kept as text, and are resolved when the action runs (selector/selector.h).
 */
#ifndef MODEL_PLAN_PLAN_H
#define MODEL_PLAN_PLAN_H

#include "base/base.h"
#include "base/ids.h"
#include "base/lang.h"
#include "base/lists.h"
#include "base/params.h"
#include "base/str.h"
#include "model/cluster/hosts.h"
#include "model/cluster/override.h"
#include "model/cluster/replacement.h"
#include "model/kafka/client_config.h"
#include "model/kafka/operation.h"
#include "model/plan/condition.h"

struct topic_plan {
	char *name;
	/* Of an existing topic both are 0 until the run has asked the cluster. */
	int partitions;
	int replication;
	/* configuration of the topic, as the user wrote it */
	struct params config;
	/* It is the user's: the run does not create, change or delete it. */
	bool existing;
	/* It only serves to measure an external cluster, so the run fits it to that cluster (health/canary.h). */
	bool is_canary;
	/* The replicas of each partition in turn, `replication` of them. Not recorded. NULL: Kafka places them. */
	int32_t *placement;
	/* Of an existing topic: for each partition, its end before the run wrote to it; and the
	 * wall-clock time of this. Not recorded. NULL: all are 0. */
	int64_t *start_offsets;
	int64_t start_wall_ms;
};

/* Are its partitions and replicas known? */
static inline bool topic_is_known(const struct topic_plan *t)
{
	return t && t->partitions > 0;
}
/* False if this is not known. */
static inline bool topic_lacks_partition(const struct topic_plan *t, int64_t partition)
{
	return topic_is_known(t) && partition >= t->partitions;
}
/* Does its `config` ask for compaction? Takes NULL. */
static inline bool topic_declares_compaction(const struct topic_plan *t)
{
	return t && strstr(params_text(&t->config, "cleanup.policy", ""), "compact");
}
/* Where the records of this run begin. */
static inline int64_t topic_start_offset(const struct topic_plan *t, int32_t partition)
{
	return t && t->start_offsets ? t->start_offsets[partition] : 0;
}

#define ACKS(X)           \
	X(NONE, "0", 0)   \
	X(LEADER, "1", 1) \
	X(ALL, "all", -1)

enum acks {
#define ACKS_ENUM(id, name, num) ACKS_##id,
	ACKS(ACKS_ENUM)
#undef ACKS_ENUM
};
const char *acks_name(enum acks a); /* "0", "1", "all" */

enum workload_kind {
	WORKLOAD_PRODUCE,
	WORKLOAD_CONSUME,
	WORKLOAD_REQUEST,
	/* only in plan.programs */
	WORKLOAD_PROGRAM,
};

/* What a program of the user does with Kafka. It decides when a run stops the program. */
enum program_role { PROGRAM_ROLE_UNKNOWN, PROGRAM_PRODUCER, PROGRAM_CONSUMER };

enum value_kind { VALUE_PAYMENT, VALUE_CLICK, VALUE_LOG, VALUE_SIZE, VALUE_FILE };

/* SPREAD_KEY: the client chooses the partition, by the key if there is one. */
enum spread { SPREAD_ROUND_ROBIN, SPREAD_KEY, SPREAD_PARTITION };

/* Who commits the offsets of a group. COMMIT_UNSEEN: no group, or its failed commits are not recorded. */
enum commit_mode { COMMIT_UNSEEN, COMMIT_AUTO, COMMIT_SYNC, COMMIT_ASYNC };

/* A property of `config` that does not act as it is written. */
struct config_warning {
	char *property;
	/* a sentence that names the property; NULL: another check has said it */
	char *text;
	/* the value that applies instead; NULL: none */
	char *effective;
	bool is_ignored;
};

/* What the ids of requests look like (request_id.h). */
enum id_form { ID_NONE, ID_TEXT, ID_UUID, ID_NUMBER };

enum stage_kind { STAGE_TOPIC, STAGE_URL, STAGE_COMMAND, STAGE_TABLE, STAGE_LOG };
enum { STAGES_MAX = 8 };

/* Decided before the first fault. A stage that passes ids on, as an outbox does, cannot be seen to lose one. */
enum stage_role { STAGE_UNDECIDED, STAGE_KEEPS, STAGE_PASSES_ON };

/* A place at which the ids of a workload's requests must arrive (request_id.h). */
struct stage_plan {
	enum stage_kind kind;
	/* the topic, the URL, the command, the table, or whose log it is */
	char *target;
	/* that has the table, or in whose container the command runs; NULL: on this machine */
	char *service;
	/* of a table; NULL: the default one of the service */
	char *database;
	/* the service or program that puts the ids there; NULL: unknown */
	char *by;
	/* the consumer group whose results it has; NULL: the scenario does not say */
	char *group;
	/* of a log: only lines with this text count; NULL: all */
	char *contains;
	/* Ids also count under their aliases (id_aliases.h). */
	bool has_aliases;
	enum stage_role role;
	/* Before the first fault it lacked earlier requests than this one, as behind a reader that begins at the end.
	 * UINT32_MAX: no id was seen there. */
	uint32_t whole_from;
	/* The longest row of accepted requests that it had then; the end is not included. */
	uint32_t seen_from, seen_until;
	/* how many stages lie between it and the one that it follows (path.h) */
	int skips;
	/* The run has found it, but `skips` or `times` are not fit for a scenario. Not recorded. */
	bool is_unsure;
	bool is_role_given;
	/* Nothing shows whether a reader writes it, or the service that takes the requests. It follows the request. */
	bool is_unplaced;
	/* Before the first fault, most ids were there in several records or rows with the same bytes. */
	bool has_identical_copies;
	/* for reports; NULL: none */
	char *name;
	/* how often each id belongs there */
	int times;
};

struct workload_plan {
	char *name;
	enum workload_kind kind;
	char *topic;          /* "": requests that need no topic */
	struct params config; /* properties of the client, as the user wrote them */
	/* the value of `client` (client_kind.h); NULL: the default */
	char *client;
	/* `started: false`: it has no client until an action starts one */
	bool starts_late;
	struct config_warning *config_warnings;
	size_t n_config_warnings;
	/* selector of the brokers that a new client connects to first; NULL: all */
	char *bootstrap;
	/* what the run has resolved it to; empty: all */
	struct ids bootstrap_nodes;

	/* produce */
	int64_t rate_mps; /* thousandths of a record per second, for the whole workload */
	/* perf: number of records, sent as fast as possible; 0: rate_mps applies */
	int64_t records;
	int begin_phase; /* perf: index of the phase in which it begins */
	/* perf: records in a row for one partition; 0: PERF_TURN_SMALL */
	int records_per_turn;
	/* perf: see workload_joined_batch_bytes() */
	bool join_batches;
	bool idempotent;
	enum acks acks;
	enum spread spread; /* how records are distributed over the partitions */
	int64_t keys;       /* SPREAD_KEY: number of distinct keys; 0: none */
	int partition;
	enum value_kind value;
	int64_t value_bytes;   /* VALUE_SIZE: size; otherwise the minimum size, 0: none */
	char *value_file;      /* VALUE_FILE: text of the template */
	int64_t late_after_ns; /* all kinds: a response that takes longer is late */
	/* topic whose records it copies, at most at `rate_mps`; NULL: it sends new records */
	char *source;
	/* A transaction is committed when one of these is reached. Both 0: no transactions. */
	int64_t commit_every_ns;
	int64_t commit_records;
	/* Transactions that are aborted on purpose: each n-th, or parts per million; 0: none. */
	int64_t abort_every;
	int64_t abort_ppm;
	/* Share of the records that have a key and no value. */
	int64_t tombstones_ppm;

	/* consume */
	char *group; /* NULL: no group, partitions are assigned manually */
	/* time for which a member works on each record before it polls again; 0: none */
	int64_t each_record_ns;
	int members; /* number of consumers that share the partitions */
	enum commit_mode commit;

	/* programs: `target` is the command, or the name of the service */
	enum program_role program_role;
	/* its working directory; not recorded */
	char *dir;
	/* It may end by itself with exit code 0. */
	bool is_finite;
	/* The keys `rerun`, `terminal` and `topics`; not recorded. */
	bool is_rerun, has_terminal;
	struct text_list own_topics;
	/* the bootstrap servers that its text names, as "host:port"; not recorded */
	struct text_list named_servers;
	/* its command, and the scripts that this names; not recorded; may be NULL */
	char *script_text;

	/* requests (`ask`); `partition` -1: to all partitions in turn */
	enum operation ask;
	/* http, command: the placeholder in the request */
	enum id_form id_form;
	int64_t every_ns;   /* interval between two requests */
	int64_t timeout_ns; /* time limit of a request */
	bool fresh;         /* a stale response counts as an error */
	/* The run adds topics and tables to `arrives`, before its first fault. */
	bool finds_path;
	/* command: one process gets all ids on its standard input; not recorded */
	bool reads_ids;
	/* The run may raise `every_ns` for a slow reader, and has done so; not recorded. */
	bool fits_rate, was_slowed;
	/* The scenario has `dead_letters`, so no other place counts as such. */
	bool names_dead_letters;
	char *target; /* http: the URL; command: the command; otherwise NULL */
	char *method; /* http: "GET", ... */
	char *body;   /* http: content of the request, record: its value; NULL: none */
	char *key;    /* record; NULL: none */
	char *status; /* http: "200-299" */
	/* http, command: text that the response must contain; NULL: none */
	char *contains;
	/* http, record: further headers */
	struct params headers;
	/* http, command: where the ids of the requests must arrive, in turn */
	struct stage_plan *arrives;
	size_t n_arrives;
	struct stage_plan *dead_letters;
	size_t n_dead_letters;
	/* with `finds_path`: the services whose tables are searched */
	struct text_list databases;
	/* http: the JSON member of the response with the id that the server has assigned; NULL: none */
	char *id_from;
	/* The wait for them ends when nothing has changed for the first time, or after the second. */
	int64_t drain_quiet_ns, drain_timeout_ns;
};

struct action_plan {
	char *kind;  /* row of the action table */
	char *label; /* `as:`; NULL: none */
	/* values of its fields; "target": the text of the selector `node` */
	struct params params;
	/* earliest start, after the start of the phase; 0: after the previous action */
	int64_t at_ns;
	int line; /* in the scenario file */
	/* of `repeat` and `storm`: the actions that they run */
	struct action_plan *inner;
	size_t n_inner;
	int64_t weight; /* in a storm: probability relative to the others; otherwise 1 */
};

struct expect_plan {
	char *kind; /* row of the expectation table */
	struct params params;
	char *text; /* as the user wrote it, on one line */
	int phase;  /* index, or -1: about the whole run */
	int line;
};

/* A group or topic of the user that the scenario names. */
struct watched_name {
	char *name;
	bool is_group;
};

/* The groups and topics of the user whose progress is read from the brokers (model/run/watched.h). */
struct watch_plan {
	bool all_groups, all_topics;
	struct watched_name *names;
	size_t n_names;
};

/* The condition that ends a phase. */
struct until_plan {
	char *kind; /* a key of condition.h; NULL: the phase lasts for_ns */
	/* "full", "present", "up"; for "written" and "served": the workload */
	char *want;
	int64_t timeout_ns;
};

/* Members that end in _ru have the Russian of the member before them; NULL: that one serves both
 * languages. Reports read such texts with the functions ..._in() below. */
struct phase_plan {
	/* by which the scenario, options and JSON refer to the phase */
	char *name;
	char *name_ru;
	/* what happens in the phase; NULL: not said */
	char *about;
	char *about_ru;
	/* It is left out if one of its actions is not possible, or has nothing to act on. */
	bool is_optional;
	/* Ctrl-C ends it, and not the run. Not recorded. */
	bool is_interruptible;
	/* It lasts until the programs of the user work again. Not recorded. */
	bool waits_for_programs;
	/* It lasts until the cluster has settled, and its times count from the end of its actions. */
	bool settles;
	int64_t for_ns;
	struct until_plan until;
	struct action_plan *actions;
	size_t n_actions;
};

/* An answer to a question: its kind (answer_kind.h), and what it is about. */
struct answer_plan {
	char *kind; /* "outage", "controller", ... */
	char *of;   /* a workload, an operation, a topic or a node; NULL: all */
};

/* A question of the user, which the written report answers. */
struct question_plan {
	char *id;     /* "5a"; NULL: its number in the list */
	char *ask;    /* text in English, or in the language of the scenario */
	char *ask_ru; /* text in Russian; NULL: as above */
	struct answer_plan *answers;
	size_t n_answers;
	/* when its answer is yes (answer_kind.h); NULL: it is not answered by yes or no */
	char *yes_if;
	struct ids phases; /* indices; empty: about the whole run */
	int line;
};

/* A known bug of the application, which is shown but fails nothing. */
struct accepted_finding {
	/* as in results.json */
	char *kind;
	/* the service or program, or the topic under which the finding is listed */
	char *service;
	/* the user's words; NULL: none */
	char *reason;
};

/* A command of the user between the start and the first request. Not recorded. */
struct setup_step {
	char *run;
	/* in whose container it runs; NULL: on this machine */
	char *service;
	int64_t timeout_ns;
};

enum node_command { NODE_STOP, NODE_KILL, NODE_START, NODE_COMMANDS };

/* A cluster that is known only by its bootstrap servers. Not recorded. */
struct external_plan {
	/* NULL: the cluster is of containers */
	char *servers;
	/* for /bin/sh; each may be NULL */
	char *commands[NODE_COMMANDS];
};

/* "stop": its key under `commands`. */
const char *node_command_name(enum node_command c);
void external_plan_release(struct external_plan *x);

struct plan {
	char *name;
	/* heading of the reports; NULL: the name */
	char *title;
	char *title_ru;
	char *about;
	char *about_ru;
	/* the question that the run answers; NULL or "": none */
	char *question;
	char *question_ru;
	char *file;      /* the scenario's path as given */
	char *file_text; /* content of the file, without passwords; NULL: unknown */
	/* path of the Compose file; a relative path was resolved from the directory of the
	 * scenario */
	char *compose;
	struct text_list more_compose; /* files that are merged over it, in this order */
	/* The keys `in_place`, `allow_outside` and `block_outside`, with the options of these names. Not recorded. */
	struct text_list in_place, allowed_outside, blocked_outside;
	bool all_services; /* images are pulled also for services that nothing needs */
	char *image;       /* image of the Kafka nodes; NULL: that of the Compose file */
	/* options of the command line that replace values of the scenario: " --compose x --image
	 * y"; or NULL */
	char *options;
	/* The values of `--set` as they were given, with secrets masked. */
	struct text_list sets;
	/* The same with their places, in order; one for each topic and each client. */
	struct overrides overrides;
	/* another cluster in the place of the Compose file's Kafka */
	struct replace_plan replace;
	struct external_plan external;
	struct client_config client; /* login of clients; never recorded */
	/* names of the properties in `client`, which are recorded; NULL: none */
	char *client_names;
	struct hosts hosts; /* none: one Docker daemon, that of the environment */
	/* values for variables of the Compose file; they override the environment */
	struct params variables;
	uint64_t seed;
	/* It tests an application, which has started at the end of that phase. Both follow from the phases. */
	bool tests_application;
	int start_phase;
	bool capture; /* the traffic between clients and brokers is observed */
	/* `delivery: at-least-once`: ids that a reader has processed again are no duplicates */
	bool allows_redelivery;
	/* `which_role`: its expectations describe the effect of the setting that a series gives to each role in turn */
	bool asks_role;
	/* before the names of its topics and groups; not recorded; NULL: none */
	char *prefix;
	/* services that are not judged, with spaces between them; NULL: none */
	char *ignored;
	struct accepted_finding *accepted;
	size_t n_accepted;
	/* Rules of the review. Not recorded, because the findings are. */
	struct text_list accepted_risks;
	struct setup_step *setup;
	size_t n_setup;
	struct topic_plan *topics;
	size_t n_topics;
	struct workload_plan *workloads;
	size_t n_workloads;
	/* Workloads that are programs or services of the user. They have no records of their own. */
	struct workload_plan *programs;
	size_t n_programs;
	struct watch_plan watch;
	struct phase_plan *phases;
	size_t n_phases;
	/* in the order of the file, those of phases and of the run */
	struct expect_plan *expects;
	size_t n_expects;
	struct question_plan *questions; /* in file order */
	size_t n_questions;
};

void plan_release(struct plan *p);

/* The user's texts in the language of a report. Never NULL; "": the scenario has none. */
const char *plan_title_in(const struct plan *p, enum lang lang); /* or its name */
const char *plan_about_in(const struct plan *p, enum lang lang);
const char *plan_question_in(const struct plan *p, enum lang lang);
const char *phase_name_in(const struct phase_plan *phase, enum lang lang);
const char *phase_about_in(const struct phase_plan *phase, enum lang lang);
const char *question_ask_in(const struct question_plan *q, enum lang lang);

const struct topic_plan *plan_topic(const struct plan *p, const char *name); /* or NULL */
/* Does the run create the topic, as the scenario declares it? */
bool plan_creates_topic(const struct plan *p, const char *name);
/* Has a workload `produce: TOPIC`? */
bool plan_writes_to(const struct plan *p, const char *topic);
/* Is it the topic of a workload with `ask: admin`? */
bool plan_topic_is_probe(const struct plan *p, const char *name);
/* or NULL */
const struct workload_plan *plan_workload(const struct plan *p, const char *name);
/* or NULL */
const struct workload_plan *plan_program(const struct plan *p, const char *name);
/* The name of the group or topic that a request workload creates: "kchaos-group-NAME". Caller
 * frees. */
char *workload_resource_name(const struct workload_plan *w);
/* The transactional id of a workload with transactions, which is also the name of its group if
 * it copies. Caller frees. */
char *workload_transactional_id(const struct plan *p, const struct workload_plan *w);
/* Does it send a number of records as fast as possible, without a schedule? */
static inline bool workload_is_perf(const struct workload_plan *w)
{
	return w->kind == WORKLOAD_PRODUCE && w->records > 0;
}
static inline bool workload_is_java(const struct workload_plan *w)
{
	return str_is(w->client, "java");
}
/* Are the ids of its requests looked up after the run? */
static inline bool workload_has_ids(const struct workload_plan *w)
{
	return w->finds_path || w->n_arrives > 0;
}

static inline bool workload_is_transactional(const struct workload_plan *w)
{
	return w->kind == WORKLOAD_PRODUCE &&
	       (w->commit_every_ns > 0 || w->commit_records > 0);
}
static inline bool workload_commits_by_hand(const struct workload_plan *w)
{
	return w->commit == COMMIT_SYNC || w->commit == COMMIT_ASYNC;
}
static inline bool workload_aborts_on_purpose(const struct workload_plan *w)
{
	return w->abort_every > 0 || w->abort_ppm > 0;
}
/* Does it abort its transaction number `n`, counted from 1 after the warm-up? */
bool workload_aborts_transaction(const struct workload_plan *w, int64_t n);
/* Where a group begins to read that has no committed offsets (auto.offset.reset). Consumers
 * without a group are told where to begin: GROUP_START_EARLIEST. */
enum group_start { GROUP_START_EARLIEST, GROUP_START_LATEST, GROUP_START_NOWHERE };
enum group_start workload_group_start(const struct workload_plan *w);
/* Takes `text` and `effective`. */
void workload_add_config_warning(struct workload_plan *w, const char *property,
				 char *text, char *effective, bool is_ignored);
/* The one that says that the property is ignored or has another value; or NULL. */
const struct config_warning *workload_config_change(const struct workload_plan *w,
						    const char *property);
/* The coordinator aborts a transaction that is open for longer than this: the value of the user,
 * or librdkafka's default. */
int64_t workload_transaction_timeout_ns(const struct workload_plan *w);
/* Does a consuming workload receive only records of committed transactions? */
bool workload_reads_committed(const struct workload_plan *w);
/* Has its group `group.protocol: consumer`, whose timeouts are settings of the brokers? */
bool workload_has_new_group_protocol(const struct workload_plan *w);
/* Are they the same, or do they read one topic in one group? What one of them receives then counts for both. */
bool workloads_read_together(const struct workload_plan *a,
			     const struct workload_plan *b);
/* INT32_MAX: the partitions of the topic are not known. Takes NULL. */
int plan_most_partitions(const struct plan *p, const struct topic_plan *t);
/* Does a workload write to the topic within transactions? */
bool plan_topic_has_transactions(const struct plan *p, const char *topic);
/* Data rate of `per_s` records per second. */
static inline double workload_mib_per_s(const struct workload_plan *w, double per_s)
{
	return per_s * (double)w->value_bytes / (1024 * 1024);
}
/* The time for which the client library delays a record to send it together with others
 * (linger.ms): the value of the user, or `otherwise`, which is the default of kchaos as text.
 * NULL: unknown, returns 0. */
int64_t workload_linger_ns(const struct workload_plan *w, const char *otherwise);
/* The operation whose availability the workload measures. */
enum operation workload_operation(const struct workload_plan *w);
/* By action_plans_fault(); `n_phases` if no phase has a fault. */
size_t plan_first_fault_phase(const struct plan *p);
/* Does the first fault come after `phase` (NO_PHASE: before the first phase)? False if the plan has none. */
bool plan_first_fault_follows(const struct plan *p, int phase);
/* The same, and nothing was started until then, so that only the load can explain an outage. After `start-client`, for
 * example, a rebalance can. */
bool plan_is_baseline(const struct plan *p, int phase);
/* Of its requests; or NULL. */
const char *plan_first_url(const struct plan *p);
/* When the phases are read: a plan tests an application if one of them lasts until `clients: started`. */
void plan_find_start(struct plan *p);
/* Is this the phase in which its application starts? */
bool plan_starts_in(const struct plan *p, int phase);
/* Is the service under `ignore`? Takes NULL. */
bool plan_ignores(const struct plan *p, const char *service);
/* An action of a phase, by its index. NULL: none; actions within other actions have higher
 * numbers. */
const struct action_plan *plan_action(const struct plan *p, int phase, int action);
/* The first one that fits, also inside `repeat` and `storm`; or NULL. */
const struct action_plan *plan_first_action(const struct plan *p,
					    bool (*fits)(const struct action_plan *a));
size_t plan_topic_index(const struct plan *p, const char *name); /* n_topics: unknown */

/* Do later phases assume that it was met? Whether an application's clients come back is a result instead. */
bool until_is_assumed(const struct until_plan *until);
bool until_is(const struct until_plan *until, enum condition c);

struct node;
/* Is this service a worker of Kafka Connect whose connectors the run follows? */
bool connect_is_watched(const struct plan *plan, const struct node *service);

#endif

/*
 * command.h - what the user can type: commands and options as rows.
 *
 * Parsing, --help and "did you mean" come from these tables and usage.h. A command's function returns the
 * exit code; it has filled `e` when it returns -1 (the kind decides the code). Only main() prints
 * errors and exits.
 */
#ifndef CLI_ARGUMENTS_COMMAND_H
#define CLI_ARGUMENTS_COMMAND_H

#include "base/err.h"
#include "base/lists.h"
#include "base/strbuf.h"

#define OPTIONS(X)                                                                                                 \
	X(HELP, "help", 'h', NULL, "show this help")                                                               \
	X(VERSION, "version", 'V', NULL,                                                                           \
	  "print the versions of kchaos and its libraries")                                                        \
	X(QUIET, "quiet", 'q', NULL, "print only the verdict")                                                     \
	X(VERBOSE, "verbose", 'v', NULL,                                                                           \
	  "print more progress messages; twice: all of them")                                                      \
	X(JSON, "json", 0, NULL, "print the result as JSON")                                                       \
	X(KEEP, "keep", 0, NULL, "keep the cluster running after the run")                                         \
	X(RM, "rm", 0, NULL,                                                                                       \
	  "stay until Ctrl-C or the end of piped input, then remove the cluster")                                  \
	X(STRICT, "strict", 0, NULL,                                                                               \
	  "inconclusive if a limit is within a value's error bar")                                                 \
	X(COMPLETE, "complete", 0, NULL, "inconclusive if any part was not checked")                               \
	X(RETRY, "retry", 0, "N", "repeat a run that noise spoilt, at most N times")                               \
	X(OUT, "out", 'o', "PATH", "where the results are written")                                                \
	X(SET, "set", 0, "NAME=VALUE",                                                                             \
	  "change a Kafka setting, a variable or the image")                                                       \
	X(VARY, "vary", 0, "NAME=A,B", "run with each of these values, and compare")                               \
	X(REPEAT, "repeat", 0, "N", "run N times, and show the spread")                                            \
	X(JOBS, "jobs", 0, "N", "make N runs at once")                                                             \
	X(SHARD, "shard", 0, "K/N", "make only the K-th of N parts")                                               \
	X(FRESH, "fresh-clusters", 0, NULL, "start a new cluster for each run")                                    \
	X(TRY_FIXES, "try-fixes", 0, "TIME",                                                                       \
	  "after a FAIL, try fixes for at most this time")                                                         \
	X(SHRINK, "shrink", 0, "TIME",                                                                             \
	  "shrink a failure for at most this time (default 15m)")                                                  \
	X(SEED, "seed", 0, "N", "seed of random choices, instead of the scenario's")                               \
	X(PROJECT, "project", 'p', "NAME", "Compose project name of the cluster")                                  \
	X(HOSTS, "hosts", 0, "FILE", "hosts file: the machines that run the nodes")                                \
	X(COMPOSE, "compose", 0, "FILE", "Compose file to use; several are merged")                                \
	X(PROFILE, "profile", 0, "NAME", "Compose profiles to activate, with commas")                              \
	X(IMAGE, "image", 0, "REF", "Kafka image instead of the Compose file's")                                   \
	X(CLIENT_CONFIG, "client-config", 0, "F",                                                                  \
	  "client.properties with the cluster's credentials")                                                      \
	X(URL, "url", 0, "URL", "send requests to this URL of the application")                                    \
	X(TOPIC, "topic", 0, "NAME",                                                                               \
	  "instead of requests: write records into this topic")                                                    \
	X(SEND, "send", 0, "COMMAND", "send the ids with your own command")                                        \
	X(RATE, "rate", 0, "N/s", "default: 10/s, or less for a slow reader")                                      \
	X(REHEARSE, "rehearse", 0, NULL, "stop before the first fault")                                            \
	X(SETUP, "setup", 0, "COMMAND",                                                                            \
	  "run before the first request; also SERVICE:COMMAND")                                                    \
	X(METHOD, "method", 0, "M", "HTTP method (default GET, or POST with a body)")                              \
	X(HEADER, "header", 0, "TEXT", "'Name: value' for each request or record")                                 \
	X(KEY, "key", 0, "TEXT",                                                                                   \
	  "key of each record; {key} becomes one of five numbers")                                                 \
	X(BODY, "body", 0, "TEXT",                                                                                 \
	  "content to send, or @FILE; {id} becomes a unique id")                                                   \
	X(ARRIVES, "arrives", 0, "PLACE",                                                                          \
	  "where ids must arrive: topic:NAME, log:SERVICE, a URL, command:TEXT or SERVICE:TEXT")                   \
	X(PROGRAM, "program", 0, "COMMAND",                                                                        \
	  "run this program or script of yours on this machine")                                                   \
	X(CREATE_TOPIC, "create-topic", 0, "NAMES",                                                                \
	  "topics to create for your programs, with commas")                                                       \
	X(RECORDS, "records", 0, "N", "number of records of the load test")                                        \
	X(STEP, "step", 0, NULL,                                                                                   \
	  "wait for Enter after each step, and show the address of the Kafka UI")                                  \
	X(DATABASE, "database", 0, "NAMES",                                                                        \
	  "services that fail, with commas (default: databases)")                                                  \
	X(EXACTLY_ONCE, "exactly-once", 0, NULL,                                                                   \
	  "fail also if a topic gets a record twice")                                                              \
	X(IN_ORDER, "in-order", 0, NULL,                                                                           \
	  "fail if one key changes its order, also without {key}")                                                 \
	X(INVARIANT, "invariant", 0, "CMD",                                                                        \
	  "must hold when all work is done; also SERVICE:CMD")                                                     \
	X(DEAD_LETTERS, "dead-letters", 0, "P",                                                                    \
	  "where ids may end instead, written as for --arrives")                                                   \
	X(ID_FROM, "id-from", 0, "MEMBER",                                                                         \
	  "also follow this id of the JSON response; . is all")                                                    \
	X(SLOW_FAULTS, "slow-faults", 0, NULL,                                                                     \
	  "add a rolling restart, long outages and more")                                                          \
	X(TRY_BOOTSTRAP, "try-bootstrap", 0, NULL,                                                                 \
	  "add a start while its first broker is down")                                                            \
	X(SKIP, "skip", 0, "FAULTS",                                                                               \
	  "with commas: refused-writes, database, sessions, restart, deployment, second-instance, replay, poison") \
	X(DATA, "data", 0, "MODE", "your folders and volumes: copy, empty or in-place")                            \
	X(IN_PLACE, "in-place", 0, "PATH", "do not copy this path or volume")                                      \
	X(ALLOW_OUTSIDE, "allow-outside", 0, "H",                                                                  \
	  "hosts that may get test traffic, with commas")                                                          \
	X(BLOCK_OUTSIDE, "block-outside", 0, "H",                                                                  \
	  "hosts that it works without, with commas")                                                              \
	X(YES, "yes", 'y', NULL, "allow the hosts that kchaos cannot block")                                       \
	X(ADOPT, "adopt", 0, "PROJECT",                                                                            \
	  "attach to the existing cluster of this Compose project")                                                \
	X(CLUSTER, "cluster", 0, "FILE",                                                                           \
	  "run on the external cluster of this file, without Docker")                                              \
	X(ALLOW_FAULTS, "allow-faults", 0, "ID",                                                                   \
	  "stop and start nodes of the external cluster that has this id")                                         \
	X(ALLOW_DEGRADED, "allow-degraded", 0, NULL,                                                               \
	  "do so although a node is down or a replica is out of sync")                                             \
	X(RESTARTS, "restarts", 0, "N",                                                                            \
	  "wait until N brokers, or all, have restarted or are replaced")                                          \
	X(LEAVING, "leaving", 0, "IDS", "brokers that are to be removed, with commas")                             \
	X(CALM, "calm", 0, "TIME",                                                                                 \
	  "end after TIME without trouble (default 2s; with --restarts 30s)")                                      \
	X(BEFORE, "before", 0, "TIME", "time to learn what is busy (default 20s)")                                 \
	X(FOR, "for", 0, "TIME",                                                                                   \
	  "measure for this time, or until the command ends if that is later")                                     \
	X(MAX_OUTAGE, "max-outage", 0, "TIME",                                                                     \
	  "fail if anything is unavailable for longer (default 10s)")                                              \
	X(CAPTURE, "capture", 0, NULL,                                                                             \
	  "observe all clients of the brokers by a passive capture")                                               \
	X(NO_CPU_PRIORITY, "no-cpu-priority", 0, NULL,                                                             \
	  "give the containers no precedence over other programs")                                                 \
	X(PHASE, "phase", 0, "N",                                                                                  \
	  "show the state at the start of phase N (number or name), or at the 'end'")                              \
	X(FORMAT, "format", 0, "F",                                                                                \
	  "format of the report; default: by the extension of -o, or text")                                        \
	X(LANG, "lang", 0, "L", "language of the report: en or ru")                                                \
	X(TEMPLATE, "template", 0, "T",                                                                            \
	  "minority, majority, controller, load, single, homework, ci, pytest, junit, kubernetes or systemd")      \
	X(SCENARIO, "scenario", 0, "FILE", "your own scenario, for the jobs")                                      \
	X(NODES, "nodes", 0, "N", "KRaft nodes instead of the Compose file's Kafka")                               \
	X(KAFKA, "kafka", 0, "SERVICES",                                                                           \
	  "the Kafka to test, with commas; others just run")                                                       \
	X(CONTROLLERS, "controllers", 0, "C",                                                                      \
	  "controllers: combined with brokers, or dedicated nodes")                                                \
	X(REGRESSION, "fail-on-regression", 0, NULL, "exit with 1 if a value is worse")                            \
	X(TOLERANCE, "tolerance", 0, "PERCENT",                                                                    \
	  "allowed difference of single runs (default 100%)")                                                      \
	X(TAIL, "tail", 'n', "N", "number of lines (default 100)")                                                 \
	X(FROM, "from", 0, "TIME", "start: +12.5, or 07:35:48 in UTC")                                             \
	X(TO, "to", 0, "TIME", "end")                                                                              \
	X(ALL, "all", 0, NULL, "show repeated lines")                                                              \
	X(UTC, "utc", 0, NULL, "show UTC times")                                                                   \
	X(VOLUMES, "keep-volumes", 0, NULL, "keep the volumes of the cluster")                                     \
	X(FORCE, "force", 0, NULL, "proceed although a run is active on the cluster")                              \
	X(STOP, "stop", 0, "NODES",                                                                                \
	  "nodes that stop or fail first: names or ids, with commas")                                              \
	X(THEN, "then", 0, "NODES",                                                                                \
	  "nodes that stop or fail afterwards, one after the other")                                               \
	X(WAIT, "wait", 0, "TIME",                                                                                 \
	  "ask again until the answer is safe, for at most TIME: 90s, 10m")                                        \
	X(IGNORE, "ignore", 0, "NAMES", "what is not to be judged, with commas")                                   \
	X(ORDER, "order", 0, NULL, "print a rolling restart's order, in batches")                                  \
	X(REASSIGNMENT, "reassignment", 0, "FILE",                                                                 \
	  "write the plan of the fix for kafka-reassign-partitions")                                               \
	X(VOTERS, "voters", 0, "IDS",                                                                              \
	  "for saved output that lacks them: ids with commas, or 'separate'")                                      \
	X(MIN_ISR, "min-isr", 0, "N",                                                                              \
	  "for saved output that lacks it: the brokers' min.insync.replicas")                                      \
	X(RUN, "run", 0, NULL, "try the failures on real clusters, in -o PATH")                                    \
	X(FAULTS, "faults", 0, "NAMES",                                                                            \
	  "only these failures, by their names in the table, with commas")

enum option {
#define OPTION_ENUM(id, name, letter, arg, help) OPTION_##id,
	OPTIONS(OPTION_ENUM)
#undef OPTION_ENUM
		OPTION_COUNT
};

struct option_row {
	const char *name; /* first member: str_nearest() walks these */
	char letter;      /* 0: none */
	const char *arg;  /* what it takes; NULL: nothing */
	const char *help;
};
extern const struct option_row cli_options[OPTION_COUNT];

/* "-o, --out PATH". Caller frees. */
char *cli_option_usage(size_t option);

struct plan;
struct shared_cluster;

struct cli {
	const struct command *command;
	int count[OPTION_COUNT];         /* how often given */
	const char *value[OPTION_COUNT]; /* of those that take one */
	const char *const *args;         /* what is not an option */
	size_t n_args;
	/* the last ones of them, which follow "--" */
	size_t n_after_dashes;
	/* each value of --arrives, --header, --program, --setup, --set and --vary */
	struct text_list arrives, dead_letters, invariants, headers, programs, setup,
		sets, varied;
	/* `value` of a list that was given in several parts */
	char *joined[OPTION_COUNT];
	struct text_list in_place;     /* the values of --in-place */
	struct text_list more_compose; /* the values of --compose after the first */
	/* see cli_takes_keys(): names without "--", and their values; "true" if none is given */
	struct text_list keys, key_values;
	/* The scenario as a command has just written it; another kchaos may have replaced its file. NULL: it is read. */
	const char *scenario_text;
	bool ends_at_timeout, verifies_if_interrupted; /* as in struct run_opts */
	bool is_in_series;                             /* it is one run of several */
	/* of the series; NULL: the run has a cluster of its own */
	struct shared_cluster *shared;
	/* what makes the name of its project unique; NULL: a new one is drawn */
	const char *project_suffix;
	/* Gets the plan as a run has left it; NULL: nobody. */
	void (*after_run)(void *arg, const struct plan *plan, const char *dir);
	void *after_run_arg;
};

/* In the order of the help, whose first screen has only the main commands. */
enum command_group {
	COMMANDS_MAIN,
	COMMANDS_EXPERIMENTS,
	COMMANDS_RESULTS,
	COMMANDS_PREDICTIONS,
	COMMANDS_CLUSTER,
	COMMANDS_REFERENCE,
	COMMAND_GROUPS
};

struct command {
	const char *name;    /* first member: str_nearest() walks these */
	const char *args;    /* "SCENARIO" */
	const char *summary; /* one line */
	size_t min_args, max_args;
	int (*run)(const struct cli *cli, struct err *e);
	enum command_group group;
	const char *details; /* sentences for its own help; or NULL */
};

extern struct command commands[]; /* ends with a NULL name */

/* NULL: there is none of this name. */
const struct command *cli_find_command(const char *name);

/* Reads argv into `cli`; -1: usage error. Borrowed from argv, which is reordered. */
int cli_parse(struct cli *cli, int argc, char **argv, struct err *e);
void cli_release(struct cli *cli); /* also after an error */

/* Notes an option. If it was given before, lists are joined, and other values refused. */
int cli_add_option(struct cli *cli, size_t option, const char *value, struct err *e);

/* Does the command take the option? NULL: kchaos without a command. */
bool cli_allows(const struct command *c, size_t option);

/* Are other long options the keys of an action, as in `do stop kafka1 --for 10s`? */
bool cli_takes_keys(const struct command *c);

/* Adds the items of an option whose value is a list with commas. */
void cli_split_list(const struct cli *cli, enum option option, struct text_list *out);

/* --strict and --complete, for verdicts_make(). */
unsigned cli_rigour(const struct cli *cli);

/* The value of --seed; *seed stays without it. */
int cli_apply_seed(const struct cli *cli, uint64_t *seed, struct err *e);

/* Writes the text to stdout and releases it. */
void cli_print(struct strbuf *text);

/* "kchaos: error: TEXT [K101]"; nothing, if all was told already (`msg` is empty). */
void cli_print_error(const struct err *e);

/* Writes help for one command, or for all when NULL. */
void cli_help(FILE *out, const struct command *command);
/* Writes one screen: the main commands, and where the rest is. */
void cli_help_briefly(FILE *out);
/* After an error of arguments: prints what the missing one may be, if that is a list. True: the user has asked for no more,
 * so the error needs no message. */
bool cli_help_missing_argument(const struct cli *cli);

int command_run(const struct cli *cli, struct err *e);
int command_hunt(const struct cli *cli, struct err *e);
int command_validate(const struct cli *cli, struct err *e);
int command_report(const struct cli *cli, struct err *e);
int command_history(const struct cli *cli, struct err *e);
int command_analyse(const struct cli *cli, struct err *e);
int command_compare(const struct cli *cli, struct err *e);
int command_runs(const struct cli *cli, struct err *e);
int command_show(const struct cli *cli, struct err *e);
int command_up(const struct cli *cli, struct err *e);
int command_do(const struct cli *cli, struct err *e);
int command_down(const struct cli *cli, struct err *e);
int command_status(const struct cli *cli, struct err *e);
int command_describe(const struct cli *cli, struct err *e);
int command_logs(const struct cli *cli, struct err *e);
int command_explain(const struct cli *cli, struct err *e);
int command_schema(const struct cli *cli, struct err *e);
int command_init(const struct cli *cli, struct err *e);
int command_doctor(const struct cli *cli, struct err *e);
int command_completion(const struct cli *cli, struct err *e);
int command_manual(const struct cli *cli, struct err *e);
int command_heal(const struct cli *cli, struct err *e);

#endif

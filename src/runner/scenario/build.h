/*
 * build.h - what the readers of a scenario's parts share while the plan is being built.
 *
 * Every reader says all it finds wrong and goes on with what is usable, so that one mistake does not
 * hide the next. Private to scenario/.
 * Owner: scenario_parse(). Threads: one. Fails: errors go to the diags.
 */
#ifndef SCENARIO_BUILD_H
#define SCENARIO_BUILD_H

#include "base/lists.h"
#include "base/yaml/fields.h"
#include "runner/fault/action.h"
#include "runner/scenario/scenario.h"

/* Files with more are refused. */
enum { MAX_TOPICS = 100, MAX_WORKLOADS = 100, MAX_PHASES = 200, MAX_ITEMS = 200 };

enum { KAFKA_TOPIC_MAX = 249 };

struct build {
	struct plan *plan;
	struct diags *diags;
	const struct scenario_source *src;
	char *dir;               /* of the scenario: relative paths start here */
	struct text_list labels; /* `as:` so far */
	bool has_unread_topics;
	bool has_unread_workload; /* what it would measure is not known */
};

extern const struct field scenario_fields[];
extern const struct field cluster_fields[];
extern const struct field needs_fields[], node_command_fields[];
extern const struct field hosts_fields[];
extern const struct field host_fields[];
extern const struct field topic_fields[];
extern const struct field produce_fields[];
extern const struct field consume_fields[];
extern const struct field request_fields[];
extern const struct field stage_fields[];
extern const struct field program_fields[];
extern const struct field watch_fields[];
extern const struct field value_fields[];
extern const struct field transactional_fields[];
extern const struct field phase_fields[];
extern const struct field until_fields[];
extern const struct field random_fault_fields[];
extern const struct field question_fields[];
extern const struct field prose_fields[];

/* The values of `network`, as HOST_NETWORKS has them. */
#define HOST_NETWORK_CHOICES "auto|overlay|host"

/*
 * Checks a mapping and takes its values, defaults included, as params. `map` may be NULL or a null:
 * all defaults. `bounds` ends with name NULL, or is NULL. Returns false when something was wrong.
 */
bool read_fields(struct build *b, const struct ynode *map, const struct field *rows,
		 const struct bound *bounds, const char *what, struct params *out);

/* The same for a shorthand: `value` fills the field called `name`. */
bool read_shorthand(struct build *b, const struct ynode *value, const struct field *rows,
		    const struct bound *bounds, const char *name, struct params *out);

/* "a|b": exactly one of these keys, or at least one. `at` is pointed at. */
bool read_one_of(struct build *b, const struct ynode *map, const struct ynode *at,
		 const char *names, const char *what);
bool read_some_of(struct build *b, const struct ynode *map, const struct ynode *at,
		  const char *names, const char *what);

/* A mapping of texts to texts, verbatim. */
void scenario_read_text_map(struct build *b, const struct ynode *map, const char *what,
			    struct params *out);
/* config.c: the same for Kafka's properties; "30s" of one that counts milliseconds becomes "30000". */
void read_kafka_config(struct build *b, const struct ynode *map, const char *what,
		       struct params *out);

/* Letters, digits, '.', '_' and '-', at most `max` of them, beginning with no '.' or '-'. */
bool scenario_check_name(struct build *b, const struct ynode *at, const char *name,
			 const char *what, size_t max);

/* "(did you mean 'x'?)" with a space in front, or "". `rows`: structs that begin with a name. */
const char *did_you_mean(const char *text, const void *rows, size_t n, size_t stride,
			 struct strbuf *scratch);

/* Reports an unknown action or expectation (`what`), with the one that is meant or else with all of them. */
void report_unknown_kind(struct build *b, enum code code, const struct ynode *key,
			 const char *what, const struct text_list *known);

/* Reports a list with more than `max` items. */
bool read_count(struct build *b, const struct ynode *list, size_t max, const char *what);

/* "{a: 1, b: [x, y]}": a value as it would be written on one line. */
void flow_text(const struct ynode *n, struct strbuf *out);

/* "- stop: minority": the only key of a list's item, and its value; a bare word has no value. */
struct keyed_item {
	const struct ynode *key;
	const struct ynode *value; /* NULL: none */
};
bool scenario_read_item(struct build *b, const struct ynode *n, const char *what,
			const char *example, struct keyed_item *out);

/* hosts.c: `map` is `cluster` or a hosts file; `hosts` in it may be the path of one. */
void scenario_read_hosts(struct build *b, const struct ynode *map, const struct params *p,
			 struct hosts *out);

/* client.c: `cluster: client:`, a mapping of properties or the path of a file. */
void read_client(struct build *b, const struct ynode *cluster);

/* names.c: odd spaces around keys, then around values and within the names of phases, are not meant. Keys come before secrets
 * are hidden by them, values after variables are replaced. */
void names_trim_keys(struct yaml_doc *doc, struct ynode *n);
void names_mend(struct ynode *root);
/* Texts that reports show must not contain control characters of terminals. */
bool names_check_shown(struct build *b, const struct ynode *at, const char *what);

/* needs.c: `cluster: needs:`; the second function checks it against the cluster. */
void read_needs(struct build *b, const struct ynode *map);
bool scenario_check_needs(const struct scenario *s, const struct topology *t,
			  struct diags *d);

/* prefix.c: renames topics and groups by `prefix`, before anything else is read. */
void prefix_apply(struct yaml_doc *doc);

/* Variables of files that are read on their own. */
const char *scenario_environment(void *arg, const char *name);

void read_topics(struct build *b, const struct ynode *map);
void read_workloads(struct build *b, const struct ynode *map);
/* After the phases were read: does an action start each client that has `started: false`? */
void check_late_workloads(struct build *b, const struct ynode *workloads);
/* workload_requests.c: `map` has the key `ask`. */
void read_request_workload(struct build *b, const struct ynode *map, const char *what,
			   struct workload_plan *w);
/* workload_ids.c: `headers` and `arrives`, after the other keys of a request to an application. */
void read_request_ids(struct build *b, const struct ynode *map, const struct params *p,
		      struct workload_plan *w);
/* programs.c: a workload with `program` or `service`; the second function checks it against the cluster. */
void read_program_workload(struct build *b, const struct yentry *e, const char *what);
void check_program_services(const struct scenario *s, const struct topology *t,
			    struct diags *d);
/* Points out a program whose source names a topic that kchaos writes to. */
void remark_shared_topics(struct build *b, const struct ynode *workloads);
/* Makes `kill-client` of a service the action `kill` of its container, and so on. */
void action_aim_at_service(const struct plan *plan, struct action_plan *a);
/* `watch`, after the workloads. */
void read_watch(struct build *b, const struct ynode *root);
/* A group or topic of the user, or "all", is named: the run watches it, and refuses a name that does not appear. */
void scenario_watch_name(struct build *b, const struct ynode *at, const char *name,
			 bool is_group);
void watch_names_of_action(struct plan *plan, const struct action_row *row,
			   const struct action_plan *a);
/* workload_perf.c: `records` of a workload that writes, and what only the whole file can tell of it. */
void read_perf_workload(struct build *b, const struct ynode *map, const struct params *p,
			struct workload_plan *w);
void check_perf_workloads(struct build *b, const struct ynode *workloads,
			  const struct ynode *phases);
/* workload_value.c: `value` of a workload that writes. */
void read_workload_value(struct build *b, const struct ynode *map, const struct params *p,
			 struct workload_plan *w);
/* workload_transactions.c: `transactional` and `from`, and the checks that need all workloads. */
void read_transactional(struct build *b, const struct ynode *map,
			struct workload_plan *w);
void read_source(struct build *b, const struct ynode *map, const struct params *p,
		 struct workload_plan *w);
void check_transactions(struct build *b, const struct ynode *workloads);
/* workload_java.c: what does not go with `client: java`. */
void read_java_workload(struct build *b, const struct ynode *map,
			struct workload_plan *w);
/* workload_bootstrap.c: `bootstrap`; the second function checks it against the cluster. */
void read_bootstrap(struct build *b, const struct ynode *map, const struct params *p,
		    struct workload_plan *w);
void check_bootstraps(const struct scenario *s, const struct topology *t,
		      struct diags *d);
/* workload_config.c: what follows from `config`, when all other keys have been read. */
void apply_workload_config(struct workload_plan *w);
/* What only the whole list of workloads can tell. */
void check_request_workloads(struct build *b, const struct ynode *workloads);
/* Reports a topic that the plan does not have. */
void check_plan_topic(struct build *b, const struct ynode *at, const char *topic);
void read_phases(struct build *b, const struct ynode *list);
void read_actions(struct build *b, const struct ynode *list, struct phase_plan *ph);
/* action_parts.c: what only some actions have. */
void read_special(struct build *b, const struct keyed_item *it,
		  const struct action_row *row, struct action_plan *a);

/* An item of a storm: `{kill: random 1, weight: 3}` is the action without its weight. */
struct random_fault {
	int64_t weight;
	struct ynode rest; /* the item without it; its nodes are the tree's */
};
const struct ynode *read_random_fault(
	struct build *b, const struct ynode *item,
	struct random_fault *out); /* NULL: the mistake was reported */
void random_fault_release(struct random_fault *s);

/* The entry of a list's item that is its action: `{weight: 3, kill: random 1}`; NULL: none. */
const struct yentry *action_entry(const struct ynode *item);

/* `until: {isr: full, timeout: 60s}`; left as it is when something is wrong. Of an action, it cannot be
 * `written`. */
void read_until(struct build *b, const struct ynode *map, struct until_plan *u,
		bool is_phase);
/* Checks the condition among the keys of `until` or `wait`. */
enum condition read_condition(struct build *b, const struct ynode *map,
			      const struct params *p);
void check_written(struct build *b, const struct ynode *at, const char *name);
/* `phase` -1: about the whole run. */
void read_expects(struct build *b, const struct ynode *list, int phase);
/* prose.c */
enum { PROSE_ANY_LENGTH = 0 };
/* Reads a value of type FIELD_PROSE, of 1 to `max` characters. Without one, `out_text` is NULL;
 * `out_russian` is set only if it has `ru`. */
void prose_read(struct build *b, const struct ynode *at, const char *what, size_t max,
		char **out_text, char **out_russian);
/* The part of such a value that serves a language, or NULL. */
const struct ynode *prose_node(const struct ynode *at, enum lang lang);

/* questions.c; the workloads and phases they name have been read. */
void read_questions(struct build *b, const struct ynode *list);

/* Every selector of an action, `value` being what stands behind its name: parsed, and checked against
 * the cluster when `t` is not NULL, against the labels when `labels` is not. */
void check_selectors(struct diags *d, const struct action_row *row,
		     const struct ynode *value, const struct topology *t,
		     const struct plan *plan, const struct text_list *labels);
/* The same for a value that is no action's. */
void check_selector_value(struct diags *d, const struct field *row,
			  const struct ynode *value, const struct topology *t,
			  const struct plan *plan);

/* external.c: `bootstrap` and `commands`, and what such a cluster cannot do. */
void read_external_cluster(struct build *b, const struct ynode *cluster,
			   const struct params *p);
void check_external_action(struct build *b, const struct ynode *at,
			   const struct ynode *map, const struct action_plan *a);
extern const struct field accept_fields[];
void read_accepted(struct build *b, const struct ynode *list);
void check_health_keys(struct build *b, const struct ynode *root);
extern const struct field setup_fields[];
void read_setup(struct build *b, const struct ynode *list);
void check_external_workloads(struct build *b, const struct ynode *root);
/* Before variables are replaced. */
void check_node_variables(const struct ynode *root, struct diags *d);

#endif

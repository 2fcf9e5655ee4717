/*
 * scenario.h - a scenario file -> a checked plan, or everything that is wrong with it.
 *
 * Two stages. scenario_load() needs the file only; scenario_check() needs the nodes that the
 * Compose file names (selectors, replication factors), and can point into the file because the
 * scenario keeps its tree. Both report all they find; nothing is printed.
 * Owner: the caller; scenario_release() in any case. Not to be moved while the tree is needed:
 * take the plan out (scenario_take_plan) to keep it.
 * Threads: one. Fails: -1 with errors in the diags.
 */
#ifndef SCENARIO_SCENARIO_H
#define SCENARIO_SCENARIO_H

#include "base/err.h"
#include "base/field.h"
#include "base/lists.h"
#include "base/rng.h"
#include "base/yaml/interpolate.h"
#include "base/yaml/tree.h"
#include "model/cluster/topology.h"
#include "model/plan/plan.h"

/* The name under which diagnostics show the values of that option. */
#define SETS_SOURCE "--set"

struct scenario {
	struct plan plan; /* complete only after a load without errors */
	struct yaml_doc doc;
	struct yaml_doc overlay;       /* see scenario_source; `doc` has its nodes */
	struct yaml_doc other_cluster; /* likewise */
	struct source sets;            /* one on each line, masked */
	bool has_unread_topics, has_cluster_errors;
	bool seed_given; /* else plan.seed is fresh */
};

/* Reads the file, replaces ${NAME:-default} from the environment, checks that the files it names
 * exist. */
int scenario_load(struct scenario *s, const char *path, struct diags *d);

/* The same for a cluster that is there already: its Compose file need not be. */
int scenario_load_adopted(struct scenario *s, const char *path, struct diags *d);

struct scenario_source {
	const char *path; /* for diagnostics; relative paths start from its folder */
	const char *text;
	size_t len;
	yaml_lookup_fn *lookup; /* variables; NULL: none is set */
	void *lookup_arg;
	bool trust_files; /* do not look whether the Compose file exists */
	bool is_adopted;  /* the cluster is there: nor here */
	/* path of a Compose file instead of the scenario's; or NULL */
	const char *compose;
	/* YAML that is merged over the file, for options of the command line; or NULL */
	const char *overlay;
	/* the values of `--set`; or NULL */
	const struct text_list *sets;
	/* a file whose `cluster`, with `bootstrap`, replaces that of the scenario; or NULL */
	const char *cluster;
	/* for a scenario without a `prefix` on that cluster; or NULL */
	const char *cluster_prefix;
};
/* As scenario_load(), with the variables of the environment. Without a `text` it reads the file. */
int scenario_load_source(struct scenario *s, struct scenario_source src, struct diags *d);
/* The same for a text, with the variables of `lookup`. */
int scenario_parse(struct scenario *s, const struct scenario_source *src,
		   struct diags *d);

/*
 * Reads one action, "stop: {node: kafka1}", as the only one of a new phase, and checks it against the cluster. `s` has
 * nothing but the topics of that cluster.
 */
int scenario_parse_action(struct scenario *s, const char *text, const struct topology *t,
			  struct diags *d);

void scenario_release(struct scenario *s);

/* Second stage, with the cluster's nodes. It sets the defaults that depend on them. Returns -1 when it added errors. */
int scenario_check(struct scenario *s, const struct topology *t, struct diags *d);

/* Its step that sets `settle` and `wait_for_programs` of the phases that do not give them. */
void scenario_default_waits(struct scenario *s, const struct topology *t);

/* The part of it that also works after errors of the first stage. */
void scenario_check_selectors(const struct scenario *s, const struct topology *t,
			      struct diags *d);

/* A part of it: can the Java client of the brokers' image run the workloads that ask for it? */
void scenario_check_java(const struct scenario *s, const struct topology *t,
			 struct diags *d);

/* Reports the config_warnings of the plan's workloads, each at its property. */
void scenario_report_config_warnings(const struct scenario *s, struct diags *d);

/* After the clients have reviewed their properties: refuses a value of `--set` that would have no effect. */
int scenario_check_overrides(const struct plan *p, const char *image /* or NULL */,
			     struct err *e);

/* Calls `fn` with the `image` of each action that has one. */
typedef void scenario_image_fn(const void *arg, const struct ynode *image,
			       struct diags *d);
void scenario_check_images(const struct scenario *s, scenario_image_fn *fn,
			   const void *arg, struct diags *d);

/* Are the hosts of URLs services of the cluster, or known to this machine? May ask a name server. */
int scenario_check_urls(const struct scenario *s, const struct topology *t,
			struct diags *d);

/* For a source with another Compose file, after the check: what does not fit between that cluster `t` and the one the
 * scenario was written for, `own` (NULL: it is not there); and when anything was wrong, what the cluster has. */
void scenario_check_other(const struct scenario *s, const struct topology *own,
			  const struct topology *t, struct diags *d);

/*
 * A hosts file (model/cluster/hosts.h) on its own: `kchaos run --hosts FILE`. `out` is overwritten; the caller
 * releases it, also after a failure.
 */
int hosts_load(struct hosts *out, const char *path, struct diags *d);

/* Adds the distance of an external cluster to those limits of the workloads that the file does not set. */
void scenario_allow_distance(struct scenario *s, const struct topology *t);

/* Only the tree, with its variables and secrets as they are written. `text` NULL: reads the file. The caller calls yaml_release(). */
int scenario_read_tree(struct yaml_doc *doc, const char *path, const char *text,
		       struct diags *d);

/* Reads only `which_role` of a file. NULL: it has none, or one that scenario_load() refuses. Caller frees. */
char *scenario_role_setting(const char *path);

/* Reads only `cluster.client` of a file. */
int scenario_load_client(const char *path, struct client_config *out, struct err *e);

/* Moves the plan out; the caller releases it. */
void scenario_take_plan(struct scenario *s, struct plan *out);

/*
 * Where is the scenario called `name`? The path as given, ./scenarios/NAME[.yaml], then the
 * installed ones. NULL: err says where it looked and what is near. Caller frees.
 */
char *scenario_find(const char *name, struct err *e);
/* The names that it finds in these folders, sorted, each once. The caller releases them. */
struct text_list scenario_names(void);

/*
 * The same for a Compose file: the path as given, ./compose/NAME[.yaml], then the installed ones; of a folder the
 * file that `docker compose` would take. Caller frees.
 */
char *compose_find(const char *name, struct err *e);

/* The file that `docker compose` would take in this folder. Caller frees; NULL: none. */
char *compose_find_in_folder(const char *folder);

/* The tables the file is read by: for the schema and the reference. */
struct scenario_table {
	const char *name; /* "topics.NAME" */
	const char *help;
	const struct field *fields;
};
extern const struct scenario_table scenario_tables[]; /* ends with name NULL */

#endif

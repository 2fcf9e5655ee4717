/*
 * path.h - the path of a request: the stages under `arrives`, as a tree whose root is the request.
 *
 * A hop leads from a stage to one that follows it.
 *
 * Invariants, on which application/analyse/ids/id_fates.c relies:
 * - A stage has one parent, with a lower index. One pass in the order of the indexes meets each parent first.
 * - No stage follows a log.
 * - An id stops at most once on a branch. The stages behind that hop have not lost it.
 * - An id is lost at a stage only if the application has drained, and that stage and all before it could be read. Else its
 *   fate is unknown.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef MODEL_PLAN_PATH_H
#define MODEL_PLAN_PATH_H

#include "model/plan/plan.h"

enum { FROM_REQUEST = -1 };

/* The index of the stage that it follows, which is a lower one; or FROM_REQUEST. */
int stage_parent(const struct workload_plan *w, size_t stage);
/* The nearest topic before it; FROM_REQUEST: there is none, so that no reader is involved. */
int stage_source(const struct workload_plan *w, size_t stage);
/* A log behind it does not count, because it cannot show that duplicates are removed. */
bool stage_is_last(const struct workload_plan *w, size_t stage);
enum stage_place { STAGE_ON_THE_WAY = 1, STAGE_LAST = 2 };
/* Where the topic is a stage of ids: enum stage_place; 0: nowhere. */
unsigned topic_stage_places(const struct plan *plan, const char *topic);
bool stage_has_log(const struct workload_plan *w, size_t stage);
/* Is this service or program known to have the ids before they are at that stage? */
bool path_passes_before(const struct workload_plan *w, int stage, const char *origin);
bool path_has_aliases(const struct workload_plan *w);
/* A table that another stage follows, or that is written beside the first topic. */
bool stage_may_be_outbox(const struct workload_plan *w, size_t stage);

bool path_has_branches(const struct workload_plan *w);
/* NULL: it has none. */
const char *path_first_topic(const struct workload_plan *w);
/* Does a stage have the results of a reader? Without a topic, a URL or a command may. */
bool path_has_reader(const struct workload_plan *w);
bool plan_follows_ids_in(const struct plan *p, const char *topic);
bool plan_finds_paths(const struct plan *p);
bool plan_searches_logs(const struct plan *p);
/* Does at-least-once delivery allow an id twice in it? Only where that repeats no effect. */
bool stage_may_repeat(const struct plan *p, const struct stage_plan *s);
/* Is a table of this service, or with NULL of any, a stage, or searched for one? */
bool plan_has_table_in(const struct plan *p, const char *service);

/* "topic", "url", ...: its key in a scenario. */
const char *stage_kind_name(enum stage_kind kind);
/* "topic orders", "command". Caller frees. */
char *stage_text(const struct stage_plan *s);
/* The name under which a place beside the path is recorded: that of its topic, or else stage_text(). Caller frees. */
char *stage_beside_name(const struct stage_plan *s);
/* By enum stage_role, as in a scenario; NULL ends them. */
extern const char *const stage_role_names[];
/* "api → table outbox (passes on) → topic orders ×2 → billing → table invoices (keeps)". Caller frees. */
char *path_text(const struct workload_plan *w);

struct stage_plan stage_plan_copy(const struct stage_plan *s);
void stage_plan_release(struct stage_plan *s);

/* By its name: an audit table, a log, an outbox or dead letters. A correct reader may add a row for each delivery. */
bool table_only_keeps_trail(const char *name);
/* The host of the URL of its requests, which may be a service; NULL: it has none. Caller frees. */
char *workload_entry_host(const struct workload_plan *w);
bool plan_replays(const struct plan *p);

/* About the longest that its phases and the wait for ids can take. */
int64_t plan_longest_ns(const struct plan *p);

/* Are roles decided at the end of this phase? -1 stands for the warm-up. */
bool plan_decides_roles_after(const struct plan *p, int phase);

/* May it end the service, whose statistics then begin anew? */
bool phase_may_restart(const struct phase_plan *ph, const char *service);

#endif

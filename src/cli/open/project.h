/*
 * project.h - which running cluster the user means, and its undo journal.
 * Owner: what is returned is the caller's. Threads: main.
 */
#ifndef CLI_OPEN_PROJECT_H
#define CLI_OPEN_PROJECT_H

#include "cli/arguments/command.h"
#include "runner/fault/heal.h"
#include "runner/fault/journal.h"

/* `given`, or when NULL the only project of ours on the engine (those of --hosts); an error that lists them when
 * there are none or several. Caller frees. */
char *only_project(const struct cli *cli /* or NULL */, const char *given, struct err *e);

/* The same for what is removed or healed: without a name, only what this user started on this machine is meant. */
char *choose_own_project(const struct cli *cli, struct err *e);

/* 1: kchaos has started this project, and something of it is left; 0: not. */
int project_is_ours(const struct cli *cli, const char *project, struct err *e);

/* -1 unless kchaos has started it, and each of its nodes still has a container. */
int check_own_and_whole(const struct cli *cli, const char *project, struct err *e);

/* -1 when a run has the project's lock. One that is just ending is waited for. */
int check_no_run(const struct cli *cli, const char *project, struct err *e);

/* -1 when a run is under way on the project, or a watchdog is cleaning it up, for any owner; with the owner, and
 * "'kchaos VERB PROJECT --force' ...". One that is just ending is waited for. With --force it is not looked at. */
int check_unused(const struct cli *cli, const char *project, const char *verb,
		 struct err *e);

/* Attached to look at: hosts that do not answer are left out. NULL: none answers, or no node is there. */
struct cluster *attach_to_see(const struct cli *cli, const char *project, struct err *e);

typedef int inspect_fn(const struct cli *cli, struct cluster *c, void *arg,
		       struct err *e);

/* Calls `fn` with the cluster of the project given as argument or by --project, else of only_project(). Hosts
 * that do not answer are an error only afterwards. */
int inspect_project(const struct cli *cli, inspect_fn *fn, void *arg, struct err *e);

struct journal *project_journal(const char *engine_id, const char *project,
				struct err *e);

/* The same, but waits for up to three minutes while another process has it. */
struct journal *project_await_journal(const char *engine_id, const char *project,
				      struct err *e);

bool has_journal(const char *engine_id, const char *project);

/* Attaches to what is left of the project (*out; NULL: no engine answers) and opens its journal. NULL: there
 * is none, or an error. */
struct journal *attach_with_journal(const struct cli *cli, const char *project,
				    struct cluster **out, struct err *e);

/* Engines that a run has ended, and that do not answer, are started (by the project's hosts and its journal): which
 * nodes there are is known only then. To be called before the project is attached to; what does not work is
 * reported, and healing will find them again. */
void project_start_engines(const struct cli *cli /* or NULL */, const char *project,
			   heal_fn *on_step, void *arg);

/* The project was removed: nothing is left that its journal could undo, so the file goes. */
void forget_journal(const char *engine_id, const char *project);

#endif

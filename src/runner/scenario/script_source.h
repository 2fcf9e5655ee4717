/*
 * script_source.h - what the text of a program's command, and of the scripts that it names, says about Kafka.
 *
 * These are guesses. They prepare a run, and no verdict rests on them.
 * Owner: the caller. Threads: any. Fails: never; what cannot be read says nothing.
 */
#ifndef SCENARIO_SCRIPT_SOURCE_H
#define SCENARIO_SCRIPT_SOURCE_H

#include "base/err.h"
#include "model/plan/plan.h"

struct script_source {
	/* the name of the first script, without its folder; NULL: the command names none */
	char *file;
	/* the command, and all its scripts */
	char *text;
	enum program_role role;
	struct text_list topics;
	bool creates_topics;
	/* its bootstrap servers, as "host:port"; empty if it reads $KCHAOS_BOOTSTRAP, or runs elsewhere */
	struct text_list servers;
	/* If it has none: the ports of this machine that it names for an unknown use. */
	struct ids other_ports;
	/* of the environment, from which it reads its brokers */
	struct text_list variables;
};

void script_source_read(struct script_source *out, const char *command, const char *dir);
/* Fails for "python3 FILE" and the like, if this folder has no such file. */
int script_check_present(const char *command, struct err *e);
/* May a workload have this name of a file? Takes NULL. */
bool script_names_workload(const char *file);
/* Adds what the text of a command's scripts says. */
void script_source_scan(struct script_source *out, const char *command, const char *text);
void script_source_release(struct script_source *s);

#endif

/*
 * program_status.h - a program of the user as the live display shows it.
 *
 * Plain data.
 */
#ifndef MODEL_RUN_PROGRAM_STATUS_H
#define MODEL_RUN_PROGRAM_STATUS_H

#include "base/base.h"

enum program_activity {
	PROGRAM_IS_RUNNING,
	PROGRAM_IS_PAUSED,
	/* by kchaos */
	PROGRAM_IS_STOPPED,
	/* by itself, as `finite` allows */
	PROGRAM_HAS_FINISHED,
	PROGRAM_HAS_EXITED,
};

struct program_status {
	const char *name;
	enum program_activity activity;
	int exit_code;
	/* the name of the last error that it printed since its start; "": none */
	char error[64];
	int64_t error_ns;
};

#endif

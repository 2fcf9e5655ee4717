/* kept_run.h - the runs of tests/data/runs, in scratch folders. */
#ifndef TESTS_KEPT_RUN_H
#define TESTS_KEPT_RUN_H

#include "runner/report/loaded_run.h"

/* Into a new folder, which it returns. The folder in the archive may have another name. */
char *kept_unpack(const char *archive);
void kept_open(struct loaded_run *run, const char *name);

#endif

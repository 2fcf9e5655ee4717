/* vacant_dir.h - where a new run may be recorded. */
#ifndef RECORD_VACANT_DIR_H
#define RECORD_VACANT_DIR_H

#include "base/err.h"

/* Fails unless `dir` is missing or an empty folder. Creates nothing. */
int record_check_vacant(const char *dir, struct err *e);

#endif

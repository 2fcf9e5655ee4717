/* body_file.h - the content of a request or record, from a file. Threads: any. */
#ifndef SCENARIO_BODY_FILE_H
#define SCENARIO_BODY_FILE_H

#include "base/err.h"

/* Without a byte order mark and the line break at its end, which editors add. Caller frees; NULL on failure. */
char *body_file_read(const char *path, struct err *e);

#endif

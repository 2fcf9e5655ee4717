#include "runner/record/vacant_dir.h"

#include "base/file.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>

int record_check_vacant(const char *dir, struct err *e)
{
	struct dirent **entries = NULL;
	int n = scandir(dir, &entries, NULL, NULL), cause = errno;

	for (int i = 0; i < n; i++)
		free(entries[i]);
	free(entries);
	if (n < 0 ? cause == ENOENT : n <= 2) /* "." and ".." */
		return 0;
	if (n < 0 && !file_exists(dir))
		return err_set(e, CODE_OUTPUT_TAKEN,
			       "cannot create run directory '%s': %s", dir,
			       ERRNO_TEXT(cause));
	return err_set(e, CODE_OUTPUT_TAKEN,
		       "run directory '%s' exists and is not an empty folder", dir);
}

#include "base/shipped.h"

#include "base/file.h"

struct shipped_script shipped_script_find(const char *name)
{
	char *path = path_join(file_exists(name) ? "" : KCHAOS_DATADIR, name);
	bool exists = file_exists(path);
	struct shipped_script s;

	(void)snprintf(s.text, sizeof(s.text), "'%s'%s", exists ? path : name,
		       exists ? "" : " of kchaos's sources");
	free(path);
	return s;
}

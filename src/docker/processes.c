#include "docker/processes.h"

#include "base/mem.h"
#include "base/str.h"
#include "docker/call.h"

bool container_runs_shell(struct engine *en, const char *id)
{
	struct err ignored = {0};
	const json_t *first;
	const char *command;
	json_t *top = NULL;
	bool is = false;

	(void)call_get(en, "/containers/", id, "/top", NULL, &top, &ignored);
	first = json_array_get(js_at(top, "Processes"), 0);
	command = json_array_size(first) ? json_string_value(json_array_get(
						   first, json_array_size(first) - 1))
					 : NULL;
	if (command) {
		char *program = xstrndup(command, strcspn(command, " "));

		/* The ps of busybox begins with the name of the script: "{run} bash run". */
		is = str_ends(program, "sh") || *program == '{';
		free(program);
	}
	json_decref(top);
	return is;
}

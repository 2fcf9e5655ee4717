#include "runner/fault/saved_command.h"

#include "base/crc32c.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/yaml/secret_scan.h"

#include <inttypes.h>

#define AS_WRITTEN "# kchaos: expands to "

static char *saved_command_format(const char *command, const char *written)
{
	return xasprintf(AS_WRITTEN "%08" PRIx32 "\n%s",
			 crc32c(0, command, strlen(command)), written);
}

char *saved_command_new(const char *command)
{
	char *written = secret_unexpanded(command), *saved;

	if (strcmp(written, command) == 0)
		return written;
	saved = saved_command_format(command, written);
	free(written);
	return saved;
}

static const char *saved_command_variable(void *arg UNUSED, const char *name)
{
	return environment_get(name);
}

char *saved_command_expand(const char *saved, struct err *e)
{
	struct secret_scan scan = {.lookup = saved_command_variable};
	const char *written = strchr(saved, '\n');
	char *command, *again;

	if (!written || !str_starts(saved, AS_WRITTEN)) {
		secret_add_typed(saved, saved);
		return xstrdup(saved);
	}
	secret_add_text(written);
	command = secret_scan_text(&scan, ++written);
	again = saved_command_format(command ? command : "", written);
	if (command && strcmp(again, saved) == 0) {
		secret_add_typed(command, written);
	} else {
		free(command);
		command = NULL;
		err_set(e, CODE_COMMAND_FAILED,
			"cannot run '%.200s': its variables had other values when it was saved; set them as they were, or run it yourself",
			written);
	}
	free(again);
	return command;
}

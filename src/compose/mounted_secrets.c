#include "compose/mounted_secrets.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/secret_find.h"
#include "base/str.h"
#include "base/word_list.h"
#include "compose/service_files.h"

#include <sys/stat.h>

/* Of the .json and .xml files in a folder, which may as well be data. */
enum { DATA_BYTES_MAX = 256 * 1024 };

static bool file_is_dotenv(const char *path)
{
	return str_starts(path_last(path), ".env") || str_ends(path, ".env");
}

bool file_is_configuration(const char *path)
{
	const char *dot = strrchr(path_last(path), '.');

	return file_is_dotenv(path) ||
	       (dot &&
		word_list_has("cfg cnf conf config ini json properties toml xml yaml yml",
			      dot + 1));
}

/* Its text is the value, as with Compose's `secrets`. */
static bool file_is_one_secret(const char *path, const char *text)
{
	const char *rest = text + strcspn(text, " \t\r\n");

	return str_starts(path, "/run/secrets/") ||
	       (name_is_of_credential(path_last(path)) && !rest[strspn(rest, "\r\n")]);
}

/* A .env counts as an `env_file`. Other files also name groups, topics and levels, which the analysis reads in logs. */
static void mounted_file_add_secrets(const char *source, const char *target)
{
	struct strbuf content = STRBUF_INIT;
	struct err unread = {0};
	const char *text;

	(void)file_read(source, SERVICE_FILE_MAX, &content, &unread);
	text = strbuf_text(&content);
	if (file_is_dotenv(target))
		secret_add_parts(text);
	else if (file_is_configuration(target))
		secret_add_text(text);
	else if (file_is_one_secret(target, text))
		secret_add_setting("secret", text);
	else
		secret_add_source_code(text);
	strbuf_release(&content);
}

/* A folder may be the whole project, with its runs and the checksums of its libraries. */
static bool mounted_file_may_have_secrets(const struct mount_map *m, const char *path)
{
	return strcmp(path, m->target) == 0 || str_starts(path, "/run/secrets/") ||
	       (file_is_configuration(path) && !strstr(path, "/runs/") &&
		!name_has_word(path_last(path), "lock"));
}

static bool mounted_file_fits(const char *source, off_t *data_bytes)
{
	struct stat st;

	if (!str_ends(source, ".json") && !str_ends(source, ".xml"))
		return true;
	if (stat(source, &st) != 0 || *data_bytes + st.st_size > DATA_BYTES_MAX)
		return false;
	*data_bytes += st.st_size;
	return true;
}

void service_add_mounted_secrets(const struct service *s)
{
	for (size_t i = 0; i < s->spec.n_mounts; i++) {
		const struct mount_map *m = &s->spec.mounts[i];
		struct text_list paths = {0};
		off_t data_bytes = 0;

		/* Some files of /proc block their reader. */
		if (m->kind != MOUNT_BIND || !m->source || path_below(m->source, "/proc"))
			continue;
		mount_own_files_list(m, &paths);
		for (size_t k = 0; k < paths.len; k++) {
			const char *path = paths.items[k];
			const char *rest = path_below(path, m->target);
			char *source;

			if (!rest || !mounted_file_may_have_secrets(m, path))
				continue;
			source = xasprintf("%s%s", m->source, rest);
			if (mounted_file_fits(source, &data_bytes))
				mounted_file_add_secrets(source, path);
			free(source);
		}
		text_list_release(&paths);
	}
}

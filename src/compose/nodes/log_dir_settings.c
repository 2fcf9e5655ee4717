#include "compose/nodes/log_dir_settings.h"

#include "base/mem.h"
#include "compose/nodes/settings.h"
#include "compose/service_files.h"

#include <string.h>

const char *const log_dir_keys[LOG_DIR_KEYS] = {"log.dirs", "log.dir",
						"metadata.log.dir"};

const char *const image_log_dirs[IMAGE_LOG_DIRS] = {
	"/tmp/kafka-logs",          /* Kafka's own */
	"/tmp/kraft-combined-logs", /* apache/kafka without any setting */
	"/var/lib/kafka/data",      /* Confluent */
	"/bitnami/kafka/data",
};

void log_dirs_release(struct log_dirs *l)
{
	text_list_release(&l->logs);
	free(l->metadata);
	l->metadata = NULL;
}

const char *log_dirs_metadata(const struct log_dirs *l)
{
	return l->metadata || !l->logs.len ? l->metadata : l->logs.items[0];
}

void log_dirs_all(const struct log_dirs *l, struct text_list *out)
{
	for (size_t i = 0; i < l->logs.len; i++)
		text_list_add_once(out, l->logs.items[i]);
	text_list_add_once(out, l->metadata);
}

/* "/a" of " /a/, /b". NULL: it is relative, or the root. Caller frees. */
static char *first_path(const char *list)
{
	size_t len;

	list += strspn(list, " ");
	len = strcspn(list, ",");
	while (len > 0 && (list[len - 1] == '/' || list[len - 1] == ' '))
		len--;
	return len > 0 && *list == '/' ? xstrndup(list, len) : NULL;
}

void log_dirs_add_paths(struct text_list *out, const char *list)
{
	while (*list) {
		char *path = first_path(list);

		text_list_add_once(out, path);
		free(path);
		list += strcspn(list, ",");
		list += *list == ',';
	}
}

void log_dirs_apply(struct log_dirs *l, const struct pair_list *settings)
{
	const char *logs = pair_list_get(settings, "log.dirs");
	const char *metadata = pair_list_get(settings, "metadata.log.dir");

	if (!logs)
		logs = pair_list_get(settings, "log.dir");
	if (logs) {
		text_list_release(&l->logs);
		log_dirs_add_paths(&l->logs, logs);
	}
	if (metadata) {
		free(l->metadata);
		l->metadata = first_path(metadata);
	}
}

bool log_dirs_of_service(const struct service *s, struct log_dirs *out)
{
	const struct kafka_setting *roles;
	struct pair_list found = {0};
	struct settings all = {0};
	bool has_variables;

	settings_read(s, &all, NULL);
	for (size_t i = 0; i < ARRAY_LEN(log_dir_keys); i++) {
		const char *value = settings_get(&all, log_dir_keys[i], NULL);

		if (value)
			pair_list_set(&found, log_dir_keys[i], value);
	}
	log_dirs_apply(out, &found);
	roles = settings_find(&all, "process.roles");
	has_variables = roles && roles->form != SETTING_PROPERTY;
	pair_list_release(&found);
	settings_release(&all);
	return has_variables;
}

void log_dirs_expected(const struct service *s, struct text_list *out)
{
	struct log_dirs l = {0};

	(void)log_dirs_of_service(s, &l);
	log_dirs_all(&l, out);
	for (size_t i = 0; !l.logs.len && i < ARRAY_LEN(image_log_dirs); i++)
		text_list_add_once(out, image_log_dirs[i]);
	log_dirs_release(&l);
}

/* A properties file means the same in every image, and apache/kafka drops its defaults at the first variable. */
bool log_dirs_pin(const struct log_dirs *l, const struct service *s,
		  struct pair_list *settings)
{
	struct strbuf list = STRBUF_INIT;
	struct log_dirs own = {0};
	bool is_new = false;

	if (log_dirs_of_service(s, &own)) {
		is_new = !own.logs.len && !pair_list_get(settings, "log.dirs");
		for (size_t i = 0; i < l->logs.len; i++)
			strbuf_addf(&list, "%s%s", i ? "," : "", l->logs.items[i]);
		pair_list_set(settings, "log.dirs", strbuf_text(&list));
		if (l->metadata)
			pair_list_set(settings, "metadata.log.dir", l->metadata);
	}
	log_dirs_release(&own);
	strbuf_release(&list);
	return is_new;
}

bool service_keeps_logs_in_tmpfs(const struct service *s)
{
	struct text_list dirs = {0};
	bool keeps = false;

	log_dirs_expected(s, &dirs);
	for (size_t i = 0; i < dirs.len; i++) {
		const struct mount_map *m = mounts_find(s->spec.mounts, s->spec.n_mounts,
							dirs.items[i]);

		keeps |= m && m->kind == MOUNT_TMPFS;
	}
	text_list_release(&dirs);
	return keeps;
}

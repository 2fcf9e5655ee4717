#include "compose/nodes/data_store.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/word_list.h"
#include "compose/service_files.h"
#include "model/cluster/store.h"

/* Applications mount these for their own purposes. */
static const char common_folders[] =
	"/ /bitnami /data /home /opt /tmp /usr /usr/share /var /var/lib /var/opt";

/* Files by which a folder is known whatever its service is called. */
static const char *const store_files[] = {
	"PG_VERSION",           "ibdata1",       "WiredTiger", "meta.properties",
	"data/meta.properties", "appendonlydir", "dump.rdb",   ".minio.sys"};

/* These fit only the data that they were written with. */
static const char *const side_folders[] = {"tablespace", "tblspc",  "pg_wal",
					   "/wal",       "archive", "binlog"};

static const char *const data_options[] = {"--datadir", "--dbpath",       "--data-dir",
					   "--dir",     "data_directory", "-D"};

void data_store_variable(const char *key, const char *value, struct text_list *out)
{
	if (word_list_has("REDIS_VERSION VALKEY_VERSION", key))
		text_list_add(out, "/data");
	if (!word_list_has(
		    "PGDATA POSTGRES_INITDB_WALDIR POSTGRESQL_DATA_DIR ZOO_DATA_DIR ZOO_DATA_LOG_DIR ETCD_DATA_DIR KAFKA_LOG_DIRS KAFKA_CFG_LOG_DIRS",
		    key))
		return;
	while (value && *value == '/') {
		size_t n = strcspn(value, ",");

		text_list_take(out, xstrndup(value, n));
		value += n + strspn(value + n, ", ");
	}
}

/* An image that the project builds is known by the name of its service. */
static const struct store *data_store_of(const struct service *s)
{
	const char *name = s->has_build || !s->spec.image ? s->name : s->spec.image;

	return name ? store_of_image(name) : NULL;
}

static void data_store_read_command(const struct service *s, struct text_list *out)
{
	struct strbuf line = STRBUF_INIT;

	for (size_t i = 0; i < s->spec.cmd.len; i++)
		strbuf_addf(&line, "%s ", s->spec.cmd.items[i]);
	for (size_t i = 0; i < ARRAY_LEN(data_options); i++) {
		const char *at = strstr(strbuf_text(&line), data_options[i]);

		if (!at)
			continue;
		at += strlen(data_options[i]);
		at += strspn(at, "= '\"");
		if (*at == '/')
			text_list_take(out, xstrndup(at, strcspn(at, " '\";")));
	}
	strbuf_release(&line);
}

/* Returns whether the service has the image of a data store. */
static bool data_store_add_usual(const struct service *s, const char *target,
				 struct text_list *out)
{
	const struct store *own = data_store_of(s), *d;

	for (size_t i = 0; (d = store_at(i)); i++)
		for (const char *const *f = d->folders; *f; f++)
			if (d == own || (!word_list_has(common_folders, *f) &&
					 !word_list_has(common_folders, target)))
				text_list_add(out, *f);
	return own != NULL;
}

static void data_store_find_files(const char *source, const char *target,
				  struct text_list *out)
{
	for (size_t i = 0; i < ARRAY_LEN(store_files); i++) {
		char *path = path_join(source, store_files[i]),
		     *inside = path_join(target, store_files[i]);

		/* Else a project with a broker in ./data would count as data itself. */
		if (file_exists(path) &&
		    (!strchr(store_files[i], '/') || strstr(target, "kafka")))
			text_list_take(out, path_dir(inside));
		FREE_TEXTS(path, inside);
	}
}

void data_store_folders(const struct service *s, const struct text_list *known,
			const struct mount_map *m, struct text_list *out)
{
	char *target = path_trimmed(m->target);
	struct text_list all = {0};

	text_list_copy(&all, known);
	for (size_t i = 0; i < s->n_env; i++)
		data_store_variable(s->env[i].key, s->env[i].value, &all);
	if (data_store_add_usual(s, target, &all)) {
		data_store_read_command(s, &all);
		for (size_t i = 0; i < ARRAY_LEN(side_folders); i++)
			if (strstr(target, side_folders[i]))
				text_list_add(&all, target);
	}
	if (m->kind == MOUNT_BIND)
		data_store_find_files(m->source, target, &all);
	for (size_t i = 0; i < all.len; i++) {
		char *folder = path_trimmed(all.items[i]);

		text_list_add_once(out, path_below(target, folder)
						? ""
						: path_below(folder, target));
		free(folder);
	}
	text_list_release(&all);
	free(target);
}

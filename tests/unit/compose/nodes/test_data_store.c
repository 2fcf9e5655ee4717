/* Which mounts of a service hold the data of a store. */
#include "base/mem.h"
#include "compose/nodes/data_store.h"
#include "compose_kit.h"
#include "unit.h"

static const struct {
	const char *service, *target;
	const char *folder; /* NULL: no data */
} mounts[] = {
	{"image: 'postgres:15'", "/var/lib/postgresql/data", ""},
	{"image: 'postgres:15'", "/var/lib/postgresql/data/", ""},
	{"image: 'postgres:15'", "/var/lib/postgresql", "/data"},
	{"image: 'postgres:15'", "/mnt/tablespace1", ""},
	{"image: 'postgres:15'", "/docker-entrypoint-initdb.d", NULL},
	{"image: 'postgres:15'", "/backups", NULL},
	{"image: 'postgres:15', environment: {PGDATA: /srv/pg}", "/srv", "/pg"},
	{"image: acme/db", "/var/lib/mysql", ""},
	{"image: mysql, command: --datadir=/db", "/db", ""},
	{"image: mysql", "/etc/mysql/conf.d", NULL},
	{"image: bitnami/mongodb", "/bitnami", "/mongodb/data"},
	{"image: 'redis:7'", "/data", ""},
	{"image: acme/cache, environment: {REDIS_VERSION: 8}", "/data", ""},
	{"image: acme/app", "/data", NULL},
	{"image: acme/app, command: serve --dir /app", "/app", NULL},
	{"image: acme/app", "/tmp", NULL},
	{"image: acme/redis-worker", "/data", NULL},
	{"image: confluentinc/cp-kafka-connect", "/data/archive", NULL},
};

SUITE(.setup = compose_kit_open, .teardown = compose_kit_close);

LOOP_TEST(data_is_told_from_sources_settings_and_results, ARRAY_LEN(mounts))
{
	char *text = xasprintf("services:\n" COMPOSE_NODE
			       "  it: {%s, volumes: ['./x:%s']}\n",
			       mounts[_i].service, mounts[_i].target);
	const struct service *s = compose_service(compose_kit_load(text, NULL), "it");
	struct text_list folders = {0};

	data_store_folders(s, &(struct text_list){0}, &s->spec.mounts[0], &folders);
	ck_assert_pstr_eq(folders.len ? folders.items[0] : NULL, mounts[_i].folder);
	text_list_release(&folders);
	free(text);
}

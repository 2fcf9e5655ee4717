#include "model/cluster/store.h"
#include "unit.h"

static const char *const databases[] = {"postgres:17",
					"docker.io/bitnami/postgresql@sha256:00",
					"timescale/timescaledb-ha:pg16",
					"percona/percona-server",
					"mongodb/mongodb-community-server:8.0-ubi8",
					"mongodb/mongodb-atlas-local",
					"localhost:5000/mariadb"};

LOOP_TEST(a_database_is_known_by_its_image, ARRAY_LEN(databases))
{
	const struct store *s = store_of_image(databases[_i]);

	ck_assert(s && s->use == STORE_IS_DATABASE && s->script && s->folders[0]);
}

TEST(its_tools_are_no_stores)
{
	ck_assert_ptr_null(store_of_image("mongo-express"));
	ck_assert_ptr_null(store_of_image("postgres/exporter"));
}

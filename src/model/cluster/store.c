#include "model/cluster/store.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/word_list.h"

extern const struct asset asset_postgres_sh, asset_mysql_sh, asset_mongo_sh,
	asset_mongo_js, asset_redis_sh, asset_redis_lua;

/* Of several rows that fit an address, the first counts: "KAFKA_SINK_DB_HOST" is a database. */
static const struct store store_rows[] = {
	{"PostgreSQL", STORE_IS_DATABASE, 5432,
	 .images = "postgres postgresql postgis timescaledb timescaledb-ha pgvector",
	 .words = "postgres postgresql postgis timescaledb pgvector pg pghost pgsql",
	 .folders = {"/var/lib/postgresql/data", "/var/lib/pgsql/data",
		     "/bitnami/postgresql/data", "/home/postgres/pgdata"},
	 .clients = "psql", .script = &asset_postgres_sh, .can_refuse = true,
	 .refusal_persists = true, .may_be_bypassed = true},
	{"MySQL or MariaDB", STORE_IS_DATABASE, 3306,
	 .images = "mysql mysql-server mariadb percona percona-server",
	 .words = "mysql mariadb percona",
	 .folders = {"/var/lib/mysql", "/bitnami/mysql/data", "/bitnami/mariadb/data"},
	 .clients = "mariadb mysql", .script = &asset_mysql_sh, .can_refuse = true},
	{"MongoDB", STORE_IS_DATABASE, 27017,
	 .images =
		 "mongo mongodb mongodb-community-server mongodb-enterprise-server mongodb-atlas-local percona-server-mongodb",
	 .words = "mongo mongodb",
	 .folders = {"/data/db", "/data/configdb", "/bitnami/mongodb/data"},
	 .clients = "mongosh mongo", .script = &asset_mongo_sh,
	 .program = &asset_mongo_js},
	{"Redis", STORE_IS_SEARCHED, 6379,
	 .images = "redis redis-stack redis-stack-server valkey",
	 .words = "redis rediss valkey",
	 .folders = {"/data", "/bitnami/redis/data", "/bitnami/valkey/data"},
	 .clients = "redis-cli valkey-cli", .script = &asset_redis_sh,
	 .program = &asset_redis_lua},
	{"KeyDB or Dragonfly", STORE_HAS_RESULTS, .images = "keydb dragonfly",
	 .folders = {"/data"}},
	{"SQL Server", STORE_HAS_RESULTS, 1433, .images = "mssql/server azure-sql-edge",
	 .words = "sqlserver mssql",
	 .folders = {"/var/opt/mssql/data", "/var/opt/mssql/log"}},
	{"Oracle", STORE_HAS_RESULTS, 1521, .images = "oracle-xe oracle-free",
	 .words = "oracle", .folders = {"/opt/oracle/oradata"}},
	{"Cassandra", STORE_HAS_RESULTS, 9042, .images = "cassandra scylla",
	 .words = "cassandra scylla",
	 .folders = {"/var/lib/cassandra", "/var/lib/scylla", "/bitnami/cassandra/data"}},
	{"ClickHouse", STORE_HAS_RESULTS, 8123, .images = "clickhouse clickhouse-server",
	 .words = "clickhouse",
	 .folders = {"/var/lib/clickhouse", "/bitnami/clickhouse/data"}},
	{"Elasticsearch", STORE_HAS_RESULTS, 9200, .images = "elasticsearch opensearch",
	 .words = "elasticsearch opensearch",
	 .folders = {"/usr/share/elasticsearch/data", "/usr/share/opensearch/data",
		     "/bitnami/elasticsearch/data"}},
	{"CockroachDB", STORE_HAS_RESULTS, 26257, .images = "cockroach",
	 .words = "cockroach cockroachdb", .folders = {"/cockroach/cockroach-data"}},
	{"Neo4j", STORE_HAS_RESULTS, 7687, .images = "neo4j", .words = "neo4j bolt",
	 .folders = {"/data"}},
	{"InfluxDB", STORE_HAS_RESULTS, .images = "influxdb",
	 .folders = {"/var/lib/influxdb", "/var/lib/influxdb2", "/var/lib/influxdb3"}},
	{"CouchDB or Couchbase", STORE_HAS_RESULTS, .images = "couchdb couchbase",
	 .folders = {"/opt/couchdb/data", "/opt/couchbase/var"}},
	{"MinIO", STORE_HAS_RESULTS, .images = "minio",
	 .folders = {"/data", "/bitnami/minio/data"}},
	{"Memcached", STORE_IS_BESIDE, 11211, .words = "memcached"},
	{"any database", STORE_IS_BESIDE,
	 .words = "db database datasource jdbc r2dbc connectionstrings"},
	{"Kafka", STORE_IS_BESIDE, USUAL_KAFKA_PORT,
	 .images = "kafka kafka-native cp-kafka cp-server confluent-local",
	 .words =
		 "kafka redpanda bootstrap bootstrapservers broker brokers plaintext sasl",
	 .folders = {"/var/lib/kafka/data", "/bitnami/kafka/data", "/tmp/kafka-logs",
		     "/tmp/kraft-combined-logs"}},
	{"Redpanda", STORE_IS_BESIDE, .images = "redpanda",
	 .folders = {"/var/lib/redpanda/data"}},
	{"ZooKeeper", STORE_IS_BESIDE, .images = "zookeeper cp-zookeeper",
	 .folders = {"/data", "/datalog", "/var/lib/zookeeper",
		     "/bitnami/zookeeper/data"}},
	{"RabbitMQ", STORE_IS_BESIDE, .images = "rabbitmq",
	 .folders = {"/var/lib/rabbitmq", "/bitnami/rabbitmq/mnesia"}},
};

const struct store *store_at(size_t i)
{
	return i < ARRAY_LEN(store_rows) ? &store_rows[i] : NULL;
}

/* A name such as "server" counts only with its maker. */
const struct store *store_of_image(const char *image)
{
	const char *last = path_last(image), *maker = last > image ? last - 1 : last;
	const struct store *found = NULL;
	char *name;

	while (maker > image && maker[-1] != '/')
		maker--;
	name = xstrndup(maker, (size_t)(last - maker) + strcspn(last, ":@"));
	for (const struct store *s = store_rows;
	     !found && s < store_rows + ARRAY_LEN(store_rows); s++)
		if (s->images && (word_list_has(s->images, name) ||
				  word_list_has(s->images, name + (last - maker))))
			found = s;
	free(name);
	return found;
}

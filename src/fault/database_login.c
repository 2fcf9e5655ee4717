#include "fault/database_login.h"

/* `value NAME`: the variable, or the content of the file that NAME_FILE names. */
const char database_head[] =
	"value() {\n"
	"  eval \"v=\\$$1 f=\\$$1_FILE\"\n"
	"  if [ -z \"$v\" ] && [ -n \"$f\" ]; then cat \"$f\"; else printf %s \"$v\"; fi\n"
	"}\n";

/* A port that is only in the server's command or configuration shows in the name of its socket. */
const char postgres_login[] =
	"sql() { psql -XAtqw -v ON_ERROR_STOP=1 -c \"$1\"; }\n"
	"as() {\n"
	"  export PGUSER=\"${1:-postgres}\" PGPASSWORD=\"$(value $2)\"\n"
	"  [ \"$(sql 'show is_superuser')\" = ${3:-on} ]\n"
	"}\n"
	"login() {\n"
	"  command -v psql >/dev/null || return\n"
	"  unset PGHOST PGHOSTADDR PGSERVICE PGOPTIONS PGTARGETSESSIONATTRS\n"
	"  export PGDATABASE=postgres PGPORT=\"${POSTGRESQL_PORT_NUMBER:-${PGPORT:-5432}}\" PGCLIENTENCODING=UTF8\n"
	"  for s in /var/run/postgresql/.s.PGSQL.$PGPORT /tmp/.s.PGSQL.$PGPORT /var/run/postgresql/.s.PGSQL.* /tmp/.s.PGSQL.*; do\n"
	"    if [ -S \"$s\" ]; then export PGHOST=\"${s%/*}\" PGPORT=\"${s##*.}\"; break; fi\n"
	"  done\n"
	"  as \"$(value POSTGRES_USER)\" POSTGRES_PASSWORD ||\n"
	"    as postgres POSTGRESQL_POSTGRES_PASSWORD ||\n"
	"    as postgres POSTGRES_POSTGRES_PASSWORD || as postgres POSTGRESQL_PASSWORD\n"
	"}\n"
	"login_as_user() {\n"
	"  as \"$(value POSTGRES_USER)\" POSTGRES_PASSWORD off ||\n"
	"    as \"${POSTGRESQL_USERNAME:-$POSTGRESQL_USER}\" POSTGRESQL_PASSWORD off\n"
	"}\n";

const char mysql_login[] =
	"connect() { \"$client\" --protocol=socket -hlocalhost -u\"$user\" --default-character-set=utf8mb4 -NB \"$@\"; }\n"
	"sql() { connect -e \"$1\"; }\n"
	"as() { export MYSQL_PWD=\"$(value $1)\"; sql 'do 1'; }\n"
	"login() {\n"
	"  client=$(command -v mariadb || command -v mysql) || return\n"
	"  user=${MARIADB_ROOT_USER:-${MYSQL_ROOT_USER:-root}}\n"
	"  as MARIADB_ROOT_PASSWORD || as MYSQL_ROOT_PASSWORD || return\n"
	"  key=super_read_only\n"
	"  sql \"do @@$key\" || key=tx_read_only\n"
	"}\n"
	"login_as_user() {\n"
	"  user=$(value MARIADB_USER)\n"
	"  user=${user:-$(value MYSQL_USER)}\n"
	"  [ -n \"$user\" ] && { as MARIADB_PASSWORD || as MYSQL_PASSWORD; }\n"
	"}\n";

#!/bin/bash
# The entry point of kchaos/test-postgres.
set -euo pipefail
shopt -s nullglob
[[ $1 != -* ]] || set -- postgres "$@"
[ "$1" = postgres ] || exec "$@"
[ -z "${POSTGRES_PASSWORD_FILE:-}" ] || POSTGRES_PASSWORD=$(<"$POSTGRES_PASSWORD_FILE")
user=${POSTGRES_USER:-postgres}
database=${POSTGRES_DB:-$user}
as_postgres=(setpriv --reuid postgres --regid postgres --clear-groups)

sql() { psql -q -v ON_ERROR_STOP=1 -U "$user" "$@"; }

install -d -o postgres -m 700 "$PGDATA"
install -d -o postgres /var/run/postgresql
if [ ! -e "$PGDATA/PG_VERSION" ]; then
	"${as_postgres[@]}" initdb --no-sync -A trust -E UTF8 -U "$user"
	echo "host all all all ${POSTGRES_HOST_AUTH_METHOD:-scram-sha-256}" >>"$PGDATA/pg_hba.conf"
	echo "listen_addresses = '*'" >>"$PGDATA/postgresql.conf"
	"${as_postgres[@]}" pg_ctl -w -o '-c listen_addresses= -c fsync=off' start
	sql -d postgres -v "password=${POSTGRES_PASSWORD:-}" <<<"alter role current_user password :'password'"
	[ "$database" = postgres ] || createdb -U "$user" "$database"
	for file in /docker-entrypoint-initdb.d/*.sql; do sql -d "$database" -f "$file"; done
	"${as_postgres[@]}" pg_ctl -w stop
fi
# The official image has STOPSIGNAL SIGINT, which `docker import` cannot set.
"${as_postgres[@]}" "$@" &
trap 'kill -INT $!; wait; exit 0' TERM INT
wait $!

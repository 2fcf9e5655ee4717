# shellcheck shell=sh disable=SC2154 # variables are shared with common.sh
# PostgreSQL, by psql on the local socket.

# ---- logging in ----

sql() { psql -XAtqw -v ON_ERROR_STOP=1 -c "$1"; }

# as USER PASSWORD-VARIABLE [IS-SUPERUSER]
as() {
	PGUSER=${1:-postgres} PGPASSWORD=$(value "$2")
	export PGUSER PGPASSWORD
	[ "$(sql 'show is_superuser')" = "${3:-on}" ]
}

# A port that is only in the server's command or configuration shows in the name of its socket.
login() {
	unset PGHOST PGHOSTADDR PGSERVICE PGOPTIONS PGTARGETSESSIONATTRS
	export PGDATABASE=postgres PGPORT="${POSTGRESQL_PORT_NUMBER:-${PGPORT:-5432}}" PGCLIENTENCODING=UTF8
	for s in /var/run/postgresql/.s.PGSQL."$PGPORT" /tmp/.s.PGSQL."$PGPORT" /var/run/postgresql/.s.PGSQL.* /tmp/.s.PGSQL.*; do
		if [ -S "$s" ]; then export PGHOST="${s%/*}" PGPORT="${s##*.}" && break; fi
	done
	as "$(value POSTGRES_USER)" POSTGRES_PASSWORD || as postgres POSTGRESQL_POSTGRES_PASSWORD ||
		as postgres POSTGRES_POSTGRES_PASSWORD || as postgres POSTGRESQL_PASSWORD
}

login_as_user() {
	as "$(value POSTGRES_USER)" POSTGRES_PASSWORD off || as "${POSTGRESQL_USERNAME:-$POSTGRESQL_USER}" POSTGRESQL_PASSWORD off
}

# ---- reading ----

foreign="'^(pg_|information_schema|_timescaledb)'"
of_user="relkind in ('r', 'p') and not relispartition and relpersistence <> 't' and relnamespace::regnamespace::text !~ $foreign"
size='pg_table_size(c.oid) + coalesce((select sum(pg_table_size(inhrelid)) from pg_inherits where inhparent = c.oid), 0) size'

# run DATABASE TABLE STATEMENTS [STOPS-AT-ERRORS]
run() {
	usual=$(value POSTGRES_DB)
	printf '%s\n' "set bytea_output = hex; set lock_timeout = '2s'; set statement_timeout = '20s';" "$3" |
		PGDATABASE=${1:-${usual:-${POSTGRESQL_DATABASE:-$PGUSER}}} psql -XAtqw -v ON_ERROR_STOP="${4:-1}" -v "t=$2" -v "keys=$keys"
}

databases() { sql "select datname from pg_database where datallowconn and not datistemplate and has_database_privilege(oid, 'connect')"; }

# search DATABASE TABLE STATEMENT-BEFORE-EACH CONDITION [STOPS-AT-ERRORS]
# A large table is first asked by its indexes. Only if they have no id, all its columns are scanned. If that finds none
# either, a table that was named is read whole.
search() {
	case $form in uuid) own="'uuid', 'bytea'" ;; number) own="'int8', 'numeric'" ;; *) own="''" ;; esac
	columns='from pg_attribute a join pg_type y on y.oid = atttypid where attrelid = c.oid and attnum > 0'
	run "$1" "$2" "select 'set jit = off' from pg_settings where name = 'jit' \\gexec
	select $3 format('copy (%s) to stdout', case when size < $most then whole else format(
		'with keyed as (%1\$s where %2\$s), hit as (table keyed union all %1\$s where not exists (table keyed) and (%3\$s))
			table hit union all %1\$s where $is_named and not exists (table hit)',
		whole, coalesce(keyed, 'false'), coalesce(scanned, 'false')) end)
	from pg_class c, lateral (select $size,
		format('select *%s from %s t', (select string_agg(format(
			', (select lo_get(m.oid, 0, 16384) from pg_largeobject_metadata m where m.oid = t.%I) lo%s', attname, attnum), '')
			$columns and typname = 'oid'), c.oid::regclass) whole,
		(select string_agg(format('%I %s', attname, case typname when 'bytea'
			then replace(replace(:'keys', '-', ''), ' ''', ' ''' || chr(92) || 'x') else :'keys' end), ' or ')
			$columns and '$form' <> '' and typname in ('text', 'varchar', 'bpchar', $own)
			and exists (select from pg_index where indrelid = c.oid and indkey[0] = attnum and indpred is null)) keyed,
		(select string_agg(format(case
			when typname = 'bytea' then 'position(%2\$L::bytea in %1\$I) + position(decode(%2\$L, ''hex'') in %1\$I) > 0'
			when typname in ($own) then '%I ' || :'keys'
			when typname <> 'uuid' and typcategory in ('S', 'U', 'A', 'C')
				then 'strpos(%1\$I::text collate \"C\", %2\$L) + strpos(%1\$I::text collate \"C\", upper(%2\$L)) > 0'
			else 'false' end, attname, '$part'), ' or ') $columns and '$part' <> '') scanned) parts
	where $4 order by size \\gexec" "$5"
}

rows() { search "$1" "$2" '' "c.oid = :'t'::regclass"; }

all() {
	databases | while IFS= read -r d; do
		search "$d" '' "format('select %L', chr(92) || 'T' || current_database() || chr(9) || c.oid::regclass)," "$of_user" 0
	done
}

dump() {
	databases | while IFS= read -r d; do
		run "$d" '' "select format('select %L', chr(92) || case when size < $dumped then 'T' else 'L' end || current_database() || chr(9) || c.oid::regclass),
			format('select %L', chr(92) || 'C' || (select string_agg(translate(attname, chr(9) || chr(10), '  '), chr(9) order by attnum)
				from pg_attribute where attrelid = c.oid and attnum > 0 and not attisdropped)),
			case when size < $dumped then format('copy (table %s) to stdout', c.oid::regclass) end
		from pg_class c, lateral (select $size) s where $of_user and has_table_privilege(c.oid, 'select') \\gexec" || exit
	done
}

hold() {
	run "$1" "$2" "select 'begin', format('lock %s in exclusive mode', :'t'::regclass), 'select pg_sleep($held)',
		'select host(client_addr) from pg_stat_activity where pg_backend_pid() = any(pg_blocking_pids(pid))', 'rollback' \\gexec"
}

writes() {
	databases | while IFS= read -r d; do
		run "$d" '' "select concat_ws(chr(9), current_database(), coalesce(inhparent, relid)::regclass, sum(n_tup_ins + n_tup_upd))
		from pg_stat_user_tables left join pg_inherits on inhrelid = relid
		where n_tup_ins + n_tup_upd > 0 and (schemaname !~ $foreign or inhparent is not null) group by coalesce(inhparent, relid)" || exit
	done
}

passing() {
	databases | while IFS= read -r d; do
		run "$d" '' "with t as (select relid::regclass name from pg_stat_user_tables
			where n_tup_del > n_tup_ins / 2 and schemaname !~ $foreign order by n_tup_del desc limit $watched)
		select format('select %L', chr(92) || 'T' || current_database() || chr(9) || name),
			format('copy (table %s limit 5) to stdout', name), format('select pg_sleep($pause / %s)', (select count(*) from t))
		from generate_series(1, $looks) look, t order by look \\gexec" 0
	done
}

# ---- refusing writes ----

# Open sessions follow this default from their next transaction on.
key=default_transaction_read_only

look() {
	sql "select 'refuses=' || current_setting('$key')::bool::int || ' saved=' || count(*)
		from pg_file_settings where name = '$key' and sourcefile like '%.auto.conf'"
}

alter() { sql "alter system $1" && sql 'select pg_reload_conf()' >/dev/null; }
is() { [ "$(sql "show $key")" = "$1" ]; }
next_id() { sql 'select txid_snapshot_xmax(txid_current_snapshot())'; }

count() {
	is on && n=$(next_id) || return
	for own in $(sql 'select datname from pg_database where datallowconn' | while IFS= read -r PGDATABASE; do
		sql 'select sum(autoanalyze_count) from pg_stat_all_tables'
	done); do n=$((n - own)); done
	printf written=%s "$n"
}

refuse() { alter "set $key = on"; }

# BEGIN READ WRITE overrides the default, so transaction ids are counted. One may be that of autovacuum.
confirm() { is on && from=$(next_id) && sql 'select pg_sleep(0.5)' && to=$(next_id) && [ $((to - from)) -lt 2 ]; }

restore() { if [ "$saved" = 0 ]; then alter "reset $key"; else alter "set $key = off"; fi && is off; }

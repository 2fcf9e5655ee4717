#include "arrival/table_script.h"

#include "base/mem.h"
#include "fault/database_login.h"

/*
 * In both dialects a large table is first asked by its indexes. Only if they have no id, all its columns are scanned. If that
 * finds none either, a table that was named is read whole.
 *
 * search DATABASE TABLE STATEMENT-BEFORE-EACH CONDITION STOPS-AT-ERRORS
 */
static const char postgres_search[] =
	"search() {\n"
	" case $form in uuid) own=\"'uuid', 'bytea'\" ;; number) own=\"'int8', 'numeric'\" ;; *) own=\"''\" ;; esac\n"
	" columns='from pg_attribute a join pg_type y on y.oid = atttypid where attrelid = c.oid and attnum > 0'\n"
	" run \"$1\" \"$2\" \"select 'set jit = off' from pg_settings where name = 'jit' \\\\gexec\n"
	" select $3 format('copy (%s) to stdout', case when size < $most then whole else format(\n"
	"   'with keyed as (%1\\$s where %2\\$s), hit as (table keyed union all %1\\$s where not exists (table keyed) and (%3\\$s))\n"
	"    table hit union all %1\\$s where $is_named and not exists (table hit)',\n"
	"   whole, coalesce(keyed, 'false'), coalesce(scanned, 'false')) end)\n"
	" from pg_class c, lateral (select\n"
	"  pg_table_size(c.oid) + coalesce((select sum(pg_table_size(inhrelid)) from pg_inherits where inhparent = c.oid), 0) size,\n"
	"  format('select *%s from %s t', (select string_agg(format(\n"
	"    ', (select lo_get(m.oid, 0, 16384) from pg_largeobject_metadata m where m.oid = t.%I) lo%s', attname, attnum), '')\n"
	"   $columns and typname = 'oid'), c.oid::regclass) whole,\n"
	"  (select string_agg(format('%I %s', attname, case typname when 'bytea'\n"
	"    then replace(replace(:'keys', '-', ''), ' ''', ' ''' || chr(92) || 'x') else :'keys' end), ' or ')\n"
	"   $columns and '$form' <> '' and typname in ('text', 'varchar', 'bpchar', $own)\n"
	"   and exists (select from pg_index where indrelid = c.oid and indkey[0] = attnum and indpred is null)) keyed,\n"
	"  (select string_agg(format(case\n"
	"    when typname = 'bytea' then 'position(%2\\$L::bytea in %1\\$I) + position(decode(%2\\$L, ''hex'') in %1\\$I) > 0'\n"
	"    when typname in ($own) then '%I ' || :'keys'\n"
	"    when typname <> 'uuid' and typcategory in ('S', 'U', 'A', 'C')\n"
	"     then 'strpos(%1\\$I::text collate \\\"C\\\", %2\\$L) + strpos(%1\\$I::text collate \\\"C\\\", upper(%2\\$L)) > 0'\n"
	"    else 'false' end, attname, '$part'), ' or ') $columns and '$part' <> '') scanned) parts\n"
	" where $4 order by size \\\\gexec\" $5\n"
	"}\n";

static const char postgres_tables[] =
	"run() {\n"
	" usual=$(value POSTGRES_DB)\n"
	" printf '%s\\n' \"set bytea_output = hex; set lock_timeout = '2s'; set statement_timeout = '20s';\" \"$3\" |\n"
	"  PGDATABASE=${1:-${usual:-${POSTGRESQL_DATABASE:-$PGUSER}}} psql -XAtqw -v ON_ERROR_STOP=${4:-1} -v \"t=$2\" -v \"keys=$keys\"\n"
	"}\n"
	"databases() { sql \"select datname from pg_database where datallowconn and not datistemplate and has_database_privilege(oid, 'connect')\"; }\n"
	"foreign=\"'^(pg_|information_schema|_timescaledb)'\"\n"
	"rows() { search \"$1\" \"$2\" '' \"c.oid = :'t'::regclass\"; }\n"
	"hold() {\n"
	" run \"$1\" \"$2\" \"select 'begin', format('lock %s in exclusive mode', :'t'::regclass), 'select pg_sleep($held)',\n"
	"  'select host(client_addr) from pg_stat_activity where pg_backend_pid() = any(pg_blocking_pids(pid))', 'rollback' \\\\gexec\"\n"
	"}\n"
	"all() {\n"
	" databases | while IFS= read -r d; do\n"
	"  search \"$d\" '' \"format('select %L', chr(92) || 'T' || current_database() || chr(9) || c.oid::regclass),\" \\\n"
	"   \"relkind in ('r', 'p') and not relispartition and relpersistence <> 't' and relnamespace::regnamespace::text !~ $foreign\" 0\n"
	" done\n"
	"}\n"
	"writes() {\n"
	" databases | while IFS= read -r d; do\n"
	"  run \"$d\" '' \"select concat_ws(chr(9), current_database(), coalesce(inhparent, relid)::regclass, sum(n_tup_ins + n_tup_upd))\n"
	"   from pg_stat_user_tables left join pg_inherits on inhrelid = relid\n"
	"   where n_tup_ins + n_tup_upd > 0 and (schemaname !~ $foreign or inhparent is not null) group by coalesce(inhparent, relid)\" || exit\n"
	" done\n"
	"}\n";

static const char postgres_passing[] =
	"passing() {\n"
	" databases | while IFS= read -r d; do\n"
	"  run \"$d\" '' \"with t as (select relid::regclass name from pg_stat_user_tables\n"
	"    where n_tup_del > n_tup_ins / 2 and schemaname !~ $foreign order by n_tup_del desc limit $watched)\n"
	"   select format('select %L', chr(92) || 'T' || current_database() || chr(9) || name),\n"
	"    format('copy (table %s limit 5) to stdout', name), format('select pg_sleep($pause / %s)', (select count(*) from t))\n"
	"   from generate_series(1, $looks) look, t order by look \\\\gexec\" 0\n"
	" done\n"
	"}\n";

/* The size in the catalogue may be an old one, so the rows are counted, too. */
static const char mysql_search[] =
	"is_large() {\n"
	" [ -n \"$(sql \"$fresh; select 1 from information_schema.tables where $its and data_length >= $most;\n"
	"  select 1 from $table where '$part' <> '' limit 20000, 1\")\" ]\n"
	"}\n"
	"columns() { sql \"select data_type, column_key <> '', column_name from information_schema.columns where $its\"; }\n"
	"keyed() {\n"
	" columns | while IFS=$tab read -r type is_key c; do\n"
	"  case $is_key:$form:$type in\n"
	"  1:uuid:*binary) printf ' or %s %s' \"$(quoted \"$c\")\" \"$(printf %s \"$keys\" | sed \"s/-//g; s/ '/ x'/g\")\" ;;\n"
	"  1:uuid:uuid | 1:number:bigint | 1:number:decimal | 1:?*:*char) printf ' or %s %s' \"$(quoted \"$c\")\" \"$keys\" ;;\n"
	"  esac\n"
	" done\n"
	"}\n"
	"scanned() {\n"
	" [ -n \"$part\" ] || return 0\n"
	" columns | while IFS=$tab read -r type is_key c; do\n"
	"  c=$(quoted \"$c\")\n"
	"  case $form:$type in\n"
	"  *binary | *blob) printf %s \" or instr($c, x'$part') or $c like '%$part%'\" ;;\n"
	"  uuid:uuid | number:bigint | number:decimal) printf %s \" or $c $keys\" ;;\n"
	"  *char | *text | *json) printf %s \" or cast($c as binary) like '%$part%' or cast($c as binary) like upper('%$part%')\" ;;\n"
	"  esac\n"
	" done\n"
	"}\n"
	"those() { printf 'select * from %s where %s' \"$table\" \"$1\" | connect --quick --loose-binary-as-hex; }\n"
	"rows() {\n"
	" choose \"$1\" \"$2\"\n"
	" is_large || { those true; return; }\n"
	" hit=$(those \"false$(keyed)\") || return\n"
	" [ -n \"$hit\" ] || [ \"$3\" = unwritten ] || hit=$(those \"false$(scanned)\") || return\n"
	" if [ -n \"$hit\" ]; then printf '%s\\n' \"$hit\"; else those $is_named; fi\n"
	"}\n";

static const char mysql_tables[] =
	"tab=$(printf '\\t')\n"
	"fresh='set lock_wait_timeout = 2 /*!80003 , information_schema_stats_expiry = 0 */'\n"
	"listed=\"from information_schema.tables where table_type = 'BASE TABLE' and table_schema not in ('mysql', 'sys', 'performance_schema')\"\n"
	"quoted() { printf '`%s`' \"$(printf %s \"$1\" | sed 's/`/``/g')\"; }\n"
	"literal() { printf \"'%s'\" \"$(printf %s \"$1\" | sed \"s/['\\\\]/&&/g\")\"; }\n"
	"choose() {\n"
	" set -- \"${1:-${MARIADB_DATABASE:-$MYSQL_DATABASE}}\" \"$2\"\n"
	" table=$(quoted \"$1\").$(quoted \"$2\") its=\"table_schema = $(literal \"$1\") and table_name = $(literal \"$2\")\"\n"
	"}\n"
	"hold() {\n"
	" choose \"$1\" \"$2\"\n"
	" sql \"$fresh; lock tables $table read; do sleep($held); select '';\n"
	"  select substring_index(host, ':', 1) from information_schema.processlist where state like 'Waiting for table%lock'\"\n"
	"}\n"
	"all() {\n"
	" sql \"$fresh; select table_schema, table_name, ifnull(update_time, 'unwritten') $listed order by data_length\" |\n"
	" while IFS=$tab read -r d t when; do\n"
	"  printf '\\\\T%s\\t%s\\n' \"$d\" \"$t\"\n"
	"  rows \"$d\" \"$t\" \"$when\" </dev/null || :\n"
	" done\n"
	"}\n"
	"writes() { sql \"$fresh; select table_schema, table_name, update_time $listed and update_time is not null\"; }\n";

/* It does not count deletions, so a table must be seen to shrink. */
static const char mysql_passing[] =
	"look() {\n"
	" n=0\n"
	" sql \"$fresh; select table_schema, table_name $listed and update_time > now() - interval 5 second\" |\n"
	" while [ $n -lt $watched ] && IFS=$tab read -r d t; do\n"
	"  choose \"$d\" \"$t\"\n"
	"  many=$(sql \"$fresh; select 1 from $table limit 50, 1\" </dev/null) && [ -z \"$many\" ] || continue\n"
	"  n=$((n + 1))\n"
	"  printf %s \"select count(*) into @now from $table; set @shrunk$n = @shrunk$n or @now < @had$n, @had$n = @now;\n"
	"   select 'kchaos-table', $(literal \"$d\"), $(literal \"$t\"); select * from $table where @shrunk$n limit 5;\"\n"
	" done\n"
	"}\n"
	"passing() {\n"
	" look=$(look)\n"
	" [ -n \"$look\" ] || return 0\n"
	" while [ $((looks -= 1)) -ge 0 ]; do printf '%s\\n' \"$fresh; $look do sleep($pause);\"; done |\n"
	"  connect --loose-binary-as-hex | sed \"s/^kchaos-table$tab/\\\\\\\\T/\"\n"
	"}\n";

/* Where the server cannot search, more is read whole. */
static const char table_script_start[] =
	"form=$4 keys=$5 part=$6 most=$((8 << 20)) is_named=false\n"
	"watched=8 looks=300 pause=0.003\n"
	"[ -n \"$part\" ] || most=$((64 << 20))\n"
	"[ $1 = all ] || is_named=true\n"
	"fail() { echo \"$1\" >&2; exit 1; }\n"
	"{ login || login_as_user; } 2>/dev/null || fail 'the server does not run, or refuses the credentials in its environment'\n"
	"$1 \"$2\" \"$3\"";

char *table_script(void)
{
	char *others = store_script();
	char *script = xasprintf(
		"%sheld=0.%03d\nif command -v psql >/dev/null; then\n%s%s%s%s"
		"elif { command -v mariadb || command -v mysql; } >/dev/null; then\n%s%s%s%s"
		"else\n%sfi\n%s",
		database_head, (int)(TABLE_HOLD_NS / NS_PER_MS), postgres_login,
		postgres_search, postgres_tables, postgres_passing, mysql_login,
		mysql_search, mysql_tables, mysql_passing, others, table_script_start);

	free(others);
	return script;
}

/* ---- what the server searches for ---- */

static bool id_is_uuid(const char *id)
{
	enum { UUID_CHARS = 36 };
	bool is = strlen(id) == UUID_CHARS &&
		  strspn(id, "0123456789abcdefABCDEF-") == UUID_CHARS;

	for (size_t i = 0; is && i < UUID_CHARS; i++)
		is = (id[i] == '-') == (i == 8 || i == 13 || i == 18 || i == 23);
	return is;
}

/* They consist of letters, digits, '-' and '_'. Linux limits an argument to 128 KiB. */
static struct table_filter table_filter_of_assigned(const struct assigned_ids *all)
{
	enum { KEYS_MAX = 120000 };
	struct strbuf keys = STRBUF_INIT;
	bool are_uuids = true;

	for (size_t i = 0; i < all->len; i++) {
		if (keys.len > KEYS_MAX || strlen(all->at[i].text) < LONG_ID_LEAST) {
			strbuf_release(&keys);
			return (struct table_filter){.form = "", .keys = xstrdup("")};
		}
		are_uuids &= id_is_uuid(all->at[i].text);
		strbuf_addf(&keys, "%s '%s'", i ? "," : "in (", all->at[i].text);
	}
	strbuf_addch(&keys, ')');
	return (struct table_filter){.form = are_uuids ? "uuid" : "text",
				     .keys = strbuf_detach(&keys)};
}

struct table_filter table_filter_make(const struct id_series *series,
				      const struct assigned_ids *assigned)
{
	static const char *const forms[] = {[ID_NONE] = "text",
					    [ID_TEXT] = "text",
					    [ID_UUID] = "uuid",
					    [ID_NUMBER] = "number"};
	char first[REQUEST_ID_MAX], last[REQUEST_ID_MAX];
	struct table_filter filter = {.form = forms[series->form]};

	if (assigned && assigned->len)
		return table_filter_of_assigned(assigned);
	filter.keys = xasprintf("between '%s' and '%s'",
				request_id_write(first, series, 0),
				request_id_write(last, series, REQUEST_SEQ_LAST));
	memcpy(filter.part, first + (first[0] == 'k' ? strlen("kc") : 0),
	       sizeof(filter.part) - 1);
	return filter;
}

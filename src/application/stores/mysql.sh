# shellcheck shell=sh disable=SC2154 # variables are shared with common.sh
# MySQL and MariaDB, by their client on the local socket.

# ---- logging in ----

connect() { "$client" --protocol=socket -hlocalhost -u"$user" --default-character-set=utf8mb4 -NB "$@"; }
sql() { connect -e "$1"; }

# as PASSWORD-VARIABLE
as() {
	MYSQL_PWD=$(value "$1")
	export MYSQL_PWD
	sql 'do 1'
}

login() {
	user=${MARIADB_ROOT_USER:-${MYSQL_ROOT_USER:-root}}
	as MARIADB_ROOT_PASSWORD || as MYSQL_ROOT_PASSWORD || return
	key=super_read_only
	sql "do @@$key" || key=tx_read_only
}

login_as_user() {
	user=$(value MARIADB_USER)
	user=${user:-$(value MYSQL_USER)}
	[ -n "$user" ] && { as MARIADB_PASSWORD || as MYSQL_PASSWORD; }
}

# ---- reading ----

fresh='set lock_wait_timeout = 2 /*!80003 , information_schema_stats_expiry = 0 */'
listed="from information_schema.tables where table_type = 'BASE TABLE' and table_schema not in ('mysql', 'sys', 'performance_schema')"

# shellcheck disable=SC2016 # the quotes of MySQL
quoted() { printf '`%s`' "$(printf %s "$1" | sed 's/`/``/g')"; }
literal() { printf "'%s'" "$(printf %s "$1" | sed "s/['\\]/&&/g")"; }

# choose DATABASE TABLE : the table of the functions below
choose() {
	set -- "${1:-${MARIADB_DATABASE:-$MYSQL_DATABASE}}" "$2"
	table=$(quoted "$1").$(quoted "$2") its="table_schema = $(literal "$1") and table_name = $(literal "$2")"
}

# The size in the catalogue may be an old one, so the rows are counted, too.
is_large() {
	[ -n "$(sql "$fresh; select 1 from information_schema.tables where $its and data_length >= $most;
		select 1 from $table where '$part' <> '' limit 20000, 1")" ]
}

columns() { sql "select data_type, column_key <> '', column_name from information_schema.columns where $its order by ordinal_position"; }

keyed() {
	columns | while IFS=$tab read -r type is_key c; do
		case $is_key:$form:$type in
		1:uuid:*binary) printf ' or %s %s' "$(quoted "$c")" "$(printf %s "$keys" | sed "s/-//g; s/ '/ x'/g")" ;;
		1:uuid:uuid | 1:number:bigint | 1:number:decimal | 1:?*:*char) printf ' or %s %s' "$(quoted "$c")" "$keys" ;;
		esac
	done
}

scanned() {
	[ -n "$part" ] || return 0
	columns | while IFS=$tab read -r type is_key c; do
		c=$(quoted "$c")
		case $form:$type in
		*binary | *blob) printf %s " or instr($c, x'$part') or $c like '%$part%'" ;;
		uuid:uuid | number:bigint | number:decimal) printf %s " or $c $keys" ;;
		*char | *text | *json) printf %s " or cast($c as binary) like '%$part%' or cast($c as binary) like upper('%$part%')" ;;
		esac
	done
}

those() { printf 'select * from %s where %s' "$table" "$1" | connect --quick --loose-binary-as-hex; }

# A large table is first asked by its indexes. Only if they have no id, all its columns are scanned. If that finds none
# either, a table that was named is read whole.
rows() {
	choose "$1" "$2"
	is_large || { those true; return; }
	hit=$(those "false$(keyed)") || return
	[ -n "$hit" ] || [ "$3" = unwritten ] || hit=$(those "false$(scanned)") || return
	if [ -n "$hit" ]; then printf '%s\n' "$hit"; else those "$is_named"; fi
}

all() {
	sql "$fresh; select table_schema, table_name, ifnull(update_time, 'unwritten') $listed order by data_length" |
		while IFS=$tab read -r d t when; do
			printf '\\T%s\t%s\n' "$d" "$t"
			rows "$d" "$t" "$when" </dev/null || :
		done
}

dump() {
	tables=$(sql "$fresh; select if(data_length < $dumped, 'T', 'L'), table_schema, table_name $listed") || return
	[ -z "$tables" ] || printf '%s\n' "$tables" | while IFS=$tab read -r mark d t; do
		choose "$d" "$t"
		printf '\\%s%s\t%s\n\\C%s\n' "$mark" "$d" "$t" "$(columns </dev/null | cut -f 3 | paste -s -)"
		[ "$mark" = L ] || those true || exit
	done
}

hold() {
	choose "$1" "$2"
	sql "$fresh; lock tables $table read; do sleep($held); select '';
		select substring_index(host, ':', 1) from information_schema.processlist where state like 'Waiting for table%lock'"
}

writes() { sql "$fresh; select table_schema, table_name, update_time $listed and update_time is not null"; }

# The server does not count deletions, so a table must be seen to shrink. Prints the statements of one look.
watching() {
	n=0
	sql "$fresh; select table_schema, table_name $listed and update_time > now() - interval 5 second" |
		while [ $n -lt "$watched" ] && IFS=$tab read -r d t; do
			choose "$d" "$t"
			if ! many=$(sql "$fresh; select 1 from $table limit 50, 1" </dev/null) || [ -n "$many" ]; then continue; fi
			n=$((n + 1))
			printf %s "select count(*) into @now from $table; set @shrunk$n = @shrunk$n or @now < @had$n, @had$n = @now;
				select 'kchaos-table', $(literal "$d"), $(literal "$t"); select * from $table where @shrunk$n limit 5;"
		done
}

passing() {
	statements=$(watching)
	[ -n "$statements" ] || return 0
	while [ $((looks -= 1)) -ge 0 ]; do printf '%s\n' "$fresh; $statements do sleep($pause);"; done |
		connect --loose-binary-as-hex | sed "s/^kchaos-table$tab/\\\\T/"
}

# ---- refusing writes ----

# A switch is a number, or a word such as OFF or NO_LOCK from MariaDB 12 on. As a number, each word is 0.
is_on() { echo "(concat($1) not in ('0', 'OFF'))"; }

# MariaDB has no super_read_only, and read_only does not hold for administrators. So new sessions are read-only, and those of
# administrators are closed. `restore` closes the sessions that began after connection $saved.
look() { sql "select concat('refuses=', $(is_on @@read_only) or $(is_on "@@global.$key"), ' saved=', connection_id())"; }

close() {
	[ "$key" = tx_read_only ] || return 0
	ids=$(sql "select id from information_schema.processlist where host like '%:%' and command not like 'Binlog%' and $1") || return
	for id in $ids; do sql "kill $id" || :; done
}

alter() { sql "set lock_wait_timeout = 2; set global read_only = $1; set global $key = $1"; }
is() { [ "$(sql "select $(is_on "@@global.$key")")" = "$1" ]; }

refuse() {
	alter 1 && close "exists (select 1 from information_schema.user_privileges
		where privilege_type in ('SUPER', 'READ_ONLY ADMIN') and locate(concat(quote(user), '@'), grantee) = 1)"
}

confirm() { is 1; }
restore() { if is 0; then alter 0; else alter 0 && close "id > $saved"; fi && is 0; }

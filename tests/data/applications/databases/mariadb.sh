#!/bin/bash
# The entry point of kchaos/test-mariadb.
set -euo pipefail
shopt -s nullglob
[[ $1 != -* ]] || set -- mariadbd "$@"
[[ $1 == mariadbd || $1 == mysqld ]] || exec "$@"
options=(--user=mysql --datadir=/var/lib/mysql --skip-name-resolve --innodb-log-file-size=8M)

setting() {
	local name file
	for name in "MARIADB_$1" "MYSQL_$1"; do
		file=${name}_FILE
		if [ -n "${!name:-}" ]; then echo "${!name}" && return; fi
		if [ -n "${!file:-}" ]; then cat "${!file}" && return; fi
	done
}

install -d -o mysql /var/lib/mysql /run/mysqld
if [ ! -e /var/lib/mysql/mysql ]; then
	database=$(setting DATABASE) user=$(setting USER) root=$(setting ROOT_PASSWORD)
	[ -z "$(setting RANDOM_ROOT_PASSWORD)" ] || root=$SRANDOM$SRANDOM
	setpriv --reuid mysql --regid mysql --clear-groups \
		mariadb-install-db "${options[@]:1}" --auth-root-authentication-method=normal --skip-test-db
	mariadbd "${options[@]}" --skip-networking &
	until mariadb -e 'do 1' 2>/dev/null; do
		kill -0 $!
		sleep 0.1
	done
	[ -z "$database" ] || mariadb -e "create database \`$database\`"
	[ -z "$user" ] || mariadb -e "grant all on \`${database:-$user}\`.* to '$user' identified by '$(setting PASSWORD)'"
	for file in /docker-entrypoint-initdb.d/*.sql; do mariadb ${database:+"$database"} <"$file"; done
	mariadb -e "drop user if exists root@'127.0.0.1', root@'::1';
		grant all on *.* to root identified by '$root' with grant option;
		alter user root@localhost identified by '$root'; shutdown"
	wait
fi
exec "$1" "${options[@]}" "${@:2}"

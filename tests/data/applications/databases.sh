#!/bin/bash
# databases.sh [postgres|mariadb]... : makes sure that there are the images kchaos/test-postgres:1 and
# kchaos/test-mariadb:1, from this system's packages. They stand in for the official ones: same variables, ports and
# tools, and /docker-entrypoint-initdb.d/*.sql.
# redis:1, mongo:4 (with the shell mongo) and mongo:8 (with mongosh) become kchaos/test/NAME, which `check` knows by that
# name. MongoDB is from conda-forge, and needs micromamba and npm.
set -euo pipefail
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
top=$here/../../..
# shellcheck source=compose/image/root.sh
. "$top/compose/image/root.sh"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# unpack NAME USER PACKAGE... : $work/root.tar, with the user and the entry point
unpack() {
	"$top/compose/host/packages.sh" helper
	unpack_packages "$work/root.tar" "${@:3}" base-files bash dash coreutils grep sed hostname libc-bin util-linux \
		>"$work/log" 2>&1 || { tail "$work/log" >&2 && exit 3; }
	mkdir -p "$work/etc"
	printf 'root:x:0:0::/root:/bin/sh\n%s:x:999:999::/tmp:/bin/sh\n' "$2" >"$work/etc/passwd"
	printf 'root:x:0:\n%s:x:999:\n' "$2" >"$work/etc/group"
	cp "$here/databases/$1.sh" "$work/entrypoint"
	tar -C "$work" --owner=0 --group=0 --mode=a+rX -rf "$work/root.tar" ./etc/passwd ./etc/group ./entrypoint
}

make_postgres() {
	local bin
	unpack postgres postgres postgresql
	bin=$(tar -tf "$work/root.tar" | sed -n 's,^\.\(/usr/lib/postgresql/.*/bin\)/initdb$,\1,p')
	docker import -c "ENV PATH=$bin:/usr/bin:/bin PGDATA=/var/lib/postgresql/data" -c 'EXPOSE 5432' \
		-c 'ENTRYPOINT ["/entrypoint"]' -c 'CMD ["postgres"]' "$work/root.tar" "$1"
}

make_mariadb() {
	unpack mariadb mysql mariadb-server-core mariadb-client
	docker import -c 'ENV PATH=/usr/sbin:/usr/bin:/bin' -c 'EXPOSE 3306' \
		-c 'ENTRYPOINT ["/entrypoint"]' -c 'CMD ["mariadbd"]' "$work/root.tar" "$1"
}

make_redis() {
	unpack redis redis redis-server
	docker import -c 'ENV PATH=/usr/bin:/bin' -c 'EXPOSE 6379' -c 'WORKDIR /data' \
		-c 'ENTRYPOINT ["/entrypoint"]' -c 'CMD ["redis-server"]' "$work/root.tar" "$1"
}

# make_mongo TAG PACKAGE...
make_mongo() {
	local to=$work/opt/mongo
	rm -rf "$to"
	unpack mongo mongodb
	micromamba create -y -q -p "$to" --override-channels -c conda-forge "${@:2}"
	[ -e "$to/bin/mongo" ] ||
		npm install --silent --no-audit --no-fund --ignore-scripts --omit=optional --prefix "$to" mongosh@2.14.4
	rm -rf "${to:?}"/{bin/mongos,include,share,lib/*.a}
	tar -C "$work" --owner=0 --group=0 -rf "$work/root.tar" ./opt/mongo
	docker import -c 'ENV PATH=/usr/bin:/bin:/opt/mongo/bin:/opt/mongo/node_modules/.bin' -c 'EXPOSE 27017' \
		-c 'ENTRYPOINT ["/entrypoint"]' -c 'CMD ["mongod"]' "$work/root.tar" "$1"
}

[ $# != 0 ] || set -- postgres mariadb
for name; do
	tag=kchaos/test-$name:1
	[[ $name != *:* ]] || tag=kchaos/test/$name
	if docker image inspect "$tag" >/dev/null 2>&1; then continue; fi
	case $name in
	postgres) make_postgres "$tag" >/dev/null ;;
	mariadb) make_mariadb "$tag" >/dev/null ;;
	redis:1) make_redis "$tag" >/dev/null ;;
	mongo:4) make_mongo "$tag" mongodb=4.2 >/dev/null ;;
	mongo:8) make_mongo "$tag" mongodb=8 nodejs=26 >/dev/null ;;
	*) echo "usage: databases.sh [postgres|mariadb|redis:1|mongo:4|mongo:8]..." >&2 && exit 2 ;;
	esac
done

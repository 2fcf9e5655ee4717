#!/bin/bash
# The entry point of kchaos/test/mongo.
set -euo pipefail
[[ $1 != -* ]] || set -- mongod "$@"
[[ $1 == mongod ]] || exec "$@"

if [ -n "${MONGO_INITDB_ROOT_USERNAME:-}" ]; then set -- "$@" --auth; fi
mkdir -p /data/db
if [ -n "${MONGO_INITDB_ROOT_USERNAME:-}" ] && [ ! -e /data/db/WiredTiger ]; then
	mongod --fork --logpath /dev/null --logappend
	mkdir -p ~/.mongodb/mongosh
	echo '{"enableTelemetry": false, "updateURL": "", "snippetIndexSourceURLs": ""}' >~/.mongodb/mongosh/config
	"$(command -v mongosh || command -v mongo)" --quiet admin --eval \
		"db.createUser({user: '$MONGO_INITDB_ROOT_USERNAME', pwd: '$MONGO_INITDB_ROOT_PASSWORD', roles: ['root']})"
	mongod --shutdown
fi
exec "$@" --bind_ip_all

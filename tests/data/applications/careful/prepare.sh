#!/bin/bash
# prepare.sh python|java|kafkajs|franz-go FOLDER : makes FOLDER a project of the careful application with that library.
# Each follows its library's manual, and keeps the default timeouts. Do not adapt one to a fault of kchaos.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
[[ $# = 2 && $1 == @(python|java|kafkajs|franz-go) ]] || { echo "usage: prepare.sh python|java|kafkajs|franz-go FOLDER" >&2 && exit 2; }
mkdir -p "$2/app"
cp "$here"/{compose.yaml,tables.sql} "$2"
"$here/../image.sh"
"$here/../databases.sh" postgres

image=kchaos/test-programs:1
dependencies=./app
[ "$1" = franz-go ] || dependencies=$("$here/../libraries.sh" "${LIBRARIES:-}" "careful_$1")/careful_$1
case $1 in
python)
	cp "$here/python/app.py" "$2/app"
	program='python3 /app/app.py'
	;;
java)
	"$here/../../../../compose/host/packages.sh" image
	"$here/../compile.sh" "$here/java" "$2/app" careful_java
	# The Kafka image is here for its Java.
	image=${KAFKA_IMAGE:-apache/kafka:4.4.0}
	program='java -Xmx192m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp /app:/libraries/* App'
	;;
kafkajs)
	cp "$here/kafkajs/app.cjs" "$2/app"
	program='node /app/app.cjs'
	;;
franz-go)
	"$here/../compile.sh" "$here/franz-go" "$2/app"
	program=/app/careful
	;;
esac
printf '%s\n' "IMAGE=$image" "PROGRAM=$program" "DEPENDENCIES=$dependencies" >"$2/.env"

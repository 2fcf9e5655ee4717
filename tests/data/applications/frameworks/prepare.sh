#!/bin/bash
# prepare.sh APP bugs|correct FOLDER : makes FOLDER a project of one of these applications. Its file `options` has the
# arguments of `kchaos check`, one a line. Programs on this machine take BUGS from its environment.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
case $#:${2:-} in
3:bugs) bugs=1 ;;
3:correct) bugs=0 ;;
*) echo "usage: prepare.sh APP bugs|correct FOLDER" >&2 && exit 2 ;;
esac
libraries=$("$here/../libraries.sh" "${LIBRARIES:-}")
mkdir -p "$3"
cp -R "$here/$1/." "$3"
printf '%s\n' "LIBRARIES=$libraries" "BUGS=$bugs" >"$3/.env"

case $1 in
spring | streams)
	"$here/../../../../compose/host/packages.sh" image
	"$here/../compile.sh" "$here/$1" "$3" "$1"
	[ "$1" != spring ] || "$here/../databases.sh" postgres
	;;
fastapi)
	"$here/../image.sh"
	"$here/../libraries.sh" "$libraries" fastapi >/dev/null
	"$here/../databases.sh" mariadb
	;;
kafka-go)
	"$here/../compile.sh" "$here/$1" "$3/bin"
	mkdir -p "$3/stored"
	;;
kafkajs) "$here/../image.sh" ;;
esac

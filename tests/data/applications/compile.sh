#!/bin/bash
# compile.sh SOURCES FOLDER [SET] : puts into FOLDER the programs of a Go module, or the classes of Java files that use
# a SET of libraries.sh. They are kept beside the libraries, so the same sources are compiled once.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
libraries=$("$here/libraries.sh" "${LIBRARIES:-}" "${@:3}")
kept=$libraries/compiled/$(find "$1" -name '*.java' -print0 -o -name '*.go' -print0 -o -name go.mod -print0 |
	sort -z | xargs -0 cat | cksum | tr ' ' -)

if [ ! -d "$kept" ]; then
	mkdir -p "$kept.tmp"
	if [ -e "$1/go.mod" ]; then
		CGO_ENABLED=0 go build -C "$1" -buildvcs=false -ldflags=-s -o "$kept.tmp/" ./...
	else
		# The classes run on the Java of the Kafka image.
		javac -J-XX:TieredStopAtLevel=1 --release 17 -parameters -proc:none -cp "$libraries/$3/*" -d "$kept.tmp" "$1"/*.java
	fi
	mv "$kept.tmp" "$kept"
fi
mkdir -p "$2"
cp -R "$kept/." "$2"

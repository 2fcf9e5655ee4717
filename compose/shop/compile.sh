#!/bin/bash
# Compiles Shop.java against the client in the Kafka image, and writes the class to Shop.base64. Needs javac.
# With --check it only says by its exit code whether that class was made from this source.
set -euo pipefail
cd "$(dirname "$0")"

heading="# Written by compile.sh from the source with checksum $(cksum <Shop.java | cut -d' ' -f1)."
if [ "${1:-}" = --check ]; then exec grep -qxF "$heading" Shop.base64; fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
docker run --rm --network none "$(../image/get.sh --print)" sh -c 'cat /opt/kafka/libs/kafka-clients-*.jar' >"$work/client.jar"
javac --release 11 -g:none -cp "$work/client.jar" -d "$work" Shop.java
{
	echo "$heading"
	base64 -w 112 "$work/Shop.class"
} >Shop.base64

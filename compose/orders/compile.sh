#!/bin/bash
# Compiles Orders.java against the client in the Kafka image, and writes the class to the end of service-3.yaml.
# Needs javac. With --check it only says by its exit code whether that class was made from this source.
set -euo pipefail
cd "$(dirname "$0")"

readonly file=../service-3.yaml mark='# Written by compose/orders/compile.sh'
heading="$mark from the source with checksum $(cksum <Orders.java | cut -d' ' -f1)."
if [ "${1:-}" = --check ]; then exec grep -qxF "$heading" $file; fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
docker run --rm --network none "$(../image/get.sh --print)" sh -c 'cat /opt/kafka/libs/kafka-clients-*.jar' >"$work/client.jar"
javac --release 11 -g:none -cp "$work/client.jar" -d "$work" Orders.java
{
	sed "\\|^$mark|,\$d" $file
	printf '%s\n' "$heading" 'configs:' '  orders:' '    content: |'
	base64 -w 112 "$work/Orders.class" | sed 's/^/      /'
} >"$work/new"
cp "$work/new" $file

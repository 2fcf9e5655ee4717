#!/bin/bash
# run.sh TARGET [MAKE ARGUMENTS...] : a target of the Makefile as a new user meets it. That is a fresh clone of HEAD, an
# ordinary account in the group docker, no npm, Maven or mmdebstrap, and an engine that has apache/kafka as if pulled.
#
# The account and the engine exist only in namespaces of this test (machine.sh), which have no network but 127.0.0.1.
# Images are copies of those of this machine's engine. `run` gets the default version of Kafka and nothing else; other
# targets get every version that is here, and the helper image, so make them as root first. Needs root.
#
#	DOCKER_BIN  a folder with another dockerd, and with its docker, containerd and runc
#	COMMIT      instead of HEAD
#	IMAGES      more images to copy as they are
#	ARCHIVE     what is served as librdkafka's release; by default what `make` has downloaded here
set -euo pipefail
# That of a version manager is not on the PATH below.
python=$(python3 -c 'import sys; print(sys.executable)')
export PATH=/usr/local/bin:/usr/bin:/bin:/usr/local/sbin:/usr/sbin:/sbin
umask 022
top=$(cd "$(dirname "$0")/../../.." && pwd)
target=${1:?usage: run.sh TARGET [MAKE ARGUMENTS...]}
default=apache/kafka:$(cat "$top/compose/image/VERSION")
archive=${ARCHIVE:-$top/build/librdkafka/source.tar.gz}
machine=
container=

fail() {
	echo "user: $*" >&2
	exit 3
}

# All processes and mounts of the namespaces end with the first process.
clean_up() {
	set +e
	if [ -n "$machine" ]; then pkill -KILL -P "$machine" && wait "$machine"; fi
	if [ -n "$container" ]; then docker rm -v "$container" >/dev/null; fi
	find /sys/fs/cgroup -depth -type d -path "*/${work##*/}*" -delete 2>/dev/null
	rm -rf "$work"
}

# image_for NAME : the id of that image or of its stand-in; nothing if neither is here
image_for() { { docker images -q "$1" && docker images -q --filter "label=io.kchaos.stands-for=$1"; } | sed -n 1p; }

# export_kafka VERSION : its files, and its settings as lines for `docker import`, without the labels
export_kafka() {
	local image
	image=$(image_for "apache/kafka:$1")
	[ -n "$image" ] || return 0
	container=$(docker create "$image")
	docker export -o "$work/kafka/$1.tar" "$container"
	docker rm -v "$container" >/dev/null
	container=
	docker image inspect "$image" | jq -r '.[0].Config | with_entries(select(.value | length? > 0)) |
		(.Env[]? | capture("(?<name>[^=]*)=(?<value>.*)") | "ENV \(.name)=\(.value | tojson)"),
		"USER \(.User // empty)", "WORKDIR \(.WorkingDir // empty)",
		"ENTRYPOINT \(.Entrypoint // empty)", "CMD \(.Cmd // empty)",
		"VOLUME \(.Volumes // empty | keys)", "EXPOSE \(.ExposedPorts // empty | keys[])"' >"$work/kafka/$1.settings"
}

export_images() {
	local version versions=${default#*:} others=${IMAGES:-}
	[ -n "$(image_for "$default")" ] || fail "$default is not here; next step: make setup"
	if [ "$target" != run ]; then
		versions=$("$top/compose/image/build.sh" --versions)
		others+=$(docker images --format ' {{.Repository}}:{{.Tag}}' kchaos/helper)
	fi
	for version in $versions; do export_kafka "$version"; done
	# shellcheck disable=SC2086 # several
	[ -z "$others" ] || docker save -o "$work/others.tar" $others
}

# The user's whole PATH.
link_programs() {
	local folder
	for folder in /usr/bin /usr/local/bin ${DOCKER_BIN:+"$(realpath "$DOCKER_BIN")"}; do
		find "$folder/" -maxdepth 1 -xtype f -exec ln -sf -t "$work/bin" {} +
	done
	ln -sf "$python" "$work/bin/python3"
	rm -f "$work"/bin/{npm,npx,node,mmdebstrap,mvn,java,javac,go,sudo}
}

[ "$(id -u)" = 0 ] || fail "cannot make namespaces: not root; next step: sudo $0 $*"
"$top/compose/host/packages.sh" build engine user
[ "$target" = run ] || PATH=${python%/*}:$PATH "$top/compose/host/packages.sh" test
work=$(mktemp -d /tmp/kchaos-user-XXXX)
trap clean_up EXIT
trap 'exit 130' INT TERM HUP
chmod 755 "$work"
mkdir "$work"/{bin,kafka,home,served}
[ ! -e "$archive" ] || cp "$archive" "$work/served/librdkafka.tar.gz"
git clone -q --no-hardlinks -c advice.detachedHead=false "$top" "$work/home/kchaos"
[ -z "${COMMIT:-}" ] || git -C "$work/home/kchaos" checkout -q "$COMMIT"
link_programs
export_images
unshare --net --mount --pid --mount-proc --kill-child \
	env -i PATH="$work/bin:$PATH" "$top/tests/live/user/machine.sh" "$work" "$@" &
machine=$!
status=0
wait "$machine" || status=$?
machine=
[ $status = 0 ] || exit $status

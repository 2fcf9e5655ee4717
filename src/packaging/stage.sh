# shellcheck shell=bash
# What archive.sh, deb.sh, dist.sh and container.sh have in common. Sourced by them; they have set -euo pipefail and
# `name`, what their messages begin with.
#
#	begin VERSION     sets version, and work: a folder that goes when the script ends
#	committed_at      the time that all files of a package get, in seconds
top=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
readonly top
readonly out=$top/build/package
work=

# shellcheck disable=SC2154 # the script's
say() { printf '%s: %s\n' "$name" "$*" >&2; }

fail() {
	say "$*"
	exit 3
}

begin() {
	version=${1:?usage: $0 VERSION}
	readonly version
	mkdir -p "$out"
	work=$(mktemp -d "${TMPDIR:-/tmp}/kchaos-package.XXXXXX")
	trap 'rm -rf "$work"' EXIT
	trap 'exit 130' INT TERM HUP
}

# Whether the sources are a clone, not a folder of one that has nothing to do with them.
is_clone() { [ "$(git -C "$top" rev-parse --show-toplevel 2>/dev/null)" = "$top" ]; }

# The files of a tarball of ours bear the time of its commit.
committed_at() {
	if [ -n "${SOURCE_DATE_EPOCH:-}" ]; then
		echo "$SOURCE_DATE_EPOCH"
	elif is_clone; then
		git -C "$top" log -1 --format=%ct
	else
		stat -c %Y "$top/CHANGELOG.md"
	fi
}

# stage PREFIX PROGRAM [NAME=VALUE...] : links build/package/PROGRAM from the objects of build/release, and installs it
# below PREFIX. That is given to make as ROOT, because another PREFIX would compile everything again.
# The lock is for `make -j archive deb`, whose makes would write the same files.
stage() {
	local log=$work/make.log
	say "building kchaos $version"
	if ! flock "$out/lock" env -u MAKEFLAGS -u MAKELEVEL -u MFLAGS make -C "$top" -j"$(nproc)" MODE=release PORTABLE= \
		ROOT="$1" PROGRAM="build/package/$2" "${@:3}" install >"$log" 2>&1; then
		tail -n 15 "$log" >&2
		fail "cannot build kchaos $version: see above; next step: make all, or make setup when something is missing"
	fi
	strip --remove-section=.comment --remove-section=.note "$1/bin/kchaos"
	chmod -R u+rwX,go+rX,go-w "$1"
}

# linked_libraries PROGRAM : their paths, and the loader's
linked_libraries() { ldd "$1" | sed -n 's,^[^/]*\(/.*\) (0x[0-9a-f]*)$,\1,p'; }

# legacy_provider PROGRAM : the path of OpenSSL's module with the algorithms of Java 8's keystores
legacy_provider() {
	echo "$(dirname "$(readlink -f "$(linked_libraries "$1" | grep '/libcrypto\.so')")")/ossl-modules/legacy.so"
}

# pack DIR NAME : prints a tar file that is the same whoever writes it, and whenever
pack() { tar -C "$1" --owner=0 --group=0 --numeric-owner --sort=name --mtime="@$(committed_at)" -cf - "$2"; }

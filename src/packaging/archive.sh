#!/bin/bash
# Builds build/package/kchaos-linux-ARCH.tar.gz: kchaos with every library that it needs but the C library. It works
# wherever it is unpacked. The licences of the libraries come from dpkg, so it is built on Debian or Ubuntu.
#
#	archive.sh VERSION
#
#	kchaos-VERSION/README.txt                 names the oldest glibc that it runs on
#	kchaos-VERSION/bin/kchaos
#	kchaos-VERSION/lib/kchaos/                the libraries, found by the program's RPATH
#	kchaos-VERSION/share/                     as `make install` writes it
#	kchaos-VERSION/share/kchaos/licenses/     INDEX.txt names the licence and the source of each library
#
# Exit 3: it cannot be built.
set -euo pipefail
name=archive
# shellcheck source=src/packaging/stage.sh
. "$(dirname "${BASH_SOURCE[0]}")/stage.sh"
# shellcheck source=src/packaging/licenses.sh
. "$top/src/packaging/licenses.sh"

# Those of glibc have to match the system's loader.
libraries_to_bundle() {
	linked_libraries "$1" | grep -vE '/(ld-linux[^/]*|lib(c|m|dl|rt|pthread|resolv))\.so\.[0-9]+$'
}

# bundle FILE NAME : copies a library and its licence
bundle() {
	add_license "$1" ||
		fail "cannot find the licence of $1: no package of dpkg has it in /usr/share/doc; next step: build with the distribution's libraries, or reinstall that one"
	install -D -m644 "$1" "$root/lib/kchaos/$2"
}

bundle_libraries() {
	local library libraries module
	libraries=$(libraries_to_bundle "$root/bin/kchaos" | LC_ALL=C sort)
	module=$(legacy_provider "$root/bin/kchaos")
	[ -e "$module" ] ||
		fail "OpenSSL's module for old keystores is missing: $module; next step: apt-get install openssl-provider-legacy"
	while read -r library; do bundle "$library" "${library##*/}"; done <<<"$libraries"
	bundle "$module" ossl-modules/legacy.so
}

# A library with a RUNPATH of its own ignores the program's RPATH.
check_self_contained() {
	local outside
	outside=$(libraries_to_bundle "$root/bin/kchaos" | sed '\,/bin/\.\./lib/kchaos/,d')
	[ -z "$outside" ] ||
		fail "the program still takes libraries from this system: $outside; next step: build with the distribution's libraries and without LD_PRELOAD"
}

oldest_glibc() {
	find "$root/bin" "$root/lib" -type f -exec readelf --version-info --wide {} + |
		sed -n 's/GLIBC_ABI_DT_RELR/GLIBC_2.36/; s/.*Name: GLIBC_\([0-9][0-9.]*\).*/\1/p' | sort -V | tail -n 1
}

readme() {
	cat <<-END
		kchaos $version for Linux on $(uname -m) needs glibc $1 or newer, and Docker.

		    bin/kchaos doctor
		    bin/kchaos run minority-outage

		Keep this folder together. Add its bin/ to PATH, or make a symbolic link to bin/kchaos.
		Documentation: share/doc/kchaos. Licences: LICENSE and share/kchaos/licenses.
	END
}

main() {
	local tarball glibc
	begin "$@"
	has_licenses ||
		fail "the licences of the libraries come from dpkg, which this system lacks; next step: make archive on Debian or Ubuntu, or make install"
	root=$work/kchaos-$version
	tarball=$out/kchaos-linux-$(uname -m).tar.gz
	stage "$root" kchaos-bundled
	cp "$top/LICENSE" "$root/"
	begin_licenses "$root"
	bundle_libraries
	check_self_contained
	glibc=$(oldest_glibc)
	readme "$glibc" >"$root/README.txt"
	chmod -R u+rwX,go+rX,go-w "$root"
	pack "$work" "kchaos-$version" | gzip -n >"$work/tar.gz"
	mv "$work/tar.gz" "$tarball"
	say "$tarball is ready ($(($(stat -c %s "$tarball") / 1000000)) MB); it needs glibc $glibc or newer"
}

main "$@"

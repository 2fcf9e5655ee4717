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

# Those of glibc have to match the system's loader.
libraries_to_bundle() {
	linked_libraries "$1" | grep -vE '/(ld-linux[^/]*|lib(c|m|dl|rt|pthread|resolv))\.so\.[0-9]+$'
}

# dpkg knows a file by one name only: with or without /usr.
package_of() {
	local real
	real=$(readlink -f "$1")
	{ dpkg-query -S "$real" || dpkg-query -S "${real#/usr}"; } 2>/dev/null | sed -n '$s/: .*//p'
}

# bundle FILE NAME : copies a library and its licence
bundle() {
	local package source source_version copyright
	package=$(package_of "$1") ||
		fail "cannot tell the licence of $1: it belongs to no package of dpkg; next step: make archive on Debian or Ubuntu, with their libraries"
	copyright=/usr/share/doc/${package%:*}/copyright
	[ -s "$copyright" ] || fail "the licence of $1 is missing: $copyright; next step: apt-get reinstall $package"
	read -r source source_version < <(dpkg-query -W -f '${source:Package} ${source:Version}\n' "$package")
	install -D -m644 "$1" "$root/lib/kchaos/$2"
	cp "$copyright" "$licenses/$source.txt"
	printf '%-26s %-20s %s\n' "$2" "$source.txt" "$source=$source_version" >>"$licenses/INDEX.txt"
}

# shellcheck disable=SC1091 # the system's
distribution() (. /etc/os-release && echo "$PRETTY_NAME")

begin_licenses() {
	local uplot=$top/build/page/npm/node_modules/uplot/LICENSE librdkafka=$root/share/kchaos/LICENSES.txt
	mkdir "$licenses"
	cp "$top/LICENSE" "$root/"
	cp -RL /usr/share/common-licenses "$licenses/"
	if [ -e "$uplot" ]; then cp "$uplot" "$licenses/uplot.txt"; fi
	if [ -e "$librdkafka" ]; then mv "$librdkafka" "$licenses/librdkafka.txt"; fi
	cat >"$licenses/INDEX.txt" <<-END
		The files in lib/kchaos are unchanged copies from $(distribution).
		You may replace them. On that system, "apt-get source SOURCE" downloads their source code.
		The texts that their licences refer to are in common-licenses/.
		Licences that are not listed here are those of code inside bin/kchaos.

		LIBRARY                    LICENCE              SOURCE
	END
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
	command -v dpkg-query >/dev/null ||
		fail "the licences of the libraries come from dpkg, which this system lacks; next step: make archive on Debian or Ubuntu, or make install"
	root=$work/kchaos-$version
	licenses=$root/share/kchaos/licenses
	tarball=$out/kchaos-linux-$(uname -m).tar.gz
	stage "$root" kchaos-bundled
	begin_licenses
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

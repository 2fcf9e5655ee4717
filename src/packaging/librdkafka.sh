#!/bin/bash
# Builds librdkafka into a folder, once, for all MODEs and compilers:
#
#	librdkafka.sh DIR [SOURCE]
#	librdkafka.sh --check-system    only tells whether kchaos can use the system's library; also on macOS
#
# SOURCE is a folder, a tarball or the URL of one. Without it the source is the first that can be had of: the
# release archive (LIBRDKAFKA_URL names a mirror, LIBRDKAFKA_SHA256 another checksum), the npm package of its authors,
# and the source package of Debian's next release. With none of them, DIR leads to the system's library.
# Up to date: silent.
#
# DIR then has include/, source.tar.gz and LICENSES.txt (of a library downloaded and built here), and what to link
# with, as arguments for the linker: libs (static), and libs-shared, since ThreadSanitizer tells the library by its
# file. Exit 3: there is no library that kchaos can use.
set -euo pipefail

readonly release=2.16.0
readonly url=${LIBRDKAFKA_URL:-https://github.com/confluentinc/librdkafka/archive/refs/tags/v$release.tar.gz}
# Homebrew's formula has the same.
readonly checksum=${LIBRDKAFKA_SHA256:-e6b61de61d3282879a88e4ee3d9f634a8b05bf78a9198dfc25c4820c0c9ed231}
readonly npm_package=@confluentinc/kafka-javascript@1.11.1
readonly npm_checksum=9cd471605c9704625581c3b71d56d0d2af20793ef0d51a9a79549b654332716b
readonly keyring=/usr/share/keyrings/debian-archive-keyring.gpg
readonly oldest=2.0.0 # the first with rd_kafka_conf_set_resolve_cb()
# Without --enable, configure leaves out silently what it finds no headers for. Without those of LZ4, it builds its own copy.
options=(--enable-ssl --enable-zlib --enable-zstd --disable-curl --disable-gssapi --disable-syslog)
# These do no work for a single record: tests, mock brokers, telemetry, configuration, authentication, groups, and the fields of requests.
readonly unoptimised='rdunittest%o rdkafka_mock%o rdkafka_telemetry%o nanopb/%.o cJSON.o rdhdrhistogram.o rdkafka_admin.o rdkafka_aux.o
	rdkafka_%assignor.o rdkafka_assignor.o rdkafka_assignment.o rdkafka_cgrp.o rdkafka_coord.o rdkafka_conf.o rdkafka_cert.o rdkafka_sasl%o
	rdkafka_feature.o rdkafka_metadata.o rdkafka_pattern.o rdkafka_share%o rdkafka_request.o rdkafka_txnmgr.o rdkafka_idempotence.o
	rdkafka_subscription.o rdkafka_plugin.o rdkafka_background.o'

readonly dir=${1:?usage: $0 DIR [SOURCE]} given=${2:-}
readonly pkg_config=${0%/*}/../../compose/host/pkg-config.sh
readonly log=$dir/log archive=$dir/source.tar.gz
work=

say() { printf 'librdkafka: %s\n' "$*" >&2; }

fail() {
	say "$*"
	exit 3
}

has() { command -v "$1" >/dev/null 2>&1; }

unpack() { tar -xzf "$1" -C "$work/source" && mv "$1" "$archive"; }

# unpack_checked FILE SHA256 WHAT : a wrong checksum is told to the user (3), not only to the log
unpack_checked() {
	if ! echo "$2  $1" | sha256sum -c -; then
		say "$3 is not used: its SHA-256 is not $2" 2>&3
		return 1
	fi
	unpack "$1"
}

download() { curl -fsSL --connect-timeout 10 --speed-limit 1000 --speed-time 30 -o "$work/download" "$1"; }

from_release() { download "$url" && unpack_checked "$work/download" "$checksum" "the release archive"; }

from_npm() {
	has npm || { echo "there is no npm" && return 1; }
	npm pack "$npm_package" --ignore-scripts --loglevel=warn --pack-destination "$work" --fetch-retries=1 --fetch-timeout=20000 </dev/null &&
		unpack_checked "$work"/*.tgz $npm_checksum "the npm package"
}

# apt with sources, lists and cache of its own: the machine's stay as they are.
private_apt() {
	apt-get -q -o Dir::Etc::SourceList="$work/debian.sources" -o Dir::Etc::SourceParts=/dev/null \
		-o Dir::State::Lists="$work/lists" -o Dir::Cache="$work/cache" "$@" </dev/null
}

from_debian() {
	local mirror
	if ! has apt-get || [ ! -e $keyring ]; then
		echo "there is no apt with Debian's keyring"
		return 1
	fi
	# shellcheck disable=SC2016 # apt's variables
	mirror=$(apt-get indextargets --format '$(LABEL) $(REPO_URI)' 'Created-By: Packages' | sed -n 's/^Debian //p' | head -n 1)
	if [ -z "$mirror" ]; then
		echo "apt has no list of Debian's packages: apt-get update gets it"
		return 1
	fi
	mkdir -p "$work"/{lists,cache/archives}/partial
	printf 'Types: deb-src\nURIs: %s\nSuites: testing\nComponents: main\nSigned-By: %s\n' "$mirror" $keyring \
		>"$work/debian.sources"
	private_apt update && (cd "$work" && private_apt source --download-only librdkafka) &&
		unpack "$work"/librdkafka_*.orig.tar.gz
}

from_given() {
	case $given in
	*://*) download "$given" && tar -xf "$work/download" -C "$work/source" ;;
	*)
		if [ -d "$given" ]; then
			tar -C "$given" --exclude=.git --exclude='*.o' -cf - . | tar -C "$work/source" -xf -
		else
			tar -xf "$given" -C "$work/source"
		fi
		;;
	esac
}

# Prints the folder that has the source.
unpacked() {
	local header
	header=$(find "$work/source" -path '*/src/rdkafka.h' -print -quit)
	if [ -z "$header" ]; then return 1; fi
	echo "${header%/src/rdkafka.h}"
}

version_of() {
	local hex
	hex=$(sed -n 's/^#define  *RD_KAFKA_VERSION  *0x\([0-9a-f]*\).*/\1/p' "$1/src/rdkafka.h")
	echo "$((16#${hex:0:2})).$((16#${hex:2:2})).$((16#${hex:4:2}))"
}

# Rules that shorten the build. The common header is compiled once with and once without optimisation.
tuning() {
	echo "${unoptimised//$'\n'/}: private CFLAGS += -O0"
	cat <<-'END'
		rdkafka.o rdkafka_fetcher.o rdkafka_metadata_cache.o rdkafka_offset.o rdkafka_ssl.o: private CFLAGS += -O1
		COMMON := $(patsubst %.c,%.o,$(shell grep -Ls 'define _.*_SOURCE' /dev/null $$(grep -ls 'include "rdkafka_int.h"' rd*.c)))
		$(COMMON): common.h.gch/O0 common.h.gch/O2
		$(COMMON): private CFLAGS += -include common.h
		common.h: ; echo '#include "rdkafka_int.h"' >$@
		common.h.gch/%: common.h ; mkdir -p $(@D) && $(CC) $(CPPFLAGS) $(CFLAGS) -$* -o $@ $<
	END
}

# Only the C library, with the plain compiler, whatever make was told. Its configure asks for a C++
# compiler, but nothing is compiled with it.
compile() (
	unset MAKEFLAGS MFLAGS MAKELEVEL CPPFLAGS LDFLAGS
	export CC=cc CXX=cc CFLAGS='-g0 -w -pipe'
	cd "$1" &&
		./configure "${options[@]}" </dev/null &&
		tuning >src/tuning.mk &&
		make -j"$(getconf _NPROCESSORS_ONLN)" -C src -f Makefile -f tuning.mk librdkafka.a
)

link_shared() {
	# shellcheck disable=SC2086 # several
	cc -shared -o "$dir/librdkafka.so.1" -Wl,-soname,librdkafka.so.1 \
		-Wl,--whole-archive "$dir/librdkafka.a" -Wl,--no-whole-archive $1
}

# Where the programs of a MODE find the shared one: build/tsan/unit, build/librdkafka/librdkafka.so.1.
# shellcheck disable=SC2016 # the loader's variable
readonly rpath='-Wl,-rpath,$ORIGIN/../librdkafka'

keep() {
	local source=$1 libs
	libs=$(sed -n 's/^LIBS+=[[:space:]]*//p' "$source/Makefile.config")
	mkdir -p "$dir/include/librdkafka" &&
		cp "$source"/src/{rdkafka,rdkafka_mock}.h "$dir/include/librdkafka/" &&
		cp "$source/LICENSES.txt" "$source/src/librdkafka.a" "$dir/" &&
		link_shared "$libs" &&
		echo "$dir/librdkafka.so.1 $rpath" >"$dir/libs-shared" &&
		echo "$dir/librdkafka.a $libs" >"$dir/libs"
}

build() {
	local source
	source=$(unpacked) || fail "there is no librdkafka in ${given:-$archive}: it has no src/rdkafka.h"
	echo "librdkafka: building $(version_of "$source"), once"
	{ compile "$source" && keep "$source"; } >>"$log" 2>&1 ||
		fail "cannot build it, see $log; next step: make setup names missing headers (OpenSSL, zlib, zstd), or make LIBRDKAFKA=system"
}

# Only the library itself knows what it was built with.
system_features() (
	scratch=$(mktemp -d)
	trap 'rm -rf "$scratch"' EXIT
	cat >"$scratch/features.c" <<-'END'
		#include <librdkafka/rdkafka.h>
		#include <stdio.h>
		int main(void)
		{
			char text[512] = "";
			size_t size = sizeof(text);

			rd_kafka_conf_get(rd_kafka_conf_new(), "builtin.features", text, &size);
			return puts(text) < 0;
		}
	END
	# shellcheck disable=SC2046 # several
	cc -o "$scratch/features" "$scratch/features.c" $("$pkg_config" --cflags --libs rdkafka) && "$scratch/features"
)

# Prints why kchaos cannot use the system's library; nothing if it can.
system_defect() {
	local version features feature lacks=
	if ! version=$("$pkg_config" --modversion rdkafka 2>/dev/null); then
		echo "the system has no librdkafka with headers"
	elif ! "$pkg_config" --atleast-version=$oldest rdkafka; then
		echo "the system's $version is too old: kchaos needs $oldest or newer"
	elif ! features=$(system_features); then
		echo "a program with the system's $version cannot be built or started"
	else
		for feature in ssl gzip zstd; do
			[[ ,$features, == *,$feature,* ]] || lacks="$lacks $feature"
		done
		[ -z "$lacks" ] || echo "the system's $version was built without$lacks"
	fi
}

check_system() {
	local defect next="'make LIBRDKAFKA=' builds $release"
	[ "$(uname -s)" != Darwin ] || next="brew install librdkafka"
	defect=$(system_defect)
	[ -z "$defect" ] || fail "$defect; next step: $next"
}

use_system() {
	local defect cause
	cause="cannot download $release ($(head -n 1 "$log"); more in $log)"
	defect=$(system_defect)
	[ -z "$defect" ] ||
		fail "$cause, and $defect; next step: check the network, install npm as a second way, or make LIBRDKAFKA=TARBALL"
	say "$cause: using the system's $("$pkg_config" --modversion rdkafka); to try again: rm -r $dir"
	mkdir -p "$dir/include"
	ln -sfn "$("$pkg_config" --variable=includedir rdkafka)/librdkafka" "$dir/include/librdkafka"
	"$pkg_config" --libs rdkafka | tee "$dir/libs-shared" >"$dir/libs"
}

main() {
	local wanted="${given:-$checksum} ${options[*]}"
	mkdir -p "$dir"
	work=$(cd "$dir" && pwd)/work
	# Two makes at once, such as those of two MODEs, build it once.
	exec 9>"$dir/lock"
	if has flock; then flock 9; fi
	if [ -e "$dir/libs" ] && [ "$(cat "$dir/wanted" 2>/dev/null)" = "$wanted" ]; then return; fi
	rm -rf "$work" "$dir"/{include,libs,libs-shared,LICENSES.txt}
	mkdir -p "$work/source"
	: >"$log"
	if [ -n "$given" ]; then
		from_given >>"$log" 2>&1 || fail "cannot get $given: $(head -n 1 "$log")"
		build
	elif { from_release || from_npm || from_debian; } 3>&2 >>"$log" 2>&1; then
		build
	else
		use_system
	fi
	echo "$wanted" >"$dir/wanted"
	rm -rf "$work"
}

if [ "$1" = --check-system ]; then check_system; else main; fi

#!/bin/bash
# kchaos compiles without a warning and links: for arm64 macOS with zig's clang, and with GCC from conda-forge.
# COMPILERS chooses macos or gcc. The libraries' headers are this machine's.
# Covers: src/base/os_portable Makefile compose/host/compiler.sh
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
readonly zig_version=0.17.1 tools=$top/build/tools
readonly modules=(libcurl jansson yaml-0.1 openssl libpcap zlib libzstd liblz4)
cd "$top" || exit 3
[ "$(uname -m)" = x86_64 ] || skip_all "its compilers are for x86-64"

# Only those of the libraries: the others would hide the system headers of the target.
copy_headers() {
	local name folder
	mkdir -p "$work/include"
	for folder in /usr/include "/usr/include/$(cc -print-multiarch)" build/librdkafka/include; do
		for name in "$folder"/{curl,openssl,pcap,librdkafka,jansson{,_config}.h,yaml.h,zlib.h,zconf.h,zstd{,_errors}.h}; do
			[ ! -e "$name" ] || cp -RL "$name" "$work/include/"
		done
	done
}

# build NAME CC FLAGS [NAME=VALUE...] TARGET
build() {
	make -j"$(nproc)" MODE=release WERROR=1 PKGS= BUILD="$work/$1" CC="$2" RDKAFKA_CFLAGS= \
		CFLAGS="-g0 -isystem $work/include $3" "${@:4}" >"$work/$1.out" 2>&1 && return
	tail -n 60 "$work/$1.out" | sed 's/^/# /'
	return 1
}

# Empty functions with the names that the libraries export. Any other name must be in macOS' libSystem.
library_stubs() {
	local word files=(build/librdkafka/librdkafka.so.1)
	[ -e "${files[0]}" ] || files=("$(cc -print-file-name=librdkafka.so)")
	for word in $(pkg-config --libs-only-l "${modules[@]}"); do files+=("$(cc -print-file-name="lib${word#-l}.so")"); done
	nm -D --defined-only "${files[@]}" | awk '$2 ~ /[TDBR]/ { sub(/@.*/, "", $3); print "void " $3 "(void) {}" }' | sort -u
}

for_macos() {
	local zig=$tools/zig-$zig_version
	[ -d "$zig" ] || PIP_ROOT_USER_ACTION=ignore python3 -m pip install -q --disable-pip-version-check --target "$zig" "ziglang==$zig_version" || exit 3
	export ZIG_GLOBAL_CACHE_DIR=$work/cache ZIG_LOCAL_CACHE_DIR=$work/cache
	# Asked for its version, it leaves a file in the current folder.
	printf '#!/bin/sh\n[ "$*" != --version ] || cd "%s"\nexec "%s" cc -target aarch64-macos "$@"\n' "$work" "$zig/ziglang/zig" >"$work/zcc"
	chmod +x "$work/zcc"
	library_stubs >"$work/stubs.c"
	"$work/zcc" -w -fno-builtin -g0 -c -o "$work/stubs.o" "$work/stubs.c" || exit 3
	check "it compiles and links for arm64 macOS" build macos "$work/zcc" -fno-sanitize=undefined PORTABLE=1 LIBS="$work/stubs.o" all
	check "the program is a Mach-O file for arm64" test "$(od -An -tx1 -N8 "$work/macos/kchaos" | tr -d ' ')" = cffaedfe0c000001
}

# As the workflows and the action get it.
with_gcc() {
	local folder
	command -v micromamba >/dev/null || { skip "GCC from conda-forge" "it is installed with micromamba, which is not here" && return; }
	folder=$(compose/host/compiler.sh --install "$tools/gcc") || exit 3
	check "it compiles with the GCC of conda-forge, and with the unsigned char of arm64 Linux" build gcc "$folder/cc" -funsigned-char \
		LIBS="$(cat build/librdkafka/libs 2>/dev/null || pkg-config --libs rdkafka) $(pkg-config --libs "${modules[@]}") -lm" all
	check "that program validates a scenario" "$work/gcc/kchaos" validate -q scenarios/homework.yaml
	check "and needs nothing from the compiler's folder" test "$(ldd "$work/gcc/kchaos" | grep -c "$tools")" = 0
}

copy_headers
for compiler in ${COMPILERS:-macos gcc}; do
	if [ "$compiler" = macos ]; then for_macos; else with_gcc; fi
done

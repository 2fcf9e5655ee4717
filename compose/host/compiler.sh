#!/bin/bash
# The compilers that kchaos is built and analysed with.
#
#	compiler.sh                     silent if $CC, or else cc, is new enough
#	compiler.sh --install FOLDER    installs GCC from conda-forge, and prints the folder for the PATH that has it as cc
#	compiler.sh --llvm TOOL         prints the command of clang or clang-tidy; with apt, that is also its package
#
# Exit 3: it is too old, or cannot be installed.
set -euo pipefail
readonly gcc=16 llvm=22

fail() {
	echo "compiler: $*" >&2
	exit 3
}

has() { command -v "$1" >/dev/null 2>&1; }

# Apple numbers its clang in another way, so clang is asked for the newest feature in use.
is_new_enough() {
	${CC:-cc} -std=c23 -E -x c - >/dev/null 2>&1 <<-END
		#if defined(__clang__) ? !defined(__has_embed) : __GNUC__ < $gcc
		#error
		#endif
	END
}

check() {
	is_new_enough ||
		fail "${CC:-cc} is missing or too old: kchaos is C23, and needs GCC $gcc or clang 19; next step: install one, and give it to make, as in 'make CC=gcc-$gcc'"
}

conda_platform() { uname -m | sed 's/x86_64/64/; s/^/linux-/'; }

# It takes the headers and libraries of the system, so the program needs nothing from that folder.
install() {
	local conda=micromamba prefix=$1/conda
	has micromamba || conda=conda
	has $conda || fail "cannot install GCC $gcc: there is neither micromamba nor conda; next step: install GCC $gcc as cc"
	[ -d "$prefix" ] || $conda create -q -y -p "$prefix" --override-channels -c conda-forge "gcc_impl_$(conda_platform)=$gcc" >&2 </dev/null ||
		fail "cannot install GCC $gcc from conda-forge, see above; next step: check the network, or install GCC $gcc as cc"
	# They would make each program look for its libraries in this folder.
	rm -f "$prefix"/lib/gcc/*/*/specs
	mkdir -p "$1/bin"
	printf '#!/bin/sh\nexec "%s" --sysroot=/ "$@"\n' "$prefix/bin/$(uname -m)-conda-linux-gnu-gcc" >"$1/bin/cc"
	chmod +x "$1/bin/cc"
	echo "$1/bin"
}

case ${1:-} in
'') check ;;
--install) mkdir -p "${2:?usage: compiler.sh --install FOLDER}" && install "$(cd "$2" && pwd)" ;;
--llvm) if has apt-get; then echo "$2-$llvm"; else echo "$2"; fi ;;
*) echo "usage: compiler.sh [--install FOLDER | --llvm TOOL]" >&2 && exit 2 ;;
esac

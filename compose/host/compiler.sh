#!/bin/bash
# The compilers that kchaos is built and analysed with.
#
#	compiler.sh                     silent if $CC is new enough; without it, if --find finds one
#	compiler.sh --find [FIRST]      prints the first that is new enough of FIRST, cc, and the usual names of GCC and clang
#	compiler.sh --package           prints the package of this system that has one, if there is any
#	compiler.sh --install FOLDER    installs GCC from conda-forge, and prints the folder for the PATH that has it as cc
#	compiler.sh --llvm TOOL         prints the command of clang or clang-tidy; with apt, that is also its package
#
# Exit 3: it is too old, or cannot be installed.
set -euo pipefail
readonly gcc=16 llvm=22 clangs=(clang-{23..19})

fail() {
	echo "compiler: $*" >&2
	exit 3
}

has() { command -v "$1" >/dev/null 2>&1; }

# is_new_enough COMMAND : Apple numbers its clang in another way, so clang is asked for the newest feature in use.
is_new_enough() {
	$1 -std=c23 -E -x c - >/dev/null 2>&1 <<-END
		#if defined(__clang__) ? !defined(__has_embed) : __GNUC__ < $gcc
		#error
		#endif
	END
}

find_compiler() {
	local command
	for command in ${1:+"$1"} cc "gcc-$gcc" gcc clang "${clangs[@]}"; do
		if is_new_enough "$command"; then echo "$command" && return; fi
	done
	return 3
}

# With apt, the plain `clang` may be too old.
find_package() {
	local known name
	if has apt-get; then
		known=$(apt-cache search --names-only '^clang-[0-9]+$' 2>/dev/null) || true
		for name in "${clangs[@]}"; do
			if grep -q "^$name " <<<"$known"; then echo "$name" && return; fi
		done
	elif [ "$(uname -s)" = Linux ] && ! has clang; then
		echo clang
	fi
}

check() {
	local found next
	if [ -n "${CC:-}" ] && is_new_enough "$CC"; then return; fi
	if found=$(find_compiler); then
		[ -n "${CC:-}" ] || return 0
		next="omit CC, and make takes $found"
	elif found=$(find_package) && [ -n "$found" ]; then
		next="install the package $found"
	elif [ "$(uname -s)" = Darwin ]; then
		next="install Xcode 16.3 or newer"
	else
		next="install one, or run 'compose/host/compiler.sh --install DIR' and put DIR/bin first on the PATH"
	fi
	fail "${CC:-cc} is missing or too old: kchaos is C23, and needs GCC $gcc or clang 19; next step: $next"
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
--find) find_compiler "${2:-}" ;;
--package) find_package ;;
--install) mkdir -p "${2:?usage: compiler.sh --install FOLDER}" && install "$(cd "$2" && pwd)" ;;
--llvm) if has apt-get; then echo "$2-$llvm"; else echo "$2"; fi ;;
*) echo "usage: compiler.sh [--find [FIRST] | --package | --install FOLDER | --llvm TOOL]" >&2 && exit 2 ;;
esac

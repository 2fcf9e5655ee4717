#!/bin/bash
# README's commands on macOS, Fedora and WSL2, with fakes for what those systems have; and how much a build prints.
# shellcheck disable=SC2016,SC2317 # texts for the shell of the fakes; check calls the functions
set -uo pipefail
# shellcheck source=tests/replay/lib/machine_lib.sh
. "$(dirname "$0")/../lib/machine_lib.sh"

# A clone with two sources, whose other scripts do nothing.
clone=$work/clone
mkdir -p "$clone"/{src/cli,src/runner/report/html,src/packaging,compose/host,tests}
cp "$top/compose/host/"{pkg-config,packages,compiler}.sh "$clone/compose/host/"
cp "$top/.python-version" "$clone/"
cp "$top/src/packaging/join.sh" "$clone/src/packaging/"
touch "$clone"/src/{cli/{main,other}.c,runner/report/html/{page.css,page.js,package-lock.json}}
for script in src/runner/report/html/uplot.sh src/packaging/{build-id,embed,librdkafka}.sh tests/run.sh; do
	printf '#!/bin/sh\necho "%s $*" >>%s\nmkdir -p build/page\n' "$script" "$work/calls" >"$clone/$script"
	chmod +x "$clone/$script"
done

# make_there ARGUMENT... : without a variable, as under sudo
make_there() {
	: >"$work/calls"
	env -i PATH="$work/bin" "$(type -P make)" -C "$clone" --no-print-directory -f "$top/Makefile" "$@" >"$work/said" 2>&1
	rc=$?
}

# ---- macOS, where Homebrew's libpcap is in a folder of its own ----

machine Darwin brew cc make
real pkg-config touch cmp
mkdir -p "$work/opt/libpcap/lib/pkgconfig" "$work/usual"
for module in libcurl jansson yaml-0.1 openssl zlib libzstd liblz4 rdkafka check; do
	printf 'Name: x\nDescription: x\nVersion: 9\nLibs: -l%s\n' "$module" >"$work/usual/$module.pc"
done
fake pkg-config "PKG_CONFIG_LIBDIR=$work/usual exec $(type -P pkg-config) \"\$@\""
make_there all
check "a library that pkg-config lacks stops the build, and is named" said 2 '*does not find the library libpcap; next step: make setup*'
check "before anything is compiled" not called '^cc .* -c '
printf 'Name: x\nDescription: x\nVersion: 9\nLibs: -L/keg -lpcap\n' >"$work/opt/libpcap/lib/pkgconfig/libpcap.pc"
there compose/host/packages.sh build
check "after 'brew install libpcap' nothing is missing" said 0 ''
fake cc 'exit 1'
make_there all
check "a compiler that is too old stops the build, and is named" said 2 '*cc is missing or too old*GCC 16*next step*'
check "before it gets a source" not called '^cc .* -c '
fake cc
make_there all
check "and the program is linked with it" called '^cc .* -o build/release/kchaos .*-L/keg.* -lpcap'
check "a build prints one line" said 0 'make: compiling into build/release; V=1 shows each command'
make_there V=1 all
check "and with V=1 each command" said 0 '*-c -o build/release/src/cli/main.o*'

# last_of PATTERN : of each call of the compiler, the last flag that matches
last_of() { awk -v pattern="$1" '/^cc .* -c / { for (i = 1; i <= NF; i++) if ($i ~ pattern) last = $i; print last }' "$work/calls" | sort -u | xargs; }
check "code that waits is optimised less" test "$(last_of '^-O')" = "-O1 -Og"
make_there CFLAGS='-O2 -flto -Wshadow' CPPFLAGS=-D_FORTIFY_SOURCE=3 all
check "a packager's level holds for each file" test "$(last_of '^-O')" = -O2
check "and so do their warnings" test "$(last_of shadow)" = -Wshadow
check "their CPPFLAGS are used" called '^cc .*_FORTIFY_SOURCE=3.* -c '
check "and meet no second definition" not called _FORTIFY_SOURCE=2
check "the linker gets their CFLAGS, too" called '^cc .* -flto .*-o build/release/kchaos '

fake python3 "echo Python 3.15.0"
fake true
make_there MAKE=true test
check "make test says first what it leaves out, and needs no other tool" said 0 'make: only the unit tests run on Darwin*'
check "and runs the tests" called '^tests/run.sh test'

mkdir "$work/site"
echo 'import platform; platform.system = lambda: "Darwin"' >"$work/site/sitecustomize.py"
fake unit 'echo "unit: 3 passed, 0 failed"'
scripts=$(($("$top/tests/run.sh" --list test | wc -l) - 1))
PYTHONPATH=$work/site BUILD=$work/bin "$top/tests/run.sh" test >"$work/said" 2>&1
rc=$?
check "the others count as skipped" said 0 "*3 passed, 0 failed, $scripts skipped"

# ---- Fedora ----

machine Linux dnf gnuplot xmllint python3
fake fc-list 'echo DejaVuSans.ttf'
there compose/host/packages.sh writeup
check "no package is asked for that Fedora lacks" said 0 ''
check "the shop's file gets a label for SELinux" grep -q 'Shop.base64:ro,z' "$top/compose/shop/compose.yaml"

# ---- WSL2, in a clone that Git for Windows has made ----

keeps_line_ends() {
	git init -q "$work/windows" && cp "$top/.gitattributes" "$top/Makefile" "$work/windows/" &&
		git -C "$work/windows" add . && rm "$work/windows/Makefile" &&
		git -C "$work/windows" -c core.autocrlf=true checkout-index -a -f && cmp "$top/Makefile" "$work/windows/Makefile"
}
if command -v git >/dev/null; then check "files keep their line ends" keeps_line_ends; else skip "line ends" "git is not installed"; fi

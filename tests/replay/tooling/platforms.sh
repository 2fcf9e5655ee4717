#!/bin/bash
# README's commands on macOS, Ubuntu, Fedora and WSL2, and the action's build on GitHub's runners, with fakes for what those
# systems have; and how much a build prints.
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

# make_there ARGUMENT... : without a variable, as under sudo. OWN_PATH comes first on the PATH.
make_there() {
	: >"$work/calls"
	env -i PATH="${OWN_PATH:+$OWN_PATH:}$work/bin" "$(type -P make)" -C "$clone" --no-print-directory -f "$top/Makefile" "$@" >"$work/said" 2>&1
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

# ---- Ubuntu, whose cc is too old ----

old='[ "$1" != -std=c23 ]'
new='while [ $# -gt 1 ]; do [ "$1" != -o ] || { echo "#!/bin/sh" >"$2" && chmod +x "$2"; }; shift; done'

# ubuntu PACKAGE... : with all libraries, and an apt that knows these compilers
ubuntu() {
	machine Linux apt-get make curl pkg-config
	real touch cmp chmod install
	fake cc "$old"
	fake clang "$old"
	fake apt-cache "for name in $*; do echo \$name - a compiler; done"
	rm -rf "$clone/build"
}
compilers() { sed -n 's/ .* -o build.*//p' "$work/calls" | sort -u | xargs; }

ubuntu clang-18 clang-19 clang-20
there compose/host/packages.sh build
check "make setup names the newest clang that apt has" said 3 '*sudo apt-get install -y --no-install-recommends clang-20'
make_there all
check "so does make" said 2 '*cc is missing or too old*install the package clang-20*'
fake clang-20 "$new"
there compose/host/packages.sh build
check "with it, nothing is missing" said 0 ''
make_there all
check "and make finds it" test "$rc $(compilers)" = '0 clang-20'
fake gcc-16 "$new"
make_there all
check "GCC comes before clang" test "$rc $(compilers)" = '0 gcc-16'
make_there CC=clang all
check "a CC that is too old is not replaced in silence" said 2 '*clang is missing or too old*omit CC, and make takes gcc-16*'

mkdir "$clone/docs" "$work/own"
cp -R "$top"/{scenarios,README.md,CHANGELOG.md} "$clone/"
cp -R "$top"/compose/{*.yaml,shop,image,connect} "$clone/compose/"
make_there CC=clang-20 all
make_there install DESTDIR="$work/root"
check "make install compiles nothing after make CC=clang-20" test "$rc:$(compilers)" = 0:
ubuntu
printf '#!/bin/sh\necho "own $*" >>%s\n%s\n' "$work/calls" "$new" | install /dev/stdin "$work/own/cc"
OWN_PATH=$work/own make_there all
touch "$clone/src/cli/main.c"
make_there install DESTDIR="$work/root"
check "it has the compiler of the build, although sudo's PATH lacks it" test "$rc $(compilers)" = '0 own'
rm "$work/own/cc"
fake clang-19 "$new"
make_there install DESTDIR="$work/root"
check "and finds another if that is gone" test "$rc $(compilers)" = '0 clang-19'

ubuntu clang-15
there compose/host/packages.sh build
check "where apt has none, make setup names another way" said 3 '*too old*compiler.sh --install DIR*'

# ---- GitHub's runners, without a release ----

mkdir -p "$clone/.github" "$work/kchaos/bin"
cp -R "$top/.github/actions" "$clone/.github/"
echo '#!/bin/sh' | install /dev/stdin "$work/kchaos/bin/kchaos"

# runner MACHINE PACKAGE... : its make only notes the compiler that it finds
runner() {
	ubuntu "${@:2}"
	real nproc
	rm -rf "$work/temp" && mkdir -p "$work/temp" "$clone/build/package"
	tar -C "$work" -czf "$clone/build/package/kchaos-linux-$1.tar.gz" kchaos
	fake uname "if [ \$1 = -m ]; then echo $1; else echo Linux; fi"
	fake id 'echo ${AS:-501}'
	fake sudo 'shift; AS=0 exec "$@"'
	fake apt-get 'for name; do case $name in clang-*) cp "$HOME/bin/curl" "$HOME/bin/$name" ;; esac; done'
	fake make 'echo "built with ${CC:-$(command -v $("$2/compose/host/compiler.sh" --find))}"'
}

# action_builds [NAME=VALUE...]
action_builds() {
	: >"$work/calls"
	env -i PATH="$work/bin" HOME="$work" RUNNER_TEMP="$work/temp" GITHUB_OUTPUT="$work/temp/output" "$@" \
		"$clone/.github/actions/kchaos/action.sh" build >"$work/said" 2>&1
	rc=$?
}

runner x86_64 clang-22
fake clang-22
action_builds CC=cc
check "on ubuntu-latest the action takes the runner's clang, whatever CC the job has" said 0 'built with */clang-22'
check "and installs nothing" not called '^sudo'
runner aarch64 clang-18 clang-19
action_builds
check "on ubuntu-24.04-arm it takes that of apt" said 0 '*installing clang-19*built with */clang-19'
runner x86_64 clang-15
fake conda 'mkdir -p "$5/bin" && cp "$HOME/bin/curl" "$5/bin/x86_64-conda-linux-gnu-gcc"'
action_builds
check "on ubuntu-22.04 it takes the GCC of conda-forge" said 0 '*built with */kchaos-gcc/bin/cc'
runner aarch64 clang-15
action_builds
check "with none of them, it asks for a release" said 3 "*::error*no newer one could be installed*set 'release'"

# ---- Fedora ----

machine Linux dnf make curl pkg-config
fake cc "$old"
there compose/host/packages.sh build
check "dnf is asked for clang if cc is too old" said 3 '*sudo dnf install -y clang'
machine Linux dnf xmllint python3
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

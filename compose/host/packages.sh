#!/bin/bash
# Makes sure that what a group of tasks needs is installed:
#
#	packages.sh GROUP...    one of the functions group_* below, such as build, engine, test or lint
#	packages.sh --python    prints the first python3 of the PATH that has the modules of the tests
#
# A need counts as met however the tool got here (a probe, not a package name), so nothing is
# installed over a hand-made set-up. Nothing missing: silent. Otherwise, as root on a system with
# apt, the missing ones are installed; else one line has the command for apt, dnf or Homebrew. Exit 3: cannot.
set -euo pipefail
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin

# Packages go by Debian's names. Those that Fedora or Homebrew call otherwise; "-": there is none.
readonly other_names='
bsdextrautils         util-linux              util-linux
busybox-static        busybox                 -
clang                 clang                   llvm
clang-format          clang-tools-extra       clang-format
clang-tidy            clang-tools-extra       llvm
check                 check-devel             check
default-jdk-headless  java-devel              openjdk
docker-cli            docker-cli              docker
docker.io             moby-engine             -
dpkg-dev              dpkg-dev                dpkg
fonts-liberation      liberation-sans-fonts   font-liberation
iproute2              iproute                 -
iptables              iptables-nft            -
iputils-ping          iputils                 -
libc6-dev             glibc-devel             -
libclang-rt-dev       compiler-rt             llvm
libcurl4-openssl-dev  libcurl-devel           curl
libjansson-dev        jansson-devel           jansson
liblz4-dev            lz4-devel               lz4
libpcap-dev           libpcap-devel           libpcap
librdkafka-dev        librdkafka-devel        librdkafka
librsvg2-bin          librsvg2-tools          librsvg
libssl-dev            openssl-devel           openssl@4
libxml2-utils         libxml2                 libxml2
libyaml-dev           libyaml-devel           libyaml
libzstd-dev           libzstd-devel           zstd
lintian               -                       -
lua-check             -                       luacheck
mmdebstrap            -                       -
musl-tools            musl-gcc                -
npm                   npm                     node
openssh-client        openssh-clients         openssh
openssh-server        openssh-server          openssh
perl                  perl-Test-Harness       perl
pkg-config            pkgconf-pkg-config      pkgconf
poppler-utils         poppler-utils           poppler
procps                procps-ng               -
python3-jsonschema    python3-jsonschema      -
python3-yaml          python3-pyyaml          -
qemu-system-x86       qemu-system-x86         qemu
shellcheck            ShellCheck              shellcheck
uidmap                shadow-utils            -
xz-utils              xz                      xz
zlib1g-dev            zlib-devel              zlib
'

readonly compiler=${0%/*}/compiler.sh
missing=()
lacks_compiler=

say() { printf 'packages: %s\n' "$*" >&2; }

fail() {
	say "$*"
	exit 3
}

is_linux() { [ "$(uname -s)" = Linux ]; }

is_root() { [ "$(id -u)" = 0 ]; }

has() { command -v "$1" >/dev/null 2>&1; }

# need PACKAGE PROBE... : the package is missing when the probe fails.
need() {
	local package=$1
	shift
	"$@" >/dev/null 2>&1 || missing+=("$package")
}

# at_least VERSION COMMAND... : for tools that distributions have only in older versions. The command prints the version.
at_least() {
	local found
	found=$("${@:2}" 2>/dev/null </dev/null | grep -oE '[0-9]+(\.[0-9]+)*' | sed -n 1p) || true
	awk -v found="$found" -v wanted="$1" 'BEGIN { split(found, f, "."); split(wanted, w, ".")
		exit !(f[1] + 0 > w[1] + 0 || f[1] + 0 == w[1] + 0 && f[2] + 0 >= w[2] + 0) }' ||
		fail "$2 $1 or newer is needed, and the PATH has ${found:-none}; next step: install it, and put it first on the PATH"
}

need_python() { at_least "$(<"${0%/*}/../../.python-version")" python3 --version; }

need_node() {
	at_least 26 node --version
	need npm has npm
}

# need_llvm TOOL
need_llvm() {
	local command
	command=$("$compiler" --llvm "$1")
	need "$command" has "$command"
}

# libraries PACKAGE:MODULE...
libraries() {
	local pair
	for pair in "$@"; do
		need "${pair%%:*}" "${0%/*}/pkg-config.sh" --exists "${pair#*:}"
	done
}

# python_with CODE : prints the first python3 that can run it. That of a venv does not see the system's packages.
python_with() {
	local python
	while read -r python; do
		if "$python" -c "$1" </dev/null 2>/dev/null; then echo "$python" && return; fi
	done <<<"$(type -ap python3)"
	return 1
}

tests_python() { python_with 'import yaml; from jsonschema import Draft202012Validator'; }

python_modules() {
	need python3 has python3
	if tests_python >/dev/null; then return; fi
	if ! is_linux || python_with 'import yaml, jsonschema' >/dev/null; then
		fail "the tests need jsonschema 4 or newer, which this system has no package of; run in a venv: python3 -m pip install -U pyyaml jsonschema"
	fi
	need python3-yaml /usr/bin/python3 -c 'import yaml'
	missing+=(python3-jsonschema)
}

# Debian 12 has the client inside docker.io, later ones apart.
client_package() {
	if ! has apt-cache || [ -n "$(apt-cache search --names-only '^docker-cli$' 2>/dev/null)" ]; then
		echo docker-cli
	else
		echo docker.io
	fi
}

# fuzzer_runtime CLANG
fuzzer_runtime() { compgen -G "$("$1" -print-resource-dir)/lib/*/libclang_rt.fuzzer*"; }

c_headers() { cc -E - <<<'#include <stdio.h>'; }

# All for a build but its compiler. On Linux librdkafka is downloaded, and built with any cc; elsewhere it is the system's.
group_base() {
	need make has make
	need gcc has cc
	need libc6-dev c_headers
	need pkg-config has pkg-config
	libraries libcurl4-openssl-dev:libcurl libjansson-dev:jansson libyaml-dev:yaml-0.1 libssl-dev:openssl libpcap-dev:libpcap
	libraries zlib1g-dev:zlib libzstd-dev:libzstd liblz4-dev:liblz4
	if is_linux && [ "${LIBRDKAFKA:-}" != system ]; then
		need curl has curl
		# Debian's curl only recommends them.
		if has dpkg; then need ca-certificates test -s "${SSL_CERT_FILE:-/etc/ssl/certs/ca-certificates.crt}"; fi
	else
		libraries librdkafka-dev:rdkafka
	fi
}

# No package replaces a CC that the user has named. In a new container, apt knows no packages before an update.
group_compiler() {
	local package=
	if "$compiler" 2>/dev/null; then return; fi
	if [ -z "${CC:-}" ]; then
		if has apt-get && is_root; then apt-get -q update >/dev/null 2>&1 || true; fi
		package=$("$compiler" --package)
	fi
	if [ -n "$package" ]; then missing+=("$package"); else lacks_compiler=yes; fi
}

group_build() {
	group_base
	group_compiler
}

group_unit() { libraries check:check; }

# The client; where there is no sign of Docker at all, the daemon too.
group_engine() {
	if has docker; then return; fi
	missing+=("$(client_package)")
	if is_linux && [ -z "${DOCKER_HOST:-}" ] && [ ! -e /var/run/docker.sock ]; then group_daemon; fi
}

group_daemon() {
	need docker.io has dockerd
	need iptables has iptables
}

# All that `make test` needs. Elsewhere than on Linux it has only the unit tests.
group_test() {
	local group
	group_build
	group_unit
	need_python
	is_linux || return 0
	for group in engine witness ci shells writeup; do "group_$group"; done
}

group_image() {
	need mmdebstrap has mmdebstrap
	need maven has mvn
	need default-jdk-headless has jlink
}

# Without root, mmdebstrap works in a user namespace.
group_helper() {
	need mmdebstrap has mmdebstrap
	is_root || need uidmap has newuidmap
}

group_java() {
	at_least 25 javac --version
	at_least 3.10 mvn -B --version
}

group_lint() {
	local tool
	group_java
	group_unit
	need_python
	need_node
	need_llvm clang
	need_llvm clang-tidy
	for tool in clang-format cppcheck shellcheck; do
		need "$tool" has "$tool"
	done
	need lua-check has luacheck
}

group_coverage() {
	need gcovr has gcovr
	need xz-utils has xz
}

group_fuzz() {
	local clang
	clang=$("$compiler" --llvm clang)
	need_llvm clang
	need "libclang-rt${clang#clang}-dev" fuzzer_runtime "$clang"
}

group_witness() {
	need kcat has kcat
	need jq has jq
	need xz-utils has xz
	need procps has pgrep
	need openssl has openssl
	need mandoc has mandoc
	need bsdextrautils has col
	python_modules
}

# An sshd to be started at a port of a test's own; Debian starts the usual one, too, where there is a service manager.
group_ssh() {
	need openssh-client has ssh
	need openssh-server has sshd
}

group_ci() {
	need libxml2-utils has xmllint
	need perl has prove
	python_modules
}

# Half a gigabyte where neither is there: only for those who ask for it.
group_page() {
	need npm has npm
}

group_browser() {
	need xz-utils has xz
	need_node
	has chromium-browser || has google-chrome || need chromium has chromium
}

# What the tests of the write-up look at it with.
group_writeup() {
	need libxml2-utils has xmllint
	# Fedora has none; its checks are then skipped.
	if has apt-get; then need cmark-gfm has cmark-gfm; fi
	need python3 has python3
}

# What compiles against the C library of Alpine.
group_musl() {
	need musl-tools has musl-gcc
	need busybox-static has busybox
}

# What converts the write-up and counts its pages, in the font that it asks for.
group_paper() {
	need pandoc has pandoc
	need librsvg2-bin has rsvg-convert
	need poppler-utils has pdfinfo
	need fonts-liberation compgen -G '/usr/share/fonts/*/liberation*/LiberationSans-Regular.ttf'
}

# What completions are tried in.
group_shells() {
	need zsh has zsh
	need fish has fish
}

# To make packages, and to look at them.
group_package() {
	need dpkg-dev has dpkg-shlibdeps
	need binutils has strip
	need lintian has lintian
	need man-db has man
	need git has git
}

# A virtual machine with another kernel (tests/live/platforms/kernel.sh).
group_guest() {
	need qemu-system-x86 has qemu-system-x86_64
	need mmdebstrap has mmdebstrap
	need e2fsprogs has mke2fs
}

group_kubernetes() {
	need containernetworking-plugins test -x /usr/lib/cni/bridge
	need containerd has containerd
	need runc has runc
	need iproute2 has ip
	need openssl has openssl
}

# Three engines of its own on one machine (tests/live/hosts/bed.sh), and what looks at them.
group_hosts() {
	group_engine
	group_daemon
	need iproute2 has ip
	need openssl has openssl
	need busybox-static has busybox
	need iputils-ping has ping
	need kcat has kcat
}

# An engine of its own for an ordinary user (tests/live/user/run.sh).
group_user() {
	group_daemon
	need iproute2 has ip
	need git has git
	need jq has jq
	need python3 has python3
}

once_each() { printf '%s\n' "$@" | LC_ALL=C sort -u | xargs; }

# command_line COLUMN COMMAND : the command with the missing packages, as that column of other_names has them
command_line() {
	local package name known='' unknown=''
	for package in $(once_each "${missing[@]}"); do
		name=$(awk -v package="$package" -v column="$1" '$1 == package { print $column }' <<<"$other_names")
		if [ "$name" = - ]; then unknown="$unknown $package"; else known="$known ${name:-$package}"; fi
	done
	# shellcheck disable=SC2086 # package names hold no blanks
	echo "${known:+$2 $(once_each $known)}${unknown:+ # and from elsewhere, by their names in Debian:$unknown}"
}

advice() {
	local apt dnf brew
	apt=$(command_line 1 "sudo apt-get install -y --no-install-recommends")
	dnf=$(command_line 2 "sudo dnf install -y")
	brew=$(command_line 3 "brew install")
	if has apt-get; then
		echo "run: $apt"
	elif has dnf; then
		echo "run: $dnf"
	elif ! is_linux; then
		echo "run: $brew"
	else
		echo "run this system's equivalent of '$apt', '$dnf' or '$brew'"
	fi
}

install() {
	local names log
	if ! has apt-get || ! is_root; then fail "some are missing; $(advice)"; fi
	names=$(once_each "${missing[@]}")
	say "installing $names"
	log=$(mktemp)
	# One vendor's broken source must not stop the rest: what matters is the install.
	# shellcheck disable=SC2086 # package names hold no blanks
	if ! { apt-get -q update || true; apt_install $names; } >"$log" 2>&1; then
		tail -n 15 "$log" >&2
		rm -f "$log"
		fail "cannot install $names: see apt's words above; next step: apt-get update, then try again"
	fi
	rm -f "$log"
}

# Waits for another apt instead of failing on its lock.
apt_install() {
	DEBIAN_FRONTEND=noninteractive apt-get -q -o DPkg::Lock::Timeout=300 \
		install -y --no-install-recommends "$@" </dev/null
}

main() {
	local group
	if [ "${1:-}" = --python ]; then
		tests_python
		return
	fi
	for group in "${@:-}"; do
		if ! declare -F "group_$group" >/dev/null; then
			say "no group \"$group\"; there are: $(declare -F | sed -n 's/.* group_//p' | xargs)"
			exit 2
		fi
		"group_$group"
	done
	if [ ${#missing[@]} -gt 0 ]; then install; fi
	if [ -n "$lacks_compiler" ]; then "$compiler"; fi
}

main "$@"

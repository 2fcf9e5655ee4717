#!/bin/bash
# What the set-up asks for and says on other machines than this one: packages.sh, engine.sh, get.sh and the Makefile.
# shellcheck disable=SC2016 # texts for the shell of the fakes
set -uo pipefail
# shellcheck source=tests/replay/lib/machine_lib.sh
. "$(dirname "$0")/../lib/machine_lib.sh"
packages=compose/host/packages.sh
engine=compose/host/engine.sh
get=compose/image/get.sh

# lacking MODULES SYSTEM [PROGRAM...] : asks for what `make run` needs
lacking() {
	machine "${@:2}" make cc curl docker
	fake pkg-config "case \$2 in $1) exit 1 ;; esac"
	there $packages build engine
}

lacking 'check|rdkafka' Linux apt-get
check "make run needs no test library, system librdkafka, npm or mmdebstrap" said 0 ''
lacking 'jansson|openssl|libpcap' Linux apt-get
check "one line for apt" said 3 'packages: some are missing; run: sudo apt-get install -y --no-install-recommends libjansson-dev libpcap-dev libssl-dev'
machine Linux apt-get dpkg make cc curl pkg-config
there SSL_CERT_FILE="$work/none" $packages build
check "the download of librdkafka needs certificates" said 3 '*recommends ca-certificates'
lacking 'jansson|openssl' Linux dnf
check "one line for dnf" said 3 'packages: some are missing; run: sudo dnf install -y jansson-devel openssl-devel'
there $packages helper
check "a package that dnf lacks is not given to it" said 3 '*install -y shadow-utils # *: mmdebstrap'
lacking 'rdkafka|openssl|libzstd' Darwin brew
check "one line for Homebrew" said 3 'packages: some are missing; run: brew install librdkafka openssl@4 zstd'
lacking openssl Linux
check "all three for another package manager" said 3 "*apt-get*libssl-dev*dnf*openssl-devel*brew*openssl@4'"
machine Linux apt-get mmdebstrap
there $packages helper
check "without root, mmdebstrap needs uidmap" said 3 '*recommends uidmap'
there $packages
check "without a group, the groups are named" said 2 '*there are: *build*witness*'

# with_java JAVAC MAVEN : their versions
with_java() {
	machine Linux apt-get
	fake javac "echo javac $1"
	fake mvn "echo Apache Maven $2; echo Java version: 99.0.1"
	there $packages java
}

with_java 25.0.3 3.10.0
check "the versions of Java and Maven that are needed will do" said 0 ''
with_java 26 4.0.0
check "so will newer ones" said 0 ''
with_java 17.0.15 3.10.0
check "an older Java is named, and not asked of apt" said 3 'packages: javac 25 or newer is needed, and the PATH has 17.0.15; next step*'
with_java 25.0.3 3.9.16
check "3.9 is older than 3.10" said 3 '*mvn 3.10 or newer is needed, and the PATH has 3.9.16;*'
machine Linux apt-get
there $packages java
check "a tool that is missing has no version" said 3 '*javac 25 or newer is needed, and the PATH has none;*'

machine Linux apt-get xmllint prove
mkdir "$work/venv"
fake python3 'exit 1'
mv "$work/bin/python3" "$work/venv/"
fake python3
there PATH="$work/venv:$work/bin" $packages ci
check "a venv does not hide the system's modules" said 0 ''
there PATH="$work/venv:$work/bin" $packages --python
check "and the tests get the python3 that has them" said 0 "$work/bin/python3"
fake python3 'case $2 in *Draft2020*) exit 1 ;; esac'
there $packages ci
check "a jsonschema that is too old is not asked of apt again" said 3 '*jsonschema 4 or newer*pip install*'

# without_engine SYSTEM CONTEXT ERROR [NAME=VALUE...]
without_engine() {
	machine "$1"
	fake docker "[ \$1 != context ] || exec echo $2; echo '$3' >&2; exit 1"
	there "${@:4}" $engine
}

machine Darwin docker
there $engine
check "the engine is the one that docker finds" said 0 ''
check "which is asked without an address" called '^docker version$'
without_engine Linux rootless refused
check "a context that does not answer is named" said 3 "*context 'rootless': refused; next step: start it, or*"
without_engine Linux default refused DOCKER_CONTEXT=desktop
check "so is that of DOCKER_CONTEXT" said 3 "*context 'desktop'*"
without_engine Linux default refused DOCKER_HOST="unix://$work/none"
check "so is DOCKER_HOST" said 3 "*DOCKER_HOST=unix://$work/none: refused*"
without_engine Linux default 'connect: permission denied'
check "a user outside the group docker is told how to join" said 3 '*usermod -aG docker*'
without_engine Darwin default refused
check "on macOS no daemon is started" said 3 '*start Docker Desktop*'

machine Darwin
fake docker '[ $1 != image ]'
there $get --print
check "an absent image is pulled, without GNU's tools" said 0 $'image: pulling apache/kafka:*\napache/kafka:*'
there KAFKA_IMAGE="kchaos/kafka:$(<"$top/compose/image/VERSION")" $get
check "a name that is only built locally is not pulled" not called '^docker pull'
fake docker '[ $1 = version ] || { echo "no route"; exit 1; }'
there $get
check "without a registry and apt, the cause and the next step" said 3 '*cannot pull*no route*needs Debian or Ubuntu; next step*'

machine Linux apt-config
fake apt-get 'echo "$(. /etc/os-release && echo $ID) /etc/apt/sources.list:1"'
fake mmdebstrap 'for fd in 3 4 5 6 7 8 9; do [ ! -e /dev/fd/$fd ] || echo "$fd is taken"; done; echo made'
PATH="$work/bin" /bin/bash -c ". $top/compose/image/root.sh && make_root root.tar bash" >"$work/said" 2>&1 3<&1 4<&1 5<&1 6<&1 7<&1 8<&1 9<&1
rc=$?
check "mmdebstrap gets none of the file descriptors of a parallel make" said 0 made

# make_with_fakes TARGET : the Makefile among scripts of which helper.sh fails
make_with_fakes() {
	local path
	for path in $packages $engine $get compose/image/helper.sh tests/run.sh build/release/kchaos; do
		fake "${path##*/}" "[ ${path##*/} != helper.sh ]"
		install -D "$work/bin/${path##*/}" "$work/clone/$path"
	done
	: >"$work/calls"
	env -i PATH="$PATH" make -s -C "$work/clone" -f "$top/Makefile" MAKE=true "$1" >"$work/said" 2>&1
	rc=$?
}

make_with_fakes run
check "make run gets to its scenario" called '^kchaos run'
check "without a helper image" not called helper
make_with_fakes setup
check "make setup only warns of a missing helper image" said 0 'setup: warning: *'
make_with_fakes test
check "make test stops at it" said 2 '*Error*'

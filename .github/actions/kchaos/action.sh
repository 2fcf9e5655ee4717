#!/bin/bash
# The steps of action.yml. Its inputs come in variables, and are never read as shell code.
#
#	action.sh download    installs the archive of a release; without one, names the key of the cache
#	action.sh build       builds and installs the archive, unless the cache had it
#	action.sh run         runs kchaos, which writes the summary and annotations, and exits as it does
set -euo pipefail

sources=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
prefix=$RUNNER_TEMP/kchaos
archive=kchaos-linux-$(uname -m).tar.gz

output() { echo "$1=$2" >>"$GITHUB_OUTPUT"; }

# fail CODE TEXT
fail() {
	local text=${2//%/%25}
	text=${text//$'\r'/%0D}
	echo "::error title=kchaos::${text//$'\n'/%0A}" >&2
	exit "$1"
}

unpack() {
	mkdir -p "$prefix"
	tar -C "$prefix" --strip-components=1 --no-same-owner -xzf "$1"
	"$prefix/bin/kchaos" --version ||
		fail 3 "$archive does not run on this system, which needs a recent glibc: use Ubuntu or Debian, or set 'release: none'"
}

# Where the release of the action's own version would be. GitHub names no repository for an action in a checkout.
own_release() {
	local origin tag
	if [ -e "$sources/.git" ]; then
		origin=$(git -C "$sources" remote get-url origin 2>/dev/null) || return 0
		tag=$(git -C "$sources" describe --tags --exact-match 2>/dev/null) || return 0
		[[ $origin != "$GITHUB_SERVER_URL"/* ]] || echo "${origin%.git}/releases/download/$tag"
	elif [ -n "${ACTION_REPOSITORY:-}" ]; then
		echo "$GITHUB_SERVER_URL/$ACTION_REPOSITORY/releases/download/$ACTION_REF"
	fi
}

fetch() { curl --fail --silent --show-error --location --retry 3 --connect-timeout 20 --output "$2" --url "$1"; }

# A build runs on the C library that it was made with, or a newer one.
cache_key() {
	local sum
	sum=$(cd "$sources" && find Makefile src compose scenarios docs/ci -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum)
	echo "kchaos-$(uname -m)-$(getconf GNU_LIBC_VERSION | tr ' ' -)-${sum:0:32}"
}

# install_release URL FOLDER : the folder has the release's SHA256SUMS
install_release() {
	local wanted found
	wanted=$(awk -v name="$archive" '$2 == name || $2 == "*" name { print $1 }' "$2/SHA256SUMS")
	[ -n "$wanted" ] || fail 3 "the release's SHA256SUMS has no line for $archive: set 'release: none' to build kchaos"
	fetch "$1/$archive" "$2/$archive" || fail 3 "cannot download $archive: run the job again, or set 'release: none' to build kchaos"
	found=$(sha256sum <"$2/$archive")
	[ "${found%% *}" = "$wanted" ] ||
		fail 3 "$archive does not have the checksum of SHA256SUMS, and was not unpacked: run the job again, or choose another release"
	unpack "$2/$archive"
}

step_download() {
	local release=${INPUT_RELEASE:-$(own_release)} folder
	[ "$(uname -s)" = Linux ] || fail 3 "this action needs Linux with Docker: set 'runs-on: ubuntu-latest'"
	rm -rf "$prefix"
	output prefix "$prefix"
	echo "$prefix/bin" >>"$GITHUB_PATH"
	if [ "${release:-none}" != none ]; then
		folder=$(mktemp -d "$RUNNER_TEMP/kchaos-download.XXXXXX")
		if fetch "${release%/}/SHA256SUMS" "$folder/SHA256SUMS"; then
			install_release "${release%/}" "$folder"
			return
		fi
		[ -z "${INPUT_RELEASE:-}" ] || fail 3 "cannot download SHA256SUMS with curl from the URL in 'release': correct it, or omit it"
	fi
	echo "There is no release to download: kchaos is taken from the cache, or built."
	output cache-key "$(cache_key)"
}

provide() { "$sources/compose/host/packages.sh" "$1" || sudo -n "$sources/compose/host/packages.sh" "$1"; }

# The compiler is the runner's own, or else from apt, or else from conda-forge. The job's CC is meant for its own code.
step_build() {
	local compiler=$sources/compose/host/compiler.sh folder
	[ ! -x "$prefix/bin/kchaos" ] || return 0
	"$compiler" 2>/dev/null || unset CC
	provide base || fail 3 "packages for the build are missing: install those named above, or set 'release'"
	if ! provide compiler; then
		folder=$("$compiler" --install "$RUNNER_TEMP/kchaos-gcc") ||
			fail 3 "this runner's compiler is too old, and no newer one could be installed: see the lines above, or set 'release'"
		PATH=$folder:$PATH
	fi
	make -C "$sources" -j"$(nproc)" archive || fail 3 "kchaos could not be built: see the lines above, or set 'release'"
	unpack "$sources/build/package/$archive"
	output built true
}

# Appends to `arguments`. The message has no line's text, which may be a secret.
add_options() {
	local line number=0
	while read -r line; do
		number=$((number + 1))
		if [[ $line =~ ^(--[a-z-]+)[[:blank:]]+(.*)$ ]]; then
			arguments+=("${BASH_REMATCH[1]}=${BASH_REMATCH[2]}")
		elif [[ $line == --[a-z]* ]]; then
			arguments+=("$line")
		elif [ -n "$line" ]; then
			fail 2 "line $number of 'options' does not begin with '--': write one option on each line, as in '--seed 7'"
		fi
	done <<<"${INPUT_OPTIONS:-}"
}

step_run() {
	local scenario=${INPUT_SCENARIO:-} compose=${INPUT_CHECK:-} arguments folder code=0
	case ${scenario:+run}${compose:+check} in
	run) arguments=(run) ;;
	check) arguments=(check "--compose=$compose") ;;
	*) fail 2 "give either 'scenario' or 'check', as in 'check: compose.yaml'" ;;
	esac
	# Outside the checkout, which may be the context of a build.
	folder=$(mktemp -d "$RUNNER_TEMP/kchaos-XXXXXX")
	arguments+=("--out=$folder/run")
	[ "${INPUT_RETRY:-0}" = 0 ] || arguments+=("--retry=$INPUT_RETRY")
	add_options
	if [ "${INPUT_LOGS:-}" != true ]; then
		export KCHAOS_SERVICE_LOGS=no
		output excluded "!$folder/run/**/logs/*"
	fi
	"$prefix/bin/kchaos" "${arguments[@]}" ${scenario:+-- "$scenario"} || code=$?
	output exit-code "$code"
	output artifact "${folder##*/}"
	[ ! -d "$folder/run" ] || output directory "$folder/run"
	if [[ $code != [014] || ! -e $folder/run/junit.xml ]]; then
		echo "kchaos ended with exit code $code and without a verdict. The log of the step has the cause." >>"$GITHUB_STEP_SUMMARY"
		fail "$((code ? code : 2))" "kchaos ended with exit code $code and without a verdict: see its message above"
	fi
	return "$code"
}

"step_$1"

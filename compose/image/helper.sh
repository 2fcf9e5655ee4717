#!/bin/bash
# Makes sure that there is an image for the helper containers of network and disk faults. kchaos has the engine
# build it when a fault first needs it. This script does that ahead of time, and where the base image cannot be
# pulled, it builds the image from this system's packages.
#
#	helper.sh            silent when there is one; else builds it
#	helper.sh --force    builds it anyway
#	helper.sh --print    as without an option, and prints its name
#	helper.sh --present  only says by its exit code whether there is one
#
# KCHAOS_HELPER_BASE names another base image; KCHAOS_HELPER_IMAGE names a finished image, and nothing is built.
# Exit 3: cannot build here.
set -euo pipefail
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
readonly here

recipe() { sed -n "s/^#define HELPER_$1 \"\(.*\)\"\$/\1/p" "$here/helper_recipe.h"; }

chosen_base=${KCHAOS_HELPER_BASE:-}
base=${chosen_base:-$(recipe BASE)}
tag=$(recipe TAG)${chosen_base:+-$(printf %.120s "$chosen_base" | tr -c 'A-Za-z0-9' -)}
readonly chosen_base base tag

# shellcheck source=compose/image/root.sh
. "$here/root.sh"

work=

say() { printf 'image: %s\n' "$*" >&2; }

fail() {
	say "$*"
	exit 3
}

has_image() { docker image inspect "$1" >/dev/null 2>&1; }

find_image() {
	if has_image "${KCHAOS_HELPER_IMAGE:-$tag}"; then echo "${KCHAOS_HELPER_IMAGE:-$tag}"; fi
}

is_present() { [ -n "$(find_image)" ]; }

get_base() {
	if has_image "$base"; then return; fi
	case $base in
	kchaos/* | *docker.io/kchaos/*) echo "$base is not here, and is never pulled" && return 1 ;;
	*) docker pull -q "$base" ;;
	esac
}

from_base() {
	get_base
	{
		echo "FROM $base"
		echo "RUN $(recipe INSTALL) $(recipe PACKAGES) && $(recipe CLEAN)"
		[ -n "$chosen_base" ] || echo 'LABEL io.kchaos.helper=1'
	} | docker build --force-rm -t "$tag" -
	has_image "$tag" # a builder of buildx may keep the result to itself
}

from_packages() {
	local packages
	read -ra packages <<<"$(recipe PACKAGES)"
	make_root "$work/root.tar" "${packages[@]}"
	docker import --change 'LABEL io.kchaos.helper=1' "$work/root.tar" "$tag"
}

# attempt FUNCTION : sets status. Called in a condition, the function would go on after an error.
attempt() {
	set +e
	(
		set -e
		"$1"
	) >"$work/log" 2>&1
	status=$?
	set -e
}

build() {
	local start=$SECONDS status
	work=$(mktemp -d "${TMPDIR:-/tmp}/kchaos-helper.XXXXXX")
	trap 'rm -rf "$work"' EXIT
	trap 'exit 130' INT TERM HUP
	say "building $tag for helper containers from $base"
	attempt from_base
	if [ "$status" != 0 ] && [ -z "$chosen_base" ] && command -v apt-get >/dev/null; then
		say "building it from this system's packages instead, because: $(tail -n 1 "$work/log")"
		"$here/../host/packages.sh" helper
		attempt from_packages
	fi
	if [ "$status" != 0 ]; then
		tail -n 15 "$work/log" >&2
		fail "cannot build $tag: see above; next step: set KCHAOS_HELPER_BASE to a Debian image in which apt-get works, or KCHAOS_HELPER_IMAGE to one with $(recipe PACKAGES)"
	fi
	say "$tag is ready ($((SECONDS - start)) s)"
}

# One at a time: whoever waited finds the image there. macOS has no flock.
lock() {
	command -v flock >/dev/null || return 0
	exec 9>"${TMPDIR:-/tmp}/kchaos-helper.$(id -u).lock" && flock 9
}

main() {
	case ${1:-} in
	--present) is_present && exit 0 || exit 1 ;;
	--print)
		main >&2
		find_image
		return
		;;
	--force | '') ;;
	*) say "no option \"$1\"; usage: helper.sh [--force|--print|--present]" && exit 2 ;;
	esac
	"$here/../host/packages.sh" engine
	"$here/../host/engine.sh"
	if [ "${1:-}" != --force ] && is_present; then return; fi
	if [ -n "${KCHAOS_HELPER_IMAGE:-}" ]; then
		fail "image KCHAOS_HELPER_IMAGE=$KCHAOS_HELPER_IMAGE is not here; next step: get it onto this engine, or unset KCHAOS_HELPER_IMAGE"
	fi
	lock
	if [ "${1:-}" != --force ] && is_present; then return; fi
	build
}

main "$@"

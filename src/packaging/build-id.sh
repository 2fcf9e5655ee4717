#!/bin/bash
# Prints what tells this build of kchaos from others:
#
#	COMMIT                     the program's sources are as committed
#	COMMIT-modified-CHECKSUM   they were changed; the checksum is that of the sources
#	unknown-CHECKSUM           they are neither a clone nor from a tarball of `make dist`
#
#	build-id.sh              prints it
#	build-id.sh --source     prints it as a C file (src/base/build_id.h)
#	build-id.sh --checksum   prints the checksum only
#
# A tarball has no git. There the file .commit has "COMMIT CHECKSUM", which dist.sh wrote.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
readonly sources=(Makefile src compose/image)

checksum() {
	local sum
	sum=$(find "${sources[@]}" -type f -exec cksum {} + | LC_ALL=C sort | cksum)
	printf '%08x\n' "${sum%% *}"
}

# Not a folder inside a clone of something else.
is_clone() { [ "$(git rev-parse --show-toplevel 2>/dev/null)" = "$(pwd -P)" ]; }

build_id() {
	local commit packed changes=
	if [ -f .commit ]; then
		read -r commit packed <.commit
		[ "$packed" = "$(checksum)" ] || changes=yes
	elif is_clone && commit=$(git rev-parse -q --verify HEAD); then
		# Without a lock, `sudo make install` leaves no index that belongs to root.
		changes=$(git --no-optional-locks status --porcelain --untracked-files=normal \
			-- "${sources[@]}") || changes=unknown
	else
		echo "unknown-$(checksum)"
		return
	fi
	echo "${commit:0:12}${changes:+-modified-$(checksum)}"
}

case ${1:-} in
'') build_id ;;
--source) printf '#include "base/build_id.h"\n\nconst char build_id[] = "%s";\n' "$(build_id)" ;;
--checksum) checksum ;;
*) echo "usage: $0 [--source | --checksum]" >&2 && exit 2 ;;
esac

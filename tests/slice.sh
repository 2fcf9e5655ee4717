#!/bin/bash
# slice.sh [--list] [KEY] : runs about ten minutes (SLICE_SECONDS) of the slow groups of tests, or lists them.
# KEY chooses the parts. It is the hash of the commit's files unless given, so a commit always gets the same slice,
# and successive commits go through all parts.
#
# Each script of these groups has a line "# Slice: SECONDS s [NAME=VALUE...]" for each part: how long it takes on two
# cores, and its environment. A value with * stands for one part for each file's name.
set -uo pipefail
cd "$(dirname "$0")/.." || exit 3
readonly groups=(long faults scenarios torture packages hosts)
list_only=
[ "${1:-}" != --list ] || { list_only=1 && shift; }
key=${1:-$(git rev-parse 'HEAD^{tree}' 2>/dev/null)}
[ -n "$key" ] || { echo "slice.sh: this is no clone, so no commit chooses the slice; give any text as KEY" >&2 && exit 2; }

# parts_of SCRIPT : a line "SECONDS SCRIPT [NAME=VALUE...]" for each
parts_of() {
	local seconds settings file
	grep -q '^# Slice: [0-9]* s' "$1" || { echo "slice.sh: $1 has no line '# Slice: SECONDS s'" >&2 && return 2; }
	sed -n 's/^# Slice: //p' "$1" | while read -r seconds _ settings; do
		if [[ $settings == *\** ]]; then
			for file in ${settings##*=}; do echo "$seconds $1 ${settings%=*}=$(basename "${file%.*}")"; done
		else
			echo "$seconds $1 $settings"
		fi
	done
}

# shuffled : its input lines, in an order that the key decides
shuffled() {
	local line
	while read -r line; do echo "$(echo "$key $line" | openssl dgst -sha256 -r | cut -c1-16) $line"; done |
		LC_ALL=C sort | cut -d ' ' -f 2-
}

# candidates : "TURN SECONDS SCRIPT ..." for all parts; the groups take turns, so that a large one gets no more
candidates() {
	local group script parts
	for group in $(printf '%s\n' "${groups[@]}" | shuffled); do
		parts=
		# These two only make and remove the test bed.
		for script in $(tests/run.sh --list "$group" | grep -vE 'hosts/(remake|leave).sh'); do
			parts+=$(parts_of "$script")$'\n' || return
		done
		printf %s "$parts" | shuffled | awk '{ print NR, $0 }'
	done
}

all=$(candidates) || exit
mapfile -t slice < <(echo "$all" | sort -s -n -k 1,1 |
	awk -v left="${SLICE_SECONDS:-600}" '$2 <= left { left -= $2; print }' | cut -d ' ' -f 2-)
echo "# slice $key: ${#slice[@]} of $(echo "$all" | grep -c .) parts"
printf '#   %s\n' "${slice[@]}"
[ -z "$list_only" ] || exit 0

failed=()
for part in "${slice[@]}"; do
	read -ra words <<<"$part"
	runner=tests/run.sh
	[[ ${words[1]} != tests/live/hosts/* ]] || runner=tests/live/hosts/run.sh
	command=(env "SEED=$(($(echo "$key" | cksum | cut -d ' ' -f 1) % 32768))" "${words[@]:2}" "$runner" "${words[1]}")
	"${command[@]}" || failed+=("${command[*]}")
done
for command in "${failed[@]}"; do echo "not ok - again with: $command"; done
echo "slice: $((${#slice[@]} - ${#failed[@]})) parts passed, ${#failed[@]} failed"
[ ${#failed[@]} = 0 ]

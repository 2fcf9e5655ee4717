#!/bin/bash
# Runs each scenario beside this script, or those named, in DIR, and counts how often `kchaos plan`
# is right about them. They have other clusters, settings and orders of failures than the shipped ones.
#
#	run.sh DIR [NAME...]
#
# A scenario's line "# setting: NAME=VALUE..." adds settings to its Compose file.
set -uo pipefail
here=$(cd "$(dirname "$0")" && pwd)
top=$(cd "$here/../../.." && pwd)
KCHAOS=${KCHAOS:-$top/build/release/kchaos}
[ $# -gt 0 ] || { sed -n '2,/^set/{/^#/s/^# \{0,1\}//p}' "$0" >&2; exit 2; }
mkdir -p "$1/compose" && dir=$(cd "$1" && pwd) || exit 2
shift
names=("$@")
[ $# -gt 0 ] || for file in "$here"/*.yaml; do names+=("$(basename "$file" .yaml)"); done

for name in "${names[@]}"; do
	base=$(sed -n 's/^  compose: .*\/\(.*\)\.yaml$/\1/p' "$here/$name.yaml")
	cp "$top/compose/$base.yaml" "$dir/compose/$name.yaml"
	read -ra settings < <(sed -n 's/^# setting: //p' "$here/$name.yaml")
	for setting in "${settings[@]}"; do
		sed -i "s/^x-environment: &environment$/&\n  ${setting%%=*}: ${setting#*=}/" "$dir/compose/$name.yaml"
	done
	sed "s/^  compose: .*/  compose: compose\/$name.yaml/" "$here/$name.yaml" >"$dir/$name.yaml"
done

for name in "${names[@]}"; do
	rm -rf "${dir:?}/out-$name"
	"$KCHAOS" run -q "$dir/$name.yaml" -o "$dir/out-$name" >/dev/null # without expectations there is no verdict
done
"$here/compare.py" "$KCHAOS" "${names[@]/#/$dir/out-}"

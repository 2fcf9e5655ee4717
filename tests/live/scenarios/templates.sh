#!/bin/bash
# Templates of `kchaos init` for other shapes pass as they are written. Without options they are the shipped scenarios
# (tests/replay/projects/init.sh). TEMPLATES names others: TEMPLATES="load,majority --nodes 4"
# Covers: src/cli/help/template
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

shapes="minority --nodes 5,majority --nodes 4,controller --controllers dedicated"
IFS=, read -ra templates <<<"${TEMPLATES:-$shapes}"
for template in "${templates[@]}"; do
	name=${template// /}
	read -ra words <<<"$template"
	"$KCHAOS" init "$work/init-$name" --template "${words[@]}" >"$work/$name.init"
	check "init --template $template" test $? = 0 || continue
	scenario=$(sed -n 's/^ *kchaos run //p' "$work/$name.init")
	began=$SECONDS
	run "$name" "$scenario"
	check "init --template $template passes: $((SECONDS - began)) s" is "$rc" 0 "$name"
	check "init --template $template: nothing is left" nothing_left
done

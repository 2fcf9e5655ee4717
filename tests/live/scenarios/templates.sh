#!/bin/bash
# Every template of `kchaos init` passes as it is written, on a real cluster; so do those of other shapes. TEMPLATES, with commas
# between them, names some: TEMPLATES="load,majority --nodes 4" tests/live/scenarios/templates.sh
# Covers: src/help/template
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

shapes="minority --nodes 5,majority --nodes 4,controller --controllers dedicated"
wanted=${TEMPLATES:-minority,majority,controller,load,single,homework,ci,shapes}
IFS=, read -ra templates <<<"${wanted/shapes/$shapes}"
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

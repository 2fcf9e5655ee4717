#!/bin/bash
# `compare` of the shop with its bugs and the mended one.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

unpack shop-fails
unpack shop-passes

# compared EXPRESSION : over the JSON, called c; numbers[part][what] is a row, settings[what] its values
compared() {
	"$KCHAOS" compare --json "$work/shop-fails" "$work/shop-passes" | python3 -c 'import json, sys
c = json.load(sys.stdin)
numbers = {p["title"]: {n["what"]: n for n in p["numbers"]} for p in c["parts"]}
settings = {s["what"]: s["of"] for s in c["set_differently"]}
sys.exit(not eval(sys.argv[1]))' "$1"
}
regresses() {
	"$KCHAOS" compare --fail-on-regression "$work/$1" "$work/$2" >"$work/out"
	[ $? = "$3" ]
}

check "from FAIL to PASS is no regression" regresses shop-fails shop-passes 0
check "from PASS to FAIL is one" regresses shop-passes shop-fails 1
unpack guide-crash
unpack guide-crash-tuned
check "an outage of 12.7 s instead of 8.3 s may be chance" regresses guide-crash-tuned guide-crash 0
check "a p99 that a shorter outage lowered is better by a stricter tolerance" grep -q '^p99 .* better$' <(
	"$KCHAOS" compare --tolerance 20% "$work/guide-crash" "$work/guide-crash-tuned" | awk -v RS= '/^whole run, produce/')
check "only the phases in which the controller changed have a fail-over" compared \
	'[p for p in numbers if "fail-over of the controller" in numbers[p]] == [
		"whole run", "orderly restart", "a coordinator dies", "no majority"]'
check "a record that ids and capture saw lost counts once" compared \
	'[v["value"] for v in numbers["whole run"]["lost in all"]["of"]] == [852, 0]'
check "requests get no row of acknowledged records" compared '"acknowledged and lost" not in numbers["whole run, http users"]'
check "the changed settings of the project are named" compared \
	'settings["service api: ACKS"] == ["1", "all"] and settings["service api: IDEMPOTENCE"] == ["false", "true"]'

sed -i 's/^      ACKS:.*/&\n      DB_PASSWORD: hunter2/' "$work/shop-fails/compose.yaml"
printf 'services:\n  api:\n    environment: [DB_PASSWORD=hunter3, ACKS=0]\n' >"$work/shop-passes/compose-2.yaml"
check "a secret in an older run is named without its value" compared \
	'settings["service api: DB_PASSWORD"] == ["***", "***"] and "hunter" not in json.dumps(c)'
check "a later file wins" compared 'settings["service api: ACKS"] == ["1", "0"]'

#!/bin/bash
# Five readers are deployed again. Only the one that drops its work on SIGTERM fails; their logs are the truth.
# Covers: src/application/fault/deploy src/application/fault/application_parts src/application/fault/second_instance tests/data/applications/deployment/
# Covers: src/cli/commands/cmd_history
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

prepare() {
	local applications=$top/tests/data/applications libraries
	"$top/compose/image/helper.sh" && "$applications/image.sh" && libraries=$("$applications/libraries.sh" "${LIBRARIES:-}" stores) || exit 3
	cp -R "$applications/deployment" "$work/project"
	cp "$applications/stores/kafka.yaml" "$work/project"
	echo "LIBRARIES=$libraries" >"$work/project/.env"
}

# problems CONDITION
problems() { field readers '" ".join(sorted("%s:%s:%d" % (c["name"].split()[0], p["kind"], p["in_deployment"]) for c in r["application"]["clients"] for p in c["problems"] if '"$1"'))'; }
# logged SERVICE WORD
logged() { grep -ho "$2 .*" "$work/readers/logs/$1".*log | sort; }
says() { grep -qF -- "$1" <(tr -s ' \n' ' ' <"$work/readers.out") || is 1 0 readers; }

live prepare
run readers "$work/project/deployment.yaml"
check "the run fails" is "$rc" 1 readers
check "for what one reader has dropped: $(problems 'not p["risk"]')" test "$(problems 'not p["risk"]')" = \
	"hasty:early-commit:$(logged hasty dropped | uniq | wc -l)"
check "the history of a dropped id shows it missing" grep -q "missing in" \
	<("$KCHAOS" history "$work/readers" "$(logged hasty dropped | grep -om1 'kc[0-9a-z]*')")
check "its fix is about SIGTERM" says "Fix: on SIGTERM and when partitions are revoked"
# A reader that is ended right after a commit repeats nothing.
for reader in abrupt deaf; do
	twice=$(logged "$reader" copied | uniq -d | wc -l)
	check "$reader gets a warning if it has copied something twice ($twice)" test "$([ "$twice" = 0 ] || echo processed-twice)" = \
		"$(problems "p['count'] and p['risk'] and '$reader' in c['name']" | cut -d: -f2)"
done
check "ignoring SIGTERM is a warning" test "$(problems 'p["kind"] == "ignores-sigterm"')" = deaf:ignores-sigterm:0
check "the correct readers have no problem" test -z "$(problems 'c["name"].split()[0] in ("careful", "static")')"
check "a second instance has taken partitions over" grep -q copied "$work/readers/logs/careful.second.log"
check "a static member gets none" says "a second instance of static (it would have the same group.instance.id)"
check "nor does a service that can write to the user's folder" says "a second instance of deaf (it has a writable mount)"
live check "nothing is left" nothing_left

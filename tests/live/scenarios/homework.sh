#!/bin/bash
# `kchaos run homework` with a student's Compose file and scripts. CLUSTERS names shipped clusters, with commas;
# SCRIPTS=confluent_ takes the other pair of scripts. On combined-4, __consumer_offsets has one replica.
# Covers: src/cli/help/template_homework src/cli/open/program_option src/runner/report/document/answer_programs
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

libraries=$("$top/tests/data/applications/libraries.sh" "$top/build/libraries" python) || exit 1
export PYTHONPATH=$libraries/python
cd "$work" || exit 1
for file in producer.py consumer.py; do cp "$top/tests/data/applications/student/${SCRIPTS:-}$file" $file; done

answer_has() { sed -n "/^### $1\\. /,/kchaos:end/p" "$name/report.md" | grep -qE "$2"; }
step_has() { sed -n "/^## Step $1: /,/kchaos:end/p" "$name/report.md" | grep -qE "$2"; }
lacks() { [ -s "$2" ] && ! grep -qE "$1" "$2"; }

IFS=, read -ra clusters <<<"${CLUSTERS:-combined-3,combined-4,combined-5,dedicated-1c3b,dedicated-3c3b}"
for cluster in "${clusters[@]}"; do
	name=${SCRIPTS:-}$cluster
	cp "$top/compose/$cluster.yaml" compose.yaml
	for i in 1 2 3; do sed -i "s/\${KAFKA${i}_PORT:-[0-9]*}/$((9091 + i))/" compose.yaml; done
	[ "$cluster" != combined-4 ] || sed -i 's/\(OFFSETS_TOPIC_REPLICATION_FACTOR:\).*/\1 1/' compose.yaml
	run "$name" homework --compose compose.yaml --records 20000 --program "python3 producer.py" --program "python3 consumer.py"
	check "$name passes" is "$rc" 0 "$name"
	check "$name: the script sends while a minority is down" step_has 5a '^\+[0-9.]+ s  sent '
	check "$name: writing stops without a majority" answer_has 5b.1 '^\*\*No\.\*\*'
	check "$name: its errors are counted" answer_has 5b.1 '.producer.py. printed .[A-Za-z_]+. [0-9]+ time'
	check "$name: it sends again in the end" step_has 5d '^\+[0-9.]+ s  sent '
	check "$name: the consumer got no record of kchaos" lacks JSONDecodeError "$name/logs/consumer.py.program.log"
	check "$name: nothing is guessed" lacks 'would have shown|presumably|was the bottleneck' "$name/report.md"
	if [ "$cluster" = combined-4 ]; then
		check "four voters are the lesson" answer_has 3.3 'four voters survive no more failures than three'
		check "and so is the one replica" answer_has 3.3 'has only one replica'
	fi
	check "$name: nothing is left" nothing_left
done

#!/bin/bash
# The JSON Schema of scenario files, judged by a validator that is not ours, held against `kchaos validate`.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"
compose/host/packages.sh witness || exit 3
python=$(compose/host/packages.sh --python)
shipped=(scenarios/*.yaml)
if "$KCHAOS" schema | diff - scenarios/scenario.schema.json >/dev/null; then
	echo "ok - scenarios/scenario.schema.json is what the tables say"
else
	echo "not ok - scenarios/scenario.schema.json is out of date: kchaos schema > scenarios/scenario.schema.json" && bad=1
fi
for file in "${shipped[@]}"; do
	# shellcheck disable=SC2016 # $schema is a word of the editors
	grep -qxF '# yaml-language-server: $schema=scenario.schema.json' "$file" || { echo "not ok - $file does not tell editors its schema" && bad=1; }
done
"$python" -W ignore tests/replay/commands/schema.py "$KCHAOS" "${shipped[@]}" -- tests/data/scenario/*.yaml || bad=1
exit "$bad"

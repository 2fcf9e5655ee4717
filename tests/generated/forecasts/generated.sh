#!/bin/bash
# Makes runs of generated scenarios (tests/generated/random) in DIR, and counts how often `kchaos plan` is
# right about them. The seeds are FIRST, FIRST + 1, ...; a run takes about 45 s. Runs that DIR has
# already are kept.
#
#	generated.sh DIR FIRST COUNT
set -uo pipefail
here=$(cd "$(dirname "$0")" && pwd)
KCHAOS=${KCHAOS:-$here/../../../build/release/kchaos}
[ $# = 3 ] || { sed -n '2,/^set/{/^#/s/^# \{0,1\}//p}' "$0" >&2; exit 2; }
runs=()
for seed in $(seq "$2" $(($2 + $3 - 1))); do
	run=$1/random-$seed
	runs+=("$run")
	[ ! -e "$run/results.json" ] || continue
	rm -rf "$run"
	python3 -B - "$here/../random" "$KCHAOS" "$seed" "$1/files-$seed" <<'PYTHON' || exit 3
import sys
from pathlib import Path

sys.path.insert(0, sys.argv[1])
import generate
from run import can_delay

generate.write(int(sys.argv[3]), Path(sys.argv[4]), can_delay(sys.argv[2]))
PYTHON
	"$KCHAOS" run -q -p "kchaos-forecast-$$" -o "$run" "$1/files-$seed/scenario.yaml" >/dev/null
	case $? in 0 | 1 | 4) ;; 130) exit 130 ;; *) echo "seed $seed has no result" >&2 ;; esac
done
"$here/compare.py" "$KCHAOS" "${runs[@]}"

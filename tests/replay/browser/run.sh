#!/bin/bash
# The HTML report in a real browser: run.sh [RUN...], else the directories in RUNS, else a few kept runs
# (../lib/drawn.py) and a large one that SCALE makes (tests/bench/bench_scale.c). KCHAOS is the program. Prints TAP.
# SHOTS=DIR keeps screenshots; KCHAOS_ACCEPT=1 accepts how it looks.
# Every page is operated; a run that ended before its first phase has no timeline.
# Accessibility and looks take longer, so of the kept runs only those with a file in
# kept/ get them; an empty file and KCHAOS_ACCEPT=1 add one.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
top=$here/../../..
export BROWSER_MODULES=$top/build/browser
read -r -a runs <<<"${RUNS:-}"
[ $# -gt 0 ] && runs=("$@")
pages=()
if [ ${#runs[@]} = 0 ]; then
	scratch=$(mktemp -d)
	trap 'rm -rf "$scratch"' EXIT
	proofs=(spring-bugs design-dual-write live-planted-loss kafkajs-bugs guide-first-run minority-kill minority-no-exec live-watch-topics-down
		majority-outage live-user-data-unclean homework-example)
	kept=$(python3 -B "$here/../lib/kept.py" --also=crash "${proofs[@]/#/--also=}" en.html | sed -n 1p)
	drawn=$(python3 -B "$here/../lib/drawn.py")
	for name in $drawn; do
		if [ -e "$here/kept/$name.json" ]; then
			runs+=("$kept/runs/$name")
		else
			pages+=("operated:$name=$kept/reports/$name/en.html")
		fi
	done
	for name in "${proofs[@]}"; do
		pages+=("proof:$name=$kept/reports/$name/en.html")
	done
	cp -r "$kept/runs/live-planted-loss" "$scratch/markup"
	printf '+20.000000000 out planted ~%s  </script><!-- <b id="planted">&amp;\\ я \377\n' 1 2 >>"$scratch/markup/logs/kafka1.log"
	"$KCHAOS" report "$kept/runs/crash" "$scratch/markup" --lang ru -o "$scratch/markup.html"
	pages+=("proof:markup=$scratch/markup.html")
	for name in minority-no-exec spring-bugs homework; do
		"$KCHAOS" report "$kept/runs/$name" --lang ru -o "$scratch/$name.html"
		pages+=("labels:$name.ru=$scratch/$name.html")
	done
	if [ -n "${SCALE:-}" ]; then
		"$SCALE" 30 1000 50 3 "$scratch/large" >"$scratch/scale.log" || { cat "$scratch/scale.log"; exit 1; }
		large=$scratch/large
	fi
fi

"$top/compose/host/packages.sh" browser
CHROMIUM=$(command -v chromium || command -v chromium-browser || command -v google-chrome)
export CHROMIUM

# npm is asked when the lock has changed, and only then.
mkdir -p "$BROWSER_MODULES"
if ! cmp -s "$here/package-lock.json" "$BROWSER_MODULES/package-lock.json" || [ ! -d "$BROWSER_MODULES/node_modules" ]; then
	rm -rf "$BROWSER_MODULES/node_modules"
	cp "$here"/package*.json "$BROWSER_MODULES/"
	npm ci --prefix "$BROWSER_MODULES" --ignore-scripts --no-audit --no-fund >"$BROWSER_MODULES/npm.log" 2>&1 </dev/null || {
		echo "not ok - npm ci failed, see $BROWSER_MODULES/npm.log; next step: is the registry reachable?"
		exit 1
	}
fi

rm -f "$BROWSER_MODULES"/*.html # -o does not replace those of another machine or version
for run in "${runs[@]}"; do
	name=$(basename "$run")
	[ "${kept:-}" ] || name=${name%-[0-9]*}
	"$KCHAOS" report "$run" --format html -o "$BROWSER_MODULES/$name.html"
	pages+=("$name=$BROWSER_MODULES/$name.html")
done
"$KCHAOS" report "${runs[@]}" --format html -o "$BROWSER_MODULES/several.html"
pages+=("several=$BROWSER_MODULES/several.html")
if [ -n "${large:-}" ]; then
	"$KCHAOS" report "$large" --format html -o "$BROWSER_MODULES/large.html"
	pages+=("large=$BROWSER_MODULES/large.html")
fi
node "$here/page.mjs" "${pages[@]}"

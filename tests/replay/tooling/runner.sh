#!/bin/bash
# tests/run.sh: how it counts, what it runs side by side, how it chooses the slice, and that the table has every script.
# shellcheck disable=SC2317,SC2016 # check calls the functions, and eval expands
set -uo pipefail
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

# ---- the table ----

unset V AGAIN KAFKA_IMAGE
# The runner starts sixty times, here as quickly as the function python3.
mkdir "$work/bin"
printf '#!/bin/sh\nexec "%s" -S "$@"\n' "$interpreter" >"$work/bin/python3"
chmod +x "$work/bin/python3"
PATH=$work/bin:$PATH
list() { tests/run.sh --list --again "$@"; }
scripts() { awk '{ print $NF }' | sort -u; }
# The seconds from start to end, with two lanes.
seconds() { awk '{ sum += $2 == "alone" || /\/hosts\// ? $1 : $1 / 2 } END { printf "%d", sum }'; }

list all soak >"$work/all"
find tests/live -name '*.sh' -exec grep -l '^# Covers: \|^check ' {} + | grep -vE '/(user/.*|guest/.*|remake.sh|leave.sh|own_engine.sh|runner_alone.sh)$' |
	sort >"$work/scripts"
check "every script of tests/live is run by a target" test -z "$(scripts <"$work/all" | comm -13 - "$work/scripts")"
check "and says what it covers" test -z "$(xargs grep -L '^# Covers: ' <"$work/scripts")"
covers_nothing() { xargs sed -n 's/^# Covers: //p' <"$work/scripts" | tr -s ' ' '\n' | grep -vF '$' | while read -r path; do
	compgen -G "$path*" >/dev/null || echo "# there is no $path"
done | grep .; }
check "which exists" eval '! covers_nothing'
check "each source that acts on a cluster is covered by a row" python3 tests/support/runner/uncovered.py
shipped=(scenarios/*.yaml)
check "the soak test runs each shipped scenario five times" \
	test "$(list soak | grep -c 'TIMES=5 tests/live/scenarios/shipped.sh')" = ${#shipped[@]}
live_seconds() { list "$1" | grep ' tests/live/' | grep -v REPLAY= | seconds; }
check "the clusters of make test take at most five minutes" test "$(live_seconds test)" -le 300
check "those of make test-all at most 90" test "$(live_seconds all)" -le 5400

# ---- the slice ----

slice() { SEED=$1 list slice --changed "${@:2}"; }
has() { [[ $(slice "${@:2}" --seconds 840) == *"$1"* ]]; }
sum=$(slice 1 | awk '{ sum += $1 } END { print sum }')
check "a slice takes six to seven minutes" test "$sum" -ge 360 -a "$sum" -le 420
check "no row is too long for it" test -z "$(awk '!/^#/ && $3 > 420' tests/live/parts.txt)"
check "the same seed gives the same slice" test "$(slice 1)" = "$(slice 1)"
# The row in turn may take a whole slice, so these get two.
for seed in 1 2 3; do
	check "seed $seed: a change of the decoder gets its test" has application/captured_clients.sh "$seed" src/application/capture/decoder.c
	check "seed $seed: a changed scenario is run" has SCENARIOS=split-brain "$seed" scenarios/split-brain.yaml
done

# ---- counting, on a table of made-up scripts ----

mkdir -p "$work/top/tests/"{support,live/some}
cp tests/run.sh "$work/top/tests"
cp -R tests/support/runner "$work/top/tests/support"
cd "$work/top" || exit 3
python3 -m compileall -q tests/support/runner
unset BUILD

# script NAME NEED COMMANDS
script() {
	printf '#!/bin/bash\n%s\n' "$3" >"tests/live/some/$1.sh"
	chmod +x "tests/live/some/$1.sh"
	echo "some/$1.sh all 1 $2" >>tests/live/parts.txt
}

# ends CODE LAST_LINE WHAT
ends() {
	LANES=2 tests/run.sh "$3" >"$work/out" 2>&1
	[ "$? $(tail -n 1 "$work/out")" = "$1 $2" ] || { sed 's/^/# /' "$work/out" && false; }
}

# counts CODE LAST_LINE COMMANDS
counts() { script one '' "$3" && ends "$1" "$2" tests/live/some/one.sh; }

check "skips are counted apart" counts 0 "1 passed, 0 failed, 1 skipped" 'echo "ok - a"; echo "ok - b # SKIP why"'
check "a script without a result fails" counts 1 "0 passed, 1 failed, 0 skipped" true
check "so does one that skips all" counts 1 "0 passed, 1 failed, 1 skipped" 'echo "ok - b # SKIP why"; exit 77'
check "and one that breaks off" counts 1 "1 passed, 1 failed, 0 skipped" 'echo "ok - a"; exit 3'
check "a failure counts, whatever the exit code" counts 1 "0 passed, 1 failed, 0 skipped" 'echo "not ok - a"; echo >>runs'
check "and is not repeated" test "$(wc -l <runs)" = 1
script one '' 'echo "ok - fine"; echo "# its cause"; echo "not ok - broken"'
check "a failure is shown with its cause, and what has passed is not" \
	test "$(tests/run.sh tests/live/some/one.sh | grep -E 'fine|cause|broken' | xargs)" = "# its cause not ok - broken"
check "V=1 shows that, too" test "$(V=1 tests/run.sh tests/live/some/one.sh | grep -c fine)" = 1
check "a script that does not exist is an error" ends 2 "run.sh: there is no script 'none.sh'" none.sh

: >tests/live/parts.txt
script left '' 'touch left; timeout 60 sh -c "until [ -e right ]; do sleep 0.05; done" && echo "ok - met"'
script right '' 'touch right; timeout 60 sh -c "until [ -e left ]; do sleep 0.05; done" && echo "ok - met"'
script timed alone 'sleep 0.3; [ ! -e left ] && [ ! -e right ] && echo "ok - alone"'
check "parts run side by side, but not beside one that needs the machine" ends 0 "3 passed, 0 failed, 0 skipped" some

: >tests/live/parts.txt
mkdir -p build/release tests/replay/some
printf '#!/bin/sh\necho "unit: 1 passed, 0 failed"\n' >build/release/unit
printf '#!/bin/sh\ntimeout 60 sh -c "until [ -e loaded ]; do sleep 0.05; done" && touch replayed && echo "ok - met"\n' >tests/replay/some/one.sh
chmod +x build/release/unit tests/replay/some/one.sh
script after alone '[ -e replayed ] && echo "ok - alone"'
script loaded '' 'sleep 0.3; touch loaded; echo "ok - loaded"'
sed -i 's/ all / test /' tests/live/parts.txt
ALL_KEPT=1 check "replays of all runs end before a test that judges times" ends 0 "4 passed, 0 failed, 0 skipped" test
rm loaded replayed
: >tests/live/parts.txt
script loaded alone 'touch loaded; echo "ok - loaded"'
sed -i 's/ all / test /' tests/live/parts.txt
ALL_KEPT='' check "those of the sample go on beside it" ends 0 "3 passed, 0 failed, 0 skipped" test
printf '#!/bin/sh\n[ "$DOCKER_HOST" = unix:///dev/null ] && echo "ok - none"\n' >tests/replay/some/one.sh
check "and cannot start a container" ends 0 "1 passed, 0 failed, 0 skipped" replay

# ---- what has passed ----

: >tests/live/parts.txt
mkdir src && echo 1 >src/a.c && echo 1 >src/b.c
for name in a b; do
	script $name alone "# Covers: src/$name
printf $name >>ran; [ -e $name.works ] && echo 'ok - $name'"
done
# runs WANTED ARGUMENTS... : the names of the scripts that it starts
runs() { : >ran && { tests/run.sh "${@:2}" >"$work/out" 2>&1; test "$(<ran)" = "$1"; }; }
first() { SEED=$1 tests/run.sh --list slice --seconds 1 --changed src/a.c | grep -o '[ab]\.sh'; }
check "each row has its turn in the slice, whatever has changed" test "$(first 0) $(first 1) $(first 2)" = "a.sh b.sh a.sh"
touch a.works
check "a long target runs all its rows" runs ab some
check "then it goes on with those that have not passed" runs b some
check "--again repeats the others" runs ab some --again
touch b.works
check "a pass with another image is not noted" eval 'KAFKA_IMAGE=other runs ab some && runs b some'
check "then nothing is left" runs "" some
SEED=1 check "the slice runs nevertheless" runs b slice --seconds 1
echo 2 >src/b.c
check "after a change a long target begins anew" runs ab some
rm a.works
check "a failure takes back a pass" eval 'runs a some --again --only "a\.sh" && runs a some'
mkdir compose && touch compose/used.yaml && echo 'cluster: {compose: ../compose/used.yaml}' >src/a.yaml
echo '# Covers: src/a.yaml' >>tests/live/some/a.sh
for name in c d e f g h; do script $name alone true; done
# The first row is that in turn.
second() { for seed in 1 2 3 4; do SEED=$seed tests/run.sh --list slice --seconds 3 --changed "$1" | sed -n '2s,.*/,,p'; done | sort -u | xargs; }
check "a row covers the cluster of its scenario" test "$(second compose/used.yaml)" = a.sh
check "and no other" test "$(second compose/other.yaml)" != a.sh
mkdir -p src/runner/{fault,report} && touch src/runner/{fault,report}/new.c
check "a new source needs a row, unless its module only computes" \
	test "$(python3 tests/support/runner/uncovered.py | cut -d : -f 1)" = "# src/runner/fault/new.c"
exit $bad

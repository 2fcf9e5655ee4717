#!/bin/bash
# Whatever `kchaos init` writes is valid as it is, for every template and shape; what it does not make it refuses, and writes nothing.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../../live/lib.sh"

templates=$("$KCHAOS" completion bash | sed -n "s/^\t--template) .*-W '\(.*\)' --.*/\1/p")
check "there are templates" test "$(wc -w <<<"$templates")" -ge 6
shapes=("" "--nodes 4" "--nodes 5" "--controllers dedicated")

# makes DIR ARGS... : the files are there, pass, and can be told in words
makes() {
	local dir=$1 scenario
	"$KCHAOS" init "$@" >"$work/said" 2>&1 || return
	scenario=$(sed -n 's/^ *kchaos run //p' "$work/said")
	[ -s "$dir/compose.yaml" ] && [ -s "$scenario" ] && "$KCHAOS" validate -q "$scenario" && "$KCHAOS" explain "$scenario" >/dev/null
}

# refuses DIR ARGS... : exit code 2, a next step, no file
refuses() {
	"$KCHAOS" init "$@" >"$work/said" 2>&1
	[ $? = 2 ] && grep -q 'omit' "$work/said" && [ ! -e "$1" ]
}

for template in $templates; do
	[[ $template != @(pytest|junit|kubernetes|systemd) ]] || continue # they write no scenario
	made=0
	for shape in "${shapes[@]}"; do
		read -ra words <<<"$shape"
		dir=$work/$template-${shape// /}
		if makes "$dir" --template "$template" "${words[@]}"; then
			ok "init --template $template $shape passes as it is"
			made=$((made + 1))
			[ "$shape" != "--nodes 5" ] || check "and has five nodes" test "$(grep -c '^  kafka[1-5]:' "$dir/compose.yaml")" = 5
		else
			check "init --template $template $shape is refused" refuses "$dir" --template "$template" "${words[@]}"
		fi
	done
	check "init --template $template: $made of ${#shapes[@]} shapes" test "$made" -ge "$([[ $template =~ homework|single ]] && echo 1 || echo 3)"
done

# is_shipped TEMPLATE : so the live test of the shipped scenario holds for it
is_shipped() {
	local written shipped
	written=$("$KCHAOS" init "$work/shipped-$1" --template "$1" | sed -n 's/^ *kchaos run //p')
	shipped=$top/scenarios/${written##*/}
	diff -B -I '^  compose: ' -I '^# yaml-language-server' "$written" "$shipped" &&
		cmp "$work/shipped-$1/compose.yaml" "$top/scenarios/$(awk '$1 == "compose:" { print $2 }' "$shipped")"
}
for template in minority majority controller load single homework ci; do
	check "init --template $template writes a shipped scenario and its cluster" is_shipped $template
done

for template in kubernetes systemd; do
	"$KCHAOS" init -q "$work/$template" --template $template
	check "init --template $template writes a cluster for shipped scenarios" \
		"$KCHAOS" validate -q controller-outage --cluster "$work/$template/cluster.yaml"
	check "and has no shapes" refuses "$work/$template-5" --template $template --nodes 5
done
check "init --nodes 1 passes as it is" makes "$work/one" --nodes 1
check "and has one node" test "$(grep -c '^  kafka[1-5]:' "$work/one/compose.yaml")" = 1
echo '# mine' >>"$work/minority-/compose.yaml"
"$KCHAOS" init "$work/minority-" >/dev/null 2>"$work/said"
check "what is there is not overwritten" test "$?:$(tail -n 1 "$work/minority-/compose.yaml")" = "2:# mine"

# ---- the user's own Compose file ----

# project NAME FILE : a repository whose Compose file has the brokers broker1 to broker3
project() {
	mkdir -p "$work/$1/.git"
	sed 's/kafka\([123]\)/broker\1/g' "$top/compose/combined-3.yaml" >"$work/$1/$2"
}

# tests_it SCENARIO FILE : the scenario is valid, and is not without this Compose file
tests_it() {
	"$KCHAOS" validate -q "$1" && mv "$2" "$2.away" || return
	"$KCHAOS" validate -q "$1" 2>/dev/null
	local rc=$?
	mv "$2.away" "$2" && [ "$rc" = 2 ]
}

for file in compose.yaml compose.yml docker-compose.yml docker-compose.yaml; do
	project "$file" "$file"
	"$KCHAOS" init "$work/$file" >"$work/said"
	check "init beside $file says that it is used" grep -q "tests your $work/$file/$file" "$work/said"
	check "and writes the scenario alone" test "$(find "$work/$file" -type f | wc -l)" = 2
	check "which tests this file" tests_it "$work/$file/minority-outage.yaml" "$work/$file/$file"
done

project shop docker-compose.yml
"$KCHAOS" init -q "$work/shop/tests/chaos"
check "the file of a folder above is not hidden" test ! -e "$work/shop/tests/chaos/compose.yaml"
check "and is tested" tests_it "$work/shop/tests/chaos/minority-outage.yaml" "$work/shop/docker-compose.yml"
ln -s shop/tests "$work/link"
"$KCHAOS" init -q "$work/link/linked/"
check "also through a link" tests_it "$work/link/linked/minority-outage.yaml" "$work/shop/docker-compose.yml"
"$KCHAOS" init "$work/shop" --nodes 5 >"$work/said"
check "a cluster that is asked for does not hide it either" test ! -e "$work/shop/compose.yaml"
check "and is the one that is tested" tests_it "$work/shop/minority-outage.yaml" "$work/shop/kafka-cluster.yaml"
check "which init says" grep -q "does not test your $work/shop/docker-compose.yml" "$work/said"

# ---- workflows ----

python=$("$top/compose/host/packages.sh" --python)

# jobs_run DIR PATH : both workflows in DIR run the scenario PATH and no other
jobs_run() {
	"$python" - "$@" <<'PY'
import shlex, sys, yaml
folder, path = sys.argv[1:]
github = yaml.safe_load(open(folder + "/github-workflow.yml"))["jobs"]["outages"]["steps"][-1]["with"]["scenario"]
gitlab = shlex.split(yaml.safe_load(open(folder + "/gitlab-ci.yml"))["kafka-outages"]["script"][-1])[2]
assert github == gitlab == path, (github, gitlab)
PY
}

check "without a repository, the jobs run the scenario beside them" jobs_run "$work/ci-" ./node-failures.yaml
for folder in chaos "tests/it's [odd], #1"; do
	"$KCHAOS" init -q "$work/shop/$folder" --template ci
	check "the jobs in $folder name the scenario from the repository's root" \
		jobs_run "$work/shop/$folder" "./$folder/node-failures.yaml"
	check "and it tests the repository's cluster" \
		tests_it "$work/shop/$folder/node-failures.yaml" "$work/shop/docker-compose.yml"
done
mkdir "$work/plain"
(cd "$work/plain" && "$KCHAOS" init -q chaos --template ci)
check "before there is a repository, the current folder is its root" jobs_run "$work/plain/chaos" ./chaos/node-failures.yaml
"$KCHAOS" init "$work/shop/\$HOME" --template ci >/dev/null 2>&1
check "a path that the CI system would expand is refused" test "$?:$(ls "$work/shop/\$HOME")" = 2:

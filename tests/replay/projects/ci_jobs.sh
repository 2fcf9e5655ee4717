#!/bin/bash
# The GitHub action, and the jobs that `init --template ci` writes, run in a checkout at another path. There is no Docker
# daemon, so a job is right if kchaos accepts everything and ends there.
# First: it runs two jobs for each of 26 projects.
# shellcheck disable=SC2016 # texts that no shell may expand
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../../live/lib.sh"
# shellcheck source=tests/support/ci_lib.sh
. "$top/tests/support/ci_lib.sh"
export DOCKER_HOST=unix://$work/no-engine KCHAOS_IMAGE=the-image KCHAOS WORK=$work
said=$work/said

# The release's program notes its arguments. With KEPT it judges that run instead of making one, or a series of it.
mkdir -p "$work/kchaos/bin" "$work/bin"
cat >"$work/kchaos/bin/kchaos" <<'SH'
#!/bin/bash
printf '%s\n' "$@" >"$WORK/arguments"
out=$(sed -n 's/^--out=//p' "$WORK/arguments")
[ -n "$KEPT" ] && [ -n "$out" ] || exec "$KCHAOS" "$@"
if grep -qx -- --repeat=2 "$WORK/arguments"; then runs=("$out"/A{1,2}); else runs=("$out"); fi
for run in "${runs[@]}"; do mkdir -p "$run" && tar -C "$run" --strip-components=1 -xJf "$KEPT" || exit; done
exec "$KCHAOS" analyse -q "$out"
SH
cat >"$work/bin/docker" <<'SH'
#!/bin/sh
[ "$1" = run ] || exec echo docker "$@"
cat >"$WORK/variables"
while [ "$1" != the-image ]; do shift; done
shift
exec "$WORK/kchaos/bin/kchaos" "$@"
SH
chmod +x "$work/kchaos/bin/kchaos" "$work/bin/docker"
tar -C "$work" -czf "$work/$archive" kchaos
publish "$work/$archive" || exit 3
trap 'kill "$server"; end' EXIT
mkdir "$work/empty" && cd "$work/empty" || exit 3

gitlab_job() { PATH=$work/bin:$PATH ci_job gitlab "$1"; }

# ends CODE TEXT COMMAND...
ends() {
	rm -f "$work/arguments"
	"${@:3}" >"$said" 2>&1
	[ $? = "$1" ] && grep -qF -- "$2" "$said" && return
	sed 's/^/# /' "$said"
	return 1
}

# ---- the action ----

# action REF INPUTS
action() {
	echo "jobs: {a: {steps: [{uses: $KCHAOS_REPOSITORY/.github/actions/kchaos@$1, with: {$2}}]}}" >"$work/job.yml"
	github_job "$work/job.yml"
}

KEPT=$top/tests/data/runs/shop-correct.tar.xz check "a pass is green" ends 0 "" action v1 'scenario: a'
KEPT=$top/tests/data/runs/shop-bugs.tar.xz check "a failure is red, with annotations" ends 1 '::error ' action v1 'scenario: a, artifact: mine'
check "its run is uploaded" test -s "$store/artifacts/mine/results.json"
check "and has a summary" test -s "$store/summary.md"

series='scenario: a, artifact: mine, options: --repeat 2'
KEPT=$top/tests/data/runs/leader-kill.tar.xz check "a series that has passed is green" ends 0 "passed 2 of 2" action v1 "$series"
check "although it has no results.json" test -s "$store/artifacts/mine/junit.xml" -a ! -e "$store/artifacts/mine/results.json"
check "its runs are uploaded" test -s "$store/artifacts/mine/A2/run.json"
check "without their logs" test -z "$(find "$store/artifacts" -path '*/logs/*')"
KEPT=$top/tests/data/runs/shop-bugs.tar.xz check "one that has failed is red" ends 1 "passed 0 of 2" action v1 "$series"
check "and its summary has the verdict" grep -q 'passed 0 of 2' "$store/summary.md"

# A run in which a service has logged what kchaos cannot know.
mkdir "$work/talkative" && tar -C "$work/talkative" --strip-components=1 -xJf "$top/tests/data/runs/shop-bugs.tar.xz"
echo '+20.000000000 out fetched MARKER-vault' >>"$work/talkative/logs/api.log"
tar -C "$work" -I 'xz -0' -cf "$work/talkative.tar.xz" talkative
uploaded_markers() {
	KEPT=$work/talkative.tar.xz ends 1 '::error ' action v1 "scenario: a, artifact: mine$1" &&
		[ -s "$store/artifacts/mine/report.html" ] && (cd "$store/artifacts/mine" && xargs < <(grep -rl MARKER . | sort))
}
check "the logs of services are not uploaded, nor in the page" test "$(uploaded_markers '' || echo failed)" = ''
check "unless the job asks for them" test "$(uploaded_markers ', logs: "true"')" = './logs/api.log ./report.html'

check "an error is annotated, too" ends 2 '::error title=kchaos' action v1 'scenario: "--a $(touch ran) *"'
check "an input is one argument" test "$(tail -n 1 "$work/arguments"):$(ls)" = '--a $(touch ran) *:'
check "no verdict is no pass" ends 2 'without a verdict' action v1 'scenario: a, options: --help'
check "a scenario or check is needed" ends 2 either action v1 ''
check "but not both" ends 2 either action v1 'scenario: a, check: b'
check "a line that is no option is refused" ends 2 'line 2' action v1 'scenario: a, options: "--strict\nseed 7"'
check "a release that was named must exist" ends 3 "URL in 'release'" action v1 "scenario: a, release: '$GITHUB_SERVER_URL/none'"
cp -R "$release" "$work/site/damaged"
echo >>"$work/site/damaged/$archive"
check "a damaged archive is refused" ends 3 checksum action v1 "scenario: a, release: '$GITHUB_SERVER_URL/damaged'"
check "and not run" test ! -e "$work/arguments"
: >"$work/site/damaged/SHA256SUMS"
check "so is one without a checksum" ends 3 'no line' action v1 "scenario: a, release: '$GITHUB_SERVER_URL/damaged'"

sources=$store/$KCHAOS_REPOSITORY
mkdir -p "$sources"/{src,scenarios,docs/ci,compose/host}
install /dev/null "$sources/compose/host/packages.sh"
install /dev/null "$sources/compose/host/compiler.sh"
printf 'archive:\n\tmkdir -p build/package && cp %s build/package && echo >>%s\n' "$work/$archive" "$work/builds" >"$sources/Makefile"
# builds COUNT COMMAND... : so many in all, after this job
builds() { ends 3 K401 "${@:2}" && [ "$(wc -l <"$work/builds")" = "$1" ]; }
check "without a release, kchaos is built" builds 1 action main 'scenario: minority-outage'
check "once, although that job failed" builds 1 action main 'scenario: minority-outage'
touch "$sources/src/new.c"
check "and again when its sources change" builds 2 action main 'scenario: minority-outage'
sed "s|<owner>/<name>|$KCHAOS_REPOSITORY|" "$top/docs/ci/github.yml" >"$work/shipped.yml"
JOB_REF=pull/2 check "another pull request does not get that build" builds 3 github_job "$work/shipped.yml"
JOB_REF=heads/main check "so the shipped job also runs on the default branch" builds 4 github_job "$work/shipped.yml"
JOB_REF=pull/3 check "whose build serves each later pull request" builds 4 github_job "$work/shipped.yml"

# ---- written jobs ----

check "docs/ci/gitlab.yml runs as it is" ends 3 K401 gitlab_job "$top/docs/ci/gitlab.yml"
check "GitLab's container gets the job's variables, but not its daemon" \
	test "$(grep -xE 'WORK|PATH|DOCKER_(HOST|TLS_VERIFY)' "$work/variables")" = WORK

check "its client and daemon are Docker 29 or newer, and of one version" \
	awk -F 'docker:' '/^  (image|services):/ { v[++n] = $2 + 0 } END { exit !(n == 2 && v[1] == v[2] && v[1] >= 29) }' "$top/docs/ci/gitlab.yml"
check "it keeps the logs of services out of the page" grep -qx KCHAOS_SERVICE_LOGS "$work/variables"
check "and out of the artifact" grep -qF 'exclude: ["runs/**/logs/*"]' "$top/docs/ci/gitlab.yml"

# init_with PROGRAM VARIABLE=VALUE... : writes jobs into chaos/, with no other variables of these two
init_with() { rm -rf chaos && env -u KCHAOS_REPOSITORY -u KCHAOS_VERSION "${@:2}" "$1" init chaos --template ci; }

# uses REPOSITORY REF
uses() { grep -qxF "      - uses: $1/.github/actions/kchaos@$2" chaos/github-workflow.yml; }

check "case 9: init says if it does not know the repository of kchaos" ends 0 'replace <owner>/<name>' init_with "$KCHAOS"
check "and writes a name that nobody can have" uses '<owner>/<name>' main
init_with "$KCHAOS" KCHAOS_REPOSITORY=example/kchaos KCHAOS_VERSION=v1 >"$said"
check "the variables of init stand in the job" uses example/kchaos v1
check "and nothing is left to replace" test "$(grep -c replace "$said")" = 0
check "so it runs for a pull request from a fork" ends 3 K401 github_job chaos/github-workflow.yml
for wrong in KCHAOS_REPOSITORY={kchaos,a/,../b,a/b/c,https://github.com/a/b} KCHAOS_VERSION={'v1 # a','${{ vars.A }}'}; do
	check "$wrong is refused" ends 2 "${wrong%%=*} must be" init_with "$KCHAOS" "$wrong"
done

# An installation with the job as release.yml leaves it.
mkdir -p "$work"/released/{bin,docs/ci,share/kchaos}
cp "$top"/docs/ci/* "$work/released/docs/ci/"
"$python" -c 'import sys, yaml
print(*(s["run"] for s in yaml.safe_load(sys.stdin)["jobs"]["build"]["steps"] if "docs/ci" in s.get("run", "")))' \
	<"$top/.github/workflows/release.yml" | (cd "$work/released" && GITHUB_REPOSITORY=example/kchaos GITHUB_REF_NAME=v1 bash -e)
cp -R "$work/released/docs/ci" "$top"/{scenarios,compose} "$work/released/share/kchaos/"
cp "$KCHAOS" "$work/released/bin/kchaos"
init_with "$work/released/bin/kchaos" >"$said"
check "the program of a release names that release" uses example/kchaos v1
check "and leaves nothing to replace" test "$(grep -c replace "$said")" = 0
check "its shipped job runs as it is" ends 3 K401 github_job "$work/released/docs/ci/github.yml"
init_with "$work/released/bin/kchaos" KCHAOS_VERSION=fix/a >"$said"
check "a variable takes precedence" uses example/kchaos fix/a

cat >"$work/earlier.yml" <<'END'
jobs:
  outages:
    steps:
      - uses: actions/checkout@v4
        with: {repository: "${{ vars.KCHAOS_REPOSITORY }}", ref: "${{ vars.KCHAOS_VERSION }}", path: .kchaos-action}
      - {uses: ./.kchaos-action/.github/actions/kchaos, with: {scenario: minority-outage}}
END
FROM_FORK='' check "a job that an earlier kchaos wrote still runs" ends 3 K401 github_job "$work/earlier.yml"
check "but not for a fork" ends 1 clone github_job "$work/earlier.yml"

# The first major version of each action whose action.yml has "using: node24".
for_older_node() {
	grep -rhoE 'uses: actions/[^ ]+' "$top"/{.github,docs/ci,docs/guides} | awk -F '[/@]' '
		BEGIN { first["checkout"] = first["cache"] = 5; first["upload-artifact"] = first["setup-python"] = 6; first["download-artifact"] = 7 }
		!($2 in first) || substr($NF, 2) + 0 < first[$2]
		END { if (!NR) print "no actions" }'
}
check "case 13: no action is for Node 20" test -z "$(for_older_node)"

# project FOLDER : a copy of it is the current repository
project() {
	cd "$work" && rm -rf author checkout && cp -R "$1" author && mkdir author/.git && cd author || exit 3
}

# jobs_run ARGUMENTS... : of init
jobs_run() {
	ends 0 wrote "$KCHAOS" init chaos --template ci "$@" && ! grep -r "$work" chaos &&
		mv "$work/author" "$work/checkout" && cd "$work/checkout" &&
		ends 3 K401 github_job chaos/github-workflow.yml && cp "$work/arguments" "$work/github-arguments" &&
		ends 3 K401 gitlab_job chaos/gitlab-ci.yml
}

# refused TEXT ARGUMENTS...
refused() { ends 2 "$1" "$KCHAOS" init chaos --template ci "${@:2}" && [ -z "$(ls -A chaos)" ]; }

only_a_small_kafka='authorizer|one-ensemble|plain-and-scram|registry-both|scripts|setup-services|apache-isolated|bitnami|confluent'
only_a_small_kafka+='|helpers|host-network|mounted|one-node|own-image|single'
for file in "$top"/tests/data/{projects,compose-wild}/*.yaml; do
	name=${file##*/}
	project "${file%/*}"
	"$KCHAOS" check "$name" -- true >"$said" 2>&1
	if [ $? = 2 ]; then
		check "$name, which check refuses, gets no jobs" refused error --compose "$name"
	elif [[ $name == @($only_a_small_kafka).yaml ]]; then
		check "$name, with neither a cluster nor an application, gets no jobs" refused 'would test only' --compose "$name"
	elif [ "$name" = replicas-101.yaml ]; then
		check "$name, whose application cannot start, gets no jobs" refused 'would run without' --compose "$name"
	else
		check "the jobs for $name run" jobs_run --compose "$name"
	fi
done

project "$top/tests/data/projects"
check "of two clusters, --kafka chooses one" jobs_run --compose two-clusters.yaml --kafka west2

project "$top/tests/data/projects/named"
check "the folder's own file needs no option" refused 'give ./compose.yaml three KRaft nodes'

shop=$work/shop
cp -R "$top/tests/data/applications/zookeeper-shop" "$shop"
cp "$top/compose/shop/Shop.base64" "$shop/api/"
url=(--url http://api:8080/orders)
body='{"it'\''s": "{id} $HOME `id` \n" } # é'

project "$shop"
check "the jobs for an application with ZooKeeper run" jobs_run --nodes 3 "${url[@]}" --body "$body" --arrives topic:orders \
	--header 'Content-Type: text/plain' --exactly-once
check "they check it" test "$(head -qn 1 "$work/github-arguments" "$work/arguments" | xargs)" = "check check"
check "GitHub's has the body as it was typed" grep -qxF -- "--body=$body" "$work/github-arguments"
check "so has GitLab's" grep -qxF -- "$body" "$work/arguments"
check "the scenario beside them is valid" "$KCHAOS" validate -q chaos/node-failures.yaml

project "$shop"
sed "s|^services:|&\n  api: {build: api, environment: {KAFKA_BOOTSTRAP_SERVERS: 'kafka1:19092'}}|" "$top/compose/combined-3.yaml" >compose.yaml
check "the jobs for an application with a cluster of its own run" jobs_run "${url[@]}"
check "they test the cluster, and then the application" \
	test "$(grep -ohE 'scenario:|check:|kchaos (run|check) ' chaos/git*.yml | xargs)" = "scenario: check: kchaos run kchaos check"

project "$shop"
echo '{id}' >order.txt
echo 'services: {api: {environment: {A: b}}}' >more.yaml
echo 'RUN --mount=type=cache,target=/tmp true' >>api/Dockerfile
check "absolute paths become the repository's" jobs_run --compose "$PWD" --compose "$PWD/more.yaml" "${url[@]}" --body "@$PWD/order.txt"
check "GitLab's job builds what needs BuildKit" grep -qx 'docker compose -f ./compose.yaml -f ./more.yaml build' "$said"
check "and kchaos does not" grep -qx KCHAOS_BUILD "$work/variables"

project "$shop"
secret_body='{"id": "{id}", "password": "MARKER body"}'
API_KEY=MARKER-query check "init names the secrets of the jobs" ends 0 'there: API_KEY, KCHAOS_SECRET_PASSWORD, KCHAOS_HEADER_AUTHORIZATION' \
	"$KCHAOS" init chaos --template ci --url 'http://api:8080/orders?api_key=MARKER-query' --body "$secret_body" --header 'Authorization: Bearer MARKER'
check "and writes none" test -z "$(grep -rl MARKER . "$said")"
export API_KEY=MARKER-query KCHAOS_SECRET_PASSWORD='MARKER body' KCHAOS_HEADER_AUTHORIZATION='Bearer MARKER'
has_secrets() { [ "$(grep -cF -e "$secret_body" -e '/orders?api_key=MARKER-query' -e 'Authorization: Bearer MARKER' "$work/arguments")" = 3 ]; }
FROM_FORK='' check "GitHub's job runs" ends 3 K401 github_job chaos/github-workflow.yml
check "with the repository's secrets" has_secrets
check "so does GitLab's" ends 3 K401 gitlab_job chaos/gitlab-ci.yml
check "with its variables" has_secrets
unset API_KEY KCHAOS_SECRET_PASSWORD KCHAOS_HEADER_AUTHORIZATION

project "$shop"
check "a file outside the repository is refused" refused outside --compose "$shop"
check "so is an expression of GitHub" refused 'cannot stand' "${url[@]}" --body '${{ github.token }}'
check "options that check refuses" refused 'needs an id' "${url[@]}" --arrives topic:orders
check "options that the jobs would not use" refused "'--url' needs" "${url[@]}" --nodes 5
check "also with another template" ends 2 "'--url' needs" "$KCHAOS" init chaos "${url[@]}"
rm api/Dockerfile
check "a service that cannot be built" refused "no Dockerfile"
rm api.env
check "and a project whose application would be left out" refused "without service 'api'"

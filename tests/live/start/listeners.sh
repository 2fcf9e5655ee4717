#!/bin/bash
# Clusters whose listeners were not made for this machine: brokers advertise their own names, nothing is published, and
# every listener wants TLS and a login.
# Covers: src/kafka/security/ src/compose/nodes/security src/compose/nodes/listeners src/compose/nodes/addresses
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

# shellcheck disable=SC2317 # check calls it
replicated() { [ "$(field "$1" 'all(x["verdict"] == "pass" for x in r["expectations"] if x["kind"] == "isr")')" = True ]; }
# shellcheck disable=SC2317 # check calls it
silent_about() { ! grep -rqF -- "$1" "$work"; }

run secured --keep "$here/listeners.yaml"
check "a cluster with TLS and SASL on each listener runs to a verdict, with its brokers' own login" is "$rc" 0 secured
check "replication was full before the fault" replicated secured
check "no password is in the run directory or the output" silent_about admin-secret

properties() { # PASSWORD
	cat <<END
security.protocol=SASL_SSL
sasl.mechanism=PLAIN
sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="alice" password="$1";
ssl.truststore.type=PEM
ssl.truststore.location=$top/tests/data/security/ca.pem
ssl.endpoint.identification.algorithm=
END
}
properties alice-secret >"$work/right.properties"
properties not-hers >"$work/wrong.properties"

# what_if NAME CLUSTER ARGS... : its JSON into $work/NAME.out; sets rc
what_if() {
	local name=$1
	shift
	"$KCHAOS" what-if --json "$@" >"$work/$name.out" 2>"$work/$name.err"
	rc=$?
}
# shellcheck disable=SC2317 # check calls it
has_payments() {
	python3 - "$work/$1.out" <<'PY'
import json, sys
w = json.load(open(sys.argv[1]))
print("#", {k: w[k] for k in ("brokers", "controllers", "controllers_up", "partitions", "assumed")})
assert (w["brokers"], w["controllers"], w["controllers_up"]) == (3, 3, 3)
assert w["partitions"] > 3 and all(5 < n["waits_least_s"] < 20 for n in w["nodes"]), w["nodes"]
PY
}
address=$(docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' "$project-kafka1-1"):9092
what_if project "$project"
check "what-if reads the cluster with its brokers' own login" has_payments project
what_if servers "$address" --client-config "$work/right.properties"
check "and from its bootstrap servers with a client configuration" has_payments servers
what_if refused "$address" --client-config "$work/wrong.properties"
check "a wrong password is its error" is "$rc" 3 refused
what_if plain "$address"
check "so is none" is "$rc" 3 plain

"$KCHAOS" run --adopt "$project" -o "$work/wrong" "$here/listeners.yaml" --client-config "$work/wrong.properties" >"$work/wrong.out" 2>"$work/wrong.err"
check "a wrong password ends a run before the load" is "$?" 3 wrong
check "with one message that names it" test "$(grep -c 'wrong user name or password' "$work/wrong.err")" = 1
exit $failed

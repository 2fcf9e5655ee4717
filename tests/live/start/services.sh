#!/bin/bash
# A service that a workload needs: its image is missing, it ends at once, or it ends at its first request.
# Covers: src/runner/run/services
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

# The helper image has a shell and Perl.
tools=$("$top/compose/image/helper.sh" --print) || exit 1

# The first two lines continue the environment of the node, and make its start cheaper.
cat "$here/smallest.yaml" - >"$work/compose.yaml" <<YAML
      KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=4
      KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 8388608
  other: {image: "$tools", command: [sh, -c, "echo no database; exit 5"]}
  shop: {image: "\${SHOP_IMAGE:-$tools}", command: [perl, -MIO::Socket::INET, -e, "\${SHOP}"]}
YAML
cat >"$work/shop.yaml" <<YAML
name: shop
cluster: {compose: compose.yaml}
topics: {t: {partitions: 1, replication: 1}}
workloads: {users: {ask: http, url: "http://shop:8080/", every: 200ms}}
phases: [{name: steady, for: 1s}]
YAML

said() { grep -qE "$2" "$work/$1.err" || { sed 's/^/# /' "$work/$1.err" && false; }; }
never_said() { ! grep -E "$2" "$work/$1.err"; }

SHOP=1 SHOP_IMAGE=kchaos/kafka:absent run absent "$work/shop.yaml"
check "a missing image ends the run" is "$rc" 3 absent
check "the script that builds it is named" said absent "service 'shop': image 'kchaos/kafka:absent'.*compose/image/build.sh"
check "nothing is started, and no pull is advised" never_said absent 'starting kafka1|docker pull'

SHOP='print "no compiler\n\tat main\n"; exit 7' run early "$work/shop.yaml"
check "a service that ends at once ends the run" is "$rc" 3 early
check "with its exit code and last message" said early "service 'shop', which workload 'users' needs, ended with exit code 7; its log ends with: no compiler "
check "before the warm-up" never_said early 'warming up'

SHOP='IO::Socket::INET->new(LocalPort => 8080, Listen => 1)->accept; print "bad request\n"; exit 8' run late --keep "$work/shop.yaml"
check "one that ends in the warm-up is reported, too" said late 'exit code 8; its log ends with: bad request'
check "its port was published" test "$(docker inspect -f '{{(index .HostConfig.PortBindings "8080/tcp" 0).HostIp}}' "$project-shop-1")" = 127.0.0.1
check "another service is a warning" said late "continuing without service 'other', which ended with exit code 5; its log ends with: no database"

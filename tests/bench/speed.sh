#!/bin/bash
# The limit, on a warm cluster; fresh.sh has what users meet. Exit code 1: an aim is missed.
#
# How fast a bulk workload is beside kafka-producer-perf-test and a plain librdkafka loop, and reading back and
# settling beside kafka-consumer-perf-test. All of them use the published ports of one cluster: Kafka's own tools run
# in a container with the host's network, with the JVM options of Kafka's own scripts.
#
# Two things would hide the difference between clients. Brokers that write to a disk stand still whenever the kernel
# writes back what they wrote: here their data is in memory (3 GB for each million records, deleted after each turn).
# And their JVMs compile for several million records: these are sent before the first round.
#
# The speed of a machine changes from one minute to the next. So the plain loop and the bulk workload take turns,
# several in a round and each of them first in every second pair, and a round compares their medians.
# shellcheck disable=SC2153 # BUILD is an environment variable
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../live/lib.sh"
# shellcheck source=tests/bench/kafka_tools.sh
. "$here/kafka_tools.sh"
BUILD=${BUILD:-$top/build/release}
ROUNDS=${ROUNDS:-3}
PERF_ROUNDS=${PERF_ROUNDS:-$ROUNDS} # of kafka-producer-perf-test, which takes longest
PAIRS=${PAIRS:-9} # of turns of the plain loop and the bulk workload in a round
RECORDS=${RECORDS:-500000}
ACKS=${ACKS:-1 all}
# batch.size: the defaults of Kafka's client and of librdkafka. Both clients are measured with both.
readonly small=16384 large=1000000
export BATCH=$large
WARM_TURNS=${WARM_TURNS:-8} # turns before the first round
COMPOSE=${COMPOSE:-$top/compose/throughput-3.yaml}
export JIT_LEVEL=4
readonly bytes=1000 partitions=8

# keep WHAT ACKS RATE : to $work/WHAT.ACKS, a line per turn
keep() { echo "$round $3" >>"$work/$1.$2"; }

# One turn each.
producer_test() { # ACKS TOPIC
	local figures
	figures=$(perf_test host "$brokers" "$2" "$RECORDS" "$1" "$BATCH") && keep "perf-test-$BATCH" "$1" "${figures% *}"
}

plain() { keep "${3:-plain}" "$1" "$("$BUILD/plain_loop" "$brokers" "$2" "$RECORDS" "$bytes" "$1")"; }

# Beside Kafka's tools, these are no part of the pairs.
plain_beside_tools() { plain "$1" "$2" "plain-$BATCH"; }
joined_beside_tools() { JOIN=1 bulk "$1" "$2" "joined-$BATCH"; }
bulk_beside_tools() { bulk "$1" "$2" "bulk-$BATCH"; }

bulk() { # ACKS TOPIC [NAME]
	local line
	rm -rf "$work/run"
	line=$("$BUILD/bench_load" "$brokers" "$2" "$partitions" "$RECORDS" "$bytes" "$1" "$work/run") || return 1
	keep "${3:-bulk}" "$1" "$(cut -d' ' -f1 <<<"$line")"
	keep "settle${3:+-$BATCH}" "$1" "$(cut -d' ' -f2 <<<"$line")"
}

# What is there was written by the turn before: the same records that were just read back.
consumer_test() {
	kafka_tool host ConsumerPerformance --bootstrap-server "$brokers" --topic "$2" \
		--num-records "$RECORDS" --timeout 60000 >"$work/tool.out" 2>&1
	keep consumer-test "$1" "$(awk -F', *' 'NR > 1 && $6 + 0 > 0 { rate = $6 } END { print rate }' "$work/tool.out")"
}

# turn ACKS WHAT... : on a topic of its own, gone afterwards
turn() {
	local topic=speed-$((++turns)) acks=$1 what
	shift
	"$BUILD/topic" "$brokers" create "$topic" "$partitions" 3 || return 1
	for what in "$@"; do
		"$what" "$acks" "$topic" || not_ok "$what, acks=$acks"
	done
	"$BUILD/topic" "$brokers" delete "$topic"
	sleep 2 # until the files are gone
}

# row TEXT FIGURES AGAINST AIM : medians of all turns, and the median and range of the ratios of the rounds
row() {
	[ -e "$work/$3" ] || return 0 # not measured
	awk -v aim="$4" -v what="$1" '
		function median(v, n,  i, j, t) {
			if (n == 0) return ""
			for (i = 2; i <= n; i++)
				for (j = i; j > 1 && v[j] < v[j - 1]; j--) { t = v[j]; v[j] = v[j - 1]; v[j - 1] = t }
			return n % 2 ? v[(n + 1) / 2] : (v[n / 2] + v[n / 2 + 1]) / 2
		}
		function median_of_round(v, n, r,  i, m, part) {
			for (i = 1; i <= n; i++)
				if (round_of[v[i]] == r) part[++m] = figure[v[i]]
			return median(part, m)
		}
		{ round_of[NR] = $1; figure[NR] = $2; rounds[$1] }
		FNR == NR { ours[++n] = NR; all_ours[n] = $2; next }
		{ other[++m] = NR; all_other[m] = $2 }
		END {
			for (r in rounds) {
				against = median_of_round(other, m, r)
				if (against == "") continue
				ratio = against > 0 ? median_of_round(ours, n, r) / against : 0
				ratios[++k] = ratio
				if (!low || ratio < low) low = ratio
				if (ratio > high) high = ratio
			}
			ratio = median(ratios, k)
			printf("| %s | %.0f | %.0f | %.2f (%.2f to %.2f) | at least %.2f | %s |\n", what, median(all_ours, n),
				median(all_other, m), ratio, low, high, aim, ratio >= aim ? "reached" : "missed")
			exit (ratio < aim)
		}' "$work/$2" "$work/$3" || failed=1
}

# In memory, and gone soon after a topic was deleted.
cluster() {
	sed -e 's|^  stop_grace_period: .*|&\n  tmpfs: "/var/lib/kafka/data:uid=1000,gid=1000"|' \
		-e 's|^  KAFKA_MIN_INSYNC_REPLICAS: .*|&\n  KAFKA_LOG_SEGMENT_DELETE_DELAY_MS: 500|' "$COMPOSE"
}

turns=0
round=0
cluster >"$work/cluster.yaml"
"$KCHAOS" up -q -p "$project" "$work/cluster.yaml" >/dev/null || exit 3
brokers=$(published_brokers)
for _ in $(seq "$WARM_TURNS"); do turn all plain consumer_test; done
rm -f "$work"/plain.* "$work"/consumer-test.*

# compare ACKS : a round of the plain loop and the bulk workload
compare() {
	local pair
	for pair in $(seq "$PAIRS"); do
		if [ $((pair % 2)) = 1 ]; then
			turn "$1" plain
			turn "$1" bulk
		else
			turn "$1" bulk
			turn "$1" plain
		fi
	done
}

for round in $(seq "$PERF_ROUNDS"); do
	for acks in $ACKS; do
		BATCH=$small turn "$acks" producer_test
		for client in joined bulk plain; do BATCH=$small turn "$acks" "${client}_beside_tools"; done
		turn "$acks" producer_test
		turn "$acks" bulk_beside_tools consumer_test
	done
done
for round in $(seq "$ROUNDS"); do
	for acks in $ACKS; do compare "$acks"; done
done
echo "$RECORDS records of $bytes bytes a turn, $ROUNDS rounds of $PAIRS pairs; $(nproc) cores, $(free -g | awk 'NR == 2 { print $2 }') GiB"
echo '| what | kchaos | the other | ratio in a round | aim | |'
echo '| --- | --- | --- | --- | --- | --- |'
for acks in $ACKS; do
	# librdkafka sends a request for each batch, Kafka's client one for each broker. So without join_batches the floor is
	# the plain loop's, and the aim is that of instrument.sh: at most 1.5 times its time.
	row "acks=$acks, batch.size $small: bulk workload, plain librdkafka loop" "bulk-$small.$acks" "plain-$small.$acks" 0.67
	row "acks=$acks, batch.size $small: with join_batches, kafka-producer-perf-test" "joined-$small.$acks" "perf-test-$small.$acks" 1
	row "acks=$acks, batch.size $large: bulk workload, kafka-producer-perf-test" "bulk-$large.$acks" "perf-test-$large.$acks" 1
	row "acks=$acks, default batches: bulk workload, kafka-producer-perf-test" "bulk-$large.$acks" "perf-test-$small.$acks" 3
	row "acks=$acks: bulk workload, plain librdkafka loop" "bulk.$acks" "plain.$acks" 0.95
	row "acks=$acks: verification, kafka-consumer-perf-test" "settle-$large.$acks" "consumer-test.$acks" 1.5
done
for acks in $ACKS; do
	for what in {bulk,perf-test}-{"$small","$large"} {joined,plain}-"$small" "settle-$large" consumer-test bulk plain; do
		[ ! -e "$work/$what.$acks" ] || echo "# acks=$acks, $what, turn by turn: $(cut -d' ' -f2 "$work/$what.$acks" | paste -sd' ')"
	done
done

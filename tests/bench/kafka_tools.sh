# kafka_tools.sh - Kafka's own tools for load tests, beside the cluster of $project. Sourced after live/lib.sh.
# shellcheck shell=bash disable=SC2154
image=$("$top/compose/image/get.sh" --print) || exit 3

# kafka_tool NETWORK CLASS ARGUMENT... : with the JVM options of Kafka's own scripts
kafka_tool() {
	docker run --rm --network "$1" --label io.kchaos.test=bench --entrypoint java "$image" \
		-server -Xmx512M -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 \
		-XX:+ExplicitGCInvokesConcurrent -Djava.awt.headless=true -cp '/opt/kafka/libs/*' "org.apache.kafka.tools.$2" "${@:3}"
}

# Records a second and the median latency in ms, from the last line of kafka-producer-perf-test. Fails without one.
perf_test_figures() { sed -nE 's/.* records sent, ([0-9.]+) records\/sec.* ([0-9]+) ms 50th.*/\1 \2/p' | grep .; }

# perf_test NETWORK BROKERS TOPIC RECORDS ACKS BATCH-SIZE : prints its figures for records of 1000 bytes
perf_test() {
	kafka_tool "$1" ProducerPerformance --topic "$3" --num-records "$4" --record-size 1000 --throughput -1 \
		--producer-props "bootstrap.servers=$2" "acks=$5" linger.ms=50 "batch.size=$6" 2>&1 | perf_test_figures
}

published_brokers() { for i in 1 2 3; do docker port "$project-kafka$i-1" 9092/tcp | head -n 1; done | paste -sd,; }

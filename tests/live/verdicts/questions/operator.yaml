name: operator
question: An operator adds partitions and deletes records with Kafka's tools. Is every record accounted for?
cluster: {compose: ../../../../compose/combined-3.yaml}
topics:
  orders: {partitions: 1}
workloads:
  shop:  {produce: orders, rate: 30/s, keys: 50, config: {topic.metadata.refresh.interval.ms: 1s}}
  books: {consume: orders, group: books}
phases:
  - {name: steady, for: 2s}
  - name: the operator works
    do:
      - stop-client: books
      - command: |
          echo '{"version": 1, "partitions": [{"topic": "orders", "partition": 0, "offset": -1}]}' |
            docker exec -i "$$KCHAOS_PROJECT-kafka1-1" sh -ec 'cd /opt/kafka/bin; cat >/tmp/offsets.json
              ./kafka-topics.sh --bootstrap-server kafka1:19092 --alter --topic orders --partitions 3
              ./kafka-run-class.sh org.apache.kafka.tools.DeleteRecordsCommand --bootstrap-server kafka1:19092 \
                --offset-json-file /tmp/offsets.json'
    until: {isr: full}
  - {name: afterwards, do: [start-client: books], for: 6s}
expect:
  - lost: 0
  - skipped: {at_least: 1}
  - replicas: identical

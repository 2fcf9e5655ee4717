name: offsets-reset
question: An operator moves a stopped group to the end of the log. What does it miss?
cluster: {compose: ../../../../compose/combined-3.yaml}
topics:
  orders: {partitions: 2}
workloads:
  shop:  {produce: orders, rate: 30/s}
  books: {consume: orders, group: books}
phases:
  - {name: steady, for: 2s}
  - name: reset
    do:
      - stop-client: books
      - command: 'docker exec "$$KCHAOS_PROJECT-kafka1-1" /opt/kafka/bin/kafka-consumer-groups.sh --bootstrap-server kafka1:19092 --group books --all-topics --reset-offsets --to-latest --execute'
      - start-client: books
    for: 12s
expect:
  - lost: 0
  - skipped: 0
  - lag: {workload: books, records: 10, at: end}

name: minimum-raised
question: An operator sets min.insync.replicas to 3, and shortens the retention. Does the cluster still survive a node?
cluster: {compose: ../../../../compose/combined-3.yaml, merge: [compose/quick-cleaning.yaml]}
topics:
  orders: {partitions: 2, config: {segment.ms: 2s}}
workloads:
  shop:  {produce: orders, rate: 50/s}
  books: {consume: orders, group: books, each_record: 100ms, config: {queued.min.messages: 1, fetch.message.max.bytes: 1000}}
phases:
  - {name: steady, for: 2s}
  - name: changed
    do:
      - command: 'docker exec "$$KCHAOS_PROJECT-kafka1-1" /opt/kafka/bin/kafka-configs.sh --bootstrap-server kafka1:19092 --alter --entity-type topics --entity-name orders --add-config min.insync.replicas=3,retention.ms=3000'
    for: 15s
expect:
  - lost: 0
  - skipped: 0
  - survives: any-node

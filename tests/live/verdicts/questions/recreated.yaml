name: recreated
question: A topic is deleted and created again. What is lost?
cluster: {compose: ../../../../compose/combined-3.yaml}
topics:
  orders: {partitions: 2}
workloads:
  shop:  {produce: orders, rate: 30/s}
  books: {consume: orders, group: books}
phases:
  - {name: steady, for: 3s}
  - name: again
    do:
      - command: 'docker exec "$$KCHAOS_PROJECT-kafka1-1" /opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka1:19092 --delete --topic orders'
      - command: 'docker exec "$$KCHAOS_PROJECT-kafka1-1" /opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka1:19092 --create --topic orders --partitions 2 --replication-factor 1'
    for: 15s
expect:
  - lost: 0
  - skipped: 0
  - survives: any-node

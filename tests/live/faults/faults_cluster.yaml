name: faults-cluster
about: Every action on the cluster as a whole, each long enough for a witness to look.
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  orders: {partitions: 2, replication: 2, config: {min.insync.replicas: 1}}
workloads:
  till: {produce: orders, rate: 50/s, acks: all}
phases:
  - name: configured
    do:
      - configure: {topic: orders, config: {min.insync.replicas: 2, retention.ms: 7200000}, for: 12s}
      - burst: {workload: till, rate: 500/s, for: 4s}
    for: 14s
  - name: moved
    do:
      - move: {partition: orders/0, to: "leader of orders/0, brokers except replicas of orders/0", for: 8s}
    for: 11s
  - name: elected
    do:
      - move: {partition: orders/1, to: "followers of orders/1, leader of orders/1"}
      - elect: {type: preferred, topic: orders, partition: 1}
    for: 4s
  - name: commands
    do:
      - command: {run: "touch ${KCHAOS_TEST_MARK}; echo $$KCHAOS_NODES", undo: "rm ${KCHAOS_TEST_MARK}", for: 3s}
      - command: {run: "touch /tmp/mark", on: kafka2, undo: "rm /tmp/mark"}
      - command: {run: "echo no luck; exit 3", on: "brokers except kafka2", timeout: 5s}
    for: 6s
expect:
  - lost: 0

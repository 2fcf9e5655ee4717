name: log-dirs
about: A slow disk, a failed log directory of two, and the failure of the last one.
cluster: {compose: jbod-cluster.yaml}
topics:
  flushed: {partitions: 2, replication: 2, config: {flush.messages: 1, min.insync.replicas: 1}}
  orders: {partitions: 2, replication: 2, config: {min.insync.replicas: 1}}
workloads:
  durable: {produce: flushed, rate: 20/s, value: {size: 4KiB}, late_after: 2s}
  writer: {produce: orders, rate: 20/s, value: {size: 4KiB}, acks: 1, late_after: 2s}
phases:
  - {name: steady, for: 3s}
  - name: slow
    do:
      - slow-disk: {node: rack b, per_second: 32KiB}
      - wait: 10s
      - heal
    until: {isr: full, timeout: 60s}
  - name: one directory
    do:
      - fail-log-dir: {node: rack b, holding: orders/0}
      - wait: 8s
      - heal
    until: {isr: full, timeout: 90s}
    expect: [exited: 0]
  - name: both directories
    do:
      - fail-log-dir: {node: kafka2, dir: /var/lib/kafka/data/d0}
      - fail-log-dir: {node: kafka2, dir: /var/lib/kafka/data/d1}
      - command: {run: "docker wait $$KCHAOS_PROJECT-kafka2-1", timeout: 60s}
      - heal
    until: {isr: full, timeout: 90s}
    expect: [exited: {at_least: 1, at_most: 1}]
expect:
  - lost: {workload: durable, at_most: 0}

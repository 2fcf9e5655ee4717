name: load-test
about: >-
  A million records of 1000 bytes, as fast as three nodes accept them. Afterwards every record is on
  all three brokers.

cluster:
  compose: ../compose/throughput-3.yaml

topics:
  test_topic: {partitions: 8, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  perf:
    produce: test_topic
    records: 1000000
    value: {size: 1000B}
    acks: 1
    phase: load test
    config: {linger.ms: 50, batch.size: 16384}

phases:
  - name: idle
    for: 3s

  - name: load test
    until: {written: perf, timeout: 5m}
    expect:
      - throughput: {workload: perf, at_least: 5000/s}

  - name: replication
    until: {isr: full, timeout: 60s}

expect:
  - lost: 0
  - unaccounted: 0
  - duplicated: 0
  - reordered: 0
  - replicas: identical

questions:
  - ask: {en: "How fast, and how late?", ru: "С какой скоростью и с какой задержкой?"}
    phase: load test
    answer: [throughput: perf]
  - ask: {en: "Are the records on all brokers, and is any missing?", ru: "Есть ли записи на всех брокерах, не пропало ли что-нибудь?"}
    answer: [sizes, settlement: perf, replicas]

# yaml-language-server: $schema=scenario.schema.json

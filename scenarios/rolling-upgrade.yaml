# A rolling upgrade: each node is stopped and comes back with a newer version of Kafka and its old data.
name: rolling-upgrade
about: >-
  Kafka 3.9 is replaced by the current release, one node after the other, while clients write and
  read.

cluster:
  compose: ../compose/combined-3.yaml
  image: apache/kafka:3.9.1

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all, value: payment, late_after: 1s}
  ledger:   {consume: payments, group: ledger, members: 2, late_after: 1s}

phases:
  - name: old version
    for: 8s

  - name: upgrade
    do:
      - rolling-restart: {node: all, image: "apache/kafka:4.3.1"}
    for: 10s
    expect:
      - outage: {plane: produce, at_most: 10s}

  - name: new version
    until: {isr: full, timeout: 90s}

expect:
  - lost: {workload: checkout, at_most: 0}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

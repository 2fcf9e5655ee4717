name: expects
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  payments: {partitions: 4, replication: 3}
workloads:
  checkout: {produce: payments, rate: 100/s}
  blind: {produce: payments, acks: 0}
  pinned: {produce: payments, partition: 2}
phases:
  - name: one
    for: 10s
    expect:
      - avialable: {at_least: 99%}
      - available: {at_least: 99%, at_most: 1%}
      - available: {operation: produce}
      - available: {operation: consume, at_least: 99%}
      - available: {operation: metadata, at_least: 99%}
      - available: {workload: chekout, at_least: 99%}
      - available: {workload: blind, at_least: 99%}
      - available: {workload: checkout, operation: consume, at_least: 99%}
      - outage: 5s
      - outage: {at_most: 5}
      - outage: {at_least: 9s, at_most: 5s}
      - outage: {partition: 1, at_most: 5s}
      - outage: {workload: checkout, partition: 4, at_most: 5s}
      - outage: {workload: pinned, partition: 1, at_most: 5s}
      - lost: 0
      - quorum: {leader: maybe}
      - isr: {topic: payment, at_least: 2}
      - isr: {topic: payments, at_least: 4}
      - isr: {topic: payments, full: no}
      - throughput: {workload: checkout, at_least: 101/s}

# A short run with a bit of everything: its directory makes the seeds of `run` and `record`.
name: seed
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  payments: {partitions: 2, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  checkout:  {produce: payments, rate: 20/s, acks: all}
  fire-hose: {produce: payments, rate: 20/s, acks: 1}
  ledger:    {consume: payments, group: ledger, members: 1}
  watchman:  {ask: metadata, topic: payments}
  desk:      {ask: group, topic: payments}
phases:
  - name: steady
    for: 2s
    expect:
      - available: {operation: produce, at_least: 98%}
  - name: hurt
    do:
      - storm:
          for: 4s
          every: 2s
          of:
            - {pause: {node: random 1 of brokers, for: 500ms}, weight: 3}
            - {kill: {node: random 1, for: 500ms}}
      - kill: {node: controller, as: first}
    for: 12s
    expect:
      - outage: {workload: checkout, at_most: 16s}
      - quorum: {leader: present, within: 5s}
      - isr: {topic: payments, at_least: 2, within: 6s}
      - latency: {operation: produce, p99: 1s}
  - name: recovery
    do:
      - start: stopped
    until: {isr: full, timeout: 60s}
    expect:
      - throughput: {workload: checkout, at_least: 9/s}
expect:
  - lost: {workload: checkout, at_most: 0}
  - duplicated: {workload: checkout, at_most: 50}
  - reordered: {workload: checkout, at_most: 100}
  - controller_changes: {at_most: 4}
  - unaccounted: 0

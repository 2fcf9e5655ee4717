name: stops
about: Each node is restarted three times, to see how long clients wait after a graceful shutdown.
cluster:
  compose: ../../compose/combined-3.yaml
topics:
  payments: {partitions: 12, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  checkout:  {produce: payments, rate: 100/s, acks: all, late_after: 400ms}
  fire-hose: {produce: payments, rate: 100/s, acks: 1, late_after: 400ms}
  ledger:    {consume: payments, group: ledger, late_after: 400ms}
phases:
  - name: steady
    for: 5s
  - name: first round
    do: [rolling-restart: {node: brokers, timeout: 90s}]
    until: {isr: full, timeout: 300s}
  - name: second round
    do: [rolling-restart: {node: brokers, timeout: 90s}]
    until: {isr: full, timeout: 300s}
  - name: third round
    do: [rolling-restart: {node: brokers, timeout: 90s}]
    until: {isr: full, timeout: 300s}
expect:
  - lost: {workload: checkout, at_most: 0}

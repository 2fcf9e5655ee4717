name: cut-off-then-all-killed
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  checkout:  {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  fire-hose: {produce: payments, rate: 50/s, acks: 1, late_after: 1s}
  ledger:    {consume: payments, late_after: 1s}
phases:
  - name: steady
    for: 6s
  - name: cut off
    do:
      - partition: {node: controller, for: 7s}
    for: 20s
  - name: all killed
    do:
      - kill: all
      - wait: 2s
      - start: stopped
    for: 20s
  - name: end
    until: {isr: full, timeout: 60s}

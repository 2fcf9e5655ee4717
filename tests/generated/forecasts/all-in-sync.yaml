name: all-in-sync
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 3}}
workloads:
  checkout:  {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  fire-hose: {produce: payments, rate: 50/s, acks: 1, late_after: 1s}
  ledger:    {consume: payments, late_after: 1s}
phases:
  - name: steady
    for: 6s
  - name: one stopped
    do:
      - stop: random 1 of brokers except controller
    for: 8s
  - name: back
    do:
      - start: stopped
    until: {isr: full, timeout: 60s}
  - name: one frozen
    do:
      - pause: {node: controller, for: 5s}
    for: 12s
  - name: end
    until: {isr: full, timeout: 60s}

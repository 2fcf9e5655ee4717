name: controllers-gone
cluster:
  compose: ../../../compose/dedicated-3c3b.yaml
topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  checkout:  {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  fire-hose: {produce: payments, rate: 50/s, acks: 1, late_after: 1s}
  ledger:    {consume: payments, late_after: 1s}
phases:
  - name: steady
    for: 6s
  - name: controllers killed
    do:
      - kill: random 2 of controllers
    for: 10s
  - name: broker killed
    do:
      - kill: random 1 of brokers
    for: 14s
  - name: controllers back
    do:
      - start: stopped
    until: {isr: full, timeout: 60s}

name: two-replicas
cluster:
  compose: ../../../compose/combined-4.yaml
topics:
  payments: {partitions: 8, replication: 2, config: {min.insync.replicas: 1}}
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
  - name: one killed
    do:
      - kill: leader of payments/3
    for: 16s
  - name: end
    do:
      - start: stopped
    until: {isr: full, timeout: 60s}

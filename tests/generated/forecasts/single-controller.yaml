name: single-controller
cluster:
  compose: ../../../compose/dedicated-1c3b.yaml
topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  checkout:  {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  fire-hose: {produce: payments, rate: 50/s, acks: 1, late_after: 1s}
  ledger:    {consume: payments, late_after: 1s}
phases:
  - name: steady
    for: 6s
  - name: controller killed
    do:
      - kill: controller
    for: 6s
  - name: broker killed
    do:
      - kill: leader of payments/0
    for: 14s
  - name: controller back
    do:
      - start: controller1
    for: 20s
  - name: end
    do:
      - start: stopped
    until: {isr: full, timeout: 60s}

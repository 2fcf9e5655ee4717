name: second-kill
cluster:
  compose: ../../../compose/combined-5.yaml
topics:
  payments: {partitions: 10, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  checkout:  {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  fire-hose: {produce: payments, rate: 50/s, acks: 1, late_after: 1s}
  ledger:    {consume: payments, late_after: 1s}
phases:
  - name: steady
    for: 6s
  - name: first killed
    do:
      - kill: random 1 of brokers except controller
    for: 5s
  - name: controller killed
    do:
      - kill: controller
    for: 20s
  - name: both back
    do:
      - start: stopped
    until: {isr: full, timeout: 60s}

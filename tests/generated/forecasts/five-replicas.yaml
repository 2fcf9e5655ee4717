name: five-replicas
cluster:
  compose: ../../../compose/combined-5.yaml
topics:
  payments: {partitions: 5, replication: 5, config: {min.insync.replicas: 3}}
workloads:
  checkout:  {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  fire-hose: {produce: payments, rate: 50/s, acks: 1, late_after: 1s}
  ledger:    {consume: payments, late_after: 1s}
phases:
  - name: steady
    for: 6s
  - name: leader killed
    do:
      - kill: leader of payments/0
    for: 16s
  - name: two more frozen
    do:
      - pause: {node: "random 1 of brokers except controller", for: 10s}
    for: 14s
  - name: end
    do:
      - start: stopped
    until: {isr: full, timeout: 60s}

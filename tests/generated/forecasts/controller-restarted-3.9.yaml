name: controller-restarted-3.9
cluster:
  compose: ../../../compose/combined-3.yaml
  image: apache/kafka:3.9.1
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
      - wait: 3s
      - start: stopped
    for: 20s
  - name: another stopped
    do:
      - stop: random 1 of brokers except controller
    for: 8s
  - name: end
    do:
      - start: stopped
    until: {isr: full, timeout: 60s}

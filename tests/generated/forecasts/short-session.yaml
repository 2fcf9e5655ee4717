# setting: KAFKA_BROKER_SESSION_TIMEOUT_MS=6000
name: short-session
cluster:
  compose: ../../../compose/combined-4.yaml
topics:
  payments: {partitions: 8, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  checkout:  {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  fire-hose: {produce: payments, rate: 50/s, acks: 1, late_after: 1s}
  ledger:    {consume: payments, late_after: 1s}
phases:
  - name: steady
    for: 6s
  - name: broker killed
    do:
      - kill: random 1 of brokers except controller
    for: 16s
  - name: back
    do:
      - start: stopped
    until: {isr: full, timeout: 60s}
  - name: controller stopped
    do:
      - stop: controller
    for: 8s
  - name: end
    do:
      - start: stopped
    until: {isr: full, timeout: 60s}

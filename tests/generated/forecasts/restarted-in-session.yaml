# setting: KAFKA_BROKER_SESSION_TIMEOUT_MS=15000
name: restarted-in-session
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
  - name: killed and restarted
    do:
      - kill: random 1 of brokers except controller
      - wait: 4s
      - start: stopped
    for: 25s
  - name: end
    until: {isr: full, timeout: 60s}

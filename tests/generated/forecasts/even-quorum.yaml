# setting: KAFKA_BROKER_SESSION_TIMEOUT_MS=5000 KAFKA_BROKER_HEARTBEAT_INTERVAL_MS=1000 KAFKA_CONTROLLER_QUORUM_FETCH_TIMEOUT_MS=4000
name: even-quorum
cluster:
  compose: ../../../compose/combined-4.yaml
topics:
  payments: {partitions: 8, replication: 4, config: {min.insync.replicas: 2}}
workloads:
  checkout:  {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  fire-hose: {produce: payments, rate: 50/s, acks: 1, late_after: 1s}
  ledger:    {consume: payments, late_after: 1s}
phases:
  - name: steady
    for: 6s
  - name: controller frozen
    do:
      - pause: {node: controller, for: 12s}
    for: 16s
  - name: two stopped
    do:
      - stop: random 2 of brokers
    for: 10s
  - name: end
    do:
      - start: stopped
    until: {isr: full, timeout: 60s}

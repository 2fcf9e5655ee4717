# setting: KAFKA_BROKER_SESSION_TIMEOUT_MS=18000
name: long-session
cluster:
  compose: ../../../compose/combined-3.yaml
  variables: {REPLICA_LAG_TIME_MAX_MS: "10000"}
topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  checkout:  {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  fire-hose: {produce: payments, rate: 50/s, acks: 1, late_after: 1s}
  ledger:    {consume: payments, late_after: 1s}
phases:
  - name: steady
    for: 6s
  - name: follower frozen
    do:
      - pause: {node: "random 1 of brokers except controller", for: 22s}
    for: 24s
  - name: thawed
    for: 8s
  - name: killed
    do:
      - kill: controller
    for: 28s
  - name: end
    do:
      - start: stopped
    until: {isr: full, timeout: 60s}

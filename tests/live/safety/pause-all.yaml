name: pause-all
about: Every node is frozen for 5 s.
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  truth: {partitions: 1, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  leader-only: {produce: truth, rate: 100/s, acks: 1}
phases:
  - name: steady
    for: 4s
  - name: frozen
    do:
      - pause: all
    for: 5s
  - name: thawed
    do:
      - unpause: paused
    for: 6s
expect:
  - outage: {operation: produce, at_least: 4500ms}
  - lost: 0

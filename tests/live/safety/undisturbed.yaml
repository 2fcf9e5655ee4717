name: undisturbed
about: Nothing is done to it, though it expects an outage; whatever it sees of one would be another cluster's.
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  truth: {partitions: 1, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  leader-only: {produce: truth, rate: 50/s, acks: 1}
phases:
  - name: steady
    for: 15s
expect:
  - outage: {operation: produce, at_least: 4500ms}
  - lost: 0

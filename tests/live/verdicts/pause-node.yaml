name: pause-node
about: The only node is frozen for 3 s; what is reported must be what the engine did.
cluster:
  compose: ../../../compose/combined-1.yaml
topics:
  truth: {partitions: 1, replication: 1}
workloads:
  leader-only: {produce: truth, rate: 100/s, acks: 1}
phases:
  - name: steady
    for: 4s    # so that the up to four records that linger at the pause stay out of the usual p99
  - name: frozen
    do:
      - pause: all
    for: 3s
  - name: thawed
    do:
      - unpause: paused
    for: 2s
expect:
  - outage: {operation: produce, at_least: 2500ms}
  - lost: 0

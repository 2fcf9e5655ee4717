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
    for: 2s
  - name: frozen
    do:
      - wait: 200ms    # Records linger. Those of the first phase say what latency is usual, so the pause must hit none.
      - pause: all
    for: 3200ms
  - name: thawed
    do:
      - unpause: paused
    for: 2s
expect:
  - outage: {operation: produce, at_least: 2500ms}
  - lost: 0

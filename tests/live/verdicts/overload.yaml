name: overload
about: What the steady phase expects cannot be, as records wait for others in the client. So nobody may be killed.
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  busy: {partitions: 1, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  writer: {produce: busy, rate: 50/s, acks: all, late_after: 2s}
phases:
  - name: steady
    for: 3s
    expect:
      - latency: {operation: produce, p50: 1ms}
  - name: fault
    do:
      - kill: random 1
    settle: false
    for: 10s
expect:
  - lost: 0

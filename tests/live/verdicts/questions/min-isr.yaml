name: strict-min-isr
question: With acks=1 and one replica left, writes succeed. Do consumers get them?
cluster: {compose: ../../../../compose/dedicated-1c3b.yaml}
topics:
  metrics: {partitions: 1, config: {min.insync.replicas: 2}}
workloads:
  meter: {produce: metrics, rate: 50/s, acks: 1}
  board: {consume: metrics}
phases:
  - name: steady
    for: 6s
    expect: [available: {operation: produce, at_least: 99%}]
  - name: both followers are stopped
    do: [stop: followers of metrics/0]
    settle: false
    for: 15s
    expect:
      - outage: {operation: produce, at_most: 3s}
      - outage: {operation: consume, at_most: 3s}
  - name: recovery
    do: [start: stopped]
    until: {isr: full, timeout: 40s}
expect:
  - lost: 0

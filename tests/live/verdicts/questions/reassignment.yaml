name: reassignment-target-down
question: The broker that a partition is being moved to dies. Do clients suffer, and does the move end?
cluster: {compose: ../../../../compose/combined-4.yaml}
topics:
  stock: {partitions: 1, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  counts: {produce: stock, rate: 50/s}
  reader: {consume: stock}
phases:
  - name: steady
    for: 5s
    expect: [available: {operation: produce, at_least: 99%}]
  - name: the target is dead when the move begins
    do:
      - kill: {node: brokers except replicas of stock/0, for: 15s}
      - move: {partition: stock/0, to: "brokers except leader of stock/0", timeout: 40s}
    until: {isr: full, timeout: 45s}
    expect: [outage: {operation: produce, at_most: 5s}]
  - {name: afterwards, for: 4s}
expect:
  - lost: 0
  - replicas: identical

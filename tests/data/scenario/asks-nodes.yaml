name: asks-nodes
cluster: {compose: ../../../compose/combined-3.yaml}
topics: {payments: {}}
workloads:
  watchman: {ask: metadata, topic: payments}
phases:
  - name: p
    for: 5s
    expect:
      - available: {operation: metadata, node: kafka2, at_least: 99%}
      - available: {operation: metadata, node: nobody, at_least: 99%}
expect:
  - outage: {workload: watchman, node: kafka9, at_most: 5s}

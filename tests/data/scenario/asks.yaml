name: asks
cluster: {compose: ../../../compose/combined-3.yaml}
topics:
  payments: {partitions: 2, replication: 1}
  quiet: {partitions: 2, replication: 1}
workloads:
  checkout: {produce: payments, rate: 10/s}
  no-topic: {ask: metadata}
  other-topic: {ask: metadata, topic: payment}
  with-topic: {ask: describe, topic: payments}
  too-often: {ask: admin, every: 1ms, timeout: 2m}
  hasty: {ask: admin, timeout: 500ms, late_after: 1s}
  third: {ask: new-client, topic: payments, partition: 2}
  one: {ask: metadata, topic: payments, partition: 1}
  silent: {ask: new-client, topic: quiet}
  stale: {ask: describe, fresh: true}
  wild: {ask: weather}
  desk: {ask: group}
  both: {ask: metadata, topic: payments, produce: payments}
  tuned: {ask: describe, config: {linger.ms: "5"}}
  newcomer: {ask: new-client, topic: payments, partition: 1}
  tools: {ask: describe}
phases:
  - name: p
    for: 5s
    expect:
      - outage: {workload: tools, partition: 1, at_most: 5s}
      - outage: {workload: checkout, node: kafka1, at_most: 5s}
      - outage: {workload: newcomer, partition: 0, at_most: 5s}
      - latency: {operation: metadata, workload: tools, p99: 1s}
      - available: {operation: weather, at_least: 99%}
expect:
  - lost: {workload: tools, at_most: 0}

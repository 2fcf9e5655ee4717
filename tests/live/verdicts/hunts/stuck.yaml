name: stuck
cluster: {compose: ../../../../compose/combined-1.yaml}
topics:
  orders: {partitions: 1, replication: 1}
workloads:
  writer: {produce: orders, rate: 20/s, acks: all}
  reader: {consume: orders, config: {reconnect.backoff.ms: 900000, reconnect.backoff.max.ms: 900000, metadata.recovery.strategy: none}}
# This phase stays. A run gets as many episodes as the one without faults took, so the first has several.
phases: [{name: steady, do: [wait: 25s], until: {served: all, timeout: 30s}}]
expect: [lost: 0]

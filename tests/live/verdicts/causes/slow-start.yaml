# A liveness probe kills the broker before it has started.
name: slow-start
cluster: {compose: ../../../../compose/combined-1.yaml, merge: [probe.yaml]}
topics: {t: {partitions: 3, replication: 1}}
workloads:
  p: {produce: t, rate: 10/s}
phases:
  - {name: steady, for: 1s}
  - {name: crash, do: [kill: kafka1, start: stopped], until: {served: p, timeout: 40s}}
expect: [exited: 0]

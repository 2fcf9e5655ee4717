# Two workloads are one group. The member of one dies, and the other waits for its session.
name: shared-group
cluster: {compose: ../../../../compose/combined-1.yaml}
topics: {t: {partitions: 2, replication: 1}}
workloads:
  p: {produce: t, rate: 20/s}
  blue: {consume: t, group: g, config: {heartbeat.interval.ms: 500}}
  green: {consume: t, group: g, config: {heartbeat.interval.ms: 500, session.timeout.ms: 18s}}
phases:
  - {name: steady, for: 3s}
  - {name: green dies, do: [kill-client: green], for: 21s}
expect: [outage: {workload: blue, at_most: 14s}]

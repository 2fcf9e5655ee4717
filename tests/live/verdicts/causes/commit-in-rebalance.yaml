name: commit-in-rebalance
cluster: {compose: ../../../../compose/combined-1.yaml}
topics: {t: {partitions: 6, replication: 1}}
workloads:
  p: {produce: t, rate: 200/s}
  c: {consume: t, group: g, commit: async, config: {partition.assignment.strategy: cooperative-sticky, heartbeat.interval.ms: 500}}
phases:
  - {name: two, do: [scale-group: {workload: c, members: 2}], for: 4s}
  - {name: four, do: [scale-group: {workload: c, members: 4}], for: 4s}
expect: [failed_commits: {workload: c, at_most: 0}]

# The second round of the rebalance waits for the heartbeat of each member that finished the first and gives up nothing.
# A JVM that has just started may be too slow to finish it, so the group has a warm member that keeps its partitions.
name: handover
cluster: {compose: ../../../../compose/combined-1.yaml}
topics:
  jobs: {partitions: 5, replication: 1}
workloads:
  writer: {produce: jobs, rate: 120/s}
  reader:
    consume: jobs
    group: workers
    client: java
    members: 2
    config: {partition.assignment.strategy: cooperative-sticky, heartbeat.interval.ms: 3000}
phases:
  - {name: steady, for: 3s}
  - {name: a third joins, do: [scale-group: {workload: reader, members: 3}], for: 14s}
expect:
  - outage: {workload: reader, at_most: 1500ms}

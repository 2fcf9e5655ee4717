name: lost-majority
cluster: {compose: ../../../../compose/combined-3.yaml}
topics:
  logs: {partitions: 3, replication: 3, config: {min.insync.replicas: 1}}
workloads:
  writer: {produce: logs, rate: 30/s}
phases:
  - {name: steady, for: 3s}
  - {name: nodes die, settle: false, do: [kill: majority], for: 22s}
expect:
  - outage: {workload: writer, at_most: 20s}

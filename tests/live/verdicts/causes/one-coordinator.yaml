name: one-coordinator
cluster: {compose: ../../../../compose/dedicated-1c3b.yaml, merge: [offsets.yaml]}
topics:
  logs: {partitions: 3, replication: 3}
workloads:
  writer: {produce: logs, rate: 60/s}
  reader: {consume: logs, group: processing, client: java}
phases:
  - {name: steady, for: 4s}
  - {name: one broker is down, settle: false, do: [kill: coordinator of processing], for: 40s}
expect:
  - outage: {workload: reader, at_most: 30s}

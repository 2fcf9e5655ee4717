# A consumer dies between its work on a record and the commit.
name: in-hand
cluster: {compose: ../../../../compose/combined-1.yaml}
topics: {t: {partitions: 1, replication: 1}}
workloads:
  p: {produce: t, rate: 10/s}
  c: {consume: t, group: g, commit: sync, config: {group.instance.id: c}}
phases:
  - {name: slow, do: [slow-client: {workload: c, each_record: 700ms, for: 3s}], for: 2s}
  - {name: crash, do: [kill-client: {workload: c, for: 1s}], for: 5s}
expect: [redelivered: {workload: c, at_most: 0}]

name: versions
cluster: {compose: ../../../../compose/dedicated-1c3b.yaml}
topics: {t: {partitions: 1, replication: 3}}
workloads:
  writer: {produce: t, rate: 20/s, acks: all}
phases:
  - {name: steady, for: 2s}
  - {name: crash, settle: false, do: [kill: leader of t/0], for: 7s}
expect: [lost: 0]

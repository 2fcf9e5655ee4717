# retention.bytes fits on the disk, but Kafka checks it only every five minutes.
name: full-disk
cluster: {compose: ../../../../compose/combined-1.yaml, merge: [small-disk.yaml]}
topics: {t: {partitions: 1, replication: 1, config: {retention.bytes: 4000000, segment.bytes: 2000000}}}
workloads:
  p: {produce: t, rate: 30/s, value: {size: 100KiB}}
phases:
  - {name: writing, for: 14s}
expect: [exited: 0]

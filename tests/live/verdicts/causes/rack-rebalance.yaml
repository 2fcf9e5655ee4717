# Java's consumer rebalances when the racks of its replicas change (KIP-881). Before Kafka 4.4, a broker that is down
# had the same effect (KAFKA-20778), which the kept run shows.
name: rack-rebalance
cluster: {compose: ../../../../compose/dedicated-1c3b.yaml, merge: [racks.yaml]}
topics: {t: {partitions: 2, replication: 3}}
workloads:
  p: {produce: t, rate: 20/s}
  c: {consume: t, group: g, client: java, config: {client.rack: east, metadata.max.age.ms: 1000}}
phases:
  - {name: steady, for: 2s}
  - {name: a partition leaves the west, do: [move: {partition: t/0, to: [kafka1, kafka2]}], for: 9s}
expect: [rebalances: {workload: c, at_most: 0}]

# Java's consumer rebalances when the racks of its replicas change (KIP-881), and a broker that is down has none.
name: rack-rebalance
cluster: {compose: ../../../../compose/dedicated-1c3b.yaml, merge: [racks.yaml]}
topics: {t: {partitions: 2, replication: 3}}
workloads:
  p: {produce: t, rate: 20/s}
  c: {consume: t, group: g, client: java, config: {client.rack: east, metadata.max.age.ms: 1000}}
phases:
  - {name: steady, for: 2s}
  - {name: the west is down, do: [stop: kafka3], for: 9s}
expect: [rebalances: {workload: c, at_most: 0}]

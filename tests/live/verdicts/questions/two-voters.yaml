name: two-voters
question: A controller is removed and never added. Does the cluster still survive a node?
cluster: {compose: ../../../../compose/dynamic-3.yaml}
topics:
  orders: {partitions: 2}
workloads:
  shop:  {produce: orders, rate: 30/s}
phases:
  - {name: steady, for: 2s}
  - {name: removed, do: [remove-voter: controller], for: 6s}
expect:
  - lost: 0
  - survives: any-node

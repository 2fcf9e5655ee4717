name: operations
about: An operator's changes, for operations.sh.
cluster: {compose: ../../../compose/dynamic-3.yaml}
topics:
  orders: {partitions: 2, replication: 1, config: {min.insync.replicas: 1}}
workloads:
  shop:  {produce: orders, rate: 50/s, keys: 50, config: {topic.metadata.refresh.interval.ms: 1s}}
  books: {consume: orders, group: books, config: {topic.metadata.refresh.interval.ms: 1s}}
phases:
  - {name: steady, for: 2s}
  - name: the active controller leaves the quorum and returns
    do:
      - remove-voter: {node: controller, as: former}
      - add-voter: observers
    until: {nodes: in-sync}
  - name: more partitions
    do:
      - add-partitions: {topic: orders, to: 3}
    for: 3s
  - name: a move to a frozen broker
    do:
      - pause: {node: random 1 of brokers except controller except leader of orders/2, as: frozen, for: 6s}
      - move: {partition: orders/2, to: same as frozen, wait: false}
      - wait: {reassignments: done}
    until: {nodes: in-sync}
  - name: a move that the end of the run cancels
    do:
      - pause: {node: random 1 of brokers except controller except leader of orders/0, as: last}
      - move: {partition: orders/0, to: same as last, wait: false}
    for: 1s
expect:
  - lost: 0
  - unaccounted: 0

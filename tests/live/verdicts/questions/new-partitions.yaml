name: new-partitions
question: Partitions are added, and the group begins new ones at their end. Does it miss records?
cluster: {compose: ../../../../compose/combined-3.yaml}
topics:
  orders: {partitions: 1}
workloads:
  shop:  {produce: orders, rate: 50/s, keys: 50, config: {topic.metadata.refresh.interval.ms: 500ms}}
  books: {consume: orders, group: books, config: {auto.offset.reset: latest, topic.metadata.refresh.interval.ms: 9s}}
phases:
  - {name: steady, for: 2s}
  - {name: more partitions, do: [add-partitions: {topic: orders, to: 3}], for: 16s}
expect:
  - lost: 0
  - skipped: 0

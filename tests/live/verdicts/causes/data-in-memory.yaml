# The only node keeps its data in a tmpfs, and is restarted.
name: data-in-memory
cluster: {compose: ../../../../compose/combined-1.yaml, merge: [memory-disk.yaml]}
topics:
  events: {partitions: 1, replication: 1}
workloads:
  writer: {produce: events, rate: 20/s, acks: all}
phases:
  - {name: steady, for: 2s}
  - name: restarted
    do: [stop-client: writer, restart: kafka1]
    for: 8s
expect: [lost: 0]

name: two-offset-replicas
cluster: {compose: ../../../../compose/combined-3.yaml, merge: [two-replicas.yaml]}
topics:
  logs: {partitions: 3, replication: 3}
workloads:
  writer: {produce: logs, rate: 30/s}
  reader: {consume: logs, group: processing}
phases:
  - {name: steady, for: 4s}
  - {name: one broker is down, settle: false, do: [stop: random 1 of followers of __consumer_offsets/0], for: 3s}
  - name: the application restarts
    do: [stop-client: reader, start-client: reader]
    for: 16s
    expect: [outage: {workload: reader, at_most: 12s}]

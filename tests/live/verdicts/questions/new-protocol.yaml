name: new-protocol-coordinator
question: Does a group with the new consumer protocol get over the death of its coordinator without a rebalance or a second delivery?
cluster: {compose: ../../../../compose/combined-3.yaml}
topics:
  jobs: {partitions: 6, config: {min.insync.replicas: 2}}
workloads:
  feed:    {produce: jobs, rate: 60/s, idempotent: true}
  workers: {consume: jobs, group: workers, members: 2, config: {group.protocol: consumer}}
phases:
  - name: steady
    for: 6s
    expect: [available: {operation: produce, at_least: 99%}]
  - name: coordinator dies
    do: [kill: coordinator of workers]
    settle: false
    for: 18s
    expect:
      - rebalances: {workload: workers, at_most: 0}
      - outage: {operation: consume, at_most: 15s}
  - name: a member joins as it returns
    do:
      - start: stopped
      - scale-group: {workload: workers, members: 3}
    for: 16s
expect:
  - lost: 0
  - redelivered: {workload: workers, at_most: 0}
  - lag: {workload: workers, records: 20, at: end}

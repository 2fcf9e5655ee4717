name: client-settings
about: Each workload has a setting that must take effect.
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  events: {partitions: 3}
  logs: {partitions: 6, replication: 1}
  orders: {partitions: 3}
workloads:
  running: {produce: events, rate: 20/s, acks: -1, late_after: 2s, bootstrap: kafka1, config: {retry.backoff.ms: 10000}}
  fresh: {produce: events, rate: 20/s, keys: 100, late_after: 2s, bootstrap: kafka1, config: {message.timeout.ms: 3000}}
  other: {produce: events, rate: 20/s, late_after: 2s, bootstrap: brokers except kafka1}
  latest: {consume: events, group: latest, late_after: 2s, config: {auto.offset.reset: latest}}
  strict: {consume: events, group: strict, late_after: 2s, config: {auto.offset.reset: error}}
  in-turn: {produce: logs, rate: 30/s, late_after: 2s, config: {message.timeout.ms: 3000}}
  chooses: {produce: logs, rate: 30/s, late_after: 2s, config: {partitioner: random, message.timeout.ms: 3000}}
  aborts: {produce: orders, rate: 30/s, late_after: 2s, transactional: {commit_records: 15, abort_every: 3}}
  committed: {consume: orders, late_after: 3s}
  everything: {consume: orders, isolation: read_uncommitted, late_after: 3s}
phases:
  - name: steady
    for: 6s
    expect:
      - rejected: {workload: aborts, at_most: 0}
      - latency: {workload: latest, end_to_end: true, p50: 2s}
  - name: kafka1 stops
    do:
      - stop: kafka1
    settle: false
    for: 10s
  - name: clients start again
    do:
      - kill-client: {workload: fresh, for: 1s}
      - kill-client: {workload: other, for: 1s}
    for: 12s
expect:
  - lost: 0
  - aborted_visible: 0
  - torn_transactions: 0

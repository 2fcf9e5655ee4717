name: transactions
about: >-
  A producer writes in transactions, a second one copies its records exactly once, and a consumer
  reads what is committed. Each broker is killed in turn, the coordinator of the transactions among
  them. Commits wait, and nothing is torn, seen too early, lost or copied twice.
question: >-
  Do transactions stay whole when a broker or their coordinator dies, and for how long can none be committed?

cluster:
  compose: ../compose/combined-3.yaml

topics:
  orders: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}
  copies: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  # Records wait for commits, which are a second apart.
  checkout: {produce: orders, rate: 50/s, transactional: {commit_every: 1s}, late_after: 1s}
  copier:   {produce: copies, from: orders, late_after: 1s}
  ledger:   {consume: copies, isolation: read_committed, late_after: 3s}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {workload: checkout, at_least: 99%}

  - name: first broker killed
    do:
      - kill: {node: leader of orders/0, as: first, at: 2s}    # the last commit of "steady" is done
    until: {served: all, timeout: 60s}
    expect:
      - outage: {workload: checkout, at_most: 30s}
      - partitions: {offline: 0, refusing: 0, within: 20s}
  - name: it returns
    do:
      - start: same as first
    until: {nodes: in-sync, timeout: 90s}

  - name: second broker killed
    do:
      - kill: {node: random 1 of all but same as first, as: second}
    until: {served: all, timeout: 60s}
    expect:
      - outage: {workload: checkout, at_most: 30s}
      - partitions: {offline: 0, refusing: 0, within: 20s}
  - name: it returns as well
    do:
      - start: same as second
    until: {nodes: in-sync, timeout: 90s}

  - name: last broker killed
    do:
      - kill: {node: all but same as first except same as second, as: last}
    until: {served: all, timeout: 60s}
    expect:
      - outage: {workload: checkout, at_most: 30s}
      - partitions: {offline: 0, refusing: 0, within: 20s}
  - name: all are back
    do:
      - start: same as last
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: as before
    for: 6s
    expect:
      - available: {workload: checkout, at_least: 99%}
      - available: {plane: consume, at_least: 99%}

expect:
  - survives: any-node
  - exited: 0
  - torn_transactions: 0
  - aborted_visible: 0
  - not_exactly_once: 0
  - lost: 0
  - duplicated: 0
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

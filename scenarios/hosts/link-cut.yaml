name: link-cut
about: >-
  The link between two hosts is cut in both directions, while each still reaches the third. No
  acknowledged record may be lost, and all replicas are in sync again when the link is back.
question: What does a cut link between two of three hosts do that a dead host does not?

cluster:
  compose: ../../compose/dedicated-3c3b.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout:  {produce: payments, rate: 100/s, acks: all}
  ledger:    {consume: payments, group: ledger, members: 2}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {plane: produce, at_least: 99%}

  - name: link cut
    do:
      - partition: {node: hosts of leader of payments/0, from: hosts of leader of payments/1}
    for: 35s
    expect:
      - quorum: {leader: present, within: 12s}
      # A leader that does not hear a follower drops it from the ISR after replica.lag.time.max.ms (30 s); until then
      # its partitions wait for it.
      - outage: {workload: checkout, at_most: 45s}

  - name: recovery
    do:
      - heal
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: afterwards
    for: 5s
    expect:
      - available: {plane: produce, at_least: 99%}
      - available: {plane: consume, at_least: 99%}

expect:
  - lost: {workload: checkout, at_most: 0}
  - unaccounted: 0
  - replicas: identical

# yaml-language-server: $schema=../scenario.schema.json

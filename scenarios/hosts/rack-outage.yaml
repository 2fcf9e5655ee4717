name: rack-outage
about: >-
  Three racks have a controller and a broker each. The rack of a leader loses its power and returns.
  Records written with acks=all are there afterwards, and no partition lacks a leader for longer
  than one fail-over.
question: Does the cluster outlive a whole rack, and for how long does it hold up its clients?

cluster:
  # Where the hosts are is yours to say: kchaos run rack-outage.yaml --hosts my-hosts.yaml
  compose: ../../compose/dedicated-3c3b.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout:  {produce: payments, rate: 100/s, acks: all}
  ledger:    {consume: payments, group: ledger, members: 2}
  # Each second a new member joins a group and commits an offset.
  desk:      {ask: group, topic: payments, every: 1s, timeout: 5s, late_after: 1500ms}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {plane: produce, at_least: 99%}

  - name: one rack gone
    do:
      - kill: racks of leader of payments/0
    for: 30s
    expect:
      # The dead broker stays in the ISR until its session (9 s) ends.
      - outage: {workload: checkout, at_most: 18s}
      - quorum: {leader: present, within: 8s}
      - isr: {topic: payments, at_least: 2, within: 20s}
      - outage: {plane: group, at_most: 24s}
      - partitions: {offline: 0, refusing: 0, within: 20s}

  - name: recovery
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: afterwards
    for: 5s
    expect:
      - available: {plane: produce, at_least: 99%}
      - available: {plane: consume, at_least: 99%}
      - available: {plane: group, at_least: 99%}

expect:
  - survives: any-node
  - exited: 0
  - lost: {workload: checkout, at_most: 0}
  - duplicated: {workload: checkout, at_most: 50}
  - unaccounted: 0
  - replicas: identical

# yaml-language-server: $schema=../scenario.schema.json

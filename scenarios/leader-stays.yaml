name: leader-stays
about: >-
  As leader-return, but without automatic balancing: the restarted broker leads nothing until a
  preferred leader election.
question: >-
  Does a broker that was restarted lead again where leaders are not balanced, and what brings them back?

cluster:
  compose: ../compose/combined-3.yaml
  variables: {AUTO_LEADER_REBALANCE: false, LEADER_IMBALANCE_CHECK_SECONDS: 5}

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all, config: {max.in.flight: 5}}
  ledger:   {consume: payments, group: ledger}

phases:
  - name: steady
    for: 6s
    expect:
      - available: {plane: produce, at_least: 99%}
      - leaders: {topic: payments, are: preferred}

  - name: one broker down
    do:
      - stop: broker-and-voter
    for: 8s
    expect:
      - leaders: {topic: payments, are: elsewhere, within: 6s}

  - name: it is back
    do:
      - start: stopped
      - wait: {nodes: in-sync}
    until: {served: all, timeout: 90s}

  - name: it leads nothing
    for: 12s                             # two checks would have come
    expect:
      - available: {plane: produce, at_least: 99%}
      - leaders: {topic: payments, are: elsewhere}

  - name: preferred leaders are elected
    do:
      - elect: {type: preferred, topic: payments}
    for: 5s
    expect:
      - leaders: {topic: payments, are: preferred, within: 3s}
      - outage: {plane: produce, at_most: 3s}

expect:
  - lost: 0
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

name: held-back-replica
about: >-
  A replica restarts and is cut off from the other brokers, so it cannot replicate. Then both
  in-sync replicas are killed. The remaining one may not lead until unclean leader election is
  enabled. Then the records that it never received are lost.
question: >-
  Can a replica that fell behind become leader when it is the only one left: while unclean election is off,
  and when it is on, and what is lost then?

cluster:
  compose: ../compose/dedicated-1c3b.yaml    # the controller is nobody's replica
  # How often the controller looks whether it may elect somebody who was not in sync.
  variables: {UNCLEAN_LEADER_ELECTION_INTERVAL_MS: 5000}

topics:
  payments: {partitions: 1, replication: 3, config: {min.insync.replicas: 1}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all, config: {max.in.flight: 5}}

phases:
  - name: steady
    for: 5s
    expect:
      - available: {plane: produce, at_least: 99%}

  - name: one replica down
    do:
      - stop: {node: random 1 of followers of payments/0, as: held}
    for: 6s
    expect:
      - isr: {topic: payments, full: false}

  - name: it is back and held back
    do:
      - start: same as held
      - partition: {node: same as held, from: brokers except same as held}
    for: 15s
    expect:
      - isr: {topic: payments, full: false}
      - isr: {topic: payments, at_least: 2}

  - name: the others die
    do:
      - kill: {node: brokers except same as held, as: ahead}
    for: 14s                             # their sessions end after 9 s

  - name: nobody may lead
    for: 8s
    expect:
      - leaders: {topic: payments, are: absent}
      - outage: {plane: produce, at_least: 7s}

  - name: unclean election
    do:
      - configure: {topic: payments, config: {unclean.leader.election.enable: true}}
    until: {served: all, timeout: 60s}

  - name: it leads
    for: 5s
    expect:
      - leaders: {topic: payments, are: present}
      - available: {plane: produce, at_least: 99%}

  - name: the others return
    do:
      - heal                             # and throw away what it does not have
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

expect:
  # It had missed more than 20 s of 50 records a second.
  - lost: {at_least: 500}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

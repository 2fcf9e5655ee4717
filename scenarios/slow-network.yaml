name: slow-network
about: >-
  One follower first loses half of the packets from its leader, then receives only 50 KiB/s while
  200 KiB/s are written. In both cases acks=all waits as long as the follower is in the ISR, and
  acks=1 does not.
question: >-
  With lossy and slow links between the nodes, who leaves the ISR, when, and for whom does it matter?

cluster:
  compose: ../compose/combined-3.yaml
  variables: {REPLICA_LAG_TIME_MAX_MS: 10000}   # a replica may lag 10 s, not 30

topics:
  # One partition, so that the node has nothing but its copy to do.
  payments: {partitions: 1, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout:  &load
    {produce: payments, rate: 50/s, acks: all, value: {size: 2KiB}, config: {max.in.flight: 5}}
  fire-hose: {<<: *load, acks: 1}

phases:
  - name: steady
    for: 6s
    expect:
      - available: {plane: produce, at_least: 99%}
      - isr: {topic: payments, at_least: 3}

  - name: lossy link
    do:
      - loss:
          node: random 1 of followers of payments/0 except controller
          percent: 50%
          from: leader of payments/0
          as: slow
    for: 20s
    expect:
      - isr: {topic: payments, at_least: 2}
      # The leader alone is as quick as before.
      - available: {workload: fire-hose, at_least: 99%}

  - name: the link is good
    do:
      - heal
    until: {isr: full, timeout: 60s}

  - name: slow link
    do:
      - rate: {node: same as slow, per_second: 50KiB, direction: in}
    for: 28s
    expect:
      - isr: {topic: payments, full: false, within: 25s}
      - isr: {topic: payments, at_least: 2}
      - outage: {workload: checkout, at_most: 25s}
      - available: {workload: fire-hose, at_least: 99%}

  - name: recovery
    do:
      - heal
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: as before
    for: 4s
    expect:
      - available: {plane: produce, at_least: 99%}

expect:
  - lost: 0
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

name: four-nodes
about: >-
  One, two and three of four nodes are down in turn. With two down there is no quorum, but clients
  continue; with three down acks=all fails, and partitions whose leader died get no new one.
question: >-
  With 1, 2 and 3 of 4 nodes down in turn, which way of using the cluster dies when?

cluster:
  compose: ../compose/combined-4.yaml

topics:
  # On every node: what two lost nodes cost is the quorum, and no replica too many.
  payments: {partitions: 8, replication: 4, config: {min.insync.replicas: 2}}

workloads:
  checkout:  {produce: payments, rate: 50/s, acks: all, config: {max.in.flight: 5}}
  fire-hose: {produce: payments, rate: 50/s, acks: 1, config: {max.in.flight: 5}}
  ledger:    {consume: payments}

phases:
  - name: steady
    for: 5s
    expect:
      - available: {plane: produce, at_least: 99%}

  - name: one of four down
    do:
      - stop: {node: minority, as: first}
    for: 8s
    expect:
      - quorum: {leader: present, within: 8s}
      - outage: {plane: produce, at_most: 7s}

  - name: two of four down
    do:
      - stop: {node: quorum-breaking, as: second}    # counting the one that is down: one more
    for: 8s
    expect:
      - quorum: {leader: absent, within: 8s}

  - name: without a quorum
    for: 8s
    expect:
      - quorum: {leader: absent}
      - available: {workload: checkout, at_least: 99%}
      - available: {workload: fire-hose, at_least: 99%}
      - available: {plane: consume, at_least: 99%}

  - name: three of four down
    do:
      - kill: {node: random 1, as: third}            # no quorum would let it leave in order
    for: 3s

  - name: one left
    for: 6s
    expect:
      - quorum: {leader: absent}
      - available: {workload: checkout, at_most: 5%}
      # It takes in what it leads, but shows none of it: nobody is there to have it, too.
      - available: {plane: consume, at_most: 20%}

  - name: two of four again
    do:
      - start: same as third
    for: 4s
    expect:
      - quorum: {leader: absent}
      - available: {workload: checkout, at_most: 20%}

  - name: recovery
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}
    expect:
      - quorum: {leader: present}

  - name: as before
    for: 5s
    expect:
      - available: {plane: produce, at_least: 99%}
      - available: {plane: consume, at_least: 99%}

expect:
  - lost: {workload: checkout, at_most: 0}
  # Who is left may have taken in the same records again and again while nobody confirmed them: how
  # many are there several times is reported, not promised.
  - lost: {workload: fire-hose, at_most: 400}
  - unaccounted: 0

questions:
  - ask: {en: "Who was controller, and in which epoch?", ru: "Кто был контроллером и в какой эпохе?"}
    answer: [controller, log]
  - ask: {en: "What was lost or doubled?", ru: "Что потеряно, что продублировано?"}
    answer: [settlement, replicas]

# yaml-language-server: $schema=scenario.schema.json

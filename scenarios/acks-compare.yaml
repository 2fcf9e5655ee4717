name: acks-compare
about: >-
  Three producers with acks 0, 1 and all write side by side to three, two and one broker. The
  controller is a separate node and stays up. With one broker left, acks=all fails because
  min.insync.replicas is 2.
question: >-
  With acks 0, 1 and all side by side: what goes on with 3, 2 and 1 brokers alive, and what is lost?

cluster:
  compose: ../compose/dedicated-1c3b.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  none:   {produce: payments, rate: 50/s, acks: 0}
  leader: {produce: payments, rate: 50/s, acks: 1, config: {max.in.flight: 5}}
  all:    {produce: payments, rate: 50/s, acks: all, config: {max.in.flight: 5}}
  ledger: {consume: payments}

phases:
  - name: three brokers
    for: 8s
    expect:
      - available: {plane: produce, at_least: 99%}

  - name: one killed
    do:
      - kill: {node: random 1 of brokers, as: first}
    for: 14s                             # its session ends after 9 s
    expect:
      # Who waits for all replicas waits for the dead one, whoever leads.
      - outage: {workload: all, at_most: 13s}

  - name: two brokers
    for: 8s
    expect:
      - available: {workload: leader, at_least: 99%}
      - available: {workload: all, at_least: 99%}
      - isr: {topic: payments, at_least: 2}

  - name: another killed
    do:
      - kill: {node: random 1 of brokers, as: second}
    for: 14s

  - name: one broker
    for: 8s
    expect:
      - available: {workload: leader, at_least: 99%}
      - available: {workload: all, at_most: 1%}
      # What one broker alone has, nobody may read.
      - available: {plane: consume, at_most: 20%}

  - name: recovery
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: three brokers again
    for: 5s
    expect:
      - available: {plane: produce, at_least: 99%}
      - available: {plane: consume, at_least: 99%}

expect:
  - lost: {workload: all, at_most: 0}
  # Acknowledged by a leader that died before anybody had a copy.
  - lost: {workload: leader, at_most: 200}
  - unaccounted: 0

questions:
  - ask: {en: "What goes on while one broker of three is dead?", ru: "Что продолжает работать, пока мёртв один брокер из трёх?"}
    phases: [one killed, two brokers]
    answer: [outage: leader, outage: all, outage: ledger, leaders, isr]
  - ask: {en: "What goes on with one broker alone?", ru: "Что продолжает работать с одним-единственным брокером?"}
    phases: [another killed, one broker]
    answer: [outage: leader, outage: all, outage: ledger, errors, isr]
  - ask: {en: "What was lost with each acks?", ru: "Что потеряно при каждом acks?"}
    answer: [settlement: leader, settlement: all, replicas]

# yaml-language-server: $schema=scenario.schema.json

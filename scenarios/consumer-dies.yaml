name: consumer-dies
about: >-
  Two groups read the same topic, one with the classic group protocol and one with the new one of
  Kafka 4. A member of each is killed. Its coordinator waits for it until its session has ended, 45
  s by default; then the other members get its partitions.
question: >-
  When a consumer is killed, for how long are its partitions unread, and what is read twice?

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 60/s, acks: 1}
  classic:  {consume: payments, group: classic, members: 3}
  newer:    {consume: payments, group: newer, members: 3, config: {group.protocol: consumer}}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {plane: produce, at_least: 99%}
      - rebalances: {workload: classic, at_most: 0}
      - rebalances: {workload: newer, at_most: 0}

  - name: member killed
    do:
      - kill-client: {workload: classic, member: 1}
      - kill-client: {workload: newer, member: 1}
    until: {served: all, timeout: 90s}
    expect:
      # The session, and some seconds until the partitions are given to others.
      - outage: {workload: classic, at_most: 60s}
      - outage: {workload: newer, at_most: 70s}
      - rebalances: {workload: classic, at_least: 1}
      - rebalances: {workload: newer, at_least: 1}

  - name: started again
    do:
      - start-client: classic
      - start-client: newer
      - wait: 12s                        # members learn of a rebalance with their heartbeats
    until: {served: all, timeout: 60s}
    expect:
      - outage: {plane: consume, at_most: 15s}

  - name: as before
    for: 5s
    expect:
      - available: {plane: produce, at_least: 99%}
      - available: {plane: consume, at_least: 99%}

expect:
  # Members commit every 5 s; what the dead one had read since comes again.
  - redelivered: {workload: classic, at_most: 1000}
  - redelivered: {workload: newer, at_most: 1000}
  - lost: 0

questions:
  - ask: {en: "For how long are the partitions of a killed consumer unread?", ru: "Сколько времени никто не читает партиции убитого потребителя?"}
    phase: member killed
    answer: [outage: classic, outage: newer]
  - ask: {en: "Does the group rebalance, is anything delivered twice?", ru: "Ребалансируется ли группа, доставлено ли что-то дважды?"}
    phase: member killed
    answer: [group: classic, group: newer]

# yaml-language-server: $schema=scenario.schema.json

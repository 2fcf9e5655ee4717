name: controller-outage
about: >-
  The active controller, which is also a broker, is killed. The other nodes elect a new one within
  seconds. Producers with acks=all wait until the new controller fences the dead broker.

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  ledger:   {consume: payments, group: ledger, late_after: 1s}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {plane: produce, at_least: 90%}
      - controller_changes: {at_most: 0}

  - name: without its controller
    do:
      - kill: controller
    for: 28s
    expect:
      - controller_changes: {at_least: 1}
      - quorum: {leader: present, within: 10s}
      - outage: {plane: produce, at_most: 20s}
      - isr: {topic: payments, at_least: 2, within: 20s}

  - name: recovery
    do:
      - start: stopped
    until: {isr: full, timeout: 90s}
    expect:
      - quorum: {leader: present}
      - available: {plane: produce, at_least: 50%}

expect:
  - lost: 0
  # Without idempotence a repeat after a lost connection may be written twice, or behind a later one.
  - duplicated: {at_most: 50}
  - reordered: {at_most: 100}
  - unaccounted: 0

questions:                               # what the write-up answers
  - ask: {en: "Who took over, and when?", ru: "Кто стал контроллером и когда?"}
    phase: without its controller
    answer: [controller, leaders]
  - ask: {en: "For how long was nothing written, and why?", ru: "Сколько времени не было записи и почему?"}
    phase: without its controller
    answer: [outage: produce, errors: produce, isr]
  - ask: {en: "Is everything still there?", ru: "Всё ли на месте?"}
    answer: [settlement, replicas]

# yaml-language-server: $schema=scenario.schema.json

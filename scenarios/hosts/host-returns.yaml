name: host-returns
title:
  en: A host fails and returns
  ru: Отказ и возвращение хоста
about:
  en: >-
    A host fails together with its Docker daemon and returns half a minute later: first the daemon,
    then its nodes, which copy the records that they missed.
  ru: >-
    Хост отказывает вместе со своим демоном Docker и возвращается через полминуты: сначала демон,
    затем узлы, которые копируют пропущенные записи.
question:
  en: Does a host that returns join the cluster again, and get all records that it missed?
  ru: Входит ли вернувшийся хост снова в кластер и получает ли все пропущенные записи?

cluster:
  compose: ../../compose/dedicated-3c3b.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout:  {produce: payments, rate: 100/s, acks: all}
  ledger:    {consume: payments, group: ledger, members: 2}
  # Each second a new member joins a group and commits an offset.
  desk:      {ask: group, topic: payments, every: 1s, timeout: 5s, late_after: 1500ms}

phases:
  - name: {en: steady, ru: до отказа}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}

  - name: {en: host gone, ru: отказ хоста}
    do:
      - kill: {node: hosts of leader of payments/0, as: gone}
      - stop-engine: same as gone
    settle: false
    for: 30s
    expect:
      - quorum: {leader: present, within: 10s}
      - isr: {topic: payments, at_least: 2, within: 20s}
      - outage: {workload: checkout, at_most: 18s}
      - outage: {operation: group, at_most: 24s}
      - partitions: {offline: 0, refusing: 0, within: 20s}

  - name: {en: host back, ru: хост вернулся}
    do:
      - heal
      - wait: {nodes: in-sync, timeout: 120s}
    until: {served: all, timeout: 150s}

  - name: {en: afterwards, ru: после восстановления}
    for: 5s
    expect:
      - available: {operation: produce, at_least: 99%}
      - available: {operation: consume, at_least: 99%}
      - available: {operation: group, at_least: 99%}

expect:
  - survives: any-node
  - exited: 0
  - lost: {workload: checkout, at_most: 0}
  - unaccounted: 0
  - replicas: identical

# yaml-language-server: $schema=../scenario.schema.json

name: rack-outage
title:
  en: A rack fails
  ru: Отказ стойки
about:
  en: >-
    Three racks have a controller and a broker each. The rack of a leader loses its power and
    returns. Records written with acks=all are there afterwards, and no partition lacks a leader for
    longer than one fail-over.
  ru: >-
    В каждой из трёх стоек работают контроллер и брокер. Стойка одного из лидеров теряет питание и
    возвращается. Записи, сделанные с acks=all, сохраняются, и ни одна партиция не остаётся без
    лидера дольше, чем длится одно переключение.
question:
  en: Does the cluster survive the failure of a whole rack, and how long do its clients wait?
  ru: Переживает ли кластер отказ целой стойки и как долго ждут его клиенты?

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
  - name: {en: steady, ru: до отказа}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}

  - name: {en: one rack gone, ru: отказ стойки}
    do:
      - kill: racks of leader of payments/0
    for: 30s
    expect:
      # The dead broker stays in the ISR until its session (9 s) ends.
      - outage: {workload: checkout, at_most: 18s}
      - quorum: {leader: present, within: 8s}
      - isr: {topic: payments, at_least: 2, within: 20s}
      - outage: {operation: group, at_most: 24s}
      - partitions: {offline: 0, refusing: 0, within: 20s}

  - name: {en: recovery, ru: восстановление}
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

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
  - duplicated: {workload: checkout, at_most: 50}
  - unaccounted: 0
  - replicas: identical

# yaml-language-server: $schema=../scenario.schema.json

name: leader-kill
title:
  en: The leader of a partition is killed
  ru: Авария лидера партиции
about:
  en: >-
    The leader of one partition is killed. Producers wait for a new leader, and no acknowledged
    record is lost.
  ru: >-
    Аварийно завершается лидер одной партиции. Продюсеры ждут нового лидера, и ни одна
    подтверждённая запись не теряется.

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all}
  till:     {produce: payments, partition: 0, rate: 50/s, acks: all}
  ledger:   {consume: payments}
  # Each second a new member joins a group and commits an offset.
  desk:     {ask: group, topic: payments, every: 1s, timeout: 5s, late_after: 1500ms}

phases:
  - name: {en: steady, ru: до отказа}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}

  - name: {en: leader killed, ru: авария лидера}
    do:
      - kill: {node: leader of payments/0, as: old-leader}
    until: {served: all, timeout: 40s}
    expect:
      # The broker's session (9 s) must end first; longer when the node was the active controller too.
      - outage: {workload: till, at_most: 20s}

  - name: {en: running without it, ru: работа без него}
    for: 5s
    expect:
      - available: {operation: produce, at_least: 99%}
      - available: {operation: consume, at_least: 99%}
      - available: {operation: group, at_least: 99%}
      - partitions: {offline: 0, refusing: 0, within: 1s}
      - quorum: {leader: present}
      - isr: {topic: payments, at_least: 2}

  - name: {en: recovery, ru: восстановление}
    do:
      - start: same as old-leader
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: {en: as before, ru: после восстановления}
    for: 5s
    expect:
      - available: {operation: produce, at_least: 99%}
      - available: {operation: consume, at_least: 99%}
      - available: {operation: group, at_least: 99%}

expect:
  - survives: any-node
  - exited: 0
  - lost: 0
  # Without idempotence a repeat after a lost connection may be written twice, or behind a later one.
  - duplicated: {at_most: 50}
  - reordered: {at_most: 100}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

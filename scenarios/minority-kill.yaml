name: minority-kill
title:
  en: One of three nodes is killed
  ru: Авария одного узла из трёх
about:
  en: >-
    One of three nodes is killed. It stays in the ISR until its session expires (9 s), so nothing
    can be written with acks=all until then. With acks=1 only the partitions that it led are
    affected.
  ru: >-
    Один узел из трёх аварийно завершается. Он остаётся в ISR, пока не истечёт его сессия (9 с), и
    до этого запись с acks=all невозможна. При acks=1 затронуты только партиции, лидером которых он
    был.

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout:  {produce: payments, rate: 50/s, acks: all}
  fire-hose: {produce: payments, rate: 50/s, acks: 1}
  ledger:    {consume: payments, group: ledger, members: 2}
  # Each second a new member joins a group and commits an offset.
  desk:      {ask: group, topic: payments, every: 1s, timeout: 5s, late_after: 1500ms}

phases:
  - name: {en: steady, ru: до отказа}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}

  - name: {en: one node killed, ru: авария одного узла}
    do:
      - kill: broker-and-voter
    until: {served: all, timeout: 40s}
    expect:
      # The broker's session, and the time that clients need to find the new leaders.
      - outage: {operation: produce, at_most: 16s}
      - outage: {operation: consume, at_most: 16s}
      - outage: {operation: group, at_most: 20s}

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
      - start: stopped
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
  - lost: {workload: checkout, at_most: 0}
  # Without idempotence a repeat after a lost connection may be written twice, or behind a later one.
  - duplicated: {workload: checkout, at_most: 50}
  - reordered: {workload: checkout, at_most: 100}
  # Acknowledged by the leader alone, which died before it passed them on.
  - lost: {workload: fire-hose, at_most: 100}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

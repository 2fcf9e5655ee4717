name: metadata-corrupt
title:
  en: A damaged metadata log
  ru: Повреждённый лог метаданных
about:
  en: >-
    The end of a dead node's metadata log is overwritten with garbage. After its restart the node
    must detect the damage, truncate the log and fetch the rest from the quorum.
  ru: >-
    Конец лога метаданных на отключённом узле затирается случайными байтами. После запуска узел
    должен обнаружить повреждение, обрезать лог и получить недостающее от кворума.

cluster:
  compose: ../compose/combined-3.yaml
  needs: {min_voters: 3}

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all}
  ledger:   {consume: payments, group: ledger, members: 2}
  # Each second a new member joins a group and commits an offset.
  desk:     {ask: group, topic: payments, every: 1s, timeout: 5s, late_after: 1500ms}

phases:
  - name: {en: steady, ru: до отказа}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}

  - name: {en: damaged while down, ru: авария и повреждение лога}
    do:
      - kill: {node: minority, as: damaged}
      - corrupt: {node: same as damaged, what: metadata, how: garble, bytes: 2KiB}
    for: 12s
    expect:
      - quorum: {leader: present, within: 5s}

  - name: {en: back with a damaged log, ru: запуск с повреждённым логом}
    do:
      - start: same as damaged
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  # With two left no controller is elected without the damaged one's vote.
  - name: {en: its vote counts, ru: кворум зависит от этого узла}
    do:
      - stop: controller
    for: 7s
    expect:
      - quorum: {leader: present, within: 6s}
      - controller_changes: {at_least: 1}

  - name: {en: clients recover, ru: клиенты восстанавливаются}
    until: {served: all, timeout: 40s}

  - name: {en: running on two, ru: работа на двух узлах}
    for: 4s
    expect:
      - available: {operation: produce, at_least: 99%}
      - available: {operation: consume, at_least: 99%}
      - available: {operation: group, at_least: 99%}
      - partitions: {offline: 0, refusing: 0, within: 1s}

expect:
  - survives: any-node
  - exited: 0
  - lost: 0
  - duplicated: {at_most: 50}
  - reordered: {at_most: 100}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

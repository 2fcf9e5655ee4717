name: disk-replaced
title:
  en: A disk is replaced
  ru: Замена диска
about:
  en: >-
    A node loses its data and restarts with an empty disk, still a voter of the quorum. It copies
    everything from the other nodes. Then one of the others is stopped, so that clients depend on
    the new disk.
  ru: >-
    Узел теряет свои данные и запускается с пустым диском, оставаясь голосующим участником кворума.
    Он копирует все данные с других узлов. Затем один из других узлов останавливается, и работа
    клиентов зависит от нового диска.

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all}
  ledger:   {consume: payments, group: ledger, members: 2}
  # Each second a new member joins a group and commits an offset.
  desk:     {ask: group, topic: payments, every: 1s, timeout: 5s, late_after: 1500ms}

phases:
  - name: {en: steady, ru: до отказа}
    for: 10s
    expect:
      - available: {operation: produce, at_least: 99%}

  - name: {en: a new disk, ru: замена диска}
    do:
      - wipe-disk: {node: leader of payments/0, as: replaced}
    until: {nodes: in-sync, timeout: 90s}
    expect:
      - outage: {operation: produce, at_most: 24s}
      - quorum: {leader: present}

  # With another one gone, every partition needs what is on the new disk.
  - name: {en: another node down, ru: остановка другого узла}
    do:
      - stop: random 1 of brokers except same as replaced
    until: {served: all, timeout: 40s}

  - name: {en: running on the new disk, ru: работа с новым диском}
    for: 5s
    expect:
      - available: {operation: produce, at_least: 99%}
      - available: {operation: consume, at_least: 99%}
      - available: {operation: group, at_least: 99%}
      - partitions: {offline: 0, refusing: 0, within: 1s}

  - name: {en: recovery, ru: восстановление}
    do:
      - heal
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

expect:
  - survives: any-node
  - exited: 0
  - lost: 0
  - duplicated: {at_most: 50}
  - reordered: {at_most: 100}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

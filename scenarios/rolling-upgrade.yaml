# A rolling upgrade: each node is stopped and comes back with a newer version of Kafka and its old data.
name: rolling-upgrade
title:
  en: Rolling upgrade
  ru: Поочерёдное обновление узлов
about:
  en: >-
    Kafka 3.9 is replaced by the current release, one node after the other, while clients write and
    read.
  ru: Kafka 3.9 заменяется текущей версией, узел за узлом, а клиенты в это время пишут и читают.

cluster:
  compose: ../compose/combined-3.yaml
  image: apache/kafka:3.9.1

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all, value: payment}
  ledger:   {consume: payments, group: ledger, members: 2}
  # Each second a new member joins a group and commits an offset.
  desk:     {ask: group, topic: payments, every: 1s, timeout: 5s, late_after: 1500ms}

phases:
  - name: {en: old version, ru: старая версия}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}

  - name: {en: upgrade, ru: обновление}
    do:
      - rolling-restart: {node: all, image: "apache/kafka:4.4.0"}
      - wait: {nodes: in-sync}
    until: {served: all, timeout: 300s}
    expect:
      - outage: {operation: produce, at_most: 10s}
      - partitions: {offline: 0, refusing: 0, within: 10s}

  - name: {en: new version, ru: новая версия}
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

# yaml-language-server: $schema=scenario.schema.json

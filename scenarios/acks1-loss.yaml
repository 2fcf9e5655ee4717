name: acks1-loss
title:
  en: acks=1 loses acknowledged records
  ru: С acks=1 подтверждённые записи теряются
about:
  en: >-
    Both followers of a partition are paused, then its leader is killed. Records that only the
    leader had are lost, although it had acknowledged them with acks=1. With acks=all nothing is
    lost.
  ru: >-
    Оба фолловера партиции приостанавливаются, затем её лидер аварийно завершается. Записи, которые
    были только у лидера, теряются, хотя он подтвердил их при acks=1. С acks=all не теряется ничего.

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 1, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  hasty:   {produce: payments, rate: 100/s, acks: 1}
  careful: {produce: payments, rate: 50/s, acks: all}

phases:
  - name: {en: steady, ru: до отказа}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}

  # Shorter than a session (9 s): the followers stay in the ISR, and one of them will lead.
  - name: {en: only the leader has them, ru: записи есть только у лидера}
    do:
      - pause: followers of payments/0
    for: 4s
    expect:
      # Not 99 %: its last records are on their way when the leader dies.
      - available: {workload: hasty, at_least: 95%}
      - available: {workload: careful, at_most: 30%}

  - name: {en: the leader dies, ru: авария лидера}
    do:
      - kill: {node: leader of payments/0, as: old-leader}
      - unpause: paused
    for: 16s
    expect:
      - quorum: {leader: present, within: 10s}

  - name: {en: the old leader returns, ru: прежний лидер возвращается}
    do:
      - start: same as old-leader
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: {en: as before, ru: после восстановления}
    for: 4s
    expect:
      - available: {operation: produce, at_least: 99%}

expect:
  # Some 400 were acknowledged while nobody else took them.
  - lost: {workload: hasty, at_least: 100}
  - lost: {workload: careful, at_most: 0}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

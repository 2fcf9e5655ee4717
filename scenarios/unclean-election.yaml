name: unclean-election
title:
  en: An unclean election loses records
  ru: «Нечистые» выборы лидера теряют записи
about:
  en: >-
    With min.insync.replicas 1 the last in-sync replica accepts writes alone. When it is killed, an
    operator elects a replica that was not in sync, and acknowledged records are lost, even with
    acks=all.
  ru: >-
    При min.insync.replicas 1 последняя синхронная реплика принимает записи одна. Когда она аварийно
    завершается, администратор делает лидером несинхронную реплику, и подтверждённые записи теряются
    даже при acks=all.

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 1, replication: 2, config: {min.insync.replicas: 1}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all}

phases:
  - name: {en: steady, ru: до отказа}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}

  # The follower hangs. When its session (9 s) ends it leaves the ISR, and the leader goes on alone.
  - name: {en: one replica is left, ru: осталась одна реплика}
    do:
      - pause: {node: followers of payments/0, as: behind}
    settle: true
    for: 18s
    expect:
      - isr: {topic: payments, full: false}

  - name: {en: it dies, ru: её авария и выборы}
    do:
      - kill: {node: leader of payments/0, as: ahead}
      - unpause: same as behind
      - elect: {type: unclean, topic: payments, timeout: 40s}
    until: {served: all, timeout: 60s}   # and it is written to again

  - name: {en: the one that was ahead returns, ru: прежний лидер возвращается}
    do:
      - start: same as ahead             # and throws away what nobody else has
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: {en: as before, ru: после восстановления}
    for: 4s
    expect:
      - available: {operation: produce, at_least: 99%}

expect:
  - lost: {at_least: 100}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

name: leader-stays
title:
  en: A restarted broker leads nothing
  ru: Перезапущенный брокер остаётся без лидерства
about:
  en: >-
    A broker is stopped and restarted in a cluster that does not balance leaders automatically. It
    leads no partition until a preferred leader election is started.
  ru: >-
    Брокер останавливается и запускается снова в кластере без автоматической балансировки лидеров.
    Он не становится лидером ни одной партиции, пока не запущены выборы предпочтительных лидеров.
question:
  en: >-
    Does a restarted broker become a leader again without automatic balancing, and what makes it
    one?
  ru: >-
    Становится ли перезапущенный брокер снова лидером без автоматической балансировки и как вернуть
    ему лидерство?

cluster:
  compose: ../compose/combined-3.yaml
  variables: {AUTO_LEADER_REBALANCE: false, LEADER_IMBALANCE_CHECK_SECONDS: 5}

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all, config: {max.in.flight: 5}}
  ledger:   {consume: payments, group: ledger}

phases:
  - name: {en: steady, ru: до отказа}
    for: 6s
    expect:
      - available: {operation: produce, at_least: 99%}
      - leaders: {topic: payments, are: preferred}

  - name: {en: one broker down, ru: один брокер остановлен}
    do:
      - stop: broker-and-voter
    for: 8s
    expect:
      - leaders: {topic: payments, are: elsewhere, within: 6s}

  - name: {en: it is back, ru: брокер вернулся}
    do:
      - start: stopped
      - wait: {nodes: in-sync}
    until: {served: all, timeout: 90s}

  - name: {en: it leads nothing, ru: брокер без лидерства}
    for: 12s                             # two checks would have come
    expect:
      - available: {operation: produce, at_least: 99%}
      - leaders: {topic: payments, are: elsewhere}

  - name: {en: preferred leaders are elected, ru: выборы предпочтительных лидеров}
    do:
      - elect: {type: preferred, topic: payments}
    for: 5s
    expect:
      - leaders: {topic: payments, are: preferred, within: 3s}
      - outage: {operation: produce, at_most: 3s}

expect:
  - lost: 0
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

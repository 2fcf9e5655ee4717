name: leader-return
title:
  en: Leaders return to a restarted broker
  ru: Лидерство возвращается к перезапущенному брокеру
about:
  en: >-
    A broker is stopped and restarted. The cluster balances leaders itself
    (auto.leader.rebalance.enable, here every 5 s instead of every 5 minutes), so the broker leads
    its preferred partitions again.
  ru: >-
    Брокер останавливается и запускается снова. Кластер сам балансирует лидеров
    (auto.leader.rebalance.enable, здесь каждые 5 с вместо 5 минут), поэтому брокер снова становится
    лидером партиций, для которых он предпочтительный.
question:
  en: Which partitions does a restarted broker lead again, when, and do the clients notice it?
  ru: >-
    Лидером каких партиций и когда снова становится перезапущенный брокер и замечают ли это клиенты?

cluster:
  compose: ../compose/combined-3.yaml
  variables: {AUTO_LEADER_REBALANCE: true, LEADER_IMBALANCE_CHECK_SECONDS: 5}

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
    until: {nodes: in-sync, timeout: 60s}

  - name: {en: leaders return, ru: лидерство возвращается}
    do:
      - wait: {leaders: preferred}
    until: {served: all, timeout: 90s}
    expect:
      # Leaders that are handed over cost a client about a second.
      - outage: {operation: produce, at_most: 3s}

  - name: {en: as before, ru: после восстановления}
    for: 5s
    expect:
      - leaders: {topic: payments, are: preferred}
      - available: {operation: produce, at_least: 99%}
      - available: {operation: consume, at_least: 99%}

expect:
  - lost: 0
  - unaccounted: 0

questions:
  - ask:
      en: Where did the leaders go, and when did they return?
      ru: К каким брокерам перешло лидерство и когда оно вернулось?
    answer: [leaders: payments, recovery]
  - ask:
      en: What did their return cost the clients?
      ru: Как его возвращение сказалось на клиентах?
    phases: [leaders return, as before]
    answer: [outage: checkout, outage: ledger, latency: checkout]

# yaml-language-server: $schema=scenario.schema.json

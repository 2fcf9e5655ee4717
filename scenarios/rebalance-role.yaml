name: rebalance-role
title:
  en: Which role needs auto.leader.rebalance.enable
  ru: Какой роли нужна настройка auto.leader.rebalance.enable
about:
  en: >-
    Automatic balancing of leaders is turned off on one role, and a leader is restarted. If the
    setting has an effect there, that broker does not get its partition back.
  ru: >-
    Автоматическая балансировка лидеров выключается на узлах одной роли, и лидер перезапускается.
    Если настройка там действует, партиция к этому брокеру не возвращается.
question:
  en: Does auto.leader.rebalance.enable belong on the brokers or on the controllers?
  ru: Где задавать auto.leader.rebalance.enable, на брокерах или на контроллерах?

which_role: auto.leader.rebalance.enable=false

cluster:
  compose: ../compose/dedicated-1c3b.yaml
  needs: {combined: 0}
  variables: {AUTO_LEADER_REBALANCE: true, LEADER_IMBALANCE_CHECK_SECONDS: 2}

accept: [{finding: few-voters}]    # on purpose

topics:
  payments: {partitions: 1, replication: 3}

workloads:
  checkout: {produce: payments, rate: 20/s}

phases:
  - name: {en: the leader restarts, ru: перезапуск лидера}
    do:
      - restart: leader of payments/0
    until: {nodes: in-sync}

  - name: {en: it leads nothing, ru: брокер без лидерства}
    for: 5s                              # two checks would have come
    expect:
      - leaders: {topic: payments, are: elsewhere}

# yaml-language-server: $schema=scenario.schema.json

name: unclean-role
title:
  en: Which role needs unclean.leader.election.enable
  ru: Какой роли нужна настройка unclean.leader.election.enable
about:
  en: >-
    Unclean elections are allowed on one role, and the last in-sync replica is stopped. If the
    setting has an effect there, the stale replica becomes the leader, which loses records.
  ru: >-
    «Нечистые» выборы разрешаются на узлах одной роли, и последняя синхронная реплика
    останавливается. Если настройка там действует, лидером становится отставшая реплика, и записи
    теряются.
question:
  en: Does unclean.leader.election.enable belong on the brokers or on the controllers?
  ru: Где задавать unclean.leader.election.enable, на брокерах или на контроллерах?

which_role: unclean.leader.election.enable=true

cluster:
  compose: ../compose/dedicated-1c3b.yaml
  needs: {combined: 0}

accept: [{finding: few-voters}, {finding: unclean-election}, {finding: ignored-setting}]    # on purpose

topics:
  payments: {partitions: 1, replication: 2, config: {min.insync.replicas: 1}}

workloads:
  checkout: {produce: payments, rate: 20/s, acks: all}

phases:
  - name: {en: the follower hangs, ru: реплика зависает}
    do:
      - pause: followers of payments/0
    for: 12s                             # its session ends after 9 s, and it leaves the ISR

  - name: {en: only the stale replica is left, ru: осталась отставшая реплика}
    do:
      - stop: leader of payments/0
      - unpause: paused
    settle: false
    for: 7s
    expect:
      - leaders: {topic: payments, are: present}

# yaml-language-server: $schema=scenario.schema.json

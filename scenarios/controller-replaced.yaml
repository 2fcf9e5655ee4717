name: controller-replaced
title:
  en: A controller is replaced
  ru: Замена контроллера
about:
  en: >-
    A node of a dynamic quorum restarts with an empty disk. It has a new directory id, and so no vote,
    until it is removed from the voters and added again. Then another node is stopped, so that the
    quorum depends on the new voter.
  ru: >-
    Узел динамического кворума запускается с пустым диском. У него новый идентификатор каталога,
    поэтому он не голосует, пока его не исключат из кворума и не добавят снова. Затем останавливается
    другой узел, и кворум зависит от нового участника.
question:
  en: Does the cluster survive the loss of a node again after a controller was replaced?
  ru: Выдерживает ли кластер потерю узла после замены контроллера?

cluster:
  compose: ../compose/dynamic-3.yaml
  needs: {min_voters: 3}

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all}
  ledger:   {consume: payments, group: ledger, members: 2}

phases:
  - name: {en: steady, ru: до отказа}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}

  # Afterwards all replicas are in sync, but only two nodes vote.
  - name: {en: a new disk, ru: замена диска}
    do:
      - wipe-disk: {node: minority, as: replaced}
    until: {isr: full, timeout: 90s}
    expect:
      - outage: {operation: produce, at_most: 24s}
      - quorum: {leader: present}

  - name: {en: a voter again, ru: возвращение в кворум}
    do:
      - remove-voter: same as replaced
      - add-voter: same as replaced
      - wait: {nodes: in-sync, timeout: 60s}
    until: {served: all, timeout: 40s}

  - name: {en: another node down, ru: остановка другого узла}
    do:
      - stop: random 1 of voters except same as replaced
    until: {served: all, timeout: 40s}

  - name: {en: running with the new voter, ru: работа с новым участником}
    for: 5s
    expect:
      - quorum: {leader: present}
      - available: {operation: produce, at_least: 99%}

  - name: {en: recovery, ru: восстановление}
    do:
      - heal
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

expect:
  - survives: any-node
  - exited: 0
  - lost: 0
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

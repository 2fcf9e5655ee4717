name: transactions
title:
  en: Transactions while brokers are killed
  ru: Транзакции при авариях брокеров
about:
  en: >-
    A producer writes in transactions, a second one copies its records exactly once, and a consumer
    reads what is committed. Each broker is killed in turn, the coordinator of the transactions
    among them. Commits wait, but no transaction is partly visible, and no record is read before its
    commit, lost or copied twice.
  ru: >-
    Один продюсер пишет в транзакциях, второй копирует его записи ровно один раз, а консьюмер читает
    зафиксированное. По очереди аварийно завершается каждый брокер, в том числе координатор
    транзакций. Фиксация задерживается, но ни одна транзакция не видна частично, и ни одна запись не
    читается до фиксации, не теряется и не копируется дважды.
question:
  en: >-
    Do transactions stay whole when a broker or their coordinator dies, and for how long can none be
    committed?
  ru: >-
    Остаются ли транзакции целыми при аварии брокера или их координатора и как долго их нельзя
    зафиксировать?

cluster:
  compose: ../compose/combined-3.yaml

topics:
  orders: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}
  copies: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  # Records wait for commits, which are a second apart.
  checkout: {produce: orders, rate: 50/s, transactional: {commit_every: 1s, abort_every: 10}, late_after: 1s}
  copier:   {produce: copies, from: orders, late_after: 1s}
  ledger:   {consume: copies, isolation: read_committed, late_after: 3s}

phases:
  - name: {en: steady, ru: до отказов}
    for: 8s
    expect:
      - available: {workload: checkout, at_least: 99%}

  - name: {en: first broker killed, ru: авария первого брокера}
    do:
      - kill: {node: leader of orders/0, as: first, at: 2s}    # the last commit of "steady" is done
    until: {served: all, timeout: 60s}
    expect:
      - outage: {workload: checkout, at_most: 30s}
      - partitions: {offline: 0, refusing: 0, within: 20s}
  - name: {en: it returns, ru: первый брокер вернулся}
    do:
      - start: same as first
    until: {nodes: in-sync, timeout: 90s}

  - name: {en: second broker killed, ru: авария второго брокера}
    do:
      - kill: {node: random 1 of all but same as first, as: second}
    until: {served: all, timeout: 60s}
    expect:
      - outage: {workload: checkout, at_most: 30s}
      - partitions: {offline: 0, refusing: 0, within: 20s}
  - name: {en: it returns as well, ru: второй брокер вернулся}
    do:
      - start: same as second
    until: {nodes: in-sync, timeout: 90s}

  - name: {en: last broker killed, ru: авария третьего брокера}
    do:
      - kill: {node: all but same as first except same as second, as: last}
    until: {served: all, timeout: 60s}
    expect:
      - outage: {workload: checkout, at_most: 30s}
      - partitions: {offline: 0, refusing: 0, within: 20s}
  - name: {en: all are back, ru: все брокеры вернулись}
    do:
      - start: same as last
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: {en: as before, ru: после восстановления}
    for: 6s
    expect:
      - available: {workload: checkout, at_least: 99%}
      - available: {operation: consume, at_least: 99%}

expect:
  - survives: any-node
  - exited: 0
  - torn_transactions: 0
  - aborted_visible: 0
  - not_exactly_once: 0
  - lost: 0
  - duplicated: 0
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

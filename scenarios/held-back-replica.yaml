name: held-back-replica
title:
  en: Only a replica that fell behind is left
  ru: Осталась только отставшая реплика
about:
  en: >-
    A replica restarts and is cut off from the other brokers, so it cannot replicate. Then both
    in-sync replicas are killed. The remaining one may not lead until unclean leader election is
    enabled. Then the records that it never received are lost.
  ru: >-
    Реплика перезапускается и оказывается отрезана от других брокеров, поэтому не может копировать
    данные. Затем обе синхронные реплики аварийно завершаются. Оставшаяся не может стать лидером,
    пока не разрешены «нечистые» выборы лидера. После них теряются записи, которых она не получила.
question:
  en: >-
    Can a replica that fell behind become the leader if it is the only one left, without and with
    unclean leader election? What is lost then?
  ru: >-
    Может ли отставшая реплика стать лидером, если других не осталось, без «нечистых» выборов и с
    ними? Что при этом теряется?

cluster:
  compose: ../compose/dedicated-1c3b.yaml    # the controller is nobody's replica
  # How often the controller looks whether it may elect somebody who was not in sync.
  variables: {UNCLEAN_LEADER_ELECTION_INTERVAL_MS: 5000}

accept: [{finding: few-voters}]    # on purpose

topics:
  payments: {partitions: 1, replication: 3, config: {min.insync.replicas: 1}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all, config: {max.in.flight: 5}}

phases:
  - name: {en: steady, ru: до отказа}
    for: 5s
    expect:
      - available: {operation: produce, at_least: 99%}

  - name: {en: one replica down, ru: остановка одной реплики}
    do:
      - stop: {node: random 1 of followers of payments/0, as: held}
    for: 6s
    expect:
      - isr: {topic: payments, full: false}

  - name: {en: it is back and held back, ru: "реплика вернулась, но отрезана"}
    do:
      - start: same as held
      - partition: {node: same as held, from: brokers except same as held}
    for: 15s
    expect:
      - isr: {topic: payments, full: false}
      - isr: {topic: payments, at_least: 2}

  - name: {en: the others die, ru: авария остальных реплик}
    do:
      - kill: {node: brokers except same as held, as: ahead}
    for: 14s                             # their sessions end after 9 s

  - name: {en: nobody may lead, ru: лидером стать некому}
    for: 8s
    expect:
      - leaders: {topic: payments, are: absent}
      - outage: {operation: produce, at_least: 7s}

  - name: {en: unclean election, ru: «нечистые» выборы}
    do:
      - configure: {topic: payments, config: {unclean.leader.election.enable: true}}
    until: {served: all, timeout: 60s}

  - name: {en: it leads, ru: отставшая реплика — лидер}
    for: 5s
    expect:
      - leaders: {topic: payments, are: present}
      - available: {operation: produce, at_least: 99%}

  - name: {en: the others return, ru: остальные возвращаются}
    do:
      - heal                             # and throw away what it does not have
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

expect:
  # It had missed more than 20 s of 50 records a second.
  - lost: {at_least: 500}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

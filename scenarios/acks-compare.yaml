name: acks-compare
title:
  en: acks 0, 1 and all on three, two and one broker
  ru: acks 0, 1 и all на трёх, двух и одном брокере
about:
  en: >-
    Three producers write with acks 0, 1 and all while two of three brokers are killed, one after
    the other. The controller is a separate node and stays up. With one broker left, acks=all fails
    because min.insync.replicas is 2.
  ru: >-
    Три продюсера пишут с acks 0, 1 и all, а два брокера из трёх по очереди аварийно завершаются.
    Контроллер работает на отдельном узле и не отключается. Когда остаётся один брокер, запись с
    acks=all прекращается, потому что min.insync.replicas равно 2.
question:
  en: >-
    Which of acks 0, 1 and all still works with three, two and one broker, and what does each lose?
  ru: >-
    Какой из режимов acks (0, 1, all) работает с тремя, двумя и одним брокером и что теряется в
    каждом?

cluster:
  compose: ../compose/dedicated-1c3b.yaml
  needs: {brokers: 3}

accept: [{finding: few-voters}]    # on purpose

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  none:   {produce: payments, rate: 50/s, acks: 0}
  leader: {produce: payments, rate: 50/s, acks: 1, config: {max.in.flight: 5}}
  all:    {produce: payments, rate: 50/s, acks: all, config: {max.in.flight: 5}}
  ledger: {consume: payments}

phases:
  - name: {en: three brokers, ru: три брокера}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}

  - name: {en: one killed, ru: авария первого брокера}
    do:
      - kill: {node: random 1 of brokers, as: first}
    for: 14s                             # its session ends after 9 s
    expect:
      # Who waits for all replicas waits for the dead one, whoever leads.
      - outage: {workload: all, at_most: 13s}

  - name: {en: two brokers, ru: два брокера}
    for: 8s
    expect:
      - available: {workload: leader, at_least: 99%}
      - available: {workload: all, at_least: 99%}
      - isr: {topic: payments, at_least: 2}

  - name: {en: another killed, ru: авария второго брокера}
    do:
      - kill: {node: random 1 of brokers, as: second}
    for: 14s

  - name: {en: one broker, ru: один брокер}
    for: 8s
    expect:
      - available: {workload: leader, at_least: 99%}
      - available: {workload: all, at_most: 1%}
      # What one broker alone has, nobody may read.
      - available: {operation: consume, at_most: 20%}

  - name: {en: recovery, ru: восстановление}
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: {en: three brokers again, ru: снова три брокера}
    for: 5s
    expect:
      - available: {operation: produce, at_least: 99%}
      - available: {operation: consume, at_least: 99%}

expect:
  - lost: {workload: all, at_most: 0}
  # Acknowledged by a leader that died before anybody had a copy.
  - lost: {workload: leader, at_most: 200}
  - unaccounted: 0

questions:
  - ask:
      en: What still works while one of three brokers is down?
      ru: Что продолжает работать, пока отключён один брокер из трёх?
    phases: [one killed, two brokers]
    answer: [outage: leader, outage: all, outage: ledger, leaders, isr]
  - ask:
      en: What still works with only one broker?
      ru: Что продолжает работать, когда остался один брокер?
    phases: [another killed, one broker]
    answer: [outage: leader, outage: all, outage: ledger, errors, isr]
  - ask: {en: "What was lost with each acks?", ru: "Что потеряно при каждом значении acks?"}
    answer: [settlement: leader, settlement: all, replicas]

# yaml-language-server: $schema=scenario.schema.json

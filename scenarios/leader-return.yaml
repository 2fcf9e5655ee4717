name: leader-return
about: >-
  A broker is stopped and restarted. The cluster balances leaders itself
  (auto.leader.rebalance.enable, here every 5 s instead of every 5 minutes), so the broker leads its
  preferred partitions again.
question: >-
  Which leaders move back to a broker that was restarted, when, and does that cost the clients anything?

cluster:
  compose: ../compose/combined-3.yaml
  variables: {AUTO_LEADER_REBALANCE: true, LEADER_IMBALANCE_CHECK_SECONDS: 5}

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all, config: {max.in.flight: 5}}
  ledger:   {consume: payments, group: ledger}

phases:
  - name: steady
    for: 6s
    expect:
      - available: {plane: produce, at_least: 99%}
      - leaders: {topic: payments, are: preferred}

  - name: one broker down
    do:
      - stop: broker-and-voter
    for: 8s
    expect:
      - leaders: {topic: payments, are: elsewhere, within: 6s}

  - name: it is back
    do:
      - start: stopped
    until: {nodes: in-sync, timeout: 60s}

  - name: leaders return
    do:
      - wait: {leaders: preferred}
    until: {served: all, timeout: 90s}
    expect:
      # Leaders that move in order cost a client about a second.
      - outage: {plane: produce, at_most: 3s}

  - name: as before
    for: 5s
    expect:
      - leaders: {topic: payments, are: preferred}
      - available: {plane: produce, at_least: 99%}
      - available: {plane: consume, at_least: 99%}

expect:
  - lost: 0
  - unaccounted: 0

questions:
  - ask: {en: "Where did the leaders go, and when did they return?", ru: "Куда ушли лидеры и когда вернулись?"}
    answer: [leaders: payments, recovery]
  - ask: {en: "What did their return cost the clients?", ru: "Чего стоило клиентам их возвращение?"}
    phases: [leaders return, as before]
    answer: [outage: checkout, outage: ledger, latency: checkout]

# yaml-language-server: $schema=scenario.schema.json

name: listeners
about: A broker is stopped and comes back. It asks for little, as what is tried is how clients get to the brokers.

cluster:
  compose: secured.yaml

topics:
  payments: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 20/s, acks: all, late_after: 1s}
  ledger:   {consume: payments, group: ledger, late_after: 1s}
  desk:     {ask: group, topic: payments, timeout: 5s, late_after: 2s}

phases:
  - name: steady
    for: 3s
    expect:
      - isr: {topic: payments, at_least: 3}
  - name: one broker down
    do: [stop: random 1 of brokers]
    settle: false
    for: 5s
  - name: back
    do: [start: stopped]
    until: {isr: full, timeout: 90s}

expect:
  - lost: 0
  - unaccounted: 0

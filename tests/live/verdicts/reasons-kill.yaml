name: reasons-kill
about: >-
  The active controller of three combined nodes is killed. Whom it takes along, how long and why is to be told of every
  partition and of every broker that is asked.

cluster:
  compose: ../../../compose/combined-3.yaml

topics:
  payments: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout:  {produce: payments, rate: 100/s, acks: all}
  fire-hose: {produce: payments, rate: 100/s, acks: 1}
  ledger:    {consume: payments, group: ledger}
  tools:     {ask: describe}
  desk:      {ask: group, topic: payments, every: 1s}

phases:
  - name: steady
    for: 4s

  - name: without its controller
    do:
      - kill: controller
    settle: false
    for: 18s
    expect:
      - outage: {workload: checkout, at_least: 4s}

  - name: recovery
    do:
      - start: stopped
    until: {isr: full, timeout: 90s}

name: long-reasons
about: >-
  The only controller is killed, then a broker. Nobody takes the dead one out of the metadata: it goes on to lead and to
  be in sync there. What was out, and why, is to be told of every plane.

cluster:
  compose: ../../../compose/dedicated-1c3b.yaml

topics:
  payments: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout:  {produce: payments, rate: 100/s, acks: all}
  fire-hose: {produce: payments, rate: 100/s, acks: 1}
  watchman:  {ask: metadata, topic: payments}
  tools:     {ask: describe}
  office:    {ask: admin, every: 1s}
  desk:      {ask: group, topic: payments, every: 1s}

phases:
  - name: steady
    for: 4s

  - name: without a controller
    do:
      - kill: controllers
    settle: false
    for: 5s
    expect:
      - quorum: {leader: absent}

  - name: and a broker killed
    do:
      - kill: {node: leader of payments/0, as: dead}
    settle: false
    for: 12s                              # longer than a session, which nobody ends
    expect:
      - outage: {workload: checkout, at_least: 8s}

  - name: recovery
    do:
      - start: stopped
    until: {isr: full, timeout: 90s}

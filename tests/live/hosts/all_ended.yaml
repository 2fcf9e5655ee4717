name: all-ended
about: >-
  For test_silent.sh: the engines of all hosts are ended on purpose, for longer than a run would do without any, and started again.

cluster:
  compose: ../../../compose/dedicated-3c3b.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout:  {produce: payments, rate: 100/s, acks: all}

phases:
  - name: steady
    for: 2s

  - name: no engine
    do:
      - kill-engine: all
    for: 14s
    expect:
      - quorum: {leader: present, within: 2s}

  - name: back
    do:
      - start-engine: all
    until: {isr: full, timeout: 120s}

expect:
  - lost: {workload: checkout, at_most: 0}

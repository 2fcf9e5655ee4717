name: clocks
about: >-
  The node on one host is killed at once and comes back. When it died that host's clock tells; how long the others kept
  it in the ISR after that counts from there.
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  payments: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  checkout: {produce: payments, rate: 60/s, acks: all}
phases:
  - name: steady
    for: 4s
  - name: one gone
    do:
      - kill: host c
    settle: false
    for: 17s
    expect:
      - isr: {topic: payments, full: false, within: 16s}
  - name: back
    do:
      - start: stopped
    until: {isr: full, timeout: 60s}
expect:
  - lost: {workload: checkout, at_most: 0}
  - unaccounted: 0

name: node-failures
title: One node is shut down, and the active controller crashes
about: >-
  A gate for pull requests. The Compose file must have no risks. Clients must get over the graceful shutdown of
  a node and the crash of the active controller, both nodes must come back, and no acknowledged record may be lost.

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 12/s, acks: all, idempotent: true}
  ledger:   {consume: payments, group: ledger}

phases:
  - name: steady
    for: 2s

  - name: a node is shut down
    do:
      - stop: broker-and-voter
    until: {served: all, timeout: 30s}
    expect:
      - outage: 10s                      # of writes

  - name: it comes back
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 60s}
    until: {served: all, timeout: 30s}

  - name: the controller crashes
    do:
      - kill: broker-and-voter of controller
    until: {served: all, timeout: 60s}
    expect:
      - resumes: 30s                     # writes, counted from the crash
      - resumes: {operation: consume, within: 45s}

  - name: all nodes are back
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 60s}
    until: {served: all, timeout: 30s}

expect:
  - risks: 0                             # 'kchaos validate' shows them
  - survives: any-node
  - exited: 0
  - lost: 0
  - duplicated: 0
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

name: chaos-storm
about: >-
  Random faults, on at most a minority of the nodes at a time. The seed determines them: --seed N
  repeats the same faults.

seed: 7

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  ledger:   {consume: payments, group: ledger, late_after: 1s}

phases:
  - name: steady
    for: 5s
    expect:
      - available: {plane: produce, at_least: 90%}

  - name: storm
    do:
      # Each fault is over well before the next one, so that the same nodes are there to be picked.
      - storm:
          for: 25s
          every: 5s
          jitter: 1s
          of:
            - {pause: {node: random 1, for: 1500ms}, weight: 3}
            - {partition: {node: random 1, for: 1500ms}, weight: 2}
            - {stop: {node: random 1, timeout: 1s, for: 500ms}, weight: 2}
            - {disconnect: {node: random 1, for: 1s}, weight: 2}
            - {kill: {node: random 1, for: 1s}}
    for: 27s

  - name: calm again
    until: {isr: full, timeout: 90s}
    expect:
      - quorum: {leader: present}

expect:
  - lost: 0
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

name: replicas
about: One copy is changed on its disk while its node is stopped in an orderly way, and the node never leads again. Only comparing the copies can show it.

cluster:
  compose: ../../../compose/small-disks-3.yaml

topics:
  payments: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 100/s, acks: all}

phases:
  - name: steady
    for: 5s

  - name: changed
    do:
      # A last batch that kafka3 had not replicated yet as its leader would be removed at the start, and the change with it.
      - stop-client: checkout
      - wait: 1s
      - stop: kafka3
      # Within the last batch: its head stays, so the node starts without noticing.
      - corrupt: {node: kafka3, what: payments/0, how: garble, bytes: 16B}
      - start-client: checkout
      - wait: 1s
      - start: kafka3
    until: {isr: full, timeout: 120s}

  - name: after
    for: 3s

expect:
  - lost: 0
  - replicas: identical

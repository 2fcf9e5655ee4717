name: faults-disk
about: Every action of the disk and resource families, each looked at from outside by disk.sh.

cluster:
  compose: ../../../compose/small-disks-3.yaml

topics:
  payments: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 100/s, acks: all}

phases:
  - name: limits
    do:
      - cpu: {node: kafka1, limit: 0.5, for: 4s}
      - memory: {node: kafka3, limit: 2GiB, for: 4s}
    for: 7s

  - name: full
    do:
      - fill-disk: {node: kafka2, leave: 64MiB, for: 4s}
    for: 6s

  - name: read-only
    do:
      - read-only: kafka2
      # The script creates this file when it has seen the node end.
      - command: {run: "until [ -e $$SEEN_FILE ]; do sleep 0.1; done", timeout: 120s}
      - heal
    until: {isr: full, timeout: 60s}

  - name: corrupt
    do:
      - kill: kafka3
      - corrupt: {node: kafka3, what: payments/0, how: garble, bytes: 1KiB}
      - wait: 2s
      - start: kafka3
    until: {isr: full, timeout: 60s}

  - name: wiped
    do:
      - wipe-disk: kafka1
    until: {isr: full, timeout: 60s}

  - name: out of memory
    do:
      - memory: {node: kafka3, limit: 96MiB, restart: true}
      - command: {run: "docker wait $$KCHAOS_PROJECT-kafka3-1", timeout: 60s}
      - wait: 3s
      - heal
    until: {isr: full, timeout: 60s}

expect:
  - unaccounted: 0

name: data
about: The only node gets a new container, and is stopped while it starts. Nothing may be lost.
cluster: {compose: data-node.yaml}
topics:
  single: {partitions: 2, replication: 1}
workloads:
  notes: {produce: single, rate: 10/s, acks: all, late_after: 5s}
phases:
  - {name: steady, for: 1s}
  - name: anew
    do:
      - restart: {node: a, config: {num.io.threads: 4}}
      - stop: a
      - start: a
    until: {isr: full, timeout: 120s}
expect:
  - lost: 0

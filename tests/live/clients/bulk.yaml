name: bulk
about: A bulk workload through the crash of a node, every record accounted for.
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  big: {partitions: 4, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  perf: {produce: big, records: 200000, value: {size: 1000B}, acks: all, phase: load, config: {linger.ms: 20}}
phases:
  - name: load
    do:
      - kill: {node: leader of big/0, at: 1s}
      - wait: {for: 3s}
      - start: stopped
    until: {written: perf, timeout: 150s}
    expect:
      - throughput: {workload: perf, at_least: 100/s}
  - name: recovery
    until: {isr: full, timeout: 90s}
expect:
  - lost: 0
  - unaccounted: 0
  - replicas: identical

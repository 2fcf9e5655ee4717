name: compacted
question: A replica of a compacted topic is away while the others compact. Is the last value of every key still there?
cluster: {compose: ../../../../compose/combined-3.yaml, merge: [compose/quick-cleaning.yaml]}
topics:
  profiles:
    partitions: 1
    config: {cleanup.policy: compact, min.insync.replicas: 2, segment.ms: 2s, min.cleanable.dirty.ratio: 0.01, delete.retention.ms: 2s}
workloads:
  edits: {produce: profiles, rate: 50/s, keys: 20}
  cache: {consume: profiles}
phases:
  - name: steady
    for: 6s
    expect: [available: {operation: produce, at_least: 99%}]
  - name: a replica is away
    do: [stop: leader of profiles/0]
    settle: false
    for: 14s
  - name: it returns and leads
    do:
      - start: stopped
      - wait: {isr: full, timeout: 30s}
      - elect: preferred
    until: {served: all, timeout: 40s}
expect:
  - lost: 0
  - skipped: 0

name: flapping-follower
question: One broker stalls again and again, as in long garbage collections. Does it flap in and out of the ISR, and what do producers feel?
cluster:
  compose: ../../../../compose/dedicated-1c3b.yaml
  variables: {REPLICA_LAG_TIME_MAX_MS: 2000}
topics:
  trades: {partitions: 1, config: {min.insync.replicas: 2}}
workloads:
  safe: {produce: trades, rate: 40/s, acks: all}
  fast: {produce: trades, rate: 40/s, acks: 1}
phases:
  - name: steady
    for: 5s
    expect: [available: {operation: produce, at_least: 99%}]
  - name: flapping
    do:
      - pause: {node: random 1 of followers of trades/0, for: 5s, as: sick}
      - wait: 8s
      - repeat: {every: 8s, times: 3, do: [pause: {node: same as sick, for: 5s}]}
    for: 34s
    expect:
      - isr: {topic: trades, full: true}
      - outage: {workload: safe, at_most: 5s}
      - available: {workload: fast, at_least: 99%}
expect:
  - lost: 0

name: retention-overtakes-consumer
question: A consumer is down for longer than the retention. Does it miss records, and does anyone notice?
cluster: {compose: ../../../../compose/combined-3.yaml, merge: [compose/quick-cleaning.yaml]}
topics:
  clicks: {partitions: 2, config: {retention.ms: 5s, segment.ms: 2s}}
workloads:
  site:   {produce: clicks, rate: 50/s}
  ingest: {consume: clicks, group: ingest}
phases:
  - name: steady
    for: 6s
    expect: [available: {operation: produce, at_least: 99%}]
  - name: the consumer is down
    do: [stop-client: ingest]
    for: 18s
  - name: it is back
    do: [start-client: ingest]
    for: 10s
expect:
  - lost: 0
  - lag: {workload: ingest, records: 20, at: end}
  - skipped: 0
  - replicas: identical

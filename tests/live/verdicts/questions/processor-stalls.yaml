name: processor-stalls
question: An exactly-once processor stalls for longer than its transaction timeout. Does it recover, and is each record copied once?
cluster: {compose: ../../../../compose/combined-3.yaml}
topics:
  raw:   {partitions: 2}
  clean: {partitions: 2}
workloads:
  source: {produce: raw, rate: 40/s, idempotent: true}
  stream: {produce: clean, from: raw, config: {transaction.timeout.ms: 10s}}
  sink:   {consume: clean, isolation: read_committed}
phases:
  - name: steady
    for: 5s
    expect: [available: {workload: source, at_least: 99%}]
  - name: the processor stalls
    do: [pause-client: {workload: stream, for: 22s}]
    for: 23s
  - name: it goes on
    for: 10s
    expect: [throughput: {workload: sink, at_least: 40/s}]
expect:
  - not_exactly_once: 0
  - aborted_visible: 0
  - torn_transactions: 0

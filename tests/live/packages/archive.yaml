name: archive
cluster: {compose: compose.yaml}
topics: {payments: {partitions: 1, replication: 1}}
workloads:
  writer: {produce: payments, rate: 50/s, late_after: 5s}
phases:
  - name: writes
    do:
      - command: env >"$$HOME/environment"
    for: 2s
expect:
  - available: {workload: writer, at_least: 100%}
  - lost: 0

name: last-replica-standing
question: The last replica in sync loses its power and the end of its log. Do eligible leader replicas save the records?
cluster: {compose: ../../../../compose/dedicated-1c3b.yaml}
topics:
  ledger: {partitions: 1, config: {min.insync.replicas: 2}}
workloads:
  book: {produce: ledger, rate: 50/s, acks: all}
phases:
  - name: steady
    for: 6s
    expect: [available: {operation: produce, at_least: 99%}]
  - name: the followers leave
    do:
      - stop: {node: random 1 of followers of ledger/0, as: first}
      - stop: {node: followers of ledger/0 except same as first, as: second}
    settle: false
    for: 8s
  - name: the leader loses its power and returns first
    do:
      - power-cut: {node: leader of ledger/0, unflushed: 100ms, as: last}
      - corrupt: {node: same as last, what: ledger/0, how: truncate, bytes: 16KiB}
      - start: same as last
    for: 20s
  - name: the followers return
    do: [start: stopped]
    until: {served: all, timeout: 40s}
expect:
  - lost: 0
  - replicas: identical

# A producer gives up before the failover: by its timeout, not by its few retries.
name: impatient
cluster: {compose: ../../../../compose/combined-3.yaml}
topics:
  events: {partitions: 3, replication: 3}
workloads:
  writer: {produce: events, rate: 60/s, acks: 1, config: {retries: 3, retry.backoff.ms: 100, message.timeout.ms: 2s}}
phases:
  - {name: steady, for: 4s}
  - name: fault
    do: [kill: leader of events/0]
    settle: false
    for: 22s
expect:
  - rejected: 0

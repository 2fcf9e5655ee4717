# The faults and probes of `homework`. own_probe.sh also runs it without the workloads that ask.
name: own-probe
cluster: {compose: ../../../compose/combined-3.yaml}
topics:
  critical: {partitions: 1, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  writer: {produce: critical, rate: 5/s, acks: all, late_after: 2s}
  reader: {consume: critical, group: readers, late_after: 2s, config: {session.timeout.ms: 10s}}
  lister: {ask: metadata, topic: critical, every: 500ms, late_after: 2s}
  checker: {ask: describe, every: 500ms, timeout: 4s, late_after: 2s}
  creator: {ask: admin, every: 500ms, timeout: 4s, late_after: 2s}
phases:
  - {name: steady, for: 2s}
  - {name: first, settle: false, do: [stop: {node: controller, as: first}], for: 7s}
  - {name: second, settle: false, do: [stop: controller], for: 15s}
  - {name: back, do: [start: same as first], until: {served: writer, timeout: 90s}}
  - {name: after, for: 3s}
expect:
  - lost: 0

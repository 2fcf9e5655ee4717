name: existing-topic
about: Workloads use a topic that others have created, and write to at the same time.
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  orders: {existing: true}
workloads:
  writer: {produce: orders, rate: 30/s, late_after: 3s}
  java: {produce: orders, rate: 10/s, late_after: 3s, client: java}
  alone: {consume: orders, late_after: 3s}
  member: {consume: orders, group: test, late_after: 3s}
phases:
  - name: steady
    for: 5s
expect:
  - lost: 0
  - duplicated: 0
  - unaccounted: 0

# A restarted consumer waits for the session of its former self.
name: dead-member
cluster: {compose: ../../../../compose/combined-1.yaml}
topics: {t: {replication: 1}}
workloads:
  p: {produce: t, rate: 30/s}
  c: {consume: t, group: g, config: {session.timeout.ms: 15s}}
phases:
  - {name: steady, for: 4s}
  - {name: rerun, do: [kill-client: {workload: c, for: 1s}], for: 22s}
expect: [outage: {operation: consume, at_most: 5s}]

name: clients
about: Clients that fail themselves, with each kind of group that there is.
cluster: {compose: ../../../compose/combined-3.yaml}
topics:
  payments: {partitions: 6, config: {min.insync.replicas: 2}}
workloads:
  checkout:    {produce: payments, rate: 60/s, late_after: 2s}
  eager:       {consume: payments, group: eager, members: 3, late_after: 2s, config: {session.timeout.ms: 6000, heartbeat.interval.ms: 500}}
  cooperative: {consume: payments, group: cooperative, members: 2, late_after: 2s, config: {partition.assignment.strategy: cooperative-sticky}}
  static:      {consume: payments, group: static, members: 3, late_after: 2s, config: {group.instance.id: till}}
  newer:       {consume: payments, group: newer, members: 3, late_after: 2s, config: {group.protocol: consumer}}
phases:
  - name: steady
    for: 5s
  - name: members end
    do:
      - kill-client: {workload: eager, member: 1}
      - kill-client: {workload: static, member: 1, for: 3s}
      - stop-client: {workload: newer, member: 1}
      - scale-group: {workload: cooperative, members: 3}
    until: {served: all, timeout: 60s}
  - name: the producer ends
    do:
      - pause-client: {workload: checkout, for: 2s}
      - stop-client: {workload: static, member: 2, for: 2s} # static members do not leave
      - wait: 3s
      - kill-client: {workload: checkout, for: 2s}
    for: 10s
expect:
  - rebalances: {workload: eager, at_least: 1}
  - rebalances: {workload: cooperative, at_least: 1}
  - rebalances: {workload: static, at_most: 0}
  - rebalances: {workload: newer, at_least: 1}
  - lost: 0

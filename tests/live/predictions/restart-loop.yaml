name: restart-loop
about: The loop of docs/guides/restarts.md restarts all nodes under load. restart_loop.sh provides its command.

cluster:
  compose: ../../../compose/dedicated-3c3b.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

# The test is about refusals and losses, not about latency.
workloads:
  checkout: {produce: payments, rate: 50/s, acks: all, late_after: 2s}
  ledger:   {consume: payments, group: ledger, late_after: 2s}

phases:
  - name: steady
    for: 3s
  - name: restarts
    do:
      - command: {run: all-rounds, timeout: 20m}
    until: {served: all, timeout: 21m}
  - name: after
    for: 3s
    expect:
      - quorum: {leader: present}

expect:
  - rejected: 0
  - lost: 0
  - unaccounted: 0

name: short
about: >-
  A dozen seconds with a fault of each family on top of the others, to be killed anywhere. It expects
  only what no run that was cut off can show.
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  payments: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  checkout: {produce: payments, rate: 100/s, acks: all}
phases:
  - name: steady
    for: 2s
  - name: everything at once
    do:
      - command: {run: "touch ${KCHAOS_TORTURE:-/dev/null}", undo: "rm -f ${KCHAOS_TORTURE:-}"}
      - configure: {topic: payments, config: {retention.ms: 3600000}, for: 6s}
      - partition: {node: node 1, listener: replication, for: 6s}
      - cpu: {node: node 2, limit: 0.5, for: 5s}
      - pause: {node: node 1, for: 3s}
      - stop: {node: node 2, for: 4s, timeout: 2s}
      - disconnect: {node: node 1, for: 2s}
      - kill: {node: node 3}
      - restart: {node: node 1, timeout: 1s}
    for: 9s
  - name: healed
    do:
      - heal: {}
    for: 3s
expect:
  - lost: 0
  - unaccounted: 0

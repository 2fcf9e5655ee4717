name: companions
about: A companion, named, suffers what any container can suffer; the cluster beside it does not.
cluster:
  compose: ${KCHAOS_TEST_COMPOSE}
topics:
  orders: {partitions: 3}
workloads:
  till: {produce: orders, rate: 50/s, acks: all}
phases:
  - name: stopped
    do:
      - stop: "${KCHAOS_TEST_COMPANION}"
    settle: false
    for: 5s
    expect:
      - isr: {topic: orders, full: true}
      - quorum: {leader: present}
  - name: others
    do:
      - start: stopped
      - wait: 2s
      - pause: {node: idle, for: 3s}
      - wait: 4s
      - disconnect: {node: idle, for: 3s}
      - wait: 4s
      - cpu: {node: idle, limit: 0.2, for: 4s}
      - memory: {node: idle, limit: 64MiB, for: 4s}
      - command: {run: "touch /tmp/mark; hostname", on: idle}
    for: 20s    # the script looks at the nodes after the last limit has ended, and before the kill
  - name: left so
    do:
      - kill: {node: "kafka1, idle", for: 3s}
      - wait: 4s
      - kill: idle
    settle: false
    for: 6s
expect:
  - lost: 0
  - controller_changes: {at_most: 1}

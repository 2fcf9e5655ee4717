name: adopt
about: What takes a node's process, network and CPU away, on a cluster that others started.

cluster:
  compose: there-is-no-such-file.yaml # not read when a cluster is adopted

topics:
  adopted: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  writer: {produce: adopted, rate: 50/s, acks: all}
  reader: {consume: adopted, group: adopted-readers}
  office: {ask: admin, every: 1s, timeout: 5s, late_after: 2s}
  desk:   {ask: group, topic: adopted, timeout: 5s, late_after: 2s}

phases:
  - name: steady
    for: 3s
  - name: hurt
    do:
      - cpu: {node: kafka1, limit: 0.5}
      - cpu: {node: kafka2, limit: 0.5}
      - partition: {node: kafka3}
      - pause: {node: app, for: 1s} # a companion
      - wait: 2s
      - heal
      - disconnect: {node: kafka2, as: unplugged}
      - kill: kafka3
    settle: false
    for: 8s
    expect:
      - controller_changes: {at_least: 0}
  - name: recovery
    do:
      - connect: same as unplugged
      - start: stopped
      - pause: {node: kafka1, for: 3s}
    until: {isr: full, timeout: 90s}
  - name: end
    do:
      - kill: kafka2
      - disconnect: kafka3
      - cpu: {node: kafka1, limit: 0.5}
    settle: false
    for: 3s

expect:
  - lost: 0
  - unaccounted: 0

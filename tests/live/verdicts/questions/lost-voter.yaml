name: dynamic-quorum-disk
question: A controller of a dynamic quorum got a new disk. Is the cluster safe again once it runs?
cluster: {compose: ../../../../compose/dynamic-3.yaml}
topics:
  orders: {partitions: 3, config: {min.insync.replicas: 2}}
workloads:
  shop: {produce: orders, rate: 30/s}
phases:
  - name: steady
    for: 5s
    expect: [available: {operation: produce, at_least: 99%}]
  - name: a disk is replaced
    do: [wipe-disk: {node: minority, as: new}]
    until: {isr: full, timeout: 40s}
  - name: the active controller dies
    do: [kill: controller]
    settle: false
    for: 20s
    expect:
      - quorum: {leader: present, within: 10s}
  - name: recovery
    do: [start: stopped]
    until: {served: all, timeout: 30s}
expect:
  - survives: any-node
  - lost: 0

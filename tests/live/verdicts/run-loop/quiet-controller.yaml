# Run with --compose compose/combined-1.yaml --compose quiet-controller.compose.yaml.
name: quiet-controller
cluster: {compose: compose.yaml}
topics:
  orders: {partitions: 1, replication: 1}
workloads:
  writer: {produce: orders, rate: 10/s, acks: all, late_after: 1s}
phases:
  - name: steady
    for: 2s
    expect:
      - quorum: {leader: present}
  - {name: stop, settle: false, do: [stop: controller], for: 1s}
  - name: down
    for: 2s
    expect:
      - available: {workload: writer, at_most: 10%}

name: delay
about: What a node sends takes longer, where the kernel can do that.

cluster:
  compose: ../../../compose/combined-3.yaml

topics:
  payments: {partitions: 3, replication: 3}

workloads:
  trickle: {produce: payments, rate: 20/s, acks: all}

phases:
  - name: far away
    do:
      - delay: {node: node 1, time: 200ms, for: 5s}
    for: 8s

expect:
  - unaccounted: 0

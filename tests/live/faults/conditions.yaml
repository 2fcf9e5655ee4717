name: conditions
title: What do phases and actions wait for?
cluster: {compose: ../../../compose/combined-3.yaml}
topics:
  orders: {partitions: 2, replication: 2}
workloads:
  writer: {produce: orders, rate: 10/s, acks: all, late_after: 1s}
phases:
  - name: moved
    do:
      - move: {partition: orders/0, to: "leader of orders/0, brokers except replicas of orders/0", wait: false}
    until: {reassignments: done}
  - name: killed
    do:
      - kill: leader of orders/1
    for: 100ms
  - name: back
    do:
      - start: stopped
      - wait: {nodes: in-sync}
      - wait: {served: writer}
    for: 1s
expect: [lost: 0]

name: dedicated-listener
about: A broker loses its controller, while the other brokers have no such listener.

cluster:
  compose: ../../../compose/dedicated-1c3b.yaml

topics:
  payments: {partitions: 3, replication: 3}

workloads:
  trickle: {produce: payments, rate: 20/s, acks: all}

phases:
  - name: cut off
    do: [partition: {node: kafka1, listener: controller}]
    for: 18s  # twice the broker's session
    expect: [leaders: {topic: payments, are: elsewhere}]

expect:
  - lost: 0

name: client-packet-loss
question: A fifth of the packets between the application and Kafka is lost. Do queues fill, and is data lost?
cluster: {compose: ../../../../compose/combined-3.yaml}
topics:
  orders: {partitions: 3}
workloads:
  app:    {produce: orders, rate: 100/s, idempotent: true, config: {message.timeout.ms: 10s}}
  worker: {consume: orders, group: worker}
phases:
  - name: steady
    for: 5s
    expect: [available: {operation: produce, at_least: 99%}]
  - name: lossy link
    do: [loss: {node: brokers, from: clients, percent: 20%, for: 20s}]
    for: 22s
    expect: [latency: {operation: produce, p99: 1s}]
  - name: recovery
    until: {served: all, timeout: 20s}
expect:
  - lost: 0
  - rejected: 0
  - duplicated: 0

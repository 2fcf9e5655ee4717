name: new-address
question: A broker comes back with another IP address. How long do clients and the other brokers try the old one?
cluster: {compose: ../../../../compose/combined-3.yaml}
topics:
  events: {partitions: 3, config: {min.insync.replicas: 2}}
workloads:
  native: {produce: events, rate: 30/s}
  jvm:    {produce: events, rate: 30/s, client: java}
phases:
  - name: steady
    for: 5s
    expect: [available: {operation: produce, at_least: 99%}]
  - name: the pod is replaced
    do:
      - restart: {node: leader of events/0, new_address: true}
      - wait: {isr: full, timeout: 30s}
      - elect: preferred
    for: 42s
    expect: [outage: {operation: produce, at_most: 5s}]
expect:
  - lost: 0

name: meter
title: What if the application writes records of its own?
cluster: {compose: kafka.yaml, merge: [services.yaml], services: all}
capture: true
watch: all
delivery: at-least-once

workloads:
  users:
    ask: record
    topic: readings
    body: "{id}"
    every: 100ms
    fit_rate: true
    timeout: 30s
    drain_quiet: 12s
    arrives: [{topic: readings}, {table: archive, in: postgres}]

phases:
  - name: steady
    until: {clients: started, timeout: 90s}
  - name: Kafka hangs
    do: [pause: {node: brokers, for: 5s}, wait: 6s]
    until: {clients: served, timeout: 60s}
  - name: Kafka dies
    do: [kill: brokers, wait: 2s, heal]
    until: {nodes: in-sync, timeout: 90s}
  - name: recovery
    until: {clients: served, timeout: 61s}
  - name: replay
    do: [replay]
    until: {clients: served, timeout: 75s}
  - name: poison record
    do: [poison]
    for: 2s

expect: [recovered: all, lost: 0, duplicated: 0, idempotent: all]

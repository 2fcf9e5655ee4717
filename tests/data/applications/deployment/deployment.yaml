name: deployment
title: What do five readers do when they are deployed again?
cluster: {compose: kafka.yaml, merge: [services.yaml], services: all}
capture: true
watch: all
delivery: at-least-once
topics: {orders: {partitions: 4, replication: 1}}

workloads:
  users: {ask: record, topic: orders, body: "{id}", every: 50ms, timeout: 10s, drain_quiet: 5s, find_path: true}

phases:
  - name: steady
    until: {clients: started, timeout: 90s}
  - name: deployment
    do: [deploy: {evict: true}]
    until: {clients: served, timeout: 75s}

expect: [recovered: all, lost: 0, duplicated: 0]

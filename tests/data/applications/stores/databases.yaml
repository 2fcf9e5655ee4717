# Of the faults of `kchaos check`, only those at which it reads tables.
name: stores
title: What do readers do when their databases fail?
cluster: {compose: kafka.yaml, merge: [services.yaml], services: all}
capture: true
watch: all
delivery: at-least-once

workloads:
  users:
    ask: record
    topic: orders
    body: "{uuid}"
    every: 100ms
    timeout: 10s
    late_after: 2s
    drain_quiet: 5s
    find_path: true
    databases: [postgres, mariadb]

phases:
  - name: first records
    until: {traffic: any, timeout: 60s}
  - name: steady
    until: {clients: started, timeout: 90s}
  - name: database fails
    do:
      - fail-database: {service: [postgres, mariadb], for: 3s}
      - wait: 3s
      - heal
    until: {clients: served, timeout: 52s}
  - name: poison record
    do: [poison]
    for: 2s

expect:
  - recovered: all
  - lost: 0
  - duplicated: 0

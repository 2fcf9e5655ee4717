name: documents
title: What does a reader do when its store is away?
cluster: {compose: kafka.yaml, merge: [services.yaml], services: all}
capture: true
watch: all
delivery: at-least-once

workloads:
  users:
    ask: http
    url: http://api:8080/
    method: POST
    body: "{uuid}"
    every: 100ms
    timeout: 10s
    late_after: 2s
    drain_quiet: 5s
    find_path: true
    databases: [store]

phases:
  - name: first records
    until: {traffic: any, timeout: 60s}
  - name: steady
    until: {clients: started, timeout: 90s}
  - name: database fails
    do:
      - fail-database: {service: [store], for: 3s}
      - wait: 3s
      - heal
    until: {clients: served, timeout: 52s}

expect:
  - recovered: all
  - lost: 0
  - duplicated: 0

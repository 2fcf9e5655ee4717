name: readers
title: Do the readers get every record, though they are killed?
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
    every: 50ms
    drain_quiet: 5s
    arrives:
      - topic: orders
      - log: api
      - log: noisy
      - log: other
      - {table: inbox, in: postgres, aliases: true, by: inbox}
      - {table: "seen:*", in: redis, aliases: true, by: keys, after: 1}

phases:
  - name: first records
    until: {traffic: any, timeout: 60s}
  - name: steady
    until: {clients: started, timeout: 90s}
  - name: application killed
    do:
      - wait: 4s
      - restart-application: {evict: true}
      - wait: 7s
    until: {clients: served, timeout: 52s}

expect:
  - recovered: all
  - lost: 0
  - duplicated: 0

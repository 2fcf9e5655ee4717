name: steps
title: Do orders behind a token, and payments in Avro, arrive when Kafka and the database fail?
cluster: {compose: kafka.yaml, merge: [token.yaml, avro.yaml], services: all}
capture: true
watch: all
delivery: at-least-once

setup:
  - {run: 'psql -U postgres -c "create table invoices (id text primary key); create table entries (id text primary key)"', in: db}
  - run: echo "TOKEN=$$(curl -sSf --noproxy '*' "$$KCHAOS_URL")"
  - run: echo "REGISTRY=$$KCHAOS_ADDRESS_REGISTRY_8081"

workloads:
  buyers:
    ask: http
    url: http://api:8080/orders
    method: POST
    body: "{id}"
    headers: {Authorization: "Bearer {{TOKEN}}"}
    every: 100ms
    fit_rate: true
    timeout: 10s
    late_after: 2s
    drain_quiet: 5s
    find_path: true
    databases: [db]
  payers:
    ask: command
    command: python3 send_avro.py
    stdin: uuid
    every: 100ms
    fit_rate: true
    timeout: 10s
    late_after: 2s
    drain_quiet: 5s
    find_path: true
    databases: [db]

phases:
  - name: first records
    until: {traffic: any, timeout: 60s}
  - name: steady
    until: {clients: started, timeout: 90s}
  - name: the broker dies
    do: [kill: brokers, wait: 4s, heal]
    until: {clients: served, timeout: 90s}
  - name: refused writes
    do: [refuse-writes: {for: 2s}, wait: 2s]
    until: {clients: served, timeout: 52s}
  - name: database fails
    do: [fail-database: {service: [db], for: 3s}, wait: 3s, heal]
    until: {clients: served, timeout: 52s}

expect:
  - recovered: all
  - lost: 0
  - duplicated: 0

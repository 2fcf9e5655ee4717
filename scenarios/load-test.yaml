name: load-test
title:
  en: Load test
  ru: Нагрузочный тест
about:
  en: >-
    A producer writes a million records of 1000 bytes, as fast as three nodes accept them.
    Afterwards every record is on every broker.
  ru: >-
    Продюсер пишет миллион записей по 1000 байт с той скоростью, с какой их принимают три узла.
    После этого каждая запись есть на каждом брокере.

cluster:
  compose: ../compose/throughput-3.yaml

topics:
  test_topic: {partitions: 8, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  perf:
    produce: test_topic
    records: 1000000
    value: {size: 1000B}
    acks: 1
    phase: load test
    config: {linger.ms: 50, batch.size: 16384}
    join_batches: true   # requests as large as those of kafka-producer-perf-test

phases:
  - name: {en: idle, ru: без нагрузки}
    for: 3s

  - name: {en: load test, ru: нагрузочный тест}
    until: {written: perf, timeout: 5m}
    expect:
      - throughput: {workload: perf, at_least: 5000/s}

  - name: {en: replication, ru: репликация}
    until: {isr: full, timeout: 60s}

expect:
  - lost: 0
  - unaccounted: 0
  - duplicated: 0
  - reordered: 0
  - replicas: identical

questions:
  - ask: {en: "What are throughput and latency?", ru: "Каковы скорость записи и задержка?"}
    phase: load test
    answer: [throughput: perf]
  - ask:
      en: Are the records on all brokers, and is any missing?
      ru: Есть ли записи на всех брокерах, не пропало ли что-нибудь?
    answer: [sizes, settlement: perf, replicas]

# yaml-language-server: $schema=scenario.schema.json

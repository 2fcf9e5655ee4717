name: homework
title:
  en: "A Kafka cluster of three nodes: load test and failures"
  ru: "Кластер Kafka из трёх узлов: нагрузочный тест и отказы"
about:
  en: >-
    A course assignment in steps: a load test, then the active controller is stopped, then the next
    one, then both return.
  ru: >-
    Учебное задание по шагам: нагрузочный тест, остановка активного контроллера, затем следующего,
    и возвращение обоих узлов.
question:
  en: How fast is the cluster, and what happens to writes and data when one and then two nodes stop?
  ru: Какова скорость кластера и что происходит с записью и данными при остановке одного, а затем двух узлов?

cluster:
  compose: ../compose/throughput-3.yaml
  needs: {nodes: 3, brokers: 3, voters: 3}

topics:
  test_topic:    {partitions: 8, replication: 3, config: {min.insync.replicas: 2}}
  critical_data: {partitions: 1, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  # The assignment's script: an event every half second. Set late_after to your script's timeout.
  event-writer:   {produce: critical_data, rate: 2/s, acks: all, late_after: 2s, value: payment}
  event-reader:   {consume: critical_data, group: readers, late_after: 2s, config: {session.timeout.ms: 10s}}
  # Can one still list the topic, describe the quorum, write metadata (as creating a topic does)?
  topic-lister:   {ask: metadata, topic: critical_data, every: 500ms, late_after: 2s}
  quorum-checker: {ask: describe, every: 500ms, timeout: 4s, late_after: 2s}
  topic-creator:  {ask: admin, every: 500ms, timeout: 4s, late_after: 2s}
  # Step 4, with kafka-producer-perf-test's settings; it has the cluster to itself but for the events.
  perf-test:
    produce: test_topic
    records: 1000000
    value: {size: 1000B}
    acks: 1
    phase: "4: load test"
    config: {linger.ms: 50, batch.size: 16384}
    join_batches: true   # requests as large as those of kafka-producer-perf-test

phases:
  - name: {en: "2: all is well", ru: "2: всё в порядке"}
    for: 8s
    expect:
      - available: {workload: event-writer, at_least: 99%}
      - leaders: {topic: test_topic, are: preferred}
      - isr: {topic: test_topic, full: true}

  - name: {en: "4: load test", ru: "4: нагрузочный тест"}
    until: {written: perf-test, timeout: 20m}

  - name: {en: "4: replicas catch up", ru: "4: реплики догоняют"}
    until: {isr: full, timeout: 5m}

  - name: {en: "5a: controller stopped", ru: "5a: остановка контроллера"}
    do:
      - stop: {node: controller, as: first}
    for: 20s
    expect:
      - controller_changes: {at_least: 1}
      - quorum: {leader: present, within: 20s}
      - outage: {workload: event-writer, at_most: 15s}
      - isr: {topic: critical_data, at_least: 2}

  - name: {en: "5b: the next one stopped", ru: "5b: остановка следующего"}
    do:
      - stop: {node: controller, as: second}
    until: {quorum: absent, timeout: 60s}

  - name: {en: "5b: one node of three", ru: "5b: один узел из трёх"}
    for: 15s
    expect:
      - quorum: {leader: absent}
      - available: {workload: event-writer, at_most: 10%}
      - available: {operation: admin, at_most: 5%}
      - available: {operation: describe, at_most: 5%}   # a broker may answer once more from what it knows

  - name: {en: "5c: the first one back", ru: "5c: возвращение первого"}
    do:
      - start: same as first
    until: {quorum: present, timeout: 60s}

  # min.insync.replicas is 2, and a node that ended without a controller stays in the ISR until its
  # session expires. Until then nothing is written.
  - name: {en: "5c: it catches up", ru: "5c: он догоняет лидера"}
    do:
      - wait: {isr: 2}
    until: {served: event-writer, timeout: 90s}

  - name: {en: "5c: two nodes of three", ru: "5c: два узла из трёх"}
    settle: true
    for: 10s
    expect:
      - available: {workload: event-writer, at_least: 99%}
      - quorum: {leader: present}

  # If the reader joined its group as a new member, the group waits up to session.timeout.ms for the old one.
  - name: {en: "5d: the second one back", ru: "5d: возвращение второго"}
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: {en: "5d: all three nodes", ru: "5d: все три узла"}
    for: 8s
    expect:
      - available: {workload: event-writer, at_least: 99%}
      - available: {workload: event-reader, at_least: 99%}
      - isr: {topic: test_topic, full: true}

expect:
  - lost: {workload: event-writer, at_most: 0}
  - unaccounted: 0
  - replicas: identical

# What `kchaos report RUN --format md` answers, in this order; docs/reference/scenario.md has the answers there are.
questions:
  - id: "2"
    ask:
      en: Which node is the active controller, who leads the partitions, and are the replicas in sync?
      ru: Какой узел — активный контроллер, где лидеры партиций и синхронны ли реплики?
    phase: "2: all is well"
    answer: [controller, nodes]
  - id: "3.1"
    ask:
      en: Why so many partitions, and what would change with one?
      ru: Зачем столько партиций и что изменилось бы с одной?
    phase: "2: all is well"
    answer: [partitions: test_topic]
  - id: "3.2"
    ask:
      en: Why three replicas, and what is the ISR?
      ru: Зачем три реплики и что такое ISR?
    phase: "2: all is well"
    answer: [replication: test_topic]
  - id: "3.3"
    ask:
      en: How many nodes may fail?
      ru: Сколько узлов может отказать?
    answer: [settings]
  - id: "4.1"
    ask:
      en: How fast does the cluster take records, and what do the figures mean?
      ru: С какой скоростью кластер принимает записи и что означают эти числа?
    phases: ["4: load test", "4: replicas catch up"]
    answer: [throughput: perf-test]
  - id: "4.2"
    ask:
      en: What do the settings of the load test mean?
      ru: Что означают настройки нагрузочного теста?
    answer: [settings: perf-test]
  - id: "4.3"
    ask:
      en: Did every replica get all the records?
      ru: Дошли ли все записи до каждой реплики?
    phases: ["4: load test", "4: replicas catch up"]
    answer: [settlement: perf-test, replicas, sizes]
    yes_if: intact
  - id: "5a.1"
    ask:
      en: The active controller is stopped. Do writing and reading go on?
      ru: Активный контроллер остановлен. Продолжаются ли запись и чтение?
    phase: "5a: controller stopped"
    answer: [outage: event-writer, outage: event-reader, errors: event-writer]
    yes_if: served
  - id: "5a.2"
    ask:
      en: Who is the new controller, and what became of the leaders and the ISR?
      ru: Кто стал новым контроллером и что произошло с лидерами и ISR?
    phase: "5a: controller stopped"
    answer: [controller, leaders, isr: critical_data]
  - id: "5b.1"
    ask:
      en: Only one node of three is left. Does writing go on? If not, why, and with which error?
      ru: Остался один узел из трёх. Продолжается ли запись? Если нет, то почему и с какой ошибкой?
    phases: ["5b: the next one stopped", "5b: one node of three"]
    answer: [outage: event-writer, errors: event-writer]
    yes_if: served
  - id: "5b.2"
    ask:
      en: Is there still an active controller?
      ru: Остался ли активный контроллер?
    phases: ["5b: the next one stopped", "5b: one node of three"]
    answer: [controller, isr: critical_data]
    yes_if: quorum
  - id: "5b.3"
    ask:
      en: What does the last node log?
      ru: Что пишет в лог последний узел?
    phases: ["5b: the next one stopped", "5b: one node of three"]
    answer: [log]
  - id: "5b.4"
    ask:
      en: What still works?
      ru: Что ещё работает?
    phases: ["5b: the next one stopped", "5b: one node of three"]
    answer: [outage: event-reader, outage: topic-lister, outage: quorum-checker, outage: topic-creator]
  - id: "5c.1"
    ask:
      en: The first node is back. Does writing go on, and does the error go away?
      ru: Первый узел вернулся. Возобновилась ли запись и исчезла ли ошибка?
    phases: ["5c: the first one back", "5c: it catches up", "5c: two nodes of three"]
    answer: [outage: event-writer, errors: event-writer]
    yes_if: served
  - id: "5c.2"
    ask:
      en: Is the cluster alive again?
      ru: Ожил ли кластер?
    phases: ["5c: the first one back", "5c: it catches up", "5c: two nodes of three"]
    answer: [controller, isr: critical_data]
    yes_if: quorum
  - id: "5d.1"
    ask:
      en: The second node is back. Is all well?
      ru: Вернулся и второй узел. Всё ли в порядке?
    phases: ["5d: the second one back", "5d: all three nodes"]
    answer: [health]
    yes_if: healthy
  - id: "5d.2"
    ask:
      en: Do writing and reading go on?
      ru: Продолжаются ли запись и чтение?
    phases: ["5d: the second one back", "5d: all three nodes"]
    answer: [outage: event-writer, outage: event-reader]
    yes_if: served
  - id: "5d.3"
    ask:
      en: Is every event still there, and is the data the same on all nodes?
      ru: Сохранились ли все события и одинаковы ли данные на всех узлах?
    phases: ["5d: the second one back", "5d: all three nodes"]
    answer: [settlement: event-writer, replicas]
    yes_if: intact

# yaml-language-server: $schema=scenario.schema.json

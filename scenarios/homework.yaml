name: homework
about: >-
  A course assignment in steps: a load test, then the active controller is stopped, then the next
  one, then both return.
question: >-
  3: how many nodes may fail for whom? 4: how many records a second, how late, and are they on all brokers?
  5a: do events go on when the controller is stopped, for how long not, and who is the new one? 5b: do writes
  go on with one node of three, and what still works? 5c, 5d: when is the cluster alive again, is all well,
  and is the data the same everywhere?

cluster:
  compose: ../compose/throughput-3.yaml

topics:
  test_topic:    {partitions: 8, replication: 3, config: {min.insync.replicas: 2}}
  critical_data: {partitions: 1, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  # The assignment's script: an event every half second, also beside the load test.
  events:  {produce: critical_data, rate: 2/s, acks: all, late_after: 1s, value: payment}
  reader:  {consume: critical_data, group: reader, late_after: 1s}
  # What one looks at besides: can somebody still list the topic, describe the quorum, create a topic?
  lister:  {ask: metadata, topic: critical_data, every: 500ms, late_after: 1s}
  tools:   {ask: describe, every: 500ms, timeout: 4s, late_after: 2s}
  office:  {ask: admin, every: 500ms, timeout: 4s, late_after: 2s}
  # Step 4, with kafka-producer-perf-test's settings; it has the cluster to itself but for the events.
  perf:
    produce: test_topic
    records: 1000000
    value: {size: 1000B}
    acks: 1
    phase: "4: load test"
    config: {linger.ms: 50, batch.size: 16384}

phases:
  - name: "2: all is well"
    for: 8s
    expect:
      - available: {workload: events, at_least: 99%}
      - leaders: {topic: test_topic, are: preferred}
      - isr: {topic: test_topic, full: true}

  - name: "4: load test"
    until: {written: perf, timeout: 5m}
    expect:
      - throughput: {workload: perf, at_least: 5000/s}

  - name: "4: every replica has it"
    until: {isr: full, timeout: 60s}

  - name: "5a: controller stopped"
    do:
      - stop: {node: controller, as: first}
    for: 20s
    expect:
      - controller_changes: {at_least: 1}
      - quorum: {leader: present, within: 10s}
      - outage: {workload: events, at_most: 15s}
      - isr: {topic: critical_data, at_least: 2}

  - name: "5b: the next one stopped"
    do:
      - stop: {node: controller, as: second}
    until: {quorum: absent, timeout: 60s}

  - name: "5b: one node of three"
    for: 15s
    expect:
      - quorum: {leader: absent}
      - available: {workload: events, at_most: 10%}
      - available: {plane: admin, at_most: 5%}      # a broker may answer once more from what it knows
      - available: {plane: describe, at_most: 5%}

  - name: "5c: the first one back"
    do:
      - start: same as first
    until: {quorum: present, timeout: 60s}

  # min.insync.replicas is 2, and a node that ended without a controller stays in the ISR until its
  # session expires. Until then nothing is written.
  - name: "5c: it catches up"
    do:
      - wait: {isr: 2}
    until: {served: events, timeout: 90s}

  - name: "5c: two nodes of three"
    for: 10s
    expect:
      - available: {workload: events, at_least: 99%}
      - quorum: {leader: present}

  # If the reader joined its group as a new member, the group waits up to 45 s for the old one.
  - name: "5d: all back"
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: "5d: as before"
    for: 8s
    expect:
      - available: {workload: events, at_least: 99%}
      - available: {workload: reader, at_least: 99%}
      - isr: {topic: test_topic, full: true}

expect:
  - lost: {workload: events, at_most: 0}
  - unaccounted: 0
  - replicas: identical

# What `kchaos report RUN --format md` answers, in this order; docs/scenario.md has the answers there are.
questions:
  - id: "2"
    ask:
      en: Which node is the active controller, who leads, how many partitions are in sync, and how much is on the disks?
      ru: Какой узел — активный контроллер, кто ведёт разделы, сколько реплик синхронно и сколько данных на дисках?
    phase: "2: all is well"
    answer: [nodes, sizes]
  - id: "3"
    ask:
      en: What do the topic's settings mean, and how many nodes may fail for whom?
      ru: Что означают настройки топика и сколько узлов для кого может отказать?
    answer: [settings]
  - id: "4"
    ask:
      en: How many records and bytes a second, how late, and are the records on all brokers?
      ru: Сколько записей и байт в секунду, с какой задержкой, и есть ли записи на всех брокерах?
    phases: ["4: load test", "4: every replica has it"]
    answer: [throughput: perf, sizes, settlement: perf, replicas]
  - id: 5a
    ask:
      en: >-
        The controller is stopped. Do events go on, for how long not, who is the new controller, which partitions
        moved, and what became of the ISR?
      ru: >-
        Контроллер остановлен. Продолжаются ли события, сколько времени нет, кто новый контроллер, какие разделы
        сменили лидера и что стало с ISR?
    phase: "5a: controller stopped"
    answer: [outage: events, errors: events, controller, leaders, isr]
  - id: 5b
    ask:
      en: >-
        The next controller is stopped, one node of three is left. Do writes go on; if not, why and with which error?
        What does the last node's log say, and what still works?
      ru: >-
        Остановлен и следующий контроллер, остался один узел из трёх. Продолжается ли запись; если нет, то почему и с
        какой ошибкой? Что говорит журнал последнего узла и что ещё работает?
    phases: ["5b: the next one stopped", "5b: one node of three"]
    answer: [outage: events, errors, controller, isr, log, outage: metadata, outage: describe, outage: admin, outage: reader]
  - id: 5c
    ask:
      en: The node that was stopped first is back. Did the program go on, did the error go away, is the cluster alive?
      ru: Первый остановленный узел вернулся. Продолжила ли работу программа, ушла ли ошибка, жив ли кластер?
    phases: ["5c: the first one back", "5c: it catches up", "5c: two nodes of three"]
    answer: [recovery, outage: events, errors: events, outage: reader, controller]
  - id: 5d
    ask:
      en: The last node is back. Is all well, and is the data the same everywhere?
      ru: Вернулся последний узел. Всё ли в порядке, и одинаковы ли данные на всех узлах?
    phases: ["5d: all back", "5d: as before"]
    answer: [recovery, nodes, outage: events, outage: reader, isr, settlement: events, replicas]

# yaml-language-server: $schema=scenario.schema.json

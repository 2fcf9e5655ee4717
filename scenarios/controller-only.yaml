name: controller-only
about: >-
  The only controller of three brokers is stopped. Producers and consumers continue, but cluster
  descriptions, topic creation and the orderly shutdown of a broker wait for a controller. A broker
  that fails meanwhile stays in the ISR, and its partitions get no new leader.
question: >-
  Without any controller, what goes on and what hangs; what does a broker do that is told to stop; what
  when it is killed?

cluster:
  compose: ../compose/dedicated-1c3b.yaml    # one node that only votes, three that only serve

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  # Without a controller the brokers answer more slowly, in up to 0.6 s.
  checkout:  {produce: payments, rate: 50/s, acks: all, late_after: 1s, config: {max.in.flight: 5}}
  fire-hose: {produce: payments, rate: 50/s, acks: 1, late_after: 1s, config: {max.in.flight: 5}}
  ledger:    {consume: payments, late_after: 1s}
  tools:     {ask: describe, every: 500ms, timeout: 4s, late_after: 2s}
  office:    {ask: admin, every: 500ms, timeout: 4s, late_after: 2s}
  newcomer:  {ask: new-client, topic: payments, partition: 0, every: 800ms, timeout: 6s, late_after: 3s}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {plane: produce, at_least: 99%}
      - quorum: {leader: present}

  - name: controller stopped
    do:
      - stop: controllers
    for: 4s
    expect:
      - quorum: {leader: absent, within: 4s}

  - name: without a controller
    for: 12s                             # broker sessions last 9 s: nobody is there to end them
    expect:
      - quorum: {leader: absent}
      - available: {plane: produce, at_least: 99%}
      - available: {plane: consume, at_least: 99%}
      - available: {plane: describe, at_most: 0%}
      - available: {plane: admin, at_most: 0%}
      - isr: {topic: payments, full: true}

  - name: a broker wants to leave
    do:
      # It asks the controller first, and waits for its answer until SIGKILL ends it.
      - stop: {node: leader of payments/0, timeout: 8s, as: first}
    for: 10s

  - name: a dead broker nobody replaces
    for: 12s
    expect:
      - leaders: {topic: payments, are: present}          # so says the metadata, and it is wrong
      - available: {workload: checkout, at_most: 1%}
      - available: {plane: consume, at_most: 20%}
      - outage: {workload: newcomer, at_least: 8s}        # led to the dead broker

  - name: controller back
    do:
      - start: controllers
      - wait: {quorum: present, timeout: 30s}
    until: {served: checkout, timeout: 60s}      # the dead broker's session ends 9 s after
    expect:
      - outage: {workload: checkout, at_most: 20s}

  - name: two brokers and a controller
    for: 6s
    expect:
      - available: {workload: checkout, at_least: 99%}
      - available: {plane: describe, at_least: 60%}       # one of the three is still down

  - name: recovery
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: as before
    for: 5s
    expect:
      - available: {plane: produce, at_least: 99%}
      - available: {plane: consume, at_least: 99%}
      - available: {plane: describe, at_least: 99%}
      - leaders: {topic: payments, are: present}

expect:
  - lost: {workload: checkout, at_most: 0}
  - lost: {workload: fire-hose, at_most: 400}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json

# As `kchaos check` wrote it before it had optional phases. Such a file keeps its meaning.
name: check
title: Does the application lose or double records when Kafka fails?

cluster:
  compose: './compose.yaml'
  services: all     # also those whose images must be pulled

capture: true       # see what the clients send and are answered
watch: all          # follow the offsets of all topics and groups

workloads:
  users:
    ask: http
    url: 'http://shop:8080/'
    method: POST
    body: '{id}'
    every: 100ms
    timeout: 10s
    late_after: 2s
    drain_quiet: 12s    # ids that are missing for so long at the end are lost
    arrives:            # where each id must be found, in turn
      - topic: 'orders'
      - command: 'cat journal/worker'

phases:
  # Without a record in this time, the run ends here and is inconclusive.
  - name: first records
    until: {traffic: any, timeout: 40s}
  - name: steady
    for: 6s

  - name: orderly restart
    do:
      - restart: leader of busiest partition
      - wait: {nodes: in-sync}
    until: {clients: served, timeout: 12s}

  # The brokers store writes, and the clients never hear of it. Retries double them.
  - name: lost responses
    do:
      - lose-responses: {node: brokers, for: 2s}
      - wait: 3s
    until: {clients: served, timeout: 12s}

  # For its last 3 s no follower reaches it: what it acknowledges alone dies with it.
  - name: a leader dies
    do:
      - partition: {node: leader of busiest partition, as: leader}
      - wait: 3s
      - kill: same as leader
      - wait: 7s
      - heal
      - wait: {nodes: in-sync}
    until: {clients: served, timeout: 12s}

  - name: a coordinator dies
    do:
      - kill: coordinator of busiest group
      - wait: 9s
      - start: stopped
      - wait: {nodes: in-sync}
    until: {clients: served, timeout: 12s}

  # A client sees an error only if this lasts longer than its timeouts.
  - name: no majority
    do:
      - kill: quorum-breaking
      - wait: 15s
      - start: stopped
    until: {nodes: in-sync, timeout: 75s}

  # Longer than the session of a consumer group, 45 s.
  - name: recovery
    until: {clients: served, timeout: 52s}

  # What a consumer has committed before processing it is lost now.
  # A client that knows only this broker cannot start.
  - name: the application restarts
    do:
      - stop: 'kafka1'
      - restart-application
    until: {clients: served, timeout: 15s}
  - name: all brokers again
    do:
      - start: stopped
      - wait: {nodes: in-sync}
    until: {clients: served, timeout: 35s}

expect:
  - recovered: all    # no client stays away, and no service crashes
  - lost: 0
  - duplicated: 0     # remove it if the readers of your records skip repetitions

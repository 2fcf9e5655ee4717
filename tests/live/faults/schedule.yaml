name: schedule
cluster: {compose: ../../../compose/combined-3.yaml}
topics:
  payments: {partitions: 3, config: {min.insync.replicas: 2}}
workloads:
  checkout: {produce: payments, rate: 50/s}
phases:
  - name: frozen for a while
    do:
      - pause: {node: kafka1, for: 3s}
    for: 6s
  - name: dies each time
    do:
      - crash-loop: {node: kafka3, for: 8s, down_for: 500ms, after: 500ms}
    until: {isr: full, timeout: 60s}
  - name: again and again # not kafka2: its kill, at once after, would end the last pause
    do:
      - repeat: {every: 2s, jitter: 500ms, times: 3, do: [pause: {node: random 1 except kafka2, for: 500ms}]}
      - kill: {node: kafka2, signal: SIGSEGV, for: 1s}
    until: {isr: full, timeout: 60s}
  - name: one by one
    do:
      - rolling-restart: {node: all, timeout: 60s}
    for: 1s

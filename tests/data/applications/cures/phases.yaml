# The scenario, but for the workloads, which project.py adds.
name: cures
cluster: {compose: compose.yaml, services: all, in_place: [stored]}
capture: true
watch: all
phases:
  - {name: first records, until: {clients: served, timeout: 30s}}
  - {name: steady, for: 6s}
  - name: lost responses
    do: [lose-responses: {node: brokers, for: 2s}, wait: 4s]
    until: {clients: served, timeout: 12s}
  - name: a leader dies
    do: [partition: {node: kafka1}, wait: 2s, kill: kafka1, wait: 6s, heal, wait: {nodes: in-sync}]
    until: {clients: served, timeout: 20s}
  - name: refused writes
    do: [refuse-writes: {for: 3s}, wait: 6s]
    until: {clients: served, timeout: 12s}
  # For longer than the first start has taken: only that shows who needs kafka1.
  - name: the application restarts
    do: [stop: kafka1, wait: 6s, restart-application, wait: 20s]
    settle: false
    until: {quorum: present, timeout: 90s}
  - name: all brokers again
    do: [start: kafka1, wait: {nodes: in-sync}, wait: 5s]
    until: {clients: served, timeout: 30s}
expect: [recovered: all, lost: 0, duplicated: 0]

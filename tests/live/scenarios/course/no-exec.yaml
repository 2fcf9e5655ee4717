# A start script without `exec`: the shell ignores SIGTERM, and Docker kills the node after its default of 10 s.
x-node: &node
  command: [bash, -c, "/etc/kafka/docker/run; exit"]
  stop_grace_period: 10s
services:
  kafka1: *node
  kafka2: *node
  kafka3: *node

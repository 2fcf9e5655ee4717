name: faults-command
about: A command on this machine, and then kchaos is killed.
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  orders: {partitions: 1, replication: 1, config: {min.insync.replicas: 1}}
workloads:
  till: {produce: orders, rate: 10/s}
phases:
  - name: command
    do:
      - command: {run: "touch ${KCHAOS_TEST_MARK}", undo: "docker exec $${KCHAOS_CONTAINERS%% *} true && rm ${KCHAOS_TEST_MARK}"}
    for: 60s

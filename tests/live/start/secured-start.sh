#!/bin/bash
# Users of SCRAM are part of the cluster's metadata: the first one is written when the storage is formatted.
set -eu
if [ ! -e "$KAFKA_LOG_DIRS/meta.properties" ]; then
	printf '%s\n' "node.id=$KAFKA_NODE_ID" "process.roles=$KAFKA_PROCESS_ROLES" "log.dirs=$KAFKA_LOG_DIRS" \
		"controller.quorum.voters=$KAFKA_CONTROLLER_QUORUM_VOTERS" "controller.listener.names=CONTROLLER" \
		"listeners=CLIENTS://:9092,CONTROLLER://:9093" "inter.broker.listener.name=CLIENTS" \
		"listener.security.protocol.map=CLIENTS:PLAINTEXT,CONTROLLER:PLAINTEXT" >/tmp/format.properties
	java -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '/opt/kafka/libs/*' kafka.tools.StorageTool format \
		-t "$CLUSTER_ID" -c /tmp/format.properties \
		--add-scram 'SCRAM-SHA-512=[name=admin,password=admin-secret]'
	rm /tmp/format.properties # who adopts the cluster would take it for the node's settings
fi
exec /etc/kafka/docker/run

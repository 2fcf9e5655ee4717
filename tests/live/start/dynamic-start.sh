#!/bin/bash
# apache/kafka formats only for static quorums. The first voters of a dynamic one are written with the storage.
set -eu
config=/opt/kafka/config/server.properties
for name in ${!KAFKA_*}; do
	echo "$(tr 'A-Z_' 'a-z.' <<<"${name#KAFKA_}")=${!name}"
done >$config
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t "$CLUSTER_ID" -c $config \
	--initial-controllers "$KAFKA_INITIAL_CONTROLLERS"
exec /opt/kafka/bin/kafka-server-start.sh $config

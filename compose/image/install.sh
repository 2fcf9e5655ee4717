#!/bin/bash
# Runs once inside the image while it is built, as root: makes a system of the unpacked packages, with the
# commands, the user and the folders of apache/kafka.
set -euo pipefail

readonly home=/opt/kafka

# Script and class. The packages of the classes differ between Kafka's versions.
readonly tools=(acls:AclCommand broker-api-versions:BrokerApiVersionsCommand cluster:ClusterTool
	configs:ConfigCommand console-consumer:ConsoleConsumer console-producer:ConsoleProducer
	consumer-groups:ConsumerGroupCommand consumer-perf-test:ConsumerPerformance
	delegation-tokens:DelegationTokenCommand delete-records:DeleteRecordsCommand dump-log:DumpLogSegments
	features:FeatureCommand get-offsets:GetOffsetShell leader-election:LeaderElectionCommand
	log-dirs:LogDirsCommand metadata-quorum:MetadataQuorumCommand producer-perf-test:ProducerPerformance
	reassign-partitions:ReassignPartitionsCommand storage:StorageTool topics:TopicCommand
	transactions:TransactionsCommand verifiable-consumer:VerifiableConsumer verifiable-producer:VerifiableProducer)

# Nothing that changes or tests a network. Health checks use nc and wget, which apache/kafka has, too.
link_commands() {
	local name
	for name in awk cmp diff find grep gzip hostname kill nc ps sed tar unzip wget which xargs; do
		ln -sf "$(command -v busybox)" "/usr/bin/$name"
	done
	[ -e /bin/sh ] || ln -s dash /bin/sh
	ln -s /opt/java/openjdk/bin/* /usr/bin/
}

link_tools() {
	local tool jar classes class
	classes=$(for jar in "$home"/libs/kafka{-tools-[0-9],_}*.jar; do unzip -l "$jar"; done | awk '{ print $4 }')
	for tool in "${tools[@]}"; do
		class=$(grep -m 1 "/${tool#*:}\.class" <<<"$classes" | tr / .)
		echo "kafka-${tool%:*}.sh ${class%.class}"
	done >"$home/classes"
	for tool in "${tools[@]%:*}" server-start server-stop; do
		ln -s kafka-run-class.sh "$home/bin/kafka-$tool.sh"
	done
}

add_user() {
	printf '%s\n' root:x:0:0::/root:/bin/sh appuser:x:1000:1000::/home/appuser:/bin/bash >/etc/passwd
	printf '%s\n' root:x:0: appuser:x:1000: >/etc/group
	mkdir -p /root /home/appuser /var/lib/kafka/data /etc/kafka/secrets /mnt/shared/config
	chown -R 1000:1000 /home/appuser "$home" /mnt/shared/config
	chown -R 1000:0 /var/lib/kafka /etc/kafka
	chmod -R ug+w /var/lib/kafka /etc/kafka
}

install -d -m 1777 /tmp
echo 'hosts: files dns' >/etc/nsswitch.conf
link_commands
link_tools
/build/train.sh
cp /etc/kafka/docker/*.* "$home/config/"
add_user
rm -r /build

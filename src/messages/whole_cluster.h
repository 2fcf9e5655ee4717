/* whole_cluster.h - sentences about all topics of the cluster, and about its design. */
#ifndef MESSAGES_WHOLE_CLUSTER_H
#define MESSAGES_WHOLE_CLUSTER_H

/* clang-format off */
#define DESIGN_PHRASES(X) \
	/* partitions of all topics */ \
	X(PARTITIONS_OUT, "{0} {0:partition|partitions} {1} for up to {2} from {3} ({4})", \
	  "{0} {0:раздел|раздела|разделов} {1}, до {2}, начиная с {3} ({4})") \
	X(ARE_OFFLINE, "offline", "без лидера") \
	X(ARE_REFUSING, "refusing acks=all", "без записи с acks=all") \
	X(ARE_UNKNOWN, "in an unknown state", "в неизвестном состоянии") \
	X(NONE_STAYED_OUT, "by Kafka's metadata no partition stayed out", \
	  "по метаданным Kafka ни один раздел не остался недоступным") \
	X(FAILOVER_TOOK, "failovers took up to {0}", "переключения занимали до {0}") \
	X(LIMIT_OFFLINE, "{0} offline", "{0} без лидера") \
	X(LIMIT_REFUSING, "{0} refusing acks=all", "{0} без записи с acks=all") \
	X(EXPECT_PARTITIONS, "of all partitions at most {0} for longer than {1}", \
	  "из всех разделов не более {0} дольше {1}") \
	X(NONE_OUT_LONGER, "none for so long", "ни одного так долго") \
	X(STILL_OUT_AT_END, "the time ended with {0}", "время истекло, а оставалось: {0}") \
	/* the design */ \
	X(EXPECT_SURVIVES, "a cluster that survives the loss of any one node", \
	  "кластер переживает потерю любого узла") \
	X(SURVIVES, "no outage by design ({0} {0:voter|voters}, {1} {1:broker|brokers}, {2} {2:topic|topics} and the defaults)", \
	  "по устройству простоя нет (голосующих контроллеров: {0}, брокеров: {1}, топиков: {2}, и значения по умолчанию)") \
	X(DOES_NOT_SURVIVE, "an outage by design: {0}", "простой по устройству кластера: {0}") \
	X(ANY_NODE_CAN_FAIL, "any one node can fail", "любой один узел может отказать") \
	X(ONE_NODE_IS_OUTAGE, "the loss of one node can be an outage: {0}", \
	  "потеря одного узла может стать простоем: {0}") \
	X(FEW_VOTERS, "the quorum has {0} {0:voter|voters}, needs {1}", \
	  "голосующих контроллеров в кворуме: {0}, нужно {1}") \
	X(FEW_BROKERS, "the cluster has {0} {0:broker|brokers}, needs {1}", \
	  "брокеров в кластере: {0}, нужно {1}") \
	X(WRONG_SETTING, "{0} is {1}, needs {2} ({3})", "{0} равно {1}, нужно {2} ({3})") \
	X(OF_THE_SCENARIO, "the scenario's own {0}", "{0} в самом сценарии") \
	X(WITH_LOWER_MIN_ISR, "{0} with min.insync.replicas {1}", "{0} при min.insync.replicas {1}") \
	X(NEW_TOPICS, "new topics", "новые топики") \
	X(ONCE_CREATED, "{0} once it is created", "{0}, когда он будет создан") \
	X(EFFECT_NO_QUORUM, "while one voter is down, there is no active controller and no failover", \
	  "пока один из них не работает, нет ни активного контроллера, ни переключения") \
	X(EFFECT_FEW_BROKERS, "each replica of a partition needs a broker of its own", \
	  "каждой реплике раздела нужен свой брокер") \
	X(EFFECT_NOT_CREATABLE, "there are not so many brokers, so Kafka cannot create the topic", \
	  "столько брокеров нет, поэтому Kafka не сможет создать топик") \
	X(EFFECT_OFFLINE, "a partition with one replica is offline while its broker is down", \
	  "раздел с одной репликой недоступен, пока его брокер не работает") \
	X(EFFECT_REFUSES, "a partition refuses acks=all while one of its {0} replicas is down", \
	  "раздел не принимает запись с acks=all, пока одна из его {0} реплик не работает") \
	X(REMEDY_VOTERS, "run {0} controllers and name them all in {1}", \
	  "запустите {0} контроллера и перечислите их в {1}") \
	X(REMEDY_BROKERS, "run {0} nodes with process.roles=broker or broker,controller", \
	  "запустите {0} {0:узел|узла|узлов} с process.roles=broker или broker,controller") \
	X(REMEDY_NODES, "set {0} on all nodes", "задайте {0} на всех узлах") \
	X(REMEDY_RUNNING, "{0}; in a running cluster use {1}", "{0}; в работающем кластере используйте {1}") \
	X(REMEDY_SCENARIO, "write `{0}` for {1} in the scenario", "укажите в сценарии «{0}» для {1}") \
	X(REMEDY_REPLICAS, "create {0} with --replication-factor {1}, or add replicas with kafka-reassign-partitions.sh", \
	  "создайте {0} с --replication-factor {1} или добавьте реплики через kafka-reassign-partitions.sh") \
	X(WEAKNESS, "{0}: {1}", "{0}: {1}") \
	X(CLUSTER_TOO_SMALL, "the cluster is too small for the scenario, so no load ran and no fault was injected", \
	  "кластер слишком мал для сценария, поэтому не было ни нагрузки, ни отказов") \
	/* what was not checked */ \
	X(NOT_CHECKED, "not checked: {0}", "не проверено: {0}") \
	X(UNKNOWN_TOPICS, "the replicas of the topics (not recorded)", "реплики топиков (не записаны)") \
	X(UNKNOWN_PARTITIONS, "the state of the partitions (not recorded)", "состояние разделов (не записано)") \
	X(UNKNOWN_HIDDEN_TOPICS, "topics that the login may not describe", \
	  "топики, на описание которых у учётной записи нет прав") \
	X(UNKNOWN_MIN_ISR, "min.insync.replicas of {0} (not reported)", "min.insync.replicas у {0} (не сообщено)") \
	X(UNKNOWN_VOTERS, "the voters (not reported)", "голосующие контроллеры (не сообщены)") \
	X(UNKNOWN_DEFAULTS, "{0} (not recorded)", "{0} (не записано)") \
	X(UNCHECKED_APPLICATION, "the records of your application", "записи вашего приложения") \
	X(UNCHECKED_FOREIGN, "{0} {0:record|records} that kchaos did not write", \
	  "{0} {0:запись|записи|записей}, сделанных не kchaos") \
	X(UNCHECKED_TOPICS, "the records in {0}", "записи в {0}")
/* clang-format on */

#endif

/* whole_cluster.h - sentences about all topics of the cluster, and about its design. */
#ifndef MESSAGES_WHOLE_CLUSTER_H
#define MESSAGES_WHOLE_CLUSTER_H

/* clang-format off */
#define DESIGN_PHRASES(X) \
	/* partitions of all topics */ \
	X(PARTITIONS_OUT, "{0} {0:partition|partitions} {1} for up to {2} from {3} ({4})", \
	  "{0} {0:партиция|партиции|партиций} {1} не дольше {2}, начиная с {3} ({4})") \
	X(PARTITIONS_IN_STATE, "{0} {0:partition|partitions} {1}", \
	  "{0} {0:партиция|партиции|партиций} {1}") \
	X(PARTITIONS_OUT_DURING, "{0} {0:partition|partitions} {1} during the outage of client {2} ({3})", \
	  "{0} {0:партиция|партиции|партиций} {1} во время простоя клиента {2} ({3})") \
	X(ARE_OFFLINE, "offline", "без лидера") \
	X(ARE_REFUSING, "refusing acks=all", "без записи с acks=all") \
	X(ARE_UNKNOWN, "in an unknown state", "в неизвестном состоянии") \
	X(NONE_STAYED_OUT, "Kafka reported no partition as down for longer than a failover takes", \
	  "по метаданным Kafka ни одна партиция не осталась недоступной") \
	X(FAILOVER_TOOK, "failovers took up to {0}", "переключения занимали до {0}") \
	X(LIMIT_OFFLINE, "{0} offline", "{0} без лидера") \
	X(LIMIT_REFUSING, "{0} refusing acks=all", "{0} без записи с acks=all") \
	X(EXPECT_PARTITIONS, "of all partitions at most {0} for longer than {1}", \
	  "из всех партиций не более {0} дольше {1}") \
	X(NONE_OUT_LONGER, "none for so long", "таких партиций нет") \
	X(STILL_OUT_AT_END, "the time ended with {0}", "к концу измерения оставалось: {0}") \
	/* the design */ \
	X(EXPECT_SURVIVES, "a cluster that survives the loss of any one node", \
	  "кластер переживает потерю любого узла") \
	X(SURVIVES, "no outage by design ({0} {0:voter|voters}, {1} {1:broker|brokers}, {2} {2:topic|topics} and the defaults)", \
	  "настройки кластера не приводят к простою ({0} {0:голосующий контроллер|голосующих контроллера|голосующих контроллеров}, {1} {1:брокер|брокера|брокеров}, {2} {2:топик|топика|топиков} и значения по умолчанию)") \
	X(DOES_NOT_SURVIVE, "an outage by design: {0}", "настройки кластера приводят к простою: {0}") \
	X(ANY_NODE_CAN_FAIL, "the cluster is set up to survive the loss of any one node", \
	  "кластер выдержит отказ любого одного узла") \
	X(ONE_NODE_IS_OUTAGE, "the loss of one node can be an outage: {0}", \
	  "отказ одного узла может привести к простою: {0}") \
	X(FEW_VOTERS, "the quorum has {0} {0:voter|voters}, needs {1}", \
	  "в кворуме {0} {0:голосующий контроллер|голосующих контроллера|голосующих контроллеров}, а нужно {1}") \
	X(FEW_BROKERS, "the cluster has {0} {0:broker|brokers}, needs {1}", \
	  "в кластере {0} {0:брокер|брокера|брокеров}, а нужно {1}") \
	X(WRONG_SETTING, "{0} is {1}, needs {2} ({3})", "{0} равно {1}, а нужно {2} ({3})") \
	X(OF_THE_SCENARIO, "the scenario's own {0}", "{0} в самом сценарии") \
	X(WITH_LOWER_MIN_ISR, "{0} with min.insync.replicas {1}", "{0} при min.insync.replicas {1}") \
	X(NEW_TOPICS, "new topics", "новые топики") \
	X(ONCE_CREATED, "{0} once it is created", "{0}, когда он будет создан") \
	X(EFFECT_NO_QUORUM, "while one voter is down, there is no active controller and no failover", \
	  "пока один из них не работает, нет активного контроллера и некому выбирать новых лидеров") \
	X(EFFECT_FEW_BROKERS, "each replica of a partition needs a broker of its own", \
	  "каждой реплике партиции нужен свой брокер") \
	X(EFFECT_NOT_CREATABLE, "there are not so many brokers, so Kafka cannot create the topic", \
	  "такого числа брокеров нет, поэтому Kafka не сможет создать топик") \
	X(EFFECT_OFFLINE, "a partition with one replica is offline while its broker is down", \
	  "партиция с одной репликой недоступна, пока её брокер не работает") \
	X(EFFECT_REFUSES, "a partition refuses acks=all while one of its {0} replicas is down", \
	  "партиция не принимает запись с acks=all, пока одна из её {0} реплик не работает") \
	X(REMEDY_VOTERS, "run {0} controllers and name them all in {1}", \
	  "запустите {0} {0:контроллер|контроллера|контроллеров} и перечислите их в {1}") \
	X(REMEDY_BROKERS, "run {0} nodes with process.roles=broker or broker,controller", \
	  "запустите {0} {0:узел|узла|узлов} с process.roles=broker или broker,controller") \
	X(REMEDY_NODES, "set {0} on all nodes", "задайте {0} на всех узлах") \
	X(REMEDY_RUNNING, "{0}; in a running cluster use {1}", "{0}; в работающем кластере используйте {1}") \
	X(REMEDY_SCENARIO, "write `{0}` for {1} in the scenario", "укажите в сценарии `{0}` для {1}") \
	X(REMEDY_REPLICAS, "create {0} with --replication-factor {1}, or add replicas with kafka-reassign-partitions.sh", \
	  "создайте {0} с --replication-factor {1} или добавьте реплики через kafka-reassign-partitions.sh") \
	X(WEAKNESS, "{0}: {1}", "{0}: {1}") \
	X(CLUSTER_TOO_SMALL, "the cluster is too small for the scenario, so no load ran and no fault was injected", \
	  "кластер слишком мал для сценария, поэтому не было ни нагрузки, ни отказов") \
	X(SURVIVES_REPLACED, "the nodes are those of kchaos, not of the Compose file", "узлы созданы kchaos, а не взяты из Compose-файла") \
	/* the review of the Compose file */ \
	X(EXPECT_RISKS, "{0} risks in the Compose file", "рисков в Compose-файле: {0}") \
	X(NO_RISKS, "no risk", "рисков нет") \
	X(RISKS_FOUND, "{0} {0:risk|risks}: {1}", "{0} {0:риск|риска|рисков}: {1}") \
	X(RISKS_ACCEPTED, "accepted risks: {0}", "принятые риски: {0}") \
	X(RISKS_IN_FILE, "the Compose file has {0}; `kchaos validate` shows the lines", "в Compose-файле {0}; строки показывает `kchaos validate`") \
	X(NOT_REVIEWED, "these nodes were not started from the Compose file as it is, so nothing was reviewed", \
	  "эти узлы запущены не по Compose-файлу как он есть, поэтому он не проверялся") \
	X(LOAD_LISTENER, "the load used listener {0}", "нагрузка шла через слушатель {0}") \
	/* what was not checked */ \
	X(NOT_CHECKED, "not checked: {0}", "не проверено: {0}") \
	X(UNKNOWN_TOPICS, "the replicas of the topics (not recorded)", "реплики топиков (данные не сохранены)") \
	X(UNKNOWN_PARTITIONS, "the state of the partitions (not recorded)", "состояние партиций (данные не сохранены)") \
	X(UNKNOWN_HIDDEN_TOPICS, "topics that the credentials may not describe", \
	  "топики, на описание которых у учётной записи нет прав") \
	X(UNKNOWN_MIN_ISR, "min.insync.replicas of {0} (not reported)", "min.insync.replicas у {0} (кластер не сообщил)") \
	X(UNKNOWN_VOTERS, "the voters (not reported)", "голосующие контроллеры (кластер не сообщил)") \
	X(UNKNOWN_DEFAULTS, "{0} (not recorded)", "{0} (данные не сохранены)") \
	X(UNCHECKED_APPLICATION, "the records of your application", "записи вашего приложения") \
	X(UNCHECKED_FOREIGN, "{0} {0:record|records} that kchaos did not write", \
	  "{0} {0:запись, которую|записи, которые|записей, которые} сделал не kchaos") \
	X(UNCHECKED_TOPICS, "the records in {0}", "записи в {0}")
/* clang-format on */

#endif

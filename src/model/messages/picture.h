/* picture.h - the words in the picture of the cluster. Their room is fixed, and a unit test finds those that do not fit. */
#ifndef MESSAGES_PICTURE_H
#define MESSAGES_PICTURE_H

/* clang-format off */
#define PICTURE_PHRASES(X) \
	/* tiles */ \
	X(PICTURE_CONTROLLER, "Active controller", "Активный контроллер") \
	X(PICTURE_CONTROLLER_IN, "Controller, epoch {0}", "Контроллер, эпоха {0}") \
	X(PICTURE_VOTERS, "Voters up", "Кворум") \
	X(PICTURE_ONLINE, "Partitions online", "Партиции онлайн") \
	X(PICTURE_IN_SYNC, "Replicas in sync", "Реплики в ISR") \
	X(PICTURE_UNDER_REPLICATED, "Under-replicated", "С неполным ISR") \
	X(PICTURE_SHARE, "{0} of {1}", "{0} из {1}") \
	X(PICTURE_AT_LEAST, "≥ {0}", "≥ {0}") \
	X(PICTURE_UNKNOWN, "unknown", "неизвестно") \
	X(PICTURE_STILL_LISTED, "last known state, Kafka still lists a node that does not respond", "последние данные, в них ещё числится неотвечающий узел") \
	X(PICTURE_UNOBSERVED, "last known state, not observed at this time", "последние данные, наблюдения в это время не было") \
	X(PICTURE_SOME_TOPICS, "not all topics are counted", "учтены не все топики") \
	/* nodes */ \
	X(PICTURE_VOTER, "controller", "контроллер") \
	X(PICTURE_ACTIVE, "active", "активный") \
	X(PICTURE_HIT, "under fault", "под отказом") \
	X(PICTURE_SILENT, "not responding", "не отвечает") \
	X(PICTURE_PAUSED, "paused", "на паузе") \
	X(PICTURE_KILLED, "killed", "убит") \
	X(PICTURE_PARTITIONS, "Partitions", "Партиции") \
	X(PICTURE_TOPICS, "{0} {0:topic|topics}", "{0} {0:топик|топика|топиков}") \
	X(PICTURE_MORE_TOPICS, "{0} more {0:topic|topics}", "ещё {0} {0:топик|топика|топиков}") \
	X(PICTURE_LEADS, "leads {0}", "лидер: {0}") \
	X(PICTURE_ISR, "ISR {0}/{1}", "ISR {0}/{1}") \
	/* clients */ \
	X(PICTURE_WRITING, "Writing: {0}", "Запись: {0}") \
	X(PICTURE_READING, "Reading: {0}", "Чтение: {0}") \
	X(PICTURE_PROGRAM, "Program: {0}", "Программа: {0}") \
	X(PICTURE_BY_THE_END, "By the end: {0}", "В итоге: {0}") \
	X(PICTURE_WHOLE_CLUSTER, "Whole cluster", "Весь кластер") \
	X(PICTURE_OUR_CLIENTS, "kchaos' clients", "клиенты kchaos") \
	X(PICTURE_MORE, "worst of {0} more", "худшее из ещё {0}") \
	X(PICTURE_FLAT_OUT, "load test", "нагрузочный тест") \
	/* the legend */ \
	X(PICTURE_KEY_LEADER, "leader", "лидер") \
	X(PICTURE_KEY_IN_SYNC, "in sync", "в ISR") \
	X(PICTURE_KEY_LISTED_LEADER, "still listed as leader", "числится лидером") \
	X(PICTURE_KEY_LISTED_IN_SYNC, "still listed in sync", "числится в ISR") \
	X(PICTURE_KEY_BEHIND, "behind", "отстаёт") \
	X(PICTURE_KEY_OFFLINE, "offline", "офлайн") \
	X(PICTURE_KEY_CHANGED, "changed", "изменилось") \
	/* the summary */ \
	X(PICTURE_SAYS_TROUBLED, "{0}, {1} of them under a fault or not responding", "{0}, из них под сбоем или без ответа: {1}") \
	X(PICTURE_SAYS_NODES, "{0} nodes up", "работает узлов: {0}") \
	X(PICTURE_SAYS_CONTROLLER, "active controller: {0}", "активный контроллер: {0}") \
	X(PICTURE_SAYS_IN_SYNC, "{0} replicas in sync", "реплик в ISR: {0}") \
	X(PICTURE_SAYS_OFFLINE, "{0} {0:partition|partitions} offline", "партиций без лидера: {0}") \
	X(PICTURE_SAYS_STALE, "(last known state)", "(последние данные)")
/* clang-format on */

#endif

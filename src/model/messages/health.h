/* health.h - sentences about the health of an external cluster. */
#ifndef MESSAGES_HEALTH_H
#define MESSAGES_HEALTH_H

/* clang-format off */
#define HEALTH_PHRASES(X) \
	X(HEALTH_BOOTSTRAP, "no new client could connect to the bootstrap address", \
	  "новые клиенты не могли подключиться к начальному адресу") \
	X(HEALTH_BROKER, "no new client could connect to {0} at {1}", \
	  "новые клиенты не могли подключиться к {0} по адресу {1}") \
	X(HEALTH_QUORUM, "no active controller", \
	  "нет активного контроллера") \
	X(HEALTH_OFFLINE, "{0} {0:partition|partitions} of {1} offline", \
	  "{0} {0:партиция|партиции|партиций} без лидера ({1})") \
	X(HEALTH_UNWRITABLE, "{0} {0:partition|partitions} of {1} took no writes with acks=all", \
	  "{0} {0:партиция|партиции|партиций} без записи с acks=all ({1})") \
	X(HEALTH_COMMITS, "no offset could be committed", \
	  "не удавалось закоммитить смещение") \
	X(HEALTH_LAGGING, "replicas on {0} out of sync", \
	  "реплики на {0} не синхронны") \
	X(HEALTH_VOTER, "{0} out of the quorum", \
	  "{0} вне кворума") \
	X(HEALTH_MISSING, "{0} down, and hidden topics may have replicas there", \
	  "не работает {0}, где могут быть реплики скрытых топиков") \
	X(HEALTH_NO_METADATA, "no broker listed the partitions", \
	  "ни один брокер не сообщал о партициях") \
	X(HEALTH_DOWN, "{0} down", \
	  "не работает {0}") \
	X(HEALTH_ONE_SERVER, "the bootstrap address, which is one broker", \
	  "начальный адрес, в котором один брокер") \
	X(HEALTH_WAS_DELETED, "{1:topic|topics} {0} disappeared; if that is intended, use `--ignore`", \
	  "{1:исчез топик|исчезли топики|исчезли топики} {0}; если так задумано, укажите `--ignore`") \
	X(LANE_WHOLE_CLUSTER, "whole cluster", \
	  "весь кластер") \
	X(HEALTH_FOR, "{0} for {1}", \
	  "{0} в течение {1}") \
	X(HEALTH_TO_END, "{0} for {1}, until the end", \
	  "{0} в течение {1}, до самого конца") \
	X(HEALTH_FROM, "{0} (from {1}, {2})", \
	  "{0} (с отметки {1}, {2})") \
	X(HEALTH_AT_START, "at the start: {0}", \
	  "в начале: {0}") \
	X(HEALTH_FRAGILE, "cannot survive a restart: {0}", \
	  "не выдержат перезапуска: {0}") \
	X(HEALTH_THE_QUORUM, "the quorum", \
	  "кворум") \
	X(HEALTH_EXPECTED, "nothing in the cluster is unavailable for more than {0}, and it ends as healthy as it began", \
	  "ничто в кластере не недоступно дольше {0}, и в конце его состояние не хуже, чем в начале") \
	X(HEALTH_FINE, "no outage, and as healthy as at the start", \
	  "простоев нет, состояние не хуже, чем в начале") \
	X(HEALTH_NOT_RECOVERED, "the cluster has not recovered: {0}", \
	  "кластер не восстановился: {0}") \
	X(HEALTH_NOT_YET, "the run ended with {0}", \
	  "состояние в конце прогона: {0}") \
	X(HEALTH_NO_CHANGE, "nothing was seen to change: if the maintenance begins later, add `--restarts N`; if it changes only what kchaos cannot see, add `--for TIME`", \
	  "изменений не замечено: если обслуживание начинается позже, добавьте `--restarts N`; если его результат не виден kchaos, добавьте `--for TIME`") \
	X(HEALTH_NO_RESTART, "no broker restarted", \
	  "ни один брокер не перезапускался") \
	X(HEALTH_RESTARTED, "{0} of {1} {1:broker|brokers} restarted", \
	  "перезапущено брокеров: {0} из {1}") \
	X(HEALTH_JOINED, "{0} joined", \
	  "добавилось: {0}") \
	X(HEALTH_REMOVED, "{0} left without replicas", \
	  "ушло без реплик: {0}") \
	X(HEALTH_OLD_BOOTSTRAP, "the bootstrap address names only brokers that have left", \
	  "в начальном адресе только ушедшие брокеры") \
	X(HEALTH_CANARY_OUT, "the run's own topic lacked replicas", \
	  "у топика самого прогона не хватало реплик") \
	X(HEALTH_COVERED, "leaders and replicas of all visible partitions, commits, and new connections", \
	  "лидеры и реплики всех видимых партиций, коммиты и новые подключения") \
	X(HEALTH_OTHER_RECORDS, "the records in other topics than the run's own", \
	  "записи в топиках, кроме топиков прогона") \
	X(HEALTH_OWN_RECORDS, "the run's own records", \
	  "записи самого прогона") \
	X(HEALTH_IGNORED, "{0} (ignored)", \
	  "{0} (исключено)") \
	X(HEALTH_GONE, "{0} (deleted or hidden during the run)", \
	  "{0} (удалено или скрыто во время прогона)") \
	X(HEALTH_CONTROLLERS, "the controllers or ZooKeeper (not reported)", \
	  "контроллеры или ZooKeeper (кластер не сообщил)") \
	X(HEALTH_SHORT_OUTAGES, "outages of other topics under {0}", \
	  "простои других топиков короче {0}") \
	X(HEALTH_BROKEN_BEFORE, "what failed from start to end ({0})", \
	  "то, что не работало с начала до конца ({0})") \
	X(INCLUDE_ACLS, "allow Describe and DescribeConfigs on the cluster and all topics", \
	  "разрешите Describe и DescribeConfigs для кластера и всех топиков") \
	X(FIX_HEALTH_BOOTSTRAP, "check the load balancer, name and certificate of that address; if it names single brokers, list several", \
	  "проверьте балансировщик, имя и сертификат этого адреса; если в нём отдельные брокеры, укажите несколько") \
	X(FIX_HEALTH_BROKER, "check that {0} runs, and its `advertised.listeners` and certificate", \
	  "проверьте, работает ли {0}, а также `advertised.listeners` и сертификат") \
	X(FIX_HEALTH_QUORUM, "keep a majority of the controllers running", \
	  "следите, чтобы работало большинство контроллеров") \
	X(FIX_HEALTH_FRAGILE, "give {0} more replicas than `min.insync.replicas`; `kchaos what-if` writes the plan", \
	  "сделайте у {0} реплик больше, чем `min.insync.replicas`; план составит `kchaos what-if`") \
	X(FIX_HEALTH_OVERLAP, "{0} went down before {1} was back in sync: run `kchaos what-if --stop NODE --wait 10m` before each stop", \
	  "{0} остановлен раньше, чем синхронизировался {1}: перед каждой остановкой вызывайте `kchaos what-if --stop NODE --wait 10m`") \
	X(FIX_HEALTH_PARTITIONS, "run `kchaos what-if --stop NODE --wait 10m` before each stop; it names what these topics lack", \
	  "перед каждой остановкой вызывайте `kchaos what-if --stop NODE --wait 10m`: он назовёт, чего не хватает этим топикам") \
	X(FIX_HEALTH_COMMITS, "look for that error in the brokers' logs; if it denies access, check the ACLs of groups", \
	  "поищите эту ошибку в логах брокеров; если это отказ в доступе, проверьте права на группы") \
	X(FIX_HEALTH_RECOVERY, "start {0} or look at its log; if it only needs more time, raise `--wait`", \
	  "запустите {0} или посмотрите лог; если нужно только больше времени, увеличьте `--wait`")
/* clang-format on */

#endif

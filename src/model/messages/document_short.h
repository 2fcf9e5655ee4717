/* document_short.h - sentences of the short document: set-up, plain answers, their evidence, conclusions. */
#ifndef MESSAGES_DOCUMENT_SHORT_H
#define MESSAGES_DOCUMENT_SHORT_H

/* A value that only chooses the form of a word is the number of names, 1 or 2. */
/* clang-format off */
#define SHORT_PHRASES(X) \
	/* set-up; it explains the terms that answers use */ \
	X(S_IMAGE, ", image {0}", ", образ {0}") \
	X(S_COMBINED, "Each is a *broker*, which stores records, and a voter of the *quorum*, which elects by majority the *active controller*, the node that manages the cluster.", \
	  "Каждый узел — *брокер*, то есть хранит записи, и участник *кворума*, который большинством голосов выбирает *активный контроллер* — узел, управляющий кластером.") \
	X(S_DEDICATED, "*Brokers* store the records: {0}. The voters of the *quorum* elect by majority the *active controller*, the node that manages the cluster: {1}.", \
	  "*Брокеры* ({0}) хранят записи. Участники *кворума* ({1}) большинством голосов выбирают *активный контроллер* — узел, управляющий кластером.") \
	X(S_TOPICS, "**Topics:** {0}.", "**Топики:** {0}.") \
	X(S_TOPIC_FIRST, "{0} has {1} *{1:partition|partitions}* (parts that are stored separately) with {2} *{2:replica|replicas}* (copies) each", \
	  "в {0} {1=одна} *{1:партиция|партиции|партиций}* (части, которые хранятся отдельно), у каждой {2=одна} *{2:реплика|реплики|реплик}* (копии)") \
	X(S_TOPIC, "{0} has {1} {1:partition|partitions} with {2} {2:replica|replicas}", "в {0} {1=одна} {1:партиция|партиции|партиций} и {2=одна} {2:реплика|реплики|реплик}") \
	X(S_TERMS, "One replica is the *leader* and serves the clients; those that keep up with it are the *ISR* (in-sync replicas).", \
	  "Одна из реплик — *лидер*, с ней работают клиенты; реплики, которые не отстают от лидера, образуют *ISR* (список синхронных реплик).") \
	X(S_CLIENTS, "**Clients:** *producers* write, *consumers* read. A record or request is *late* if it takes longer than the limit below; while none succeeds in time, the client has an *outage*.", \
	  "**Клиенты:** *продюсеры* пишут, *консьюмеры* читают. Запись или запрос обслужены *вовремя*, если уложились в срок из таблицы; пока этого не происходит, у клиента *простой*.") \
	X(S_ACKS_ALL, "A write with `acks=all` waits for the whole ISR, which must have at least `min.insync.replicas` members.", \
	  "Запись с `acks=all` ждёт все реплики из ISR, и их должно быть не меньше `min.insync.replicas`.") \
	X(S_ACKS_ONE, "With `acks=1` only the leader acknowledges.", "При `acks=1` запись подтверждает один лидер.") \
	X(S_ACKS_NONE, "With `acks=0` nothing is acknowledged.", "При `acks=0` подтверждений нет.") \
	X(T_CLIENT, "client", "клиент") \
	X(T_DOES, "what it does", "что делает") \
	X(T_LIMIT, "limit", "срок") \
	X(DOES_WRITE, "writes {0} {0:record|records} a second to {1} with {2}", "пишет в {1} {0} {0:запись|записи|записей} в секунду с {2}") \
	X(DOES_LOAD, "writes {0} {0:record|records} of {1} to {2} as fast as possible, with {3}", "пишет в {2} {0} {0:запись|записи|записей} по {1} на максимальной скорости, с {3}") \
	X(DOES_COPY, "copies the records of {0} to {1}", "копирует записи из {0} в {1}") \
	X(DOES_IN_TRANSACTIONS, "{0}, in transactions", "{0}, транзакциями") \
	X(DOES_READ, "reads {0}", "читает {0}") \
	X(DOES_READ_ALONE, "reads {0} as the only member of a consumer *group*", "читает {0} как единственный участник *группы* консьюмеров") \
	X(DOES_READ_IN_GROUP, "reads {0} in a *group* of {1}, whose members share the partitions", \
	  "читает {0} в *группе* из {1=одного} {1:консьюмера|консьюмеров|консьюмеров} (её участники делят партиции)") \
	X(DOES_METADATA, "asks each broker for the leaders of the partitions", "запрашивает у каждого брокера лидеров партиций") \
	X(DOES_DESCRIBE, "asks each broker for the status of the quorum", "запрашивает у каждого брокера состояние кворума") \
	X(DOES_ADMIN, "changes the metadata of its own topic", "изменяет метаданные своего топика") \
	X(DOES_NEW_CLIENT, "connects anew and reads a record", "подключается заново и читает запись") \
	X(DOES_GROUP, "joins a consumer group and stores its read position", "вступает в группу консьюмеров и сохраняет позицию чтения") \
	X(DOES_HTTP, "sends HTTP requests to the application", "отправляет приложению HTTP-запросы") \
	X(DOES_RECORD, "writes a record for the application", "пишет запись для приложения") \
	X(DOES_COMMAND, "runs a command", "выполняет команду") \
	/* the phases */ \
	X(S_TIMES, "All times are seconds since the first phase began.", "Время везде указано в секундах от начала первой фазы.") \
	X(T_BEGIN, "start", "начало") \
	X(T_DONE, "what was done", "что сделано") \
	X(T_CLIENTS, "clients", "клиенты") \
	X(S_LOAD_BEGAN, "{0} started", "запуск {0}") \
	X(S_ALL_SERVED, "all available", "все работают") \
	X(S_STATES, "Clients: {0}.", "Клиенты: {0}.") \
	/* questions */ \
	X(Q_RECORDS, "Was anything lost, duplicated or reordered?", "Есть ли потерянные записи и дубликаты, нарушен ли порядок?") \
	X(Q_DETAILS, "**Details**", "**Подробности**") \
	X(ANSWER_YES, "**Yes.**", "**Да.**") \
	X(ANSWER_NO, "**No.**", "**Нет.**") \
	X(ANSWER_AFTER_PAUSE, "**Yes, after a pause.**", "**Да, после перерыва.**") \
	X(ANSWER_AFTER_TIME, "**Yes, after a pause of {0}.**", "**Да, после перерыва в {0}.**") \
	X(ANSWER_PARTLY, "**Only in part.**", "**Только частично.**") \
	X(ANSWER_ONLY_REORDERED, "**No loss among the records of {0}, but some are out of order.**", "**Среди записей {0} потерь нет, но нарушен порядок.**") \
	X(ANSWER_ONLY_DUPLICATED, "**No loss among the records of {0}, but duplicates.**", "**Среди записей {0} потерь нет, но есть дубликаты.**") \
	X(ANSWER_YES_FOR, "**Yes, for {0}.**", "**Да, для {0}.**") \
	X(ANSWER_NOT_AMONG, "**No, not among the records of {0}.**", "**Нет, если говорить о записях {0}.**") \
	X(ANSWER_NOT_KNOWN, "**Not known.**", "**Неизвестно.**") \
	/* clients */ \
	X(WHO_PRODUCERS, "{1:The producer|The producers} {0}", "{1:Продюсер|Продюсеры|Продюсеры} {0}") \
	X(WHO_CONSUMERS, "{1:The consumer|The consumers} {0}", "{1:Консьюмер|Консьюмеры|Консьюмеры} {0}") \
	X(WHO_CLIENTS, "{1:The client|The clients} {0}", "{1:Клиент|Клиенты|Клиенты} {0}") \
	X(R_SERVED, "{0} {1:was|were} available without interruption.", "{0} {1:работал|работали|работали} без перерыва.") \
	X(R_NOT_ALL_IN_TIME, "{0} had no outage, but {1:was|were} sometimes late or unsuccessful.", "{0} {1:работал|работали|работали} без простоя, но не всё было обслужено вовремя.") \
	X(R_SOME_BROKERS, "{0} {1:was|were} still answered, though not by every broker.", "{0} по-прежнему {1:получал|получали|получали} ответы, хотя и не от всех брокеров.") \
	X(R_NOTHING_TO_READ, "{0} {1:was|were} without records from {2} to {3}: {4}.", "{0} ничего не {1:получал|получали|получали} (от {2} до {3}): {4}.") \
	X(R_NONE_ACKED, "no new one was acknowledged", "не было новых подтверждённых записей") \
	X(R_START_UNSEEN, "{0}; the start is uncertain, as there was nothing new to read", \
	  "{0}; начало известно неточно, так как новых записей не было") \
	X(R_UNRECORDED, "{0} {1:was|were} not measured, because the run was killed.", "{0} не {1:измерялся|измерялись|измерялись}, потому что прогон был убит.") \
	X(R_IDLE, "{0} {1:was|were} idle, so nothing was measured.", "{0} ничего не {1:делал|делали|делали}, поэтому измерений нет.") \
	X(R_NO_WRITES, "{0} {1:was|were} unable to write", "{0} не {1:мог|могли|могли} писать") \
	X(R_SOME_WRITES, "{0} {1:was|were} unable to write to some partitions", "{0} не {1:мог|могли|могли} писать в часть партиций") \
	X(R_NO_READS, "{0} {1:was|were} unable to read", "{0} не {1:мог|могли|могли} читать") \
	X(R_SOME_READS, "{0} {1:was|were} unable to read some partitions", "{0} не {1:мог|могли|могли} читать часть партиций") \
	X(R_NO_ANSWERS, "{0} {1:was|were} unavailable", "{0} не {1:работал|работали|работали}") \
	X(R_NOT_IN_TIME, "{0} {1:was|were} not answered in time", "{0} не {1:получал|получали|получали} ответов вовремя") \
	X(R_OUT, "{0} for {1}, from {2} to {3}: {4}.", "{0}: {4}; простой длился {1} (от {2} до {3}).") \
	X(R_OUT_OPEN, "{0} from {1} to the end of the run: {2}.", "{0} от отметки {1} и до конца прогона: {2}.") \
	X(R_UP_TO, "up to {0}", "до {0}") \
	X(R_RESUMED, "{0} {1:was|were} available again {1:at|by} {2}, after an outage of {3} in which {4}.", \
	  "{0} снова {1:заработал на|заработали к|заработали к} отметке {2}; простой длился {3}, в это время {4}.") \
	X(R_FIRST_THEN, "at first {0}; then {1}", "сначала {0}; затем {1}") \
	X(R_BELOW_MIN_ISR, "the ISR had only {0} {0:replica|replicas}, while `min.insync.replicas` is {1}", \
	  "в ISR {0:оставалась|оставалось|оставалось} только {0=одна} {0:реплика|реплики|реплик} при `min.insync.replicas={1}`") \
	X(R_NO_CONTROLLER, "there was no active controller", "не было активного контроллера") \
	X(R_REBALANCE, "the consumer group was reassigning its partitions (a rebalance)", "группа консьюмеров заново распределяла партиции (ребалансировка)") \
	X(R_NO_COORDINATOR, "no broker acted as the coordinator, which manages a consumer group or transactions", \
	  "не было координатора — брокера, который управляет группой консьюмеров или транзакциями") \
	X(R_CLIENT_SLOW, "the cluster was ready, but the client had yet to notice it and retry", \
	  "кластер уже был готов, но клиент ещё не заметил этого и не повторил запрос") \
	X(T_FAILED, "failed or unanswered", "ошибка или нет ответа") \
	X(T_LONGEST_WHOLE, "longest outage, in full", "самый долгий простой, целиком") \
	X(R_OF, "{0} of {1}", "{0} из {1}") \
	X(R_ERROR, "{0} got {1} {2} {2:time|times}: {3}.", "{0} {2} {2:раз|раза|раз} получил ошибку {1}: {3}.") \
	X(R_NO_ERRORS, "{0} got no error.", "Ошибок у {0} не было.") \
	X(R_REFUSED, "By {0:its log|their logs}, {1} refused writes {2} {2:time|times} in these phases with {3}: the ISR was too small.", \
	  "Судя по {0:логу|логам|логам}, {1} за эти фазы {2} {2:раз|раза|раз} {0:отклонил|отклонили|отклонили} запись с ошибкой {3}: в ISR было слишком мало реплик.") \
	X(R_REFUSED_LAST, "The last {0} (ISR too small) is in the log of {1} at {2}; a record that is refused, but accepted on a retry within its limit, counts as in time.", \
	  "Последняя ошибка {0} (мало реплик в ISR) появилась в логе {1} на отметке {2}; запись, принятая после отказа, но в пределах срока, не считается опоздавшей.") \
	X(T_ERROR, "error", "ошибка") \
	X(T_TIMES, "times", "сколько раз") \
	X(R_THROUGHPUT, "{0} wrote {1} {1:record|records} in {2}, on average {3} a second ({4} MiB/s).", \
	  "{0} отправил {1} {1:запись|записи|записей} за {2}, в среднем {3} в секунду ({4} МиБ/с).") \
	X(R_LATENCY, "Half of the records were acknowledged within {0} (the median, p50) and 99 % within {1} (p99).", \
	  "Половина записей подтверждена в пределах {0} (медиана, p50), 99 % — в пределах {1} (p99).") \
	X(R_QUEUE_FULL, "This is not the time of a single write: it includes waiting in the client's own queue, which was full {0} % of the time, because the cluster took records more slowly than they were offered.", \
	  "Это не время одной записи: сюда входит ожидание в очереди самого клиента, а она была заполнена {0} % времени, потому что кластер принимал записи медленнее, чем они поступали.") \
	X(T_PER_SECOND, "records/s", "записей/с") \
	X(T_BEST_SECOND, "in the best second", "в лучшую секунду") \
	X(T_MIB_PER_SECOND, "MiB/s", "МиБ/с") \
	X(T_MEAN_LATENCY, "average latency", "средняя задержка") \
	X(T_P95, "p95", "p95") \
	/* the cluster */ \
	X(R_EPOCH_FIRST, "{0} (epoch {1}; each election begins a new one)", "{0} (эпоха {1}; с каждыми выборами начинается новая)") \
	X(R_TOOK_OVER, "At {1}, {0} took over from {2} as the active controller.", "На отметке {1} активным контроллером вместо {2} стал {0}.") \
	X(R_ELECTED, "At {1}, {0} became the active controller, after {2} without one.", \
	  "На отметке {1} активным контроллером стал {0}; до этого контроллера не было {2}.") \
	X(R_NONE_ACTIVE, "There was no active controller from {0} to {1}{2}.", "Активного контроллера не было от {0} до {1}{2}.") \
	X(R_NONE_TO_THE_END, "There was no active controller from {0} to the end of the run{1}.", \
	  "Активного контроллера не было от отметки {0} и до конца прогона{1}.") \
	X(R_FEW_VOTERS, ": an election needs {2} of {1} {1:voter|voters}, and {0} {0:was|were} running", \
	  ": для выборов {2:нужен|нужны|нужны} {2=один} {2:участник|участника|участников} кворума из {1=одного}, а {0:работал|работали|работало} {0=один}") \
	X(R_CONTROLLERS, "The controller was elected {0=one} times; the last one was {1}.", \
	  "Контроллер выбирался {0=один} {0:раз|раза|раз}; последним был {1}.") \
	X(T_FROM, "from", "от") \
	X(T_TO, "to", "до") \
	X(R_QUORUM_STATUS, "The quorum at {0}, as in `kafka-metadata-quorum.sh describe --status`:", \
	  "Кворум на отметке {0}, в формате `kafka-metadata-quorum.sh describe --status`:") \
	X(R_TOPIC_STATUS, "The topic at {0}, as in `kafka-topics.sh --describe`:", "Топик на отметке {0}, в формате `kafka-topics.sh --describe`:") \
	X(R_LEADERS_MOVED, "The leader changed in {0} of the scenario's {1} {1:partition|partitions}.", "Лидер сменился у {0=одной} из {1=одной} {1:партиции|партиций|партиций} сценария.") \
	X(R_LEADERS_STAYED, "No partition got another leader.", "Ни у одной партиции лидер не сменился.") \
	X(T_TOPIC, "topic", "топик") \
	X(T_PARTITIONS, "partitions", "партиции") \
	X(T_OLD_LEADER, "old leader", "прежний лидер") \
	X(T_NEW_LEADER, "new leader", "новый лидер") \
	X(R_ISR_SAME, "{2:The|The smallest} ISR had {0} {0:replica|replicas} throughout", \
	  "{2:В|В наименьшем|В наименьшем} ISR всё время {0:была|были|было} {0=одна} {0:реплика|реплики|реплик}") \
	X(R_ISR_SAME_AGAIN, "{2:The|The smallest} ISR had {0} {0:replica|replicas} at the start and in the end", \
	  "{2:В|В наименьшем|В наименьшем} ISR в начале и в конце {0:была|были|было} {0=одна} {0:реплика|реплики|реплик}") \
	X(R_ISR_DIPPED, "{2:The|The smallest} ISR fell to {0} {0:replica|replicas} and had {1} in the end", \
	  "{2:ISR|Наименьший ISR|Наименьший ISR} сокращался до {0=одной} {0:реплики|реплик|реплик}, а в конце в нём {1:была|было|было} {1=одна}") \
	X(R_ISR_SHRANK, "{2:The|The smallest} ISR shrank from {0} to {1} {1:replica|replicas}", \
	  "{2:ISR|Наименьший ISR|Наименьший ISR} сократился с {0=одной} до {1=одной} {1:реплики|реплик|реплик}") \
	X(R_ISR_GREW, "{2:The|The smallest} ISR grew from {0} to {1} {1:replica|replicas}", \
	  "{2:ISR|Наименьший ISR|Наименьший ISR} вырос с {0=одной} до {1=одной} {1:реплики|реплик|реплик}") \
	X(R_ISR_MISSING, " (out of sync: {0})", " (вне ISR: {0})") \
	X(R_ISR_FROZEN, "; without an active controller it cannot change, even if a member is down", \
	  "; без активного контроллера он не меняется, даже если входящая в него реплика не работает") \
	X(R_ISR_STALE, "; this is the last known state, as no broker answered", "; это последние известные данные, брокеры не отвечали") \
	X(R_LEADS, "The brokers led {0} partitions.", "Лидерство в партициях распределено так: {0}.") \
	X(R_BROKER_LEADS, "{1} ({0})", "{0} — {1}") \
	X(R_ALL_IN_SYNC, "All {0} {0:replica|replicas} in the cluster {0:was|were} in sync.", "Все реплики кластера ({0}) синхронны.") \
	X(R_SOME_IN_SYNC, "{0} of {1} replicas were in sync.", "Синхронных реплик: {0} из {1}.") \
	X(R_NODES, "The nodes at {0}:", "Узлы на отметке {0}:") \
	X(R_NODES_INTERNAL, "The nodes at {0}; the counts include Kafka's own {1}:", "Узлы на отметке {0}, с учётом служебного топика {1}:") \
	X(T_STATE, "state", "состояние") \
	X(T_IN_QUORUM, "in the quorum", "в кворуме") \
	X(T_LEADS, "leader of partitions", "лидер партиций") \
	X(T_IN_SYNC, "replicas in sync", "синхронных реплик") \
	X(T_DISK, "on disk", "на диске") \
	X(R_VOTER, "voter", "участник") \
	X(R_LOG_LINE, "{0} {1} (at {2}):", "{0} {1} (на отметке {2}):") \
	X(R_LOG_ABOVE, "{0} {1}, as quoted above.", \
	  "{0} {1} (строка приведена выше).") \
	X(R_LOG_LINES, "{0} {1} ({3} such lines in these phases, the first at {2}):", \
	  "{0} {1} (за эти фазы {3} {3:такая строка|такие строки|таких строк}, первая на отметке {2}):") \
	X(R_HEALTHY, "At {0} all nodes were up, {1} was the active controller, all replicas were in sync, and no outage was going on.", \
	  "На отметке {0} все узлы работали, активным контроллером был {1}, все реплики были синхронны, и ни один клиент не простаивал.") \
	X(R_UNHEALTHY, "At {0} {1}.", "На отметке {0} {1}.") \
	X(R_NODES_NOT_UP, "{0} {1:was|were} not fully up", "{0} не {1:работал|работали|работали} в полной мере") \
	X(R_OUT_OF_SYNC, "{0} of {1} replicas {0:was|were} out of sync", "несинхронных реплик было {0} из {1}") \
	X(R_STILL_OUT, "{0} {1:was|were} unavailable", "{0} не {1:работал|работали|работали}") \
	X(R_UNEVEN, "The leadership is uneven: {0} led {1} of {2} partitions, and {3} {3:was|were} not led by the preferred replica, the first in the list. Kafka moves leaders back only periodically (`leader.imbalance.check.interval.seconds`, 300 by default).", \
	  "Лидерство распределено неравномерно: {0} — лидер {1} из {2} партиций, и у {3} из них лидером стала не предпочтительная реплика (первая в списке). Kafka возвращает лидеров на место лишь периодически (`leader.imbalance.check.interval.seconds`, по умолчанию раз в 300 с).") \
	/* what the settings mean */ \
	X(R_PARTITIONS, "The {1} partitions of {0} are written and read in parallel: up to {1} consumers of a group can share them{2}.", \
	  "В {0} {1=одна} {1:партиция|партиции|партиций}, их можно писать и читать параллельно: работу могут поделить до {1=одного} {1:консьюмера|консьюмеров|консьюмеров} одной группы{2}.") \
	X(R_LED_BY, ", and {0} brokers share the load as their leaders", ", а нагрузку делят {0=один} {0:брокер|брокера|брокеров} с лидерами партиций") \
	X(R_IF_ONE_PARTITION, "With one partition, one leader would take all writes and only one consumer of a group could read. The price is that records keep their order only within a partition.", \
	  "С одной партицией всю запись принимал бы один лидер, а читать мог бы только один консьюмер группы. Цена параллельности: порядок записей сохраняется только внутри партиции.") \
	X(R_ONE_PARTITION, "{0} has one partition, so all its records are in one order; one leader takes all writes, and only one consumer of a group can read.", \
	  "В {0} одна партиция, поэтому у всех записей общий порядок; всю запись принимает один лидер, а читать может только один консьюмер группы.") \
	X(R_REPLICATION, "Each partition of {0} is stored on {1} brokers, so a copy is left if {2} of them {2:fails|fail}; with one replica, a partition would be offline while its broker is down.", \
	  "Каждая партиция {0} хранится на {1=одном} {1:брокере|брокерах|брокерах}, поэтому копия останется и после отказа {2=одного} из них; с одной репликой партиция была бы недоступна, пока её брокер не работает.") \
	X(R_ONE_REPLICA, "{0} has one replica, so a partition is offline while its broker is down.", "У {0} одна реплика, поэтому партиция недоступна, пока её брокер не работает.") \
	X(R_ISR_IS, "The ISR lists the replicas that keep up with the leader: one that stops or falls behind is removed until it has caught up, and when the leader fails, the controller chooses the new one from this list.", \
	  "ISR — это список реплик, которые не отстают от лидера: остановленная или отставшая реплика выбывает из него, пока не догонит, а при отказе лидера контроллер выбирает нового из этого списка.") \
	X(R_MIN_ISR, "With `min.insync.replicas={0}`, a write with `acks=all` is acknowledged only when at least {0} {0:broker has|brokers have} it.", \
	  "При `min.insync.replicas={0}` запись с `acks=all` подтверждается, только когда она есть хотя бы на {0=одном} {0:брокере|брокерах|брокерах}.") \
	X(R_QUORUM_NEEDS, "An election needs a majority, {0} of the {1} {1:voter|voters}, so {2} may fail; with more down there is no active controller, and no partition can get a new leader.", \
	  "Для выборов нужно большинство кворума — {0=один} {0:узел|узла|узлов} из {1=одного}, поэтому отказать {2:может|могут|могут} {2=один}; если откажет больше, активного контроллера не будет, и партиции не смогут получить новых лидеров.") \
	X(R_QUORUM_NEEDS_ALL, "An election needs every voter of this quorum, so none may fail; without an active controller, no partition can get a new leader.", \
	  "Для выборов нужен каждый участник этого кворума, поэтому отказать не может ни один; без активного контроллера партиции не получат новых лидеров.") \
	X(R_EVEN_VOTERS, "So {0=one} voters survive no more failures than {1=one} would; that is why a quorum usually has an odd size.", \
	  "Поэтому кворум из {0=одного} участников переживает не больше отказов, чем из {1=одного}; обычно их число делают нечётным.") \
	X(R_OFFSETS_ONE, "`__consumer_offsets`, where consumer groups keep their positions, has only one replica (`offsets.topic.replication.factor`), so a single failed broker can stop a group.", \
	  "У топика `__consumer_offsets`, где группы хранят свои позиции, только одна реплика (`offsets.topic.replication.factor`), поэтому отказ даже одного брокера может остановить группу.") \
	X(R_OFFSETS_FEWER, "`__consumer_offsets`, where consumer groups keep their positions, has only {0=one} replicas (`offsets.topic.replication.factor`), so a group may survive fewer failed brokers than a producer.", \
	  "У топика `__consumer_offsets`, где группы хранят свои позиции, только {0=одна} {0:реплика|реплики|реплик} (`offsets.topic.replication.factor`), поэтому группа может пережить меньше отказов брокеров, чем продюсер.") \
	X(R_RETRIED, "The client library of {0} retries silently, so {1} {1:record was|records were} acknowledged late.", \
	  "Библиотека клиента {0} не сообщает об ошибке, а повторяет запрос, поэтому {1=одна} {1:запись подтверждена|записи подтверждены|записей подтверждено} с опозданием.") \
	X(S_SOME_BROKERS, "answered by only some brokers", \
	  "ответы лишь от части брокеров") \
	X(R_BY_SETTINGS, "For the clients, the settings mean:", "Для клиентов из настроек следует:") \
	X(R_SETTING, "With {0}, {1}.", "При {0} {1}.") \
	X(WHY_LINGER, "the client waits up to that many milliseconds to send records together as a batch, which saves requests and adds latency", \
	  "клиент копит записи не дольше указанного числа миллисекунд, чтобы отправить их одним пакетом: запросов меньше, а задержка больше") \
	X(WHY_BATCH_SIZE, "a batch for one partition holds at most that many bytes, and a full one is sent at once", \
	  "пакет для одной партиции вмещает не больше указанного числа байт, а заполненный отправляется сразу") \
	X(WHY_JOINED_BATCHES, "Kafka's Java client gathers that many bytes for a partition, and sends all batches for a broker in one request; kchaos sent requests of this size, up to {0} bytes, each as one batch", \
	  "Java-клиент Kafka копит для партиции указанное число байт и отправляет брокеру все пакеты одним запросом; kchaos отправлял запросы такого же размера, до {0} байт, но каждый одним пакетом") \
	X(WHY_COMPRESSION, "batches are compressed in this way, which saves network and disk and costs CPU time", \
	  "пакеты сжимаются этим способом: меньше нагрузка на сеть и диск, больше на процессор") \
	X(WHY_IN_FLIGHT, "at most that many requests to a broker wait for their responses at a time", \
	  "ответа от брокера одновременно ждёт не больше указанного числа запросов") \
	X(WHY_MESSAGE_TIMEOUT, "the client abandons a record that is not acknowledged within that many milliseconds", \
	  "клиент отказывается от записи, не подтверждённой за столько миллисекунд") \
	X(WHY_SESSION_TIMEOUT, "the group waits that many milliseconds for a silent member before it shares out its partitions", \
	  "группа столько миллисекунд ждёт замолчавшего участника, прежде чем раздать его партиции") \
	/* records */ \
	X(R_INTACT, "All {0} acknowledged {0:record|records} of {1} (warm-up included) {0:was|were} verified: none is lost, duplicated or out of order.", \
	  "Все подтверждённые записи {1} ({0}, считая прогрев) прочитаны после прогона: потерь, дубликатов и нарушений порядка нет.") \
	X(R_UNACCOUNTED, "{0}: the outcome of {1} {1:record|records} was not recorded.", "{0}: записей с неизвестным исходом, не попавших в учёт: {1}.") \
	/* conclusions */ \
	X(C_DOWN_SERVED, "{0} {1:was|were} available", "{0} {1:работал|работали|работали}") \
	X(C_DOWN_OUT, "After {0} in this state, {1}.", "Спустя {0} в таком состоянии {1}.") \
	X(C_ALL_AVAILABLE, "all test clients were available", "работали все тестовые клиенты") \
	X(C_DOWN, "**With {0=one} of {1=one} {1:node|nodes} down ({2}){3}.**", \
	  "**Без {0=одного} {0:узла|узлов|узлов} из {1=одного} ({2}){3}.**") \
	X(C_WRITES, ", writing worked", " запись работала") \
	X(C_NO_WRITES, ", writing stopped", " запись остановилась") \
	X(C_MAJORITY, "The quorum kept its majority, {0=one} of {1=one}, so there was an active controller to choose leaders.", \
	  "В кворуме осталось большинство, {0=один} из {1=одного}, поэтому был активный контроллер, который назначает лидеров.") \
	X(C_NO_MAJORITY, "The quorum lost its majority, which is {0=one} of {1=one}, so there was no active controller to choose leaders.", \
	  "Кворум потерял большинство (это {0=один} из {1=одного}), поэтому активного контроллера не было, и назначать лидеров было некому.") \
	X(C_ISR_ENOUGH, "{0} kept {1=one} in-sync {1:replica|replicas}, enough for `min.insync.replicas={2}`.", \
	  "У {0} {1:осталась|остались|осталось} {1=одна} {1:синхронная реплика|синхронные реплики|синхронных реплик}: при `min.insync.replicas={2}` этого достаточно.") \
	X(C_ISR_TOO_SMALL, "{0} was down to {1=one} in-sync {1:replica|replicas}, too few for `acks=all` with `min.insync.replicas={2}`.", \
	  "У {0} {1:осталась|остались|осталось} {1=одна} {1:синхронная реплика|синхронные реплики|синхронных реплик}: для записи с `acks=all` при `min.insync.replicas={2}` этого мало.") \
	X(C_SCRIPT, "**What a script would have shown** (inferred, not measured). During the outage of {0}, kafka-python with the same settings and a timeout of {1} would have raised `KafkaTimeoutError`{2}. A record that timed out may still be written, so sending it again can duplicate it.", \
	  "**Что показал бы скрипт** (предположение, а не измерение). Во время простоя {0} продюсер на kafka-python с теми же настройками и тайм-аутом {1} получал бы `KafkaTimeoutError`{2}. После тайм-аута запись ещё может сохраниться, поэтому повторная отправка грозит дубликатом.") \
	X(C_SCRIPT_REFUSED, ", or `NotEnoughReplicasError` without retries", ", а без повторных попыток — `NotEnoughReplicasError`") \
	X(C_INTACT, "**No acknowledged record of {1} was lost**, duplicated or out of order ({0} verified).", \
	  "**Ни одна подтверждённая запись {1} не потеряна**, среди них нет дубликатов и нарушений порядка (проверено: {0}).") \
	X(C_IN_PART, "{0} (some partitions)", "{0} (часть партиций)") \
	X(C_STILL_SERVED, "{0}, but {1}", "{0}, но {1}") \
	X(C_NO_OUTAGE, "No client had an outage.", "Ни у одного клиента не было простоя.") \
	X(C_LONGEST, "**The longest outage.**", "**Самый долгий простой.**") \
	X(C_LONGEST_OTHER, "The longest outage lasted {0} ({1}).", "Самый долгий простой длился {0} ({1}).") \
	X(C_LONGEST_TOLD, "The longest outage was that of {0}: {1}.", "Самый долгий простой был у {0}: {1}.") \
	X(C_RECORDS, "Verifying {0} acknowledged {0:record|records} of {4} showed {1} lost, {2} duplicated and {3} out of order.", \
	  "Подтверждённых записей {4}: {0}; потеряно {1}, дубликатов {2}, не по порядку {3}.") \
	X(C_WERE_DOWN, "**For a while, {0=one} of {1=one} {1:node|nodes} {0:was|were} down ({2}){3}.**", \
	  "**Некоторое время кластер был без {0=одного} {0:узла|узлов|узлов} из {1=одного} ({2}){3}.**") \
	X(C_WRITES_PAUSED, ", writing went on after a pause of {0}", \
	  " запись продолжилась после перерыва в {0}") \
	X(C_WRITES_RESUMED, ", writing resumed", \
	  " запись возобновилась") \
	X(C_SOME_WRITES, ", only some writes succeeded", \
	  " запись работала лишь частично") \
	X(C_WRITES_UNKNOWN, ", the run does not show whether writing goes on", \
	  " прогон не показал, продолжится ли запись") \
	X(R_CUT_SHORT, "This step was cut short: it ended {0} into a failover that was still going on.", \
	  "Этот шаг оборвался: он закончился через {0} после начала переключения, которое ещё шло.") \
	X(R_CLIENTS_CUT_SHORT, "This step was cut short: it ended after {0} in this state, before every client had had time to recover.", \
	  "Этот шаг оборвался: он закончился спустя {0} в таком состоянии, и не у всех клиентов было время восстановиться.") \
	X(C_OF_RUN, "the whole run", \
	  "всего прогона") \
	X(C_OF_PHASE, "the phase “{0}”", \
	  "фазы «{0}»") \
	X(C_NOT_HELD, "**An expectation for {0} failed.** It was “{1}”, and the result was “{2}”.", \
	  "**Ожидание для {0} не выполнено.** Ожидалось «{1}», а получено «{2}».") \
	X(C_MORE_NOT_HELD, "In all, {0} expectations failed.", "Всего не выполнено ожиданий: {0}.") \
	X(C_NOT_DECIDED, "**The run could not decide {0=one} {0:expectation|expectations}** ({1}): {2}.", \
	  "**Не удалось проверить {0} {0:ожидание|ожидания|ожиданий}** ({1}): {2}.") \
	X(C_TOPIC_STALLED, "Writing to the topic {0} stalled for up to {1}{2}.", \
	  "Перерыв записи в топик {0} доходил до {1}{2}.") \
	X(C_GROUP_STALLED, "The consumer group {0} stalled for up to {1}{2}.", \
	  "Перерыв в работе группы {0} доходил до {1}{2}.") \
	X(C_NOT_RECOVERED, ", and did not recover", \
	  ", и работа не возобновилась") \
	X(C_EXITED, "Without any action of the scenario, {0} exited.", \
	  "Без участия сценария завершилась работа {0}.") \
	X(C_OFFLINE, "In the whole cluster, {0} {0:partition|partitions} (of {1}) had no running leader for a part of the run.", \
	  "Во всём кластере {0} {0:партиция|партиции|партиций} ({1}) часть прогона {0:оставалась|оставались|оставались} без работающего лидера.") \
	X(C_REFUSING, "For a time, {0} {0:partition|partitions} (of {1}) had a leader, but could not acknowledge writes with `acks=all`.", \
	  "Некоторое время у {0} {0:партиции|партиций|партиций} ({1}) был лидер, но запись с `acks=all` не подтверждалась.") \
	X(C_WEAK, "With the settings of this cluster, the loss of a single node can cause an outage: {0}.", \
	  "При настройках этого кластера к простою может привести отказ даже одного узла: {0}.") \
	X(C_NOT_CHECKED, "This experiment did not check {0}.", \
	  "Этот эксперимент не проверял следующее: {0}.") \
	X(H_OTHER_FINDINGS, "Other observations", \
	  "Прочие наблюдения") \
	X(H_PARAMETERS, "All parameters", "Все параметры") \
	X(H_PHASES, "The phases in detail", "Фазы подробно") \
	X(H_REPEAT, "How to repeat it", "Как повторить") \
	X(REPEAT_COMMANDS, "In the same folder, these commands repeat the run and write all details:", \
	  "В том же каталоге эти команды повторяют прогон и составляют подробный отчёт:")
/* clang-format on */

#endif

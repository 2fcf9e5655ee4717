/* advice.h - sentences of the next step after an expectation failed (advice/advice.h). */
#ifndef MESSAGES_ADVICE_H
#define MESSAGES_ADVICE_H

/* clang-format off */
#define ADVICE_PHRASES(X) \
	X(ADVICE_BRIEF, "{0}. Cost: {1}", \
	  "{0}. Недостаток: {1}") \
	X(ADVICE_THEN, "{0}. Then {1}", \
	  "{0}. Тогда {1}") \
	X(ADVICE_BECAUSE, "{0}: {1}", \
	  "{0}: {1}") \
	X(ADVICE_TRY, "{0}. To try it, {1}", \
	  "{0}. Для проверки {1}") \
	X(ADVICE_NOW, "{0} (now {1})", \
	  "{0} (сейчас {1})") \
	X(ADVICE_SET_ON, "set {0} on {1}", \
	  "задайте {0} {1}") \
	X(ADVICE_RUN_WITH, "run with `{0}`", \
	  "запустите с `{0}`") \
	X(ADVICE_ON_NODES, "all nodes", "на всех узлах") \
	X(ADVICE_ON_TOPIC, "topic {0}", "топику {0}") \
	X(ADVICE_AND, "{0} and {1}", "{0} и {1}") \
	X(ADVICE_ABOUT, "about {0} to {1} (here {2})", "{0}–{1} (в этом прогоне {2})") \
	X(ADVICE_NOT_ENOUGH, "{0}, which alone may not meet the limit of {1}", \
	  "{0}, но одного этого может не хватить, чтобы уложиться в {1}") \
	/* what another value gives, and its price */ \
	X(EFFECT_FENCED, "a dead broker is fenced after {0}", "неработающий брокер исключается через {0}") \
	X(PRICE_FENCED, "a broker that stalls for {0}, as in a long garbage collection, loses its partitions", \
	  "брокер, зависший на {0}, например при долгой сборке мусора, теряет свои партиции") \
	X(EFFECT_ELECTED, "another controller is active after {0}", "другой контроллер становится активным через {0}") \
	X(PRICE_ELECTED, "an election whenever the controller or its network stalls for {0}", \
	  "выборы начинаются всякий раз, когда контроллер или его сеть зависают на {0}") \
	X(EFFECT_OUT_OF_SYNC, "a replica that falls behind leaves the ISR after {0}", \
	  "отставшая реплика выходит из ISR через {0}") \
	X(PRICE_OUT_OF_SYNC, "the ISR also shrinks when a burst of writes keeps a replica behind for {0}", \
	  "ISR сокращается и тогда, когда из-за всплеска нагрузки реплика отстаёт на {0}") \
	X(EFFECT_REBALANCED, "others get the partitions of a dead member after {0}", \
	  "партиции упавшего участника переходят к другим через {0}") \
	X(PRICE_REBALANCED, "a rebalance whenever a member or its network stalls for {0}", \
	  "ребалансировка начинается всякий раз, когда участник или его сеть зависают на {0}") \
	X(EFFECT_ABORTED, "the coordinator aborts an open transaction, and readers go on, after {0}", \
	  "через {0} координатор отменяет открытую транзакцию, и чтение продолжается") \
	X(PRICE_ABORTED, "a transaction that takes longer than {0} fails, also during a failover", \
	  "транзакция длиннее {0} завершается ошибкой, в том числе во время смены лидера") \
	X(EFFECT_SMALLER_ISR, "the partitions are available with {0} of {1} replicas in sync", \
	  "партиции доступны, даже если {0:синхронна|синхронны|синхронны} только {0} из {1} реплик") \
	X(PRICE_FEWER_COPIES, "an acknowledged record may have only {0} copies", \
	  "у подтверждённой записи может быть всего {0} {0:копия|копии|копий}") \
	X(PRICE_ONE_COPY, "an acknowledged record may have one copy, and is lost with it; more replicas on more brokers avoid both", \
	  "у подтверждённой записи может быть одна копия, и тогда запись пропадёт вместе с ней; обеих проблем нет, если реплик и брокеров больше") \
	X(EFFECT_OTHER_LEADS, "another replica leads while a broker is away", \
	  "пока брокер не работает, лидером служит другая реплика") \
	X(EFFECT_OTHER_KEEPS, "the other replicas keep what one broker loses", "другие реплики сохраняют то, что потерял один брокер") \
	X(PRICE_REPLICAS, "{0} times the disk space, and the traffic of replication", \
	  "нужно в {0} {0:раз|раза|раз} больше места на дисках, и появляется трафик репликации") \
	X(PRICE_ACKS, "slower writes", \
	  "запись медленнее") \
	X(EFFECT_TWO_COPIES, "a leader that is alone in the ISR refuses writes instead of acknowledging them", \
	  "лидер, оставшийся в ISR один, отклоняет записи, а не подтверждает их") \
	X(PRICE_TWO_COPIES, "an outage until a second replica is in sync", "простой, пока не станет синхронной вторая реплика") \
	X(EFFECT_CLEAN, "only a replica with all acknowledged records becomes the leader", \
	  "лидером становится только реплика со всеми подтверждёнными записями") \
	X(PRICE_CLEAN, "an outage until such a replica is back", "простой, пока такая реплика не вернётся") \
	X(EFFECT_IDEMPOTENT, "a record that is sent again is stored once and in order", \
	  "повторно отправленная запись сохраняется один раз и по порядку") \
	X(PRICE_IDEMPOTENT, "at most 5 requests in flight, and a fatal error of the producer if a broker loses its records", \
	  "одновременно отправляется не больше 5 запросов, а если брокер потеряет записи продюсера, тот получит фатальную ошибку") \
	/* where to look */ \
	X(HINT_NO_SETTING, "the run shows no setting that decides `{0}`; {1}", \
	  "по прогону не видно, от какой настройки зависит `{0}`; {1}") \
	X(HINT_OLD_KAFKA, "this is Kafka {0}, and a newer one may behave differently; `--try-fixes 10m` tries the newest", \
	  "это Kafka {0}, и новая версия может вести себя иначе; `--try-fixes 10m` проверит последнюю") \
	X(LOOK_AT_OUTAGES, "`kchaos report` lists each outage with its evidence and errors", \
	  "`kchaos report` перечисляет все простои с наблюдениями и ошибками") \
	X(LOOK_AT_LOAD, "report.html shows rate and latency over time, beside the faults", \
	  "report.html показывает на одной шкале времени скорость, задержку и отказы") \
	X(LOOK_AT_CONTROLLERS, "`kchaos report` lists the active controllers, and what the nodes logged", \
	  "`kchaos report` перечисляет активные контроллеры и сообщения из логов узлов") \
	X(LOOK_AT_PARTITIONS, "`kchaos describe` shows leader and ISR of each partition in each phase", \
	  "`kchaos describe` показывает лидера и ISR каждой партиции в каждой фазе") \
	X(LOOK_AT_RECORDS, "`kchaos report` has the counts of each producer, the first lost records and the changes of leaders", \
	  "в `kchaos report` есть счётчики каждого продюсера, первые потерянные записи и смены лидеров") \
	X(LOOK_AT_COMMAND, "see the output of the command", "см. вывод команды") \
	X(LOOK_AT_LOGS, "see the last lines of its log, and `kchaos logs`", \
	  "см. последние строки его лога и `kchaos logs`") \
	X(LOOK_AT_REPORT, "`kchaos report` has all results, and what the nodes logged", \
	  "в `kchaos report` есть все результаты и сообщения из логов узлов")
/* clang-format on */

#endif

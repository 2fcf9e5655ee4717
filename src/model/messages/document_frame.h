/* document_frame.h - sentences of the document: headings, setup, method. */
#ifndef MESSAGES_DOCUMENT_FRAME_H
#define MESSAGES_DOCUMENT_FRAME_H

/* clang-format off */
#define FRAME_PHRASES(X) \
	X(AND, " and ", " и ") \
	X(OUT_OF, "of", "из") \
	X(NOBODY, "nobody", "никто") \
	X(OWN_WORDS, "> **Your conclusion:** _..._", "> **Ваш вывод:** _..._") \
	X(PASS, "pass", "пройдено") \
	X(FAIL, "FAIL", "НЕ ПРОЙДЕНО") \
	X(INCONCLUSIVE, "inconclusive", "результат не определён") \
	X(VERDICT, "**Verdict: {0}** — {1}.", "**Итог: {0}** — {1}.") \
	X(H_SETUP, "Setup", "Стенд") \
	X(H_METHOD, "Method", "Методика измерений") \
	X(H_COURSE, "What happened", "Ход эксперимента") \
	X(H_CHRONOLOGY, "Chronology and recovery", "Хронология и восстановление") \
	X(H_DATA, "Data consistency", "Целостность данных") \
	X(H_QUESTIONS, "Questions and answers", "Вопросы и ответы") \
	X(H_EXPECTATIONS, "Expectations", "Ожидания") \
	X(H_CONCLUSIONS, "Conclusions", "Выводы") \
	X(GOAL_QUESTION, "**Question.** {0}", "**Вопрос.** {0}") \
	/* set-up */ \
	X(SETUP_NODES, "{0} {0:node|nodes}: {1} {1:broker|brokers}, {2} {2:voter|voters}. The quorum survives the failure of {3} of {2} {2:voter|voters}; if more fail, no controller can be elected.", \
	  "{0} {0:узел|узла|узлов}: {1} {1:брокер|брокера|брокеров}, {2} {2:участник|участника|участников} кворума. Кворум выдерживает отказ {3=одного} {3:участника|участников|участников} из {2=одного}; если откажет больше, выбрать контроллер невозможно.") \
	X(SETUP_ADOPTED, "kchaos did not start the cluster, but attached to the existing project {0}.", "Кластер запущен не kchaos: взят работающий проект {0}.") \
	X(SETUP_TABLES, "State at the start of the first phase; counts of replicas include Kafka's own topics, such as `__consumer_offsets`:", \
	  "К началу первой фазы; в числе реплик учтены и служебные топики Kafka, такие как `__consumer_offsets`:") \
	X(SETUP_NO_TABLES, "The state of the cluster was not recorded, because the run is from an earlier version of kchaos.", "Таблицы кластера не записаны: прогон сделан прежней версией.") \
	X(T_PARAMETER, "parameter", "параметр") \
	X(T_VALUE, "value", "значение") \
	X(T_ORIGIN, "source", "откуда") \
	X(T_WHY, "why it matters", "почему важно") \
	X(ORIGIN_SCENARIO, "scenario", "сценарий") \
	X(ORIGIN_TOPIC, "topic, from the scenario", "топик, из сценария") \
	X(ORIGIN_COMPOSE, "Compose file", "файл Compose") \
	X(WHY_PARTITIONS, "number of partitions; each has its own leader and can fail on its own", \
	  "у каждой партиции свой лидер, и отказать она может отдельно от других") \
	X(WHY_REPLICATION, "number of brokers that store a copy of each record", "на стольких брокерах лежит копия каждой записи") \
	X(WHY_MIN_ISR, "minimum number of in-sync replicas for acks=all; writes work while at most {0} of a partition's {1} brokers are down", \
	  "если синхронных реплик меньше, запись с acks=all отклоняется; она работает, пока из {1=одного} {1:брокера|брокеров|брокеров} партиции отказало не больше {0=одного}") \
	X(WHY_ACKS_ALL, "a record is acknowledged when every in-sync replica has stored it", "запись подтверждается, когда она есть у всех синхронных реплик") \
	X(WHY_ACKS_ONE, "a record is acknowledged when the leader has stored it; it can be lost if the leader fails before replicating it", \
	  "запись подтверждается, как только её сохранил лидер; она может потеряться, если лидер откажет раньше, чем её скопируют") \
	X(WHY_ACKS_NONE, "records are not acknowledged, so availability cannot be measured", "записи не подтверждаются, поэтому доступность измерить нельзя") \
	X(WHY_RATE, "number of records scheduled per second, independent of the cluster's responses", "столько записей в секунду должно быть отправлено, отвечает кластер или нет") \
	X(WHY_BULK, "sent as fast as the client accepts them; measures throughput, not availability", \
	  "отправляются на максимальной скорости: измеряется пропускная способность, а не доступность") \
	X(WHY_LATE, "a response that arrives later than this after the scheduled time counts as late", "ответ позже этого срока считается опоздавшим") \
	X(WHY_GROUP, "the members share the partitions; the group coordinator stores their offsets", \
	  "участники делят партиции между собой; их офсеты хранит координатор группы") \
	X(WHY_EVERY, "interval between two requests of this type", "интервал между запросами этого вида") \
	X(WHY_OTHER, "see the documentation of this Kafka or client setting", "см. документацию этой настройки Kafka или клиента") \
	X(WHY_QUORUM, "nodes that elect the controller", "узлы, которые выбирают контроллер") \
	X(WHY_IMAGE, "the version under test", "испытываемая версия") \
	X(P_PARTITIONS, "{0}: partitions", "{0}: число партиций") \
	X(P_REPLICATION, "{0}: replication factor", "{0}: фактор репликации") \
	X(P_OF, "{0}: {1}", "{0}: {1}") \
	X(P_RATE, "{0}: rate", "{0}: интенсивность") \
	X(P_RECORDS, "{0}: records", "{0}: записей") \
	X(P_GROUP, "{0}: group, members", "{0}: группа, участников") \
	X(P_EVERY, "{0}: request interval ({1})", "{0}: интервал запросов ({1})") \
	X(P_LATE, "{0}: late after", "{0}: порог опоздания") \
	X(P_QUORUM, "quorum", "кворум") \
	X(P_QUORUM_STATIC, "static", "статический") \
	X(P_QUORUM_DYNAMIC, "dynamic", "динамический") \
	X(P_IMAGE, "image", "образ") \
	X(PER_SECOND, "{0}/s", "{0}/с") \
	/* method */ \
	X(METHOD_DUE, "The load is open-loop: each record or request has a scheduled time, and latency is measured from it, so that a blocked client does not hide missing requests. *Succeeded in time* means that the response arrived within the workload's time limit, *late* that it arrived afterwards; *rejected* records were certainly not written; for *unknown* ones there was no response.", \
	  "У каждой записи и каждого запроса есть плановое время отправки, и задержка считается от него, поэтому зависший клиент не скрывает пропусков. *Вовремя* — ответ пришёл в пределах срока, заданного для клиента; *поздно* — позже; *отклонено* — точно не записано; *неизвестно* — ответа не было.") \
	X(METHOD_WINDOWS, "An outage is the time between two successful responses of one partition (or broker) in which at least one scheduled request did not succeed in time. The exact moment of a failure cannot be observed: the error bar (±) is the distance between the neighbouring observations.", \
	  "Простой — это время между двумя успешными ответами одной партиции (или брокера), в которое хотя бы один запрос не был обслужен вовремя. Точный момент отказа увидеть нельзя: погрешность (±) — это расстояние между соседними наблюдениями.") \
	X(METHOD_WHO, "Leaders, ISR and active controller are reported by the nodes themselves, which kchaos queries about ten times per second. Node states come from events of the Docker daemon.", \
	  "Лидеров, ISR и активный контроллер сообщают сами узлы: kchaos опрашивает их около десяти раз в секунду. Состояния узлов взяты из событий Docker.") \
	X(METHOD_UNOBSERVED, "This run has no monitoring data, so controllers, leaders and ISR are unknown.", \
	  "В этом прогоне нет данных наблюдения за кластером, поэтому контроллеры, лидеры и ISR неизвестны.") \
	X(METHOD_SETTLE, "After recovery, all partitions were read completely and compared with the list of sent records.", \
	  "После восстановления все партиции прочитаны целиком и сверены со списком отправленных записей.") \
	X(METHOD_NO_SETTLE, "The verification of all records is missing or incomplete: records that were not read are unverified, not lost.", \
	  "Контрольного чтения не было или оно неполное: непрочитанные записи считаются непроверенными, а не потерянными.") \
	X(METHOD_INSTRUMENT, "kchaos used {0} % of a CPU core and {1} MiB of memory; its longest delay was {2}, its longest gap in monitoring {3}", \
	  "kchaos занимал {0} % ядра процессора и {1} МиБ памяти; его наибольшая задержка — {2}, наибольший перерыв в наблюдении — {3}") \
	X(METHOD_CONTENDED, "programs of this machine waited for a CPU {0} % of the time{1}, which increases the measured latencies", \
	  "программы этой машины {0} % времени ждали процессора{1}, что увеличивает измеренные задержки") \
	X(METHOD_CUT, "The run was interrupted before its end; the report covers the time until then.", \
	  "Прогон оборвался до конца; отчёт охватывает время до этого момента.") \
	X(METHOD_NOTES, "Notes:", "Следует учесть:") \
	/* expectations, conclusions, appendix */ \
	X(NO_EXPECTATIONS, "The scenario has no expectations, so there is no verdict.", "В сценарии нет ожиданий, поэтому нет и итога.") \
	X(T_VERDICT, "verdict", "итог") \
	X(T_PHASE, "phase", "фаза") \
	X(T_EXPECTED, "expected", "ожидалось") \
	X(T_OBSERVED, "observed", "наблюдалось") \
	X(WHOLE_RUN, "whole run", "весь прогон") \
	X(CLOSE_CALL, "{0} (within its error bar of the limit)", "{0} (у предела, в пределах погрешности)") \
	X(BUT_AS_TOLD, "{0}; inconclusive [{1}]", "{0}; результат не определён [{1}]") \
	X(BUT, "{0}; inconclusive: {1} [{2}]", "{0}; результат не определён: {1} [{2}]") \
	X(T_WHAT, "what", "что") \
	X(MADE_BY_ALONE, "Written by kchaos {0}.", "Отчёт составлен kchaos {0}.") \
	X(MADE_BY, "Written by kchaos {0}; the run began at {1} UTC.", "Отчёт составлен kchaos {0} по данным прогона, начатого {1} UTC.") \
	X(DEFINITIONS, "Definitions of all values: `docs/explanation/measuring.md` of kchaos.", "Точные определения чисел: `docs/explanation/measuring.md` в kchaos.") \
	/* charts */ \
	X(CHART_ALT, "Timeline of the run", "Ход прогона на шкале времени") \
	X(LOAD_CHART_ALT, "Records a second and latency during the load test", "Записи в секунду и задержка во время нагрузочного теста") \
	X(NO_FILE, "The timeline is a picture. To get it, write this document to a file with `-o`.", \
	  "Шкала времени — это рисунок. Чтобы получить его, запишите отчёт в файл через `-o`.") \
	X(G_PRODUCER, "producer {0}", "продюсер {0}") \
	X(G_CONSUMER, "consumer {0}", "консьюмер {0}") \
	X(G_CLIENT, "client {0}", "клиент {0}") \
	X(G_NODES, "nodes:", "узлы:") \
	X(G_CLIENTS, "clients:", "клиенты:") \
	X(G_ISR, "ISR:", "ISR:") \
	X(G_ISR_FULL, "all replicas", "все реплики") \
	X(G_ISR_SHORT, "fewer", "не все") \
	X(G_ISR_TOO_SMALL, "below the minimum, or no leader", "меньше минимума или нет лидера") \
	X(G_ISR_FROZEN, "frozen: no controller", "заморожен: нет контроллера") \
	X(G_RATE, "records in time, per second (dotted: scheduled)", "записей вовремя, в секунду (пунктир: по плану)") \
	X(G_LOAD_RATE, "acknowledged records per second (dotted: average)", "подтверждённых записей в секунду (пунктир: среднее)") \
	X(G_LATENCY, "latency, ms (line: p50; band: up to p99)", "задержка, мс (линия: p50; полоса: до p99)") \
	X(G_SECONDS, "seconds since the first phase began", "секунды от начала первой фазы") \
	X(G_LOAD_SECONDS, "seconds since the load test began", "секунды от начала нагрузочного теста")
/* clang-format on */

#endif

/* document_brief.h - sentences of the write-up without details: its steps, the user's scripts, and shorter wordings. */
#ifndef MESSAGES_DOCUMENT_BRIEF_H
#define MESSAGES_DOCUMENT_BRIEF_H

/* clang-format off */
#define BRIEF_PHRASES(X) \
	/* set-up */ \
	X(B_CLUSTER, "**Cluster:** {0} on {1=one} {1:node|nodes}{2}.", "**Кластер:** {0}, {1=один} {1:узел|узла|узлов}{2}.") \
	X(B_KAFKA, "Kafka {0}", "Kafka {0}") \
	X(B_IMAGE, "the image {0}", "образ {0}") \
	X(B_COMBINED, ", {0:which is|each} a broker and a controller", ", {0:он|каждый|каждый} — брокер и контроллер") \
	X(B_DEDICATED, " (brokers: {0}; controllers: {1})", " (брокеры: {0}; контроллеры: {1})") \
	X(B_MACHINE, "**Machine:** {0}.", "**Машина:** {0}.") \
	X(B_CPUS, "{0} {0:CPU|CPUs}", "{0} {0:ядро|ядра|ядер}") \
	X(T_MIN_ISR, "`min.insync.replicas`", "`min.insync.replicas`") \
	X(T_REPLICAS, "replicas", "реплики") \
	/* steps */ \
	X(H_STEP, "Step {0}", "Шаг {0}") \
	X(H_STEP_OF_PHASE, "Phase {0}: {1}", "Фаза {0}: {1}") \
	X(H_STEP_OF_PHASES, "Phases {0} to {1}: {2}", "Фазы {0}–{1}: {2}") \
	X(H_WHOLE_RUN, "The whole run", "Прогон в целом") \
	X(STEP_DONE, "**Done:** {0}.", "**Сделано:** {0}.") \
	X(STEP_LOAD_LIKE, "kchaos sent the same load as this command:", "kchaos дал такую же нагрузку, как эта команда:") \
	X(STEP_LOAD_JOINED, "kchaos sent the records of this command, in batches of up to {0} bytes:", \
	  "kchaos отправил те же записи, что и эта команда, пакетами до {0} байт:") \
	X(STEP_COMMANDS_LIKE, "kchaos did the same through the API of Docker:", "kchaos сделал то же через API Docker:") \
	X(STEP_KILLED, "Docker had to kill {0}", "Docker завершил {0} принудительно") \
	X(STEP_LATER, "{0} later", "спустя {0}") \
	X(STEP_BEFORE_REVERT, "The cluster just before the end of a fault ({0}):", "Кластер перед самым концом сбоя ({0}):") \
	X(STEP_NO_PICTURE, "**The cluster:** {0}.", "**Кластер:** {0}.") \
	X(R_BEFORE_EFFECT, "The counts include the {0} until the action took effect.", \
	  "В подсчёт входят и {0} до того, как действие вступило в силу.") \
	/* the user's scripts */ \
	X(B_OUTPUT_MORE, "{0} more {0:line|lines}", "ещё {0} {0:строка|строки|строк}") \
	X(B_OUTPUT_MEANWHILE, "{0} usual {0:line|lines} in between", "между ними {0} {0:обычная строка|обычные строки|обычных строк}") \
	X(B_OUTPUT_OF, "In this step, {0}", "На этом шаге {0}") \
	X(B_SCRIPT_ERROR, "{0} printed {1} {2} {2:time|times}.", "Программа {0} вывела {1} {2} {2:раз|раза|раз}.") \
	X(B_SCRIPT_ERROR_ENDED, "{0} printed {1} {2} {2:time|times}, and then went on.", "Программа {0} вывела {1} {2} {2:раз|раза|раз} и продолжила работу.") \
	X(B_SCRIPT_NO_ERROR, "{0} printed no error.", "Ошибок в выводе {0} нет.") \
	X(B_WRITES_STEADY, "Writing to {0} went on", "Запись в {0} продолжалась") \
	X(B_WRITES_PAUSED, "Writing to {0} paused for {1}", "Запись в {0} прерывалась на {1}") \
	X(B_WRITES_RESUMED, "Writing to {0} resumed after {2} (outage: {1})", \
	  "Запись в {0} возобновилась через {2} после начала шага; простой длился {1}") \
	X(B_WRITES_STOPPED, "Writing to {0} stopped for {1}", "Запись в {0} остановилась на {1}") \
	X(B_WRITES_STILL_STOPPED, "Writing to {0} did not resume", "Запись в {0} не возобновилась") \
	X(B_WRITES_UNSEEN, "Writing to {0} could not be observed all the time", "Запись в {0} удалось наблюдать не всё время") \
	X(B_READS_STEADY, "The group {0} went on reading", "Группа {0} продолжала читать") \
	X(B_READS_PAUSED, "The group {0} paused for {1}", "Группа {0} простаивала {1}") \
	X(B_READS_RESUMED, "The group {0} resumed after {2} (outage: {1})", \
	  "Группа {0} возобновила чтение через {2} после начала шага; простой длился {1}") \
	X(B_READS_STOPPED, "The group {0} stalled for {1}", "Группа {0} остановилась на {1}") \
	X(B_READS_STILL_STOPPED, "The group {0} did not resume", "Группа {0} не возобновила чтение") \
	X(B_READS_UNSEEN, "The group {0} could not be observed all the time", "Группу {0} удалось наблюдать не всё время") \
	X(B_READS_IDLE, "The group {0} had nothing new to read", "Группе {0} было нечего читать") \
	X(B_READS_KEPT_UP, "The group {0} kept up with the new records", "Группа {0} успевала за новыми записями") \
	X(B_STALLED_AT_END, "{0} was stalled", "{0}: простой продолжался") \
	X(B_PROGRAM_GONE, "{0} was not running", "программа {0} не работала") \
	X(B_A_PARTITION, "a partition", "партиции") \
	X(B_PARTITION_OF, "a partition of {0}", "партиции {0}") \
	X(B_NO_LEADER, "{0} had no running leader", "у {0} не было работающего лидера") \
	X(B_ISR_UNFIT, "the ISR of {0} had a failed replica, or too few", \
	  "в ISR {0} была отказавшая реплика или слишком мало реплик") \
	X(B_DEAD_IN_ISR, "{0} waited for a replica that was down", "лидер {0} ждал отказавшую реплику") \
	X(B_AND_NO_CONTROLLER, "{0}, and no controller was active", "{0}, и не было активного контроллера") \
	X(B_KAFKAS_SHARE, "{0}; Kafka was not ready for the first {1} of it", "{0}; из этого времени Kafka не была готова {1}") \
	X(B_KAFKA_IS_READY, "{0}, although Kafka was ready again", "{0}, хотя Kafka уже была готова") \
	/* kchaos' clients */ \
	X(B_OWN_PRODUCERS, "kchaos' {1:producer|producers} {0}", "{1:Пробный продюсер|Пробные продюсеры|Пробные продюсеры} {0}") \
	X(B_OWN_CONSUMERS, "kchaos' {1:consumer|consumers} {0}", "{1:Пробный консьюмер|Пробные консьюмеры|Пробные консьюмеры} {0}") \
	X(B_OWN_CLIENTS, "kchaos' {1:client|clients} {0}", "{1:Пробный клиент|Пробные клиенты|Пробные клиенты} {0}") \
	X(B_DOES_METADATA, "lists topics", "список топиков") \
	X(B_DOES_DESCRIBE, "describes the quorum", "состояние кворума") \
	X(B_DOES_ADMIN, "changes metadata", "изменение метаданных") \
	X(B_DOES_NEW_CLIENT, "connects anew", "новое подключение") \
	X(B_DOES_GROUP, "joins a group", "вступление в группу") \
	/* others */ \
	X(B_TOLERANCE, "Writing to {0} with `acks=all` survives {1=one} failed {1:broker|brokers}.", \
	  "Запись в {0} с `acks=all` переживает отказ {1=одного} {1:брокера|брокеров|брокеров}.") \
	X(B_NO_TOLERANCE, "Writing to {0} with `acks=all` needs all its replicas.", \
	  "Для записи в {0} с `acks=all` нужны все его реплики.") \
	X(B_IN_QUEUE, "Half were acknowledged within {0}, 99 % within {1}, time in the client's queue included.", \
	  "Половина подтверждена за {0}, 99 % — за {1}, считая ожидание в очереди клиента.") \
	X(R_CPU_BOUND, "The machine's CPUs limited the test: they were overloaded {0} % of the time.", \
	  "Тест упёрся в процессор машины: он был перегружен {0} % времени.") \
	/* Shorter wordings of other rows, with the same values: see w_wording(). An empty one is left out. */ \
	X(B_NOTHING, "", "") \
	X(B_FIRST_VALUE, "{0}", "{0}") \
	X(B_TOOK_OVER, "{0} took over from {2} as the active controller.", "Активным контроллером вместо {2} стал {0}.") \
	X(B_ELECTED, "{0} became the active controller after {2} without one.", "Контроллера не было {2}, затем им стал {0}.") \
	X(B_NONE_ACTIVE, "There was no active controller{2}.", "Активного контроллера не было{2}.") \
	X(B_NONE_TO_THE_END, "There was no active controller{1}.", "Активного контроллера не было{1}.") \
	X(B_PARTITIONS, "The {1} partitions of {0} are written and read in parallel, by up to {1} consumers of a group.", \
	  "{1} {1:партицию|партиции|партиций} {0} можно писать и читать параллельно: до {1=одного} консьюмеров в группе.") \
	X(B_IF_ONE_PARTITION, "With one, a single broker and consumer would do all the work, but all records would be in order.", \
	  "С одной партицией работали бы один брокер и один консьюмер, зато все записи шли бы по порядку.") \
	X(B_REPLICATION, "Each partition of {0} is stored on {1} brokers, so a copy is left if {2} {2:fails|fail}.", \
	  "Каждая партиция {0} хранится на {1=одном} {1:брокере|брокерах|брокерах}, поэтому копия переживёт отказ {2=одного} из них.") \
	X(B_ISR_IS, "The ISR lists the replicas that keep up with the leader and can replace it.", \
	  "ISR — это реплики, которые не отстают от лидера и могут его заменить.") \
	X(B_MIN_ISR, "A write with `acks=all` needs {0} of them.", "Для записи с `acks=all` {0:нужна|нужны|нужно} {0=одна} из них.") \
	X(B_QUORUM_NEEDS, "Electing a controller takes {0} of the {1} {1:voter|voters}, so {2} may fail.", \
	  "Для выборов контроллера {0:нужен|нужны|нужны} {0=один} {0:узел|узла|узлов} из {1=одного}, поэтому отказать {2:может|могут|могут} {2=один}.") \
	X(B_QUORUM_NEEDS_ALL, "Electing a controller takes every voter, so none may fail.", \
	  "Для выборов контроллера нужен каждый участник кворума, поэтому отказать не может ни один.") \
	X(B_LATENCY, "Half were acknowledged within {0}, 99 % within {1}.", "Половина подтверждена за {0}, 99 % — за {1}.") \
	X(B_ACKS_ONE, "only the leader acknowledges", "запись подтверждает один лидер") \
	X(B_LINGER, "the client waits up to that many milliseconds to fill a batch", \
	  "клиент копит пакет не дольше указанного числа миллисекунд") \
	X(B_BATCH_SIZE, "a partition's batch holds at most that many bytes", \
	  "пакет для партиции вмещает не больше указанного числа байт") \
	X(B_JOINED_BATCHES, "a partition's batch holds that many bytes (kchaos joins batches)", \
	  "пакет для партиции вмещает указанное число байт (kchaos объединяет пакеты)") \
	X(B_ITS_INTACT, "All {0} acknowledged {0:record is|records are} there, once and in order.", \
	  "Все подтверждённые записи ({0}) на месте, по порядку и без дубликатов.") \
	X(B_INTACT, "All {0} acknowledged {0:record|records} of {1} {0:is|are} there, once and in order.", \
	  "Все подтверждённые записи {1} ({0}) на месте, по порядку и без дубликатов.") \
	X(B_TOTALS, "In all, {0}, which kchaos did not check: a write that timed out may still arrive, duplicating its retry.", \
	  "За весь прогон {0}; kchaos их не проверял: запись, не подтверждённая вовремя, могла сохраниться, и повтор создал бы дубликат.") \
	X(B_SIZES, "On disk: {1}.", "На дисках: {1}.") \
	X(B_OUT, "{0} for {1}: {4}.", "{0} (простой — {1}): {4}.") \
	X(B_PAUSED, "{0} for {1}.", "{0} (простой — {1}).") \
	X(B_OUT_OPEN, "{0} until the end of the run: {2}.", "{0} до конца прогона: {2}.") \
	X(B_RESUMED, "{0} {1:was|were} available again after an outage of {3}.", "{0} снова {1:заработал|заработали|заработали}; простой длился {3}.") \
	X(B_NOTHING_TO_READ, "{0} {1:was|were} left with nothing to read.", "{0} не {1:получал|получали|получали} новых записей.") \
	X(B_REFUSED, "By {0:its log|their logs}, {1} refused writes with {3}.", \
	  "{1} {0:отклонял|отклоняли|отклоняли} запись с ошибкой {3}.") \
	X(B_LOG_LINE, "{0} {1}:", "{0} {1}:") \
	X(B_ISR_ENDED, "{2:The|The smallest} ISR of {3} had {1} {1:replica|replicas} in the end", \
	  "{2:В|В наименьшем|В наименьшем} ISR {3} в конце {1:была|были|было} {1=одна} {1:реплика|реплики|реплик}") \
	X(B_ISR_SHRANK, "{2:The|The smallest} ISR of {3} shrank from {0} to {1} {1:replica|replicas}", \
	  "{2:ISR|Наименьший ISR|Наименьший ISR} {3} сократился с {0=одной} до {1=одной} {1:реплики|реплик|реплик}") \
	X(B_ISR_GREW, "{2:The|The smallest} ISR of {3} grew from {0} to {1} {1:replica|replicas}", \
	  "{2:ISR|Наименьший ISR|Наименьший ISR} {3} вырос с {0=одной} до {1=одной} {1:реплики|реплик|реплик}") \
	X(B_ISR_FROZEN, "; without a controller it can no longer change", "; без контроллера он больше не меняется") \
	X(B_HEALTHY, "In the end all nodes were up and all replicas in sync.", \
	  "В конце все узлы работали и все реплики были синхронны.") \
	X(B_UNHEALTHY, "In the end, {1}.", "В конце {1}.") \
	X(B_UNEVEN, "{0} led {1} of {2} partitions, as Kafka moves leaders back only periodically.", \
	  "{0} — лидер {1} из {2} партиций: Kafka возвращает лидеров лишь периодически.") \
	X(B_SCRIPT, "**Inferred, not measured:** kafka-python with a timeout of {1} would have raised `KafkaTimeoutError`{2}.", \
	  "**Предположение, а не измерение:** kafka-python с тайм-аутом {1} получал бы `KafkaTimeoutError`{2}.") \
	X(B_MAJORITY, "The quorum kept its majority.", "В кворуме осталось большинство.") \
	X(B_NO_MAJORITY, "The quorum lost its majority, and with it the controller.", \
	  "Кворум потерял большинство, а с ним и контроллер.") \
	X(B_REPLICAS_SAME, "All {0} compared replicas are identical.", "Все сверенные реплики ({0}) одинаковы.") \
	X(B_SOME_BROKERS, "{0} {1:was|were} still answered by some brokers.", \
	  "{0} {1:получал|получали|получали} ответы от части брокеров.") \
	X(STEP_FAILED, "{0} (the action failed)", "{0} (действие не удалось)") \
	X(B_WRITES_ENDED, "Writing to {0} stopped until the end of the run", "Запись в {0} остановилась до конца прогона") \
	X(B_READS_ENDED, "The group {0} stalled until the end of the run", "Группа {0} остановилась до конца прогона") \
	X(B_WRITES_RARE, "{0} got no record, but none was overdue", "В {0} не было записей, но их паузы и обычно так долги") \
	X(B_PROGRAM_EXITED, "{0} had exited", "программа {0} завершилась") \
	X(B_RESUMED_WHY, "{0} {1:was|were} available again after an outage of {3} in which {4}.", \
	  "{0} снова {1:заработал|заработали|заработали}; простой длился {3}, в это время {4}.") \
	X(STEP_MORE_ACTIONS, "{0} more {0:action|actions}", "ещё {0} {0:действие|действия|действий}") \
	X(B_IN_CLUSTER, "In the whole cluster: {0}.", "Во всём кластере: {0}.") \
	X(B_NEVER_WROTE, "No topic of your programs got a record in this run.", \
	  "Топики ваших программ не получили за прогон ни одной записи.") \
	X(B_MADE_BY, "kchaos {0}; +0 s is {1}.", "kchaos {0}; +0 с — это {1}.")
/* clang-format on */

#endif

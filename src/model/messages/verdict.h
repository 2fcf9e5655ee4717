/* verdict.h - sentences of the verdict: expected and observed values, and reasons for inconclusive results. */
#ifndef MESSAGES_VERDICT_H
#define MESSAGES_VERDICT_H

/* clang-format off */
#define VERDICT_PHRASES(X) \
	/* limits */ \
	X(AT_LEAST, "at least {0}", "не менее {0}") \
	X(AT_MOST, "at most {0}", "не более {0}") \
	X(AT_LEAST_AT_MOST, "at least {0}, at most {1}", "от {0} до {1}") \
	X(AT_MOST_AT_LEAST, "at most {0}, at least {1}", "от {1} до {0}") \
	X(WITHIN, "within {0}", "не позже чем через {0}") \
	X(AT_PHASE_END, "at the phase's end", "в конце фазы") \
	X(ALL_THE_TIME, "all the time", "всё время") \
	X(SO_SINCE, "so since {0}", "начиная с {0}") \
	X(ABOUT, " ({0})", " ({0})") \
	X(ABOUT_TARGET, " ({0}, {1})", " ({0}, {1})") \
	X(PARTITION_NUMBER, "partition {0}", "партиция {0}") \
	/* what was expected, and what was observed */ \
	X(EXPECT_SERVED, "{0}% of scheduled records succeeded in time{1}", "вовремя обслужено {0} % запланированного{1}") \
	X(SERVED_SHARE, "{0}% ({1}, {2} of {3} in time)", "{0} % ({1}, {2} из {3} вовремя)") \
	X(NO_DEMAND, "no demand ({0})", "ничего не было запланировано ({0})") \
	X(EXPECT_CHANGES, "{0} changes of the active controller", "смен активного контроллера: {0}") \
	X(CHANGES, "{0} {0:change|changes} of the active controller", "{0} {0:смена|смены|смен} активного контроллера") \
	X(EXPECT_REBALANCES, "{0} rebalances ({1})", "ребалансировок: {0} ({1})") \
	X(REBALANCES, "{0} {0:rebalance|rebalances} ({1})", "{0} {0:ребалансировка|ребалансировки|ребалансировок} ({1})") \
	X(EXPECT_FAILED_COMMITS, "{0} failed commits ({1})", "неудавшихся фиксаций: {0} ({1})") \
	X(FAILED_COMMITS, "{0} failed {0:commit|commits} ({1})", "{0} {0:неудавшаяся фиксация|неудавшиеся фиксации|неудавшихся фиксаций} ({1})") \
	X(COMMITS_NOT_SEEN, "{0}: the run has not recorded its commits", "{0}: прогон не записал результаты фиксаций") \
	X(EXPECT_REDELIVERED, "{0} records delivered again ({1})", "повторно доставленных записей: {0} ({1})") \
	X(REDELIVERED, "{0} {0:record|records} delivered again ({1})", "{0} {0:запись доставлена|записи доставлены|записей доставлено} повторно ({1})") \
	X(EXPECT_IN_PARTITIONS, "{0} in every partition of {1} {2}", "{0} в каждой партиции {1} {2}") \
	X(TOPIC_STATE, "{0} ({1}, {2})", "{0} ({1}, {2})") \
	X(NOT_SEEN, "{0} was not seen", "{0}: нет данных") \
	X(ISR_FULL, "ISR full", "полный ISR") \
	X(ISR_NOT_FULL, "ISR not full", "неполный ISR") \
	X(ISR_AT_LEAST, "ISR at least {0}", "размер ISR не меньше {0}") \
	X(ISR_STATE, "smallest ISR {0}, {1} of {2} replicas in sync", \
	  "наименьший размер ISR {0}, {1:синхронна|синхронны|синхронны} {1} из {2} {2:реплики|реплик|реплик}") \
	X(LEADER_PREFERRED, "the preferred leader", "предпочтительный лидер") \
	X(LEADER_ELSEWHERE, "a leader, not everywhere the preferred one,", "есть лидер (не везде предпочтительный)") \
	X(LEADER_PRESENT, "a leader", "есть лидер") \
	X(LEADER_ABSENT, "no leader", "нет лидера") \
	X(LEADERS_STATE, "{0} of {1} partitions led by their preferred replica, {2} without a leader", \
	  "предпочтительный лидер у {0} из {1} {1:партиции|партиций|партиций}, без лидера: {2}") \
	X(EXPECT_OUTAGE, "longest outage {0}{1}", "самый долгий простой {0}{1}") \
	X(OUTAGE, "{0} ({1}, {2}, at {3})", "{0} ({1}, {2}, с {3})") \
	X(NO_OUTAGE, "no outage ({0})", "простоя не было ({0})") \
	X(NONE_SERVED, "none succeeded ({0})", "ничего не обслужено ({0})") \
	X(LATENCY_LONGEST, "max", "макс.") \
	X(LATENCY_LIMIT, "{0} {1}", "{0} {1}") \
	X(LATENCY_SEEN, "{0} {1} ({2})", "{0} {1} ({2})") \
	X(LATENCY_SEEN_SOME, "{0} {1} ({2}; {3} failed records do not count)", \
	  "{0} {1} ({2}; без учёта {3} {3:необслуженной записи|необслуженных записей|необслуженных записей})") \
	X(EXPECT_RATE, "{0}/s succeeded{1}", "обслужено {0} записей в секунду{1}") \
	X(RATE, "{0}/s ({1}, {2} records in {3} s)", "{0} в секунду ({1}, {2} {2:запись|записи|записей} за {3} с)") \
	X(QUORUM_PRESENT, "quorum leader present {0}", "у кворума есть лидер {0}") \
	X(QUORUM_ABSENT, "quorum leader absent {0}", "у кворума нет лидера {0}") \
	X(CONTROLLER_PRESENT, "an active controller {0}", "активный контроллер есть {0}") \
	X(CONTROLLER_ABSENT, "no active controller {0}", "активного контроллера нет {0}") \
	X(FROM_ON, "from {0} on", "с {0}") \
	X(EXPECT_STALE, "a stale controller for {0}", "прежний контроллер считает себя активным {0}") \
	X(STALE_HIDDEN, "node {0}, the former controller, was cut off from clients, so kchaos could not ask it", \
	  "узел {0}, прежний контроллер, был отрезан от клиентов, и kchaos не мог его опросить") \
	X(NO_STALE, "no controller that was stale", "ни один прежний контроллер не считал себя активным") \
	X(STALE, "node {0} still acted as the controller of epoch {1} for {2} from {3} on, while node {4} led in epoch {5}", \
	  "узел {0} оставался контроллером эпохи {1} в течение {2} начиная с {3}, когда лидером уже был узел {4} в эпохе {5}") \
	X(OWNER_KCHAOS, "kchaos' clients", "клиентов kchaos") \
	X(OWNER_KCHAOS_NAMED, "kchaos' {1:client|clients} {0}", "{1:клиента|клиентов|клиентов} kchaos {0}") \
	X(OWNER_APPLICATION, "the application", "приложения") \
	X(OWNER_CAPTURED, "captured clients", "клиентов в захваченном трафике") \
	X(EXPECT_LOST, "{0} acknowledged records lost{1}", "потерянных подтверждённых записей: {0}{1}") \
	X(LOST, "{0} acknowledged records lost, of {1} sent by {2}", \
	  "{0:потеряна|потеряны|потеряно} {0} из {1} {1:подтверждённой записи|подтверждённых записей|подтверждённых записей} {2}") \
	X(EXPECT_DUPLICATED, "{0} records duplicated{1}", "дубликатов: {0}{1}") \
	X(DUPLICATED, "{0} records duplicated, of {1} sent by {2}", \
	  "{0} {0:дубликат|дубликата|дубликатов} на {1} {1:запись|записи|записей} {2}") \
	X(EXPECT_REORDERED, "{0} records reordered{1}", "записей не по порядку: {0}{1}") \
	X(REORDERED, "{0} of {1} records reordered", "не по порядку {0} из {1} {1:записи|записей|записей}") \
	X(EXPECT_UNACCOUNTED, "{0} records unaccounted for{1}", "неучтённых записей: {0}{1}") \
	X(UNACCOUNTED, "{0} of {1} records unaccounted for", "не учтено {0} из {1} {1:записи|записей|записей}") \
	X(EXPECT_TORN, "{0} torn transactions{1}", "частично видимых транзакций: {0}{1}") \
	X(TORN, "{0} of {1} transactions torn", "частично {0:видна|видны|видно} {0} из {1} {1:транзакции|транзакций|транзакций}") \
	X(EXPECT_ABORTED_VISIBLE, "{0} records of aborted transactions visible{1}", \
	  "видимых записей из отменённых транзакций: {0}{1}") \
	X(ABORTED_VISIBLE, "{0} {0:record|records} of aborted transactions visible", \
	  "{0:видна|видны|видно} {0} {0:запись|записи|записей} из отменённых транзакций") \
	X(EXPECT_NOT_EXACTLY_ONCE, "{0} records not copied exactly once{1}", \
	  "записей, скопированных не ровно один раз: {0}{1}") \
	X(NOT_EXACTLY_ONCE, "{0} of {1} records not copied exactly once", \
	  "не ровно один раз {0:скопирована|скопированы|скопировано} {0} из {1} {1:записи|записей|записей}") \
	X(EXPECT_REPLICAS, "identical replicas", "все реплики совпадают") \
	X(REPLICAS, "{0} of {1} replicas identical", "{0:совпадает|совпадают|совпадают} {0} из {1} {1:реплики|реплик|реплик}") \
	/* why an expectation could not be judged */ \
	X(NOTHING_COUNTS, "nothing that counts", "нет данных, которые можно учесть") \
	X(WITHIN_BAR, "within its error bar of the limit", "отличие от предела меньше погрешности") \
	X(PHASE_NOT_STARTED, "phase '{0}' did not start", "фаза «{0}» не началась") \
	X(PHASE_NOT_COMPLETED, "phase '{0}' was not completed", "фаза «{0}» не была завершена") \
	X(PHASE_WAS, "phase '{0}' was {1}", "фаза «{0}» прервана ({1})") \
	X(ACTION_FAILED_IN, "'{0}' in phase '{1}' failed: {2}", "действие {0} в фазе «{1}» не удалось: {2}") \
	X(ACTION_NOT_EXECUTED, "'{0}' in phase '{1}' was not executed", "действие {0} в фазе «{1}» не было выполнено") \
	X(ACTION_UNCONFIRMED, "'{0}' in phase '{1}' had no confirmed effect", \
	  "результат действия {0} в фазе «{1}» не подтверждён") \
	X(NOT_ACKNOWLEDGED, "{0}: not measured, because acks=0 has no acknowledgements", \
	  "{0}: не измеряется, так как при acks=0 нет подтверждений") \
	X(NO_REQUESTS, "{0}: no requests were scheduled", "{0}: не было запланировано ни одного запроса") \
	X(GENERATOR_SLOW, "{0}: the load generator was too slow and sent records up to {1} late", \
	  "{0}: генератор нагрузки не успевал и отправлял записи с опозданием до {1}") \
	X(GENERATOR_SATURATED, "{0}: the generator was saturated ({1} records)", \
	  "{0}: генератор нагрузки был перегружен ({1} {1:запись|записи|записей})") \
	X(FEW_RECORDS, "{0}: demand too thin to know, {1} records were due", \
	  "{0}: для вывода слишком мало данных, {1:запланирована|запланированы|запланировано} всего {1} {1:запись|записи|записей}") \
	X(SPARSE_LOAD, "{0}: too few requests for a verdict, a record of a partition was scheduled only every {1}", \
	  "{0}: для вывода слишком мало данных, на партицию приходилась одна запись за {1}") \
	X(SPARSE_FOR_LIMIT, "{0}: a record of a partition was scheduled only every {1}, so an outage longer than the limit could remain undetected", \
	  "{0}: на партицию приходилась одна запись за {1}, поэтому простой дольше предела мог остаться незамеченным") \
	X(NOT_EVALUATED, "this version of kchaos cannot evaluate '{0}'", "эта версия kchaos не умеет оценивать «{0}»") \
	X(NO_WORKLOAD_MATCHES, "no measurable workload matches", "нет подходящей нагрузки, которую можно измерить") \
	X(NOT_SERVED_BEFORE, "the cluster could not handle the load before anything was done to it", \
	  "кластер не справлялся с нагрузкой ещё до первого действия") \
	X(NO_MONITORING, "there is no monitoring data", "данных наблюдения нет") \
	X(NO_MONITORING_TOPIC, "there is no monitoring data for the topic", "данных наблюдения за топиком нет") \
	X(NO_RESPONSE_AT_END, "no broker responded at the phase's end, so the state is unknown", "в конце фазы не ответил ни один брокер, поэтому состояние неизвестно") \
	X(NO_TOPIC, "the plan has no topic '{0}'", "в сценарии нет топика «{0}»") \
	X(PHASE_TOO_SHORT, "the phase ended before the time limit of {0}", "фаза закончилась раньше, чем истёк срок в {0}") \
	X(NO_GROUP, "{0}: the workload has no consumer group", "{0}: у нагрузки нет группы консьюмеров") \
	X(NO_RECORDS_SCHEDULED, "{0}: no records were scheduled", "{0}: не было запланировано ни одной записи") \
	X(NO_RECORD_SERVED, "{0}: no record succeeded", "{0}: не обслужено ни одной записи") \
	X(NO_RECORD_PRODUCED, "no record was produced", "не отправлено ни одной записи") \
	X(UNVERIFIED, "the verification was incomplete, {0} acknowledged records are unverified", \
	  "контрольное чтение было неполным, {0} {0:подтверждённая запись не проверена|подтверждённые записи не проверены|подтверждённых записей не проверено}") \
	X(NO_TRANSACTION, "there was no transaction", "транзакций не было") \
	X(UNVERIFIED_TRANSACTIONS, "{0} transactions could not be verified, because the topic was not read completely", \
	  "не удалось проверить {0} {0:транзакцию|транзакции|транзакций}: контрольное чтение было неполным") \
	X(READ_BACK_MISSING, "the verification is missing or incomplete", "контрольного чтения не было, или оно неполное") \
	X(READ_BACK_NOTE, "the verification is missing or incomplete: records that were not read are unverified, not lost", \
	  "контрольного чтения не было, или оно неполное: непрочитанные записи считаются непроверенными, а не потерянными") \
	X(LAST_RECORDS_MISSING, "the run was interrupted, and its last records are missing", \
	  "прогон был прерван, и последних записей не хватает") \
	X(REPLICAS_NOT_COMPARED, "the replicas were not compared", "реплики не сравнивались") \
	X(REPLICAS_UNREAD, "{0} of {1} replicas could not be compared, node {2}'s of {3} among them: {4}", \
	  "не удалось сравнить {0} из {1} реплик, среди них {3} на узле {2}: {4}") \
	X(BUSY_MACHINE, "the machine was busy: other programs took {0} % of the CPU time in use", \
	  "машина была занята: на другие программы ушло {0} % использованного процессорного времени") \
	X(ATTEMPT, "attempt {0}, repeated because the machine was busy or a query failed", "попытка {0}, прогон повторён из-за занятой машины или сбоя запроса") \
	X(BUSY_UNTIL, "the condition of phase '{0}' was not met in time, and {1}", "условие фазы «{0}» не выполнилось вовремя, а {1}") \
	X(OUTAGE_OUTLASTS, "{0}: an outage that began at {1} was not over when the measured time ended", \
	  "{0}: простой, начавшийся на отметке {1}, не закончился к концу измеряемого времени") \
	X(WORKLOAD_DIED, "{0}: the client failed at {1} and sent nothing more", "{0}: клиент отказал на отметке {1} и больше ничего не отправлял") \
	X(MANY_UNSERVED, "{0}: {1} of {2} records never succeeded, so their latency is unknown", \
	  "{0}: не обслужено {1} из {2} {2:записи|записей|записей}, поэтому их задержка неизвестна") \
	X(NONE_RECEIVED, "{0}: no record was received", "{0}: не получено ни одной записи") \
	X(NONE_ACKNOWLEDGED, "no record was acknowledged", "не подтверждено ни одной записи") \
	X(STATE_PARTLY_UNKNOWN, "the nodes did not report their state at the time that decides", "в решающий момент узлы не сообщали о своём состоянии") \
	X(NO_CONTROLLER_SEEN, "no active controller was seen at any time of the run", "за весь прогон активный контроллер не наблюдался") \
	X(ONE_LATE_RECORD, "but one late record decides nothing", "но одна опоздавшая запись ничего не решает") \
	X(EXPECT_RESUMES, "available again within {0}{1}", "снова доступно не позже чем через {0}{1}") \
	X(RESUMED_AFTER, "{0} was available again after {1}", "{0}: снова доступно через {1}") \
	X(NOT_RESUMED_AFTER, "{0} was still unavailable after {1}", "{0}: всё ещё недоступно через {1}") \
	X(HIT_BY_ACTION, "without {0} that the first fault hit", "не считая {0}, затронутых первым отказом") \
	/* the user's command */ \
	X(EXPECT_COMMAND, "exit code 0 of '{0}'", "команда `{0}` завершается с кодом 0") \
	X(CHECK_EXITED, "exit code {0} after {1}", "код выхода {0} через {1}") \
	X(CHECK_TIMED_OUT, "no end within {0}, so it was killed", \
	  "команда не завершилась за {0} и была остановлена принудительно") \
	X(CHECK_NOT_STARTED, "the command could not be run: {0}", "команду не удалось выполнить: {0}") \
	X(CHECK_NOT_FOUND, "the shell did not find a program, or could not execute it", "оболочка не нашла программу или не смогла её запустить") \
	X(EXPECT_INVARIANT, "'{0}' holds whenever all work is done", \
	  "`{0}` выполняется всякий раз, когда вся работа сделана") \
	X(INVARIANT_PHASE, "'{0}'", \
	  "фазы «{0}»") \
	X(INVARIANT_PHASES, "the phases from '{0}' to '{1}'", \
	  "фаз от «{0}» до «{1}»") \
	X(INVARIANT_BROKE, "it broke after {0}", \
	  "нарушен после {0}") \
	X(INVARIANT_UNCHECKED, "the application did not finish its work after {0}, so the command was not run", \
	  "приложение не закончило работу после {0}, поэтому команда не выполнялась") \
	X(FAILED_INVARIANT, "invariant '{0}': {1}", \
	  "инвариант `{0}`: {1}") \
	X(CHECK_MISSING, "the run ended before the command", "прогон закончился раньше команды") \
	/* the verdict */ \
	X(UNSERVED_IN, "in '{0}' it expected {1}, and observed {2}", "в фазе «{0}» ожидалось: {1}; наблюдалось: {2}") \
	X(SENTENCE_OVERLOADED, "the cluster could not handle the load before the first fault [{0}]", \
	  "кластер не справлялся с нагрузкой ещё до первого отказа [{0}]") \
	X(FIX_OVERLOADED, "close other programs, lower the rates or use fewer nodes", \
	  "закройте другие программы, уменьшите нагрузку или число узлов") \
	X(SENTENCE_LEFT_OUT, "ran without {0}", "не запускались: {0}") \
	X(SENTENCE_PHASES_LEFT_OUT, "{0} {0:phase was|phases were} left out", "пропущено фаз: {0}") \
	X(LEFT_OUT_IMAGE, "its image is not here", \
	  "нет образа") \
	X(LEFT_OUT_NEEDS, "it needs {0}", "зависит от {0}") \
	X(SENTENCE_NONE, "the scenario has no expectations, so there is no verdict", "в сценарии нет ожиданий, поэтому нет и вердикта") \
	X(FAILED_MORE, "{0}; {1} more {1:expectation|expectations} failed", \
	  "{0}; не {1:выполнено|выполнены|выполнено} ещё {1} {1:ожидание|ожидания|ожиданий}") \
	X(FAILED_LIMIT, "{0} (limit {1})", "{0} (предел {1})") \
	X(FAILED_EXPECTED, "{0} (expected {1})", "{0} (ожидалось: {1})") \
	X(FAILED_OUTAGE, "{0} unavailable for {1}", "простой {0} длился {1}") \
	X(FAILED_AVAILABLE, "{0} was {1} available", "доступность {0} составила {1}") \
	X(FAILED_LATENCY, "{0} had a {1} latency of {2}", "задержка {1} у {0} составила {2}") \
	X(FAILED_RATE, "{0} reached {1} records/s", "скорость {0} составила {1} записей/с") \
	X(FAILED_COMMAND, "command '{0}' failed: {1}", "команда `{0}` не удалась: {1}") \
	X(FAILED_REQUESTS_LOST, "{0} of {1} accepted {1:request|requests} lost", \
	  "{0:потерян|потеряны|потеряно} {0} из {1} {1:принятого запроса|принятых запросов|принятых запросов}") \
	X(FAILED_RECORDS_LOST, "{0} of {1} acknowledged {1:record|records} of {2} lost", \
	  "{0:потеряна|потеряны|потеряно} {0} из {1} {1:подтверждённой записи|подтверждённых записей|подтверждённых записей} {2}") \
	X(FAILED_LEAST_LOST, "at least {0} {0:record|records} of {1} lost", "потеряно записей {1}: не меньше {0}") \
	X(FAILED_OTHERS_LOST, "{0}, {1} other {1:record|records} of {2} lost", "{0} и ещё {1} {1:запись|записи|записей} {2}") \
	X(DUPLICATES_ALLOWED, "{0} {0:duplicate|duplicates} of {1}, of which {2} {2:counts|count}", \
	  "дубликатов ({1}): {0}, из них учитывается {2}") \
	X(FAILED_DUPLICATED, "{0} {0:record|records} of {1} duplicated", \
	  "{0:найден|найдены|найдено} {0} {0:дубликат|дубликата|дубликатов} среди записей {1}") \
	X(FAILED_AND_DUPLICATED, "{0}, {1} duplicated", \
	  "{0}, {1:найден|найдены|найдено} {1} {1:дубликат|дубликата|дубликатов}") \
	X(FAILED_DESIGN, "losing one node causes an outage: {0}", "отказ одного узла приводит к простою: {0}") \
	X(FAILED_EXITS, "{0} unexpected exits, the first of {1}", \
	  "{0} {0:самопроизвольное завершение|самопроизвольных завершения|самопроизвольных завершений}, первое у {1}") \
	X(FAILED_REPLICAS, "{0} of {1} replicas {0:differs|differ}", \
	  "{0:отличается|отличаются|отличаются} {0} из {1} {1:реплики|реплик|реплик}") \
	X(UNDECIDED, "undecided: {0}", "не удалось оценить: {0}") \
	X(UNDECIDED_WHY, "{0}; {1} [{2}]", "{0}; {1} [{2}]") \
	X(FOUND_LOG, "Log: {0}", \
	  "В логе: «{0}»") \
	X(FIX, "Fix: {0}", "Как исправить: {0}") \
	X(HINT, "Hint: {0}", \
	  "Подсказка: {0}") \
	X(SENTENCE_INCONCLUSIVE, "{0} [{1}]", "{0} [{1}]") \
	X(SENTENCE_CLOSE, "all {0} expectations hold, {1} of them within their error bar of the limit", \
	  "выполнены все ожидания ({0}); у {1} из них отличие от предела меньше погрешности") \
	X(SENTENCE_ONE, "the expectation holds: {0}", "ожидание выполнено: {0}") \
	X(SENTENCE_BOTH, "both expectations hold", "выполнены оба ожидания") \
	X(SENTENCE_ALL, "all {0} expectations hold", "выполнены все ожидания ({0})")
/* clang-format on */

#endif

/* document_observations.h - sentences of the document: actions and observations in the phases and after them. */
#ifndef MESSAGES_DOCUMENT_OBSERVATIONS_H
#define MESSAGES_DOCUMENT_OBSERVATIONS_H

/* clang-format off */
#define SEEN_PHRASES(X) \
	X(PHASE_NOT_BEGUN, "This phase did not start.", "Эта фаза не началась.") \
	X(PHASE_TIME, "From {0} to {1} ({2}).", "С {0} до {1} ({2}).") \
	X(PHASE_TIMEOUT, "Its end condition was not met in time.", "Условие её окончания не выполнилось за отведённое время.") \
	X(PHASE_CUT, "It was interrupted by the end of the run.", "Она оборвалась.") \
	X(PHASE_LEFT_OUT, "The phase was left out: {0}.", "Фаза пропущена: {0}.") \
	X(PHASE_INTERRUPTED, "It was interrupted.", "Она была прервана.") \
	X(DONE, "**Actions**", "**Что сделано**") \
	X(DONE_NOTHING, "**Actions.** None: this phase only measures.", "**Что сделано.** Ничего: за кластером только наблюдали.") \
	X(DONE_BULK, "**Actions.** The workload {0} started: {1} {1:record|records}, as fast as the client accepts them.", \
	  "**Что сделано.** Запущена нагрузка {0}: {1} {1:запись|записи|записей} на максимальной скорости.") \
	X(DONE_WAITED, "The phase then waited for the condition `{0}: {1}`.", "Затем ждали условия: `{0}: {1}`.") \
	X(T_ACTION, "action", "действие") \
	X(T_REQUESTED, "requested", "запрошено") \
	X(T_EFFECTIVE, "took effect", "подействовало") \
	X(T_OVER, "done", "завершено") \
	X(T_PROOF, "confirmed by", "подтверждение") \
	X(ACTION_FAILED, "{0} failed", "{0}: не удалось") \
	X(ACTION_UNSEEN, "{0} had no confirmed effect", "{0}: действие не замечено") \
	X(SEEN, "**Observations**", "**Что наблюдалось**") \
	X(CONTROLLER_WAS, "The active controller was {0}.", "Активный контроллер: {0}.") \
	X(CONTROLLER_SAME, "The active controller was {0} all the time.", "Активным контроллером всё время был {0}.") \
	X(CONTROLLER_SPAN, "{0} (epoch {1})", "{0} (эпоха {1})") \
	X(ELECTIONS_COUNTED, "The controller was elected {0=one} times.", "Контроллер выбирался {0=один} {0:раз|раза|раз}.") \
	X(ELECTIONS_LAST, "The last one was {0}.", "Последним был {0}.") \
	X(ELECTIONS_NONE_LEFT, "In the end, none was active.", "В конце активного контроллера не было.") \
	X(ELECTIONS_UNSEEN, "For a part of the time, the quorum was not observed.", "Часть времени кворум не наблюдался.") \
	X(CONTROLLER_GAP, "none for {0}", "{0} без контроллера") \
	X(CONTROLLER_OPEN_GAP, "none from {0} until the end of the measurement", "с {0} и до конца измерения без контроллера") \
	X(CONTROLLER_FROM, "{0} from {1}", "{0} с {1}") \
	X(CONTROLLER_STALE, "stale controller: {0} considered itself active in epoch {1} from {2} to {3} ({4}), while {5} was the controller in epoch {6}; {7}", \
	  "прежний контроллер {0} считал себя активным в эпохе {1} с {2} до {3} ({4}), хотя контроллером был {5} в эпохе {6}; {7}") \
	X(CONTROLLER_STALE_REPORTED, "reported by the node itself", "по словам самого узла") \
	X(CONTROLLER_STALE_SILENT, "the node did not respond during this time", "узел в это время не отвечал") \
	X(THEN, ", then ", ", затем ") \
	X(LEADERS_MOVED, "Leaders of {0} moved: {1}.", "Лидеры партиций {0} сменились: {1}.") \
	X(LEADERS_MOVE, "from {0} to {1}: {2:partition|partitions} {3} (first at {4})", "с {0} на {1}: {2:партиция|партиции|партиции} {3} (впервые на отметке {4})") \
	X(LEADERS_GONE, "from {0} to none: {1:partition|partitions} {2} (first at {3})", \
	  "{0} больше не лидер, и никто вместо него: {1:партиция|партиции|партиции} {2} (впервые на отметке {3})") \
	X(LEADERS_CAME, "from none to {0}: {1:partition|partitions} {2} (first at {3})", \
	  "снова есть лидер, {0}: {1:партиция|партиции|партиции} {2} (впервые на отметке {3})") \
	X(LEADERS_STAYED, "No partition of {0} got another leader.", "Ни у одной партиции {0} лидер не сменился.") \
	X(ISR_SAME, "Replicas in sync: {0} of {1} in all topics, at the beginning and at the end.", \
	  "Синхронных реплик во всех топиках: {0} из {1}, в начале и в конце.") \
	X(ISR_CHANGED, "Replicas in sync: {0} of {1} in all topics at the beginning, {2} of {3} at the end.", \
	  "Синхронных реплик во всех топиках: {0} из {1} в начале, {2} из {3} в конце.") \
	X(ISR_TOPIC, "{0}: {1} of {2} replicas in sync at the beginning, {3} of {4} at the end.", "{0}: синхронны {1} из {2} реплик в начале, {3} из {4} в конце.") \
	X(ISR_STALE, "For {0}, no broker responded at the end; this is the last known state.", "По {0} в конце не отвечал ни один брокер: это то, что сообщили последним.") \
	X(ISR_FROZEN, "There was no active controller at that time, and only the controller can change an ISR. This is the last state in the metadata; some of these replicas may have been down.", \
	  "Активного контроллера в это время не было, а изменить ISR может только он. Это последнее состояние из метаданных; часть этих реплик могла не работать.") \
	X(LEADERLESS, "At the end {0} {0:partition|partitions} had no leader.", "В конце без лидера {0:была|были|было} {0} {0:партиция|партиции|партиций}.") \
	X(NODES_UNKNOWN, "State unknown at the end, because their hosts did not respond: {0}.", "В конце неизвестно, их хосты не отвечали: {0}.") \
	X(NODES_DOWN, "Not up at the end: {0}.", "В конце не работали: {0}.") \
	X(T_WORKLOAD, "workload", "нагрузка") \
	X(T_DUE, "scheduled", "всего") \
	X(T_SERVED, "succeeded in time", "вовремя") \
	X(T_LATE, "late", "поздно") \
	X(T_REJECTED, "rejected", "отклонено") \
	X(T_UNKNOWN, "unknown", "неизвестно") \
	X(T_LONGEST, "longest outage of a part", "самый долгий простой партиции или брокера") \
	X(T_ANY, "at least partly unavailable", "недоступна хотя бы часть") \
	X(T_ALL, "wholly unavailable", "недоступно всё") \
	X(T_P50, "p50", "p50") \
	X(T_P99, "p99", "p99") \
	X(T_MAX, "max", "макс.") \
	X(NOT_MEASURABLE, "{0} writes with acks=0: nothing is acknowledged, so its availability is not measurable.", \
	  "{0} пишет с acks=0: ничего не подтверждается, поэтому доступность измерить нельзя.") \
	X(BULK_LINE, "{0} wrote as fast as it could: {1} {1:record|records} acknowledged in {2}, {3} records/s ({4} MiB/s) on average, {5} records/s ({6} MiB/s) in the best second, from {7} on.", \
	  "{0}, запись на максимальной скорости: за {2} {1:подтверждена|подтверждены|подтверждено} {1} {1:запись|записи|записей}, в среднем {3} {3:запись|записи|записей}/с ({4} МиБ/с), в лучшую секунду (с {7}) — {5} {5:запись|записи|записей}/с ({6} МиБ/с).") \
	X(BULK_FAILED, "{0} {0:record was|records were} not acknowledged.", "Не подтверждено записей: {0}.") \
	X(BULK_NOT_BEGUN, "{0} did not start: none of its records was sent.", "Нагрузка {0} не началась: не отправлено ни одной записи.") \
	X(BULK_NO_ACK, "{0} sent {1} {1:record|records}, and none was acknowledged.", \
	  "{0}: {1:отправлена|отправлены|отправлено} {1} {1:запись|записи|записей}, ни одна не подтверждена.") \
	X(BULK_LATENCY, "Latency from sending to the acknowledgement: average {0}, p50 {1}, p95 {2}, p99 {3}, p99.9 {4}, maximum {5}.", \
	  "Задержка от отправки до подтверждения: в среднем {0}, p50 {1}, p95 {2}, p99 {3}, p99.9 {4}, максимум {5}.") \
	X(BULK_GENERATOR, "The load generator was the bottleneck: the cluster may support a higher rate.", \
	  "Узким местом был генератор нагрузки: кластер, возможно, выдержит больше.") \
	X(BULK_FULL, "The client's queue was full {0} % of the time: the cluster was the bottleneck.", \
	  "Очередь клиента была заполнена {0} % времени: узким местом был кластер.") \
	X(STALE_ANSWERS, "{0} {0:response|responses} to {1} {0:was|were} stale: older than the state that the cluster had reported before.", "{0} {0:ответ|ответа|ответов} для {1} {0:устарел|устарели|устарели}: старше того, что кластер уже сообщал.") \
	X(WHY, "**Causes**", "**Почему**") \
	X(WHY_NOTHING, "**Causes.** There was no outage: all measured requests succeeded in time, or none were scheduled.", \
	  "**Почему.** Простоев не было: все запросы обслужены вовремя или их не было.") \
	X(WHY_NOT_ALL_SERVED, "**Causes.** There was no outage, but not everything succeeded in time:", "**Почему.** Простоев не было, но не всё обслужено вовремя:") \
	X(WHY_NOTHING_NEW, "**Causes.** Outages that overlap this phase are described in the phase in which they started or in which their cause lies.", \
	  "**Почему.** Простои, которые захватывают эту фазу, описаны в той фазе, где они начались или где их причина.") \
	X(WHY_GROUP_OF, "**{0}**, {1}: {2}. Meaning: {3}.", "**{0}**, {1}: {2} — {3}.") \
	X(WHY_LENGTH, "{0} {0:outage|outages}, the longest {1}", "{0} {0:простой|простоя|простоев}, самый долгий — {1}") \
	X(WHY_LENGTH_SILENT, "no answer from a broker {0} {0:time|times}, at the longest for {1}", \
	  "брокер не отвечал {0} {0:раз|раза|раз}, дольше всего {1}") \
	X(WHY_LENGTH_OPEN, "{0} {0:outage|outages}, the longest {1} and still active at the end of the measurement", \
	  "{0} {0:простой|простоя|простоев}, самый долгий — {1}; до конца измерения не восстановилось") \
	X(WHY_CAUSE, "Cause: {0}.", "Причина: {0}.") \
	X(WHY_UNEXPLAINED, "No action of the scenario explains it.", "Ни одно действие сценария этого не объясняет.") \
	X(WHY_ACTION, "{0}, effective at {1}", "{0}, подействовало на отметке {1}") \
	X(ACTION_EFFECTIVE, "{0} took effect at {1}", "{0}: подействовало на отметке {1}") \
	X(WHY_EVIDENCE, "Observed: {0}.", "Наблюдалось: {0}.") \
	X(WHY_PARTS, "Affected: {0}. {1}", "Затронуто: {0}. {1}") \
	X(WHY_UNSERVED, "{0} {0:request was|requests were} scheduled during these outages; {1} never succeeded.", \
	  "За эти простои записей или запросов по плану: {0}; так и не обслужено: {1}.") \
	X(LOGS, "**Logs of the nodes** (for explanation only; no measured value depends on them)", \
	  "**Логи узлов** (только для пояснения: измерения от них не зависят)") \
	X(T_WHEN, "when", "когда") \
	X(T_NODE, "node", "узел") \
	X(T_SAYS, "meaning", "что это значит") \
	X(T_LINES, "lines", "строк") \
	X(LEFT_OUT, "{0} more {0:row is|rows are} not shown here; `results.json` contains all of them.", "Ещё {0} {0:строка|строки|строк} здесь не {0:показана|показаны|показаны}; все есть в `results.json`.") \
	X(TABLES_END, "State of the cluster at the end of this phase", "Таблицы кластера в конце фазы") \
	X(TABLES_BEGIN, "State of the cluster at the start of the first phase", "Таблицы кластера к началу первой фазы") \
	X(TABLES_LARGE, "Topics are not shown because they have {0} partitions; `kchaos describe {1}` prints them.", \
	  "Топики не показаны: партиций в них {0}; их выведет `kchaos describe {1}`.") \
	/* chronology */ \
	X(CHRONOLOGY, "All events in seconds since the start of the first phase: actions, nodes, controller, replicas and availability.", \
	  "Все события в секундах от начала первой фазы: действия, узлы, контроллер, реплики и доступность.") \
	X(E_PHASE, "**phase {0}**", "**фаза {0}**") \
	X(E_ACTION, "`{0}` {1}: took effect", "`{0}` {1}: подействовало") \
	X(E_NODE_UP, "{0} responds again", "{0} снова отвечает") \
	X(E_ISR_SHORT, "{0}: not all replicas in sync any more", "{0}: синхронны уже не все реплики") \
	X(E_ISR_FULL, "{0}: all {1} replicas in sync", "{0}: синхронны все реплики, {1}") \
	X(E_READS, "{0}: has records to read again", "{0}: снова есть что читать") \
	X(E_SERVED, "{0}: fully available again", "{0}: снова обслуживается полностью") \
	X(E_NEVER_SERVED, "{0}: not fully available again before the end of the measurement", "{0}: до конца измерения полностью не восстановилось") \
	/* data */ \
	X(DATA_METHOD, "Every record contains its producer and a number. All sent records, including those of the warm-up, were compared with the records found by the verification.", \
	  "В каждой записи указаны её продюсер и номер. Все отправленные записи, включая прогрев, сверены с найденными при контрольном чтении.") \
	X(DATA_UNREAD, "The verification was incomplete, so it is unknown whether “unverified” records are lost.", \
	  "Полного контрольного чтения не было, поэтому нельзя сказать ни что записи потеряны, ни что они сохранены: «не проверено» — ни то ни другое.") \
	X(T_PRODUCED, "sent", "отправлено") \
	X(T_ACKED, "acknowledged", "подтверждено") \
	X(T_LOST, "lost", "потеряно") \
	X(T_UNVERIFIED, "unverified", "не проверено") \
	X(T_WRITTEN, "unknown, but written", "неизвестно, но записано") \
	X(T_DUPLICATED, "duplicated", "дубликатов") \
	X(T_REORDERED, "out of order", "не по порядку") \
	X(T_UNACCOUNTED, "not recorded", "без исхода") \
	X(DATA_NO_WRITERS, "No workload wrote anything.", "Ни одна нагрузка ничего не писала.") \
	X(LOST_NONE, "{0}: none of the {1} acknowledged {1:record|records} was lost.", "{0}: ни одной записи не потеряно; подтверждено {1}.") \
	X(LOST_SOME, "{0}: {1} of {2} acknowledged {2:record|records} {1:was|were} lost.", "{0}: {1:потеряна|потеряны|потеряно} {1=одна} {1:запись|записи|записей} из {2} подтверждённых.") \
	X(LOST_NOBODY_KNOWS, "{0}: of {1} acknowledged {1:record|records} {2} could not be verified.", "{0}: из {1} подтверждённых записей не удалось проверить {2}.") \
	X(LOST_NO_ACKS, "{0}: no record was acknowledged, so no acknowledged record could be lost.", "{0}: ничего не было подтверждено, поэтому нечему было и потеряться.") \
	X(RECORDS_SUM, "{0}: {1} produced = {2} acked + {3} rejected + {4} unknown", \
	  "{0}: отправлено {1} = подтверждено {2} + отклонено {3} + неизвестно {4}") \
	X(RECORDS_DEFECTS, "lost {0}, duplicated {1}, reordered {2}, unverified {3}, unaccounted {4}", \
	  "потеряно {0}, дубликатов {1}, не по порядку {2}, не проверено {3}, без исхода {4}") \
	X(RECORDS_WRITTEN, "{0} of the unknown were written all the same", "из неизвестных всё же записано: {0}") \
	X(RECORDS_CONTRADICTION, "contradiction: {0} rejected records are in the topic", "противоречие: в топике есть отклонённые записи ({0})") \
	X(LOST_LINE, "lost: {0}", "потеряна: {0}") \
	X(LOST_ACKED, "{0}, acknowledged {1} at offset {2}", "{0}, подтверждена на отметке {1} с офсетом {2}") \
	X(LOST_MORE, "... and {0} more lost", "... и потеряно ещё {0}") \
	X(REPLICA_DIFFERS, "{0}, from offset {1} on: {2}", "{0}, начиная с офсета {1}: {2}") \
	X(REPLICA_AGAINST, "compared with {0}", "в сравнении с {0}") \
	X(REPLICA_NOT_COMPARED, "not compared: {0}: {1}", "не сравнивалась: {0}: {1}") \
	X(REPLICAS_MORE, "... and {0} more", "... и ещё {0}") \
	X(LOST_RECORD, "record {0}, partition {1}", "запись {0} партиции {1}") \
	X(DOUBLED_NONE, "{0}: no duplicates.", "{0}: ни одна запись не записана дважды.") \
	X(DOUBLED_SOME, "{1}: {0} {0:duplicate was|duplicates were} found; this happens when a client retries after a lost response.", \
	  "{1}: {0:найден|найдены|найдено} {0=один} {0:дубликат|дубликата|дубликатов}; так бывает, когда клиент повторяет запрос после потерянного ответа.") \
	X(REORDERED_NONE, "{0}: all records are in order.", "{0}: все записи идут по порядку.") \
	X(REORDERED_SOME, "{1}: {0} {0:record is|records are} stored after a later one.", "{1}: {0=одна} {0:запись стоит|записи стоят|записей стоит} после более поздней.") \
	X(FOREIGN, "{0} {0:record|records} in the topics {0:does|do} not belong to this run and {0:was|were} not counted.", "{0} {0:запись|записи|записей} в топиках не из этого прогона и не {0:учтена|учтены|учтены}.") \
	X(REPLICAS_SAME, "All {0} replicas of the scenario's topics are identical, byte for byte.", \
	  "Все реплики топиков сценария ({0}) побайтно одинаковы.") \
	X(REPLICAS_DIFFER, "Of {0} replicas {1} {1:differs|differ} from the others, {2} {2:is|are} identical, {3} could not be compared.", \
	  "Из {0} реплик {1:отличается|отличаются|отличаются} от других {1}, одинаковы {2}, не удалось сравнить {3}.") \
	X(REPLICAS_NONE, "The replicas were not compared with each other, because the scenario does not require it or the run ended before.", \
	  "Реплики между собой не сравнивались (сценарий этого не требует, или прогон до этого не дошёл).") \
	X(DISKS, "On disk after the last phase: {0}.", "На дисках после последней фазы: {0}.") \
	X(DISK, "{0} {1}", "{0} — {1}") \
	X(NO_VALUE, "no data", "нет данных") \
	X(DATA_LIMITS, "Limits: deleted records (retention) are not compared; records sent with acks=0 count as unknown; a record in a log file may still be lost in a power failure.", \
	  "Ограничения метода: записи, удалённые по сроку хранения, не сравниваются; исход записей с acks=0 считается неизвестным; наличие записи в файле не значит, что она переживёт отключение питания.")
/* clang-format on */

#endif

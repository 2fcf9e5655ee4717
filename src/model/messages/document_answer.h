/* document_answer.h - sentences of the document: answers to the scenario's questions, and conclusions. */
#ifndef MESSAGES_DOCUMENT_ANSWER_H
#define MESSAGES_DOCUMENT_ANSWER_H

/* clang-format off */
#define ANSWER_PHRASES(X) \
	X(QUESTION_SCOPE, "*Phases: {0}.*", "*Фазы: {0}.*") \
	X(QUESTION_UNREACHED, "No answer: the run ended before the phases of this question ({0}).", "Ответа нет: прогон закончился раньше, чем начались фазы: {0}.") \
	X(NO_DATA, "No answer: the run has no such measurements.", "Ответа нет: в прогоне нет таких измерений.") \
	X(NOT_OBSERVED, "No answer: the run has no monitoring data.", "Ответа нет: в прогоне нет данных наблюдения за кластером.") \
	X(A_SERVED_ALL, "{0} ({1}): yes, without interruption: everything due succeeded in time ({2}).", "{0} ({1}): да, без перерыва: всё, что требовалось, обслужено вовремя ({2}).") \
	X(A_SERVED_LATE, "{0} ({1}): yes, without an outage; {2} of {3} succeeded in time, the others late.", "{0} ({1}): да, без простоя; вовремя {2} из {3}, остальное позже.") \
	X(A_SERVED_NO_WINDOW, "{0} ({1}): {2} of {3} succeeded in time; no stretch was long enough to count as an outage.", "{0} ({1}): вовремя {2} из {3}; ни один отрезок не был достаточно длинным, чтобы считаться простоем.") \
	X(A_SERVED_SOME, "{0} ({1}): with an interruption: {2} of {3} in time; the longest outage in these phases was {4}.", \
	  "{0} ({1}): с перерывом: вовремя {2} из {3}; самый долгий простой в этих фазах — {4}.") \
	X(A_SERVED_NONE, "{0} ({1}): no: none of {2} succeeded in time; out for {3} of these phases.", \
	  "{0} ({1}): нет: из {2} ничего не обслужено вовремя; простой в этих фазах — {3}.") \
	X(A_OUT_FROM, "It was unavailable from {0} to {1}.", "Простой длился с {0} до {1}.") \
	X(A_OUT_OPEN, "It was unavailable from {0} until the end of the measurement.", "Простой начался на отметке {0} и до конца измерения не закончился.") \
	X(A_OUT_IDLE, "{0} ({1}): nothing was due; the longest outage in these phases was {2}.", \
	  "{0} ({1}): нагрузки не было; самый долгий простой в этих фазах — {2}.") \
	X(A_ALL_OUT, "All partitions together were unavailable for {0}.", "Все партиции сразу были недоступны {0}.") \
	X(A_NEVER_ALL, "At least one partition was available at all times.", "Хотя бы одна партиция была доступна всё время.") \
	X(A_SERVED_WHEN_DUE, "{0} ({1}): {2} of {3} succeeded in time.", "{0} ({1}): вовремя {2} из {3}.") \
	X(A_OUT_WHOLE, "That is a part of an outage of {0}, from {1} to {2}.", "Это часть простоя длиной {0}, с {1} до {2}.") \
	X(A_OUT_WHOLE_OPEN, "That is a part of an outage from {0} until the end of the measurement.", \
	  "Это часть простоя, который начался на отметке {0} и до конца измерения не закончился.") \
	X(A_REASON, "Reason: {0} — {1}.", "Причина: {0} — {1}.") \
	X(A_ERRORS, "{0}: {1}.", "{0}: {1}.") \
	X(A_ERRORS_NONE, "{0}: no errors.", "{0}: ошибок не было.") \
	X(A_ERRORS_LATE, "{0}: no errors, because the client retried; {1} {1:response was|responses were} late.", "{0}: ошибок не было: клиент повторял попытки, и {1} {1:ответ пришёл|ответа пришли|ответов пришли} поздно.") \
	X(A_ERROR, "{0} × `{1}` ({2})", "{0} × `{1}` ({2})") \
	X(A_LATENCY, "{0}: half of the answers came within {1}, 99 % within {2}, all within {3}.", \
	  "{0}: половина ответов пришла в пределах {1}, 99 % — в пределах {2}, все — в пределах {3}.") \
	X(A_LATENCY_ALL, "{0}: from due time to answer p50 {1}, p95 {2}, p99 {3}, p99.9 {4}, at most {5}; {6} {6:answer|answers}.", \
	  "{0}: от планового времени отправки до ответа p50 {1}, p95 {2}, p99 {3}, p99.9 {4}, максимум {5}; {6} {6:ответ|ответа|ответов}.") \
	X(A_LATENCY_NONE, "{0}: no latency, because there were no responses.", "{0}: ответов не было, поэтому нет и задержки.") \
	X(A_RATE, "{0}: {1} records/s of {2} due succeeded in time on average.", "{0}: вовремя в среднем {1} {1:запись|записи|записей}/с из {2} запланированных.") \
	X(A_CONTROLLER_NONE, "There was no active controller during the whole time: {0}.", "Контроллера не было всё это время: {0}.") \
	X(A_SIZES, "At {0} the partitions took on disk: {1}.", "На отметке {0} партиции занимали на дисках: {1}.") \
	X(A_ON_ALL, "So each record of {0} is on {1} {1:broker|brokers}.", "Значит, каждая запись {0} есть на {1=одном} {1:брокере|брокерах|брокерах}.") \
	X(A_BEAR_WRITE, "{0} (acks={1}, {2} {2:replica|replicas}, min.insync.replicas {3}) can write while at most {4} of a partition's brokers {4:is|are} down.", \
	  "Продюсер {0} (acks={1}, {2=одна} {2:реплика|реплики|реплик}, min.insync.replicas {3}) может писать при отказе не более чем {4=одного} {4:брокера|брокеров|брокеров} партиции.") \
	X(A_BEAR_LEADER, "{0} (acks={1}) needs only the leader, so {2} of a partition's {3} brokers may fail, as long as a controller can choose new leaders; records that were not yet copied may then be lost.", \
	  "Продюсеру {0} (acks={1}) нужен только лидер, поэтому {2:может|могут|могут} отказать {2=один} {2:брокер|брокера|брокеров} партиции из {3=одного}, пока есть контроллер, чтобы выбрать нового лидера; ещё не скопированные записи при этом могут потеряться.") \
	X(A_BEAR_UNKNOWN, "{0} (acks={1}): how many brokers may be down depends on min.insync.replicas, which is not known.", \
	  "{0} (acks={1}): сколько брокеров могут отказать, зависит от min.insync.replicas, а оно неизвестно.") \
	X(A_BEAR_NONE, "{0} (acks={1}) cannot write at all: min.insync.replicas is {3}, with {2} {2:replica|replicas}.", \
	  "{0} (acks={1}) не может писать вовсе: min.insync.replicas — {3}, а реплик {2}.") \
	X(A_BEAR_READ, "{0} needs the leader of a partition, and in a consumer group also the broker that coordinates the group.", \
	  "Консьюмеру {0} нужен лидер партиции, а в группе — ещё и брокер, который её координирует.") \
	X(A_GROUP, "The group of {0} shared out its partitions anew (a rebalance) {1} {1:time|times}, and received {2} {2:record|records} again.", \
	  "Группа {0} {1=один} {1:раз|раза|раз} заново распределяла партиции (ребалансировка); повторно {2:доставлена|доставлены|доставлено} {2} {2:запись|записи|записей}.") \
	X(A_LOG_NONE, "kchaos found no known messages in the logs of {0} during this time.", "В логах {0} за это время нет известных kchaos сообщений.") \
	X(A_LOG_NOBODY, "No node ran during the whole time.", "Ни один узел не проработал всё это время.") \
	X(A_LOG_UNKNOWN, "The cluster has no node {0}.", "В кластере нет узла {0}.") \
	X(A_LOG, "Summary of the log of {0}:", "Сводка по логу {0}:") \
	X(A_BACK_ISR, "{0}: all replicas in sync", "{0}: все реплики синхронны") \
	X(A_BACK_STEPS, "The first step of the recovery came at {0}, the last one at {1}.", \
	  "Первый шаг восстановления пришёлся на отметку {0}, последний — на {1}.") \
	X(A_BACK_NOTHING, "Nothing had to recover during this time.", "За это время нечему было восстанавливаться.") \
	X(A_NOT_BACK_ISR, "Not all replicas of {0} were in sync before it ended.", "К концу этих фаз синхронны были не все реплики {0}.") \
	X(A_EXPECT, "{0} of {1} {1:expectation holds|expectations hold}.", "Выполнено ожиданий: {0} из {1}.") \
	X(A_EXPECT_ROW, "{0}: {1}; observed: {2}", "{0}: {1}; наблюдалось: {2}") \
	X(A_EXPECT_NONE, "There are no expectations for this part.", "Здесь ничего не ожидалось.") \
	/* conclusions */ \
	X(C_CONTROLLER, "The active controller changed {0} {0:time|times}.", "Активный контроллер сменился {0=один} {0:раз|раза|раз}.") \
	X(C_CONTROLLER_NO, "The active controller did not change.", "Активный контроллер не менялся.") \
	X(C_NO_QUORUM, "Without an active controller: {0} in all.", "Без активного контроллера в сумме: {0}.") \
	X(C_ALL_SYNC, "At the end all {0} replicas of all topics, Kafka's own included, were in sync.", \
	  "В конце синхронны все реплики всех топиков, включая служебные: {0}.") \
	X(C_NOT_SYNC, "At the end {0} of {1} replicas of all topics, Kafka's own included, were in sync.", \
	  "В конце синхронны {0} из {1} реплик всех топиков, включая служебные.") \
	X(A_ALL_SILENT, "{0} ({1}): with an interruption: {2} of {3} in time; no broker answered for {4}.", \
	  "{0} ({1}): с перерывом: вовремя {2} из {3}; ни один брокер не отвечал {4}.")
/* clang-format on */

#endif

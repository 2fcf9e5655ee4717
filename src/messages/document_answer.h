/* document_answer.h - sentences of the document: answers to the scenario's questions, and conclusions. */
#ifndef MESSAGES_DOCUMENT_ANSWER_H
#define MESSAGES_DOCUMENT_ANSWER_H

/* clang-format off */
#define ANSWER_PHRASES(X) \
	X(QUESTION, "**{0}. {1}**", "**{0}. {1}**") \
	X(QUESTION_SCOPE, "_About: {0}._", "_О фазах: {0}._") \
	X(QUESTION_UNREACHED, "No answer: the run ended before {0}.", "Ответа нет: прогон не дошёл до {0}.") \
	X(NO_DATA, "No answer: the run has no such measurements.", "Ответа нет: ничего подобного не измерялось.") \
	X(NOT_OBSERVED, "No answer: the run has no monitoring data.", "Ответа нет: наблюдатель ничего не записал.") \
	X(A_SERVED_ALL, "{0} ({1}): yes, without interruption: everything due was served in time ({2}).", "{0} ({1}): да, без перерыва: всё, что требовалось, обслужено вовремя ({2}).") \
	X(A_SERVED_LATE, "{0} ({1}): yes, without an outage; {2} of {3} were served in time, the others late.", "{0} ({1}): да, без простоя; вовремя {2} из {3}, остальное позже.") \
	X(A_SERVED_NO_WINDOW, "{0} ({1}): {2} of {3} were served in time; no stretch was long enough to count as an outage.", "{0} ({1}): вовремя {2} из {3}; ни один отрезок не был достаточно длинным, чтобы считаться простоем.") \
	X(A_SERVED_SOME, "{0} ({1}): with an interruption: {2} of {3} in time; the longest outage of a part was {4}.", \
	  "{0} ({1}): с перерывом: вовремя {2} из {3}; наибольший простой одной части — {4}.") \
	X(A_SERVED_NONE, "{0} ({1}): no: none of {2} was served in time; out for {3}.", "{0} ({1}): нет: вовремя не обслужено ничего из {2}; простой {3}.") \
	X(A_OUT_FROM, "It was unavailable from {0} to {1}.", "Простой длился с {0} до {1}.") \
	X(A_OUT_OPEN, "It was unavailable from {0} until the end of the measurement.", "Простой начался в {0} и до конца измерения не закончился.") \
	X(A_OUT_IDLE, "{0} ({1}): nothing was due; the longest outage of a part was {2}.", "{0} ({1}): ничего не требовалось; наибольший простой одной части — {2}.") \
	X(A_ALL_OUT, "All partitions together were unavailable for {0}.", "Все части сразу были недоступны {0}.") \
	X(A_NEVER_ALL, "At least one partition was available at all times.", "Все части сразу не были недоступны ни разу.") \
	X(A_SERVED_WHEN_DUE, "{0} ({1}): {2} of {3} were served in time.", "{0} ({1}): вовремя {2} из {3}.") \
	X(A_OUT_WHOLE, "That is a part of an outage of {0}, from {1} to {2}.", "Это часть простоя длиной {0}, с {1} до {2}.") \
	X(A_OUT_WHOLE_OPEN, "That is a part of an outage from {0} until the end of the measurement.", \
	  "Это часть простоя, который начался в {0} и до конца измерения не закончился.") \
	X(A_REASON, "Reason: {0} — {1}.", "Причина: {0} — {1}.") \
	X(A_ERRORS, "{0}: {1}.", "{0}: {1}.") \
	X(A_ERRORS_NONE, "{0}: no errors.", "{0}: ошибок не было.") \
	X(A_ERRORS_LATE, "{0}: no errors, because the client retried; {1} {1:response was|responses were} late.", "{0}: ошибок не было: клиент повторял попытки, и {1} {1:ответ пришёл|ответа пришли|ответов пришли} поздно.") \
	X(A_ERROR, "{0} × `{1}` ({2})", "{0} × `{1}` ({2})") \
	X(A_LATENCY, "{0}: from due time to answer p50 {1}, p95 {2}, p99 {3}, p99.9 {4}, at most {5}; {6} {6:answer|answers}.", \
	  "{0}: от срока до ответа p50 {1}, p95 {2}, p99 {3}, p99.9 {4}, не больше {5}; {6} {6:ответ|ответа|ответов}.") \
	X(A_LATENCY_NONE, "{0}: no latency, because there were no responses.", "{0}: ответов не было, поэтому нет и задержки.") \
	X(A_RATE, "{0}: {1} records/s of {2} due were served in time on average.", "{0}: вовремя в среднем {1} {1:запись|записи|записей}/с из {2} запланированных.") \
	X(A_CONTROLLER_NONE, "There was no active controller during the whole time: {0}.", "Контроллера не было всё это время: {0}.") \
	X(A_NODES, "At {0}:", "В {0}:") \
	X(A_ACTIVE, "Active controller: {0}. Replicas in sync: {1} of {2} in all topics.", \
	  "Активный контроллер: {0}. Синхронных реплик во всех топиках: {1} из {2}.") \
	X(A_SIZES, "On disk at {0}: {1}.", "На дисках в {0}: {1}.") \
	X(A_ON_ALL, "So each record of {0} is on {1} {1:broker|brokers}.", "Значит, каждая запись {0} есть на {1} {1:брокере|брокерах|брокерах}.") \
	X(A_BEAR_WRITE, "{0} (acks={1}, {2} {2:replica|replicas}, min.insync.replicas {3}): {4} of a partition's brokers may be down; with more down it cannot write.", \
	  "{0} (acks={1}, реплик {2}, min.insync.replicas {3}): из брокеров раздела допустимо потерять {4}; если откажет больше, запись невозможна.") \
	X(A_BEAR_LEADER, "{0} (acks={1}): a living leader is enough, so {2} of a partition's {3} brokers may be down, one after the other; what the leader had not passed on may then be lost.", \
	  "{0} (acks={1}): достаточно живого лидера, поэтому по очереди допустимо потерять {2} из {3} брокеров раздела; непереданное лидером при этом может потеряться.") \
	X(A_BEAR_UNKNOWN, "{0} (acks={1}): how many brokers may be down depends on min.insync.replicas, which is not known.", \
	  "{0} (acks={1}): сколько брокеров могут отказать, зависит от min.insync.replicas, а оно неизвестно.") \
	X(A_BEAR_NONE, "{0} (acks={1}) cannot write at all: min.insync.replicas is {3}, with {2} {2:replica|replicas}.", \
	  "{0} (acks={1}) не может писать вовсе: min.insync.replicas — {3}, а реплик {2}.") \
	X(A_BEAR_READ, "{0} reads from the leader of a partition: it needs a living one, and in a group a coordinator as well.", "{0} читает у лидера раздела: нужен живой лидер, а для группы ещё и координатор.") \
	X(A_BEAR_SAID, "This follows from the settings; the sections about the phases show what happened.", "Это следует из настроек; что было на деле, сказано в фазах.") \
	X(A_GROUP, "The group of {0} was rebalanced {1} {1:time|times} and was delivered {2} {2:record|records} again.", \
	  "Группа {0}: {1} {1:ребалансировка|ребалансировки|ребалансировок}; повторно {2:доставлена|доставлены|доставлено} {2} {2:запись|записи|записей}.") \
	X(A_LOG_NONE, "kchaos found no known messages in the logs of {0} during this time.", "В журналах {0} за это время нет строк с известным смыслом.") \
	X(A_LOG_NOBODY, "No node ran during the whole time.", "Ни один узел не проработал всё это время.") \
	X(A_LOG_UNKNOWN, "The cluster has no node {0}.", "В кластере нет узла {0}.") \
	X(A_LOG, "Summary of the log of {0}:", "Что говорит журнал {0}:") \
	X(A_BACK_NODES, "Nodes that responded again: {0}.", "Узлы снова ответили: {0}.") \
	X(A_BACK_NODE, "{0} at {1}", "{0} в {1}") \
	X(A_BACK_CONTROLLER, "An active controller was there at {0} ({1}).", "Активный контроллер появился в {0} ({1}).") \
	X(A_BACK_ISR, "All replicas of {0} were in sync at {1}.", "Все реплики {0} синхронны с {1}.") \
	X(A_BACK_SERVED, "{0}: everything was served again at {1}.", "{0}: всё снова обслуживается с {1}.") \
	X(A_BACK_NOTHING, "Nothing had to recover during this time.", "За это время нечему было восстанавливаться.") \
	X(A_NOT_BACK_ISR, "Not all replicas of {0} were in sync before it ended.", "До конца этого отрезка синхронны были не все реплики {0}.") \
	X(A_EXPECT, "{0} of {1} {1:expectation holds|expectations hold}.", "Выполнено ожиданий: {0} из {1}.") \
	X(A_EXPECT_ROW, "{0}: {1}; observed: {2}", "{0}: {1}; наблюдалось: {2}") \
	X(A_EXPECT_NONE, "There are no expectations for this part.", "Здесь ничего не ожидалось.") \
	/* conclusions */ \
	X(C_CONTROLLER, "The active controller changed {0} {0:time|times}.", "Активный контроллер сменился {0} {0:раз|раза|раз}.") \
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

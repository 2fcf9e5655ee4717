/* findings.h - sentences of the findings: evidence for the reasons of outages, and notes on the measurement. */
#ifndef MESSAGES_FINDINGS_H
#define MESSAGES_FINDINGS_H

/* clang-format off */
#define FINDING_PHRASES(X) \
	/* parts of sentences */ \
	X(UNTIL, "until {0}", "до {0}") \
	X(BEYOND, "beyond {0}", "и после {0}") \
	X(UNKNOWN_NODE, "an unknown node", "неизвестный узел") \
	X(NODE_AFTER_ACTION, "{0} ({1} at {2})", "{0} ({1} на отметке {2})") \
	X(NODE_UNRESPONSIVE, "{0} (no response from {1} on)", "{0} (не отвечает с {1})") \
	X(ANY_BROKER, "any broker", "любой брокер") \
	X(SHARE_IN_PHASE, " ({0}: {1} %)", " ({0}: {1} %)") \
	X(THE_CLUSTER, "the cluster", "кластер") \
	/* evidence of an outage */ \
	X(ALL_BROKERS_DOWN, "all brokers were down from {0} {1}", "ни один брокер не работал с {0} {1}") \
	X(NODE_DOWN, "{0} was down {1}", "{0} не работал {1}") \
	X(PARTITION_LEADERLESS, "{0} had no leader from {1} {2}", "у {0} не было лидера с {1} {2}") \
	X(DEAD_LEADER, "{0} was the leader of {1} {2}", "{0} числился лидером {1} {2}") \
	X(DEAD_IN_ISR, "{0} was in the ISR of {1} {2}", "{0} числился в ISR партиции {1} {2}") \
	X(CUT_OFF_FROM_CLIENTS, "{0} led {1}, but clients could not reach it {2}", \
	  "{0} был лидером {1}, но клиенты не могли с ним связаться {2}") \
	X(BROKER_CUT_OFF, "{0} was running, but clients could not reach it {1}", "{0} работал, но клиенты не могли с ним связаться {1}") \
	X(REPLICA_NOT_CAUGHT_UP, "{0} was running again, but not yet in the ISR of {1} {2}", \
	  "{0} снова работал, но ещё не входил в ISR партиции {1} {2}") \
	X(HELD_WRITE, "{0} had become a leader; it received writes at {1} and confirmed them at {2}, when all replicas had copied them", \
	  "{0} стал лидером; он получил записи на отметке {1}, а подтвердил их на отметке {2}, когда их скопировали все реплики") \
	X(ONLY_REPLICA, "{0} has only one replica, on {1}", "у {0} только одна реплика, на {1}") \
	X(NOT_ELIGIBLE, "{0} was running, but could not become the leader of {1}: only {2} had all records", \
	  "{0} работал, но не мог стать лидером {1}: все записи были только у {2}") \
	X(MACHINE_BUSY, "other programs took {0} % of the CPU time in use from {1} to {2}, and threads of the run waited up to {3} for a CPU", \
	  "с {1} до {2} на другие программы ушло {0} % использованного процессорного времени, а потоки прогона ждали процессора до {3}") \
	X(SMALL_ISR, "the ISR of {0} had {1} {1:member|members} {2}, and min.insync.replicas is {3}", \
	  "в ISR партиции {0} {2} {1:была|было|было} {1} {1:реплика|реплики|реплик}, а min.insync.replicas равно {3}") \
	X(MIN_ISR_UNKNOWN, "the ISR of {0} had {1} {1:member|members}, and min.insync.replicas is unknown", \
	  "в ISR партиции {0} {1:была|было|было} {1} {1:реплика|реплики|реплик}, а значение min.insync.replicas неизвестно") \
	X(GROUP_HAD, "the group '{0}' had", "у группы {0}") \
	X(TRANSACTIONS_HAD, "the transactions of '{0}' had", "у транзакций {0}") \
	X(NO_COORDINATOR, "{0} no coordinator from {1} {2}", "{0} не было координатора с {1} {2}") \
	X(OF_GROUP, "'{0}'", "группы {0}") \
	X(OF_TRANSACTIONS, "the transactions of '{0}'", "транзакций {0}") \
	X(DEAD_COORDINATOR, "{0} was the coordinator of {1} {2}", "{0} числился координатором {1} {2}") \
	X(PARTITION_UNASSIGNED, "no member of '{0}' was assigned {1} from {2} {3}", \
	  "партиция {1} не была назначена никому в группе {0} с {2} {3}") \
	X(FORMER_LEADER_REPORTED, "{0} reported a former leader of {1} {2}", "{0} сообщал клиентам прежнего лидера {1} {2}") \
	X(QUORUM_LEADERLESS, "the quorum had no leader from {0} until {1}", "у кворума не было лидера с {0} до {1}") \
	X(QUORUM_LEADERLESS_ON, "the quorum had no leader from {0} on", "у кворума не было лидера с {0} и до конца") \
	X(TOO_FEW_VOTERS, "{0} of {1} voters {0:was|were} running, and a majority is {2}", \
	  "{0:работал|работали|работали} {0} из {1} голосующих узлов, а для большинства нужно {2}") \
	X(ACTIVE_CONTROLLER_FROM, "{0} was the active controller from {1} on, but was not reached", \
	  "{0} был активным контроллером с {1}, но связи с ним не было") \
	X(NEXT_SUCCESS, "the next successful response came {0} later", "следующий успешный ответ пришёл через {0}") \
	X(LEADER_AVAILABLE, "{0} was the leader of {1} and available from {2} on", \
	  "{0} был лидером {1} и был доступен с {2}") \
	X(AVAILABLE_FROM, "{0} was available from {1} on", "{0}: доступ был возможен с {1}") \
	X(NO_MONITORING_AT, "monitoring has no data at {0}", "на момент {0} данных наблюдения нет") \
	X(STATE_NOT_REPORTED, "no broker reported the state of this partition", \
	  "ни один брокер не сообщил о состоянии этой партиции") \
	X(NO_CAUSE_OBSERVED, "{0} of {1} failed, and no cause was observed", \
	  "причина не обнаружена, но не обслужено {0} из {1}") \
	X(ALL_ANSWERED_LATE, "the cause was not found; all {0} received a response", "причина не найдена; ответы пришли на все запросы ({0})") \
	X(NO_CAUSE_BETWEEN, "no cause was found for the time from {0} to {1}", \
	  "для промежутка с {0} до {1} причина не найдена") \
	X(ACTIVE_FAULTS, "in effect then: {0}", "действовали: {0}") \
	X(FAULT_AT, "{0} at {1}", "{0} на отметке {1}") \
	X(NODE_SILENT_AT, "{0} did not respond to the observer at {1}", "{0} не отвечал на запросы kchaos на отметке {1}") \
	X(RESPONSE_TOOK, "{0} took {1} to respond to the write of {2}", \
	  "{0} ответил на запись, отправленную в {2}, через {1}") \
	X(ENDED_BY_ITSELF, "{0} ended by itself at {1}", "{0} завершился сам на отметке {1}") \
	X(WITH_EXIT_CODE, "{0}, with exit code {1}", "{0}, с кодом {1}") \
	X(NODE_LOGGED, "the log of {0} says: {1}", "в логе {0}: «{1}»") \
	X(LOG_DIR_FAILED, "{0} had its replica of {1} in {2}, which failed at {3}", "у {0} реплика {1} находилась в каталоге {2}, который отказал на отметке {3}") \
	X(LEADER_WAS_CUT_OFF, "{0} led {1}, but could not reach {2} in its ISR {3}", \
	  "{0} был лидером {1}, но не мог связаться с {2} из своего ISR {3}") \
	X(LEADER_DISCONNECTED, "{0} led {1}, but was in no network {2}", "{0} был лидером {1}, но был отключён от сети {2}") \
	X(FOLLOWER_WAS_CUT_OFF, "{0} was in the ISR of {1}, but could not reach its leader {2}", \
	  "{0} числился в ISR партиции {1}, но не мог связаться с лидером {2}") \
	X(REPLICA_REGISTERED_AGAIN, "{0} was registered, but not yet in the ISR of {1} again {2}", \
	  "{0} был зарегистрирован, но ещё не вернулся в ISR партиции {1} {2}") \
	X(RESPONSES_DROPPED, "{0} got the requests, but its responses were dropped", \
	  "{0} получал запросы, но его ответы отбрасывались") \
	X(NODE_SLOWED, "{0} was slowed {1}", "{0} был замедлен {1}") \
	X(LEADER_SLOWED, "{0}, the leader of {1}, was slowed {2}", "{0}, лидер {1}, был замедлен {2}") \
	X(REPLICA_SLOWED, "{0}, in the ISR of {1}, was slowed {2}", "{0} из ISR партиции {1} был замедлен {2}") \
	X(TRANSACTION_OPEN, "a transaction of '{0}' with records in {1} was open from {2} {3}", "транзакция {0} с записями в {1} была открыта с {2} {3}") \
	X(TRANSACTION_WAITED, "the transactions waited for {0} {1}", "транзакции ждали {0} {1}") \
	X(CONNECTION_WAITED, "writes to {0} waited at {1}, which also led {2}, {3}", \
	  "записи в {0} ждали своей очереди на {1}, который был также лидером {2}, {3}") \
	X(REQUEST_WAITED, "its previous request, for {0}, had no response {1}", "на его предыдущий запрос, к {0}, не было ответа {1}") \
	X(CLIENT_DID_NOT_RUN, "the client of {0} did not run {1}", "клиент {0} не работал {1}") \
	X(APPLICATION_FAILED, "the application responded with errors from {0} on", "приложение отвечало ошибками с {0}") \
	X(OUT_WHILE_NODE_DOWN, "the outage lasted as long as {0} was down, so the client may depend on this node, for example as its only bootstrap server", \
	  "простой длился, пока не работал {0}: возможно, клиент зависит от этого узла, например как от единственного bootstrap-сервера") \
	X(USED_STOPPED_LEADER, "the client had been using {0}", "до этого клиент обращался к {0}") \
	X(MAY_USE_STOPPED_FOLLOWER, "with client.rack the client may have been reading from {0}, which was stopping or down", \
	  "с client.rack клиент мог читать с {0}, который останавливался или не работал") \
	X(NOT_SENT_YET, "not sent, because the previous request had no response yet", "не отправлено: на предыдущий запрос ещё не было ответа") \
	X(ERRORS_SEEN, "{0} x {1}: {2}", "{0} × {1}: {2}") \
	X(OTHER_ERRORS, "{0} other errors", "{0} {0:другая ошибка|другие ошибки|других ошибок}") \
	/* clocks of the hosts */ \
	X(CLOCK_OF_HOST, "of host {0}", "хоста {0}") \
	X(CLOCK_OF_ENGINE, "of the Docker daemon", "машины с Docker") \
	X(CLOCK_NOT_MEASURED, "the clock {0} could not be measured: its times prove nothing", \
	  "часы {0} сверить не удалось, поэтому на их показания полагаться нельзя") \
	X(CLOCK_INEXACT, "the clock {0} is known to within {1} only", "часы {0} сверены лишь с точностью до {1}") \
	X(CLOCK_MOVED, "the clock {0} moved by {1} between {2} and {3}: its times there are unsure by {4}, and more than {5} proves nothing", \
	  "часы {0} сдвинулись на {1} между {2} и {3}: погрешность их показаний там составляет {4}, а при погрешности больше {5} на них полагаться нельзя") \
	/* notes */ \
	X(RECORDED, "{0}", "{0}") \
	X(RECORDED_AT, "{0} (at {1})", "{0} (на отметке {1})") \
	X(NOTE_INTERRUPTED, "the run was interrupted: the analysis covers the data recorded until then; the last second may be missing", \
	  "прогон был прерван: проанализировано то, что записано до этого; последней секунды может не хватать") \
	X(NOTE_UNANSWERED, "{0}: outcomes after {1} are missing, because the run was killed; an outage may be too short or not shown", \
	  "{0}: исходы после отметки {1} не записаны, потому что прогон был убит; простой может быть занижен или не показан") \
	X(FAULT_LAPSED, "{0} was started again at {1}, not by kchaos, and so has lost its fault '{2}'", \
	  "{0} был снова запущен на отметке {1} без участия kchaos, и отказ {2} на нём перестал действовать") \
	X(RECOVERY_HIDDEN, "{0}: no request was sent while one waited for its timeout, so an outage may have ended as much as {1} earlier; lower `timeout`", \
	  "{0}: пока запрос ждал своего таймаута, другие не отправлялись, поэтому простой мог закончиться раньше, самое большее на {1}; уменьшите `timeout`") \
	X(NOTE_TORN_STREAMS, "{0} event streams end with an incomplete line, which was ignored", \
	  "в {0} {0:потоке|потоках|потоках} событий последняя строка неполная; она не учтена") \
	X(NOTE_TORN_LEDGERS, "{0} ledgers end with an incomplete row, which was ignored", \
	  "в {0} {0:файле|файлах|файлах} учёта записей последняя строка неполная; она не учтена") \
	X(NOTE_NEW_EVENTS, "{0} events have a type that this version of kchaos does not know and were ignored", \
	  "{0} {0:событие не учтено|события не учтены|событий не учтено}: эта версия kchaos не знает такого типа") \
	X(NOTE_ACTION_FAILED, "'{0}' at {1} failed: {2}", "действие {0} на отметке {1} не удалось: {2}") \
	X(NOTE_LATE_AFTER, "{0}: late_after ({1}) is less than three times the normal p99 ({2}): short outages may be noise", \
	  "{0}: late_after ({1}) меньше утроенной обычной задержки p99 ({2}), поэтому короткие простои могут быть шумом") \
	X(NOTE_MISSING_ROWS, "{0}: {1} records have no outcome row; they count as unknown", \
	  "{0}: для {1} {1:записи|записей|записей} результат не сохранён и считается неизвестным") \
	X(NOTE_REPEATED_ROWS, "{0}: {1} rows repeat a sequence number and were left out", \
	  "{0}: {1} {1:строка|строки|строк} с повторным номером {1:не учтена|не учтены|не учтено}") \
	X(NOTE_UNASSIGNED_RECORDS, "{0}: {1} records were never assigned to a partition; they count as scheduled, but belong to no outage", \
	  "{0}: {1} {1:запись не попала|записи не попали|записей не попало} ни в одну партицию; такие записи считаются запланированными, но не относятся ни к одному простою") \
	X(NOTE_PERF_NOT_STARTED, "{0}: it did not start: none of its {1} records was sent", \
	  "нагрузка {0} не началась: не отправлена ни одна из {1} {1:записи|записей|записей}") \
	X(NOTE_PERF_INCOMPLETE, "{0}: {1} of its {2} records were handed over; the others were never due", \
	  "{0}: отправлено {1} из {2} {2:записи|записей|записей}; до остальных очередь не дошла") \
	X(NOTE_PERF_GENERATOR, "{0}: the load generator was the bottleneck, because the client's queue was rarely full; the cluster may support a higher rate", \
	  "{0}: узким местом был генератор нагрузки, так как очередь клиента редко заполнялась; возможно, кластер выдержит и большую скорость") \
	X(MONITORING_GAP, "monitoring had a gap of {0}", "наблюдение прерывалось на {0}") \
	X(MONITORING_GAP_AT, "monitoring had a gap of {0} at {1}", "на отметке {1} наблюдение прервалось на {0}") \
	X(NOTE_OUT_OF_MEMORY, "{0} was killed because it ran out of memory (at {1})", \
	  "{0} аварийно завершён из-за нехватки памяти (на отметке {1})") \
	X(NOTE_WALL_CLOCK, "the wall clock moved by {0} relative to the monotonic clock; times from Docker and from the logs of the nodes can be wrong by this amount", \
	  "системные часы сдвинулись на {0} относительно монотонных; на столько же может ошибаться время в событиях Docker и в логах узлов") \
	X(THE_END, "the end", "конца") \
	X(ENGINE, "the Docker daemon", "Docker") \
	X(ENGINE_OF_HOST, "the Docker daemon of host {0}", "Docker на хосте {0}") \
	X(NO_REASON_GIVEN, "no reason given", "причина не названа") \
	X(NOTE_HOST_SILENT, "{0} did not answer from {1} to {2}: whether its nodes ran is unknown, but for what they answered themselves ({3})", \
	  "{0}: нет ответа с {1} до {2}; работали ли его узлы, известно только по их собственным ответам ({3})") \
	X(HOST, "host {0}", "хост {0}") \
	X(CLOCK_AGREED, "agreed with the clock of this machine", "совпадали с часами этой машины") \
	X(CLOCK_BEHIND, "was {0} behind the clock of this machine", "отставали от часов этой машины на {0}") \
	X(CLOCK_AHEAD, "was {0} ahead of the clock of this machine", "спешили относительно часов этой машины на {0}") \
	X(NOTE_CLOCK, "{0}: its clock {1} at the end (measured {2} {2:time|times}); it moved by up to {3} between two measurements, its times are corrected, and unsure by up to {4}", \
	  "{0}: часы в конце {1} ({2} {2:измерение|измерения|измерений}); между двумя измерениями они сдвигались не более чем на {3}; время исправлено, погрешность не больше {4}") \
	X(NOTE_CLIENT, "client: {0}", "клиент: {0}") \
	X(NOTE_LOGS_UNREADABLE, "the logs of the nodes could not be evaluated: {0}", "логи узлов разобрать не удалось: {0}")
/* clang-format on */

#endif

/* programs.h - sentences about the user's programs, groups and topics. */
#ifndef MESSAGES_PROGRAMS_H
#define MESSAGES_PROGRAMS_H

/* clang-format off */
#define PROGRAM_PHRASES(X) \
	X(WATCH_HEADING, "Your programs, groups and topics", "Ваши программы, группы и топики") \
	X(WATCH_GROUP, "group {0}", "группа {0}") \
	X(WATCH_SHARE_GROUP, "share {0}", "общая {0}") \
	X(WATCH_TOPIC, "topic {0}", "топик {0}") \
	X(WATCH_EACH_GROUP, "each group", "каждая группа") \
	X(WATCH_EACH_TOPIC, "each topic", "каждый топик") \
	X(WATCH_GROUP_STALL, "{0} stalled for {1} from {2}", "{0} стояла {1}, начиная с {2}") \
	X(WATCH_TOPIC_STALL, "{0} got no records for {1} from {2}", "{0} не получал записей {1}, начиная с {2}") \
	X(TOPIC_GOT, "{0} got {1} {1:record|records}", "{0} получил {1} {1:запись|записи|записей}") \
	X(TOPIC_GOT_LEAST, "{0} got at least {1} {1:record|records}", "{0} получил не меньше {1} {1:записи|записей|записей}") \
	X(TOPIC_WITH_MARKERS, "{0} (ends of transactions count, too)", "{0} (считая и маркеры транзакций)") \
	X(TOPIC_HAD_BEFORE, "{0} (after {1} that it had when first seen)", "{0} (сверх {1}, которые были в нём к началу наблюдения)") \
	X(TOPIC_GOT_STEADILY, "{0} without a stall", "{0}, простоя не было") \
	X(TOPIC_GOT_WITH_STALL, "{0}, but none for {1} from {2}", "{0}, но не получал их {1}, начиная с {2}") \
	X(TOPIC_GOT_AGAIN, "{0}, the first at {2} after {1} without any", "{0}, первую на отметке {2} после перерыва в {1}") \
	X(TOTALS_MORE, "{0} more {0:topic|topics} got some", "ещё {0} {0:топик получил|топика получили|топиков получили} записи") \
	X(TOTALS_COMPARE, "In all, {0}, which kchaos did not check: compare that with what you sent, as a write that timed out may still arrive, duplicating its retry.", \
	  "За весь прогон {0}; kchaos их не проверял, поэтому сравните это число с тем, что отправила ваша программа: после тайм-аута запись ещё может сохраниться, и тогда повторная отправка даёт дубликат.") \
	X(TOTALS_UNCHECKED, "In all, {0}, which kchaos did not check.", \
	  "За весь прогон {0}; kchaos их не проверял.") \
	X(TOTALS_TITLE, "Records that your topics got, by their offsets", "Сколько записей получили ваши топики, судя по смещениям") \
	X(TOTALS_OUTSIDE, "outside the phases", "вне фаз") \
	X(WATCH_STALL_FROM, "{0} from {1}", "{0}, начиная с {1}") \
	X(WATCH_LAG_UP_TO, "lag up to {0}", "отставание до {0}") \
		X(WATCH_NO_STALL, "{0} had no stall", "{0}: простоя не было") \
	X(WATCH_AS_USUAL, "{0} paused no longer than usual", "{0}: паузы не дольше обычных") \
	X(LOOK_AT_PROGRAMS, "`kchaos report` lists each stall with its fault; your programs' output is in `kchaos logs`", \
	  "`kchaos report` перечисляет все простои и их сбои; вывод ваших программ — в `kchaos logs`") \
	X(WATCH_GROUP_STEADY, "{0} stalled for at most {1}", "{0} стояла не дольше {1}") \
	X(WATCH_TOPIC_STEADY, "{0} was without records for at most {1}", "{0} оставался без записей не дольше {1}") \
	X(WATCH_GROUP_BACK, "{0}; it came back", "{0}; она возобновила работу") \
	X(WATCH_TOPIC_BACK, "{0}; writing came back", "{0}; запись возобновилась") \
	X(WATCH_GROUP_GONE, "{0}; it did not come back", "{0}; она не возобновила работу") \
	X(WATCH_TOPIC_GONE, "{0}; writing did not come back", "{0}; запись не возобновилась") \
	X(WATCH_GROUP_NOT_YET, "{0}; it was not back yet when the run ended", "{0}; к концу прогона она ещё не возобновила работу") \
	X(WATCH_TOPIC_NOT_YET, "{0}; writing was not back yet when the run ended", "{0}; к концу прогона запись ещё не возобновилась") \
	X(WATCH_BACK_UNKNOWN, "{0}; what followed was not observed", "{0}; что было дальше, не наблюдалось") \
	X(WATCH_DRAINED, "{0}; it has caught up", "{0}; отставания не осталось") \
	X(WATCH_BEHIND, "{0}; {1} {1:record|records} behind at the end", "{0}; в конце отставание — {1} {1:запись|записи|записей}") \
	X(WATCH_LAG, "{0} was {1} {1:record|records} behind", "{0} отставала на {1} {1:запись|записи|записей}") \
	X(WATCH_UNSEEN, "{0}; not observed for {1}", "{0}; не наблюдалось {1}") \
	X(WATCH_MAYBE_LONGER, "{0}, so its longest stall may have lasted {1}", "{0}, поэтому самый долгий простой мог длиться {1}") \
	X(WATCH_UNASSIGNED, "{0}; a partition was not assigned to it for {1}", "{0}; одна из партиций не была ей назначена {1}") \
	X(WATCH_LATE_START, "{0}; measured only from its first member at {1}", "{0}; измерено только с появления первого участника в {1}") \
	X(WATCH_NO_MEMBER_YET, "{0} had no member yet", "{0}: участников ещё не было") \
	X(WATCH_NO_COMMITS, "{0} committed no offsets, so its progress was not observed", \
	  "{0} не фиксировала смещений, поэтому её продвижение не наблюдалось") \
	X(WATCH_NO_ACKNOWLEDGEMENTS, "{0}: the brokers reported no acknowledged record, so its progress was not observed", \
	  "{0}: брокеры не сообщили о подтверждённых записях, поэтому её продвижение не наблюдалось") \
	X(WATCH_OVERTAKEN, "{0}; it may have missed up to {1} {1:record|records}, deleted from the log before it had committed that far", \
	  "{0}; она могла пропустить записи, удалённые из журнала раньше, чем она их зафиксировала: не более {1}") \
	X(WATCH_SHARE_OVERTAKEN, "{0}; it may have missed up to {1} {1:record|records}, deleted from the log without its acknowledgement", \
	  "{0}; она могла пропустить записи, удалённые из журнала раньше, чем она их подтвердила: не более {1}") \
	X(WATCH_NO_RECORDS, "{0} got no records", "{0} не получил записей") \
	X(WATCH_NOTHING_TO_READ, "{0} had nothing to read", "{0} не имела записей для чтения") \
	X(WATCH_NO_GROUP, "no group was active", "ни одна группа не работала") \
	X(WATCH_NO_TOPIC, "no topic of yours got records", "ни один ваш топик не получил записей") \
	X(WATCH_NEVER_SEEN, "the brokers did not report {0}", "{0}: брокеры не сообщили данных") \
	X(WATCH_BLIND, "{0} could not be observed all the time; it may have been {1}", \
	  "{0}: наблюдение прерывалось; простой мог достигать {1}") \
	X(WATCH_PARTLY_SEEN, "{0} could not be observed all the time", "{0}: наблюдение прерывалось") \
	X(WATCH_BLIND_AT_END, "{0} could not be observed at the end", "{0}: в конце наблюдения не было") \
	X(WATCH_STOPPED_EARLY, "{0} was stopped together with the producers; if it reads, give it `role: consumer`", \
	  "программа {0} остановлена вместе с продюсерами; если она читает, укажите `role: consumer`") \
	X(WATCH_TOO_MANY, "there are more groups or partitions than can be watched; name those that matter under `watch`", \
	  "групп или партиций больше, чем можно наблюдать; перечислите нужные в `watch`") \
	X(WATCH_MEMBERS, "its members: {0}", "её участники: {0}") \
	X(WATCH_USUAL, "before the first fault: at most {0}", "до первого сбоя: не дольше {0}") \
	X(WATCH_MORE, "{0} more {0:group or topic|groups and topics}", "ещё групп и топиков: {0}") \
	X(EXPECT_STALLED, "longest wait of {0} {1}", "{0}, самый долгий простой: {1}") \
	X(EXPECT_GROUP_LAG, "{0} at most {1} {1:record|records} behind", "{0} отстаёт не более чем на {1} {1:запись|записи|записей}") \
	X(EXPECT_GROUP_LAG_END, "{0} at the end", "{0} в конце") \
	X(PROGRAM_RAN, "{0} ran until it was stopped", "программа {0} сама не завершалась") \
	X(PROGRAM_FINISHED, "{0} finished at {1}", "программа {0} закончила работу на отметке {1}") \
	X(PROGRAM_FINISHED_EARLY, "{0} finished at {1}, before the first fault", "программа {0} закончила работу на отметке {1}, до первого сбоя") \
	X(PROGRAM_RAN_OFTEN, "{0} ran {1} times", \
	  "программа {0} запускалась {1} {1:раз|раза|раз}") \
	X(PROGRAM_ENDED, "{0} exited by itself", "программа {0} завершилась сама") \
	X(PROGRAM_NOT_STOPPED, "{0}; it did not react to SIGTERM and was killed", "{0}; она не ответила на SIGTERM и завершена принудительно") \
	X(OUTPUT_LINES, "{0} printed {1} {1:line|lines}", \
	  "программа {0} вывела {1} {1:строку|строки|строк}") \
	X(OUTPUT_NOTHING, "{0} printed nothing", \
	  "программа {0} ничего не вывела") \
	X(OUTPUT_ERRORS, "{0} with {1}", \
	  "{0} с {1}") \
	X(OUTPUT_GAP, "{0} that the run has kept; others were left out", \
	  "{0}, если считать только сохранённую часть вывода") \
	X(OUTPUT_ALIKE, "{0} such lines, the last at {1}", \
	  "таких строк: {0}, последняя на отметке {1}") \
	X(OUTPUT_ENDED, "{0}; it ended at {1}", \
	  "{0}; она завершилась на отметке {1}") \
	X(OUTPUT_RERUN, "{0}; it was started again at {1}", \
	  "{0}; она запущена заново на отметке {1}") \
	X(OUTPUT_BY_BROKERS, "In these phases, {0}.", \
	  "В этих фазах: {0}.") \
	X(OUTPUT_TERMS, "A topic *gets* a record once consumers can read it, and a group *stalls* while records wait and it saves no new position.", \
	  "Запись *поступает* в топик, когда её можно прочитать, а группа *стоит*, пока записи ждут и она не сохраняет новую позицию.") \
	X(DOES_PROGRAM, "runs {0}", \
	  "выполняет {0}") \
	X(LANE_PROGRAM_ERRORS, "printing errors", \
	  "выводит ошибки") \
	X(LANE_PROGRAM, "program", "программа") \
	X(LANE_SERVICE, "service", "сервис") \
	X(LANE_CONNECTOR, "connector", "коннектор") \
	X(LANE_CONNECTOR_FAILED, "failed", "упал") \
	X(LANE_CONNECTOR_UNASSIGNED, "without a worker", "без исполнителя") \
	X(LANE_GROUP, "group", "группа") \
	X(LANE_TOPIC, "topic", "топик") \
	X(LANE_WORKS_AGAIN, "{0} works again", "{0} снова работает") \
	X(LANE_PROGRAM_RUNS, "running", "запущена") \
	X(LANE_PROGRAM_FINISHED, "finished", "закончила работу") \
	X(LANE_PROGRAM_EXITED, "exited by itself", "завершилась сама") \
	X(LANE_WATCH_STALLED, "stalled", "стоит")
/* clang-format on */

#endif

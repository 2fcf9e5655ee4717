/* clients.h - sentences on transactions, and on clients that an action ended or paused. */
#ifndef MESSAGES_CLIENTS_H
#define MESSAGES_CLIENTS_H

/* clang-format off */
#define CLIENT_PHRASES(X) \
	X(TRANSACTIONS, "{0}: {1} transactions committed, {2} aborted", \
	  "{0}: {1:зафиксирована|зафиксированы|зафиксировано} {1} {1:транзакция|транзакции|транзакций}, {2} {2:отменена|отменены|отменено}") \
	X(TRANSACTIONS_ON_PURPOSE, "({0} on purpose, with {1} {1:record|records})", \
	  "(намеренно — {0}, в них {1} {1:запись|записи|записей})") \
	X(END_TO_END, "from sending to receiving: p50 {0}, p99 {1}, at most {2}", \
	  "от отправки до получения: p50 {0}, p99 {1}, максимум {2}") \
	X(END_TO_END_PHASE, "{0}: p50 {1}, p99 {2}, at most {3}", "{0}: p50 {1}, p99 {2}, максимум {3}") \
	X(END_TO_END_LIMITS, "from sending to receiving", "от отправки до получения") \
	X(BOOTSTRAP_WAS_DOWN, "{0} started anew, and its bootstrap servers ({1}) were down {2}", \
	  "клиент {0} запустился заново, а его bootstrap-серверы ({1}) не работали {2}") \
	X(WORKLOAD_CLIENT, "client: {0}", "клиент: {0}") \
	X(WORKLOAD_IDEMPOTENT, "idempotent", "идемпотентный") \
	X(WORKLOAD_BOOTSTRAP, "bootstrap {0}", "начальное подключение: {0}") \
	X(SETTING_IGNORED, "{0} (no effect)", "{0} (не действует)") \
	X(SETTING_LIMITED, "{0} (set to {1})", "{0} (задано {1})") \
	X(ORIGIN_EXISTING, "existing topic", "существующий топик") \
	X(NOTE_CONFIG, "{0}: {1}", "{0}: {1}") \
	X(TRANSACTIONS_IN_DOUBT, "{0} in doubt", "{0} с неизвестным исходом") \
	X(TRANSACTIONS_TORN, "{0} torn", "{0} {0:видна|видны|видны} лишь частично") \
	X(TRANSACTIONS_VISIBLE, "{0} aborted records visible", \
	  "{0:видна|видны|видно} {0} {0:отменённая запись|отменённые записи|отменённых записей}") \
	X(TRANSACTIONS_COPIED, "{0} records copied, {1} skipped, {2} copied again", \
	  "{0:скопирована|скопированы|скопировано} {0} {0:запись|записи|записей}, пропущено: {1}, скопировано повторно: {2}") \
	X(TRANSACTIONS_UNVERIFIED, "{0} not verified", "не удалось проверить: {0}") \
	X(TRANSACTIONS_FENCED, "{0} {0:producer|producers} fenced", \
	  "{0} {0:продюсер отстранён|продюсера отстранены|продюсеров отстранено}") \
	X(TRANSACTIONS_BLOCKED, "no commit for {0} from {1}", "ни одной фиксации в течение {0}, начиная с {1}") \
	X(TRANSACTIONS_HIDE, "an open transaction hides {0} offsets", \
	  "незавершённая транзакция скрывает {0} {0:смещение|смещения|смещений}") \
	X(COMMIT_TOOK, "a commit took {0} (median), at most {1}", "фиксация занимала {0} (медиана), максимум {1}") \
	X(TRANSACTION_BROKEN, "{0}, but {1} of {2} records can be read: records {3} to {4}, begun {5}, ended {6}", \
	  "{0}, но прочитать можно {1} из {2} {2:записи|записей|записей}: записи с {3} по {4}, начата {5}, завершена {6}") \
	X(COMMITTED, "committed", "зафиксирована") \
	X(ABORTED, "aborted", "отменена") \
	X(IN_DOUBT, "in doubt", "исход неизвестен") \
	X(WORKLOAD_EVERY, "every {0}, time limit {1}", "каждые {0}, тайм-аут {1}") \
	X(WORKLOAD_RECORDS, "{0} records of {1}", "{0} {0:запись|записи|записей} по {1}") \
	X(WORKLOAD_LATE, "late is more than {0}", "опозданием считается больше {0}") \
	X(GROUP_COUNTS, "group {0}, {1} {1:member|members}{2}: {3} {3:rebalance|rebalances}, {4} {4:record|records} delivered again", \
	  "группа {0}, {1} {1:участник|участника|участников}{2}: {3} {3:ребалансировка|ребалансировки|ребалансировок}, {4} {4:запись получена|записи получены|записей получено} повторно") \
	X(GROUP_STATIC, "static members", "статические участники") \
	X(STALE_IS_MISSING, "Such a response counts as missing.", "Такой ответ не засчитывается.") \
	X(CLIENT_LOST, "client {0} {1} at {2}", "клиент {0} {1} на отметке {2}") \
	X(CLIENT_KILLED, "killed", "аварийно завершён") \
	X(CLIENT_STOPPED, "stopped", "остановлен") \
	X(CLIENT_PAUSED, "paused", "приостановлен") \
	X(CLIENT_HAD_NONE, "it had no partition", "партиций у него не было") \
	X(CLIENT_HAD, "{0:partition|partitions} {1} {2}, {3} {3:record|records} delivered again", \
	  "{0:партиция|партиции|партиции} {1} {2}, {3} {3:запись получена|записи получены|записей получено} повторно") \
	X(UNREAD_FOR, "unread for {0}", "без чтения в течение {0}") \
	X(NOT_READ_AGAIN, "not read again", "без чтения до конца прогона")
/* clang-format on */

#endif

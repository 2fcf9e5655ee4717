/* capture.h - sentences about the clients that the capture has seen. */
#ifndef MESSAGES_CAPTURE_H
#define MESSAGES_CAPTURE_H

/* clang-format off */
#define CAPTURE_PHRASES(X) \
	X(CAPTURED_CLIENTS, "Captured clients", "Клиенты в захваченном трафике") \
	X(CAPTURED_SUBJECT, "captured clients", "клиенты в захваченном трафике") \
	X(CAPTURED_HELP, "Clients that are not those of kchaos, as their traffic at the brokers shows them. Records that a client drops before it sends them, or after it has fetched them, cannot be seen there.", \
	  "Сторонние клиенты, какими их показывает трафик на брокерах. Записи, которые клиент отбросил до отправки или после чтения, там не видны.") \
	X(CAPTURED_ON_MACHINE, "{0} on this machine", "{0} на этой машине") \
	X(CAPTURED_NAMELESS, "a client", "клиент") \
	X(CAPTURED_NONE, "the capture shows no client besides kchaos", "в захваченном трафике нет сторонних клиентов") \
	X(CAPTURED_NOT_RECORDED, "the clients and their records were not recorded", "данных о клиентах и их записях нет") \
	X(CAPTURED_TOTAL, "{0} captured {0:client|clients}: {1}", "{0} {0:клиент|клиента|клиентов} в захваченном трафике: {1}") \
	X(CAPTURED_RECORDS, "{0} {0:record|records} acknowledged, {1}, {2}", "подтверждено записей: {0}, {1}, {2}") \
	X(CAPTURED_NO_WRITES, "no write was seen", "операций записи не видно") \
	X(CAPTURED_LOST, "{0} lost", "потеряно: {0}") \
	X(CAPTURED_LOST_LEAST, "at least {0} lost", "потеряно не менее {0}") \
	X(CAPTURED_LOST_OPEN, "losses not observed", "о потерях нет полных данных") \
	X(CAPTURED_TWICE, "{0} duplicated", "сохранено дважды: {0}") \
	X(CAPTURED_TWICE_LEAST, "at least {0} duplicated", "сохранено дважды не менее {0}") \
	X(CAPTURED_TWICE_UNKNOWN, "not known whether {0} {0:is|are} duplicated", "неизвестно, есть ли дубликаты среди одинаковых записей ({0})") \
	X(CAPTURED_TWICE_OPEN, "duplicates not observed", "о дубликатах нет полных данных") \
	X(CAPTURED_LOST_OF, "{0} of {1} acknowledged {1:record|records} of captured clients lost", \
	  "клиенты в захваченном трафике: потеряно {0} из {1} подтверждённых записей") \
	X(CAPTURED_TWICE_OF, "{0} of {1} {1:record|records} of captured clients duplicated", \
	  "клиенты в захваченном трафике: сохранено дважды {0} из {1} записей") \
	X(CAPTURED_COUNT_OPEN, "{0} for captured clients", "клиенты в захваченном трафике: {0}") \
	X(CAPTURED_MORE, "and {0} more in results.json", "и ещё {0} в results.json") \
	X(CAPTURED_LIBRARY_UNKNOWN, "library unknown", "библиотека неизвестна") \
	X(CAPTURED_LIBRARY_INFERRED, "probably {0}", "вероятно, {0}") \
	X(CAPTURED_WRITES, "writes {0} with acks={1}, {2}", "пишет в {0} с acks={1}, {2}") \
	X(CAPTURED_IDEMPOTENT, "idempotent", "идемпотентно") \
	X(CAPTURED_NOT_IDEMPOTENT, "not idempotent", "без идемпотентности") \
	X(CAPTURED_TRANSACTIONAL, "in transactions", "в транзакциях") \
	X(CAPTURED_READS, "reads {0}: {1} {1:record|records} fetched", "читает {0}: получено записей: {1}") \
	X(CAPTURED_GROUP, "group {0}: {1} {1:join|joins}, {2} {2:commit|commits}", "группа {0}: вступлений: {1}, коммитов: {2}") \
	X(CAPTURED_SHARE_GROUP, "share group {0}: {1} {1:join|joins}, {2} {2:request|requests} with acknowledgements", \
	  "общая группа {0}: вступлений: {1}, запросов с подтверждениями: {2}") \
	X(CAPTURED_SESSION, "{0}, session timeout {1}", "{0}, тайм-аут сессии {1}") \
	X(CAPTURED_FIRST_NODE, "first connected to {0}", "первое соединение: {0}") \
	X(CAPTURED_ERRORS, "errors: {0}", "ошибки: {0}") \
	X(CAPTURED_PAUSE, "longest pause {0} from {1}", "самая долгая пауза {0}, начиная с {1}") \
	X(CAPTURED_PAUSE_OPEN, "{0} to the end", "{0} до конца") \
	X(CAPTURED_PAUSE_IDLE, "{0}; no request failed or waited, so it may have been idle", \
	  "{0}; запросы не ждали и не завершались ошибкой, возможно, клиент бездействовал") \
	X(CAPTURED_NO_PAUSE, "no pause of 1 s or more", "пауз от 1 с не было") \
	X(CAPTURED_NEVER_SERVED, "none of its writes or fetches succeeded", "ни одна запись и ни одно чтение не удались") \
	X(CAPTURED_BACK, "available again after each fault", "после каждого сбоя снова обслуживался") \
	X(CAPTURED_NOT_BACK, "not available again after {0}", "больше не обслуживался после сбоя: {0}") \
	X(CAPTURED_BACK_UNKNOWN, "the run does not show whether it is available again after {0}", \
	  "по этому прогону не видно, вернулся ли он после сбоя: {0}") \
	X(CAPTURED_DAMAGE_LOST, "{0} acknowledged {0:record|records} of {1} lost, sent from {2}", \
	  "потеряно подтверждённых записей в {1}: {0}, отправлены с {2}") \
	X(CAPTURED_DAMAGE_TWICE, "{0} {0:record|records} of {1} duplicated, sent from {2}", \
	  "сохранено дважды записей в {1}: {0}, отправлены с {2}") \
	X(CAPTURED_DAMAGE_ABANDONED, "{0} {0:record|records} of {1} neither acknowledged, stored nor sent again, from {2}", \
	  "не подтверждено, не сохранено и не отправлено снова записей в {1}: {0}, с {2}") \
	X(CAPTURED_UNACKNOWLEDGED, "{0} {0:record|records} stored without an acknowledgement", "сохранено без подтверждения записей: {0}") \
	X(CAPTURED_REWRITTEN, "{0} {0:record|records} with the same content written again after a restart", \
	  "после перезапуска снова записано записей с тем же содержимым: {0}") \
	X(CAPTURED_WITH, "{0} ({1})", "{0} ({1})") \
	X(CAPTURED_UNOBSERVED, "not observed: {0}", "нет данных: {0}") \
	X(UNSEEN_TLS, "its connections use TLS", "его соединения используют TLS") \
	X(UNSEEN_GAP, "bytes of its connections are missing in the capture, first at {0}", \
	  "в захваченном трафике не хватает байтов его соединений, впервые на отметке {0}") \
	X(UNSEEN_VERSION, "kchaos cannot read {0}", "kchaos не умеет читать {0}") \
	X(UNSEEN_GARBLED, "some of its traffic could not be read as Kafka's protocol, first at {0}", \
	  "часть его трафика не удалось прочитать как протокол Kafka, впервые на отметке {0}") \
	X(UNSEEN_LIMIT, "its traffic exceeded a limit of the capture, first at {0}", \
	  "его трафик превысил предел захвата, впервые на отметке {0}") \
	X(UNSEEN_ACKS_0, "with acks=0 nothing is acknowledged", "при acks=0 ничто не подтверждается") \
	X(UNSEEN_NOT_READ, "{0} was not verified completely: {1}", "{0}: контрольное чтение не завершено: {1}") \
	X(UNSEEN_NO_READ_BACK, "the run ended before its records were verified", "прогон закончился до контрольного чтения его записей") \
	X(UNSEEN_REMOVED, "{0} {0:record|records} of {1} may have been removed by retention or compaction", \
	  "записи в {1} ({0}) могли быть удалены по сроку хранения или при компактификации") \
	X(UNSEEN_RECREATED, "{1} was deleted and created again, so {0} {0:record|records} cannot be verified", \
	  "топик {1} был удалён и создан заново, поэтому его записи ({0}) проверить нельзя") \
	X(UNSEEN_EQUAL, "{0} {0:record|records} may be duplicated, or be other events with the same content", \
	  "записи ({0}) могут быть дубликатами или другими событиями с тем же содержимым") \
	X(UNSEEN_DROPPED, "{0} {0:packet|packets} of {1} {0:was|were} dropped by the capture", "при захвате на {1} отброшено пакетов: {0}") \
	X(UNSEEN_DROPS_UNKNOWN, "the capture of {0} ended without saying whether it dropped packets", \
	  "захват на {0} завершился, не сообщив, отбрасывал ли он пакеты") \
	X(UNSEEN_PERIOD, "{0} was not captured from {1} to {2}: {3}", "трафик {0} не захватывался с {1} до {2}: {3}") \
	X(UNSEEN_UNFINISHED, "the capture did not run to its end", "захват трафика не дошёл до конца")
/* clang-format on */

#endif

/* history.h - the steps in the history of a record. */
#ifndef MESSAGES_HISTORY_H
#define MESSAGES_HISTORY_H

/* clang-format off */
#define HISTORY_PHRASES(X) \
	X(HISTORY_OF_RECORD, "record {0}", "запись {0}") \
	X(HISTORY_OF_REQUEST, "request {0}", "запрос {0}") \
	X(HISTORY_OF_TRANSACTION, "transaction {0}", "транзакция {0}") \
	X(HISTORY_SENT, "sent by {0} to {1}, with acks={2}", "отправлена клиентом {0} в {1}, acks={2}") \
	X(HISTORY_ON_NODE, "{0} on {1}", "{0} на {1}") \
	X(HISTORY_ASKED, "sent by {0} ({1})", "отправлен клиентом {0} ({1})") \
	X(HISTORY_NOT_SENT, "not sent, because earlier requests had no response yet", "не отправлен: на прежние запросы ещё не было ответа") \
	X(HISTORY_NO_ROW, "its sending was not recorded", "её отправка не записана") \
	X(HISTORY_ACKNOWLEDGED, "acknowledged for {0}", "подтверждена для {0}") \
	X(HISTORY_ACKNOWLEDGED_BY, "acknowledged by {0} for {1}", "подтверждена брокером {0} для {1}") \
	X(HISTORY_ACCEPTED, "accepted", "принят") \
	X(HISTORY_ASSIGNED, "with the id {0}", "идентификатор {0}") \
	X(HISTORY_REJECTED, "rejected", "отказ") \
	X(HISTORY_UNANSWERED, "the sender got no confirmation", "отправитель не получил подтверждения") \
	X(HISTORY_BEGUN, "the transaction of records {0} to {1} began", "началась транзакция с записями от {0} до {1}") \
	X(HISTORY_ENDING, "the producer asked to end the transaction", "продюсер запросил завершение транзакции") \
	X(HISTORY_COMMITTED, "the transaction was committed", "транзакция зафиксирована") \
	X(HISTORY_ABORTED, "the producer took the transaction as aborted", "продюсер считает транзакцию отменённой") \
	X(HISTORY_IN_DOUBT, "the producer did not learn how the transaction ended", "продюсер не узнал, чем закончилась транзакция") \
	X(HISTORY_NO_COMMIT, "no commit of its transaction was seen", "фиксации её транзакции не видно") \
	X(HISTORY_MEMBER, "member {1} of {0}", "{0} (участник {1})") \
	X(HISTORY_READ, "read by {0} from {1}", "прочитана консьюмером {0} из {1}") \
	X(HISTORY_READ_PART, "{0} ({1}) read its record {2}", "{0} ({1}) прочитал её запись {2}") \
	X(HISTORY_UNREAD, "no read by {0} was recorded", "чтение консьюмером {0} не записано") \
	X(HISTORY_UNFINISHED, "{0} ended before it had finished its work on it", "{0} завершился, не закончив её обработку") \
	X(HISTORY_GROUP_COMMIT, "group {0} has committed it", "группа {0} зафиксировала её офсет") \
	X(HISTORY_UNCOMMITTED, "a consumer group has not committed it", "одна из групп консьюмеров его не зафиксировала") \
	X(HISTORY_FOUND_AT, "found at {0}", "найдена в {0}") \
	X(HISTORY_BEHIND, "behind the later record {0}", "после более поздней записи {0}") \
	X(HISTORY_FOUND_IN, "found in {0}", "есть: {0}") \
	X(HISTORY_FOUND_TIMES, "found {1} times in {0}", "есть: {0}, копий: {1}") \
	X(HISTORY_FOUND_AGAIN, "found more than once", "найдена больше одного раза") \
	X(HISTORY_FOUND_PART, "{0} of its {1} records found with read_committed, such as {2}", "с read_committed найдено её записей: {0} из {1}, например {2}") \
	X(HISTORY_COPY_FOUND, "its copy {0} was found", "её копия {0} найдена") \
	X(HISTORY_COPY_MISSING, "its copy {0} is not among the verified records", "её копии {0} нет среди проверенных записей") \
	X(HISTORY_OVERTAKEN, "{0}, behind the later request {1} with its key", "{0}, позади более позднего запроса {1} с тем же ключом") \
	X(HISTORY_BESIDE, "{0}, beside the path", "{0} (вне пути)") \
	X(HISTORY_MISSING, "missing in {0}", "нет: {0}") \
	X(HISTORY_TOO_FEW, "only {1} of its {2} copies found in {0}", "{0}: найдено копий: {1} из {2}") \
	X(HISTORY_PASSES_ON, "not in {0}, which passes ids on", "нет на этапе «{0}», который передаёт идентификаторы дальше") \
	X(HISTORY_UNVERIFIED, "not found, but not all that was written to {0} could be read", "не найдено, но прочитать удалось не всё: {0}") \
	X(HISTORY_NO_IDS, "no id at all was found in {0}", "{0}: не найдено ни одного идентификатора") \
	X(HISTORY_LOG_START, "the log now begins at offset {0}", "лог теперь начинается с офсета {0}") \
	X(HISTORY_COMPACTED, "the topic is compacted", "топик уплотняется") \
	X(HISTORY_OFFSET_TAKEN, "its offset now has record {0}", "по её офсету теперь запись {0}") \
	X(HISTORY_LEADER, "leader of {0}: {1}; in sync: {2}", "лидер {0}: {1}; синхронны: {2}") \
	X(HISTORY_NO_LEADER, "{0} has no leader", "у {0} нет лидера") \
	X(HISTORY_LEFT_OUT, "{0} more {0:step is|steps are} not shown", "не показано шагов: {0}") \
	X(HISTORY_UNTIL, "until {0}", "до {0}") \
	X(HISTORY_END, "at end", "в конце") \
	X(HISTORY_SUCH_AS, "example: {0}", "пример: {0}") \
	X(HISTORY_EXAMPLE, "Example of `{0}`: {1}", "Пример для `{0}`: {1}")
/* clang-format on */

#endif

/* changes.h - sentences about changes in the cluster, and about the records that they removed. */
#ifndef MESSAGES_CHANGES_H
#define MESSAGES_CHANGES_H

/* clang-format off */
#define CHANGE_PHRASES(X) \
	X(EXTERNAL_NO_EXITS, "a node was not seen for a time, and an external cluster does not tell its exits", \
	  "узел какое-то время не наблюдался, а о завершениях внешний кластер не сообщает") \
	X(ROW_NODES_RESPONDING, "nodes responding", \
	  "узлов отвечает") \
	X(UNKNOWN_OTHER_TOPICS, "topics other than the run's own", \
	  "топики, кроме топиков прогона") \
	X(EXTERNAL_NO_LOGS, "The logs of an external cluster are not observed.", \
	  "Логи внешнего кластера не наблюдаются.") \
	X(EXTERNAL_NO_REPLICAS, "The replicas of an external cluster are not compared.", \
	  "Реплики внешнего кластера не сравниваются.") \
	X(NODE_JOINED, "{0} joined the cluster", \
	  "{0} вошёл в кластер") \
	X(NODE_JOINED_EARLY, "{0} joined the cluster, and first responded {1} later", \
	  "{0} вошёл в кластер и впервые ответил через {1}") \
	X(NODE_JOINED_SILENT, "{0} joined the cluster, but never responded", \
	  "{0} вошёл в кластер, но ни разу не ответил") \
	X(NODE_WAS_AWAY, "{0} stopped responding, for {1}", \
	  "{0} перестал отвечать на {1}") \
	X(NODE_STAYED_AWAY, "{0} stopped responding, and did not return", \
	  "{0} перестал отвечать и не вернулся") \
	X(NODE_RETURNED, "{0} responded again", \
	  "{0} снова отвечает") \
	X(MORE_ABSENCES, "the timeline has {0} more {0:absence|absences} of nodes", \
	  "на графике есть ещё отсутствия узлов: {0}") \
	X(NO_BROKER_AWAY, "no broker has gone away until the end, so no restart was measured", \
	  "до самого конца ни один брокер не пропадал, поэтому перезапуск не измерен") \
	X(SKIP_UNFINISHED, "a member was killed before it had finished a record that it had committed already", \
	  "участник был завершён, не обработав запись, смещение которой уже зафиксировал") \
	X(NEXT_SKIP_UNFINISHED, "store each offset of {0} only after processing", \
	  "сохраняйте каждое смещение {0} только после обработки") \
	X(COST_SKIP_UNFINISHED, "a record may come again after a crash", "после сбоя запись может прийти снова") \
	X(SECTION_CHANGES, "Changes in the cluster", "Изменения в кластере") \
	X(SECTION_ASKED, "What was asked", "О чём спрашивали") \
	X(VOTER_LOST, "{0} has a new directory id and no longer votes", \
	  "у {0} новый идентификатор каталога, и он больше не голосует") \
	X(VOTERS_LEFT, "{0}, which leaves {1} {1:voter|voters}, needs {2}", \
	  "{0}: голосующих осталось {1}, а нужно {2}") \
	X(REMEDY_LOST_VOTER, "make {0} a voter again: `kafka-metadata-quorum.sh remove-controller`, then `add-controller`; in a scenario `remove-voter`, then `add-voter`", \
	  "верните {0} в кворум: `kafka-metadata-quorum.sh remove-controller`, затем `add-controller`; в сценарии — `remove-voter`, затем `add-voter`") \
	X(REMEDY_NO_VOTER, "make {0} a voter: `kafka-metadata-quorum.sh add-controller`; in a scenario `add-voter`", \
	  "добавьте {0} в кворум: `kafka-metadata-quorum.sh add-controller`; в сценарии — `add-voter`") \
	X(VOTERS_NOW, "the quorum has {0} {0:voter|voters} now: {1}", \
	  "теперь в кворуме {0} {0:голосующий контроллер|голосующих контроллера|голосующих контроллеров}: {1}") \
	X(TOPIC_CREATED, "topic {0} was created with {1} {1:partition|partitions}", "создан топик {0}, партиций: {1}") \
	X(TOPIC_DELETED, "topic {0} was deleted", "топик {0} удалён") \
	X(TOPIC_VANISHED, "topic {0} vanished: Kafka started with a shorter metadata log", "топик {0} исчез: Kafka запустилась с более коротким журналом метаданных") \
	X(TOPIC_WAS_MISSING, "there was no topic {0} from {1} {2}", "топика {0} не было с {1} {2}") \
	X(NEXT_TOPIC_DELETED, "allow the deletion of {0} to fewer users, or set delete.topic.enable=false: no setting keeps the records of a deleted topic", \
	  "ограничьте право удалять {0} или задайте delete.topic.enable=false: записи удалённого топика не сохранит ни одна настройка") \
	X(PARTITIONS_NOW, "{0} has {1} partitions now, instead of {2}", \
	  "у {0} теперь {1} {1:партиция|партиции|партиций} вместо {2}") \
	X(REASSIGNED, "the reassignment of {0} ended", "перенос {0} завершён") \
	X(REASSIGNED_AFTER, "the reassignment of {0} ended, {1} after it began at {2}", \
	  "перенос {0} завершён через {1} после начала на отметке {2}") \
	X(REASSIGNMENT_CANCELLED, "the reassignment of {0} was cancelled, {1} after it began at {2}", \
	  "перенос {0} отменён через {1} после начала на отметке {2}") \
	X(REASSIGNMENT_OPEN, "a reassignment of {0} began, and did not end in the run", \
	  "перенос {0} начался и до конца прогона не завершился") \
	X(REPLICA_ADDED, "new replica on {0}", "новая реплика на {0}") \
	X(REPLICA_REMOVED, "replica removed from {0}", "реплика удалена с {0}") \
	X(WAITED_FOR_NODE, "it waited for {0}, which was not up until {1}", "он ждал {0}, который не работал до {1}") \
	X(ISR_FLAPPED, "{0} left the ISR of {1} {2} times from here on, and joined it {3} {3:time|times}", \
	  "с этого момента {0} выходил из ISR {1} {2} {2:раз|раза|раз} и возвращался {3} {3:раз|раза|раз}") \
	X(RETENTION_BEGAN, "retention began to delete the oldest records of {0}", \
	  "по сроку или объёму хранения начали удаляться самые старые записи {0}") \
	X(RECORDS_DELETED, "the oldest records of {0} were deleted on request", \
	  "самые старые записи {0} удалены по запросу") \
	X(LOG_START_MOVED, "the oldest records of {0} are gone", "самых старых записей {0} больше нет") \
	X(MEMBER_LEFT, "a member left group {0} at its own request", \
	  "участник вышел из группы {0} по собственному запросу") \
	X(MEMBER_SILENT, "group {0} lost a member that sent no heartbeat within its session timeout", \
	  "из группы {0} исключён участник, у которого истекла сессия") \
	X(MEMBER_NO_POLL, "group {0} lost a member that did not poll within max.poll.interval.ms", \
	  "из группы {0} вышел участник, не запросивший записи за max.poll.interval.ms") \
	X(MEMBER_NO_JOIN, "group {0} lost a member that did not take part in a rebalance in time", \
	  "из группы {0} исключён участник, не успевший пройти ребалансировку") \
	X(REBALANCE_BY_METADATA, "a member of {0} asked for a rebalance, because the metadata of its topics had changed", \
	  "участник группы {0} запросил перераспределение, так как изменились метаданные его топиков") \
	X(TRANSACTION_TIMED_OUT, "the coordinator aborted a transaction of {0} after transaction.timeout.ms", \
	  "координатор отменил транзакцию {0} по истечении transaction.timeout.ms") \
	X(FENCED_BY_TIMEOUT, "it was fenced when its transaction timed out at {0}", \
	  "он был отстранён на отметке {0}, когда истёк срок его транзакции") \
	X(AND_MORE_LIKE_IT, "{0} (and {1} more like it)", "{0} (и ещё подобных: {1})") \
	X(FOLLOWER_NOT_CONNECTED, "{0} could not connect to {1}, the leader of {2}: an attempt failed at {3}", \
	  "{0} не мог подключиться к {1}, лидеру {2}: попытка не удалась на отметке {3}") \
	X(HAD_NEW_ADDRESS, "{0}; {1} had a new address", "{0}; у {1} был новый адрес") \
	X(CONSUMER_WAS_BUSY, "{0} worked on other records without a break from {1} to {2}", \
	  "{0} без перерыва обрабатывал другие записи с {1} до {2}") \
	X(RECORDS_WAITED_ONLY, "{0}, but had records to read for only {1} of it", \
	  "{0}, но записи для чтения были лишь {1} из этого времени") \
	X(RECORDS_REMOVED, "of the acknowledged ones, {0} were deleted from the start of the log and {1} removed by compaction", \
	  "из подтверждённых удалено из начала лога: {0}, при уплотнении: {1}") \
	X(REMOVED_UNSEEN, "retention or compaction removed {0} {0:record|records} before the verification", \
	  "до контрольного чтения по правилам хранения удалено записей: {0}") \
	X(KEYS_RETURNED, "deleted keys are back: compaction removed their tombstones while {0} was out of sync, and it leads with the old values", \
	  "удалённые ключи вернулись: уплотнение убрало отметки об удалении, пока {0} отставал, и он стал лидером со старыми значениями") \
	X(NEXT_KEYS_RETURNED, "raise delete.retention.ms of {0} above the longest time for which a replica can be away", \
	  "сделайте delete.retention.ms у {0} больше самого долгого простоя реплики") \
	X(NEVER_RECEIVED, "{0} never received {1} {1:record|records}", \
	  "{0} так и не получил {1} {1:запись|записи|записей}") \
	X(SKIP_RETENTION, "retention deleted them before it read them", \
	  "они удалены по правилам хранения раньше, чем он их прочитал") \
	X(SKIP_DELETED, "they were deleted on request before it read them", \
	  "они удалены по запросу раньше, чем он их прочитал") \
	X(SKIP_TOMBSTONE, "they were tombstones, which compaction removed before it read them", \
	  "это отметки об удалении, и уплотнение убрало их раньше, чем он их прочитал") \
	X(SKIP_TRUNCATION, "the log was truncated, and they got offsets that it had passed already", \
	  "лог был усечён, и они получили смещения, которые он уже прошёл") \
	X(SKIP_RESET, "they were in the log, but its offset was reset to a later one", \
	  "они были в логе, но его смещение было сброшено на более позднее") \
	X(NEXT_SKIP_RETENTION, "raise {1} of the topic above what {0} can fall behind; the brokers then need more disk space", \
	  "увеличьте {1} топика с запасом на отставание {0}; брокерам понадобится больше места на диске") \
	X(NEXT_SKIP_DELETED, "use {1} only up to the offsets that {0} has committed", \
	  "применяйте {1} только до смещений, которые {0} уже зафиксировал") \
	X(NEXT_SKIP_TRUNCATION, "keep the log from losing what {0} has read: {1}=false, and at least two replicas in sync", \
	  "не давайте логу терять то, что {0} уже прочитал: {1}=false и не менее двух синхронных реплик") \
	X(NEXT_SKIP_RESET, "let {0} start at the oldest record when it has no valid offset, unless a tool sets the offsets of its group", \
	  "начинайте чтение {0} с самой старой записи, когда нет действительного смещения, если смещения его группы не задаёт другая программа") \
	X(HINT_NEW_EPOCH, "idempotence does not prevent duplicates when {0} retries in a new producer epoch; look in `kchaos logs` for `OutOfOrderSequenceException`, which can start one", \
	  "идемпотентность не защищает от повторов {0} в новой эпохе продюсера; найдите в `kchaos logs` ошибку `OutOfOrderSequenceException`, после которой эпоха может смениться") \
	X(HINT_SKIP_MOVED, "look for what set the offsets of the group of {0}, such as `kafka-consumer-groups.sh --reset-offsets`", \
	  "найдите, что изменило смещения группы {0}, например `kafka-consumer-groups.sh --reset-offsets`") \
	X(EXPECT_SKIPPED, "{0} records skipped by consumers{1}", "записей, пропущенных консьюмерами: {0}{1}") \
	X(SKIPPED, "{0} {0:record|records} skipped", "пропущено записей: {0}") \
	X(UNREAD_BY_LATEST, "without a committed offset, auto.offset.reset=latest begins after them; earliest would read them", \
	  "без зафиксированного смещения auto.offset.reset=latest начинает после них; с auto.offset.reset=earliest они были бы прочитаны") \
	X(STILL_UNREAD, "{0} had not received {1} {1:record|records} when the run ended", \
	  "к концу прогона {0} не получил {1} {1:запись|записи|записей}") \
	X(MAY_HAVE_SKIPPED, "{1} {1:record was|records were} deleted that {0} had not committed", \
	  "удалено записей, которые {0} не зафиксировала: {1}") \
	X(EXPECT_INCONSISTENT_OFFSETS, "{0} inconsistent offsets{1}", "офсетов с другой записью: {0}{1}") \
	X(INCONSISTENT_OFFSETS, "{0} acknowledged {0:offset holds|offsets hold} another record", \
	  "подтверждённых офсетов, по которым теперь лежит другая запись: {0}") \
	X(OFFSETS_NOT_RECORDED, "the offsets of {0} are not recorded, because it has `records` instead of a `rate`", \
	  "офсеты нагрузки {0} не записываются: у неё задано `records`, а не `rate`") \
	X(EXPECT_VANISHED, "{0} received records vanished{1}", "исчезнувших после чтения записей: {0}{1}") \
	X(VANISHED, "{0} of {1} received {1:record|records} vanished", "после чтения исчезло {0} из {1} {1:записи|записей|записей}") \
	X(RECEIVED_UNVERIFIED, "{0} received {0:record was|records were} not verified", "не проверено прочитанных записей: {0}") \
	X(STORY_VANISHED, "{0} {0:record|records} of {1} vanished after a consumer had received {0:it|them}", \
	  "{1}: записей, которые исчезли после того, как их получил консьюмер: {0}") \
	X(EXPECT_NONMONOTONIC_POLLS, "{0} nonmonotonic polls{1}", "возвратов консьюмера назад без причины: {0}{1}") \
	X(NONMONOTONIC_POLLS, "{0} {0:step|steps} back in a partition without a reason", "возвратов назад в партиции без причины: {0}") \
	X(POLLS_UNDECIDED, "for {0} {0:step|steps} back, it is unknown whether the log still had the consumer's position", \
	  "возвратов назад, для которых неизвестно, осталась ли в логе позиция консьюмера: {0}") \
	X(NO_CONSUMER_SEEN, "no consuming workload had a record to read", "ни у одной читающей нагрузки не было записей") \
	X(EXPECT_ISR_CHANGES, "{0} changes of the ISR{1}", "изменений ISR: {0}{1}") \
	X(ISR_CHANGES, "{0} {0:change|changes} of the ISR", "{0} {0:изменение|изменения|изменений} ISR") \
	X(NOTHING_ABORTED, "no transaction was aborted; `abort_every` aborts some", \
	  "ни одна транзакция не была отменена; для этого есть `abort_every`") \
	X(NO_SECOND_REPLICA, "no partition had records on two replicas", \
	  "ни у одной партиции не было записей на двух репликах") \
	X(UNTIL_NOT_MET, "phase '{0}' timed out after {1} waiting for `{2}`", "фаза «{0}» напрасно ждала {1} условия `{2}`")
/* clang-format on */

#endif

/* user_data.h - sentences about the topics and groups that are not kchaos' own. Those of entries get the same values: topic,
 * group, count, time and detail. */
#ifndef MESSAGES_USER_DATA_H
#define MESSAGES_USER_DATA_H

/* clang-format off */
#define USER_DATA_PHRASES(X) \
	X(DATA_TRUNCATED, "at least {2} {2:record|records} of {0} lost", \
	  "в {0} потеряно записей: не меньше {2}") \
	X(DATA_RECREATED, "topic {0} was deleted and created again, and lost {2} {2:record|records}", \
	  "топик {0} удалён и создан заново; потеряно записей: {2}") \
	X(DATA_VANISHED, "Kafka came back without its data, and topic {0} lost up to {1} {1:record|records}", \
	  "Kafka запустилась без своих данных, и топик {0} потерял записи: до {1}") \
	X(DATA_DELETED, "topic {0} was deleted with {2} {2:record|records}", \
	  "топик {0} удалён; в нём было записей: {2}") \
	X(DATA_UNCOMPACTED, "compacted topic {0} lost {2} {2:record|records} after the change {4}", \
	  "компактный топик {0} потерял записи после изменения {4}: {2}") \
	X(DATA_DELETED_UNREAD, "at least {2} {2:record|records} of {0} deleted before group {1} read them", \
	  "в {0} удалены записи, которых не прочитала группа {1}: не меньше {2}") \
	X(DATA_OFFSETS_LOST, "group {1} lost its committed offsets in {0}, with {2} {2:record|records} unread", \
	  "группа {1} потеряла закоммиченные смещения в {0}; не прочитано записей: {2}") \
	X(DATA_TOPIC_STOPPED, "topic {0} was busy, and got no records for the last {3}", \
	  "в топик {0} постоянно писали, но последние {3} записей нет") \
	X(DATA_TOPIC_SLOWED, "topic {0} gets {2} % of the records that it got before", \
	  "топик {0} получает {2} % от прежнего потока записей") \
	X(DATA_GROUP_STOPPED, "group {1} stopped: no commit in {0} for the last {3}, {2} {2:record|records} behind", \
	  "группа {1} остановилась: последние {3} нет коммитов в {0}, отставание {2} {2:запись|записи|записей}") \
	X(DATA_UNCLEAN_UNSEEN, "{0} may have lost records: a leader came from outside the last ISR, or reports an earlier end", \
	  "в {0} могли пропасть записи: лидер выбран не из последнего ISR или сообщает более ранний конец лога") \
	X(DATA_IDLE_OFFSETS_GONE, "the offsets of idle group {1} in {0} were deleted or have expired, with {2} {2:record|records} unread", \
	  "смещения неактивной группы {1} в {0} удалены или истекли; не прочитано записей: {2}") \
	X(DATA_WILL_DELETE, "{0}: {4} will delete {2} {2:record|records} that group {1} has not read", \
	  "{0}: {4} удалит записи, которых не прочитала группа {1}: {2}") \
	X(DATA_MAY_DELETE, "{0}: {4} may delete some of the {2} {2:record|records} that group {1} has not read", \
	  "{0}: {4} может удалить часть записей, которых не прочитала группа {1} (всего их {2})") \
	X(DATA_PURGED_UNSEEN, "at least {2} {2:record|records} of {0} deleted early, and no group is known to have read them", \
	  "в {0} досрочно удалены записи (не меньше {2}), и неизвестно, прочитала ли их какая-нибудь группа") \
	X(DATA_PURGED, "at least {2} {2:record|records} of {0} deleted early; its groups had read them", \
	  "в {0} досрочно удалены записи (не меньше {2}); группы их уже прочитали") \
	X(DATA_MAY_SKIP, "group {1} has no offset in the new partitions of {0}, which have {2} {2:record|records}; with auto.offset.reset=latest it skips what comes before it finds them", \
	  "у группы {1} нет смещений в новых партициях {0} (записей в них: {2}); с auto.offset.reset=latest она пропустит всё, что запишут, пока она их не найдёт") \
	X(DATA_DROPS_OLD, "{0}: {4} removes old records", \
	  "{0}: {4} удаляет старые записи") \
	X(DATA_WEAKENED, "{0}: {4} weakens durability", \
	  "{0}: {4} снижает надёжность хранения") \
	X(DATA_UNCLEAN, "{0} got a leader from outside the last ISR, which lacked no record that was seen", \
	  "в {0} лидер выбран не из последнего ISR; все замеченные записи у него есть") \
	X(DATA_REWOUND, "the offsets of group {1} in {0} went back by {2} {2:record|records}", \
	  "смещения группы {1} в {0} откатились на {2} {2:запись|записи|записей}") \
	X(DATA_JUMPED, "the offsets of group {1} in {0} jumped over {2} {2:record|records} while it had no members", \
	  "смещения группы {1} в {0} перескочили через {2} {2:запись|записи|записей}, пока в ней не было участников") \
	X(DATA_SETTING, "{0}: {4}", \
	  "{0}: {4}") \
	X(DATA_LEADERS, "the leaders ended up on few brokers ({4}); a preferred election spreads them", \
	  "лидеры собрались на немногих брокерах ({4}); выборы предпочтительных лидеров распределят их") \
	X(DATA_UP_TO, "up to {0}", \
	  "до {0}") \
	X(DATA_SIGN_UNCLEAN, "{0} when a leader came from outside the last ISR", \
	  "{0}, когда лидер был выбран не из последнего ISR") \
	X(DATA_SIGN_SETTING, "{0}, after the change {1}", \
	  "{0}, после изменения {1}") \
	X(DATA_SIGN_ACL_REMOVED, "{0}; an ACL was removed ({1})", \
	  "{0}; удалено правило ACL ({1})") \
	X(DATA_SIGN_ACL_DENIES, "{0}; a new ACL denies ({1})", \
	  "{0}; добавлен запрет в ACL ({1})") \
	X(DATA_SIGN_ACL_FIRST, "{0}; its first ACL was added ({1})", \
	  "{0}; добавлено первое правило ACL ({1})") \
	X(DATA_SIGN_QUOTA, "{0}; a quota was set ({1})", \
	  "{0}; задана квота ({1})") \
	X(DATA_SIGN_MEMBERS, "{0}, although it has members", \
	  "{0}, хотя в ней есть участники") \
	X(DATA_SIGN_LEADER, "{0}; it ended when a leader changed", \
	  "{0}; это началось при смене лидера") \
	X(DATA_MAY_BE_JOB, "{0}; a job may have ended", \
	  "{0}; возможно, завершилось задание") \
	X(DATA_MORE, "{0} (and {1} more of this kind)", \
	  "{0} (и ещё подобных случаев: {1})") \
	X(DATA_WARNING, "warning: {0}", \
	  "предупреждение: {0}") \
	X(DATA_CHANGED, "changed: {0}", \
	  "изменено: {0}") \
	X(DATA_TOPICS, "{0} {0:topic|topics}", \
	  "{0} {0:топик|топика|топиков}") \
	X(DATA_GROUPS, "{0} {0:group|groups}", \
	  "{0} {0:группа|группы|групп}") \
	X(DATA_WATCHED, "{0}, watched for {1} before", \
	  "{0}, наблюдение {1} до начала") \
	X(DATA_NO_LOSS, "{0}: their offsets show no loss", \
	  "{0}: по их смещениям потерь не видно") \
	X(DATA_SHOW_LOSS, "The offsets of your topics show a loss: {0}", \
	  "По смещениям ваших топиков видна потеря: {0}") \
	X(DATA_STILL_BUSY, "still busy: {0}", \
	  "по-прежнему в работе: {0}") \
	X(DATA_OLD_LOGINS, "{0}, but a changed password would stop them only at their next connection", \
	  "{0}, но изменённый пароль остановил бы их только при следующем подключении") \
	X(DATA_COVERED, "the offsets of your {0}", \
	  "смещения: ваши {0}") \
	X(DATA_UNCHECKED_TOPICS, "the offsets of {0}", \
	  "смещения в {0}") \
	X(DATA_UNCHECKED_GROUPS, "{1:group|groups} {0}", \
	  "{1:группа|группы|группы} {0}") \
	X(DATA_UNCHECKED_ALL_GROUPS, "your groups", \
	  "ваши группы") \
	X(DATA_HIDDEN_GROUPS, "groups that the credentials may not describe", \
	  "группы, на описание которых у учётной записи нет прав") \
	X(DATA_UNCHECKED_SETTINGS, "the settings of {0}", \
	  "настройки {0}") \
	X(DATA_UNCHECKED_WRITERS, "whether the writers of {0} still work", \
	  "работают ли ещё продюсеры {0}") \
	X(DATA_UNCHECKED_READERS, "whether {1:group|groups} {0} still {1:works|work}", \
	  "{1:работает ли ещё группа|работают ли ещё группы|работают ли ещё группы} {0}") \
	X(DATA_NOT_TOLD, "the brokers did not tell", \
	  "брокеры не сообщили") \
	X(DATA_NO_SIGN, "rarely busy, or quiet for no visible reason", \
	  "работа редкая или прекратилась без видимой причины") \
	X(INCLUDE_GROUP_ACLS, "allow Describe on all groups; share groups are not followed", \
	  "разрешите Describe для всех групп; группы с общим доступом не отслеживаются") \
	X(INCLUDE_BEFORE, "give a rare client three of its pauses with `--before`, or name it in `--ignore`", \
	  "для редкого клиента задайте в `--before` время трёх его пауз или укажите имя в `--ignore`") \
	X(DATA_IF_INTENDED, "{0}; if that is intended, use `--ignore`", \
	  "{0}; если так задумано, укажите `--ignore`") \
	X(FIX_DATA_UNCLEAN, "turn off unclean elections for {0}, and ask `kchaos what-if --stop` before each stop; a partition then waits for its last replica", \
	  "отключите нечистые выборы для {0} и перед каждой остановкой вызывайте `kchaos what-if --stop`; тогда партиция будет ждать свою последнюю реплику") \
	X(FIX_DATA_TRUNCATED, "look for `Truncating` and for an empty log of {0} in the brokers' logs", \
	  "поищите в логах брокеров `Truncating` и пустой лог {0}") \
	X(FIX_DATA_INTENDED, "if that is intended, name {0} in `--ignore`", \
	  "если так задумано, укажите {0} в `--ignore`") \
	X(FIX_DATA_REVERT, "revert that change; if it is intended, name {0} in `--ignore`", \
	  "отмените это изменение; если так задумано, укажите {0} в `--ignore`") \
	X(FIX_DATA_CLIENT, "look at the log of that client; if it was meant to stop, name {0} in `--ignore`", \
	  "посмотрите лог этого клиента; если он должен был остановиться, укажите {0} в `--ignore`")
/* clang-format on */

#endif

#include "model/kafka/kafka_error.h"

#include "model/kafka/operation.h"

const char *error_class_name(enum error_class c)
{
	static const char *const names[] = {
#define ERROR_CLASS_NAME(id, name) [ERROR_CLASS_##id] = (name),
		ERROR_CLASSES(ERROR_CLASS_NAME)
#undef ERROR_CLASS_NAME
	};

	static_assert(ARRAY_LEN(names) == ERROR_CLASS_COUNT, "one name each");
	return names[c];
}

#define A ERROR_CLASS_AVAILABLE
#define U ERROR_CLASS_UNAVAILABLE
#define S ERROR_CLASS_STALL
#define M ERROR_CLASS_MOVING
#define C ERROR_CLASS_CLIENT
#define G ERROR_CLASS_GROUP
#define O ERROR_CLASS_OTHER

#define HTTP_ERROR(status, class, text)                                  \
	{status, class, "HTTP_" #status,                                 \
	 "the application responded with status " #status " (" text ")", \
	 "приложение ответило со статусом " #status},
#define EXIT_CODE(code)                                                              \
	{1000 + (code), O, "EXIT_" #code, "the command ended with exit code " #code, \
	 "команда завершилась с кодом " #code},

/* Sorted by code, for bsearch(). */
/* clang-format off */
static const struct kafka_error errors[] = {
	{-199, O, "_BAD_MSG", "a response could not be read",
	 "ответ не удалось прочитать"},
	{-198, C, "_BAD_COMPRESSION", "bad or unknown compression",
	 "сжатие неверно или неизвестно"},
	{-197, C, "_DESTROY", "the client is being closed",
	 "клиент закрывается"},
	{-196, C, "_FAIL", "a failure inside the client",
	 "сбой внутри клиента"},
	{-195, M, "_TRANSPORT", "connection refused or lost; what was sent may be written",
	 "соединение не установлено или разорвано; отправленное могло быть записано"},
	{-194, C, "_CRIT_SYS_RESOURCE", "a resource of the client's machine is exhausted",
	 "на машине клиента исчерпан ресурс"},
	{-193, U, "_RESOLVE", "a broker's name could not be resolved",
	 "имя брокера не разрешилось в адрес"},
	{-192, S, "_MSG_TIMED_OUT", "not acknowledged within message.timeout.ms",
	 "нет подтверждения за message.timeout.ms"},
	{-191, A, "_PARTITION_EOF", "the end of the partition was reached",
	 "достигнут конец партиции"},
	{-190, M, "_UNKNOWN_PARTITION", "the client knows no such partition",
	 "клиент не знает такой партиции"},
	{-189, C, "_FS", "a file of the client failed",
	 "сбой файла клиента"},
	{-188, M, "_UNKNOWN_TOPIC", "the client knows no such topic",
	 "клиент не знает такого топика"},
	{-187, U, "_ALL_BROKERS_DOWN", "no connection to any broker was left",
	 "не осталось соединения ни с одним брокером"},
	{-186, C, "_INVALID_ARG", "invalid argument or setting",
	 "неверный аргумент или настройка"},
	{-185, S, "_TIMED_OUT", "a request or call was not answered in time",
	 "на запрос не ответили вовремя"},
	{-184, C, "_QUEUE_FULL", "the client's own queue was full",
	 "собственная очередь клиента заполнена"},
	{-183, U, "_ISR_INSUFF", "fewer replicas in sync than acknowledgements required",
	 "синхронных реплик меньше, чем нужно подтверждений"},
	{-182, M, "_NODE_UPDATE", "a broker's address changed",
	 "адрес брокера изменился"},
	{-181, C, "_SSL", "TLS failed",
	 "сбой TLS"},
	{-180, U, "_WAIT_COORD", "waiting for the group's coordinator",
	 "ожидание координатора группы"},
	{-179, G, "_UNKNOWN_GROUP", "the client knows no such group",
	 "клиент не знает такой группы"},
	{-178, C, "_IN_PROGRESS", "the operation is in progress",
	 "операция ещё выполняется"},
	{-177, C, "_PREV_IN_PROGRESS", "the previous operation is in progress",
	 "предыдущая операция ещё выполняется"},
	{-176, C, "_EXISTING_SUBSCRIPTION", "in conflict with an existing subscription",
	 "противоречит имеющейся подписке"},
	{-175, G, "_ASSIGN_PARTITIONS", "partitions were assigned",
	 "партиции назначены"},
	{-174, G, "_REVOKE_PARTITIONS", "partitions were revoked",
	 "партиции отозваны"},
	{-173, C, "_CONFLICT", "conflicting use of the client",
	 "клиент используется противоречиво"},
	{-172, C, "_STATE", "the client is in the wrong state",
	 "клиент не в том состоянии"},
	{-171, C, "_UNKNOWN_PROTOCOL", "unknown protocol",
	 "неизвестный протокол"},
	{-170, C, "_NOT_IMPLEMENTED", "the client does not implement this",
	 "клиент этого не умеет"},
	{-169, C, "_AUTHENTICATION", "authentication failed",
	 "аутентификация не удалась"},
	{-168, C, "_NO_OFFSET", "no stored offset",
	 "нет сохранённого смещения"},
	{-167, C, "_OUTDATED", "the response describes an earlier state",
	 "ответ отражает прежнее состояние"},
	{-166, U, "_TIMED_OUT_QUEUE", "timed out in the client's queue: never sent",
	 "тайм-аут истёк в очереди клиента: не отправлено"},
	{-165, C, "_UNSUPPORTED_FEATURE", "the broker does not support this",
	 "брокер этого не поддерживает"},
	{-164, M, "_WAIT_CACHE", "waiting for metadata",
	 "ожидание метаданных"},
	{-163, C, "_INTR", "interrupted",
	 "прервано"},
	{-162, C, "_KEY_SERIALIZATION", "the key could not be written",
	 "ключ не удалось записать"},
	{-161, C, "_VALUE_SERIALIZATION", "the value could not be written",
	 "значение не удалось записать"},
	{-160, C, "_KEY_DESERIALIZATION", "the key could not be read",
	 "ключ не удалось прочитать"},
	{-159, C, "_VALUE_DESERIALIZATION", "the value could not be read",
	 "значение не удалось прочитать"},
	{-158, O, "_PARTIAL", "a part of the response is missing",
	 "части ответа не хватает"},
	{-157, C, "_READ_ONLY", "the object is read-only",
	 "объект только для чтения"},
	{-156, C, "_NOENT", "no such thing",
	 "такого нет"},
	{-155, O, "_UNDERFLOW", "a response ended too early",
	 "ответ оборвался"},
	{-154, C, "_INVALID_TYPE", "wrong type",
	 "неверный тип"},
	{-153, C, "_RETRY", "to be tried again",
	 "нужно повторить"},
	{-152, C, "_PURGE_QUEUE", "cancelled before it was sent",
	 "отменено до отправки"},
	{-151, C, "_PURGE_INFLIGHT", "cancelled after it was sent: may be written",
	 "отменено после отправки: могло быть записано"},
	{-150, C, "_FATAL", "the client cannot continue and must be replaced",
	 "клиент не может продолжать работу, его нужно создать заново"},
	{-149, C, "_INCONSISTENT", "the client's state is inconsistent",
	 "состояние клиента противоречиво"},
	{-148, C, "_GAPLESS_GUARANTEE", "continuing would leave a gap in the order",
	 "продолжение нарушило бы порядок"},
	{-147, G, "_MAX_POLL_EXCEEDED", "the application did not poll often enough",
	 "приложение слишком редко опрашивало клиента"},
	{-146, M, "_UNKNOWN_BROKER", "the client knows no such broker",
	 "клиент не знает такого брокера"},
	{-145, C, "_NOT_CONFIGURED", "not configured",
	 "не настроено"},
	{-144, C, "_FENCED", "replaced by another producer or member with the same id",
	 "заменён другим продюсером или участником с тем же идентификатором"},
	{-143, C, "_APPLICATION", "an error of the application",
	 "ошибка приложения"},
	{-142, G, "_ASSIGNMENT_LOST", "the member lost its partitions to other members",
	 "партиции перешли к другим участникам группы"},
	{-141, C, "_NOOP", "nothing was done",
	 "ничего не сделано"},
	{-140, C, "_AUTO_OFFSET_RESET", "no offset to start from",
	 "не с какого смещения начать"},
	{-139, O, "_LOG_TRUNCATION", "records that were read are no longer in the log",
	 "прочитанных записей больше нет в логе"},
	{-138, O, "_INVALID_DIFFERENT_RECORD", "another record of the same batch was invalid",
	 "неверна другая запись того же пакета"},
	{-137, O, "_DESTROY_BROKER", "the client is closing its connection to a broker that is gone",
	 "клиент закрывает соединение с исчезнувшим брокером"},
	{-1, U, "UNKNOWN_SERVER_ERROR", "an unexpected error of the broker",
	 "неожиданная ошибка брокера"},
	{0, A, "NONE", "no error",
	 "ошибки нет"},
	{1, O, "OFFSET_OUT_OF_RANGE", "the log has no such offset: truncated or expired",
	 "такого смещения в логе нет: он обрезан или устарел"},
	{2, O, "CORRUPT_MESSAGE", "the record's checksum is wrong",
	 "контрольная сумма записи неверна"},
	{3, M, "UNKNOWN_TOPIC_OR_PARTITION", "not in this broker's metadata, or not yet",
	 "этого нет в метаданных брокера или ещё нет"},
	{4, C, "INVALID_FETCH_SIZE", "invalid fetch size",
	 "неверный размер чтения"},
	{5, U, "LEADER_NOT_AVAILABLE", "the partition has no leader",
	 "у партиции нет лидера"},
	{6, M, "NOT_LEADER_OR_FOLLOWER", "the leader moved, or the client's metadata is old",
	 "лидер сменился, или метаданные клиента устарели"},
	{7, S, "REQUEST_TIMED_OUT", "a replica or the controller did not answer; may be written",
	 "реплика или контроллер не ответили; могло быть записано"},
	{8, M, "BROKER_NOT_AVAILABLE", "the broker is stopping",
	 "брокер останавливается"},
	{9, M, "REPLICA_NOT_AVAILABLE", "the replica does not exist, or not yet",
	 "реплики нет или ещё нет"},
	{10, C, "MESSAGE_TOO_LARGE", "the record or its batch is larger than the topic allows", "запись или её пакет больше, чем допускает топик"},
	{11, M, "STALE_CONTROLLER_EPOCH", "the request is of an earlier controller",
	 "запрос от прежнего контроллера"},
	{12, C, "OFFSET_METADATA_TOO_LARGE", "the commit's metadata is too large",
	 "метаданные фиксации смещения слишком велики"},
	{13, S, "NETWORK_EXCEPTION", "the server disconnected before it answered",
	 "сервер отключился, не ответив"},
	{14, M, "COORDINATOR_LOAD_IN_PROGRESS", "the coordinator moved and is loading",
	 "координатор сменился и ещё загружается"},
	{15, U, "COORDINATOR_NOT_AVAILABLE", "the group's coordinator has no leader or cannot write",
	 "у координатора группы нет лидера, или он не может писать"},
	{16, M, "NOT_COORDINATOR", "the coordinator moved",
	 "координатор сменился"},
	{17, C, "INVALID_TOPIC_EXCEPTION", "the topic's name is not allowed",
	 "имя топика недопустимо"},
	{18, C, "RECORD_LIST_TOO_LARGE", "the batch is larger than a segment",
	 "пакет больше сегмента"},
	{19, U, "NOT_ENOUGH_REPLICAS", "fewer replicas in sync than min.insync.replicas; not written",
	 "синхронных реплик меньше min.insync.replicas; не записано"},
	{20, U, "NOT_ENOUGH_REPLICAS_AFTER_APPEND", "written, but the ISR fell below min.insync.replicas",
	 "записано, но ISR стал меньше min.insync.replicas"},
	{21, C, "INVALID_REQUIRED_ACKS", "acks is neither 0, 1 nor all",
	 "acks не 0, не 1 и не all"},
	{22, G, "ILLEGAL_GENERATION", "the group has rebalanced since",
	 "в группе с тех пор прошла ребалансировка"},
	{23, G, "INCONSISTENT_GROUP_PROTOCOL", "the members' protocols do not match",
	 "протоколы участников группы не совпадают"},
	{24, C, "INVALID_GROUP_ID", "invalid group id",
	 "неверный идентификатор группы"},
	{25, G, "UNKNOWN_MEMBER_ID", "the group does not know this member",
	 "группа не знает этого участника"},
	{26, C, "INVALID_SESSION_TIMEOUT", "the session timeout is out of the broker's bounds",
	 "session.timeout.ms вне пределов, заданных брокером"},
	{27, G, "REBALANCE_IN_PROGRESS", "the group is rebalancing",
	 "идёт ребалансировка группы"},
	{28, C, "INVALID_COMMIT_OFFSET_SIZE", "the commit is too large",
	 "фиксация смещений слишком велика"},
	{29, C, "TOPIC_AUTHORIZATION_FAILED", "not allowed on this topic",
	 "нет прав на этот топик"},
	{30, C, "GROUP_AUTHORIZATION_FAILED", "not allowed in this group",
	 "нет прав в этой группе"},
	{31, C, "CLUSTER_AUTHORIZATION_FAILED", "not allowed on this cluster",
	 "нет прав на этот кластер"},
	{32, C, "INVALID_TIMESTAMP", "the record's timestamp is out of range",
	 "время записи вне допустимых пределов"},
	{33, C, "UNSUPPORTED_SASL_MECHANISM", "unsupported SASL mechanism",
	 "механизм SASL не поддерживается"},
	{34, C, "ILLEGAL_SASL_STATE", "SASL in the wrong state",
	 "SASL не в том состоянии"},
	{35, C, "UNSUPPORTED_VERSION", "the broker does not support this version",
	 "брокер не поддерживает эту версию"},
	{36, A, "TOPIC_ALREADY_EXISTS", "the topic exists: an earlier attempt may have created it",
	 "топик уже есть: его могла создать прежняя попытка"},
	{37, C, "INVALID_PARTITIONS", "invalid number of partitions",
	 "неверное число партиций"},
	{38, U, "INVALID_REPLICATION_FACTOR", "more replicas requested than unfenced brokers exist",
	 "нужно больше реплик, чем есть работающих брокеров"},
	{39, C, "INVALID_REPLICA_ASSIGNMENT", "invalid replica assignment",
	 "неверное распределение реплик"},
	{40, C, "INVALID_CONFIG", "invalid topic setting",
	 "неверная настройка топика"},
	{41, M, "NOT_CONTROLLER", "the node is not the active controller",
	 "узел не активный контроллер"},
	{42, C, "INVALID_REQUEST", "the broker considers the request invalid",
	 "брокер считает запрос неверным"},
	{43, C, "UNSUPPORTED_FOR_MESSAGE_FORMAT", "the message format does not support this",
	 "формат сообщений этого не поддерживает"},
	{44, C, "POLICY_VIOLATION", "refused by a policy of the broker",
	 "не разрешено правилами брокера"},
	{45, C, "OUT_OF_ORDER_SEQUENCE_NUMBER", "the idempotent producer's sequence has a gap",
	 "в нумерации идемпотентного продюсера пропуск"},
	{46, A, "DUPLICATE_SEQUENCE_NUMBER", "written before: counts as acknowledged",
	 "записано раньше: считается подтверждённым"},
	{47, C, "INVALID_PRODUCER_EPOCH", "a newer producer with the same id exists",
	 "есть более новый продюсер с тем же идентификатором"},
	{48, C, "INVALID_TXN_STATE", "the transaction is in the wrong state",
	 "транзакция не в том состоянии"},
	{49, C, "INVALID_PRODUCER_ID_MAPPING", "the producer id does not belong to the transactional id",
	 "идентификатор продюсера не относится к этому transactional.id"},
	{50, C, "INVALID_TRANSACTION_TIMEOUT", "the transaction timeout is too long",
	 "время ожидания транзакции слишком велико"},
	{51, C, "CONCURRENT_TRANSACTIONS", "another transaction is in progress",
	 "идёт другая транзакция"},
	{52, M, "TRANSACTION_COORDINATOR_FENCED", "the transaction's coordinator moved",
	 "координатор транзакций сменился"},
	{53, C, "TRANSACTIONAL_ID_AUTHORIZATION_FAILED", "not allowed to use this transactional id",
	 "нет прав на этот transactional.id"},
	{54, C, "SECURITY_DISABLED", "security features are disabled",
	 "функции безопасности выключены"},
	{55, O, "OPERATION_NOT_ATTEMPTED", "not attempted, as another part failed",
	 "не выполнялось: не удалась другая часть"},
	{56, U, "KAFKA_STORAGE_ERROR", "the broker's log directory failed",
	 "каталог данных брокера отказал"},
	{57, C, "LOG_DIR_NOT_FOUND", "no such log directory",
	 "такого каталога данных нет"},
	{58, C, "SASL_AUTHENTICATION_FAILED", "SASL authentication failed",
	 "аутентификация SASL не удалась"},
	{59, C, "UNKNOWN_PRODUCER_ID", "the broker does not know the producer any more",
	 "брокер больше не знает этого продюсера"},
	{60, O, "REASSIGNMENT_IN_PROGRESS", "a reassignment is in progress",
	 "идёт перенос реплик"},
	{61, C, "DELEGATION_TOKEN_AUTH_DISABLED", "delegation tokens are disabled",
	 "токены делегирования выключены"},
	{62, C, "DELEGATION_TOKEN_NOT_FOUND", "no such delegation token",
	 "такого токена делегирования нет"},
	{63, C, "DELEGATION_TOKEN_OWNER_MISMATCH", "the delegation token belongs to another user",
	 "токен делегирования принадлежит другому пользователю"},
	{64, C, "DELEGATION_TOKEN_REQUEST_NOT_ALLOWED", "no delegation tokens on this connection",
	 "на этом соединении токены делегирования недопустимы"},
	{65, C, "DELEGATION_TOKEN_AUTHORIZATION_FAILED", "not allowed to use delegation tokens",
	 "нет прав на токены делегирования"},
	{66, C, "DELEGATION_TOKEN_EXPIRED", "the delegation token has expired",
	 "токен делегирования истёк"},
	{67, C, "INVALID_PRINCIPAL_TYPE", "invalid principal type",
	 "неверный вид субъекта"},
	{68, G, "NON_EMPTY_GROUP", "the group has members",
	 "в группе есть участники"},
	{69, G, "GROUP_ID_NOT_FOUND", "no such group",
	 "такой группы нет"},
	{70, M, "FETCH_SESSION_ID_NOT_FOUND", "the broker does not know the fetch session",
	 "брокер не знает этой сессии чтения"},
	{71, M, "INVALID_FETCH_SESSION_EPOCH", "the epoch of the fetch session is invalid",
	 "эпоха сессии чтения неверна"},
	{72, C, "LISTENER_NOT_FOUND", "the leader has no such listener",
	 "у лидера нет такого слушателя"},
	{73, C, "TOPIC_DELETION_DISABLED", "topics may not be deleted",
	 "удалять топики нельзя"},
	{74, M, "FENCED_LEADER_EPOCH", "the request is of an earlier leader epoch",
	 "запрос относится к прежней эпохе лидера"},
	{75, M, "UNKNOWN_LEADER_EPOCH", "the broker does not know this leader epoch yet",
	 "брокер ещё не знает этой эпохи лидера"},
	{76, C, "UNSUPPORTED_COMPRESSION_TYPE", "unsupported compression",
	 "сжатие не поддерживается"},
	{77, O, "STALE_BROKER_EPOCH", "the broker has registered again since",
	 "брокер с тех пор зарегистрировался заново"},
	{78, M, "OFFSET_NOT_AVAILABLE", "the new leader does not know the current high watermark yet",
	 "новый лидер ещё не знает границы подтверждённых записей"},
	{79, G, "MEMBER_ID_REQUIRED", "the member must join with an id",
	 "участник должен войти с идентификатором"},
	{80, O, "PREFERRED_LEADER_NOT_AVAILABLE", "the preferred leader is not available",
	 "предпочтительный лидер недоступен"},
	{81, G, "GROUP_MAX_SIZE_REACHED", "the group is full",
	 "группа заполнена"},
	{82, G, "FENCED_INSTANCE_ID", "another member has taken over this static id",
	 "этот постоянный идентификатор занял другой участник"},
	{83, O, "ELIGIBLE_LEADERS_NOT_AVAILABLE", "no replica may become leader",
	 "ни одна реплика не может стать лидером"},
	{84, O, "ELECTION_NOT_NEEDED", "the requested leader is leader already",
	 "нужный лидер уже выбран"},
	{85, O, "NO_REASSIGNMENT_IN_PROGRESS", "no reassignment is in progress",
	 "переноса реплик нет"},
	{86, G, "GROUP_SUBSCRIBED_TO_TOPIC", "the group is subscribed to the topic",
	 "группа подписана на топик"},
	{87, C, "INVALID_RECORD", "the broker rejected the record as invalid",
	 "брокер отклонил запись как неверную"},
	{88, M, "UNSTABLE_OFFSET_COMMIT", "an offset commit is not yet decided",
	 "фиксация смещения ещё не решена"},
	{89, C, "THROTTLING_QUOTA_EXCEEDED", "over the quota",
	 "превышена квота"},
	{90, C, "PRODUCER_FENCED", "a newer producer has this transactional id",
	 "этот transactional.id у более нового продюсера"},
	{91, C, "RESOURCE_NOT_FOUND", "no such thing",
	 "такого нет"},
	{92, C, "DUPLICATE_RESOURCE", "the same name was given twice",
	 "одно имя указано дважды"},
	{93, C, "UNACCEPTABLE_CREDENTIAL", "the credential was refused",
	 "учётные данные отвергнуты"},
	{94, O, "INCONSISTENT_VOTER_SET", "not a voter",
	 "не голосующий узел"},
	{95, O, "INVALID_UPDATE_VERSION", "the version of the update is invalid",
	 "версия обновления неверна"},
	{96, U, "FEATURE_UPDATE_FAILED", "a feature could not be changed",
	 "возможность не удалось изменить"},
	{97, O, "PRINCIPAL_DESERIALIZATION_FAILURE", "a forwarded request could not be read",
	 "пересланный запрос не удалось прочитать"},
	{98, O, "SNAPSHOT_NOT_FOUND", "the snapshot does not exist",
	 "такого снимка нет"},
	{99, O, "POSITION_OUT_OF_RANGE", "the position is outside the snapshot",
	 "позиция за пределами снимка"},
	{100, M, "UNKNOWN_TOPIC_ID", "no topic has this id, or not yet",
	 "топика с таким идентификатором нет или ещё нет"},
	{101, O, "DUPLICATE_BROKER_REGISTRATION", "the broker's old session has not expired",
	 "прежняя сессия брокера ещё не истекла"},
	{102, O, "BROKER_ID_NOT_REGISTERED", "the broker is not registered",
	 "брокер не зарегистрирован"},
	{103, M, "INCONSISTENT_TOPIC_ID", "the topic was deleted and created again",
	 "топик удалён и создан заново"},
	{104, C, "INCONSISTENT_CLUSTER_ID", "the node is of another cluster",
	 "узел из другого кластера"},
	{105, O, "TRANSACTIONAL_ID_NOT_FOUND", "no producer has this transactional id",
	 "продюсера с таким transactional.id нет"},
	{106, M, "FETCH_SESSION_TOPIC_ID_ERROR", "the fetch session mixes topic ids",
	 "сессия чтения смешивает идентификаторы топиков"},
	{107, O, "INELIGIBLE_REPLICA", "the replica may not join the ISR",
	 "реплика не может войти в ISR"},
	{108, O, "NEW_LEADER_ELECTED", "the change of the ISR led to a new leader",
	 "изменение ISR дало нового лидера"},
	{109, O, "OFFSET_MOVED_TO_TIERED_STORAGE", "the record is in remote storage only",
	 "запись есть только в удалённом хранилище"},
	{110, G, "FENCED_MEMBER_EPOCH", "the member is of an earlier epoch",
	 "участник из прежней эпохи"},
	{111, G, "UNRELEASED_INSTANCE_ID", "another member still has this static id",
	 "этот постоянный идентификатор ещё у другого участника"},
	{112, G, "UNSUPPORTED_ASSIGNOR", "the group has no such assignor",
	 "у группы нет такого способа распределения"},
	{113, G, "STALE_MEMBER_EPOCH", "the member must wait for its new epoch",
	 "участник должен дождаться новой эпохи"},
	{114, C, "MISMATCHED_ENDPOINT_TYPE", "the request needs a listener of a broker, not of a controller",
	 "запросу нужен слушатель брокера, а не контроллера"},
	{115, C, "UNSUPPORTED_ENDPOINT_TYPE", "the listener does not serve this",
	 "слушатель этого не обслуживает"},
	{116, O, "UNKNOWN_CONTROLLER_ID", "the controller is not known",
	 "такой контроллер неизвестен"},
	{117, C, "UNKNOWN_SUBSCRIPTION_ID", "the client reported its metrics to an old subscription",
	 "клиент отправил метрики по старой подписке"},
	{118, C, "TELEMETRY_TOO_LARGE", "the metrics of the client are too large",
	 "метрики клиента слишком велики"},
	{119, O, "INVALID_REGISTRATION", "the controller refused the registration",
	 "контроллер отклонил регистрацию"},
	{120, O, "TRANSACTION_ABORTABLE", "the transaction must be aborted",
	 "транзакцию нужно прервать"},
	{121, O, "INVALID_RECORD_STATE", "the record was acknowledged in the wrong state",
	 "запись подтверждена в неверном состоянии"},
	{122, O, "SHARE_SESSION_NOT_FOUND", "the share session does not exist",
	 "такой совместной сессии нет"},
	{123, O, "INVALID_SHARE_SESSION_EPOCH", "the epoch of the share session is invalid",
	 "эпоха совместной сессии неверна"},
	{124, O, "FENCED_STATE_EPOCH", "a newer coordinator has this state",
	 "этим состоянием владеет более новый координатор"},
	{125, C, "INVALID_VOTER_KEY", "the voter has another id",
	 "у голосующего узла другой идентификатор"},
	{126, O, "DUPLICATE_VOTER", "the voter exists already",
	 "голосующий узел уже есть"},
	{127, O, "VOTER_NOT_FOUND", "the voter does not exist",
	 "такого голосующего узла нет"},
	{128, C, "INVALID_REGULAR_EXPRESSION", "the regular expression is invalid",
	 "регулярное выражение неверно"},
	{129, M, "REBOOTSTRAP_REQUIRED", "the client must connect to the bootstrap servers again",
	 "клиент должен снова подключиться к bootstrap-серверам"},
	{130, O, "STREAMS_INVALID_TOPOLOGY", "the topology of the Streams application is invalid",
	 "топология потокового приложения неверна"},
	{131, O, "STREAMS_INVALID_TOPOLOGY_EPOCH", "the epoch of the topology is invalid",
	 "эпоха топологии неверна"},
	{132, O, "STREAMS_TOPOLOGY_FENCED", "the group has a newer topology",
	 "у группы более новая топология"},
	{133, O, "SHARE_SESSION_LIMIT_REACHED", "the broker allows no more share sessions",
	 "брокер не допускает новых совместных сессий"},
	{134, O, "GROUP_DELETION_FAILED", "the group could not be deleted",
	 "не удалось удалить группу"},
	{135, O, "STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED", "the description of the topology could not be stored",
	 "не удалось сохранить описание топологии"},
	{136, O, "CONTROLLER_ID_NOT_REGISTERED", "no controller with this id is registered",
	 "контроллер с таким идентификатором не зарегистрирован"},
	/* of applications: model/kafka/operation.h */
	HTTP_ERROR(400, O, "Bad Request")
	HTTP_ERROR(401, O, "Unauthorized")
	HTTP_ERROR(403, O, "Forbidden")
	HTTP_ERROR(404, O, "Not Found")
	HTTP_ERROR(409, O, "Conflict")
	HTTP_ERROR(429, U, "Too Many Requests")
	HTTP_ERROR(500, U, "Internal Server Error")
	HTTP_ERROR(502, U, "Bad Gateway")
	HTTP_ERROR(503, U, "Service Unavailable")
	HTTP_ERROR(504, U, "Gateway Timeout")
	EXIT_CODE(0)
	EXIT_CODE(1)
	EXIT_CODE(2)
	EXIT_CODE(7)
	EXIT_CODE(22)
	EXIT_CODE(28)
	EXIT_CODE(126)
	EXIT_CODE(127)
};
/* clang-format on */

static const struct kafka_error other_status = {
	0, ERROR_CLASS_OTHER, "HTTP_OTHER",
	"the application responded with another status",
	"приложение ответило с другим статусом"};
static const struct kafka_error other_exit_code = {
	0, ERROR_CLASS_OTHER, "EXIT_OTHER", "the command ended with another exit code",
	"команда завершилась с другим кодом"};
static const struct kafka_error unlisted = {
	0, ERROR_CLASS_OTHER, "UNLISTED",
	"a code that this version of kchaos does not know",
	"код, которого эта версия kchaos не знает"};

const struct kafka_error *kafka_errors(size_t *out_len)
{
	*out_len = ARRAY_LEN(errors);
	return errors;
}

static int by_code(const void *key, const void *row)
{
	int a = *(const int *)key, b = ((const struct kafka_error *)row)->code;

	return (a > b) - (a < b);
}

const struct kafka_error *kafka_error_find(int code)
{
	const struct kafka_error *found = bsearch(&code, errors, ARRAY_LEN(errors),
						  sizeof(*errors), by_code);

	if (found)
		return found;
	if (code > ERROR_EXIT_CODES + UINT8_MAX)
		return &unlisted;
	if (code >= ERROR_EXIT_CODES)
		return &other_exit_code;
	return code >= ERROR_HTTP_STATUSES ? &other_status : &unlisted;
}

const char *kafka_error_name(int code)
{
	return kafka_error_find(code)->name;
}

/*
 * From org.apache.kafka.common.protocol.Errors of Kafka 4.3, as far as a producer can meet them.
 * The first two arise in the client, and get librdkafka's codes for the same cause.
 */
static const struct {
	const char *name;
	int code;
} java_exceptions[] = {
	{"BufferExhaustedException", -184},
	{"TimeoutException", -192},
	{"CorruptRecordException", 2},
	{"UnknownTopicOrPartitionException", 3},
	{"LeaderNotAvailableException", 5},
	{"NotLeaderOrFollowerException", 6},
	{"BrokerNotAvailableException", 8},
	{"ReplicaNotAvailableException", 9},
	{"RecordTooLargeException", 10},
	{"NetworkException", 13},
	{"CoordinatorLoadInProgressException", 14},
	{"CoordinatorNotAvailableException", 15},
	{"NotCoordinatorException", 16},
	{"InvalidTopicException", 17},
	{"RecordBatchTooLargeException", 18},
	{"NotEnoughReplicasException", 19},
	{"NotEnoughReplicasAfterAppendException", 20},
	{"InvalidRequiredAcksException", 21},
	{"TopicAuthorizationException", 29},
	{"ClusterAuthorizationException", 31},
	{"InvalidTimestampException", 32},
	{"UnsupportedSaslMechanismException", 33},
	{"IllegalSaslStateException", 34},
	{"UnsupportedVersionException", 35},
	{"InvalidRequestException", 42},
	{"UnsupportedForMessageFormatException", 43},
	{"PolicyViolationException", 44},
	{"OutOfOrderSequenceException", 45},
	{"DuplicateSequenceException", 46},
	{"InvalidProducerEpochException", 47},
	{"InvalidTxnStateException", 48},
	{"InvalidPidMappingException", 49},
	{"TransactionalIdAuthorizationException", 53},
	{"KafkaStorageException", 56},
	{"SaslAuthenticationException", 58},
	{"UnknownProducerIdException", 59},
	{"FencedLeaderEpochException", 74},
	{"UnknownLeaderEpochException", 75},
	{"UnsupportedCompressionTypeException", 76},
	{"InvalidRecordException", 87},
	{"ThrottlingQuotaExceededException", 89},
	{"ProducerFencedException", 90},
	{"UnknownTopicIdException", 100},
	{"InconsistentTopicIdException", 103},
};

int kafka_error_of_exception(const char *class_name)
{
	const char *dot = strrchr(class_name, '.');

	for (size_t i = 0; i < ARRAY_LEN(java_exceptions); i++)
		if (strcmp(java_exceptions[i].name, dot ? dot + 1 : class_name) == 0)
			return java_exceptions[i].code;
	return -1;
}

const char *kafka_error_settings(int code)
{
	static const struct {
		int code;
		const char *settings;
	} deciding[] = {
		{-192, "message.timeout.ms"},
		{-184, "queue.buffering.max.messages, queue.buffering.max.kbytes"},
		{-147, "max.poll.interval.ms"},
		{-144, "transactional.id, transaction.timeout.ms"},
		{-140, "auto.offset.reset"},
		{1, "auto.offset.reset, retention.ms"},
		{7, "request.timeout.ms, retries"},
		{10, "max.message.bytes, message.max.bytes, batch.size"},
		{15,
		 "offsets.topic.replication.factor, transaction.state.log.replication.factor"},
		{18, "segment.bytes, batch.size"},
		{19, "min.insync.replicas, acks"},
		{20, "min.insync.replicas, acks"},
		{23, "partition.assignment.strategy, group.protocol"},
		{26,
		 "session.timeout.ms, group.min.session.timeout.ms, group.max.session.timeout.ms"},
		{32, "message.timestamp.before.max.ms, message.timestamp.after.max.ms"},
		{49, "transactional.id.expiration.ms"},
		{50, "transaction.timeout.ms, transaction.max.timeout.ms"},
		{59, "producer.id.expiration.ms"},
		{81, "group.max.size"},
		{82, "group.instance.id"},
		{87, "cleanup.policy"},
		{111, "group.instance.id"},
		{112, "group.remote.assignor"},
	};

	for (size_t i = 0; i < ARRAY_LEN(deciding); i++)
		if (deciding[i].code == code)
			return deciding[i].settings;
	return NULL;
}

/*
 * reason.h - the reasons that an outage can have, with their names and meanings in English and Russian.
 *
 * If two reasons have the same total time, the first in this list is named. What must have been observed for
 * each: reason_rules.c.
 * Threads: const. Fails: never.
 */
#ifndef ANALYSE_FINDINGS_REASON_H
#define ANALYSE_FINDINGS_REASON_H

#include "model/messages/catalogue.h"

/* clang-format off */
#define REASONS(X) \
	X(BROKER_EXITED, "broker exited", "брокер завершился сам", \
	  "a broker that was needed had ended by itself", "нужный брокер завершился сам") \
	X(FAILED_LOG_DIR, "failed log directory", "отказ каталога данных", \
	  "a replica that was needed was in a log directory that had failed", "нужная реплика находилась в отказавшем каталоге данных") \
	X(TOPIC_DELETED, "topic deleted", "топик удалён", \
	  "the topic had been deleted, and was not created again yet", "топик был удалён и ещё не создан заново") \
	X(NO_QUORUM, "no quorum", "нет кворума", \
	  "there was no active controller, so no new leader could be elected", "активного контроллера не было, и новых лидеров некому было выбрать") \
	X(NO_LEADER, "no leader", "нет лидера", \
	  "the partition had no running leader", "у партиции не было работающего лидера") \
	X(UNREACHABLE, "broker unreachable", "брокер недоступен клиентам", \
	  "the broker was running, but the clients could not reach it", "брокер работал, но клиенты не могли с ним связаться") \
	X(RESPONSES_LOST, "responses lost", "потеря ответов", \
	  "the broker handled the requests, but its responses did not reach the clients", \
	  "брокер выполнял запросы, но его ответы не доходили до клиентов") \
	X(DEAD_IN_ISR, "dead node in the ISR", "неработающий узел в ISR", \
	  "a node that was down was still in the ISR, so every write waited for it", "неработающий узел ещё числился в ISR, и каждая запись ждала его") \
	X(LEADER_CUT_OFF, "leader cut off", "лидер отрезан от реплик", \
	  "the leader was running, but was cut off from replicas in its ISR, so every write waited for them", \
	  "лидер работал, но был отрезан от реплик из своего ISR, и каждая запись ждала их") \
	X(FOLLOWER_CUT_OFF, "follower cut off", "реплика отрезана от лидера", \
	  "a replica in the ISR was running, but was cut off from the leader, so every write waited for it", \
	  "реплика из ISR работала, но была отрезана от лидера, и каждая запись ждала её") \
	X(LEADER_NOT_REACHED, "follower not connected", "реплика не подключилась к лидеру", \
	  "a replica in the ISR could not connect to the running leader, so every write waited for it", \
	  "реплика из ISR не могла подключиться к работающему лидеру, и каждая запись ждала её") \
	X(REPLICA_RETURNING, "replica returning", "возвращение реплики", \
	  "the leader confirmed no write until a replica that was back had caught up", \
	  "лидер не подтверждал записи, пока вернувшаяся реплика не догнала его") \
	X(REPLICA_BACKOFF, "replica backoff", "пауза реплики", \
	  "the new leader had the writes, but a replica in the ISR waited replica.fetch.backoff.ms before it copied them", \
	  "новый лидер получил записи, но реплика из ISR ждала replica.fetch.backoff.ms, прежде чем скопировать их") \
	X(BELOW_MIN_ISR, "below min ISR", "ISR меньше min.insync.replicas", \
	  "the number of in-sync replicas was below min.insync.replicas", "синхронных реплик было меньше, чем min.insync.replicas") \
	X(NODE_DOWN, "node down", "узел не работал", \
	  "the queried broker, or the container of the application, was down", \
	  "брокер, к которому обращались, или контейнер приложения не работал") \
	X(COORDINATOR_GONE, "coordinator gone", "нет координатора", \
	  "the consumer group or the transactions had no available coordinator", "у группы или у транзакций не было работающего координатора") \
	X(REBALANCE, "rebalance", "ребалансировка", \
	  "the partition was assigned to no member of the group", "партиция не была назначена ни одному участнику группы") \
	X(CONTROLLER_NOT_REACHED, "controller not reached", "нет связи с контроллером", \
	  "a controller was active, but the queried broker could not reach it", "активный контроллер был, но опрошенный брокер не мог с ним связаться") \
	X(STALE_METADATA, "stale metadata", "устаревшие метаданные", \
	  "the partition had a leader, but the client was sent to a former one", "лидер у партиции был, но клиента направляли к прежнему") \
	X(OPEN_TRANSACTION, "open transaction", "открытая транзакция", \
	  "a consumer with read_committed gets no record behind the first one of an open transaction", \
	  "консьюмер с read_committed не получает записей после первой записи открытой транзакции") \
	X(SLOWED, "slowed by the fault", "замедление из-за отказа", \
	  "a fault slowed the network, the CPU or the disk of a node that was needed", "отказ замедлял сеть, процессор или диск нужного узла") \
	X(THROTTLED, "throttled", "ограничение по квоте", \
	  "the client had exceeded a quota, so the broker delayed its requests", "клиент превысил квоту, и брокер задерживал его запросы") \
	X(FOLLOWER_READ, "reading a failed follower", "чтение с отказавшей реплики", \
	  "with client.rack the consumer read from a follower, and a fault had hit that one", "с client.rack консьюмер читал не с лидера, а с реплики, которую затронул отказ") \
	X(NO_OFFSET, "offset out of range", "смещение вне лога", \
	  "the consumer's offset was not in the log, and auto.offset.reset made it stop", "смещения консьюмера не было в логе, и из-за auto.offset.reset он остановился") \
	X(STARTED_AT_END, "started at the end", "чтение с конца", \
	  "a new group with auto.offset.reset=latest began after the records that were there", "новая группа с auto.offset.reset=latest начала после уже имевшихся записей") \
	X(QUEUE_FULL, "producer queue full", "очередь продюсера заполнена", \
	  "unacknowledged records had filled the queue that all partitions of the producer share", "неподтверждённые записи заполнили очередь продюсера, общую для всех партиций") \
	X(OTHER_PARTITION, "behind another partition", "ожидание другой партиции", \
	  "the writes waited behind those to another partition: a broker answers the requests of a connection in order, and a transaction needs all its partitions; new-client sends one request at a time", \
	  "записи ждали, пока закончится запись в другую партицию: брокер отвечает на запросы соединения по порядку, а транзакции нужны все её партиции; новый клиент отправляет запросы по одному") \
	X(CLIENT_STOPPED, "client stopped", "клиент остановлен", \
	  "an action had paused or ended the client", "действие приостановило или завершило клиент") \
	X(SLOW_CONSUMER, "slow consumer", "медленный консьюмер", \
	  "the consumer was still working on earlier records", "консьюмер ещё обрабатывал предыдущие записи") \
	X(BACKLOG, "backlog", "отставание", \
	  "the consumer was reading again, but had not caught up", "консьюмер снова читал, но ещё не догнал продюсера") \
	X(REFUSED, "refused", "запрос отклонён", \
	  "the request broke a limit or a rule of the broker, which no retry can change", "запрос нарушал ограничение или правило брокера, и повтор не помог бы") \
	X(FENCED, "client fenced", "клиент вытеснен", \
	  "another client had taken its id, or its transaction had timed out", "его идентификатор занял другой клиент, или истекло время его транзакции") \
	X(BOOTSTRAP_DOWN, "bootstrap servers down", "bootstrap-серверы не работали", \
	  "a new client knew only brokers that were down", "новый клиент знал только брокеры, которые не работали") \
	X(APPLICATION, "application error", "ошибка приложения", \
	  "the application responded, but not as expected", "приложение отвечало, но не так, как ожидалось") \
	X(BUSY_MACHINE, "busy machine", "машина занята", \
	  "other programs used the CPUs, and the nodes or the clients had to wait for them", \
	  "процессоры были заняты другими программами, и узлам или клиентам приходилось ждать") \
	X(CLIENT_ARTEFACT, "client recovery", "задержка на стороне клиента", \
	  "the cluster was available again; the rest is the time the client needed to detect this, reconnect and retry", \
	  "кластер уже работал; остальное — время, за которое клиент заметил это, соединился и повторил запрос") \
	X(ANSWERS_LATE, "answers late", "ответы с опозданием", \
	  "the cause was not found; all responses arrived, but late", "причина не найдена; все ответы пришли, но с опозданием") \
	X(UNKNOWN, "unknown", "неизвестно", \
	  "the cause was not found: neither monitoring nor the errors show one", "причина не найдена: её не показывают ни наблюдение, ни ошибки")
/* clang-format on */

enum reason {
#define REASON_ENUM(id, name, name_ru, meaning, meaning_ru) REASON_##id,
	REASONS(REASON_ENUM)
#undef REASON_ENUM
		REASON_COUNT
};
const char *reason_name(enum reason r);
/* Its value in results.json. */
const char *reason_key(enum reason r);
const char *reason_meaning(enum reason r);
const char *reason_name_in(enum reason r, enum lang lang);
const char *reason_meaning_in(enum reason r, enum lang lang);

/* What must have been observed for it, in words (reason_rules.c). */
const char *reason_needs(enum reason r);

/* The reason that an error code indicates; REASON_UNKNOWN: none (a timeout can have any reason). */
enum reason reason_of_error(int code);

#endif

/*
 * fact.h - what the text of an event says, as an id and values. Ids and the names of values are part of the run directory's
 * format; the sentences are free to change.
 *
 * Owner: fact_release(); zeroed is none. Threads: one. Fails: never.
 */
#ifndef MODEL_RUN_FACT_H
#define MODEL_RUN_FACT_H

#include "base/ids.h"
#include "base/lang.h"
#include "base/params.h"

/* Id, English and Russian sentence (NULL: the same). */
/* clang-format off */
#define FACTS(X) \
	/* notes */ \
	X(RUN_FAILED, "run_failed", "{error}", NULL) \
	X(OUTSIDE_BLOCKED, "outside_blocked", "{error}", NULL) \
	X(TOO_MANY_WATCHED, "too_many_watched", "too many groups or partitions to watch", \
	  "слишком много групп или партиций для наблюдения") \
	X(NO_SECOND_INSTANCE, "no_second_instance", "no second instance of {service}: {why}", \
	  "второго экземпляра {service} нет: {why}") \
	X(NODE_WAS_DOWN, "node_was_down", "{node} was not running when kchaos attached to the cluster; it is not changed", \
	  "{node} не работал, когда kchaos подключился к кластеру, и оставлен как есть") \
	X(VARIABLES_IGNORED, "variables_ignored", "cluster.variables of the scenario have no effect, because the cluster is adopted and keeps its settings", \
	  "cluster.variables сценария не действуют: используется уже работающий кластер со своими настройками") \
	X(SET_UNPROVEN, "set_unproven", "it is unknown whether {setting} is in effect: no value was reported for {names}", \
	  "неизвестно, действует ли {setting}: значение не получено для {names}") \
	X(SET_OVERRIDDEN, "set_overridden", "{setting} has no effect on topics with their own value: {names}", \
	  "{setting} не действует на топики с собственным значением: {names}") \
	X(OFFSETS_TOPIC_CREATED, "offsets_topic_created", "the cluster has no topic __consumer_offsets; it creates the topic for the consumer groups of this run and keeps it", \
	  "в кластере нет топика __consumer_offsets; он создаёт его для групп консьюмеров этого прогона и оставляет") \
	X(NOT_IN_SYNC, "not_in_sync", "the first phase started although not all replicas were in sync: {replicas}", \
	  "первая фаза началась, хотя синхронны были не все реплики: {replicas}") \
	X(NO_CONTROLLER_LOG, "no_controller_log", "the log lines of the controllers are missing: they are neither in the containers' logs nor in {path}; with apache/kafka 3.x, take {logger} out of {variable}", \
	  "строк лога контроллеров нет ни в логах контейнеров, ни в {path}; для apache/kafka 3.x уберите {logger} из {variable}") \
	X(NO_BROKER_LEFT, "no_broker_left", "all brokers have exited, so no record is read back", \
	  "все брокеры завершились, поэтому контрольного чтения не будет") \
	X(NO_BROKER_REACHED, "no_broker_reached", "no broker takes a new connection, so no record is read back", \
	  "ни один брокер не принимает новых подключений, поэтому контрольного чтения не будет") \
	X(REPLICAS_NOT_COMPARED, "replicas_not_compared", "the replicas were not compared: {error}", \
	  "реплики не сравнивались: {error}") \
	X(LATENCY_UNSTABLE, "latency_unstable", "the latency of the load was not stable after {seconds} s; the first phase starts nevertheless", \
	  "задержка нагрузки не стабилизировалась за {seconds} с; первая фаза всё равно начинается") \
	X(ACTION_LATE, "action_late", "'{action}' of phase '{phase}' was scheduled at {at} and starts {late} late, because the previous action took too long", \
	  "действие {action} фазы «{phase}» было назначено на {at} и началось с опозданием на {late}: предыдущее действие затянулось") \
	X(CLOCK_MOVED, "clock_moved", "the wall clock moved by {by} relative to the monotonic clock; times from Docker can be wrong by this amount", \
	  "системные часы сдвинулись на {by} относительно монотонных; на столько же может ошибаться время, которое сообщает Docker") \
	X(HOSTS_SILENT, "hosts_silent", "{hosts} did not respond within {within}, so its faults are still active; run 'kchaos heal {project}' when it responds again", \
	  "{hosts}: нет ответа за {within}, поэтому его отказы ещё действуют; когда он ответит, выполните «kchaos heal {project}»") \
	X(TOPIC_EXISTS, "topic_exists", "topic '{topic}' exists: the run writes test records into it, which its consumers receive and which stay there", \
	  "топик {topic} уже существует: прогон пишет в него тестовые записи; его консьюмеры их получат, и они в нём останутся") \
	X(SINGLE_COORDINATOR, "single_coordinator", "group {group}: its coordinator has 1 replica, on {node}; while {node} is down, no member can join or commit", \
	  "у координатора группы {group} одна реплика, на {node}; пока {node} не работает, нельзя войти в группу и зафиксировать смещения") \
	X(LEADS_NOTHING, "leads_nothing", "{node} leads no partition of this run, so its clients are not measured", \
	  "{node} не лидер ни одной партиции прогона, поэтому его клиенты не измеряются") \
	X(PROGRAM_NOT_BACK, "program_not_back", "phase '{phase}' waited for your programs, but {name} had not gone on after {after}; the run went on", \
	  "фаза «{phase}» ждала ваших программ, но работа с {name} не возобновилась за {after}; прогон продолжен") \
	X(COLD_START, "cold_start", "{service} ended during the start, and is started again; its log says: {line}", \
	  "{service} завершился при запуске и запущен снова; в его логе: {line}") \
	X(EARLY_COLD_START, "early_cold_start", "{service} ended during the start, and is started again", \
	  "{service} завершился при запуске и запущен снова") \
	X(COLD_START_LOG, "cold_start_log", "when {service} ended, its log said: {line}", \
	  "когда {service} завершился, в его логе было: {line}") \
	X(RATE_LOWERED, "rate_lowered", "group {group} processes about {pace} records a second, so the rate is lowered to {rate}/s; '--rate' sets it", \
	  "группа {group} обрабатывает около {pace} записей в секунду, поэтому темп снижен до {rate}/с; его задаёт --rate") \
	X(RATE_LOWERED_FOR_TOPIC, "rate_lowered_for_topic", "topic {topic} gets only about {pace} requests a second, so the rate is lowered to {rate}/s; '--rate' sets it", \
	  "до топика {topic} доходит лишь около {pace} запросов в секунду, поэтому темп снижен до {rate}/с; его задаёт --rate") \
	X(RATE_UNFITTED, "rate_unfitted", "group {group} is behind before the first fault; if it is slow, give a lower '--rate'", \
	  "группа {group} отстаёт ещё до первого отказа; если она медленная, задайте --rate пониже") \
	/* notes for the account of what was checked */ \
	X(TABLES_LISTED, "tables_listed", "the tables of {service} were listed", NULL) \
	X(TABLE_TRANSIENT, "table_transient", "table {table} of database {database} in {service} does not keep its rows ({why})", NULL) \
	X(TABLE_WRITTEN, "table_written", "table {table} of database {database} in {service} was written to", NULL) \
	X(KILLED_IN_BACKLOG, "killed_in_backlog", "{reader} was killed after a commit within a backlog of {records} records", NULL) \
	X(KILLED_IN_HAND, "killed_in_hand", "{reader} was killed while Kafka hung, with records that it had got just before", NULL) \
	X(REPLAYED, "replayed", "{reader} got {records} records again", NULL) \
	X(NOT_REPLAYED, "not_replayed", "the replay says nothing about {reader} ({why})", NULL) \
	X(REPLAY_ENDED, "replay_ended", "{reader} ended when it got records again", NULL) \
	X(REPLAY_CHANGED, "replay_changed", "{reader} changed {rows} rows of table {table} in {service} at a replay, such as '{before}' to '{after}'", NULL) \
	X(CONNECTOR, "connector", "{type} connector {connector} is {state}", NULL) \
	X(TASK_FAILED, "task_failed", "{type} connector {connector}: task {task} has failed, with errors.tolerance={tolerance} and '{retries}': {trace}", NULL) \
	X(TABLE_NOT_COMPARED, "table_not_compared", "the replay says nothing about table {table} ({why})", NULL) \
	/* a client cannot go on */ \
	X(FATAL_SAME_ID, "fatal_same_id", "fatal: {error}; replaced the producer by one with the same transactional id", \
	  "фатальная ошибка {error}; создан новый продюсер с тем же transactional.id") \
	X(FATAL_REPLACED, "fatal_replaced", "fatal: {error}; replaced the producer", \
	  "фатальная ошибка {error}; создан новый продюсер") \
	X(FATAL_NOT_REPLACED, "fatal_not_replaced", "fatal: {error}; no new producer: {why}", \
	  "фатальная ошибка {error}; нового продюсера создать не удалось: {why}") \
	X(JAVA_ENDED, "java_ended", "fatal: the Java client has ended: {error}", \
	  "клиент Java завершился: {error}") \
	X(FATAL, "fatal", "fatal: {error}", \
	  "фатальная ошибка {error}") \
	/* its state; a consumer that stops has the value `partitions` */ \
	X(STARTED, "started", "start", NULL) \
	X(RESTARTED, "restarted", "started again", NULL) \
	X(RESUMED, "resumed", "resumed", NULL) \
	X(PAUSED, "paused", "paused", NULL) \
	X(STOPPED, "stopped", "stopped", NULL) \
	X(KILLED, "killed", "killed", NULL) \
	X(STOP_IGNORED, "stop_ignored", "killed", NULL) \
	X(HAD_ENDED, "had_ended", "stopped", NULL) \
	X(ASSIGNED, "assigned", "assigned {partitions}", NULL) \
	X(REVOKED, "revoked", "revoked {partitions}", NULL) \
	X(UNFINISHED, "unfinished", "had not finished offset {offset} of partition {partition}, taken at {taken_ns} ns", NULL) \
	X(COMMIT_FAILED, "commit_failed", "the commit of offset {offset} of partition {partition} failed with error {code}, {error}", NULL) \
	X(KEYS_RESTARTED, "keys_restarted", "keys begin again at record {record}", NULL) \
	X(ID_ASSIGNED, "id_assigned", "request {request} got the id {id}", NULL) \
	/* why a phase ended, or the run before its first fault */ \
	X(TIME, "time", "time", NULL) \
	X(UNTIL, "until", "until", NULL) \
	X(TIMEOUT, "timeout", "timeout", NULL) \
	X(CUT_SHORT, "cut_short", "cut short by a signal", "прервана сигналом") \
	X(GIVEN_UP, "given_up", "given up", "ожидание прекращено") \
	X(INTERRUPTED, "interrupted", "interrupted", NULL) \
	X(CLUSTER_REMOVED, "cluster_removed", "interrupted: the cluster was removed from outside", NULL) \
	X(LEFT_OUT, "left_out", "left out: {why}", NULL) \
	X(OVERLOADED, "overloaded", "overloaded: {why}", NULL) \
	/* why a node does not respond */ \
	X(REFUSED, "refused", "refused: {error}", NULL) \
	X(NOT_SERVED, "not_served", "not served: {error}", NULL) \
	X(TIMED_OUT, "timed_out", "timed out: {error}", NULL) \
	X(CONNECTION_FAILED, "connection_failed", "{reason}: {error}", NULL)
/* clang-format on */

enum fact_id {
	FACT_NONE, /* or one of a later version */
#define FACT_ENUM(id, word, en, ru) FACT_##id,
	FACTS(FACT_ENUM)
#undef FACT_ENUM
};

struct fact {
	char *id;
	struct params values;
};

/* `values` ends with NULL, and has the order in which the English sentence first names them. */
struct fact fact_new(enum fact_id id, const char *const *values);
#define FACT(id, ...)  fact_new(FACT_##id, (const char *const[]){__VA_ARGS__, NULL})
#define FACT_PLAIN(id) fact_new(FACT_##id, NULL)

struct fact fact_copy(const struct fact *f);
void fact_release(struct fact *f);

enum fact_id fact_id(const struct fact *f);
/* "" if it has none. */
const char *fact_value(const struct fact *f, const char *name);
/* Adds the numbers of its value `partitions`, "payments/0,1,2". */
void fact_partitions(const struct fact *f, struct ids *out);
/* Caller frees. */
char *fact_sentence(const struct fact *f, enum lang lang);

/* Is it a note that only the analysis reads? */
bool fact_is_for_account(const struct fact *f);
bool fact_is_fatal(const struct fact *f);
bool fact_starts_client(const struct fact *f);
bool fact_ends_client(const struct fact *f);

#endif

/* application.h - sentences about the clients of the user's application: what each went through,
 * what is wrong with it, what to change, and what was not seen. */
#ifndef MESSAGES_APPLICATION_H
#define MESSAGES_APPLICATION_H

/* clang-format off */
#define APPLICATION_PHRASES(X) \
	X(APP_TITLE, "The application", "Приложение") \
	X(APP_CLIENT, "{0}: {1}", "{0}: {1}") \
	X(APP_WITH_LIBRARY, "{0}, {1}", "{0}, {1}") \
	X(APP_WRITES, "writes {0}", "пишет в {0}") \
	X(APP_READS, "reads {0}", "читает {0}") \
	X(APP_IN_PHASE, "{0} in '{1}'", "{0} в фазе «{1}»") \
	X(APP_STOOD_STILL, "stood still for up to {0}", "простой до {0}") \
	X(APP_NO_PAUSE, "never stood still for a second", "простоев дольше секунды не было") \
	X(APP_CAME_BACK, "came back", "работа возобновилась") \
	X(APP_DID_NOT_RETURN, "did not come back", "работа не возобновилась") \
	X(APP_RETURN_UNKNOWN, "not seen whether it came back", "возобновилась ли работа, не видно") \
	X(APP_UNTESTED, "had no traffic during the faults", "во время отказов трафика не было") \
	X(APP_ACKNOWLEDGED, "{0} acknowledged", "подтверждено: {0}") \
	X(APP_UNACKNOWLEDGED, "{0} sent with acks=0", "отправлено с acks=0: {0}") \
	X(APP_LOST, "{0} lost", "потеряно: {0}") \
	X(APP_LOSS_OPEN, "losses not observed", "потери не наблюдались") \
	X(APP_DOUBLED, "{0} stored twice", "записано дважды: {0}") \
	X(APP_DOUBLES_OPEN, "duplicates not observed", "дубликаты не наблюдались") \
	X(APP_ABANDONED, "{0} given up", "брошено: {0}") \
	/* what is wrong */ \
	X(APP_UNCHECKED, "result of send not checked: {0} accepted {0:request is|requests are} not in {1}, and Kafka had not acknowledged {0:it|them}", \
	  "результат отправки не проверяется: принятых запросов нет в {1} ({0}), и Kafka их не подтверждала") \
	X(APP_ACKS_LOST, "acks={0}: {1} {1:record was|records were} lost", "acks={0}: потеряно записей: {1}") \
	X(APP_PARTLY_CAPTURED, "{0}, of which {1} never reached a broker", "{0}, из них не дошло до брокера: {1}") \
	X(APP_ACKS_RISK, "acks={0} can lose records when a leader dies; this run shows no such loss", \
	  "с acks={0} при аварии лидера записи могут теряться; в этом прогоне таких потерь не видно") \
	X(APP_LOST_WITH_ALL, "{0} {0:record was|records were} lost although written with acks=all", \
	  "потеряно записей: {0}, хотя они записаны с acks=all") \
	X(APP_RETRIES, "retries without idempotence: {0} {0:record was|records were} stored twice", \
	  "повторы без идемпотентности: записано дважды: {0}") \
	X(APP_RETRIES_RISK, "without idempotence a retry can store a record twice; this run shows none", \
	  "без идемпотентности повтор может записать запись дважды; в этом прогоне этого не видно") \
	X(APP_RESENT, "sent again by the application, which idempotence does not cover: {0} {0:record was|records were} stored twice", \
	  "повторная отправка самим приложением, от которой идемпотентность не защищает: записано дважды: {0}") \
	X(APP_EARLY_COMMIT, "commit before processing: {0} {0:id is|ids are} in {1} and committed, but not in {2}", \
	  "фиксация до обработки: идентификаторы ({0}) есть в {1} и зафиксированы, но их нет в {2}") \
	X(APP_REPROCESSED, "processed twice: {0} {0:id is|ids are} more often in {1} than in {2}", \
	  "повторная обработка: идентификаторов в {1} больше, чем в {2}, на {0}") \
	X(APP_CRASH, "crash at an error of Kafka: {0}", "падение при ошибке Kafka: {0}") \
	X(APP_CRASH_DURING, "crash during a fault: {0}", "падение во время отказа: {0}") \
	X(APP_ONE_BOOTSTRAP, "one bootstrap server: it starts through {0}, and reached no other broker in {1} without it", \
	  "один сервер начального подключения: клиент начинает с {0} и без него не подключился к другим брокерам за {1}") \
	X(APP_NEVER_BACK, "never came back: not served since {0}, although Kafka was whole again for {1}", \
	  "работа не возобновилась: обслуживания нет с {0}, хотя Kafka была исправна уже {1}") \
	X(APP_GROUP_NEVER_BACK, "never came back: group {0} committed nothing since {1}, although records waited and Kafka was whole again for {2}", \
	  "работа не возобновилась: группа {0} ничего не фиксирует с {1}, хотя записи ждут, а Kafka была исправна уже {2}") \
	X(APP_CONSUMER_ENDED, "never came back: the consumer ended with exit code 0 at {0}", \
	  "работа не возобновилась: консьюмер завершился с кодом 0 в {0}") \
	/* what to change */ \
	X(APP_CHANGE, "change: {0}", "что изменить: {0}") \
	X(APP_CHANGE_SET, "set {0}", "задайте {0}") \
	X(APP_CHANGE_REMOVE, "remove {0}", "уберите {0}") \
	X(APP_CHANGE_WAIT, "report success only after the result: {0}", "сообщайте об успехе только после результата: {0}") \
	X(APP_CHANGE_WAIT_ANY, "report success only after Kafka has acknowledged the record", \
	  "сообщайте об успехе только после того, как Kafka подтвердила запись") \
	X(APP_CHANGE_KEYS, "give each record an id, and let its readers skip those that they have seen", \
	  "дайте каждой записи идентификатор, чтобы читатели пропускали уже встреченные") \
	X(APP_CHANGE_NO_IDEMPOTENCE, "{0} has no idempotent producer; {1}", "в {0} нет идемпотентного продюсера; {1}") \
	X(APP_CHANGE_REPLICAS, "make sure that the topic has 3 replicas, min.insync.replicas=2 and no unclean elections; if it has, suspect the library", \
	  "проверьте, что у топика 3 реплики, min.insync.replicas=2 и нет нечистых выборов; если так, причину ищите в библиотеке") \
	X(APP_CHANGE_COMMIT, "commit after the work is done: {0}", "фиксируйте смещения после обработки: {0}") \
	X(APP_CHANGE_UPSERT, "make the processing repeatable, for example with a unique key on the id", \
	  "сделайте обработку повторяемой, например уникальным ключом по идентификатору") \
	X(APP_CHANGE_CATCH, "handle the error and try again: {0}", "обработайте ошибку и повторите попытку: {0}") \
	X(APP_CHANGE_CATCH_ANY, "handle errors of Kafka and try again", "обрабатывайте ошибки Kafka и повторяйте попытку") \
	X(APP_CHANGE_BOOTSTRAP, "list several brokers in {0}", "перечислите несколько брокеров в {0}") \
	X(APP_CHANGE_GO_ON, "keep the loop running after an error, or exit so that it is restarted: {0}", \
	  "продолжайте цикл после ошибки или завершайте процесс, чтобы его перезапустили: {0}") \
	X(APP_CHANGE_GO_ON_ANY, "keep the loop running after an error, or exit so that it is restarted", \
	  "продолжайте цикл после ошибки или завершайте процесс, чтобы его перезапустили") \
	/* what was not seen */ \
	X(APP_NOT_SEEN, "not seen: {0}", "не видно: {0}") \
	X(APP_UNSEEN_INSIDE, "records dropped inside a client or after the fetch, which needs ids (--url, --body, --arrives)", \
	  "записи, пропавшие внутри клиента или после чтения: для этого нужны идентификаторы (--url, --body, --arrives)") \
	X(APP_UNSEEN_AFTER, "what becomes of records after {0}", "что происходит с записями после {0}") \
	X(APP_UNSEEN_WHERE, "where ids vanished, which needs a topic among the stages", \
	  "где пропали идентификаторы: для этого среди этапов нужен топик") \
	X(APP_UNSEEN_LONGER, "outages of more than {0}", "простои дольше {0}") \
	X(APP_UNSEEN_START, "whether clients know several bootstrap servers", "знают ли клиенты несколько серверов начального подключения") \
	X(APP_UNSEEN_START_OF, "the number of bootstrap servers of {0}", \
	  "число серверов начального подключения у {0}") \
	/* the expectation `recovered` */ \
	X(EXPECT_RECOVERED, "every client of the application comes back", "каждый клиент приложения возобновляет работу") \
	X(RECOVERED_ALL, "{0} {0:client|clients} came back", "возобновили работу клиентов: {0}") \
	X(RECOVERED_NO_CAPTURE, "the run has no capture", "в прогоне нет захвата трафика") \
	X(RECOVERED_NOBODY, "no client of the application was seen working during the faults", \
	  "во время отказов не видно работы ни одного клиента приложения") \
	X(RECOVERED_TOO_SOON, "{0} was not back yet, but Kafka had been whole for only {1}", \
	  "{0} ещё не работает, но Kafka была исправна лишь {1}") \
	X(RECOVERED_ENDED, "{0} ended with exit code 0 at {1}, before the faults were over; it has to keep running", \
	  "{0}: процесс завершился с кодом 0 в {1}, до конца отказов; он должен работать всё время") \
	X(RECOVERED_NEVER_READ, "{0} joined its group and fell silent without reading a record; see its log", \
	  "{0}: клиент вошёл в группу и замолчал, не прочитав ни одной записи; см. его журнал") \
	X(RECOVERED_PARTLY_SEEN, "the traffic of {0} was not read completely", "трафик {0} прочитан не полностью") \
	X(NO_TRAFFIC, "no record was written before the first fault", "до первого отказа не записано ни одной записи") \
	X(SENTENCE_NO_TRAFFIC, "the application wrote no record in {0}, so no fault was injected; give it traffic: `kchaos check --url URL --body TEXT` sends requests, `kchaos check -- COMMAND` runs a program [{1}]", \
	  "приложение не записало ни одной записи за {0}, поэтому отказов не было; дайте ему трафик: `kchaos check --url URL --body TEXT` отправляет запросы, `kchaos check -- COMMAND` запускает программу [{1}]")
/* clang-format on */

#endif

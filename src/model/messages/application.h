/* application.h - sentences about the clients of the user's application: what each went through,
 * what is wrong with it, what to change, and what was not seen. */
#ifndef MESSAGES_APPLICATION_H
#define MESSAGES_APPLICATION_H

/* clang-format off */
#define APPLICATION_PHRASES(X) \
	X(RECOVERED_KEPT_OUT, "{0} kept trying to join its group, but Kafka answered COORDINATOR_NOT_AVAILABLE; see the brokers' logs", \
	  "{0} продолжал входить в группу, но Kafka отвечала COORDINATOR_NOT_AVAILABLE; см. логи брокеров") \
	X(RECOVERED_NEW_GROUP, "{0} joined a new group after its restart, so it does not go on at the offsets of {1}; give it a fixed group.id", \
	  "{0} после перезапуска вошёл в новую группу и поэтому не продолжает со смещений {1}; задайте ему постоянный group.id") \
	X(RECOVERED_MAY_WAIT, "{0} reads a retry topic, and may be waiting for its delay; shorten that for the test", \
	  "{0} читает топик повторов и, возможно, выжидает паузу; сократите её на время проверки") \
	X(TRY_OWN_IDS, "a failed request gets no id from the server; needs an id in the request, without id_from", \
	  "неудавшийся запрос не получает id от сервера; нужен id в запросе, без id_from") \
	X(TRY_BYPASSED, "the database committed writes although it was set to read-only", \
	  "база данных фиксировала записи, хотя была открыта только для чтения") \
	X(APP_CHANGE_THIS_ERROR, "handle this error and try again", \
	  "обработайте эту ошибку и повторите попытку") \
	X(APP_CHANGE_NOTHING, "none is needed while all readers skip repetitions, as they did here", \
	  "не требуется, пока все читатели пропускают повторы, как в этом прогоне") \
	X(APP_OUT_OF_ORDER, "out of order: {0} {0:request is|requests are} in {1} behind a later one with the same key, such as number {2} behind {3}", \
	  "нарушен порядок ({1}): запросов позади более позднего с тем же ключом: {0}, например № {2} позади № {3}") \
	X(APP_NOT_IDEMPOTENT, "not idempotent: {0} {0:row|rows} of `{1}` changed when it got records again", \
	  "повтор меняет данные: после повторной доставки изменилось строк в `{1}`: {0}") \
	X(APP_ROW_CHANGED, "such as `{0}` to `{1}`", \
	  "например `{0}` на `{1}`") \
	X(APP_ROW_ADDED, "such as the new `{0}`", \
	  "например появилась `{0}`") \
	X(APP_ROW_REMOVED, "such as the removed `{0}`", \
	  "например исчезла `{0}`") \
	X(APP_REPLAY_ENDED, "not idempotent: it ended when it got records again", \
	  "повтор меняет данные: после повторной доставки он завершился") \
	X(APP_UNSEEN_LARGE, "what a replay does to `{0}`, which is too large to compare", \
	  "что повтор делает с `{0}`: слишком много строк для сравнения") \
	X(APP_UNSEEN_ONCE, "what a replay does to `{0}`, which changed only at the first of two", \
	  "что повтор делает с `{0}`: изменения были лишь при первом из двух") \
	X(APP_UNSEEN_RESTLESS, "what a replay does to `{0}`, which also changes without one", \
	  "что повтор делает с `{0}`: изменения идут и без него") \
	X(APP_CHANGE_ORDER, "send the next record of a key only when the last one is acknowledged, also after an error; or let readers ignore older versions", \
	  "отправляйте следующую запись ключа лишь после подтверждения предыдущей, в том числе после ошибки; или пусть читатели пропускают старые версии") \
	X(APP_CHANGE_INBOX, "store the id of each record in the transaction of its change, and skip a record whose id is there", \
	  "сохраняйте идентификатор записи в одной транзакции с изменением и пропускайте запись, если он уже есть") \
	X(BUG_OUT_OF_ORDER, "out of order", \
	  "нарушение порядка") \
	X(BUG_NOT_IDEMPOTENT, "changes at a replay", \
	  "изменения при повторе") \
	X(TRY_KEYS, "needs `{key}` where the request gives the record's key", \
	  "нужна подстановка `{key}` там, где запрос задаёт ключ записи") \
	X(TRY_SAME_KEY, "no two requests in a row had the same key in a topic", \
	  "в топиках нет двух запросов подряд с одним ключом") \
	X(TRY_OWN_TOPIC, "order is judged only in topics that the application writes", \
	  "порядок проверяется только в топиках, которые пишет приложение") \
	X(TRY_BACKLOG, "needs a kill right after a commit within a backlog", \
	  "нужно завершить читателя сразу после фиксации, пока он навёрстывает отставание") \
	X(TRY_IN_HAND, "needs a kill while Kafka hangs and the reader has a record in hand", \
	  "нужно завершить читателя, пока Kafka не отвечает, а у него есть необработанная запись") \
	X(TRY_REPLAY, "the replay did not take place", \
	  "повторная доставка не состоялась") \
	X(TRY_BUSY, "the application did not finish its work before the replay", "приложение не закончило работу перед повторной доставкой") \
	X(TRY_NOT_REPLAYED, "a reader was not seen to commit the records again", \
	  "не видно, чтобы читатель снова зафиксировал записи") \
	X(TRY_TRANSACTIONS, "readers with transactions get no record twice", \
	  "читатели с транзакциями не получают записи дважды") \
	X(TRY_STORE_UNREAD, "no store could be compared", \
	  "ни одно хранилище не удалось сравнить") \
	X(APP_DUAL_WRITE, "dual write: {0} failed {0:request is|requests are} in one place only, the first in {1} but not in {2}", \
	  "двойная запись: неудавшихся запросов, записанных не везде: {0}; первый есть здесь: {1}, но не здесь: {2}") \
	X(APP_UNCHECKED_WRITE, "accepted, but not written to {0}", \
	  "приняты, но не записаны ({0})") \
	X(APP_NO_FAILOVER, "no failover: it did not work while {0} was down, although the other brokers served everything for {1}", \
	  "нет переключения: не работал, пока не было {0}, хотя остальные брокеры всё обслуживали {1}") \
	X(BUG_NO_FAILOVER, "no failover", \
	  "нет переключения") \
	X(BUG_DUAL_WRITE, "dual write", \
	  "двойная запись") \
	X(TRY_OTHER_BROKER, "not every client was seen to leave the broker that stayed down", \
	  "не про каждого клиента видно, что он ушёл с неработающего брокера") \
	X(TRY_TWO_PLACES, "needs failed requests, and their ids in two places that kchaos reads", \
	  "нужны неудавшиеся запросы и их идентификаторы в двух местах, которые читает kchaos") \
	X(TRY_NOT_REFUSED, "no refused write was seen to reach the application", \
	  "не видно, чтобы отказ в записи дошёл до приложения") \
	X(APP_UNSEEN_SLOW, "rolling restarts, new addresses and long outages (--slow-faults)", \
	  "поочерёдный перезапуск, смена адреса и долгий простой (--slow-faults)") \
	X(APP_CHANGE_CONNECTOR_RETRIES, "let connector {0} retry for longer than such a fault lasts; it has {1}", \
	  "пусть коннектор {0} повторяет попытки дольше, чем длится такой отказ; сейчас у него {1}") \
	X(APP_CHANGE_CONNECTOR_CONFIG, "correct the configuration of connector {0}, or what it connects to", \
	  "исправьте настройки коннектора {0} или то, к чему он подключается") \
	X(APP_CHANGE_TOLERATE, "set errors.tolerance=all and errors.deadletterqueue.topic.name on connector {0}", \
	  "задайте коннектору {0} errors.tolerance=all и errors.deadletterqueue.topic.name") \
	X(COST_TOLERATE, "each record that cannot be converted goes only to that topic", \
	  "каждая запись, которую не удалось преобразовать, попадает только в этот топик") \
	X(APP_CHANGE_FILTER, "the error is in connector {0} itself, where errors.tolerance does not help; let a converter or a transformation reject such records before it", \
	  "ошибка возникает в самом коннекторе {0}, где errors.tolerance не помогает; пусть такие записи отсеивает конвертер или преобразование перед ним") \
	X(APP_CHANGE_REASSIGN, "lower scheduled.rebalance.max.delay.ms on the workers: connector {0} had no worker meanwhile", \
	  "уменьшите scheduled.rebalance.max.delay.ms у исполнителей: всё это время коннектор {0} не был никому назначен") \
	X(COST_REASSIGN, "tasks also move when a worker only restarts", \
	  "задачи переезжают и при простом перезапуске исполнителя") \
	X(APP_CHANGE_NEW_CLIENT, "it went on failing; open a new client or connection after an error, or exit so that it is restarted", \
	  "ошибки не прекратились; создавайте после ошибки нового клиента или подключение либо завершайте процесс, чтобы его перезапустили") \
	X(APP_CHANGE_UNLOGGED, "its log shows no cause; if an error has ended its work, {0}", \
	  "в его логе причины нет; если работу прервала ошибка, {0}") \
	X(APP_CHANGE_MORE_COPIES, "give topic {0} 3 replicas and min.insync.replicas=2", \
	  "задайте топику {0} 3 реплики и min.insync.replicas=2") \
	X(APP_CHANGE_CLEAN, "set unclean.leader.election.enable=false for topic {0}", \
	  "задайте топику {0} unclean.leader.election.enable=false") \
	X(APP_CHANGE_TASK, "Connect never starts a failed task again; let a watchdog send POST /connectors/{0}/restart?includeTasks=true&onlyFailed=true", \
	  "Kafka Connect сам не перезапускает упавшую задачу; пусть сторожевой процесс отправляет POST /connectors/{0}/restart?includeTasks=true&onlyFailed=true") \
	X(APP_CONNECTOR, "connector {0}", "коннектор {0}") \
	X(APP_AT, "at {0}", "на отметке {0}") \
	X(APP_BEFORE_FAULTS, "before the first fault", "до первого отказа") \
	X(APP_CONNECTOR_FAILED, "the connector failed {0}", "коннектор упал {0}") \
	X(APP_TASK_FAILED, "task {1} failed {0}", "задача {1} упала {0}") \
	X(APP_STAYED_FAILED, "{0}, and nothing started it again", "{0}, и перезапуска не было") \
	X(APP_RAN_AGAIN, "{0}, and was started again", "{0}, затем последовал перезапуск") \
	X(APP_POISON_TASK, "its task fails at a record that cannot be parsed", "его задача падает на записи, которую нельзя разобрать") \
	X(APP_UNSEEN_CONNECTORS, "the state of connectors in {0}, which reported none at port {1}", \
	  "состояние коннекторов в {0}: на порту {1} он не сообщил ни об одном") \
	X(FOUND_TRACE, "Trace: {0}", "В логе задачи: «{0}»") \
	X(FOUND_SEEN, "Seen: {0}", "Наблюдалось: {0}") \
	X(SEEN_REFUSED, "it went on without them when Kafka refused its writes", "он продолжил без них, когда Kafka отвергла его записи") \
	X(SEEN_WRITER_ENDED, "it had accepted them, and not passed them on, when it ended", "он принял их, но не успел передать дальше и завершился") \
	X(SEEN_KAFKA_FAULT, "it accepted them without an acknowledgement while Kafka was failing", "он принял их без подтверждения во время отказа Kafka") \
	X(SEEN_SILENCE, "it accepted them while Kafka acknowledged none of its writes", "он принял их, пока Kafka не подтверждала ни одной его записи") \
	X(SEEN_STORE_FAILED, "it accepted them while its store was failing", "он принял их во время отказа своего хранилища") \
	X(SEEN_READER_ENDED, "its group had committed them, without a result, when it ended", "его группа зафиксировала их без результата, и он завершился") \
	X(SEEN_WORK_FAILED, "its group committed them while its work was made to fail", "его группа зафиксировала их, пока обработка была невозможна") \
	X(SEEN_LOW_COMMIT, "its commits are one too low, so each restart and rebalance repeats a record of each partition", \
	  "он фиксирует смещение на единицу меньше нужного, поэтому каждый перезапуск и ребалансировка повторяют по записи из каждой партиции") \
	X(SEEN_FOR_SOME, "{0} ({1} of them)", "{0} (из них {1})") \
	X(APP_LOW_COMMIT, "commit one too low: {0} commits the offset of the last record that it has read, and gets that record again", \
	  "смещение на единицу меньше нужного: {0} фиксирует смещение последней прочитанной записи и получает её снова") \
	X(APP_CHANGE_NEXT_OFFSET, "commit the offset of the next record: offset + 1", "фиксируйте смещение следующей записи, на единицу большее") \
	X(SEEN_NO_ACKS, "it asked for no acknowledgement, and went on sending", "он не запрашивал подтверждений и продолжал отправку") \
	X(SEEN_LONE_LEADER, "a leader had acknowledged them alone, and then failed", "их подтвердил только лидер, который затем отказал") \
	X(SEEN_REPEATED, "it sent the same records again, and Kafka stored both copies", "он отправил те же записи снова, и Kafka сохранила обе копии") \
	X(SEEN_IDS_REPEATED, "it has no idempotence, and Kafka stored equal records of it again", "у него нет идемпотентности, и Kafka повторно сохранила его одинаковые записи") \
	X(APP_MISSING, "{0} {0:record that it passed on is|records that it passed on are} missing, and the run does not show why", \
	  "не хватает записей ({0}), которые шли через него, и прогон не показывает почему") \
	X(APP_SURPLUS, "{0} {0:id is|ids are} repeated in its topic, and the run does not show why", \
	  "в его топике повторяются идентификаторы ({0}), и прогон не показывает почему") \
	X(FOUND_UNKNOWN, "the run does not show why", "прогон не показывает почему") \
	X(APP_PASSED_OVER, "its group has committed {0} {0:id|ids} without a result, and the run does not show why", \
	  "его группа зафиксировала идентификаторы без результата ({0}), и прогон не показывает почему") \
	X(FOUND_UNEXPLAINED, "committed without a result, for an unknown reason", "зафиксированы без результата по неизвестной причине") \
	X(APP_CHANGE_LOG_IDS, "log each id with what became of it, and follow the example with `kchaos history`", \
	  "пишите в лог каждый идентификатор с исходом и проследите пример командой `kchaos history`") \
	X(APP_CHANGE_OUTBOX, "use an outbox: store the event in the same database transaction, and let a relay send it until Kafka has acknowledged it", \
	  "сохраняйте событие в той же транзакции базы данных (таблица исходящих) и отправляйте его отдельно, пока Kafka не подтвердит запись") \
	X(APP_CHANGE_PASS_ERROR, "do not swallow the error of that write: fail the request, or repeat the write", \
	  "не скрывайте ошибку этой записи: верните ошибку на запрос или повторите запись") \
	X(APP_CHANGE_FAILOVER, "update the client library, which must find new leaders and coordinators by itself; or create a new client after errors", \
	  "обновите клиентскую библиотеку: она должна сама находить новых лидеров и координаторов; или создавайте нового клиента после ошибок") \
	X(APP_CHANGE_OWN_ERROR, "handle this error in the application; after a fault, records are delivered again", \
	  "обработайте эту ошибку в приложении; после отказа записи доставляются повторно") \
	X(APP_CHANGE_ALL_DEAD, "commit a failed record only after Kafka has acknowledged its dead letter", \
	  "фиксируйте необработанную запись только после того, как Kafka подтвердит её перенос в топик ошибок") \
	X(APP_TITLE, "The application", "Приложение") \
	X(APP_CLIENT, "{0}: {1}", "{0}: {1}") \
	X(APP_WITH_LIBRARY, "{0}, {1}", "{0}, {1}") \
	X(APP_WRITES, "writes {0}", "пишет в {0}") \
	X(APP_READS, "reads {0}", "читает {0}") \
	X(APP_IN_PHASE, "{0} in '{1}'", "{0} в фазе «{1}»") \
	X(APP_STOOD_STILL, "stalled for up to {0}", "простой до {0}") \
	X(APP_NO_PAUSE, "never stalled for a second", "простоев дольше секунды не было") \
	X(APP_CAME_BACK, "came back", "работа возобновилась") \
	X(APP_DID_NOT_RETURN, "did not come back", "работа не возобновилась") \
	X(APP_RETURN_UNKNOWN, "not seen whether it came back", "возобновилась ли работа, не видно") \
	X(APP_UNTESTED, "had no traffic during the faults", "во время отказов трафика не было") \
	X(APP_ACKNOWLEDGED, "{0} acknowledged", "подтверждено: {0}") \
	X(APP_UNACKNOWLEDGED, "{0} sent with acks=0", "отправлено с acks=0: {0}") \
	X(APP_LOST, "{0} lost", "потеряно: {0}") \
	X(APP_LOSS_OPEN, "losses not observed", "потери не наблюдались") \
	X(APP_DOUBLED, "{0} duplicated", "дубликатов: {0}") \
	X(APP_DOUBLES_OPEN, "duplicates not observed", "дубликаты не наблюдались") \
	X(APP_ABANDONED, "{0} abandoned", "брошено: {0}") \
	/* what is wrong */ \
	X(APP_UNCHECKED, "result of send not checked: {0} accepted {0:request is|requests are} not in {1}, and Kafka had not acknowledged {0:it|them}", \
	  "результат отправки не проверяется: принятых запросов нет в {1} ({0}), и Kafka их не подтверждала") \
	X(DEPLOY_IGNORED, "still ran {0} after SIGTERM, when its grace period was over, and was killed", \
	  "не завершился за {0}, отведённые ему после SIGTERM, и был завершён принудительно") \
	X(DEPLOY_NO_SECOND, "a second instance of {0} ({1})", "второй экземпляр {0} ({1})") \
	X(DEPLOY_SHARE, "{0} of them in the deployment", "из них при развёртывании: {0}") \
	X(DEPLOY_ALL, "in the deployment", "при развёртывании") \
	X(DEPLOY_FIX_SIGNAL, "handle SIGTERM, and let a shell start the process with `exec`", \
	  "обрабатывайте SIGTERM, а из оболочки запускайте процесс через `exec`") \
	X(DEPLOY_FIX_READER, "on SIGTERM and when partitions are revoked, finish the work in hand, then commit", \
	  "при SIGTERM и при отзыве партиций завершайте начатую работу и лишь затем фиксируйте офсеты") \
	X(DEPLOY_FIX_WRITER, "on SIGTERM, take no more requests, then flush the producer", \
	  "при SIGTERM прекращайте приём запросов и дожидайтесь отправки всех записей") \
	X(APP_WIPED, "{0} no longer has what it had before the first fault", \
	  "на этапе «{0}» больше нет того, что было там до первого отказа") \
	X(APP_COPIES, "{0} gets identical copies of each request, also without a fault", \
	  "на этап «{0}» каждый запрос попадает в одинаковых копиях, даже без отказов") \
	X(APP_CHANGE_KEEP_DATA, "keep its data on a volume; if old rows are deleted by design, give the stage `role: passes-on`", \
	  "храните данные на томе; если старые строки удаляются намеренно, укажите для этапа `role: passes-on`") \
	X(APP_CHANGE_SEND_ONCE, "write each event once; look for a handler that is registered twice", \
	  "записывайте каждое событие один раз; проверьте, не зарегистрирован ли обработчик дважды") \
	X(TRY_NO_STORE, "its results are in no database that failed", \
	  "его результаты не лежат в базе данных, которая отказывала") \
	X(RECOVERED_TLS, "TLS hides whether each client came back; requests were served at the end", \
	  "из-за TLS не видно, возобновил ли работу каждый клиент; в конце запросы обслуживались") \
	X(LOST_AT_LEAST, "at least {0} {0:record|records} lost", \
	  "потеряно записей: не меньше {0}") \
	X(APP_ACKS_LOST, "acks={0}: {1} {1:record was|records were} lost", "acks={0}: потеряно записей: {1}") \
	X(APP_PARTLY_CAPTURED, "{0}, of which {1} never reached a broker", "{0}, из них не дошло до брокера: {1}") \
	X(APP_ACKS_RISK, "acks={0} can lose records when a leader dies", "с acks={0} при аварии лидера записи могут теряться") \
	X(APP_NO_SUCH_LOSS, "this run shows no such loss", "в этом прогоне таких потерь не видно") \
	X(APP_LOST_WITH_ALL, "{0} {0:record was|records were} lost although written with acks=all", \
	  "потеряно записей: {0}, хотя они записаны с acks=all") \
	X(APP_RETRIES, "retries without idempotence: {0} {0:record was|records were} duplicated", \
	  "повторы без идемпотентности: дубликатов: {0}") \
	X(APP_RETRIES_RISK, "without idempotence a retry can duplicate a record", "без идемпотентности повтор может записать запись дважды") \
	X(APP_NO_SUCH_DUPLICATE, "this run shows none", "в этом прогоне этого не видно") \
	X(APP_RESENT, "sent again by the application, which idempotence does not cover: {0} {0:record was|records were} duplicated", \
	  "повторная отправка самим приложением, от которой идемпотентность не защищает: дубликатов: {0}") \
	X(APP_RENUMBERED, "retried in a new producer epoch, which idempotence does not cover: {0} {0:record was|records were} duplicated", \
	  "повтор в новой эпохе продюсера, от которого идемпотентность не защищает: дубликатов: {0}") \
	X(APP_EARLY_COMMIT, "commit before processing: {0} {0:id is|ids are} in {1} and committed, but not in {2}", \
	  "фиксация до обработки: идентификаторы ({0}) есть в {1} и зафиксированы, но их нет в {2}") \
	X(APP_REPROCESSED, "processed twice: {0} {0:id is|ids are} more often in {1} than in {2}", \
	  "повторная обработка: идентификаторов в {1} больше, чем в {2}, на {0}") \
	X(APP_REPROCESSED_ALONE, "processed twice: {0} {0:id is|ids are} repeated", "повторная обработка: повторов идентификаторов: {0}") \
	X(APP_SKIPPED, "skipped after errors: the reader went on past {0} {0:id that is|ids that are} in {1}, but not in {2}", \
	  "пропуск после ошибок: читатель прошёл мимо идентификаторов ({0}), которые есть в {1}, но которых нет в {2}") \
	X(APP_POISON_DIED, "dies of a record that cannot be parsed: {0}", "падает на записи, которую нельзя разобрать: {0}") \
	X(APP_POISON_ENDED, "ends at a record that cannot be parsed", "завершается на записи, которую нельзя разобрать") \
	X(APP_POISON_STUCK, "stuck on a record that cannot be parsed: {0} does not get past it", \
	  "застревает на записи, которую нельзя разобрать: {0} дальше не идёт") \
	X(APP_BUFFERED, "{0} requests were accepted while nothing reached Kafka; a crash may lose such requests, {1}", \
	  "запросы ({0}) приняты, пока до Kafka ничего не доходило; при падении такие запросы могут пропасть, {1}") \
	X(APP_BUFFERED_NO_IDS, "which only ids can show (--arrives topic:NAME)", "что покажут только идентификаторы (--arrives topic:NAME)") \
	X(APP_BUFFERED_NOT_KILLED, "and the application was not killed in that state", "а в этом состоянии приложение не завершали") \
	X(APP_CRASH, "crash at an error of Kafka: {0}", "падение при ошибке Kafka: {0}") \
	X(APP_NO_BROKER_REACHED, "it had reached no broker", "она не подключилась ни к одному брокеру") \
	X(APP_NEVER_CONNECTED, "{0} never reached the cluster: it tried {1}, but the brokers were at {2}", \
	  "программа {0} не подключилась к кластеру: она обращалась к {1}, а адреса брокеров — {2}") \
	X(APP_CRASH_DURING, "crash during a fault: {0}", "падение во время отказа: {0}") \
	X(APP_EXIT_ON_REPLACED, "this may not happen with the file's own Kafka; if a topic was missing, create it before the start", \
	  "с Kafka из файла этого может не быть; если не было топика, создайте его до запуска") \
	X(APP_ONE_BOOTSTRAP, "one bootstrap server: it starts through {0}, and reached no other broker in {1} without it", \
	  "один сервер начального подключения: клиент начинает с {0} и без него не подключился к другим брокерам за {1}") \
	X(APP_NEVER_BACK, "never came back: unavailable since {0}, although Kafka was healthy again for {1}", \
	  "работа не возобновилась: обслуживания нет с {0}, хотя Kafka была исправна уже {1}") \
	X(APP_PARTITION_NEVER_BACK, "never came back: group {0} committed nothing in one of its partitions since {1}, although records waited and Kafka was healthy again for {2}", \
	  "работа не возобновилась: группа {0} ничего не фиксирует в одной из партиций с {1}, хотя записи ждут, а Kafka была исправна уже {2}") \
	X(APP_GROUP_NEVER_BACK, "never came back: group {0} committed nothing since {1}, although records waited and Kafka was healthy again for {2}", \
	  "работа не возобновилась: группа {0} ничего не фиксирует с {1}, хотя записи ждут, а Kafka была исправна уже {2}") \
	X(APP_CONSUMER_ENDED, "never came back: the consumer ended with exit code 0 at {0}", \
	  "работа не возобновилась: консьюмер завершился с кодом 0 на отметке {0}") \
	/* as a finding below the verdict */ \
	X(FOUND_LOST, "{0} lost by {1}: {2}", \
	  "{0} {0:запись потеряна|записи потеряны|записей потеряно} в {1}: {2}") \
	X(FOUND_DUPLICATED, "{0} duplicated by {1}: {2}", "{0} {0:дубликат|дубликата|дубликатов} в {1}: {2}") \
	X(FOUND_OWN, "{0} by the scenario's own producers", "{0} у продюсеров самого сценария") \
	X(FOUND_REST, "{0}: not traced to a client", "{0}; из-за какого клиента, не установлено") \
	X(FOUND_WARNING, "warning: {0}", "предупреждение: {0}") \
	X(FOUND_DESPITE_ACKS, "despite acks=all", "несмотря на acks=all") \
	X(FOUND_RETRIES, "retries without idempotence", "повторы без идемпотентности") \
	X(FOUND_RENUMBERED, "retried in a new producer epoch", "повтор в новой эпохе продюсера") \
	X(FOUND_RESENT, "sent again by the application", "повторная отправка самим приложением") \
	X(FIX_REST, "fix the other findings first; `kchaos report` shows where and when", \
	  "сначала исправьте остальное; где и когда это случилось, показывает `kchaos report`") \
	X(APP_CLIENTS, "{0} clients", "{0} {0:клиент|клиента|клиентов}") \
	/* what to change */ \
	X(APP_CHANGE_SET, "set {0}", "задайте {0}") \
	X(APP_CHANGE_IF_SUPPORTED, "{0} if your library has it; or else {1}", "{0}, если это есть в вашей библиотеке; иначе {1}") \
	X(APP_CHANGE_REMOVE, "remove {0}", "уберите {0}") \
	X(APP_CHANGE_WAIT, "report success only after the result: {0}", "сообщайте об успехе только после результата: {0}") \
	X(APP_CHANGE_WAIT_ANY, "report success only after Kafka has acknowledged the record", \
	  "сообщайте об успехе только после того, как Kafka подтвердила запись") \
	X(APP_CHANGE_KEYS, "give each record an id, and let its readers skip those that they have seen", \
	  "дайте каждой записи идентификатор, чтобы читатели пропускали уже встреченные") \
	X(APP_CHANGE_NO_IDEMPOTENCE, "{0} has no idempotent producer; {1}", "в {0} нет идемпотентного продюсера; {1}") \
	X(APP_CHANGE_REPLICAS, "the run shows no setting that explains it; `kchaos history` follows the example through the brokers, and the library may be at fault", \
	  "прогон не показывает настройки, которая это объясняет; путь примера через брокеры покажет `kchaos history`, причина может быть и в библиотеке") \
	X(APP_CHANGE_COMMIT, "commit a record only when it and all before it are done", "фиксируйте запись, лишь когда обработаны она и все предыдущие") \
	X(APP_CHANGE_RETRY, "repeat the work until it succeeds, or put the record into a dead-letter topic", \
	  "повторяйте обработку до успеха или кладите запись в топик недоставленных") \
	X(APP_CHANGE_SET_ASIDE, "catch the parser's error, log the record or put it into a dead-letter topic, and go on", \
	  "перехватите ошибку разбора, запишите запись в журнал или топик недоставленных и продолжайте") \
	X(APP_CHANGE_UPSERT, "make the processing repeatable, for example with a unique key on the id", \
	  "сделайте обработку повторяемой, например уникальным ключом по идентификатору") \
	X(APP_CHANGE_CATCH, "handle the error and try again: {0}", "обработайте ошибку и повторите попытку: {0}") \
	X(APP_CHANGE_CATCH_ANY, "handle errors of Kafka and try again", "обрабатывайте ошибки Kafka и повторяйте попытку") \
	X(APP_CHANGE_REPLACE_CLIENT, "after a fatal error, report the unconfirmed records as failed, and restart the process or create a new client", \
	  "после фатальной ошибки сообщите о неудаче неподтверждённых записей и перезапустите процесс или создайте нового клиента") \
	X(APP_CHANGE_BOOTSTRAP, "list several brokers in {0}", "перечислите несколько брокеров в {0}") \
	X(APP_CHANGE_GO_ON, "keep the loop running after an error, or exit so that it is restarted: {0}", \
	  "продолжайте цикл после ошибки или завершайте процесс, чтобы его перезапустили: {0}") \
	X(APP_CHANGE_GO_ON_ANY, "keep the loop running after an error, or exit so that it is restarted", \
	  "продолжайте цикл после ошибки или завершайте процесс, чтобы его перезапустили") \
	/* what was not seen */ \
	X(APP_NOT_SEEN, "not seen: {0}", "не видно: {0}") \
	X(APP_UNSEEN_INSIDE, "records dropped inside a client or after the fetch, which needs ids (--url, --body, --arrives)", \
	  "записи, пропавшие внутри клиента или после чтения: для этого нужны идентификаторы (--url, --body, --arrives)") \
	X(APP_UNSEEN_EMPTIED, "whether {0} lost rows (it passes them on, like an outbox)", "потеряла ли строки {0} (она передаёт их дальше, как таблица исходящих)") \
	X(APP_UNSEEN_AFTER, "what becomes of records after {0}", "что происходит с записями после {0}") \
	X(APP_UNSEEN_WHERE, "where ids vanished, which needs a topic among the stages", \
	  "где пропали идентификаторы: для этого среди этапов нужен топик") \
	X(APP_UNSEEN_LONGER, "Kafka down for longer than {0}", "отказ Kafka дольше {0}") \
	X(APP_UNSEEN_LATE, "what the faults before {1} do to {0}, which began to work only then", \
	  "как {0} переносит отказы, которые были до отметки {1}: он начал работать лишь тогда") \
	X(APP_UNSEEN_PARTITION, "whether {0} can still write to {1} (since {2} it wrote only to other partitions)", \
	  "может ли {0} ещё писать в {1} (с отметки {2} он писал только в другие партиции)") \
	X(LEFT_OUT_PHASES, "the {1:phase|phases} {0}", "{1:фаза|фазы|фазы} {0}") \
	X(QUOTED_PHASE, "'{0}'", "«{0}»") \
	X(APP_UNSEEN_PHASE, "the phase '{0}' ({1})", "фаза «{0}» ({1})") \
	X(APP_UNSEEN_IGNORED, "what is left out of the judgement: {0}", "то, что исключено из оценки: {0}") \
	/* the checklist */ \
	X(BUGS_FOUND, "found: {0}", "найдено: {0}") \
	X(BUGS_NOT_FOUND, "tried and not found: {0}", "проверено и не найдено: {0}") \
	X(BUGS_NOT_TRIED, "not tried in this run", "в этом прогоне не проверено") \
	X(BUG_UNCHECKED_SEND, "result of send not checked", "результат отправки не проверяется") \
	X(BUG_ACKS, "acks=0 or 1", "acks=0 или 1") \
	X(BUG_RETRIES, "no idempotence", "нет идемпотентности") \
	X(BUG_EARLY_COMMIT, "commit before processing", "фиксация до обработки") \
	X(BUG_REPROCESSED, "processed twice", "повторная обработка") \
	X(BUG_SKIPPED, "skipped after errors", "пропуск после ошибок") \
	X(BUG_POISON, "stop at a poison record", "остановка на неразборчивой записи") \
	X(BUG_CRASH, "crash", "падение") \
	X(BUG_NEVER_BACK, "no recovery", "нет восстановления") \
	X(BUG_ONE_BOOTSTRAP, "one bootstrap server", "один сервер начального подключения") \
	X(TRY_IDS, "needs ids: --url, --body and --arrives", "нужны идентификаторы: --url, --body и --arrives") \
	X(TRY_MORE_IDS, "needs a further --arrives with the reader's results", "нужен ещё один --arrives с результатами читателя") \
	X(TRY_KILL, "needs a kill of the application, as a service or by --program", "нужно принудительно завершить приложение: как сервис или через --program") \
	X(TRY_DATABASE, "needs --database SERVICE", "нужен --database SERVICE") \
	X(TRY_ONLY_STOPPED, "the database was only stopped, which a pool may wait out", "база данных была лишь остановлена, а это пул может переждать") \
	X(TRY_TOPIC, "no request was accepted while the database failed; needs --topic", "пока база данных отказывала, запросы не принимались; нужен --topic") \
	X(TRY_REFUSED, "needs refused writes", "нужно отклонение записей") \
	X(TRY_POISON, "needs the action `poison`, and a consumer group", "нужны действие `poison` и группа консьюмеров") \
	X(TRY_BOOTSTRAP, "needs --try-bootstrap", "нужен --try-bootstrap") \
	X(TRY_BROKERS, "needs --try-bootstrap, and a Compose file with three brokers", "нужны --try-bootstrap и Compose-файл с тремя брокерами") \
	X(TRY_NO_WRITER, "no client was seen writing", "пишущих клиентов не видно") \
	X(TRY_NO_READER, "no client was seen reading", "читающих клиентов не видно") \
	X(TRY_READER_GONE, "a reader had stopped; fix that first", "читатель остановился; сначала исправьте это") \
	X(TRY_NO_COMMIT, "no commit shows what a group did with it", "по фиксациям не видно, что с ней сделала группа") \
	X(TRY_UNCLEAR, "another problem of this run may hide it", "это может скрывать другая проблема прогона") \
	X(SENTENCE_WARNINGS, "{0} {0:warning|warnings}", "предупреждений: {0}") \
	X(SENTENCE_TRIED, "{0} of {1} checks ran", "выполнено проверок: {0} из {1}") \
	/* the expectation `recovered` */ \
	X(EXPECT_RECOVERED, "every client of the application comes back", "каждый клиент приложения возобновляет работу") \
	X(RECOVERED_ALL, "{0} {0:client|clients} came back", "возобновили работу клиентов: {0}") \
	X(RECOVERED_NO_CAPTURE, "the run has no capture", "в прогоне нет захвата трафика") \
	X(RECOVERED_LEFT_OUT, "service {0} did not run ({1}); fix that, or pass `--ignore {0}`", \
	  "сервис {0} не запускался ({1}); исправьте это или укажите `--ignore {0}`") \
	X(RECOVERED_NOBODY, "no client of the application was seen working during the faults", \
	  "во время отказов не видно работы ни одного клиента приложения") \
	X(RECOVERED_TOO_SOON, "{0} was not back yet, but Kafka had been healthy for only {1}", \
	  "{0} ещё не работает, но Kafka была исправна лишь {1}") \
	X(RECOVERED_ENDED, "{0} ended with exit code 0 at {1}, before the faults were over; it has to keep running", \
	  "{0}: процесс завершился с кодом 0 на отметке {1}, до конца отказов; он должен работать всё время") \
	X(RECOVERED_NEVER_READ, "{0} joined its group and fell silent without reading a record; see its log", \
	  "{0}: клиент вошёл в группу и замолчал, не прочитав ни одной записи; см. его журнал") \
	X(RECOVERED_PARTLY_SEEN, "the traffic of {0} was not read completely", "трафик {0} прочитан не полностью") \
	X(NO_TRAFFIC, "no record was written before the first fault", "до первого отказа не записано ни одной записи") \
	X(SENTENCE_NO_TRAFFIC, "the application wrote no record in {0}, so no fault was injected [{1}]", \
	  "приложение не записало ни одной записи за {0}, поэтому отказов не было [{1}]") \
	X(FIX_NO_TRAFFIC, "give it traffic: `kchaos check --url URL --body TEXT` sends requests, `kchaos check -- COMMAND` runs a program", \
	  "дайте ему трафик: `kchaos check --url URL --body TEXT` отправляет запросы, `kchaos check -- COMMAND` запускает программу")
/* clang-format on */

#endif

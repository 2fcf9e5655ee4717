/* coverage.h - sentences of the account: what was checked, why something was not, and how to include it. */
#ifndef MESSAGES_COVERAGE_H
#define MESSAGES_COVERAGE_H

/* clang-format off */
#define COVERAGE_PHRASES(X) \
	X(COVERAGE_TITLE, "What was checked", \
	  "Что проверено") \
	X(COVERAGE_CHECKED, "checked: {0}", \
	  "проверено: {0}") \
	X(COVERAGE_UP_TO, "up to {1:topic|topics} {0}", \
	  "до {1:топика|топиков|топиков} {0}") \
	X(COVERED_SERVICE, "service {0}", \
	  "сервис {0}") \
	X(UNCHECKED_NOT_STARTED, "it did not run", \
	  "он не запускался") \
	X(COVERAGE_MORE, "{0}, and {1} more", \
	  "{0} и ещё {1}") \
	X(COVERAGE_AND, "{0}, and {1}", \
	  "{0}, а также {1}") \
	X(COVERAGE_HOW, "to include it, {0}", \
	  "чтобы проверить, {0}") \
	X(COVERAGE_IDLE, "{0}; {1} had nothing to judge", \
	  "{0}; для {1} нечего было оценивать") \
	X(COVERAGE_NOT_JUDGED, "not judged", \
	  "не оценивалось") \
	X(UNTRIED_FOR, "{0} (for {1})", \
	  "{0} (для {1})") \
	X(COVERED_GROUP, "group {0}", \
	  "группа {0}") \
	X(COVERED_READER, "what {0} does with the records", \
	  "что {0} делает с записями") \
	X(COVERED_RECEIVED, "what {0} received", \
	  "что получил консьюмер {0}") \
	X(COVERED_ROWS, "the rows in {1:table|tables} {0}", \
	  "строки в {1:таблице|таблицах|таблицах} {0}") \
	X(COVERED_DATA, "the data in {0}", \
	  "данные в {0}") \
	X(COVERED_REQUESTS, "what became of the requests of {0}", \
	  "судьба запросов нагрузки {0}") \
	X(COVERED_RECORDS, "the records of {0}", \
	  "записи {0}") \
	X(COVERED_TRAFFIC, "the TLS traffic of {0}", \
	  "трафик TLS: {0}") \
	X(COVERED_EARLY, "{0} missing {0:request|requests} from the start", \
	  "отсутствующие запросы из начала прогона ({0})") \
	X(COVERED_POISONED, "{0} {0:request|requests} behind the poison record", \
	  "запросы за неразборчивой записью ({0})") \
	X(COVERAGE_UP_TO_LOG, "up to the {1:log|logs} of {0}", \
	  "до {1:лога|логов|логов} {0}") \
	X(COVERED_RECEIPT, "that {0} receives the records", \
	  "что {0} получает записи") \
	X(COVERED_WORK, "whether {0} did its work (its log shows only receipt)", \
	  "выполнил ли {0} свою работу (лог показывает только получение)") \
	X(COVERED_UNLOGGED, "{0} {0:request|requests} missing in the log of {1}", \
	  "запросы, которых нет в логе {1} ({0})") \
	X(UNCHECKED_UNLOGGED, "its output may be buffered, cut or later than its commit, or its group shared, so a missing line proves no loss", \
	  "вывод может буферизоваться, обрезаться или отставать от фиксации, а группа быть общей, поэтому отсутствие строки не доказывает потерю") \
	X(INCLUDE_UNBUFFERED, "print each line at once, as with PYTHONUNBUFFERED=1", \
	  "выводите каждую строку сразу, например с PYTHONUNBUFFERED=1") \
	X(INCLUDE_CONTAINS, "name a text that only the reader prints: `--arrives log:SERVICE:TEXT`, or `contains`", \
	  "укажите текст, который выводит только читатель: `--arrives log:SERVICE:TEXT` или `contains`") \
	X(TRY_ONLY_LOGGED, "a log shows only receipt; name the place of the results with --arrives", \
	  "лог показывает только получение; укажите место результатов через --arrives") \
	X(UNCHECKED_WHOSE, "several read {0}, and it is not known whose results were found", \
	  "у топика {0} несколько читателей, и неизвестно, чьи результаты найдены") \
	X(UNCHECKED_BYPASSED, "it is not known whether the ids that were found came through topic {0}", \
	  "неизвестно, прошли ли найденные идентификаторы через топик {0}") \
	X(UNCHECKED_EXPIRES, "they have a TTL, so a missing one proves no loss", \
	  "у них есть TTL, поэтому отсутствие не доказывает потерю") \
	X(UNCHECKED_EVICTS, "the server has an eviction policy, so a missing one proves no loss", \
	  "на сервере включено вытеснение, поэтому отсутствие не доказывает потерю") \
	X(UNCHECKED_CAPPED, "the collection is capped, so a missing one proves no loss", \
	  "размер коллекции ограничен, поэтому отсутствие не доказывает потерю") \
	X(UNCHECKED_REMOVES, "entries of this server are deleted, popped or trimmed, so a missing one proves no loss", \
	  "записи на этом сервере удаляются, извлекаются или обрезаются, поэтому отсутствие не доказывает потерю") \
	X(LOST_TRACK, "the results of {0} were not found: name their place with `--arrives`, end the path with `--arrives topic:{1}`, or `--ignore` its service", \
	  "не найдены результаты, которые даёт {0}: укажите их место через `--arrives`, закончите путь через `--arrives topic:{1}` или добавьте сервис в `--ignore`") \
	X(UNCHECKED_NO_RESULTS, "its results were not found", \
	  "результаты не найдены") \
	X(UNCHECKED_PATH_ENDS, "the path ends at topic {0}", "путь заканчивается топиком {0}") \
	X(UNCHECKED_NO_IDS, "no ids are followed through topic {0}", \
	  "через топик {0} идентификаторы не отслеживаются") \
	X(UNCHECKED_OFF_PATH, "they were written during the run, but are not on the path of the ids", \
	  "они записаны во время прогона, но не лежат на пути идентификаторов") \
	X(UNCHECKED_UNSEARCHED, "it was not searched for ids", \
	  "идентификаторы там не искались") \
	X(UNCHECKED_NO_ARRIVES, "it has no `arrives`", \
	  "у неё нет `arrives`") \
	X(UNCHECKED_EARLY, "the reader had not started yet", \
	  "читатель ещё не был запущен") \
	X(UNCHECKED_POISONED, "a reader has stopped there", \
	  "читатель на ней остановился") \
	X(UNCHECKED_NO_CAPTURE, "the run has no capture", \
	  "в прогоне нет захвата трафика") \
	X(UNCHECKED_EXTERNAL, "in an external cluster kchaos checks only its own records", \
	  "во внешнем кластере kchaos проверяет только свои записи") \
	X(INCLUDE_GROUP, "give the stage with its results a `group` in the scenario", \
	  "укажите в сценарии `group` для этапа с результатами") \
	X(INCLUDE_ORDER, "list that topic in `arrives`, and after it the stage with the results", \
	  "укажите в `arrives` этот топик, а после него этап с результатами") \
	X(INCLUDE_KEEPS, "if they outlast the run, add the table to `arrives` with `role: keeps`", \
	  "если они хранятся дольше прогона, добавьте таблицу в `arrives` с `role: keeps`") \
	X(INCLUDE_RESULTS, "name their place with --arrives", \
	  "укажите их место через --arrives") \
	X(INCLUDE_STAGE, "add a command or URL that lists the ids to `arrives` in the scenario", \
	  "добавьте в `arrives` сценария команду или URL, которые выводят идентификаторы") \
	X(INCLUDE_IDS, "send requests with ids, by --url or --topic", \
	  "отправляйте запросы с идентификаторами через --url или --topic") \
	X(INCLUDE_COMMAND, "print the ids with `--arrives {0}:COMMAND`", \
	  "выведите идентификаторы через `--arrives {0}:COMMAND`") \
	X(INCLUDE_ARRIVES, "put an id into each request, and list where it must arrive", \
	  "добавьте в запрос идентификатор и перечислите, куда он должен дойти") \
	X(INCLUDE_EARLY, "set auto.offset.reset=earliest", \
	  "задайте auto.offset.reset=earliest") \
	X(INCLUDE_POISONED, "use `--skip poison`", \
	  "укажите `--skip poison`") \
	X(INCLUDE_PLAINTEXT, "connect it without TLS", \
	  "подключите его без TLS") \
	X(INCLUDE_CAPTURE, "use --capture", \
	  "укажите --capture") \
	X(INCLUDE_CHECK, "run `kchaos check` on the application", \
	  "запустите `kchaos check` для приложения")
/* clang-format on */

#endif

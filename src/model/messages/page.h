/* page.h - headings and labels of the HTML report. */
#ifndef MESSAGES_PAGE_H
#define MESSAGES_PAGE_H

/* clang-format off */
#define PAGE_PHRASES(X) \
	X(PAGE_PASS, "Pass", "Пройдено") \
	X(PAGE_FAIL, "Fail", "Не пройдено") \
	X(PAGE_INCONCLUSIVE, "Inconclusive", "Результат не определён") \
	X(PAGE_RUNS, "Runs side by side", "Сравнение прогонов") \
	X(PAGE_RUN, "run", "прогон") \
	X(PAGE_SKIP, "Skip to the verdict", "К вердикту") \
	X(PAGE_THEME, "Light or dark", "Светлая или тёмная тема") \
	X(PAGE_QUESTION, "Question", "Вопрос") \
	X(PAGE_EXPECTATIONS, "Expectations", "Ожидания") \
	X(PAGE_PHASE, "phase", "фаза") \
	X(PAGE_LASTED, "measured for", "длительность измерения") \
	X(PAGE_LONGEST_OUT, "longest outage", "самый долгий простой") \
	X(PAGE_LOST, "acknowledged records of {0} lost", "потеряно подтверждённых записей {0}") \
	X(PAGE_REQUESTS_LOST, "accepted requests lost", "потеряно принятых запросов") \
	X(PAGE_BOTH_LOST, "requests or records of {0} lost", "потеряно запросов или записей {0}") \
	X(PAGE_KAFKA_KEPT, "Kafka lost 0 of {0}", "в Kafka потеряно 0 из {0}") \
	X(PAGE_LOST_OF, "{0}: {1} of {2}", "{0}: {1} из {2}") \
	X(PAGE_ELECTIONS, "changes of the active controller", "смен активного контроллера") \
	X(FIGURE_NOT_RECORDED, "not recorded", "нет данных") \
	X(FIGURE_CUT_OFF, "the run was cut off", "прогон был прерван") \
	X(FIGURE_EXPECTED, "expected: {0}", "ожидалось: {0}") \
	X(FIGURE_OBSERVED, "observed: {0}", "наблюдалось: {0}") \
	X(FIGURE_NOT_MET, "not met", "не выполнено") \
	X(FIGURE_DUPLICATED, "records of {0} duplicated", "дубликатов среди записей {0}") \
	X(FIGURE_PARTITIONS, "{0} {0:partition|partitions} of {1} {2}", "{0} {0:партиция|партиции|партиций} ({1}) {2}") \
	X(PAGE_NONE, "none", "нет") \
	X(PAGE_TIMELINE, "Timeline", "Временная шкала") \
	X(PAGE_TIMELINE_HELP, \
	  "Times count from the start of the first phase.", \
	  "Время отсчитывается от начала первой фазы.") \
	X(PAGE_TIMELINE_KEYS, \
	  "Click a bar or drag to inspect; Shift and drag pans. On the time axis: arrows move, + and - zoom, 0 resets, Enter inspects.", \
	  "Нажмите на полосу или выделите участок, чтобы изучить его; для сдвига тяните с клавишей Shift. На оси времени: стрелки сдвигают, + и - меняют масштаб, 0 сбрасывает его, ввод открывает подробности.") \
	X(PAGE_PICTURE, "The cluster at the selected time", "Кластер в выбранный момент") \
	X(PAGE_PLAY, "Play", "Пуск") \
	X(PAGE_PAUSE, "Pause", "Пауза") \
	X(PAGE_SAVE, "Save", "Сохранить") \
	X(PAGE_FRAMES_LEFT_OUT, "The picture leaves out short states.", "Короткие состояния на схеме пропущены.") \
	X(PAGE_ZOOM_IN, "Zoom in", "Приблизить") \
	X(PAGE_ZOOM_OUT, "Zoom out", "Отдалить") \
	X(PAGE_EARLIER, "Earlier", "Раньше") \
	X(PAGE_LATER, "Later", "Позже") \
	X(PAGE_RESET, "Whole run", "Весь прогон") \
	X(PAGE_SEARCH, "Find a node, topic, partition, workload", "Найти узел, топик, партицию, нагрузку") \
	X(PAGE_SEARCH_HELP, \
	  "Shows only the timeline and table rows that contain all these words. Press / to search and Escape to clear.", \
	  "Показывает только строки шкалы и таблиц, в которых есть все эти слова. Клавиша / начинает поиск, Escape очищает его.") \
	X(PAGE_NOTHING_FOUND, "nothing found", "ничего не найдено") \
	X(PAGE_LANES_FOUND, "lanes", "на шкале") \
	X(PAGE_ROWS_FOUND, "rows", "в таблицах") \
	X(PAGE_TOPICS, "topics of the scenario", "топики сценария") \
	X(PAGE_WORKLOADS, "workloads", "нагрузки") \
	X(PAGE_PARTITIONS, "partitions", "партиции") \
	X(PAGE_CLOSE_PANEL, "Close", "Закрыть") \
	X(PAGE_EXAMPLES, "Examples", "Примеры") \
	X(PAGE_MORE_EXAMPLES, "These examples have no history here; see", "Истории этих примеров здесь не показаны; см.") \
	X(PAGE_OPEN_HISTORY, "Follow an example", "Проследить пример") \
	X(PAGE_OPEN_TIME, "Inspect", "Изучить") \
	X(PAGE_SELECTED, "Selected time", "Выбранное время") \
	X(PAGE_COPY_LINK, "Copy link", "Скопировать ссылку") \
	X(PAGE_COPIED, "Copied", "Скопировано") \
	X(PAGE_WIDER, "Widen the time", "Расширить интервал") \
	X(PAGE_TAB_LOGS, "Logs", "Логи") \
	X(PAGE_TAB_LEADERS, "Leaders and ISR", "Лидеры и ISR") \
	X(PAGE_TAB_ERRORS, "Client errors", "Ошибки клиентов") \
	X(PAGE_FILTER, "Filter: word -excluded", "Фильтр: слово -исключить") \
	X(PAGE_SOURCE, "Source", "Источник") \
	X(PAGE_ALL_SOURCES, "All sources", "Все источники") \
	X(PAGE_BY_TIME, "By time", "По времени") \
	X(PAGE_LINES_NEW, "Did not occur before the first fault", "Не встречались до первого отказа") \
	X(PAGE_LINES_USUAL, "Also occurred before the first fault", "Встречались и до первого отказа") \
	X(PAGE_LINES_OMITTED, "Lines of this time that the page has no room for: up to", "Строк за это время, не поместившихся на странице: до") \
	X(PAGE_LOG_DAMAGED, "Could not be read completely", "Не удалось прочитать целиком") \
	X(PAGE_NO_ROOM, "further data is not on this page", "остальных данных на этой странице нет") \
	X(PAGE_SHOW_MORE, "Show more", "Показать ещё") \
	X(PAGE_NOTHING_RECORDED, "nothing was recorded in this time", "за это время ничего не записано") \
	X(PAGE_PARTITION, "partition", "партиция") \
	X(PAGE_LEADER, "leader", "лидер") \
	X(PAGE_OUT_OF_SYNC, "out of sync", "отстают") \
	X(PAGE_NOT_LISTED, "not in the metadata", "нет в метаданных") \
	X(PAGE_INTERNAL_TOPICS, "Internal and temporary topics", "Служебные и временные топики") \
	X(PAGE_CLIENT, "client", "клиент") \
	X(PAGE_NO_SCRIPT, "Without scripts, bars lead only to outages and examples. For log lines, see", "Без скриптов полосы ведут только к простоям и примерам. Строки логов показывает") \
	X(PAGE_TIME, "time", "время") \
	X(PAGE_PHASES, "Phases", "Фазы") \
	X(PAGE_ACTIONS, "Actions", "Действия") \
	X(PAGE_CONTROLLER, "controller", "контроллер") \
	X(PAGE_NOBODY, "none", "нет") \
	X(PAGE_RATE, "per second", "в секунду") \
	X(PAGE_PER_SECOND, "/s", "/с") \
	X(PAGE_LATENCY, "latency", "задержка") \
	X(PAGE_DUE, "scheduled", "запланировано") \
	X(PAGE_SERVED, "succeeded", "обслужено") \
	X(PAGE_LATE, "late", "с опозданием") \
	X(PAGE_FAILED, "failed", "с ошибкой") \
	X(PAGE_NOT_MEASURED, "not measured, because acks=0 has no acknowledgements", \
	  "не измеряется, так как при acks=0 нет подтверждений") \
	X(PAGE_WINDOWS, "Outages", "Простои") \
	X(PAGE_WINDOWS_HELP, \
	  "An outage is the time in which a partition was unavailable, from the last successful request to the next successful one.", \
	  "Простой — это время, когда партиция была недоступна: от последнего успешного запроса до следующего успешного.") \
	X(PAGE_OUTAGE_COUNT, "{0} {0:outage|outages}", "{0} {0:простой|простоя|простоев}") \
	X(PAGE_LONGEST_OF, "the length is that of the longest; partitions {0}", "указана длительность самого долгого; партиции {0}") \
	X(PAGE_RANGE, "{0} to {1}", "с {0} по {1}") \
	X(PAGE_OTHER_ERRORS, "others x{0}", "другие x{0}") \
	X(PAGE_PART, "part", "партиция или брокер") \
	X(PAGE_FROM, "from", "с") \
	X(PAGE_TO, "to", "до") \
	X(PAGE_LENGTH, "length", "длительность") \
	X(PAGE_RECORDS, "scheduled", "запланировано") \
	X(PAGE_NEVER_SERVED, "never succeeded", "не обслужено") \
	X(PAGE_REASON, "reason", "причина") \
	X(PAGE_CAUSE, "cause", "чем вызван") \
	X(PAGE_UNEXPLAINED, "unexplained", "не установлено") \
	X(PAGE_BEFORE_BEGIN, "before the measurement", "до начала измерения") \
	X(PAGE_OPEN_END, "open at the end", "не закончился") \
	X(PAGE_EVIDENCE, "Evidence", "Подробности") \
	X(PAGE_LAST_GOOD, "last success", "последний успешный запрос") \
	X(PAGE_FIRST_GOOD, "next success", "следующий успешный запрос") \
	X(PAGE_BETWEEN, "between", "между") \
	X(PAGE_AND, "and", "и") \
	X(PAGE_ERRORS, "errors", "ошибки") \
	X(PAGE_PARTS_OUT, "affected", "затронуто") \
	X(PAGE_SHARES, "share of the time", "доли причин") \
	X(PAGE_SEEN, "observations", "наблюдения") \
	X(PAGE_CLUSTER_THEN, "state of the cluster", "состояние кластера") \
	X(PAGE_MORE_LEFT_OUT, "not shown here; see results.json", "здесь не показано; см. results.json") \
	X(PAGE_WIDENED, "the error bar is wider because kchaos itself was delayed", \
	  "погрешность больше из-за задержки самого kchaos") \
	X(PAGE_AVAILABILITY, "Availability by phase", "Доступность по фазам") \
	X(PAGE_NARROW_HELP, "longest: outage of one partition; any out, all out: some or all partitions unavailable", \
	  "самый долгий: простой одной партиции; часть, всё: недоступны некоторые или все партиции") \
	X(T_DUE_NARROW, "due", "всего") \
	X(T_LONGEST_NARROW, "longest", "самый долгий") \
	X(T_ANY_NARROW, "any out", "часть") \
	X(T_ALL_NARROW, "all out", "всё") \
	X(PAGE_THROUGHPUT_HELP, "Records were sent as fast as possible. Latency is the time until the acknowledgement. MB is 2^20 bytes.", \
	  "Записи отправлялись с максимальной скоростью. Задержка — время до подтверждения. Мегабайт здесь — 2^20 байт.") \
	X(PAGE_READ_BACK_RATE, "verified: {0} {0:record|records} in {1}, {2} records/s", \
	  "контрольное чтение: {0} {0:запись|записи|записей} за {1}, {2} записей/с") \
	X(PAGE_LEADER_CHANGES, "leader changes of {0}", "смены лидеров топика {0}") \
	X(PAGE_PREFERRED, "{0} (preferred)", "{0} (предпочтительный лидер)") \
	X(PAGE_OUTSIDE_PHASES, "outside the phases", "вне фаз") \
	X(PAGE_EXPECTED_OBSERVED, "expected {0}\nobserved {1}", "ожидалось: {0}\nнаблюдалось: {1}") \
	X(PAGE_CLUSTER, "The cluster at each phase boundary", "Кластер на границах фаз") \
	X(PAGE_CLUSTER_HELP, \
	  "The state reported by all nodes at the same time. Differences from the previous table are marked with ◆ and the old value.", \
	  "Состояние по ответам всех узлов в один и тот же момент. Отличия от предыдущей таблицы отмечены знаком ◆, рядом указано прежнее значение.") \
	X(PAGE_NO_TABLES, "This run directory has no recorded cluster state.", \
	  "В каталоге этого прогона состояние кластера не сохранено.") \
	X(PAGE_WHEN_BEGAN, "at the start of:", "начало фазы:") \
	X(PAGE_AT_END, "after the last phase", "после последней фазы") \
	X(PAGE_CHANGES, "changes", "изм.") \
	X(PAGE_WAS, "was", "было") \
	X(PAGE_NODES, "nodes", "узлы") \
	X(PAGE_NO_LEADER, "no controller reports that it is active", "ни один контроллер не сообщает, что он активен") \
	X(PAGE_TOPICS_UNREPORTED, "no broker reported the topics", "ни один брокер не сообщил список топиков") \
	X(PAGE_OTHER_TOPICS, "further topics, not shown here", "(другие топики здесь не показаны)") \
	X(PAGE_RECONCILIATION, "Sent and stored records of kchaos' clients", "Сверка записей клиентов kchaos") \
	X(PAGE_RECONCILIATION_HELP, \
	  "After recovery, their partitions were read completely and compared with the list of sent records.", \
	  "После восстановления их партиции были прочитаны целиком и сверены со списком отправленных записей.") \
	X(PAGE_READ_BACK_MISSING, \
	  "The verification is missing or incomplete: unverified records are not necessarily lost.", \
	  "Контрольного чтения не было, или оно неполное: непроверенные записи не обязательно потеряны.") \
	X(PAGE_LOGS, "Logs of the nodes", "Логи узлов") \
	X(PAGE_NOTHING_LOGGED, "No known messages were found.", "Известных сообщений не найдено.") \
	X(PAGE_NODE, "node", "узел") \
	X(PAGE_FIRST, "first", "первая") \
	X(PAGE_LAST, "last", "последняя") \
	X(PAGE_LINES, "lines", "строк") \
	X(PAGE_MEANING, "meaning", "значение") \
	X(PAGE_QUALITY, "Quality of the measurement", "Качество измерения") \
	X(PAGE_ENVIRONMENT, "Environment", "Окружение") \
	X(PAGE_REPRODUCE, "How to reproduce", "Как повторить") \
	X(PAGE_NO_SCENARIO, "The run directory has no scenario.yaml.", "В каталоге прогона нет файла scenario.yaml.") \
	X(PAGE_UNDONE, "reverted", "отменено") \
	X(PAGE_NO_EFFECT, "no confirmed effect", "результат не подтверждён") \
	X(PAGE_ENDED_BY, "ended by", "чем закончилась") \
	X(PAGE_IN_SYNC, "in sync", "синхронных реплик") \
	X(PAGE_DID_NOT_BEGIN, "did not start", "не началась") \
	X(PAGE_CUT_OFF, "cut off", "прервана") \
	X(PAGE_RUN_CUT_OFF, "The run was interrupted; there is no data after this point.", \
	  "Прогон был прерван; данных после этого момента нет.") \
	X(PAGE_NOT_OBSERVED_LONG, \
	  "This run has no monitoring data: controller, ISR and cluster state are unknown.", \
	  "В этом прогоне нет данных наблюдения: контроллер, ISR и состояние кластера неизвестны.") \
	X(PAGE_ABOUT_PAGE, "About this page", "Об этой странице") \
	X(PAGE_LEGEND, "Legend", "Обозначения")
/* clang-format on */

#endif

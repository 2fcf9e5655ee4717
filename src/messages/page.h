/* page.h - headings and labels of the HTML report. */
#ifndef MESSAGES_PAGE_H
#define MESSAGES_PAGE_H

/* clang-format off */
#define PAGE_PHRASES(X) \
	X(PAGE_PASS, "Pass", "Пройдено") \
	X(PAGE_FAIL, "Fail", "Не пройдено") \
	X(PAGE_INCONCLUSIVE, "Inconclusive", "Не доказано") \
	X(PAGE_RUNS, "Runs side by side", "Прогоны рядом") \
	X(PAGE_RUN, "run", "прогон") \
	X(PAGE_VERDICT, "verdict", "вердикт") \
	X(PAGE_SKIP, "Skip to the verdict", "К вердикту") \
	X(PAGE_CONTENTS, "Contents", "Содержание") \
	X(PAGE_THEME, "Light or dark", "Светлая или тёмная") \
	X(PAGE_QUESTION, "Question", "Вопрос") \
	X(PAGE_EXPECTATIONS, "Expectations", "Ожидания") \
	X(PAGE_NO_EXPECTATIONS, "The scenario has none.", "Не заданы.") \
	X(PAGE_PHASE, "phase", "фаза") \
	X(PAGE_EXPECTED, "expected", "ожидалось") \
	X(PAGE_OBSERVED, "observed", "наблюдалось") \
	X(PAGE_CLOSE, "close to the limit", "близко к пределу") \
	X(PAGE_WHOLE_RUN, "whole run", "весь прогон") \
	X(PAGE_LASTED, "measured for", "измерение") \
	X(PAGE_LONGEST_OUT, "longest outage", "самый долгий простой") \
	X(PAGE_LOST, "acknowledged records lost", "потеряно подтверждённых записей") \
	X(PAGE_DUPLICATED, "duplicated", "дубликатов") \
	X(PAGE_ELECTIONS, "changes of the active controller", "смен активного контроллера") \
	X(PAGE_NOT_SETTLED, "not read back", "не перечитано") \
	X(PAGE_NONE, "none", "нет") \
	X(PAGE_TIMELINE, "Timeline", "Временная шкала") \
	X(PAGE_TIMELINE_HELP, \
	  "All rows share one time axis, in seconds since the start of the first phase. A red bar is an outage: select it to see the evidence.", \
	  "У всех дорожек одна ось времени: секунды от начала первой фазы. Красная полоса - время, когда " \
	  "что-то не обслуживалось: по ней открываются доказательства.") \
	X(PAGE_TIMELINE_KEYS, \
	  "Drag to zoom, Shift and drag or the arrow buttons to pan, point for values. On the time axis: arrow keys move, + and - zoom, 0 resets.", \
	  "Протяните, чтобы приблизить; Shift и протянуть или кнопки - сдвиг; наведите, чтобы увидеть значения. " \
	  "На оси времени: стрелки двигают, + и - масштаб, 0 сбрасывает.") \
	X(PAGE_ZOOM_IN, "Zoom in", "Приблизить") \
	X(PAGE_ZOOM_OUT, "Zoom out", "Отдалить") \
	X(PAGE_EARLIER, "Earlier", "Раньше") \
	X(PAGE_LATER, "Later", "Позже") \
	X(PAGE_RESET, "Whole run", "Весь прогон") \
	X(PAGE_SEARCH, "Find a node, topic, partition, workload", "Найти узел, топик, партицию, нагрузку") \
	X(PAGE_SEARCH_HELP, \
	  "Shows only the timeline and table rows that contain all these words. Press / to search and Escape to clear.", \
	  "Остаются дорожки и строки таблиц, где есть все эти слова. / ведёт сюда, Escape очищает.") \
	X(PAGE_NOTHING_FOUND, "nothing found", "ничего не найдено") \
	X(PAGE_LANES_FOUND, "lanes", "дорожек") \
	X(PAGE_ROWS_FOUND, "rows", "строк") \
	X(PAGE_TOPICS, "topics", "топики") \
	X(PAGE_WORKLOADS, "workloads", "нагрузки") \
	X(PAGE_PARTITIONS, "partitions", "партиции") \
	X(PAGE_CLOSE_PANEL, "Close", "Закрыть") \
	X(PAGE_TIME, "time", "время") \
	X(PAGE_PHASES, "Phases", "Фазы") \
	X(PAGE_ACTIONS, "Actions", "Действия") \
	X(PAGE_CONTROLLER, "controller", "контроллер") \
	X(PAGE_NOBODY, "none", "никто") \
	X(PAGE_RATE, "per second", "в секунду") \
	X(PAGE_LATENCY, "latency", "задержка") \
	X(PAGE_DUE, "scheduled", "положено") \
	X(PAGE_SERVED, "served", "обслужено") \
	X(PAGE_LATE, "late", "поздно") \
	X(PAGE_FAILED, "failed", "отказ") \
	X(PAGE_NOT_MEASURED, "not measured, because acks=0 has no acknowledgements", "не измеряется: acks=0 ничего не доказывает") \
	X(PAGE_WINDOWS, "Outages", "Окна недоступности") \
	X(PAGE_WINDOWS_HELP, \
	  "An outage is the time in which a partition was unavailable, from the last successful request to the next successful one.", \
	  "Окно - время, когда часть не обслуживалась: от последнего успешного момента до следующего успешного.") \
	X(PAGE_ALL_WINDOWS, "all outages by partition", "все окна по частям") \
	X(PAGE_PART, "part", "часть") \
	X(PAGE_FROM, "from", "с") \
	X(PAGE_TO, "to", "до") \
	X(PAGE_LENGTH, "length", "длительность") \
	X(PAGE_RECORDS, "scheduled", "положено в нём") \
	X(PAGE_NEVER_SERVED, "never served", "не обслужено") \
	X(PAGE_REASON, "reason", "причина") \
	X(PAGE_CAUSE, "cause", "вызвано") \
	X(PAGE_UNEXPLAINED, "unexplained", "не объяснено") \
	X(PAGE_BEFORE_BEGIN, "before the measurement", "до измерения") \
	X(PAGE_OPEN_END, "open at the end", "открыто в конце") \
	X(PAGE_EVIDENCE, "Evidence", "Доказательства") \
	X(PAGE_LAST_GOOD, "last success", "последний успех") \
	X(PAGE_FIRST_GOOD, "next success", "первый успех после") \
	X(PAGE_BETWEEN, "between", "между") \
	X(PAGE_AND, "and", "и") \
	X(PAGE_ERRORS, "errors", "ошибки") \
	X(PAGE_PARTS_OUT, "affected", "затронуто") \
	X(PAGE_SHARES, "share of the time", "куда ушло время") \
	X(PAGE_SEEN, "observations", "что наблюдалось") \
	X(PAGE_CLUSTER_THEN, "state of the cluster", "кластер в это время") \
	X(PAGE_LOG_LINES, "log lines at that time", "строки журналов рядом") \
	X(PAGE_MORE_LEFT_OUT, "not shown here; see results.json", "здесь опущено; в results.json есть все") \
	X(PAGE_LINES_LEFT_OUT, "lines not shown", "строк опущено") \
	X(PAGE_WIDENED, "the error bar is wider because kchaos itself was delayed", "край шире: сам kchaos задержался") \
	X(PAGE_AVAILABILITY, "Availability by phase", "Доступность по фазам") \
	X(PAGE_CLUSTER, "The cluster at each phase boundary", "Кластер на границах фаз") \
	X(PAGE_CLUSTER_HELP, \
	  "The state reported by all nodes at the same time. Differences from the previous table are marked with ◆ and the old value.", \
	  "Что ответили все, когда их спросили разом. Что отличается от прежней таблицы, отмечено ◆ с прежним значением.") \
	X(PAGE_NO_TABLES, "This run directory has no recorded cluster state.", "В этом прогоне таблиц нет.") \
	X(PAGE_WHEN_BEGAN, "at the start of:", "когда началось:") \
	X(PAGE_AT_END, "after the last phase", "после последней фазы") \
	X(PAGE_CHANGES, "changes", "изменений") \
	X(PAGE_WAS, "was", "было") \
	X(PAGE_NODES, "nodes", "узлы") \
	X(PAGE_NO_LEADER, "no controller reports that it is active", "никто из контроллеров не называет себя лидером") \
	X(PAGE_TOPICS_UNREPORTED, "no broker reported the topics", "ни один брокер не сообщил топики") \
	X(PAGE_OTHER_TOPICS, "further topics, not shown here", "других топиков, здесь не показаны") \
	X(PAGE_RECONCILIATION, "Comparison of sent and stored records", "Судьба каждой записи") \
	X(PAGE_RECONCILIATION_HELP, \
	  "After recovery, all partitions were read completely and compared with the list of sent records.", \
	  "Когда всё восстановилось, каждая партиция была прочитана от первого смещения до последнего.") \
	X(PAGE_READ_BACK_MISSING, \
	  "The read-back is missing or incomplete: unverified records are not necessarily lost.", \
	  "Перечитывание не состоялось или неполно: непроверенное не значит потерянное.") \
	X(PAGE_LOGS, "Logs of the nodes", "Что писали узлы") \
	X(PAGE_NOTHING_LOGGED, "No known messages were found.", "Значимых строк не найдено.") \
	X(PAGE_NODE, "node", "узел") \
	X(PAGE_FIRST, "first", "первая") \
	X(PAGE_LAST, "last", "последняя") \
	X(PAGE_LINES, "lines", "строк") \
	X(PAGE_MEANING, "meaning", "значение") \
	X(PAGE_QUALITY, "Quality of the measurement", "Насколько этому верить") \
	X(PAGE_ENVIRONMENT, "Environment", "Окружение") \
	X(PAGE_REPRODUCE, "How to reproduce", "Как повторить") \
	X(PAGE_NO_SCENARIO, "The run directory has no scenario.yaml.", "В прогоне нет scenario.yaml.") \
	X(PAGE_UNDONE, "reverted", "отменено") \
	X(PAGE_NO_EFFECT, "no confirmed effect", "действия не видно") \
	X(PAGE_ENDED_BY, "ended by", "закончена") \
	X(PAGE_IN_SYNC, "in sync", "в синхроне") \
	X(PAGE_DID_NOT_BEGIN, "did not start", "не началась") \
	X(PAGE_CUT_OFF, "cut off", "оборвана") \
	X(PAGE_RUN_CUT_OFF, "The run was interrupted; there is no data after this point.", \
	  "Прогон оборван: что было дальше, неизвестно.") \
	X(PAGE_NOT_OBSERVED_LONG, \
	  "This run has no monitoring data: controller, ISR and cluster state are unknown.", \
	  "В этом прогоне за кластером не наблюдали: контроллер, ISR и таблицы неизвестны.") \
	X(PAGE_ABOUT_PAGE, "About this page", "Об этой странице") \
	X(PAGE_LEGEND, "Legend", "Обозначения")
/* clang-format on */

#endif

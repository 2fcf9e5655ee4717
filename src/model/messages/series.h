/* series.h - the comparison of runs in variants. */
#ifndef MESSAGES_SERIES_H
#define MESSAGES_SERIES_H

/* clang-format off */
#define SERIES_PHRASES(X) \
	X(SERIES_VARIANTS, "Variants", "Варианты") \
	X(SERIES_MEASURED, "Measured", "Измерения") \
	X(SERIES_RESULT, "Result", "Итог") \
	X(SERIES_VERDICT, "verdict", "вердикт") \
	X(SERIES_LOST, "lost ({0})", "потери {0}") \
	X(SERIES_DUPLICATED, "duplicated ({0})", "дубликаты {0}") \
	X(SERIES_OUTAGE, "longest outage of {0}", "самый долгий простой {0}") \
	X(SERIES_P50, "p50 of {0}", "p50 у {0}") \
	X(SERIES_P99, "p99 of {0}", "p99 у {0}") \
	X(SERIES_RATE, "records/s of {0}", "записей в секунду у {0}") \
	X(SERIES_VALUE, "value", "величина") \
	X(SERIES_VARIANT, "variant", "вариант") \
	X(SERIES_MEAN, "mean", "среднее") \
	X(SERIES_RANGE, "range", "разброс") \
	X(SERIES_AGAINST, "against {0}", "по сравнению с {0}") \
	X(SERIES_ALL, "all", "все") \
	X(SERIES_FROM_TO, "{0} to {1}", "от {0} до {1}") \
	X(SERIES_EQUAL, "equal", "равно") \
	X(SERIES_APART, "at most {0} apart", "различие не больше {0}") \
	X(SERIES_SHARE_APART, "at most {0} % of the runs apart", "различие не больше {0} % прогонов") \
	X(SERIES_UNDECIDED, "undecided", "не решено") \
	X(SERIES_UNDECIDED_UNTIL, "undecided; needs about {0} more {0:run|runs} each", "не решено; нужно ещё прогонов каждого: около {0}") \
	X(SERIES_BY, "{0} by {1}", "{0} на {1}") \
	X(SERIES_BY_AT_LEAST, "{0} by at least {1}", "{0} не меньше чем на {1}") \
	X(SERIES_AT_LEAST, "at least {0}", "не меньше {0}") \
	X(SERIES_IN_RUNS, "in {0} of {1} {1:run|runs}", "в прогонах: {0} из {1}") \
	X(SERIES_UNENDED, "never ended in {0} of {1} {1:run|runs}", "не закончился в прогонах: {0} из {1}") \
	X(SERIES_FAILED, "failed", "провал") \
	X(SERIES_ONLY_IN, "{0} only with {1}, {2}", "{0} только у {1}, {2}") \
	X(SERIES_UNPROVEN, "the runs do not prove that these took effect everywhere: {0}", "прогоны не доказывают, что эти настройки везде подействовали: {0}") \
	X(SERIES_SHARDS_MISSING, "shards that are not here: {0}; `kchaos compare` joins their folders", "здесь нет частей: {0}; их папки объединяет `kchaos compare`") \
	X(SERIES_SETUP, "This is the set-up of variant {0}.", "Здесь описан стенд варианта {0}.") \
	X(SERIES_CHART, "A dot for each run; a ring is an outage that never ended", "Точка на каждый прогон; кольцом отмечен простой, который не закончился") \
	X(SERIES_BETTER, "better", "лучше") \
	X(SERIES_WORSE, "WORSE", "ХУЖЕ") \
	X(SERIES_UNJUDGED, "not judged", "не оценивается") \
	X(SERIES_CAVEAT, "not judged: {0}", "не оценивается: {0}") \
	X(SERIES_PASSED, "passed {0} of {1}", "успешных прогонов: {0} из {1}") \
	X(SERIES_RUN, "{0}, {1}: {2}", "{0}, {1}: {2}") \
	X(SERIES_UNFINISHED, "not finished, and left out: {0}", "не завершены и не учтены: {0}") \
	X(SERIES_PARTIAL, "the series is unfinished: this report has {0} of its {1} runs", "серия не завершена: в этом отчёте прогонов {0} из {1}") \
	X(SERIES_LEGEND, "• a run, ● several, > never ended", "• прогон, ● несколько, > не закончился") \
	X(SERIES_COMPARED, "{0} against {1}: {2}", "{0} по сравнению с {1}: {2}") \
	X(SERIES_ONE_RUN, "one run does not show the spread; use --repeat", "один прогон не показывает разброса; нужен --repeat") \
	X(SERIES_NO_DIFFERENCE, "no difference beyond the bounds in the table", "различий за пределами указанных в таблице нет") \
	X(SERIES_ROLE_BROKERS, "{0} belongs on the brokers: it had its effect in every run there, and in none on the controllers", "{0} нужно задавать на брокерах: там настройка подействовала во всех прогонах, а на контроллерах ни в одном") \
	X(SERIES_ROLE_CONTROLLERS, "{0} belongs on the controllers: it had its effect in every run there, and in none on the brokers", "{0} нужно задавать на контроллерах: там настройка подействовала во всех прогонах, а на брокерах ни в одном") \
	X(SERIES_ROLE_EITHER, "the expectations hold with {0} on either role, so they may not depend on it", "ожидания выполняются с {0} на любой из ролей и, возможно, от этой настройки не зависят") \
	X(SERIES_ROLE_NEITHER, "{0} did not have the expected effect on the brokers alone, nor on the controllers alone", "настройка {0} не дала ожидаемого эффекта ни на одних брокерах, ни на одних контроллерах") \
	X(SERIES_ROLE_OPEN, "the role that needs {0} is unknown: all runs of a role must pass or all fail, and at least two", "неизвестно, какой роли нужна настройка {0}: прогонов каждой роли должно быть не меньше двух, и все успешные или все неуспешные") \
	X(SERIES_METHOD, "The variants took turns, and had the same seed in each round. Times are compared by Student's test and by ranks, and damage by Fisher's exact test. With Holm's correction, equal variants differ in at most 5 % of such tables.", "Варианты запускались по очереди, с одним и тем же seed в каждом круге. Времена сравниваются по критерию Стьюдента и по рангам, потери и дубликаты по точному критерию Фишера. С поправкой Холма одинаковые варианты различаются не более чем в 5 % таких таблиц.")
/* clang-format on */

#endif

/* logs.h - sentences about logs, and about the time of day. */
#ifndef MESSAGES_LOGS_H
#define MESSAGES_LOGS_H

/* clang-format off */
#define LOG_PHRASES(X) \
	X(CLOCK_ZERO, "The first phase (+0 s) began at {0}.", \
	  "Первый этап (+0 с) начался {0}.") \
	X(BEGAN_AT_TIME, "from {0}", "с {0}") \
	X(LOGS_COMMAND, "`kchaos logs` prints all logs with the times of this report.", \
	  "`kchaos logs` выводит все логи с тем же отсчётом времени.") \
	X(WARNINGS_NEW, "other warnings and errors, new since the first fault", \
	  "прочие предупреждения и ошибки, которых не было до первого сбоя") \
	X(WARNINGS_OTHER, "other warnings and errors", "прочие предупреждения и ошибки") \
	X(WARNING_COUNTED, "{0}, {1} {1:line|lines} until {2}", "{0}, {1} {1:строка|строки|строк} до {2}") \
	X(WARNINGS_LEFT_OUT, "+ {0} not shown here", "+ ещё {0}") \
	X(TOPIC_REFUSED_WRITES, "topic {0} refused every record as too large {1}", \
	  "топик {0} отклонял все записи как слишком большие {1}")
/* clang-format on */

#endif

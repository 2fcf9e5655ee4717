/* exits.h - sentences about nodes and other services that ended by themselves. */
#ifndef MESSAGES_EXITS_H
#define MESSAGES_EXITS_H

/* clang-format off */
#define EXIT_PHRASES(X) \
	X(EXIT_BY_ITSELF, "{0} exited by itself ({1})", "{0}: процесс завершился сам ({1})") \
	X(EXIT_FROM_OUTSIDE, "{0} was stopped from outside the scenario ({1})", \
	  "{0}: процесс остановлен не сценарием, а извне ({1})") \
	X(EXIT_CODE, "exit code {0}", "код выхода {0}") \
	X(EXIT_CODE_UNKNOWN, "exit code unknown", "код выхода неизвестен") \
	X(EXIT_OUT_OF_MEMORY, "{0}, out of memory", "{0}, не хватило памяти") \
	X(EXIT_AT, "{0} at {1}", "{0} на отметке {1}") \
	X(EXIT_REPEATED, "{0}, and {1} more {1:time|times} until {2}", "{0} и ещё {1} {1:раз|раза|раз} до {2}") \
	X(EXIT_STARTED_AGAIN, "{0}; started again at {1}", "{0}; снова запущен на отметке {1}") \
	X(EXIT_STAYED_DOWN, "{0}; it stayed down", "{0}; больше не запускался") \
	X(EXIT_WHILE_STARTING, "it was still starting, {0} after its start; {1}", \
	  "он ещё запускался, с момента старта прошло {0}; {1}") \
	X(EXIT_CAUSE, "its log says: {0}", "в его логе: «{0}»") \
	X(EXIT_NO_LOG, "no line of its log was recorded", "его лог не сохранён") \
	X(EXIT_LAST_LINES, "Last log lines of {0}", "Последние строки лога {0}") \
	X(EXPECT_EXITS, "{0} exits of nodes or services by themselves", "самопроизвольных завершений узлов и сервисов: {0}") \
	X(EXITS_NONE, "no node or service exited by itself", "ни один узел или сервис не завершился сам") \
	X(EXITS_FIRST, "{0} {0:exit|exits}: {1}", "{0} {0:завершение|завершения|завершений}: {1}") \
	X(EXITS_NOT_OBSERVED, "the events of Docker are missing or incomplete", "события Docker отсутствуют или неполны")
/* clang-format on */

#endif

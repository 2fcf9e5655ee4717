/* peculiarities.h - sentences about what is peculiar about a cluster (analyse/cluster/peculiarities.h). */
#ifndef MESSAGES_PECULIARITIES_H
#define MESSAGES_PECULIARITIES_H

/* clang-format off */
#define PECULIAR_PHRASES(X) \
	X(PECULIAR_SIGTERM, "SIGTERM did not reach Kafka on {0}, so stopping a node had the effect of a crash", \
	  "На {0} сигнал SIGTERM не дошёл до Kafka, поэтому остановка узла подействовала как авария") \
	X(PECULIAR_SIGTERM_SEEN, "Docker killed {0} after {1}, and its log shows no shutdown", \
	  "Docker принудительно завершил {0} через {1}, и в логе узла нет штатной остановки") \
	X(PECULIAR_SIGTERM_FIX, "start Kafka with `exec` in the start script, so that it gets SIGTERM", \
	  "запускайте Kafka в стартовом скрипте через `exec`, чтобы до неё доходил SIGTERM") \
	X(PECULIAR_ROLE, "`{0}` has no effect on {1}, because only {2} use this setting", \
	  "`{0}` не действует на {1}: эта настройка учитывается только на {2}") \
	X(PECULIAR_ROLE_SEEN, "The {0} have Kafka's default", "На {0} действует значение по умолчанию") \
	X(PECULIAR_ROLE_FIX, "set `{0}` on the {1}", "задайте `{0}` на {1}") \
	X(PECULIAR_UNCLEAN_FIX, "{0}, if you accept that acknowledged records may be lost", \
	  "{0}, если потеря подтверждённых записей допустима") \
	X(PECULIAR_CONTROLLERS, "controllers", "контроллерах") \
	X(PECULIAR_BROKERS, "brokers", "брокерах") \
	X(PECULIAR_VOLUME, "The data of {0} survived in a new container because kchaos added a volume", \
	  "Данные {0} сохранились в новом контейнере, потому что kchaos добавил том") \
	X(PECULIAR_VOLUME_SEEN, "The Compose file has none for it, so the node starts empty once its container is removed", \
	  "В файле Compose тома для них нет, поэтому после удаления контейнера узел запустится пустым") \
	X(PECULIAR_VOLUME_FIX, "mount a named volume at each directory of `log.dirs`", \
	  "подключите именованный том к каждому каталогу из `log.dirs`") \
	X(PECULIAR_LOOKUP, "Looking up the name of a stopped node hung on {0}, which can delay elections and cause new ones", \
	  "На {0} зависал поиск адреса остановленного узла по имени; это может задерживать выборы и вызывать новые") \
	X(PECULIAR_LOOKUP_SEEN, "After a wait of {0}, {1} logged `{2}`", "Прождав {0}, {1} записал в лог `{2}`") \
	X(PECULIAR_LOOKUP_FIX, "give the nodes a name server that answers, or remove `dns:` if the Compose file sets it", \
	  "укажите узлам сервер имён, который отвечает, или уберите `dns:`, если он задан в файле Compose") \
	/* the write-up */ \
	X(PECULIAR_LESSON, "{0}. To fix this, {1}.", "{0}. Чтобы это исправить, {1}.") \
	X(PECULIAR_KILLED, "{0} (Docker had to kill {1})", "{0} (Docker завершил {1} принудительно)")
/* clang-format on */

#endif

/* replacement.h - sentences about a cluster that took the place of a Compose file's Kafka. */
#ifndef MESSAGES_REPLACEMENT_H
#define MESSAGES_REPLACEMENT_H

/* clang-format off */
#define REPLACEMENT_PHRASES(X) \
	X(REPLACED_VERDICT, "on {0} {0:node|nodes} in the place of the file's Kafka", \
	  "вместо Kafka из файла {0:работал|работали|работали} {0} {0:узел|узла|узлов}") \
	X(REPLACED_BY, "{0} KRaft {0:node|nodes} of {1} in the place of {2}", "{0} {0:узел|узла|узлов} KRaft из образа {1} вместо {2}") \
	X(REPLACED_WITHOUT, "{0}, without {1}", "{0}, без {1}") \
	X(REPLACED_MEANING, "{0}: the result is about the application on such a cluster, not about the file's own Kafka", \
	  "{0}: результат относится к приложению на таком кластере, а не к Kafka из файла") \
	X(REPLACED_ADDRESSES, "bootstrap addresses that outlive a node: {0}", "адреса для первого подключения, работающие и при отказе узла: {0}") \
	X(REPLACED_FROM_TO, "{0} from {1} to {2}", "{0} с {1} до {2}") \
	X(REPLACED_RAISED, "settings raised: {0}", "повышены настройки: {0}") \
	X(REPLACED_KEPT, "settings carried over: {0}", "перенесены настройки: {0}") \
	X(REPLACED_GIVEN, "settings of the scenario: {0}", "настройки из сценария: {0}") \
	X(REPLACED_CREATED, "topics created, which the old broker's service names: {0}", "созданы топики, названные в сервисе прежнего брокера: {0}") \
	X(REPLACED_TOPICS, "replicas of topics raised: {0}", "повышено число реплик топиков: {0}") \
	X(REPLACED_ADAPTED, "services with another image or address for the new nodes: {0}", \
	  "сервисы, которым для новых узлов заменён образ или адрес: {0}") \
	X(REPLACED_ADDRESSES_LOST, "addresses that do not lead to the new nodes: {0}", "адреса, которые не ведут к новым узлам: {0}") \
	X(REPLACED_PORTS_LOST, "what else the old image served is gone, such as a schema registry: {0}", \
	  "всего остального, что обслуживал прежний образ, например реестра схем, больше нет: {0}") \
	X(REPLACED_COMMANDS_LOST, "the old broker's own script is not run, only the topics that it names are created: {0}", \
	  "собственный скрипт прежнего брокера не выполняется, создаются только названные в нём топики: {0}") \
	X(REPLACED_NEED_ZOOKEEPER, "services that name ZooKeeper, and do not work if they need it: {0}", \
	  "сервисы, которые ссылаются на ZooKeeper и не работают, если он им нужен: {0}") \
	X(REPLACED_MORE, "{0} and {1} more", "{0} и ещё {1}")
/* clang-format on */

#endif

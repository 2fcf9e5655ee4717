/* replacement.h - sentences about a cluster that took the place of a Compose file's Kafka. */
#ifndef MESSAGES_REPLACEMENT_H
#define MESSAGES_REPLACEMENT_H

/* clang-format off */
#define REPLACEMENT_PHRASES(X) \
	X(REPLACED_VERDICT, "on {0} {0:node|nodes} instead of the file's Kafka", \
	  "вместо Kafka из файла {0:работал|работали|работали} {0} {0:узел|узла|узлов}") \
	X(REPLACED_BY, "{0} KRaft {0:node|nodes} of {1} instead of {2}", "{0} {0:узел|узла|узлов} KRaft из образа {1} вместо {2}") \
	X(REPLACED_WITHOUT, "{0}, without {1}", "{0}, без {1}") \
	X(REPLACED_MEANING, "{0}: the result is about the application on such a cluster, not about the file's own Kafka", \
	  "{0}: результат относится к приложению на таком кластере, а не к Kafka из файла") \
	X(REPLACED_ADDRESSES, "bootstrap addresses that work while a node is down: {0}", "адреса для первого подключения, работающие и при отказе узла: {0}") \
	X(REPLACED_FROM_TO, "{0} from {1} to {2}", "{0} с {1} до {2}") \
	X(REPLACED_RAISED, "settings raised: {0}", "повышены настройки: {0}") \
	X(REPLACED_KEPT, "settings carried over: {0}", "перенесены настройки: {0}") \
	X(REPLACED_GIVEN, "settings of the scenario: {0}", "настройки из сценария: {0}") \
	X(REPLACED_CREATED, "topics created, which the old broker's service names: {0}", "созданы топики, названные в сервисе прежнего брокера: {0}") \
	X(REPLACED_TOPICS, "replicas of topics raised: {0}", "повышено число реплик топиков: {0}") \
	X(REPLACED_ADAPTED, "services with another image or address for the new nodes: {0}", \
	  "сервисы, которым для новых узлов заменён образ или адрес: {0}") \
	X(REPLACED_ADDRESSES_LOST, "addresses that do not lead to the new nodes: {0}", "адреса, которые не ведут к новым узлам: {0}") \
	X(REPLACED_PORTS_LOST, "what else the old image provided is gone, such as a schema registry: {0}", \
	  "всего остального, что обслуживал прежний образ, например реестра схем, больше нет: {0}") \
	X(REPLACED_COMMANDS_LOST, "the old broker's own script is not run, only the topics that it names are created: {0}", \
	  "собственный скрипт прежнего брокера не выполняется, создаются только названные в нём топики: {0}") \
	X(REPLACED_NEED_ZOOKEEPER, "services that name ZooKeeper, and do not work if they look for Kafka there: {0}", \
	  "сервисы, которые ссылаются на ZooKeeper и не работают, если ищут в нём Kafka: {0}") \
	X(REPLACED_ZOOKEEPERS_KEPT, "ZooKeeper stays for another service: {0}", "ZooKeeper оставлен для другого сервиса: {0}") \
	X(REPLACED_OTHERS, "Kafka that runs as it is, and is not tested: {0}", "Kafka, которая работает без изменений и не проверяется: {0}") \
	X(REPLACED_DEAD_ADDRESSES, "services that name an address that does not work for them: {0}", \
	  "сервисы, которые ссылаются на адрес, где их не обслуживают: {0}") \
	X(REPLACED_WITHOUT_ACLS, "no service creates ACLs, so the authorizer denies everyone but super users: {0}", \
	  "ни один сервис не создаёт ACL, поэтому доступ есть только у суперпользователей: {0}") \
	X(REPLACED_LOGINS_LOST, "of SASL's mechanisms only PLAIN is carried over; others are named by: {0}", \
	  "из механизмов SASL перенесён только PLAIN; другие указаны в: {0}") \
	X(REPLACED_EXECS_LOST, "the old broker has no Kafka tools for `docker exec`; use a set-up service for the steps in: {0}", \
	  "у прежнего брокера нет утилит Kafka для `docker exec`; перенесите в отдельный сервис шаги из: {0}") \
	X(REPLACED_IMPAIRED, "the replacement may break {0}", "замена может нарушить работу: {0}") \
	X(REPLACED_EXCUSE, "{0} may have failed because Kafka was replaced ({1})", "сбой {0} мог быть вызван заменой Kafka ({1})") \
	X(REPLACED_MORE, "{0} and {1} more", "{0} и ещё {1}")
/* clang-format on */

#endif

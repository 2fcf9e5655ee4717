/* expected.h - what the rules of predict/ expect of a workload, and what was observed instead. */
#ifndef MESSAGES_EXPECTED_H
#define MESSAGES_EXPECTED_H

/* clang-format off */
#define EXPECTED_PHRASES(X) \
	/* the longest outage of one partition */ \
	X(EXPECTED_NONE, "-", "-") \
	X(EXPECTED_TO_END, "to the end", "до конца") \
	X(EXPECTED_MAYBE_TO_END, "0 s or more", "0 с или больше") \
	X(EXPECTED_AT_LEAST, "{0} s or more", "{0} с или больше") \
	X(EXPECTED_RANGE, "{0}-{1} s", "{0}–{1} с") \
	/* a difference */ \
	X(EXPECTED_NOT, "{0}, {1}: no rule predicts an outage here; observed: {2}", "{0}, {1}: по правилам простоя здесь нет; наблюдалось: {2}") \
	X(EXPECTED_DIFFERS, "{0}, {1}: predicted outage {2}, because {3}; observed: {4}", "{0}, {1}: ожидался простой {2}, потому что {3}; наблюдалось: {4}") \
	X(EXPECTED_OBSERVED, "{0} ({1})", "{0} ({1})") \
	X(EXPECTED_NO_OUTAGE, "none", "простоя не было") \
	X(EXPECTED_LATE, "none, but {0} % of the records did not succeed in time", "простоя не было, но {0} % записей не обслужены вовремя") \
	/* rules by which a client is without service; model/failures/rules.c has all of them in detail */ \
	X(RULE_NO_LEADER, "a partition without a running leader can be neither written nor read", \
	  "в партицию без работающего лидера нельзя писать и из неё нельзя читать") \
	X(RULE_REPLICA_RETRIES, "a replica waits replica.fetch.backoff.ms if its new leader is not ready", \
	  "реплика ждёт replica.fetch.backoff.ms, если её новый лидер ещё не готов") \
	X(RULE_READ_BELOW_MIN_ISR, "consumers get no new records while the ISR is smaller than min.insync.replicas", \
	  "консьюмеры не получают новых записей, пока в ISR меньше реплик, чем min.insync.replicas") \
	X(RULE_READ_AWAITS_REPLICA, "consumers get no new records until each replica in the ISR has them", \
	  "консьюмеры не получают новых записей, пока их нет на всех репликах из ISR") \
	X(RULE_MEMBER_KILLED, "the partitions of a killed member are not read until its session has ended", \
	  "партиции убитого участника группы не читаются, пока не истечёт его сессия") \
	X(RULE_READER_AWAY, "the partitions of a consumer that is away are not read until it is back or replaced", \
	  "партиции консьюмера не читаются, пока он не вернётся или его не заменят") \
	X(RULE_NO_MEMBER, "nothing is read while all members have ended or hang", \
	  "ничего не читается, пока все участники завершены или зависли") \
	X(RULE_TRANSACTION_WAITS, "all later records of a producer wait while its transaction cannot be committed", \
	  "пока транзакцию нельзя зафиксировать, ждут все следующие записи продюсера") \
	X(RULE_NO_BOOTSTRAP, "a client finds no broker while none of its bootstrap servers responds", \
	  "клиент не находит брокеров, пока не отвечает ни один из его bootstrap-серверов") \
	X(RULE_SESSION_EXPIRES, "members whose session has expired read nothing until they have joined again", \
	  "участники, у которых истекла сессия, ничего не читают, пока снова не войдут в группу") \
	X(RULE_MEMBER_MOVES, "a partition is not read while it moves to another member", \
	  "партиция не читается, пока переходит к другому участнику группы") \
	X(RULE_OPEN_TRANSACTION, "an open transaction holds up consumers with read_committed", \
	  "открытая транзакция задерживает консьюмеров с read_committed") \
	X(RULE_BELOW_MIN_ISR, "writes with acks=all are refused while the ISR is smaller than min.insync.replicas", \
	  "запись с acks=all отклоняется, пока в ISR меньше реплик, чем min.insync.replicas") \
	X(RULE_SILENT_REPLICA, "writes with acks=all wait until a replica that does not fetch leaves the ISR", \
	  "запись с acks=all ждёт, пока не отвечающая реплика выйдет из ISR") \
	X(RULE_SHARED_CONNECTION, "writes wait behind another one on the same connection", \
	  "запросы на запись ждут предыдущего запроса в том же соединении") \
	X(RULE_NO_CONTROLLER, "such requests need an active controller", "таким запросам нужен активный контроллер") \
	X(RULE_OLD_CONTROLLER, "brokers still send such requests to the former controller", "брокеры ещё посылают такие запросы прежнему контроллеру") \
	X(RULE_BROKER_DOWN, "the broker does not respond before it is unfenced", "брокер не отвечает, пока контроллер не допустит его к работе") \
	X(RULE_NO_COORDINATOR, "the coordinator of the group is not available", "координатор группы недоступен") \
	X(RULE_STALE_LEADER, "a leader that is cut off from the controller cannot confirm acks=all", \
	  "лидер, отрезанный от контроллера, не может подтвердить запись с acks=all") \
	X(RULE_RETURNING_REPLICA, "acks=all waits until the connections of a returning replica work again", \
	  "запись с acks=all ждёт, пока восстановятся соединения вернувшейся реплики") \
	X(RULE_CONNECTIONS_RETRY, "after a network partition, connections wait for the next retry of TCP", \
	  "после разрыва сети соединения ждут следующей повторной передачи TCP") \
	X(RULE_CONGESTED_LINK, "the link of a node is too slow for its traffic", "канал узла слишком медленный для его трафика") \
	X(RULE_CLIENT_TIMES_OUT, "a client that gets no response waits until its request times out", \
	  "клиент, не получивший ответа, ждёт истечения тайм-аута запроса") \
	X(RULE_CLIENT_MOVES, "the client has to find the new leader", "клиент должен найти нового лидера") \
	X(RULE_CLIENT_BACKS_OFF, "clients retry a killed broker only every 10 s at most", \
	  "клиенты обращаются к упавшему брокеру всё реже, вплоть до одного раза в 10 с") \
	X(RULE_FROZEN_LEADER, "clients wait for a frozen leader until it continues or their request times out", \
	  "клиенты ждут зависшего лидера, пока он не ответит или не истечёт тайм-аут запроса")
/* clang-format on */

#endif

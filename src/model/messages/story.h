/* story.h - sentences of the one-screen result: what happened in a run, and remarks. */
#ifndef MESSAGES_STORY_H
#define MESSAGES_STORY_H

/* clang-format off */
#define STORY_PHRASES(X) \
	/* what was done */ \
	X(SEE_VERDICT, "see the verdict", "см. вердикт") \
	X(SAME_ERROR_AS, "the same error as on {0}", "та же ошибка, что и на {0}") \
	X(SAME_ERROR, "the same error", "та же ошибка") \
	X(DID_FAILED, "action '{0}' failed: {1}", "действие {0} не удалось: {1}") \
	X(DID_FAILED_ON, "action '{0}' on {1} failed: {2}", "действие {0} над {1} не удалось: {2}") \
	X(WAS_CONTROLLER, "the active controller", "активный контроллер") \
	X(LED_PARTITIONS, "leader of {0} {0:partition|partitions}", "лидер {0} {0:партиции|партиций|партиций}") \
	X(MOVE_UNNEEDED, "{0}, but its replicas were already in place", \
	  "{0}, но её реплики уже были на месте") \
	X(KILL_UNNEEDED, "no node was left to kill", "работающих узлов для завершения не осталось") \
	X(LED_NAMED, "leader of {0}", "лидер {0}") \
	X(FAULTS_REVERTED, "reverted: {0}", "отменено: {0}") \
	X(UNDONE_AT, "reverted at {0}", "отменено на отметке {0}") \
	X(DOWN_FROM, "down from {0}", "не работает с {0}") \
	X(WAS_COORDINATOR, "coordinator of {0}", "координатор {0}") \
	X(NOT_CONFIRMED, "its effect was not confirmed", "результат не подтверждён") \
	X(MORE_ACTIONS, "{0} more {0:action|actions} from here on", "далее ещё {0} {0:действие|действия|действий}") \
	/* what happened */ \
	X(STORY_OUTAGE_TOO, "{0} for {1}{2}", "{0}: {1}{2}") \
	X(STORY_OTHER_WORKLOADS, "{0}; {1} more {1:workload|workloads} as well", \
	  "{0}; простой был ещё у {1} {1:нагрузки|нагрузок|нагрузок}") \
	X(STORY_BEGAN_WITH, "began with {0}; {1}", "началось с {0}; {1}") \
	X(STORY_LATE, "{0}: most records were late for {1}, after up to {2}", \
	  "{0}: в течение {1} большинство записей обслуживалось с опозданием, до {2}") \
	X(STORY_PERF, "{0}: {1} {1:record|records} acknowledged in {2}, {3}/s", \
	  "{0}: {1:подтверждена|подтверждены|подтверждено} {1} {1:запись|записи|записей} за {2}, {3} в секунду") \
	X(STORY_STALL, "{0}: no record was acknowledged for {1}", "{0}: в течение {1} не подтверждена ни одна запись") \
	X(STORY_FATAL, "the client of {0} had {1} fatal {1:error|errors}", "у клиента {0} {1} {1:фатальная ошибка|фатальные ошибки|фатальных ошибок}") \
	X(STORY_REPLACED, "{0}; kchaos replaced the producer, which a program must do itself", \
	  "{0}; kchaos создал нового продюсера, а ваша программа должна делать это сама") \
	X(STORY_UNCLEAN, "unclean election: {0} took over {1} without being in sync", \
	  "«нечистые» выборы: лидерство в {1} перешло к несинхронной реплике на {0}") \
	X(STORY_PREFERRED, "preferred election: {0} took over {1}", \
	  "выборы предпочтительных лидеров: лидерство в {1} перешло к {0}") \
	X(STORY_TOPICS_IN_SYNC, "the replicas of the scenario's topics in sync again; not those of {0}", \
	  "реплики топиков сценария снова синхронны, а реплики {0} — нет") \
	X(STORY_STALE_SILENT, "{0}, the former controller, did not respond for {1}", \
	  "{0}, прежний контроллер, не отвечал в течение {1}") \
	/* the stages of an outage */ \
	X(STAGE_FIRST, "first {0} for {1}{2}", "сначала {0} — {1}{2}") \
	X(STAGE_THEN, "then {0} for {1}", "затем {0} — {1}") \
	X(STAGE_THEN_MAIN, "then {0}", "затем {0}") \
	X(STAGE_ELECTION, "controller election", "выборы контроллера") \
	X(STAGE_FAILOVER, "failover", "переключение на другие реплики") \
	X(STAGE_NODE_DOWN, " ({0} was down)", " ({0} не работал)") \
	X(STAGE_KEPT_LEADER, "{0} {0:partition|partitions} still had a leader, but acks=all waited for {1}, which only a controller can remove from the ISR", \
	  "у {0} {0:партиции|партиций|партиций} лидер остался, но запись с acks=all ждала узел {1}, убрать который из ISR может только контроллер") \
	/* and in the words of the write-up */ \
	X(PLAIN_THEN, "{0}; then {1}", "{0}; затем {1}") \
	X(PLAIN_ELECTION, "a new active controller was being elected", "шли выборы нового активного контроллера") \
	X(PLAIN_STUCK_IN_ISR, "the leader waited for a replica that was down, and there was no active controller to remove it from the ISR", \
	  "лидер ждал неработающую реплику, а убрать её из ISR без активного контроллера было некому") \
	X(PLAIN_STUCK_BOTH, "there was no active controller, so some partitions got no new leader, and others waited for a replica that was down but stayed in the ISR", \
	  "активного контроллера не было, поэтому одни партиции не получили нового лидера, а другие ждали неработающую реплику, которая оставалась в ISR") \
	X(PLAIN_FAILOVER, "some partitions had no running leader, and others waited for a replica that was down but still in the ISR", \
	  "у одних партиций не было работающего лидера, а другие ждали неработающую реплику, которая ещё числилась в ISR") \
	X(PLAIN_NOT_NOTICED, "a controller was active, but had yet to notice that the node was down", \
	  "контроллер уже работал, но ещё не заметил отказа узла") \
	X(PLAIN_BROKER_DOWN, "the broker that the client needed was down", "нужный клиенту брокер не работал") \
	X(PLAIN_BROKERS_DOWN, "all brokers were down", "ни один брокер не работал") \
	X(PLAIN_CONTAINER_DOWN, "the container of the application was down", "контейнер приложения не работал") \
	/* losses */ \
	X(LOSS, "{0} (acks={1}) lost {2} {2:record|records} of {3}, acknowledged {4}", \
	  "{0} (acks={1}): в {3} {2:потеряна|потеряны|потеряно} {2} {2:запись, подтверждённая|записи, подтверждённые|записей, подтверждённых} {4}") \
	X(LOSS_AT, "at {0}", "на отметке {0}") \
	X(LOSS_BETWEEN, "between {0} and {1}", "между {0} и {1}") \
	X(LOSS_DAMAGED, "damaged log: after {0}, {1} led {2} with what was left of its log", \
	  "повреждённый лог: после {0} узел {1} стал лидером {2} с тем, что осталось от его лога") \
	X(LOSS_UNCLEAN, "unclean election: {0} was not in the ISR of {1}, and replaced {2} at {3}", \
	  "«нечистые» выборы: {0} не входил в ISR партиции {1} и сменил {2} на отметке {3}") \
	X(LOSS_ALONE, "ISR of one: only {0} was in sync from {1} on; {2}", "ISR из одной реплики: с {1} синхронным был только {0}; {2}") \
	X(LOSS_NOT_COPIED, "not yet copied when the leader changed: {0} replaced {2} as the leader of {1} at {3}", \
	  "записи не успели скопироваться до смены лидера: на отметке {3} лидером {1} вместо {2} стал {0}") \
	X(LOSS_UNEXPLAINED, "cause not found", "причина не найдена") \
	X(STORY_DUPLICATES, "{0}: {1} {1:duplicate|duplicates} stored", \
	  "{0}: {1:записан|записано|записано} {1} {1:дубликат|дубликата|дубликатов}") \
	X(STORY_SENT_AGAIN, "the responses were lost, so the producer sent stored records again", \
	  "ответы потерялись, и продюсер повторно отправил уже сохранённые записи") \
	X(STORY_OTHER_LOSSES, "{0} more {0:record|records} of {1} lost from here on; `kchaos report` has the causes", \
	  "далее {0:потеряна|потеряны|потеряно} ещё {0} {0:запись|записи|записей} {1}; причины — в `kchaos report`") \
	/* outages and the cluster */ \
	X(STORY_OUTAGE, "{0} unavailable for {1}{2}", "{0}: простой {1}{2}") \
	X(STORY_SILENT, "no answer from {0} for {1}", "нет ответа от {0} в течение {1}") \
	X(STORY_OTHERS_ANSWERED, "{0}, while other brokers answered", "{0}, другие брокеры отвечали") \
	X(STORY_NONE_ANSWERED, "{0}; for {1} of this time no broker answered {2}", \
	  "{0}, из них {1} на запросы {2} не отвечал ни один брокер") \
	X(STORY_TO_THE_END, "{0}, until the end of the run", "{0}, до конца прогона") \
	X(WITH_USER_WAIT, "{0} (including {1} of waiting for Enter)", \
	  "{0} (включая {1} ожидания ввода)") \
	X(REMARK_USER_WAIT, "the run waited {0} for Enter between its phases; outages include this time, expectations do not", \
	  "между фазами прогон ждал ввода {0}; это время входит в простои, но не в проверки") \
	X(OUTAGE_PART, "{0} of {1} in all", "{0} из {1} в целом") \
	X(OUTAGE_LONGEST_IN, "longest outage {0}", "самый долгий простой {0}") \
	X(STORY_NOTHING_TO_READ, "nothing to read from {0} to {1}", "нечего читать с {0} до {1}") \
	X(STORY_SERVED, "{0} of {1} succeeded in time", "вовремя обслужено {0} из {1}") \
	X(STORY_NOTHING_DUE, "nothing was due", "ничего не было запланировано") \
	X(STORY_NO_OUTAGE, "no outage", "простоев не было") \
	X(STORY_LONGEST, "longest outage {0} ({1})", "самый долгий простой {0} ({1})") \
	X(STORY_LONGEST_OPEN, "longest outage {0} ({1}), not over at the end of the measurement", \
	  "самый долгий простой {0} ({1}), до конца измерения он не закончился") \
	X(STORY_REASON_SHARES, "Reasons in this time: {0}", "Причины за это время: {0}") \
	X(ALL_BROKERS, "all brokers", "все брокеры") \
	X(STORY_PARTS, " ({0} of {1} partitions)", " ({0} из {1} {1:партиции|партиций|партиций})") \
	X(STORY_MORE, "{0} and {1} more", "{0} и ещё {1}") \
	X(STORY_WHY, "{0}: {1}", "{0}: {1}") \
	X(STORY_CONTROLLER, "{0} became the active controller", "{0} стал активным контроллером") \
	X(STORY_CONTROLLER_AFTER, "{0} became the active controller, after {1} without one", \
	  "{0} стал активным контроллером после {1} без контроллера") \
	X(STORY_CONTROLLER_FOUND, "{0} was the active controller; the quorum had not been observed for {1}", \
	  "активным контроллером оказался {0}; до этого кворум не наблюдался {1}") \
	X(STORY_IN_SYNC, "all replicas in sync again", "все реплики снова синхронны") \
	X(STORY_STALE, "{0} still considered itself the active controller for {1}", "{0} ещё {1} считал себя активным контроллером") \
	/* what surprises */ \
	X(REMARK_LOST, "{0} acknowledged {0:record|records} of {1} {0:was|were} lost; no expectation is about that", \
	  "{1}: {0:потеряна|потеряны|потеряно} {0} {0:подтверждённая запись|подтверждённые записи|подтверждённых записей}; ни одно ожидание этого не проверяет") \
	X(REMARK_REDELIVERED, "{0} received {1} {1:record|records} again", \
	  "{0}: {1} {1:запись получена|записи получены|записей получено} повторно") \
	X(REMARK_DUPLICATES, "{0} stored {1} {1:duplicate|duplicates}: it has no idempotence, so a retry can store a record again", \
	  "{0}: дубликатов: {1}; без идемпотентности повторная попытка может сохранить запись ещё раз") \
	X(REMARK_REBALANCED, "{0}; its group had {1} {1:rebalance|rebalances}", \
	  "{0}; в группе {1:была|было|было} {1} {1:ребалансировка|ребалансировки|ребалансировок}") \
	X(REMARK_OUT_AT_END, "{0} was still unavailable when the run ended", "{0}: простой не закончился до конца прогона") \
	X(REMARK_SILENT_AT_END, "{1} still did not answer {0} when the run ended", \
	  "в конце прогона {1} ещё не отвечал на запросы {0}") \
	X(REMARK_POWER, "killing all nodes is no power failure, because the operating system still writes what it had accepted; see `power-cut`", \
	  "аварийное завершение всех узлов — это не отключение питания: операционная система всё равно запишет то, что приняла; см. `power-cut`") \
	X(REMARK_BUSY, "programs of this machine waited for a CPU {0} % of the time; latencies and shares may be worse than the cluster's own", \
	  "программы на этой машине {0} % времени ждали процессора; задержки и доступность могут быть хуже, чем у самого кластера")
/* clang-format on */

#endif

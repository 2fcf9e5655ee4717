/* causes.h - sentences about what held a client up, and remedies that are not one value of a setting. */
#ifndef MESSAGES_CAUSES_H
#define MESSAGES_CAUSES_H

/* clang-format off */
#define CAUSE_PHRASES(X) \
	X(REMEDY_KEEP_DISKS, "keep log.dirs on a persistent volume, and run three voters and replicas on separate disks: {0} has vanished with the metadata on the disks", \
	  "держите log.dirs на постоянном томе, а трёх голосующих и реплики на разных дисках: {0} исчез вместе с метаданными на дисках") \
	X(REMEDY_DAMAGED_LOG, "keep copies on disks that do not fail together, with acks=all and min.insync.replicas=2: a replica of {0} came back without records that it had, and led. Kafka does not sync each write (flush.messages)", \
	  "держите копии на независимых дисках, с acks=all и min.insync.replicas=2: реплика {0} вернулась без части записей и стала лидером. Kafka не сбрасывает на диск каждую запись (flush.messages)") \
	X(REMEDY_DISK_FULL, "free space on the disk of {0}, and start it: a broker exits when its last log directory fails. Give Kafka a volume of its own, with room for its own logs, for retention.bytes plus a segment for each partition, and for all that is written within log.retention.check.interval.ms plus file.delete.delay.ms", \
	  "освободите место на диске {0} и запустите узел: брокер завершается при отказе последнего каталога логов. Дайте Kafka отдельный том с местом для её собственных логов, для retention.bytes и ещё одного сегмента на каждую партицию, а также для всего, что записывается за log.retention.check.interval.ms и file.delete.delay.ms") \
	X(REMEDY_HEAP, "give {0} a larger heap: -Xmx in KAFKA_HEAP_OPTS", \
	  "увеличьте кучу {0}: -Xmx в KAFKA_HEAP_OPTS") \
	X(REMEDY_MEMORY_LIMIT, "raise the memory limit of {0}, or lower -Xmx in KAFKA_HEAP_OPTS: Java needs memory beyond its heap", \
	  "поднимите лимит памяти {0} или уменьшите -Xmx в KAFKA_HEAP_OPTS: Java нужна память и вне кучи") \
	X(REMEDY_OPEN_FILES, "raise the limit of open files of {0} (nofile): each segment and each connection takes one", \
	  "поднимите лимит открытых файлов {0} (nofile): по одному нужно каждому сегменту и соединению") \
	X(REMEDY_BAD_DISK, "make the log directory of {0} writable, or replace its disk, and start it: a node exits when its last log directory or that of its metadata fails", \
	  "верните каталогу логов {0} возможность записи или замените диск и запустите узел: он завершается при отказе последнего каталога логов или каталога метаданных") \
	X(REMEDY_REGISTRATION, "start a majority of the controllers before {0}, or raise initial.broker.registration.timeout.ms", \
	  "запускайте большинство контроллеров раньше {0} или увеличьте initial.broker.registration.timeout.ms") \
	X(REMEDY_REPLICA_DOWN, "bring {0} back, or move its replicas with kafka-reassign-partitions.sh: Kafka never replaces a replica by itself", \
	  "верните {0} или перенесите его реплики через kafka-reassign-partitions.sh: сама Kafka реплику не заменяет") \
	X(REMEDY_REPLICA_BEHIND, "check the network, disk and replication throttles of {0}, or allow more time: it runs, but has not caught up with the leader. A replica leaves the ISR after replica.lag.time.max.ms", \
	  "проверьте сеть, диск и ограничения скорости репликации {0} или дайте больше времени: он работает, но не догнал лидера. Реплика покидает ISR через replica.lag.time.max.ms") \
	X(REMEDY_ELECTIONS, "raise controller.quorum.fetch.timeout.ms above the time that a controller is stalled or cut off", \
	  "сделайте controller.quorum.fetch.timeout.ms больше времени, на которое контроллер зависает или теряет связь") \
	X(COST_ELECTIONS, "a slower failover", "более долгое переключение") \
	X(REMEDY_NO_OFFSET, "let {0} go on at the oldest record when its offset is no longer in the log", \
	  "продолжайте чтение {0} с самой старой записи, когда его смещения уже нет в логе") \
	X(COST_NO_OFFSET, "it skips the removed records without an error", "удалённые записи пропускаются без ошибки") \
	X(HAD_NO_OFFSET, "{0} had no valid offset from {1} on, and auto.offset.reset does not allow another", \
	  "с {1} у {0} нет допустимого смещения, а auto.offset.reset не разрешает выбрать другое") \
	X(BEGAN_AT_END, "the group had no offset in {0}, and with auto.offset.reset=latest it began after the last record at {1}", \
	  "у группы не было смещения в {0}, и с auto.offset.reset=latest она в {1} начала после последней записи") \
	X(OFFSETS_NOT_CREATED, "it is the first group, and the controller had not created __consumer_offsets yet", \
	  "это первая группа, и контроллер ещё не создал __consumer_offsets") \
	X(OFFSETS_LACK_BROKERS, "__consumer_offsets cannot be created on fewer than {0} brokers (offsets.topic.replication.factor)", \
	  "__consumer_offsets нельзя создать, пока брокеров меньше {0} (offsets.topic.replication.factor)") \
	X(REMEDY_FIRST_GROUP, "run {1} brokers, or lower offsets.topic.replication.factor: {0} is the first group, and __consumer_offsets is to be created with that many replicas", \
	  "доведите число брокеров до {1} или уменьшите offsets.topic.replication.factor: {0} — первая группа, а __consumer_offsets создаётся с таким числом реплик") \
	X(COST_FIRST_GROUP, "fewer copies of the offsets", "меньше копий смещений") \
	X(COMMITS_FAILED, "{1} {1:commit|commits} of {0} failed with {2} ({3})", \
	  "{0}: {1} {1:фиксация не удалась|фиксации не удались|фиксаций не удалось}, ошибка {2} ({3})") \
	X(COMMITS_FAILED_OTHERWISE, "{0}, and {1} with other errors", "{0}, и ещё {1} с другими ошибками") \
	X(COMMITS_FAILED_SO_AGAIN, "{0}, so records were delivered again", "{0}, поэтому записи доставлены повторно") \
	X(REMEDY_COMMIT_IN_REBALANCE, "make the processing repeatable, and allow it with at_most: {0} committed during or after a rebalance, which Kafka refuses. That can happen whenever a member joins or leaves", \
	  "сделайте обработку повторяемой и разрешите это с помощью at_most: {0} фиксировал смещения во время или после перераспределения, а это Kafka отклоняет. Такое возможно при любом входе или выходе участника") \
	X(REMEDY_COMMIT_COOPERATIVE, "use group.protocol=consumer, or an assignor that pauses all partitions: {0} reads on during a cooperative rebalance, and Kafka refuses its commits then", \
	  "задайте group.protocol=consumer или стратегию, при которой приостанавливаются все партиции: {0} продолжает читать во время кооперативного перераспределения, а Kafka в это время отклоняет его фиксации") \
	X(REMEDY_KILLED_BEFORE_COMMIT, "close {0} gracefully: it was killed between a record and its commit. After a crash that record always comes again, so make the processing repeatable", \
	  "закрывайте {0} штатно: он был завершён между записью и её фиксацией. После сбоя такая запись всегда приходит снова, поэтому сделайте обработку повторяемой") \
	X(REMEDY_RACK_REBALANCE, "remove client.rack from {0}: with it, the group rebalances whenever the racks of its replicas change, and before Kafka 4.4 also when a broker goes down. It then reads only from leaders", \
	  "уберите client.rack у {0}: с этой настройкой группа перераспределяется при каждой смене стоек её реплик, а до Kafka 4.4 и при остановке брокера. Чтение тогда идёт только с лидеров") \
	X(REMEDY_COMMIT_BY_HAND, "make the processing repeatable, and allow it with at_most: {0} commits after its work, so a record whose commit has not arrived is read again", \
	  "сделайте обработку повторяемой и разрешите это с помощью at_most: {0} фиксирует смещения после обработки, поэтому запись, чья фиксация не дошла, читается снова") \
	X(REMEDY_OFFSETS_EXPIRED, "raise offsets.retention.minutes above the longest downtime: {0} read everything again, so the offsets of its empty group had expired", \
	  "задайте offsets.retention.minutes больше самого долгого простоя: {0} прочитал всё заново, то есть смещения его пустой группы были удалены") \
	X(REMEDY_DEAD_MEMBER, "close members gracefully, or make them static and restart them at once: the group of {0} waited session.timeout.ms for a killed member, and no usual value meets the limit of {1}", \
	  "закрывайте участников штатно или сделайте их статическими и сразу перезапускайте: группа {0} ждала завершённого участника session.timeout.ms, и ни одно обычное значение не укладывается в {1}") \
	X(REMEDY_FOLLOWER_LATE, "lower replica.fetch.wait.max.ms, or remove client.rack: {0} read from a follower, which may have a record ready only after that time", \
	  "уменьшите replica.fetch.wait.max.ms или уберите client.rack: {0} читал с фолловера, где запись может стать доступной лишь через это время") \
	X(REMEDY_MORE_PARTITIONS, "give {0} more partitions and members, or less work for each record: it works more slowly than records arrive, and has a member for each partition", \
	  "добавьте партиций и участников или сократите работу на запись: {0} работает медленнее, чем приходят записи, и на каждую партицию уже есть участник") \
	X(HINT_ERROR_SETTINGS, "{0} got {1} ({2}), which depends on {3}", \
	  "{0} получил {1} ({2}); это зависит от {3}") \
	X(REMEDY_LONGER_TRANSACTIONS, "raise transaction.timeout.ms of {0} above its longest transaction", \
	  "поднимите transaction.timeout.ms у {0} выше самой долгой транзакции") \
	X(COST_LONGER_TRANSACTIONS, "readers wait longer for one that hangs", "столько читатели будут ждать зависшую") \
	X(REMEDY_COORDINATOR_BACKOFF, "let {0} reconnect sooner: it looks for the new coordinator only after its next attempt to connect to the old one", \
	  "сократите паузу между подключениями {0}: он ищет нового координатора только после очередной попытки соединиться с прежним") \
	X(COST_COORDINATOR_BACKOFF, "more attempts", "больше попыток") \
	X(REMEDY_OWN_ID, "give each instance of {0} a transactional.id of its own: a newer producer fences the older one with the same id", \
	  "дайте каждому экземпляру {0} свой transactional.id: новый продюсер вытесняет прежнего с тем же идентификатором") \
	X(REMEDY_FIND_PARTITIONS, "lower topic.metadata.refresh.interval.ms of {0} (Java: metadata.max.age.ms): only then does it learn of added partitions", \
	  "уменьшите topic.metadata.refresh.interval.ms у {0} (Java: metadata.max.age.ms): только с таким интервалом он узнаёт о добавленных партициях") \
	X(REMEDY_STATIC_STAYS, "lower session.timeout.ms of {0}, or remove its group.instance.id: a static member that stops keeps its partitions for that long", \
	  "уменьшите session.timeout.ms у {0} или уберите group.instance.id: столько времени остановленный статический участник удерживает партиции") \
	X(REMEDY_INITIAL_DELAY, "lower group.initial.rebalance.delay.ms on the brokers: the group of {0} was empty, and so waited for more members", \
	  "уменьшите group.initial.rebalance.delay.ms на брокерах: группа {0} была пуста и поэтому ждала других участников") \
	X(USUAL_DEAD_IN_ISR, "stop brokers gracefully: with acks=all, writes wait for a killed one until it is back, or for broker.session.timeout.ms", \
	  "останавливайте брокеры штатно: при acks=all запись ждёт аварийно завершённый брокер до его возвращения или в течение broker.session.timeout.ms") \
	X(READ_BUT_BEHIND, "{0} received records of {1} from {2} to {3}, but only old ones", \
	  "{0} получал записи {1} с {2} до {3}, но только старые") \
	X(WHY_PREFETCH, "whenever this queue is full, the consumer stops fetching for fetch.queue.backoff.ms, 1 s by default", \
	  "когда эта очередь заполнена, консьюмер не запрашивает записи в течение fetch.queue.backoff.ms, по умолчанию 1 с") \
	X(WHY_SMALL_FETCH, "it limits what one fetch brings", \
	  "оно ограничивает объём одного ответа") \
	X(WHY_FETCH_WAITS, "the broker holds a fetch for fetch.wait.max.ms, unless it has fetch.min.bytes", \
	  "брокер задерживает ответ на fetch.wait.max.ms, пока не наберётся fetch.min.bytes") \
	X(WHY_LINGERS, "it is the time that a record waits for its batch", \
	  "столько запись ждёт остальных") \
	X(WHY_SMALL_BATCH, "it limits what is sent in one round trip", \
	  "оно ограничивает объём, отправляемый за один обмен") \
	X(WHY_BACKS_OFF, "it delays the client's next attempt", \
	  "столько клиент может ждать перед следующей попыткой") \
	X(WHY_GIVES_UP, "the producer gives a record up after that, although Kafka may take it later", \
	  "после этого продюсер отказывается от записи, хотя позже Kafka могла бы её принять") \
	X(REMEDY_TOO_LARGE, "keep batch.size of {0} and each record below max.message.bytes of the topic, which counts for a whole batch; or raise that limit. One record must also fit message.max.bytes of the client", \
	  "держите batch.size у {0} и каждую запись меньше max.message.bytes топика: оно действует на весь пакет; или поднимите этот предел. Одна запись должна умещаться и в message.max.bytes клиента") \
	X(REMEDY_SEGMENT, "keep batch.size of {0} below segment.bytes of the topic", \
	  "держите batch.size у {0} меньше segment.bytes топика") \
	X(REMEDY_ACL, "give the user of {0} the ACL that its error names", \
	  "дайте пользователю {0} право, которого не хватает по ошибке") \
	X(REMEDY_TIMESTAMP, "allow the timestamps of {0} with message.timestamp.before.max.ms and message.timestamp.after.max.ms of the topic; a record that has waited keeps its time", \
	  "разрешите метки времени {0} через message.timestamp.before.max.ms и message.timestamp.after.max.ms топика; запись, которая ждала, сохраняет своё время") \
	X(REMEDY_NEEDS_KEY, "give each record of {0} a key if the topic has cleanup.policy=compact; the broker refused them as invalid", \
	  "дайте каждой записи {0} ключ, если у топика cleanup.policy=compact: брокер отклонил их как недопустимые") \
	X(REMEDY_UNCOMMITTED, "close members gracefully, lower auto.commit.interval.ms, or make the processing repeatable: a member of {0} ceased to work at {1}, and all since its last commit was read again", \
	  "закрывайте участников штатно, уменьшите auto.commit.interval.ms или сделайте обработку повторяемой: участник {0} перестал работать в {1}, и всё после его последней фиксации прочитано снова") \
	X(REMEDY_NEVER_COMMITS, "let {0} commit automatically, or commit in the program: without either, not even a graceful shutdown commits", \
	  "включите для {0} автоматическую фиксацию или фиксируйте смещения в программе: иначе их не фиксирует даже штатная остановка") \
	X(REMEDY_STATIC_MEMBERS, "make the members of {0} static, and restart them within session.timeout.ms: otherwise a group rebalances whenever one leaves or joins", \
	  "сделайте участников {0} статическими и перезапускайте их быстрее session.timeout.ms: иначе группа перераспределяет партиции при каждом входе и выходе") \
	X(COST_STATIC_MEMBERS, "their partitions wait meanwhile", "их партиции в это время ждут") \
	X(REMEDY_LONGER_SESSION, "raise session.timeout.ms of {0} above the time that a member is away or cut off", \
	  "поднимите session.timeout.ms у {0} выше времени, на которое участник пропадает") \
	X(COST_LONGER_SESSION, "a dead one is noticed later", "отказ заметят позже") \
	X(REMEDY_AFTER_REBALANCE, "lower auto.commit.interval.ms, or make the processing repeatable: after a rebalance, {0} went on at its last commit", \
	  "уменьшите auto.commit.interval.ms или сделайте обработку повторяемой: после перераспределения {0} продолжил с последней фиксации") \
	X(REMEDY_TRANSACTION_ISR, "give __transaction_state more replicas, or lower transaction.state.log.min.isr: the transactions of {0} need that many of its replicas in sync", \
	  "добавьте реплик топику __transaction_state или уменьшите transaction.state.log.min.isr: транзакциям {0} нужно столько синхронных реплик") \
	X(REMEDY_TRANSACTION_REPLICAS, "give __transaction_state 3 replicas, so that another broker can coordinate {0}; on a cluster that already has this topic, reassign its partitions", \
	  "дайте __transaction_state 3 реплики, чтобы {0} мог координировать другой брокер; если этот топик уже создан, переназначьте его партиции") \
	X(USUAL_NO_QUORUM, "keep a majority of the voters running and connected: 3 bear the loss of one, 5 that of two", \
	  "держите большинство голосующих узлов в работе и на связи: 3 переносят потерю одного, 5 — двух") \
	X(USUAL_ALREADY_UNCLEAN, "bring a replica back; unclean elections are already allowed, but the controller may wait for unclean.leader.election.interval.ms", \
	  "верните одну из реплик; выбирать несинхронную уже разрешено, но контроллер может ждать unclean.leader.election.interval.ms") \
	X(COST_UNCLEAN, "an unclean election loses acknowledged records", \
	  "при нечистых выборах теряются подтверждённые записи") \
	X(COST_TRANSACTION_ISR, "with a lower minimum, the state of a transaction has fewer copies", \
	  "при меньшем минимуме у состояния транзакции меньше копий") \
	X(COST_AUTO_COMMIT, "an automatic commit may come before the processing, and a crash then loses records", \
	  "автоматическая фиксация может опередить обработку, и тогда при аварии записи теряются") \
	X(REMEDY_NO_REPLICA_RUNS, "bring back a replica of {0}: none of them was running", \
	  "верните хотя бы одну реплику {0}: не работала ни одна") \
	X(REMEDY_START_TIME, "give {0} more time to start, as with a longer delay of its liveness probe: it was killed {1} after its start, before it had answered", \
	  "дайте {0} больше времени на запуск, например увеличьте задержку проверки живости: он был завершён через {1} после запуска, ещё ни разу не ответив") \
	X(REMEDY_SATURATED, "add brokers or bandwidth, or lower the load: each of the {0} running brokers had to carry about {1} a second, and was limited to {2}", \
	  "добавьте брокеров или пропускной способности либо снизьте нагрузку: на каждый работавший брокер (их {0}) приходилось около {1} в секунду при пределе {2}") \
	X(USUAL_NO_LEADER, "bring back a replica of {0} that was in sync, since only such a one may lead; or let another one lead with unclean.leader.election.enable=true", \
	  "верните реплику {0}, которая была синхронной: лидером может стать только такая; либо разрешите это другим через unclean.leader.election.enable=true") \
	X(USUAL_BROKER_EXITED, "remove the cause that the broker's log names, and start it again", \
	  "устраните причину, названную в логе брокера, и запустите его снова") \
	X(USUAL_FAILED_LOG_DIR, "free or replace the disk, and restart the broker", \
	  "освободите или замените диск и перезапустите брокер") \
	X(USUAL_HANDOVER, "let {0} send heartbeats more often: the partitions that move are unread until their new member sends its next one", \
	  "сократите интервал обращений {0} к координатору: переходящие партиции не читаются до очередного обращения нового участника") \
	X(USUAL_BROKER_HANDOVER, "lower group.consumer.heartbeat.interval.ms on the brokers: the partitions that move are unread until their new member of {0} sends its next heartbeat", \
	  "уменьшите group.consumer.heartbeat.interval.ms на брокерах: переходящие партиции не читаются, пока новый участник {0} не обратится к координатору в очередной раз") \
	X(REMEDY_IDLE_MEMBER, "keep every member of {0} polling, or close it: a rebalance waits up to max.poll.interval.ms for one that does not poll", \
	  "запрашивайте записи каждым участником {0} постоянно либо закройте его: иначе перераспределение ждёт его до max.poll.interval.ms") \
	X(REMEDY_FAIL_SOONER, "set {1} of {0} below {2}, if you prefer an error to a late success", \
	  "задайте {1} у {0} меньше {2}, если ошибка лучше запоздалого успеха") \
	X(COST_FAIL_SOONER, "those records fail", "эти записи не будут записаны") \
	X(USUAL_REBALANCE, "use a cooperative assignor or group.protocol=consumer, so that the members of {0} keep reading while a rebalance waits for the slowest one", \
	  "задайте кооперативную стратегию или group.protocol=consumer, чтобы участники {0} продолжали читать, пока перераспределение ждёт самого медленного") \
	X(USUAL_OPEN_TRANSACTION, "let the producer commit more often", \
	  "пусть продюсер фиксирует транзакции чаще") \
	X(USUAL_SLOWED, "repair or stop the broker that is slow or cut off: with acks=all, each write waits for the slowest replica in the ISR, which leaves it only after replica.lag.time.max.ms", \
	  "почините или остановите медленный либо отрезанный брокер: при acks=all каждая запись ждёт самую медленную реплику в ISR, а та покидает его только через replica.lag.time.max.ms") \
	X(USUAL_CLIENT_LINK, "repair the network between {0} and the brokers, or raise the limit: the fault was on that link", \
	  "почините сеть между {0} и брокерами или увеличьте предел: отказ был на этом участке") \
	X(REMEDY_PREFERRED, "elect the preferred leaders with kafka-leader-election.sh, or let the controller do so sooner: with auto.leader.rebalance.enable, it checks every leader.imbalance.check.interval.seconds", \
	  "выберите предпочтительных лидеров через kafka-leader-election.sh или пусть контроллер делает это чаще: при auto.leader.rebalance.enable он проверяет их раз в leader.imbalance.check.interval.seconds") \
	X(REMEDY_ISR_CHURN, "raise replica.lag.time.max.ms and broker.session.timeout.ms above the length of a hiccup: a replica leaves the ISR when it lags or is silent for that long, or stops", \
	  "поднимите replica.lag.time.max.ms и broker.session.timeout.ms выше длины заминки: реплика покидает ISR, если столько отстаёт или молчит либо остановлена") \
	X(COST_ISR_CHURN, "writes wait longer for that replica", "столько её будут ждать записи") \
	X(HINT_TIMEOUT_TOO_LITTLE, "no usual value of {0} meets the limit of {1}: about {2} would remain; avoid that fault, or raise the limit", \
	  "ни одно обычное значение {0} не укладывается в предел {1}: останется около {2}; избегайте этого отказа или поднимите предел") \
	X(HINT_NEVER_BACK, "{0} stalled at {1} and did not come back: see whether its program still ran, and its last lines in `kchaos logs`", \
	  "{0}: простой начался в {1} и не закончился; проверьте, работала ли программа, и её последние строки в `kchaos logs`") \
	X(REMEDY_LINGER, "let {0} send larger batches: small ones queue up, because the slowed broker answers one request after the other", \
	  "укрупните пакеты {0}: мелкие скапливаются, потому что замедленный брокер отвечает на запросы по одному") \
	X(COST_LINGER, "delay for each record", "задержка каждой записи") \
	X(WAS_THROTTLED, "{0} throttled {1} from {2} {3} ({4}, or request_percentage)", \
	  "{0} ограничивал {1} с {2} {3} ({4} или request_percentage)") \
	X(THROTTLED_IN_ALL, "{0} was throttled by {1} for {2} in all: it exceeded a quota ({3}, or request_percentage)", \
	  "{0} превысил квоту ({3} или request_percentage); ограничение со стороны {1} длилось всего {2}") \
	X(READ_FROM_FOLLOWER, "with client.rack, {0} read {1} from {2}, although the leader {3} could serve it", \
	  "с client.rack {0} читал {1} с {2}, хотя лидер {3} работал") \
	X(QUEUE_WAS_FULL, "the queue of {0} had no room from {1} {2} (queue.buffering.max.messages or queue.buffering.max.kbytes)", \
	  "в очереди {0} не было места с {1} {2} (queue.buffering.max.messages или queue.buffering.max.kbytes)") \
	X(POLL_WAS_OVERDUE, "{0} had left its group {1} {1:time|times}, because it did not poll within max.poll.interval.ms", \
	  "{0} не запросил записи за max.poll.interval.ms и вышел из группы {1} {1:раз|раза|раз}") \
	X(KILLED_AFTER_GRACE, "got SIGKILL after {0}", "получил SIGKILL через {0}") \
	X(EFFECT_FROM, "in effect only from {0}", "вступило в силу только в {0}") \
	X(REQUESTED_AT, "requested at {0}", "запрошено в {0}") \
	X(WAS_IN_RACK, "in rack {0}", \
	  "в стойке {0}") \
	X(TRANSACTIONS_OF, "the transactions of {0}", \
	  "транзакций {0}") \
	X(STALL_SHARES, "Kafka could not serve it for {0} ({1}: {2}); after that it took {3}", \
	  "Kafka не могла его обслуживать {0} ({1}: {2}); после этого прошло ещё {3}") \
	X(STALL_UNTIL_RETURN, "{0}, until {1} was back", \
	  "{0}, пока не вернулся {1}") \
	X(HINT_OF_PROGRAM, "look at the client of {0}: {1}. Its output in `kchaos logs` may show what it waited for, such as a former leader or coordinator, a backoff or a session timeout", \
	  "проверьте клиент ({0}): {1}. Чего он ждал (прежнего лидера или координатора, паузы между повторами, конца сессии), может быть видно по его выводу в `kchaos logs`") \
	X(REMEDY_KEEP_RUNNING, "start the program again sooner, or run a second instance: {0} stalled as {1}", \
	  "перезапускайте программу раньше или держите второй экземпляр; {0}: простой начался, когда {1}") \
	X(STALL_WITH_PROGRAM, "{0} ceased to run at {1}", "{0} перестал работать в {1}") \
	X(HINT_OF_CLUSTER, "{0} waited for the cluster: {1}. That partition needs enough running replicas, and a majority of the voters", \
	  "{0}: ожидание кластера. {1}. Этой партиции нужны работающие реплики и большинство голосующих") \
	X(REMEDY_THROTTLED, "raise the quota {1} of {0}, or lower its load; a quota counts for each broker, so it must suffice for one that has taken over partitions", \
	  "увеличьте квоту {1} для {0} или снизьте нагрузку; квота действует на каждом брокере отдельно, и её должно хватать, когда брокер принял чужие партиции") \
	X(REMEDY_QUEUE_FULL, "give the queue of {0} room for {1} more records (queue.buffering.max.messages and queue.buffering.max.kbytes): then one broker holds up only its own partitions", \
	  "добавьте в очередь {0} место ещё для {1} записей (queue.buffering.max.messages и queue.buffering.max.kbytes): тогда один брокер задержит только свои партиции") \
	X(COST_QUEUE_FULL, "memory", "расход памяти") \
	X(REMEDY_FOLLOWER_READ, "remove client.rack from {0}, so that it reads from leaders", \
	  "уберите client.rack у {0}, чтобы он читал с лидеров") \
	X(COST_FOLLOWER_READ, "traffic between racks", "трафик между стойками") \
	X(REMEDY_POLL_OVERDUE, "raise max.poll.interval.ms of {0} above its longest time between two polls", \
	  "задайте для {0} max.poll.interval.ms больше самой долгой паузы между запросами записей") \
	X(COST_POLL_OVERDUE, "a hung member keeps its partitions longer", "столько же зависший участник удерживает партиции") \
	X(REMEDY_SLOW_CONSUMER, "give {0} more members, up to one for each partition, or less work for each record: it works more slowly than records arrive", \
	  "добавьте участников (не больше, чем партиций) или сократите обработку записи: {0} не успевает за потоком записей") \
	X(REMEDY_BOOTSTRAP, "give {0} more brokers as bootstrap servers than can be down at once", \
	  "укажите для {0} больше bootstrap-серверов, чем может отказать одновременно") \
	X(REMEDY_BACKOFF, "shorten the backoff of followers, for which {0} waited", \
	  "сократите паузу фолловеров между попытками, которую ждал {0}") \
	X(COST_BACKOFF, "more requests while a leader is missing", "больше запросов, пока нет лидера") \
	X(REMEDY_UNREACHABLE, "stop the broker that {0} cannot reach, or move its leaders: Kafka replaces no broker that still reaches the controller", \
	  "остановите брокер, недоступный для {0}, или перенесите с него лидеров: Kafka не заменяет брокер, у которого есть связь с контроллером") \
	X(REMEDY_STOP_ORDER, "stop brokers before controllers, and start controllers first: without an active controller, the shutdown of {0} hung, and its partitions got no new leaders", \
	  "останавливайте брокеры раньше контроллеров, а запускайте позже: без активного контроллера остановка {0} зависла, а его партиции не получили новых лидеров") \
	X(REMEDY_OFFSETS_REPLICAS, "give __consumer_offsets 3 replicas, so that {0} goes on without one broker; on a cluster that already has this topic, reassign its partitions", \
	  "увеличьте число реплик __consumer_offsets до 3, чтобы {0} работала и без одного брокера; если этот топик уже создан, переназначьте его партиции") \
	X(QUEUE_FULL_IN_ALL, "the queue of {0} was full for {1} (queue.buffering.max.messages); an application blocks then, or gets `Queue full`", \
	  "очередь {0} была заполнена {1} (queue.buffering.max.messages); приложение в это время ждёт или получает `Queue full`") \
	X(REMEDY_RACKS, "use a rack for each replica, or keep {4} replicas outside any one rack: {0} of the {1} replicas of {2} are in rack {3}", \
	  "разместите каждую реплику в своей стойке или держите {4} вне любой одной стойки: из {1} реплик {2} в стойке {3} находятся {0}") \
	X(REMEDY_ONE_AT_A_TIME, "take down one broker at a time, and wait until all replicas are in sync again: {0} replicas of {1} were away together", \
	  "останавливайте брокеры по одному и ждите, пока все реплики снова станут синхронными: одновременно не было нескольких реплик {1} ({0})") \
	X(REMEDY_MORE_REPLICAS, "give {0} {1} replicas: then {2} stay in sync after the same fault, as min.insync.replicas asks", \
	  "увеличьте число реплик {0} до {1}: тогда после такого же отказа синхронных останется {2}, как требует min.insync.replicas") \
	X(HINT_NO_TIMEOUT, "no shorter timeout meets the limit of {0}: about {1} would remain. The longest cause was `{2}`; avoid that fault, or raise the limit", \
	  "сократив таймауты, в {0} не уложиться: останется около {1}. Самая долгая причина — «{2}»; исключите этот отказ или увеличьте предел") \
	X(HINT_LONGEST_CAUSE, "the longest cause for {0} was `{1}`: {2}; {3}", \
	  "самая долгая причина у {0} — «{1}»: {2}; {3}")
/* clang-format on */

#endif

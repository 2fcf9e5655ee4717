/* causes.h - sentences about what held a client up, and remedies that are not one value of a setting. */
#ifndef MESSAGES_CAUSES_H
#define MESSAGES_CAUSES_H

/* clang-format off */
#define CAUSE_PHRASES(X) \
	X(REMEDY_KEEP_DISKS, "{0} has vanished with the metadata on the disks: keep log.dirs on a persistent volume, and run three voters and replicas on separate disks", \
	  "{0} исчез вместе с метаданными на дисках: держите log.dirs на постоянном томе, а трёх голосующих и реплики на разных дисках") \
	X(REMEDY_DAMAGED_LOG, "a replica of {0} came back without records that it had, and led: keep copies on disks that do not fail together, with acks=all and min.insync.replicas=2. Kafka does not sync each write (flush.messages)", \
	  "реплика {0} вернулась без части записей и стала лидером: держите копии на независимых дисках, с acks=all и min.insync.replicas=2. Kafka не сбрасывает на диск каждую запись (flush.messages)") \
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
	X(REMEDY_REPLICA_BEHIND, "{0} runs, but has not caught up with the leader: check its network, disk and replication throttles, or allow more time; a replica leaves the ISR after replica.lag.time.max.ms", \
	  "{0} работает, но не догнал лидера: проверьте сеть, диск и ограничения скорости репликации или дайте больше времени; реплика покидает ISR через replica.lag.time.max.ms") \
	X(REMEDY_ELECTIONS, "raise controller.quorum.fetch.timeout.ms above the time that a controller is stalled or cut off. Cost: a slower failover", \
	  "сделайте controller.quorum.fetch.timeout.ms больше времени, на которое контроллер зависает или теряет связь. Цена: более долгое переключение") \
	X(REMEDY_NO_OFFSET, "with auto.offset.reset=earliest, {0} goes on when its offset is no longer in the log. Cost: it skips the removed records without an error", \
	  "с auto.offset.reset=earliest {0} продолжает чтение, когда его смещения уже нет в логе. Цена: удалённые записи пропускаются без ошибки") \
	X(HAD_NO_OFFSET, "{0} had no valid offset from {1} on, and auto.offset.reset does not allow another", \
	  "с {1} у {0} нет допустимого смещения, а auto.offset.reset не разрешает выбрать другое") \
	X(BEGAN_AT_END, "the group had no offset in {0}, and with auto.offset.reset=latest it began after the last record at {1}", \
	  "у группы не было смещения в {0}, и с auto.offset.reset=latest она в {1} начала после последней записи") \
	X(OFFSETS_NOT_CREATED, "it is the first group, and the controller had not created __consumer_offsets yet", \
	  "это первая группа, и контроллер ещё не создал __consumer_offsets") \
	X(OFFSETS_LACK_BROKERS, "__consumer_offsets cannot be created on fewer than {0} brokers (offsets.topic.replication.factor)", \
	  "__consumer_offsets нельзя создать, пока брокеров меньше {0} (offsets.topic.replication.factor)") \
	X(REMEDY_FIRST_GROUP, "{0} is the first group, and __consumer_offsets is to be created with {1} replicas: run that many brokers, or lower offsets.topic.replication.factor. Cost: fewer copies of the offsets", \
	  "{0} — первая группа, и для создания __consumer_offsets нужно брокеров: {1}; запустите столько или уменьшите offsets.topic.replication.factor; цена — меньше копий смещений") \
	X(COMMITS_FAILED, "{1} {1:commit|commits} of {0} failed with {2} ({3})", \
	  "{0}: {1} {1:фиксация не удалась|фиксации не удались|фиксаций не удалось}, ошибка {2} ({3})") \
	X(COMMITS_FAILED_OTHERWISE, "{0}, and {1} with other errors", "{0}, и ещё {1} с другими ошибками") \
	X(COMMITS_FAILED_SO_AGAIN, "{0}, so records were delivered again", "{0}, поэтому записи доставлены повторно") \
	X(REMEDY_COMMIT_IN_REBALANCE, "{0} committed during or after a rebalance, which Kafka refuses: that can happen whenever a member joins or leaves. Make the processing repeatable, and allow it with at_most", \
	  "{0} фиксировал смещения во время или после перераспределения, а это Kafka отклоняет: такое возможно при любом входе или выходе участника. Сделайте обработку повторяемой и разрешите это с помощью at_most") \
	X(REMEDY_COMMIT_COOPERATIVE, "{0} reads on during a cooperative rebalance, and Kafka refuses its commits then: use group.protocol=consumer, or partition.assignment.strategy=range, which pauses all partitions instead", \
	  "{0} продолжает читать во время кооперативного перераспределения, а Kafka в это время отклоняет его фиксации: задайте group.protocol=consumer или partition.assignment.strategy=range, при которой приостанавливаются все партиции") \
	X(REMEDY_KILLED_BEFORE_COMMIT, "{0} was killed between a record and its commit: close it gracefully. After a crash that record always comes again, so make the processing repeatable", \
	  "{0} был завершён между записью и её фиксацией: закрывайте его штатно. После сбоя такая запись всегда приходит снова, поэтому сделайте обработку повторяемой") \
	X(REMEDY_RACK_REBALANCE, "remove client.rack from {0}: with it, the group rebalances whenever the racks of its replicas change, and a broker that is down has no rack. It then reads only from leaders", \
	  "уберите client.rack у {0}: с этой настройкой группа перераспределяется при каждой смене стоек её реплик, а у остановленного брокера стойки нет. Чтение тогда идёт только с лидеров") \
	X(REMEDY_COMMIT_BY_HAND, "{0} commits after its work, so a record whose commit has not arrived is read again: make the processing repeatable, and allow it with at_most", \
	  "{0} фиксирует смещения после обработки, поэтому запись, чья фиксация не дошла, читается снова: сделайте обработку повторяемой и разрешите это с помощью at_most") \
	X(REMEDY_OFFSETS_EXPIRED, "{0} read everything again, so its committed offsets were gone: those of an empty group expire after offsets.retention.minutes; raise it above the longest downtime", \
	  "{0} прочитал всё заново, то есть его зафиксированные смещения пропали: у пустой группы они удаляются через offsets.retention.minutes; задайте значение больше самого долгого простоя") \
	X(REMEDY_DEAD_MEMBER, "the group of {0} waited session.timeout.ms for a killed member, and no usual value meets the limit of {1}: close members gracefully, or give them a group.instance.id and restart them at once", \
	  "группа {0} ждала завершённого участника session.timeout.ms, и ни одно обычное значение не укладывается в {1}: закрывайте участников штатно или дайте им group.instance.id и сразу перезапускайте") \
	X(REMEDY_FOLLOWER_LATE, "{0} read from a follower, which may have a record ready only after replica.fetch.wait.max.ms: lower that, or remove client.rack", \
	  "{0} читал с фолловера, где запись может стать доступной лишь через replica.fetch.wait.max.ms: уменьшите его или уберите client.rack") \
	X(REMEDY_MORE_PARTITIONS, "{0} works more slowly than records arrive, and has a member for each partition: give it more partitions and members, or less work for each record", \
	  "{0} работает медленнее, чем приходят записи, и на каждую партицию уже есть участник: добавьте партиций и участников или сократите работу на запись") \
	X(REMEDY_ERROR_SETTINGS, "{0} got {1} ({2}), which depends on {3}", \
	  "{0} получил {1} ({2}); это зависит от {3}") \
	X(REMEDY_LONGER_TRANSACTIONS, "raise transaction.timeout.ms of {0} above its longest transaction. Cost: readers wait longer for one that hangs", \
	  "поднимите transaction.timeout.ms у {0} выше самой долгой транзакции; цена — столько читатели будут ждать зависшую") \
	X(REMEDY_COORDINATOR_BACKOFF, "set reconnect.backoff.max.ms of {0} to 1000: it looks for the new coordinator only after its next attempt to connect to the old one. Cost: more attempts", \
	  "задайте reconnect.backoff.max.ms=1000 у {0}: он ищет нового координатора только после очередной попытки соединиться с прежним; цена — больше попыток") \
	X(REMEDY_OWN_ID, "give each instance of {0} a transactional.id of its own: a newer producer fences the older one with the same id", \
	  "дайте каждому экземпляру {0} свой transactional.id: новый продюсер вытесняет прежнего с тем же идентификатором") \
	X(REMEDY_FIND_PARTITIONS, "lower topic.metadata.refresh.interval.ms of {0} (Java: metadata.max.age.ms): only then does it learn of added partitions", \
	  "уменьшите topic.metadata.refresh.interval.ms у {0} (Java: metadata.max.age.ms): только с таким интервалом он узнаёт о добавленных партициях") \
	X(REMEDY_STATIC_STAYS, "with group.instance.id, a member of {0} that stops keeps its partitions for session.timeout.ms: lower that, or remove the id", \
	  "с group.instance.id остановленный участник {0} удерживает партиции в течение session.timeout.ms: уменьшите его или уберите идентификатор") \
	X(REMEDY_INITIAL_DELAY, "lower group.initial.rebalance.delay.ms on the brokers: the group of {0} was empty, and so waited for more members", \
	  "уменьшите group.initial.rebalance.delay.ms на брокерах: группа {0} была пуста и поэтому ждала других участников") \
	X(USUAL_DEAD_IN_ISR, "with acks=all that lasts until it is back, or for broker.session.timeout.ms; a graceful shutdown avoids the wait", \
	  "при acks=all это длится до его возвращения или в течение broker.session.timeout.ms; штатная остановка обходится без ожидания") \
	X(READ_BUT_BEHIND, "{0} received records of {1} from {2} to {3}, but only old ones", \
	  "{0} получал записи {1} с {2} до {3}, но только старые") \
	X(REMEDY_OWN_SETTING, "{0} of {1} is {2}; try {3}: {4}", \
	  "{0} у {1} равно {2}; попробуйте {3}: {4}") \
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
	X(REMEDY_UNCOMMITTED, "a member of {0} ceased to work at {1}, and all since its last commit was read again: close it gracefully, lower auto.commit.interval.ms, or make the processing repeatable", \
	  "участник {0} перестал работать в {1}, и всё после его последней фиксации прочитано снова: закрывайте его штатно, уменьшите auto.commit.interval.ms или сделайте обработку повторяемой") \
	X(REMEDY_NEVER_COMMITS, "set enable.auto.commit=true for {0}, or commit in the program: without either, not even a graceful shutdown commits", \
	  "задайте для {0} enable.auto.commit=true или фиксируйте смещения в программе: иначе их не фиксирует даже штатная остановка") \
	X(REMEDY_STATIC_MEMBERS, "a group rebalances whenever a member leaves or joins: give those of {0} a group.instance.id, and restart them within session.timeout.ms. Cost: their partitions wait meanwhile", \
	  "группа перераспределяет партиции при каждом входе и выходе: задайте участникам {0} group.instance.id и перезапускайте их быстрее session.timeout.ms; цена — их партиции в это время ждут") \
	X(REMEDY_LONGER_SESSION, "raise session.timeout.ms of {0} above the time that a member is away or cut off. Cost: a dead one is noticed later", \
	  "поднимите session.timeout.ms у {0} выше времени, на которое участник пропадает; цена — отказ заметят позже") \
	X(REMEDY_AFTER_REBALANCE, "after a rebalance, {0} went on at its last commit: lower auto.commit.interval.ms, or make the processing repeatable", \
	  "после перераспределения {0} продолжил с последней фиксации: уменьшите auto.commit.interval.ms или сделайте обработку повторяемой") \
	X(REMEDY_TRANSACTION_ISR, "the transactions of {0} need transaction.state.log.min.isr replicas of __transaction_state in sync, whatever its topic allows: give that topic more replicas, or lower this minimum at the price of fewer copies", \
	  "транзакциям {0} нужно transaction.state.log.min.isr синхронных реплик __transaction_state, что бы ни допускал его топик: добавьте реплик или уменьшите этот минимум ценой меньшего числа копий") \
	X(REMEDY_TRANSACTION_REPLICAS, "give __transaction_state 3 replicas, so that another broker can coordinate {0}: set transaction.state.log.replication.factor before the first start, or reassign its partitions", \
	  "дайте __transaction_state 3 реплики, чтобы {0} мог координировать другой брокер: задайте transaction.state.log.replication.factor до первого запуска или переназначьте партиции") \
	X(USUAL_NO_QUORUM, "keep a majority of the voters running and connected: 3 bear the loss of one, 5 that of two", \
	  "держите большинство голосующих узлов в работе и на связи: 3 переносят потерю одного, 5 — двух") \
	X(USUAL_ALREADY_UNCLEAN, "bring a replica back; unclean elections are already allowed, but the controller may wait for unclean.leader.election.interval.ms", \
	  "верните одну из реплик; выбирать несинхронную уже разрешено, но контроллер может ждать unclean.leader.election.interval.ms") \
	X(USUAL_NO_LEADER, "only a replica that was in sync may lead, so bring one back; unclean.leader.election.enable=true lets any other lead, at the price of lost records", \
	  "лидером может стать только реплика, которая была синхронной, поэтому верните такую; unclean.leader.election.enable=true допускает любую ценой потери записей") \
	X(USUAL_BROKER_EXITED, "remove the cause that its log names, and start it again", \
	  "устраните причину, названную в его логе, и запустите его снова") \
	X(USUAL_FAILED_LOG_DIR, "free or replace the disk, and restart the broker", \
	  "освободите или замените диск и перезапустите брокер") \
	X(USUAL_HANDOVER, "only the partitions that move are unread, until their new member sends its next heartbeat: lower {0}", \
	  "не читаются только переходящие партиции, пока новый участник не обратится к координатору в очередной раз: уменьшите {0}") \
	X(REMEDY_IDLE_MEMBER, "a rebalance waits up to max.poll.interval.ms for a member of {0} that does not poll: keep every member polling, or close it", \
	  "перераспределение ждёт до max.poll.interval.ms участника {0}, который не запрашивает записи: пусть каждый участник запрашивает их постоянно, либо закройте его") \
	X(REMEDY_FAIL_SOONER, "{0} reports no error until {1} has run out: for an error instead of a late success, set it below {2}. Cost: those records fail", \
	  "{0} не сообщает об ошибке, пока не истечёт {1}: чтобы получать ошибку вместо запоздалого успеха, задайте его меньше {2}; цена — эти записи не будут записаны") \
	X(USUAL_REBALANCE, "a rebalance waits for its slowest member; with partition.assignment.strategy=cooperative-sticky or group.protocol=consumer, members keep reading during a rebalance", \
	  "перераспределение ждёт самого медленного участника; с partition.assignment.strategy=cooperative-sticky или group.protocol=consumer участники продолжают читать во время перераспределения") \
	X(USUAL_OPEN_TRANSACTION, "let the producer commit more often", \
	  "пусть продюсер фиксирует транзакции чаще") \
	X(USUAL_SLOWED, "with acks=all, each write waits for the slowest replica in the ISR; one leaves it only after replica.lag.time.max.ms", \
	  "при acks=all каждая запись ждёт самую медленную реплику в ISR; та покидает его только через replica.lag.time.max.ms") \
	X(REMEDY_PREFERRED, "a broker that is in sync again gets its leaders back only every leader.imbalance.check.interval.seconds (300), with auto.leader.rebalance.enable; elect them sooner with kafka-leader-election.sh", \
	  "брокер, который снова синхронен, получает лидерство обратно лишь раз в leader.imbalance.check.interval.seconds (300), при auto.leader.rebalance.enable; ускорить это можно через kafka-leader-election.sh") \
	X(REMEDY_ISR_CHURN, "a replica leaves the ISR when it lags for replica.lag.time.max.ms, or its broker stops or is silent for broker.session.timeout.ms: raise these above the length of a hiccup. Cost: writes wait longer for that replica", \
	  "реплика покидает ISR, если отстаёт дольше replica.lag.time.max.ms или её брокер остановлен либо молчит дольше broker.session.timeout.ms: поднимите их выше длины заминки; цена — столько её будут ждать записи") \
	X(REMEDY_TIMEOUT_TOO_LITTLE, "no usual value of {0} meets the limit of {1}: about {2} would remain; avoid that fault, or raise the limit", \
	  "ни одно обычное значение {0} не укладывается в предел {1}: останется около {2}; избегайте этого отказа или поднимите предел") \
	X(REMEDY_NEVER_BACK, "{0} stalled at {1} and did not come back: see whether its program still ran, and its last lines in `kchaos logs`", \
	  "{0}: простой начался в {1} и не закончился; проверьте, работала ли программа, и её последние строки в `kchaos logs`") \
	X(REMEDY_LINGER, "raise linger.ms of {0} to 100: its small batches queue up, because the slowed broker answers one request after the other. Cost: delay for each record", \
	  "поднимите linger.ms у {0} до 100: мелкие пакеты скапливаются, потому что замедленный брокер отвечает на запросы по одному; цена — такая задержка каждой записи") \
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
	X(WAS_IN_RACK, "in rack {0}", \
	  "в стойке {0}") \
	X(TRANSACTIONS_OF, "the transactions of {0}", \
	  "транзакций {0}") \
	X(STALL_SHARES, "Kafka could not serve it for {0} ({1}: {2}); after that it took {3}", \
	  "Kafka не могла его обслуживать {0} ({1}: {2}); после этого прошло ещё {3}") \
	X(STALL_UNTIL_RETURN, "{0}, until {1} was back", \
	  "{0}, пока не вернулся {1}") \
	X(REMEDY_OF_PROGRAM, "look at the client of {0}: {1}. Its output in `kchaos logs` may show what it waited for, such as a former leader or coordinator, a backoff or a session timeout", \
	  "проверьте клиент ({0}): {1}. Чего он ждал (прежнего лидера или координатора, паузы между повторами, конца сессии), может быть видно по его выводу в `kchaos logs`") \
	X(REMEDY_KEEP_RUNNING, "{0} stalled as {1}: start it again sooner, or run a second instance", \
	  "{0}: простой начался, когда {1}; перезапускайте его раньше или держите второй экземпляр") \
	X(STALL_WITH_PROGRAM, "{0} ceased to run at {1}", "{0} перестал работать в {1}") \
	X(REMEDY_OF_CLUSTER, "{0} waited for the cluster: {1}. That partition needs enough running replicas, and a majority of the voters", \
	  "{0}: ожидание кластера. {1}. Этой партиции нужны работающие реплики и большинство голосующих") \
	X(REMEDY_THROTTLED, "raise the quota {1} of {0}, or lower its load; a quota counts for each broker, so it must suffice for one that has taken over partitions", \
	  "увеличьте квоту {1} для {0} или снизьте нагрузку; квота действует на каждом брокере отдельно, и её должно хватать, когда брокер принял чужие партиции") \
	X(REMEDY_QUEUE_FULL, "give the queue of {0} room for {1} more records (queue.buffering.max.messages and queue.buffering.max.kbytes): then one broker holds up only its own partitions. Cost: memory", \
	  "добавьте в очередь {0} место ещё для {1} записей (queue.buffering.max.messages и queue.buffering.max.kbytes): тогда один брокер задержит только свои партиции; недостаток: расход памяти") \
	X(REMEDY_FOLLOWER_READ, "remove client.rack from {0}, so that it reads from leaders. Cost: traffic between racks", \
	  "уберите client.rack у {0}, чтобы он читал с лидеров; недостаток: трафик между стойками") \
	X(REMEDY_POLL_OVERDUE, "raise max.poll.interval.ms of {0} above its longest time between two polls. Cost: a hung member keeps its partitions longer", \
	  "задайте для {0} max.poll.interval.ms больше самой долгой паузы между запросами записей; недостаток: столько же зависший участник удерживает партиции") \
	X(REMEDY_SLOW_CONSUMER, "{0} works more slowly than records arrive: give it more members, up to one for each partition, or less work for each record", \
	  "{0} не успевает за потоком записей: добавьте участников (не больше, чем партиций) или сократите обработку записи") \
	X(REMEDY_BOOTSTRAP, "give {0} more brokers as bootstrap servers than can be down at once", \
	  "укажите для {0} больше bootstrap-серверов, чем может отказать одновременно") \
	X(REMEDY_BACKOFF, "{0} waited for replica.fetch.backoff.ms: lower it on the brokers. Cost: more requests while a leader is missing", \
	  "{0} ждал replica.fetch.backoff.ms: уменьшите его на брокерах; недостаток: больше запросов, пока нет лидера") \
	X(REMEDY_UNREACHABLE, "stop the broker that {0} cannot reach, or move its leaders: Kafka replaces no broker that still reaches the controller", \
	  "остановите брокер, недоступный для {0}, или перенесите с него лидеров: Kafka не заменяет брокер, у которого есть связь с контроллером") \
	X(REMEDY_STOP_ORDER, "stop brokers before controllers, and start controllers first: without an active controller, the shutdown of {0} hung, and its partitions got no new leaders", \
	  "останавливайте брокеры раньше контроллеров, а запускайте позже: без активного контроллера остановка {0} зависла, а его партиции не получили новых лидеров") \
	X(REMEDY_OFFSETS_REPLICAS, "give __consumer_offsets 3 replicas, so that {0} goes on without one broker: set offsets.topic.replication.factor before the first start, or reassign its partitions", \
	  "увеличьте число реплик __consumer_offsets до 3, чтобы {0} работала и без одного брокера: задайте offsets.topic.replication.factor до первого запуска или переназначьте партиции") \
	X(QUEUE_FULL_IN_ALL, "the queue of {0} was full for {1} (queue.buffering.max.messages); an application blocks then, or gets `Queue full`", \
	  "очередь {0} была заполнена {1} (queue.buffering.max.messages); приложение в это время ждёт или получает `Queue full`") \
	X(REMEDY_RACKS, "{0} of the {1} replicas of {2} are in rack {3}: use a rack for each replica, or keep {4} replicas outside any one rack", \
	  "из {1} реплик {2} в стойке {3} находятся {0}: разместите каждую реплику в своей стойке или держите {4} вне любой одной стойки") \
	X(REMEDY_ONE_AT_A_TIME, "{0} replicas of {1} were away together: take down one broker at a time, and wait until all replicas are in sync again", \
	  "одновременно не было нескольких реплик {1} ({0}): останавливайте брокеры по одному и ждите, пока все реплики снова станут синхронными") \
	X(REMEDY_MORE_REPLICAS, "give {0} {1} replicas: then {2} stay in sync after the same fault, as min.insync.replicas asks", \
	  "увеличьте число реплик {0} до {1}: тогда после такого же отказа синхронных останется {2}, как требует min.insync.replicas") \
	X(REMEDY_NO_TIMEOUT, "no shorter timeout meets the limit of {0}: about {1} would remain. The longest cause was `{2}`; avoid that fault, or raise the limit", \
	  "сократив таймауты, в {0} не уложиться: останется около {1}. Самая долгая причина — «{2}»; исключите этот отказ или увеличьте предел") \
	X(REMEDY_LONGEST_CAUSE, "the longest cause for {0} was `{1}`: {2}; {3}", \
	  "самая долгая причина у {0} — «{1}»: {2}; {3}")
/* clang-format on */

#endif

/* arrivals.h - sentences about the ids of requests, and the stages at which they must arrive. */
#ifndef MESSAGES_ARRIVALS_H
#define MESSAGES_ARRIVALS_H

/* clang-format off */
#define ARRIVAL_PHRASES(X) \
	X(DUAL_WRITES_NO_TOPIC, "the path of {0} has no topic to compare with", \
	  "на пути {0} нет топика для сравнения") \
	X(DUAL_WRITES_ONE_PLACE, "only one place is known to which a request writes", \
	  "известно лишь одно место, куда пишет запрос") \
	X(ARRIVAL_UNCLEAR_LETTERS, "several places lack ids that only one reader has set aside; check them one by one, with --arrives", \
	  "в нескольких местах нет идентификаторов, которые отложил лишь один читатель; проверьте места по одному через --arrives") \
	X(ARRIVAL_MAY_WAIT, "ids that {0} lacks are still in the table before it; if that is no outbox, give it `role: keeps`, or else a longer `drain_quiet`", \
	  "идентификаторы, которых нет на этапе «{0}», ещё лежат в таблице перед ним; если это не таблица исходящих, укажите для неё `role: keeps`, иначе увеличьте `drain_quiet`") \
	X(ARRIVAL_PURGED, "{0} lacks early ids; if it deletes them by design, give this stage `role: passes-on`, or else `role: keeps`", \
	  "на этапе «{0}» нет ранних идентификаторов; если они удаляются намеренно, укажите для этапа `role: passes-on`, иначе `role: keeps`") \
	X(ARRIVAL_REPLAYED, "{0} has more copies of the first ids than of the last ones, as after a replay; give that stage its `times`", \
	  "{0}: у первых идентификаторов больше копий, чем у последних, как после повторного чтения; задайте этому этапу `times`") \
	X(ARRIVAL_UNPROVEN_LETTERS, "missing ids are in topic {0}, but nothing proves that it holds dead letters; if it does, list it under `dead_letters`", \
	  "недостающие идентификаторы есть в топике {0}, но не доказано, что он предназначен для отложенных записей; если это так, укажите его в `dead_letters`") \
	X(ARRIVAL_NONE_KEEPS, "no stage of {0} keeps its ids", \
	  "ни один этап нагрузки {0} не хранит идентификаторы") \
	X(DUAL_WRITES_NONE_FAILED, "no failed request could be compared in two places", \
	  "ни один неудавшийся запрос не удалось сравнить в двух местах") \
	X(ARRIVAL_TABLE, "table {0}", \
	  "таблица {0}") \
	X(ARRIVAL_LOG, "the log of {0}", \
	  "лог {0}") \
	X(ARRIVAL_LOGGED, "{0}: {1} of {2} accepted {2:id|ids} found", \
	  "{0}: найдено {1} из {2} принятых") \
	X(ARRIVAL_SET_ASIDE, "{0} set aside in {1}", \
	  "отложено в {1}: {0}") \
	X(ARRIVAL_ON_THEIR_WAY, "{0} {0:id was|ids were} still on the way at the end: in an outbox, or not committed in a topic", \
	  "к концу ещё в пути, то есть в таблице исходящих или не зафиксировано в топике: {0}") \
	X(EXPECT_OUT_OF_ORDER, "{0} requests out of order", \
	  "запросов не по порядку: {0}") \
	X(OUT_OF_ORDER_SEEN, "{0} {0:request is|requests are} out of order", \
	  "запросов не по порядку: {0}") \
	X(EXPECT_IDEMPOTENT, "records that come again change no store", \
	  "повторная доставка не меняет хранилища") \
	X(IDEMPOTENT_SEEN, "the replay changed nothing", \
	  "повторная доставка ничего не изменила") \
	X(IDEMPOTENT_NOT, "not idempotent: {0}", \
	  "повтор меняет данные: {0}") \
	X(ARRIVAL_LETTERS_JUMP, "set aside: {0} of {1} before the first fault, but {2} of {3} in '{4}'", \
	  "отложено: {0} из {1} до первого отказа, но {2} из {3} в фазе «{4}»") \
	X(ARRIVAL_OTHER_KAFKA, "ids are missing in {0}, but may wait in the project's other Kafka, which kchaos does not read", \
	  "не хватает идентификаторов ({0}), но они могут ждать в другой Kafka проекта, которую kchaos не читает") \
	X(EXPECT_DUAL_WRITES, "{0} failed requests written to only some places", \
	  "неудавшихся запросов, записанных не везде: {0}") \
	X(DUAL_WRITES_SEEN, "{0} failed {0:request was|requests were} written to only some places", \
	  "неудавшихся запросов, записанных не везде: {0}") \
	X(ARRIVAL_TOPIC, "topic {0}", "топик {0}") \
	X(ARRIVAL_URL, "the response of {0}", "ответ {0}") \
	X(ARRIVAL_COMMAND, "the command's output", "вывод команды") \
	X(ARRIVAL_COMMAND_IN, "the command's output in {0}", "вывод команды в {0}") \
	X(ARRIVAL_NUMBERED, "{0} (stage {1})", "{0} (этап {1})") \
	X(ARRIVAL_ACCEPTED, "{0}: {1} {1:request|requests} accepted", "{0}: {1:принят|принято|принято} {1} {1:запрос|запроса|запросов}") \
	X(ARRIVAL_LOST, "{0} lost", "потеряно: {0}") \
	X(ARRIVAL_DUPLICATED, "{0} duplicated", "дубликатов: {0}") \
	X(ARRIVAL_UNVERIFIED, "{0} not verified", "не проверено: {0}") \
	X(ARRIVAL_REFUSED, "{0} refused, of which {1} arrived", "отклонено: {0}, из них дошло: {1}") \
	X(ARRIVAL_UNKNOWN, "{0} without a response, of which {1} arrived", "без ответа: {0}, из них дошло: {1}") \
	X(ARRIVAL_NEVER_REACHED, "{0} never reached {1}", "{0} не {0:дошёл|дошли|дошли} до этапа «{1}»") \
	X(ARRIVAL_VANISHED, "{0} reached {1}, but not {2}", "{0} {0:дошёл|дошли|дошли} до этапа «{1}», но не до этапа «{2}»") \
	X(ARRIVAL_DOUBLED, "{0} {0:duplicate|duplicates}, first seen in {1}", "{0} {0:дубликат|дубликата|дубликатов}, начиная с этапа «{1}»") \
	X(ARRIVAL_SENT_AT, "{0}: sent at {1}", "{0}: отправка на отметке {1}") \
	X(ARRIVAL_SENT_BETWEEN, "{0}: sent from {1} to {2}", "{0}: отправка с {1} по {2}") \
	X(ARRIVAL_DURING, "{0}; during {1}", "{0}; сбой в это время: {1}") \
	X(NEAREST_FAULT, "{0}; nearest fault: {1}", "{0}; ближайший сбой: {1}") \
	X(ARRIVAL_NO_FAULT, "{0}, before any fault", "{0}, до всех сбоев") \
	X(ARRIVAL_EXAMPLE, "{0}; the first id is {1}", "{0}; первый идентификатор: {1}") \
	X(ARRIVAL_MORE_LOST, "{0} more lost at other times", "в другое время потеряно ещё: {0}") \
	X(ARRIVAL_MORE_DUPLICATED, "{0} more duplicated at other times", "дубликатов в другое время: {0}") \
	X(ARRIVAL_HINT_LOST, "the run does not show why; see whether the application answers, or commits its offset, before the next stage has confirmed a record", \
	  "прогон не показывает почему; проверьте, не отвечает ли приложение и не фиксирует ли смещение раньше, чем следующий этап подтвердит запись") \
	X(ARRIVAL_NEXT_DUPLICATED, "make the last stage ignore an id that it already has, because retries and redeliveries repeat records; for a topic, make the producer idempotent", \
	  "пропускайте на последнем этапе уже известный идентификатор: при повторной отправке и доставке записи повторяются; если это топик, сделайте продюсер идемпотентным") \
	X(ARRIVAL_STAGE, "{0}: {1} of {2} accepted {2:id|ids} found, {3} {3:duplicate|duplicates}", \
	  "{0}: найдено {1} из {2} принятых, дубликатов: {3}") \
	X(ARRIVAL_ALL_REPEATED, "{0} has each id at least {1} times; if that is correct, give this stage `times: {1}`", \
	  "на этапе «{0}» каждый идентификатор встречается не менее {1} раз; если так и задумано, укажите для этапа `times: {1}`") \
	X(ARRIVAL_NONE_FOUND, "no id of {0} is in {1}, not even from before the first fault: {2}", \
	  "на этапе «{1}» нет ни одного идентификатора нагрузки {0}, даже отправленных до первого сбоя: {2}") \
	X(ARRIVAL_IS_EMPTY, "it is empty", "он пуст") \
	X(ARRIVAL_RECORDS_WITHOUT, "its {0} {0:record has|records have} none as plain text", "в его записях ({0}) их нет в виде текста") \
	X(ARRIVAL_BYTES_WITHOUT, "its {0} {0:byte has|bytes have} none as plain text", "в нём ({0} байт) их нет в виде текста") \
	X(ARRIVAL_UNREAD, "{0} could not be read: {1}", "не удалось прочитать этап «{0}»: {1}") \
	X(ARRIVAL_NOT_LOOKED_UP, "the run ended before the ids of {0} were looked up", "прогон закончился до поиска идентификаторов нагрузки {0}") \
	X(ARRIVAL_STILL_MOVING, "ids of {0} were still arriving when the wait ended after {1}", \
	  "идентификаторы нагрузки {0} ещё поступали, когда ожидание закончилось через {1}") \
	X(ARRIVAL_NONE_ACCEPTED, "no request of {0} was accepted", "ни один запрос нагрузки {0} не принят") \
	X(ARRIVAL_LOST_OF, "{0} of {1} accepted {1:request|requests} of {2} lost", "потеряно принятых запросов нагрузки {2}: {0} из {1}") \
	X(ARRIVAL_DUPLICATED_OF, "{0} {0:duplicate|duplicates} of {1} {1:request|requests} of {2}", \
	  "{0} {0:дубликат|дубликата|дубликатов} на {1} {1:запрос|запроса|запросов} нагрузки {2}") \
	X(ARRIVAL_EMPTIED, "{0} has no id from before the application's restart; if each start empties it, name a place that lasts, or use --skip restart", \
	  "в {0} нет идентификаторов, отправленных до перезапуска приложения; если оно очищается при каждом запуске, укажите постоянное хранилище или --skip restart") \
	X(ARRIVAL_COMPACTED, "ids are missing in {0}, but compaction has removed records there; name a place that keeps them", \
	  "на этапе «{0}» не хватает идентификаторов, но компактификация удалила там часть записей; укажите место, где они сохраняются") \
	X(ARRIVAL_RECREATED, "ids are missing in {0}, which was deleted and created again", \
	  "на этапе «{0}» не хватает идентификаторов, но этот топик был удалён и создан заново") \
	X(ARRIVAL_BUSY, "the last ids are missing in {0}, which still got other data when the wait ended; raise `drain_quiet`", \
	  "на этапе «{0}» нет последних идентификаторов, но к концу ожидания туда ещё поступали другие данные; увеличьте `drain_quiet`") \
	X(ARRIVAL_MAY_BE_HELD, "the last ids have not reached {0}, and may still wait in the application; if it sends them later, raise `drain_quiet`", \
	  "последние идентификаторы не дошли до этапа «{0}» и, возможно, ещё ждут в приложении; если оно отправляет их позже, увеличьте `drain_quiet`") \
	X(ARRIVAL_OLD_BACKLOG, "a reader stopped at the poison record before it had worked off the ids of earlier faults; use --skip poison", \
	  "читатель остановился на неразборчивой записи, не обработав идентификаторы прежних отказов; укажите --skip poison") \
	X(ARRIVAL_BEFORE_START, "{0} sent before the reader had started {0:is|are} missing, and not judged; auto.offset.reset=earliest would read {0:it|them}", \
	  "отправлено до запуска читателя, отсутствует и не оценивается: {0}; с auto.offset.reset=earliest они были бы прочитаны") \
	X(ARRIVAL_BEHIND_POISON, "{0} {0:waits|wait} behind the poison record, and {0:is|are} not judged", \
	  "ждут за неразборчивой записью и не оцениваются: {0}")
/* clang-format on */

#endif

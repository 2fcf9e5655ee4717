/* screen.h - what the last screen and the top of the page say beside the story of a run. */
#ifndef MESSAGES_SCREEN_H
#define MESSAGES_SCREEN_H

/* clang-format off */
#define SCREEN_PHRASES(X) \
	X(UNDER_A_SECOND, "under 1 s", "менее 1 с") \
	X(AMONG_THEM, "among them: {0}", "среди них: {0}") \
	X(STORY_CONTROLLER_BRIEFLY, "{0} became the active controller, but only for {1}", \
	  "{0} стал активным контроллером, но лишь на {1}") \
	X(SCREEN_ONE_NODE, "there is only one node, so its loss is an outage", "узел всего один, поэтому его отказ означает простой") \
	X(SCREEN_NOT_TRIED, "faults not tried: {0}", "не проверены отказы: {0}") \
	/* failed expectations */ \
	X(FAILED_OUTAGE_PART, "{0} unavailable for {1}, {2} of it", "простой {0} длился {1}, из них {2}") \
	X(FAILED_LAG_TIME, "consumer {0} lagged by {1}", "консьюмер {0} отставал на {1}") \
	X(FAILED_LAG_RECORDS, "consumer {0} lagged by {1} {1:record|records}", "консьюмер {0} отставал на {1} {1:запись|записи|записей}") \
	/* load tests */ \
	X(LOAD_TEST_RATE, "{0} records/s ({1} MiB/s)", "{0} записей/с ({1} МиБ/с)") \
	X(LOAD_TEST_LATENCY, "latency: median {0}, 99 % within {1}, at most {2}", \
	  "задержка: медиана {0}, 99 % не дольше {1}, наибольшая {2}") \
	X(LOAD_TEST_QUEUED, "{0}, including the wait in the client's queue", \
	  "{0}, включая ожидание в очереди клиента") \
	X(LOAD_TEST_JOINED, "batches had up to {0} bytes instead of {1}, the size of a request of Kafka's Java client", \
	  "в пакетах было до {0} байт вместо {1}, как в одном запросе Java-клиента Kafka") \
	X(LOAD_TEST_LIMITED, "{0}; kchaos could not send faster, the cluster may take more", \
	  "{0}; быстрее не мог отправлять сам kchaos, кластер может выдержать больше") \
	/* losses that an expectation asks for, or allows */ \
	X(REMARK_LOSS_MEANT, "the loss of {0} {0:record|records} of {1} is what this scenario is meant to show", \
	  "потерю записей {1} ({0}) этот сценарий и должен показать") \
	X(REMARK_LOSS_ALLOWED, "{1} (acks={2}) lost {0} {0:record|records}; the scenario allows up to {3}", \
	  "{1} (acks={2}): потеряно записей: {0}; сценарий допускает до {3}") \
	/* titles of sections */ \
	X(SECTION_THROUGHPUT, "Throughput", "Пропускная способность") \
	X(SECTION_LEADERS, "Controllers and leaders", "Контроллеры и лидеры") \
	X(SECTION_IDS, "Ids of requests", "Идентификаторы запросов") \
	X(SECTION_REPLACED, "Replaced", "Что заменено") \
	X(SECTION_YOURS, "Your programs, groups and topics", "Ваши программы, группы и топики") \
	X(SECTION_EXITS, "Exits", "Завершившиеся процессы") \
	X(SECTION_NEXT_STEPS, "Findings", "Что обнаружено") \
	/* the page */ \
	X(PAGE_HAPPENED, "What happened", "Что произошло") \
	X(PAGE_WHOLE_CLUSTER, "The whole cluster", "Кластер в целом") \
	X(PAGE_THROUGHPUT, "throughput", "пропускная способность") \
	X(PAGE_STATES, "Each workload in each phase", "Каждая нагрузка в каждой фазе") \
	X(PAGE_HOLDING, "{0} {0:expectation holds|expectations hold}", \
	  "{0} {0:ожидание выполнено|ожидания выполнены|ожиданий выполнено}") \
	X(PAGE_MORE_NOT_HOLDING, "{0} more that {0:does|do} not hold", "ещё не выполнено или не доказано: {0}") \
	X(T_SERVED_NARROW, "in time", "вовремя") \
	X(T_PREDICTED, "predicted", "прогноз")
/* clang-format on */

#endif

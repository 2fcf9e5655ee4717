/* timeline.h - names of the timeline's rows, and of the states in them. */
#ifndef MESSAGES_TIMELINE_H
#define MESSAGES_TIMELINE_H

/* clang-format off */
#define TIMELINE_PHRASES(X) \
	X(ROW_SECONDS, "seconds", "секунды") \
	X(ROW_PHASE_START, "phase start", "начало фазы") \
	X(ROW_ACTIONS, "actions", "действия") \
	X(ROW_CONTROLLER, "active controller", "активный контроллер") \
	X(ROW_ISR, "smallest ISR", "наим. ISR") \
	X(ROW_NODES_RUNNING, "nodes running", "узлов работает") \
	X(ROW_MONITORING, "monitoring", "наблюдение") \
	X(ROWS_MERGED, "+N: N more with the same line", "+N: ещё N таких же строк") \
	/* of damaged records */ \
	X(ROW_LOST, "lost", "потеряно") \
	X(ROW_DUAL_WRITES, "dual writes", "двойная запись") \
	X(ROW_SKIPPED, "skipped", "пропущено") \
	X(ROW_DUPLICATED, "duplicated", "дубликаты") \
	X(ROW_REORDERED, "reordered", "не по порядку") \
	X(ROW_ABORTED_VISIBLE, "aborted, visible", "видны после отмены") \
	X(ROW_TORN, "torn transactions", "неполные транзакции") \
	X(ROW_NOT_ONCE, "not exactly once", "не ровно один раз") \
	X(ROW_UNACCOUNTED, "unaccounted", "не учтено") \
	X(ROW_REJECTED, "rejected", "отклонено") \
	X(ROW_VANISHED, "vanished", "исчезло") \
	X(ROW_INCONSISTENT_OFFSETS, "overwritten", "перезаписано") \
	X(ROW_NONMONOTONIC_POLLS, "nonmonotonic polls", "возвраты назад") \
	X(ROW_REDELIVERED, "redelivered", "доставлено снова") \
	X(ROW_IN_KAFKA, "records", "записи") \
	/* of a workload */ \
	X(STATE_IDLE, "idle", "нет нагрузки") \
	X(STATE_NOTHING_TO_READ, "nothing to read", "нечего читать") \
	X(STATE_SERVED, "available", "доступно") \
	X(STATE_UNSCHEDULED, "sent as fast as possible, without a schedule", "с максимальной скоростью, без расписания") \
	X(STATE_LATE, "late", "с опозданием") \
	X(STATE_BROKER_SILENT, "some brokers not responding", "часть брокеров не отвечает") \
	X(STATE_PARTLY, "partly unavailable", "частично недоступно") \
	X(STATE_UNAVAILABLE, "unavailable", "недоступно") \
	X(STATE_NOT_MEASURED, "not measured", "не измеряется") \
	X(STATE_TO_THE_END, "{0} until the end", "{0} до конца") \
	/* of a node */ \
	X(STATE_UP, "up", "работает") \
	X(STATE_UNRESPONSIVE, "not responding", "не отвечает") \
	X(STATE_HIT, "under fault", "под действием отказа") \
	X(STATE_PAUSED, "paused", "приостановлен") \
	X(STATE_STOPPED, "stopped", "остановлен") \
	X(STATE_HOST_SILENT, "unknown: the host does not respond", "неизвестно: хост не отвечает") \
	/* in a legend, for several states that look the same */ \
	X(STATE_WORKING, "working", "работает") \
	X(STATE_OUT_OR_STALLED, "unavailable or stalled", "недоступно или стоит") \
	X(STATE_HIT_OR_EXITED, "under fault or exited", "под действием отказа или завершился") \
	/* of the cluster */ \
	X(STATE_NO_CONTROLLER, "none", "нет") \
	X(STATE_LEADERLESS, "{0} without a leader", "без лидера: {0}") \
	X(STATE_STALE, "last known state, no broker responds", "последние данные, брокеры не отвечают") \
	X(STATE_OUTDATED, "last known state, the responding brokers have an older one", "последние данные, у отвечающих брокеров они старее") \
	X(STATE_FROZEN, "last known state, no controller", "последние данные, контроллера нет") \
	X(STATE_RECORDS_LOST, "records lost", "записи потеряны") \
	X(STATE_RECORDS_SKIPPED, "records skipped", "записи пропущены") \
	X(STATE_AFFECTED, "affected", "есть ущерб") \
	X(STATE_UNTIMED, "{0} (time not recorded)", "{0} (время не записано)") \
	X(STATE_GAP, "gap", "пропуск") \
	X(STATE_NOT_OBSERVED, "not observed", "нет данных")
/* clang-format on */

#endif

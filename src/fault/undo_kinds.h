/* undo_kinds.h - the list of all ways to revert a fault. */
#ifndef FAULT_UNDO_KINDS_H
#define FAULT_UNDO_KINDS_H

/*
 * In the order of reverting: X(id, name in the journal, function (undo.h)). Docker daemons are first, because
 * nothing can be inspected without them.
 */
#define UNDOS(X)                                    \
	X(ENGINE, "engine", undo_engine)            \
	X(UNPAUSE, "unpause", undo_unpause)         \
	X(NET, "net", undo_net)                     \
	X(RECONNECT, "plug", undo_disconnect)       \
	X(CPU, "cpu", undo_cpu)                     \
	X(MEMORY, "memory", undo_memory)            \
	X(DISK_FILLER, "ballast", undo_disk_filler) \
	X(READONLY, "readonly", undo_readonly)      \
	X(SLOW_DISK, "slow-disk", undo_slow_disk)   \
	X(LOG_DIR, "log-dir", undo_log_dir)         \
	X(START, "start", undo_start)               \
	X(CONFIGS, "configs", undo_configs)         \
	X(CONFIG, "config", undo_config)            \
	X(DATABASE, "database", undo_database)      \
	X(REPLICAS, "replicas", undo_replicas)      \
	X(COMMAND, "command", undo_command)         \
	X(ADOPTED, "found", undo_adopted)           \
	X(GROUP, "group", undo_group)               \
	X(TOPIC, "topic", undo_topic)               \
	X(JOIN_NETWORK, "join-network", undo_join_network)

#endif

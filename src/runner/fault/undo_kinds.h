/* undo_kinds.h - the list of all ways to revert a fault. */
#ifndef FAULT_UNDO_KINDS_H
#define FAULT_UNDO_KINDS_H

/*
 * In the order of reverting: X(id, name in the journal, function (undo.h), repair). Docker daemons are first, because
 * nothing can be inspected without them. `repair`: the fault is stored with the data of a node or service, and this
 * function (stored.h) says how to revert it by hand; NULL: it ends with the containers. Another product replaces
 * its rows in undo_rows (undo.h) before main().
 */
#define UNDOS(X)                                                     \
	X(ENGINE, "engine", undo_engine, NULL)                       \
	X(UNPAUSE, "unpause", undo_unpause, NULL)                    \
	X(NET, "net", undo_net, NULL)                                \
	X(RECONNECT, "plug", undo_disconnect, NULL)                  \
	X(CPU, "cpu", undo_cpu, NULL)                                \
	X(MEMORY, "memory", undo_memory, NULL)                       \
	X(DISK_FILLER, "ballast", undo_disk_filler, NULL)            \
	X(READONLY, "readonly", undo_readonly, NULL)                 \
	X(SLOW_DISK, "slow-disk", undo_slow_disk, NULL)              \
	X(LOG_DIR, "log-dir", undo_log_dir, log_dir_repair)          \
	X(SECOND_INSTANCE, "second-instance", undo_of_product, NULL) \
	X(START, "start", undo_start, NULL)                          \
	X(CONFIGS, "configs", undo_configs, NULL)                    \
	X(CONFIG, "config", undo_config, config_repair)              \
	X(QUOTA, "quota", undo_quota, config_repair)                 \
	X(DATABASE, "database", undo_of_product, NULL)               \
	X(REPLICAS, "replicas", undo_replicas, replicas_repair)      \
	X(COMMAND, "command", undo_command, command_repair)          \
	X(ADOPTED, "found", undo_adopted, NULL)                      \
	X(GROUP, "group", undo_group, NULL)                          \
	X(TOPIC, "topic", undo_topic, NULL)                          \
	X(JOIN_NETWORK, "join-network", undo_join_network, NULL)

#endif

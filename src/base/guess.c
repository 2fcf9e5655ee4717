#include "base/guess.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/word_list.h"

#include <ctype.h>

/* A row counts only where its name is allowed, so one word can have several meanings. */
static const struct {
	const char *name, *words;
} synonyms[] = {
	/* actions, also those of Toxiproxy, Pumba and Chaos Mesh */
	{"delay",
	 "latency lag slow slow-network network-delay network-latency add-latency jitter netem"},
	{"fill-disk", "disk-full disk-fill full-disk out-of-disk"},
	{"pause", "freeze suspend hang sigstop gc-pause"},
	{"unpause", "unfreeze resume thaw continue sigcont"},
	{"wait", "sleep wait-for await until"},
	{"command", "run exec shell sh bash script cmd"},
	{"kill",
	 "crash fail terminate sigkill rm remove kill-node kill-broker pod-kill pod-delete container-kill"},
	{"stop", "shutdown shut-down down sigterm stop-node stop-broker pod-failure"},
	{"start", "up revive start-node start-broker"},
	{"restart", "reboot bounce"},
	{"rolling-restart", "roll rollout upgrade rolling-upgrade"},
	{"heal", "recover restore revert undo reset"},
	{"partition",
	 "isolate split split-brain netsplit network-partition blackhole block iptables timeout"},
	{"disconnect", "unplug offline"},
	{"connect", "reconnect"},
	{"loss", "drop packet-loss network-loss loss-state loss-gemodel"},
	{"lose-responses", "reset-peer limit-data slow-close"},
	{"rate", "bandwidth throttle slicer throughput rps"},
	{"reorder-packets", "reorder"},
	{"duplicate-packets", "duplicate"},
	{"cpu", "stress cpu-stress stress-cpu cpu-hog cpu-burn"},
	{"memory", "oom memory-stress stress-memory memory-hog"},
	{"slow-disk", "io-delay io-latency disk-latency disk-slow io-stress"},
	{"fail-log-dir", "io-fault disk-failure fail-disk"},
	{"wipe-disk", "wipe format delete-data"},
	{"burst", "spike load"},
	{"move", "reassign reassign-partitions"},
	{"configure", "config set alter"},
	{"kill-client", "kill-consumer kill-producer"},
	{"stop-client", "stop-consumer stop-producer"},
	{"note", "log echo print comment"},
	/* expectations */
	{"available", "availability uptime success success-rate sla"},
	{"outage", "downtime unavailable unavailability recovery-time failover-time rto"},
	{"quorum", "leader-elected controller-elected controller election"},
	{"leaders", "leader new-leader"},
	{"lost", "loss data-loss no-loss no-data-loss missing rpo"},
	{"duplicated", "duplicates no-duplicates"},
	{"reordered", "order ordered ordering in-order out-of-order"},
	{"rejected", "errors failed failures"},
	{"latency", "p50 p95 p99 response-time"},
	{"lag", "consumer-lag"},
	{"isr", "in-sync under-replicated"},
	{"resumes", "recovery recover resume failover"},
	{"recovered", "healthy"},
	/* keys */
	{"replication", "replicas replication-factor rf"},
	{"records", "messages count num-records"},
	{"value", "size record-size message-size payload"},
	{"program", "run command cmd exec script"},
	{"produce", "producer write send"},
	{"consume", "consumer read subscribe"},
	{"for", "duration"},
	{"do", "actions faults"},
	{"phases", "steps stages"},
	{"expect", "assert checks expectations"},
	{"at_most", "max"},
	{"at_least", "min"},
	{"node", "target broker nodes"},
	{"group", "group-id group.id"},
};

static bool guess_rows_have(const char *name, const char *rows, size_t n, size_t stride)
{
	for (size_t i = 0; i < n; i++) {
		const char *row;

		memcpy(&row, rows + i * stride, sizeof(row));
		if (row && strcmp(row, name) == 0)
			return true;
	}
	return false;
}

static const char *guess_synonym(const char *word, const void *rows, size_t n,
				 size_t stride)
{
	for (size_t i = 0; i < ARRAY_LEN(synonyms); i++)
		if (word_list_has(synonyms[i].words, word) &&
		    guess_rows_have(synonyms[i].name, rows, n, stride))
			return synonyms[i].name;
	return NULL;
}

static char guess_letter(char c)
{
	return (char)(c == '_' || c == ' ' ? '-' : tolower((unsigned char)c));
}

const char *guess_name(const char *text, const void *rows, size_t n, size_t stride)
{
	char *word = xstrdup(text);
	const char *meant = NULL;

	for (char *c = word; *c; c++)
		*c = guess_letter(*c);
	if (!guess_rows_have(word, rows, n, stride))
		meant = guess_synonym(word, rows, n, stride);
	free(word);
	return meant ? meant : str_nearest(text, rows, n, stride);
}

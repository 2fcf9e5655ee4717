/*
 * errors.c - for each error of Kafka or librdkafka: what it affects, and what ends it.
 *
 * The texts are by class of error; errors that are frequent in outages have their own. Sources:
 * docs/explanation/measuring.md; Kafka's protocol guide for the codes.
 */
#include "cli/help/term.h"
#include "model/kafka/kafka_error.h"

static const struct {
	const char *hits, *heals;
} classes[ERROR_CLASS_COUNT] = {
	[ERROR_CLASS_AVAILABLE] = {"nothing; the request succeeded", "not necessary"},
	[ERROR_CLASS_UNAVAILABLE] =
		{"the requested operation, on the broker that received the request",
		 "the recovery of the missing broker, controller or coordinator"},
	[ERROR_CLASS_STALL] =
		{"the requested operation; the request may have been executed nevertheless",
		 "a response in time: a working leader, a lower load or a faster machine"},
	[ERROR_CLASS_MOVING] =
		{"one request, because the metadata of the client is out of date",
		 "the client, which refreshes its metadata and retries automatically"},
	[ERROR_CLASS_CLIENT] = {"only this client",
				"a correction of its configuration or its use"},
	[ERROR_CLASS_GROUP] = {"consuming, until the rebalance is complete",
			       "the end of the rebalance"},
	[ERROR_CLASS_OTHER] = {"nothing that concerns availability",
			       "depends on the request"},
};

static const struct advice {
	const char *name;
	const char *hits, *heals;
} advices[] = {
	{"NOT_ENOUGH_REPLICAS",
	 "producing with acks=all to partitions with fewer in-sync replicas than min.insync.replicas; acks=1 and consuming still work",
	 "a replica that restarts and catches up, so that the ISR has min.insync.replicas members again"},
	{"NOT_ENOUGH_REPLICAS_AFTER_APPEND",
	 "producing with acks=all; the record is in the leader's log and may stay there, so that a retry can cause a duplicate",
	 "the same as NOT_ENOUGH_REPLICAS; retries of an idempotent producer cause no duplicates"},
	{"NOT_LEADER_OR_FOLLOWER",
	 "producing to and consuming from one partition, until the client knows the new leader",
	 "the next metadata refresh of the client; if there is no leader yet, an active controller and an in-sync replica"},
	{"LEADER_NOT_AVAILABLE", "producing to and consuming from the partition",
	 "a leader election, which requires an active controller and a running replica of the ISR (or ELR)"},
	{"COORDINATOR_NOT_AVAILABLE",
	 "joining a consumer group, committing offsets, and consumers that lost their coordinator",
	 "a leader for the group's partition of __consumer_offsets"},
	{"NOT_COORDINATOR",
	 "one request of a consumer group, because the coordinator has moved",
	 "the client, which looks up the new coordinator automatically"},
	{"REQUEST_TIMED_OUT",
	 "producing with acks=all, while a replica in the ISR does not fetch; the record may be written",
	 "the removal of this replica from the ISR (broker.session.timeout.ms, replica.lag.time.max.ms)"},
	{"NOT_CONTROLLER",
	 "administrative requests, because the node is not the active controller any more",
	 "the broker, which finds the new controller and forwards requests to it"},
	{"BROKER_NOT_AVAILABLE", "the requested operation",
	 "the registration and unfencing of the broker"},
	{"KAFKA_STORAGE_ERROR", "all partitions in this log directory of the broker",
	 "a repair of the disk and a restart of the broker; other replicas take over in the meantime"},
	{"_MSG_TIMED_OUT",
	 "producing: no acknowledgement within message.timeout.ms; the record may be written",
	 "a leader that responds; the verification at the end of the run shows which of these records exist"},
	{"_TRANSPORT",
	 "all pending requests of the connection; they may have been executed",
	 "the client, which reconnects with increasing pauses between its attempts"},
	{"_ALL_BROKERS_DOWN", "all requests of this client",
	 "a response of any bootstrap server; it provides the addresses of the other brokers"},
	{"_TIMED_OUT", "one request",
	 "a response in time; the client retries where this is allowed"},
	{"_PURGE_QUEUE", "records that were still in the client's queue",
	 "nothing; they were never sent"},
};

static const struct advice *advice_for(int code)
{
	const char *name = kafka_error_name(code);

	for (size_t i = 0; i < ARRAY_LEN(advices); i++)
		if (strcmp(advices[i].name, name) == 0)
			return &advices[i];
	return NULL;
}

const char *error_hits(int code)
{
	const struct advice *a = advice_for(code);

	return a ? a->hits : classes[kafka_error_find(code)->class].hits;
}

const char *error_heals(int code)
{
	const struct advice *a = advice_for(code);

	return a ? a->heals : classes[kafka_error_find(code)->class].heals;
}

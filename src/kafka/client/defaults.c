/*
 * defaults.c - the settings that kchaos gives its librdkafka clients, such as linger.ms, and
 * librdkafka's known defects by version.
 */
#include "kafka/client/client.h"

#include <ctype.h>

enum {
	PRODUCER = CLIENT_PRODUCER,
	CONSUMERS = CLIENT_CONSUMER | CLIENT_GROUP,
	ALL = PRODUCER | CONSUMERS | CLIENT_READER,
};

/*
 * Only what measuring needs. Time-outs, back-offs and retries of the workloads stay as
 * librdkafka has them: they are part of what is measured, and a user who sets them says so in
 * the scenario (facts about each: docs/explanation/measuring.md).
 */
static const struct client_default defaults[] = {
	{"client.id", "kchaos", ALL, "the name in the brokers' logs, metrics and quotas"},
	{"socket.nagle.disable", "true", ALL,
	 "Nagle's algorithm holds small requests back by up to 40 ms; off by default since librdkafka "
	 "2.10"},
	{"allow.auto.create.topics", "false", ALL,
	 "a topic that is gone must be an error, not a new and empty topic"},
	{"queue.buffering.max.messages", "1000000", PRODUCER,
	 "an outage queues up all demand; a full queue would be our limit, not the cluster's"},
	{"linger.ms", "40", PRODUCER,
	 "with librdkafka's 5 ms nearly every record is a request of its own, which saturates brokers on a "
	 "small machine; records wait up to 40 ms for others of their partition, and latency includes it"},
	{"auto.offset.reset", "earliest", CONSUMERS,
	 "topics are fresh: the first start of a consumer must not skip the first records"},
	{"auto.offset.reset", "error", CLIENT_READER,
	 "a log that does not begin where it should is a finding, not a reason to start elsewhere"},
	{"enable.partition.eof", "true", CLIENT_READER,
	 "the reader must know when it is done"},
	{"fetch.wait.max.ms", "50", CLIENT_READER,
	 "the end of a partition is reported only after a fetch that finds nothing"},
	{"check.crcs", "true", CLIENT_READER, "a damaged record must not count as found"},
	/* A queue of only four answers' length stands still most of the time: a third of the speed. */
	{"queued.max.messages.kbytes", "16384", CLIENT_READER,
	 "reading back needs little memory, whatever there is to read"},
	/* Otherwise a partition with a full queue is not fetched for a second, long after the queue is empty. */
	{"fetch.queue.backoff.ms", "2", CLIENT_READER,
	 "the queue is empty again after a few milliseconds; known since librdkafka 2.2"},
	{"fetch.max.bytes", "16777216", CLIENT_READER, "the same, for each answer"},
	{"fetch.message.max.bytes", "1048576", CLIENT_READER,
	 "the same, for each partition"},
};

const struct client_default *client_defaults(size_t *out_len)
{
	*out_len = ARRAY_LEN(defaults);
	return defaults;
}

/*
 * From librdkafka's CHANGELOG, unless a row says otherwise; only what shows in availability numbers.
 * Oldest fix first.
 */
static const struct client_artefact artefacts[] = {
	/* #4438 */
	{NULL, "2.3.0", CLIENT_IDEMPOTENT,
	 "after a disconnect or time-out an idempotent producer can fail for good; it is replaced, and "
	 "the outcome of its records in flight is unknown"},
	/* #4736 */
	{"2.2.0", "2.5.0", CLIENT_IDEMPOTENT,
	 "an idempotent producer can fail to send a large batch again (\"Unable to reconstruct "
	 "MessageSet\")"},
	/* KIP-951 */
	{NULL, "2.5.0", PRODUCER | CONSUMERS,
	 "a client that finds a leader moved needs a metadata request to find the new one"},
	/* The other three of 2.10.0: #4970 */
	{NULL, "2.10.0", CLIENT_GROUP,
	 "a metadata request to an unreachable broker holds up finding a new group coordinator"},
	{NULL, "2.10.0", CONSUMERS, "a consumer waits 0.5 s after a change of leader"},
	{"2.1.0", "2.10.0", CONSUMERS,
	 "a consumer waits 1 s after a change of leader to check its offset"},
	{NULL, "2.10.0", PRODUCER | CONSUMERS,
	 "a passing metadata error makes a client forget its topics"},
	/* #5088 */
	{"2.10.0", "2.10.1", PRODUCER | CONSUMERS,
	 "a client that has lost all brokers may go on with the bootstrap brokers only"},
	/* #5142 */
	{NULL, "2.11.1", PRODUCER | CONSUMERS,
	 "planned disconnects can be reported as \"all brokers down\""},
	/* #5600 */
	{"2.11.0", "2.16.0", PRODUCER | CONSUMERS,
	 "a client with outdated metadata may go on asking the brokers that it has it from"},
	/* Seen with 2.0.2 in a majority outage. */
	{NULL, NULL, CLIENT_IDEMPOTENT,
	 "when records of an idempotent producer time out (message.timeout.ms), it sends again what was "
	 "in flight: duplicates without any defect of the cluster"},
	/* #3692, #2565; seen with 2.0.2 and 2.15.0. */
	{NULL, NULL, CLIENT_IDEMPOTENT,
	 "an idempotent producer that waits for the answers to five requests uses up to a core of CPU"},
};

/* One number of a version; false at its end. */
static bool client_version_next_number(const char **at, unsigned *out)
{
	if (!isdigit((unsigned char)**at))
		return false;
	for (*out = 0; isdigit((unsigned char)**at); (*at)++)
		*out = *out * 10 + (unsigned)(**at - '0');
	if (**at == '.')
		(*at)++;
	return true;
}

/* Compares number by number; missing ones are 0, so text without any is the oldest. */
static bool is_older(const char *a, const char *b)
{
	for (int i = 0; i < 4; i++) {
		unsigned x = 0, y = 0;

		(void)client_version_next_number(&a, &x);
		(void)client_version_next_number(&b, &y);
		if (x != y)
			return x < y;
	}
	return false;
}

static bool has_artefact(const char *version, const struct client_artefact *a)
{
	return !(a->since && is_older(version, a->since)) &&
	       (!a->fixed_in || is_older(version, a->fixed_in));
}

size_t client_artefacts(const char *version, unsigned kinds,
			const struct client_artefact **out, size_t cap)
{
	size_t n = 0;

	for (size_t i = 0; i < ARRAY_LEN(artefacts); i++) {
		if (!(artefacts[i].kinds & kinds) ||
		    !has_artefact(version, &artefacts[i]))
			continue;
		if (n < cap)
			out[n] = &artefacts[i];
		n++;
	}
	return n;
}

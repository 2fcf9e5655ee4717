/* client_errors.c - what the clients for Java and Python call their errors. */
#include "base/mem.h"
#include "base/str.h"
#include "cli/help/term.h"
#include "model/kafka/kafka_error.h"

/* clang-format off */
const struct glossary_row client_exceptions[] = {
	{"KafkaTimeoutError", NULL,
	 "kafka-python: a record was not acknowledged, metadata did not arrive, or flush() or "
	 "get() did not end in time. Usual causes: the partition has no leader, a dead broker is "
	 "still in the ISR, or no broker is reachable. The record may have been written "
	 "nevertheless"},
	{"TimeoutException", NULL,
	 "Java: a record was not acknowledged within delivery.timeout.ms, metadata did not "
	 "arrive within max.block.ms, or the broker answered REQUEST_TIMED_OUT. Usual causes: "
	 "the partition has no leader, too few replicas are in sync, or no broker is reachable. "
	 "The record may have been written nevertheless"},
	{"NoBrokersAvailable", "KafkaUnavailableError|MetadataEmptyBrokerList",
	 "kafka-python: no bootstrap server responded, or none knew a broker. Name several "
	 "brokers as bootstrap servers, and check their advertised listeners"},
	{"KafkaConnectionError", "DisconnectException",
	 "the connection to a broker was refused or lost; the client connects again. Requests "
	 "that were on their way may have been executed"},
	{"NodeNotReadyError", "TooManyInFlightRequests",
	 "kafka-python: the connection to this broker is not established yet, or has too many "
	 "requests without a response; the client tries again"},
	{"StaleMetadata", "InvalidMetadataError|UnknownBrokerIdError",
	 "kafka-python: the client's knowledge of brokers and leaders is out of date; it asks "
	 "for new metadata and tries again"},
	{"CommitFailedError", "CommitFailedException",
	 "a consumer could not commit, because its group has rebalanced and another member has "
	 "its partitions. The records since the last commit are delivered again. See "
	 "max.poll.interval.ms and session.timeout.ms"},
	{"RetriableCommitFailedException", NULL,
	 "Java: a commit failed for a passing reason, such as a coordinator that moved; a later "
	 "one may succeed"},
	{"NoOffsetForPartitionError", "NoOffsetForPartitionException|InvalidOffsetException",
	 "the consumer has no valid offset for a partition, and auto.offset.reset does not say "
	 "where to begin"},
	{"LogTruncationError", "LogTruncationException",
	 "records that the consumer has read are no longer in the log, as after an unclean "
	 "election"},
	{"BufferError", "AsyncProducerQueueFull",
	 "Python: the producer's own queue is full, because the cluster acknowledges more slowly "
	 "than the program writes; the record was not sent"},
	{"TransactionAbortedError", "TransactionAbortedException",
	 "the record was not sent, because its transaction was aborted"},
	{"AuthenticationException",
	 "SslAuthenticationException|AuthenticationFailedError|"
	 "AuthenticationMethodNotSupported",
	 "authentication or the TLS handshake failed; check the mechanism, the credentials and the "
	 "certificates"},
	{"AuthorizationException", "AuthorizationError",
	 "the user has no permission for this request"},
	{"SerializationException", "RecordDeserializationException",
	 "Java: a key or value could not be turned into bytes, or back; this does not depend on "
	 "the cluster"},
	{"WakeupException", "InterruptException|Cancelled",
	 "the program itself ended a call of the client, usually to shut down"},
	{"KafkaConfigurationError",
	 "ConfigException|IllegalArgumentError|IllegalStateError|UnsupportedCodecError",
	 "the program uses the client wrongly: a setting, an argument, the order of calls, or a "
	 "compression whose library is missing"},
	{"KafkaProtocolError",
	 "ProtocolError|CorrelationIdError|InvalidReceiveError|UnrecognizedBrokerVersion",
	 "kafka-python: the response was not understood; often the port is not a Kafka listener, "
	 "or expects TLS"},
	{"QuotaViolationError", NULL,
	 "kafka-python: a metric of the client exceeded the limit that was set for it"},
	{"KafkaException",
	 "KafkaError|BrokerResponseError|RetriableException|RetriableError|FailedPayloadsError",
	 "a general class of errors; the error's own name or code is in its message or its "
	 "cause. Explain that one, for example _MSG_TIMED_OUT"},
	{0},
};
/* clang-format on */

/* Names that do not follow from Kafka's, besides those of kafka_error_of_exception(). */
static const struct {
	int code;
	const char *names;
} other_names[] = {
	{-1, "UnknownError|UnknownServerException|UNKNOWN"},
	{0, "NoError"},
	{2, "CorruptRecordError|InvalidMessageError|INVALID_MSG"},
	{3, "UNKNOWN_TOPIC_OR_PART"},
	{4, "InvalidFetchRequestError|INVALID_MSG_SIZE"},
	{6, "NotLeaderForPartition"},
	{10, "MessageSizeTooLargeError|MSG_SIZE_TOO_LARGE"},
	{11, "ControllerMovedException|STALE_CTRL_EPOCH"},
	{13, "StaleLeaderEpochCodeError"},
	{14, "GroupLoadInProgress"},
	{15, "GroupCoordinatorNotAvailable"},
	{16, "NotCoordinatorForGroup"},
	{17, "InvalidTopicError|TOPIC_EXCEPTION"},
	{30, "GroupAuthorizationException"},
	{35, "IncompatibleBrokerVersion"},
	{36, "TopicExistsException"},
	{39, "InvalidReplicationAssignmentError"},
	{40, "InvalidConfiguration"},
	{50, "InvalidTxnTimeoutException"},
	{61, "DelegationTokenDisabledException"},
	{64, "UnsupportedByAuthenticationException"},
	{65, "DelegationTokenAuthorizationException"},
	{68, "GroupNotEmptyException"},
	{97, "PrincipalDeserializationException"},
	{106, "FetchSessionTopicIdException"},
};

const char *client_error_bare_name(const char *name)
{
	static const char prefix[] = "RD_KAFKA_RESP_ERR_";
	const char *dot = strrchr(name, '.');

	name = dot ? dot + 1 : name;
	return str_starts(name, prefix) ? name + strlen(prefix) : name;
}

static const struct kafka_error *client_error_find_exactly(const char *name)
{
	int code = kafka_error_of_exception(name);
	size_t n;
	const struct kafka_error *all = kafka_errors(&n);

	if (code != -1)
		return kafka_error_find(code);
	for (size_t i = 0; i < ARRAY_LEN(other_names); i++)
		if (term_names_have(other_names[i].names, name))
			return kafka_error_find(other_names[i].code);
	for (size_t i = 0; i < n; i++)
		if (term_names_have(all[i].name, name))
			return &all[i];
	return NULL;
}

const struct kafka_error *client_error_find(const char *name)
{
	static const char *const endings[] = {"", "Exception", "Error"};
	const struct kafka_error *found = NULL;

	for (size_t i = 0; i < ARRAY_LEN(endings) && !found; i++) {
		char *stem;

		if (!str_ends(name, endings[i]))
			continue;
		stem = xstrndup(name, strlen(name) - strlen(endings[i]));
		found = client_error_find_exactly(stem);
		free(stem);
	}
	return found;
}

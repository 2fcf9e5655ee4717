#include "runner/advice/libraries.h"
#include "base/str.h"
#include "model/run/client_habits.h"

static const struct library_words library_words[CLIENT_FAMILIES] = {
	[FAMILY_UNKNOWN] = {.acks = "acks=all",
			    .idempotence = "enable.idempotence=true",
			    .commit = "enable.auto.commit=false",
			    .bootstrap = "bootstrap.servers"},
	[FAMILY_JAVA] = {.acks = "acks=all",
			 .idempotence = "enable.idempotence=true, acks=all",
			 .result = "send(record).get()",
			 .commit = "enable.auto.commit=false, commitSync()",
			 .errors = "catch (ExecutionException | KafkaException e)",
			 .bootstrap = "bootstrap.servers"},
	[FAMILY_KAFKA_PYTHON] =
		{.acks = "acks='all'",
		 .idempotence = "enable_idempotence=True, acks='all' (kafka-python 2.2+)",
		 .result = "producer.send(...).get()",
		 .commit = "enable_auto_commit=False, consumer.commit()",
		 .errors =
			 "except kafka.errors.KafkaError: producer = KafkaProducer(...)",
		 .bootstrap = "bootstrap_servers"},
	[FAMILY_AIOKAFKA] =
		{.acks = "acks='all'",
		 .idempotence = "enable_idempotence=True",
		 .result = "await producer.send_and_wait(...)",
		 .commit = "enable_auto_commit=False, await consumer.commit()",
		 .errors =
			 "except aiokafka.errors.KafkaError: producer = AIOKafkaProducer(...)",
		 .bootstrap = "bootstrap_servers"},
	[FAMILY_KAFKAJS] =
		{.acks = "producer.send({acks: -1})",
		 .idempotence = "kafka.producer({idempotent: true})",
		 .result = "await producer.send(...)",
		 .commit = "eachMessage: async () => { await work() }",
		 .errors = "try { await producer.send(...) } catch",
		 .consumer_errors =
			 "\nconsumer.on(consumer.events.CRASH, e => e.payload.restart || consumer.run({eachMessage}))",
		 .bootstrap = "new Kafka({brokers})"},
	[FAMILY_SARAMA] =
		{.acks = "Producer.RequiredAcks = sarama.WaitForAll",
		 .idempotence =
			 "Producer.Idempotent = true, Producer.RequiredAcks = sarama.WaitForAll, Net.MaxOpenRequests = 1",
		 .result = "Producer.Return.Successes = true, SyncProducer.SendMessage()",
		 .commit = "session.MarkMessage()",
		 .bootstrap = "sarama.NewClient(addrs, ...)"},
	[FAMILY_FRANZ_GO] = {.acks = "kgo.RequiredAcks(kgo.AllISRAcks())",
			     .result = "client.ProduceSync(...).FirstErr()",
			     .commit =
				     "kgo.DisableAutoCommit(), client.CommitRecords(...)",
			     .bootstrap = "kgo.SeedBrokers(...)"},
	[FAMILY_KAFKA_GO] = {.acks = "Writer.RequiredAcks = kafka.RequireAll",
			     .result = "Writer.Async = false, err := WriteMessages(...)",
			     .commit = "FetchMessage(), CommitMessages()",
			     .bootstrap = "kafka.TCP(...), ReaderConfig.Brokers"},
};

/* The clients on librdkafka share its properties, which are Kafka's, but not their functions. */
static const struct library_words confluent_python_words = {
	.acks = "acks=all",
	.idempotence = "enable.idempotence=true",
	.result = "on_delivery, flush()",
	.commit = "enable.auto.commit=false, commit(message)",
	.bootstrap = "bootstrap.servers"};

/* Kafka Streams sends and commits by itself, and passes Kafka's properties on to its clients. */
static const struct library_words streams_words = {
	.acks = "acks=all",
	.idempotence = "enable.idempotence=true",
	.bootstrap = "bootstrap.servers",
	.poison =
		"deserialization.exception.handler=org.apache.kafka.streams.errors.LogAndContinueExceptionHandler "
		"(Kafka Streams 3: default.deserialization.exception.handler)",
	.exactly_once = "processing.guarantee=exactly_once_v2"};

/* Settings of a connector. Connect turns idempotence off by default. */
static const struct library_words connect_words = {
	.acks = "producer.override.acks=all",
	.idempotence = "producer.override.enable.idempotence=true",
	.commit = "SinkTask.preCommit()",
	.bootstrap = "bootstrap.servers",
	.skipped = "errors.tolerance=none, or errors.deadletterqueue.topic.name",
	.poison = "errors.tolerance=all, errors.deadletterqueue.topic.name"};

#define NESTJS_OPTIONS                                            \
	.acks = "options: {send: {acks: -1}}",                    \
	.idempotence = "options: {producer: {idempotent: true}}", \
	.bootstrap = "options: {client: {brokers}}"

/* It runs the handlers, and sends their replies by itself. */
static const struct library_words nestjs_server_words = {
	NESTJS_OPTIONS, .commit = "async handle() { await work() }",
	.skipped = "throw new KafkaRetriableException(...)"};

/* Those of Quarkus and NestJS are from their manuals. */
static const struct library_words framework_words[] = {
	[FRAMEWORK_SPRING] =
		{.acks = "spring.kafka.producer.acks=all",
		 .idempotence =
			 "spring.kafka.producer.properties.enable.idempotence=true, spring.kafka.producer.acks=all",
		 .result = "send(record).get()",
		 .commit =
			 "spring.kafka.consumer.enable-auto-commit=false, spring.kafka.listener.ack-mode=manual, acknowledge()",
		 .errors = "catch (ExecutionException | KafkaException e)",
		 .bootstrap = "spring.kafka.bootstrap-servers",
		 .skipped =
			 "@Bean DefaultErrorHandler(new FixedBackOff(1000, UNLIMITED_ATTEMPTS))",
		 .poison =
			 "ErrorHandlingDeserializer, spring.kafka.consumer.properties.spring.deserializer.value.delegate.class (key.delegate.class)"},
	[FRAMEWORK_QUARKUS] =
		{.acks = "mp.messaging.outgoing.CHANNEL.acks=all",
		 .idempotence =
			 "mp.messaging.outgoing.CHANNEL.enable.idempotence=true, mp.messaging.outgoing.CHANNEL.acks=all",
		 .result = "MutinyEmitter.sendAndAwait(...)",
		 .commit =
			 "mp.messaging.incoming.CHANNEL.commit-strategy=throttled, @Acknowledgment(POST_PROCESSING)",
		 .consumer_errors =
			 "mp.messaging.incoming.CHANNEL.failure-strategy=dead-letter-queue",
		 .bootstrap = "kafka.bootstrap.servers",
		 .skipped =
			 "mp.messaging.incoming.CHANNEL.failure-strategy=dead-letter-queue",
		 .poison =
			 "mp.messaging.incoming.CHANNEL.fail-on-deserialization-failure=false"},
	[FRAMEWORK_NESTJS] = {NESTJS_OPTIONS, .result = "await lastValueFrom(...)",
			      .errors = "try { await lastValueFrom(...) } catch"},
};

/* NestJS gives these endings to the ids of its clients. Any other one may be the application's own KafkaJS. */
static bool client_id_ends(const struct captured_client *c, const char *end)
{
	return c && c->client_id && str_ends(c->client_id, end);
}

const struct library_words *library_words_of(const struct application_client *client)
{
	const struct captured_client *c = client->seen;
	enum framework framework = client->framework;

	if (c && client_id_task(c->client_id))
		return &connect_words;
	if (c && client_id_is_streams(c->client_id))
		return &streams_words;
	if (framework == FRAMEWORK_NESTJS && client_id_ends(c, "-server"))
		return &nestjs_server_words;
	if (framework == FRAMEWORK_NESTJS && !client_id_ends(c, "-client"))
		return &library_words[FAMILY_KAFKAJS];
	if (framework != FRAMEWORK_UNKNOWN)
		return &framework_words[framework];
	if (!c || c->family != FAMILY_LIBRDKAFKA)
		return &library_words[c ? c->family : FAMILY_UNKNOWN];
	return c->library && strstr(c->library, "python")
		       ? &confluent_python_words
		       : &library_words[FAMILY_UNKNOWN];
}

#include "advice/libraries.h"
#include "base/str.h"
#include "model/run/client_habits.h"

/* Code and settings, which are the same in each language. Each has cured a program, in cures.sh or frameworks.sh of
 * tests/live/application. NULL: the general sentence is used. */
struct library_words {
	const char *acks, *idempotence;
	/* how the result of a send is learnt */
	const char *result;
	const char *commit;
	/* how errors reach the application, and those that end a consumer */
	const char *errors, *consumer_errors;
	const char *bootstrap;
	/* how failed work is tried again, and how a record that cannot be parsed is passed over */
	const char *skipped, *poison;
	const char *exactly_once;
};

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

static const struct library_words *library_words_of(const struct captured_client *c,
						    enum framework framework)
{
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

/* KafkaJS sends a record without a key again to another partition, with the old sequence number. And it gives the
 * number of a failed request to the next one, whose record a broker then drops as a repetition. */
static struct message kafkajs_needs_keys(void)
{
	return message_pair(
		"give each record a key, and repeat a failed send() before the next one begins",
		"дайте каждой записи ключ и повторяйте неудавшийся send() до начала следующего");
}

/* One refused record ends an idempotent producer: kafka-python calls it fatal, and aiokafka leaves a gap in its
 * sequence numbers. */
static struct message python_needs_new_producer(void)
{
	return message_pair("create a new producer after a failed send",
			    "после неудачной отправки создавайте новый продюсер");
}

static bool python_producer_was_refused(const struct captured_client *c)
{
	return c && c->is_idempotent &&
	       (c->family == FAMILY_AIOKAFKA || c->family == FAMILY_KAFKA_PYTHON) &&
	       client_was_refused(c);
}

static struct message library_idempotence(enum client_family family, const char *words)
{
	struct message m;

	if (family == FAMILY_KAFKA_GO)
		return MESSAGE(APP_CHANGE_NO_IDEMPOTENCE, "kafka-go",
			       MESSAGE_PLAIN(APP_CHANGE_KEYS));
	if (family == FAMILY_FRANZ_GO)
		return MESSAGE(APP_CHANGE_REMOVE, "kgo.DisableIdempotentWrite()");
	m = MESSAGE(APP_CHANGE_SET, words);
	if (family == FAMILY_UNKNOWN)
		return MESSAGE(APP_CHANGE_IF_SUPPORTED, m,
			       MESSAGE_PLAIN(APP_CHANGE_KEYS));
	if (family == FAMILY_KAFKAJS)
		message_append(&m, "; ", kafkajs_needs_keys());
	if (family == FAMILY_AIOKAFKA || family == FAMILY_KAFKA_PYTHON)
		message_append(&m, "; ", python_needs_new_producer());
	return m;
}

static struct message library_phrase(enum msg_id with, const char *words,
				     enum msg_id without)
{
	if (!words)
		return message_make(without, NULL);
	if (*words == '\n') { /* code on a line of its own */
		struct message m = message_make(without, NULL);

		message_append(&m, ":", message_text(words));
		return m;
	}
	return MESSAGE_OF(with, words);
}

/* The general sentence, and the library's words after it if it has some. */
static struct message library_example(enum msg_id general, const char *words)
{
	struct message m = message_make(general, NULL);

	if (words)
		message_append(&m, ": ", message_text(words));
	return m;
}

static struct message library_usual_advice(const struct application_client *c,
					   const struct client_problem *p)
{
	enum client_family family = c->seen ? c->seen->family : FAMILY_UNKNOWN;
	const struct library_words *w = library_words_of(c->seen, c->framework);
	const char *errors = c->seen && c->seen->produces ? w->errors
							  : w->consumer_errors;

	switch (p->kind) {
	case PROBLEM_CRASH:
		return library_phrase(MSG_APP_CHANGE_CATCH, errors,
				      MSG_APP_CHANGE_CATCH_ANY);
	case PROBLEM_EXIT: break;
	case PROBLEM_NO_FAILOVER: return MESSAGE_PLAIN(APP_CHANGE_FAILOVER);
	case PROBLEM_DUAL_WRITE: return MESSAGE_PLAIN(APP_CHANGE_OUTBOX);
	case PROBLEM_OUT_OF_ORDER: return MESSAGE_PLAIN(APP_CHANGE_ORDER);
	case PROBLEM_NOT_IDEMPOTENT: return MESSAGE_PLAIN(APP_CHANGE_INBOX);
	case PROBLEM_IGNORES_SIGTERM: return MESSAGE_PLAIN(DEPLOY_FIX_SIGNAL);
	case PROBLEM_WIPED: return MESSAGE_PLAIN(APP_CHANGE_KEEP_DATA);
	case PROBLEM_COPIES: return MESSAGE_PLAIN(APP_CHANGE_SEND_ONCE);
	case PROBLEM_UNCHECKED_WRITE: return MESSAGE_PLAIN(APP_CHANGE_PASS_ERROR);
	case PROBLEM_SKIPPED: return library_example(MSG_APP_CHANGE_RETRY, w->skipped);
	case PROBLEM_POISON: return library_example(MSG_APP_CHANGE_SET_ASIDE, w->poison);
	case PROBLEM_NEVER_BACK:
		return library_phrase(MSG_APP_CHANGE_GO_ON,
				      c->seen && c->seen->fetches ? w->consumer_errors
								  : errors,
				      MSG_APP_CHANGE_GO_ON_ANY);
	case PROBLEM_ONE_BOOTSTRAP: return MESSAGE(APP_CHANGE_BOOTSTRAP, w->bootstrap);
	case PROBLEM_UNCHECKED_SEND:
		return library_phrase(MSG_APP_CHANGE_WAIT, w->result,
				      MSG_APP_CHANGE_WAIT_ANY);
	case PROBLEM_ACKS: return MESSAGE(APP_CHANGE_SET, w->acks);
	case PROBLEM_REPLICAS: return MESSAGE_PLAIN(APP_CHANGE_REPLICAS);
	case PROBLEM_RETRIES: return library_idempotence(family, w->idempotence);
	case PROBLEM_RESENT: return MESSAGE_PLAIN(APP_CHANGE_KEYS);
	case PROBLEM_EARLY_COMMIT:
		return library_example(MSG_APP_CHANGE_COMMIT, w->commit);
	case PROBLEM_REPROCESSED:
		return w->exactly_once && !p->is_outside_kafka
			       ? MESSAGE(APP_CHANGE_SET, w->exactly_once)
			       : MESSAGE_PLAIN(APP_CHANGE_UPSERT);
	}
	return MESSAGE_NONE;
}

static bool problem_is_failed_task(const struct application_client *c,
				   const struct client_problem *p)
{
	return p->kind == PROBLEM_NEVER_BACK && p->log_line.en && c->seen &&
	       client_id_is_connect_task(c->seen->client_id);
}

struct message library_advice(const struct application_client *c,
			      const struct client_problem *p)
{
	if (c->seen && c->seen->family == FAMILY_KAFKAJS && c->seen->is_idempotent &&
	    p->kind == PROBLEM_REPLICAS)
		return kafkajs_needs_keys();
	if (p->is_unexplained)
		return MESSAGE_PLAIN(APP_CHANGE_LOG_IDS);
	if (problem_is_failed_task(c, p))
		return MESSAGE_PLAIN(APP_CHANGE_TASK);
	if (p->kind == PROBLEM_NEVER_BACK && python_producer_was_refused(c->seen))
		return python_needs_new_producer();
	if (p->kind == PROBLEM_CRASH && p->is_outside_kafka)
		return c->seen && c->seen->fetches ? MESSAGE_PLAIN(APP_CHANGE_OWN_ERROR)
						   : MESSAGE_PLAIN(APP_CHANGE_THIS_ERROR);
	if (p->in_deployment && p->in_deployment == p->count)
		return p->kind == PROBLEM_UNCHECKED_SEND
			       ? MESSAGE_PLAIN(DEPLOY_FIX_WRITER)
			       : MESSAGE_PLAIN(DEPLOY_FIX_READER);
	if (p->has_usual_fix && p->kind == PROBLEM_RESENT)
		return MESSAGE_PLAIN(APP_CHANGE_NOTHING);
	if (p->has_usual_fix)
		return p->kind == PROBLEM_SKIPPED ? MESSAGE_PLAIN(APP_CHANGE_ALL_DEAD)
						  : MESSAGE_PLAIN(APP_CHANGE_PASS_ERROR);
	return library_usual_advice(c, p);
}

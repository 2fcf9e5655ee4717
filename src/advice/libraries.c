#include "advice/libraries.h"

/* Code and settings, which are the same in each language. NULL: the library has no such thing. */
struct library_words {
	const char *acks, *idempotence;
	/* how the result of a send is learnt */
	const char *result;
	const char *commit;
	/* how errors reach the application, and those that end a consumer */
	const char *errors, *consumer_errors;
	const char *bootstrap;
};

static const struct library_words library_words[CLIENT_FAMILIES] = {
	[FAMILY_UNKNOWN] = {.acks = "acks=all",
			    .idempotence = "enable.idempotence=true",
			    .commit = "enable.auto.commit=false",
			    .bootstrap = "bootstrap.servers"},
	[FAMILY_JAVA] =
		{"acks=all (Spring: spring.kafka.producer.acks=all)",
		 "enable.idempotence=true, acks=all (Spring: spring.kafka.producer.properties.enable.idempotence=true)",
		 "send(record).get()",
		 "enable.auto.commit=false, commitSync() (Spring: spring.kafka.listener.ack-mode=record)",
		 "catch (ExecutionException | KafkaException e)",
		 "try { poll(); commitSync(); } catch (KafkaException e)",
		 "bootstrap.servers (Spring: spring.kafka.bootstrap-servers)"},
	[FAMILY_KAFKA_PYTHON] =
		{"acks='all'", "enable_idempotence=True, acks='all' (kafka-python 2.2+)",
		 "producer.send(...).get()",
		 "enable_auto_commit=False, consumer.commit()",
		 "except kafka.errors.KafkaError", "except kafka.errors.KafkaError",
		 "bootstrap_servers"},
	[FAMILY_AIOKAFKA] = {"acks='all'", "enable_idempotence=True",
			     "await producer.send_and_wait(...)",
			     "enable_auto_commit=False, await consumer.commit()",
			     "except aiokafka.errors.KafkaError",
			     "except aiokafka.errors.KafkaError", "bootstrap_servers"},
	[FAMILY_KAFKAJS] =
		{"producer.send({acks: -1})",
		 "kafka.producer({idempotent: true, maxInFlightRequests: 1})",
		 "await producer.send(...)", "eachMessage: async () => { await work() }",
		 "try { await producer.send(...) } catch",
		 "consumer.on(consumer.events.CRASH, ...), retry.restartOnFailure",
		 "new Kafka({brokers})"},
	[FAMILY_SARAMA] =
		{"Producer.RequiredAcks = sarama.WaitForAll",
		 "Producer.Idempotent = true, Producer.RequiredAcks = sarama.WaitForAll, Net.MaxOpenRequests = 1",
		 "Producer.Return.Successes = true, SyncProducer.SendMessage()",
		 "session.MarkMessage()", "SendMessage(), AsyncProducer.Errors()",
		 "for { group.Consume(...) }", "sarama.NewClient(addrs, ...)"},
	[FAMILY_FRANZ_GO] = {"kgo.RequiredAcks(kgo.AllISRAcks())", NULL,
			     "client.ProduceSync(...).FirstErr()",
			     "kgo.DisableAutoCommit(), client.CommitRecords(...)",
			     "ProduceSync(...).FirstErr()", "fetches.Errors()",
			     "kgo.SeedBrokers(...)"},
	[FAMILY_KAFKA_GO] = {"Writer.RequiredAcks = kafka.RequireAll", NULL,
			     "Writer.Async = false, err := WriteMessages(...)",
			     "FetchMessage(), CommitMessages()",
			     "err := WriteMessages(...)", "msg, err := FetchMessage(...)",
			     "kafka.TCP(...), ReaderConfig.Brokers"},
};

/* The clients on librdkafka share its properties, which are Kafka's, but not their functions. */
static const struct library_words confluent_python_words = {
	"acks=all",
	"enable.idempotence=true",
	"on_delivery, flush()",
	"enable.auto.commit=false, commit(message)",
	"on_delivery, KafkaException, BufferError",
	"message.error(), KafkaException",
	"bootstrap.servers"};

static const struct library_words *library_words_of(const struct captured_client *c)
{
	if (!c || c->family != FAMILY_LIBRDKAFKA)
		return &library_words[c ? c->family : FAMILY_UNKNOWN];
	return c->library && strstr(c->library, "python")
		       ? &confluent_python_words
		       : &library_words[FAMILY_UNKNOWN];
}

/* KafkaJS sends a record without a key again to another partition, with the old sequence number. */
static struct message kafkajs_needs_keys(void)
{
	return message_pair(
		"give each record a key, so that a retry goes to the same partition",
		"дайте каждой записи ключ, чтобы повтор шёл в ту же партицию");
}

static struct message library_idempotence(enum client_family family, const char *words)
{
	struct message m;

	if (family == FAMILY_KAFKA_GO)
		return MESSAGE(APP_CHANGE_NO_IDEMPOTENCE, message_text("kafka-go"),
			       MESSAGE_PLAIN(APP_CHANGE_KEYS));
	if (family == FAMILY_FRANZ_GO)
		return MESSAGE(APP_CHANGE_REMOVE,
			       message_text("kgo.DisableIdempotentWrite()"));
	m = MESSAGE(APP_CHANGE_SET, message_text(words));
	if (family == FAMILY_KAFKAJS)
		message_append(&m, "; ", kafkajs_needs_keys());
	return m;
}

static struct message library_phrase(enum msg_id with, const char *words,
				     enum msg_id without)
{
	if (!words)
		return message_make(without, NULL);
	return message_make(with, (struct message[]){message_text(words), MESSAGE_NONE});
}

struct message library_advice(const struct application_client *c,
			      const struct client_problem *p)
{
	enum client_family family = c->seen ? c->seen->family : FAMILY_UNKNOWN;
	const struct library_words *w = library_words_of(c->seen);
	const char *errors = c->seen && c->seen->produces ? w->errors
							  : w->consumer_errors;

	if (family == FAMILY_KAFKAJS && c->seen->is_idempotent &&
	    p->kind == PROBLEM_REPLICAS)
		return kafkajs_needs_keys();
	switch (p->kind) {
	case PROBLEM_CRASH:
		return library_phrase(MSG_APP_CHANGE_CATCH, errors,
				      MSG_APP_CHANGE_CATCH_ANY);
	case PROBLEM_EXIT: break;
	case PROBLEM_SKIPPED: return MESSAGE_PLAIN(APP_CHANGE_RETRY);
	case PROBLEM_POISON: return MESSAGE_PLAIN(APP_CHANGE_SET_ASIDE);
	case PROBLEM_NEVER_BACK:
		return library_phrase(MSG_APP_CHANGE_GO_ON,
				      c->seen && c->seen->fetches ? w->consumer_errors
								  : errors,
				      MSG_APP_CHANGE_GO_ON_ANY);
	case PROBLEM_ONE_BOOTSTRAP:
		return MESSAGE(APP_CHANGE_BOOTSTRAP, message_text(w->bootstrap));
	case PROBLEM_UNCHECKED_SEND:
		return library_phrase(MSG_APP_CHANGE_WAIT, w->result,
				      MSG_APP_CHANGE_WAIT_ANY);
	case PROBLEM_ACKS: return MESSAGE(APP_CHANGE_SET, message_text(w->acks));
	case PROBLEM_REPLICAS: return MESSAGE_PLAIN(APP_CHANGE_REPLICAS);
	case PROBLEM_RETRIES: return library_idempotence(family, w->idempotence);
	case PROBLEM_RESENT: return MESSAGE_PLAIN(APP_CHANGE_KEYS);
	case PROBLEM_EARLY_COMMIT:
		return MESSAGE(APP_CHANGE_COMMIT, message_text(w->commit));
	case PROBLEM_REPROCESSED: return MESSAGE_PLAIN(APP_CHANGE_UPSERT);
	}
	return MESSAGE_NONE;
}

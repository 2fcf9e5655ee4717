/*
 * old_kafka.h - the Kafka that a Compose file has, of whatever kind: which services are its servers, and what
 * applications know of them. Unlike kafka_node.h it takes what it can understand, and reports nothing.
 *
 * Owner: the caller; old_broker_release(). The service is borrowed. Threads: any.
 */
#ifndef NODES_OLD_KAFKA_H
#define NODES_OLD_KAFKA_H

#include "base/ids.h"
#include "compose/nodes/settings.h"

enum { KAFKA_USUAL_PORT = 9092, OLD_TOPICS_MAX = 500 };

enum old_kind {
	OLD_NONE, /* no server, though it may have the image or variables of one */
	OLD_KRAFT,
	OLD_CONTROLLER,     /* of KRaft, and no broker */
	OLD_WITH_ZOOKEEPER, /* a broker */
	OLD_ALL_IN_ONE,     /* a broker with ZooKeeper in its own container */
	OLD_REDPANDA,
	OLD_UNKNOWN, /* a broker whose settings do not say which of these it is */
	OLD_ZOOKEEPER,
};
enum old_kind old_kind_of(const struct service *s);

/* Has it the label that keeps it out of the tested cluster? */
bool service_is_excluded(const struct service *s);

#define OLD_KAFKA_ADVICE ": '--nodes 3' starts one instead"

/* Is the image one of a broker, which has Kafka's tools? */
bool image_is_of_kafka(const char *image /* or NULL */);

/* One that clients may use. */
struct old_listener {
	char *name;
	enum security_protocol protocol;
	int port;   /* in the container */
	char *host; /* as advertised; "": the container's name */
	int advertised_port;
};

/* One that the broker's container creates at its start. */
struct old_topic {
	char *name;
	int partitions; /* -1: the cluster's default */
	int replicas;
	struct pair_list config;
};

struct old_broker {
	const struct service *service;
	enum old_kind kind;
	struct settings settings;
	struct old_listener *listeners; /* at least one */
	size_t n_listeners;
	struct old_topic *topics;
	size_t n_topics;     /* one more than OLD_TOPICS_MAX: the rest was not read */
	int jmx_port;        /* 0: none */
	bool has_own_script; /* it runs Kafka's tools beside the server */
};

/* `asked`: the ports at which other services expect it. They count if the file shows no listeners. */
void old_broker_read(const struct service *s, enum old_kind kind, const struct ids *asked,
		     struct old_broker *out);
void old_broker_release(struct old_broker *b);

/* The words of its command, its health check and the scripts that these name and that are mounted. */
void service_script_words(const struct service *s, struct text_list *out);

/* Those of one script. false: the word names no file that is mounted. */
bool service_add_script_words(const struct service *s, const char *word,
			      struct text_list *out);

/* Is `second` right behind `first`, which may have a path? */
bool words_follow(const struct text_list *words, const char *first, const char *second);

/* "kafka-topics" for "/usr/bin/kafka-topics.sh"; NULL: the word is none of Kafka's tools for clients. */
const char *kafka_tool_of(const char *word);

/* Have the words of a call options that work only with ZooKeeper? */
bool tool_needs_zookeeper(const struct text_list *words);

#endif

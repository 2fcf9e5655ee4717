/*
 * client_properties.h - Kafka's own client properties, as its tools take them with --command-config,
 * and a broker's settings: how to log in to a secured cluster, and which certificates to trust.
 *
 * Both spellings work: that of the Java client (sasl.jaas.config, ssl.truststore.location, ...) and that
 * of librdkafka (sasl.username, ssl.ca.location, ...). Properties for other purposes are ignored.
 * In a broker's settings a property may stand behind "listener.name.LISTENER."; the plain one comes first.
 *
 * Owner: the result is the caller's; client_security_release() wipes it. Threads: any.
 * Fails: -1 with CODE_CLIENT_SECURITY, CODE_KEYSTORE or the error of `read_file`; never with a secret in
 * the message. The outputs are untouched then.
 */
#ifndef KAFKA_SECURITY_CLIENT_PROPERTIES_H
#define KAFKA_SECURITY_CLIENT_PROPERTIES_H

#include "base/err.h"
#include "base/lists.h"
#include "base/strbuf.h"
#include "model/kafka/client_config.h"

/* Appends the content of a keystore or of a PEM file, which may hold any bytes. */
typedef int client_file_fn(void *arg, const char *path, struct strbuf *out,
			   struct err *e);

/*
 * `out_protocol` is PLAINTEXT when security.protocol is not set, as in a broker's settings; everything
 * else is read then all the same. With a protocol, only what it needs is read.
 */
int client_security_read(const struct pair_list *properties, client_file_fn *read_file,
			 void *arg, struct client_security *out,
			 enum security_protocol *out_protocol, struct err *e);

/* The same for the user's configuration, at a listener with `protocol`. Its files are on this machine. */
int client_security_of_config(const struct client_config *client,
			      enum security_protocol protocol,
			      struct client_security *out, struct err *e);

/*
 * Reads mechanism, user name and password from a JAAS file, or from the value of sasl.jaas.config.
 * `section` is "KafkaServer" or "KafkaClient"; NULL: any. False, with `out` untouched: there are none.
 */
bool client_jaas_read(const char *text, const char *section, struct client_security *out);

#endif

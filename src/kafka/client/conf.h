/*
 * conf.h - private to kafka/client/: making librdkafka's configuration, and its log.
 *
 * Owner: client_conf_new() gives the configuration to the caller, rd_kafka_new() takes it when it
 * succeeds. Threads: the caller's; librdkafka's log lines come from any.
 */
#ifndef KAFKA_CLIENT_CONF_H
#define KAFKA_CLIENT_CONF_H

#include "kafka/client/client.h"

#include <librdkafka/rdkafka.h>

/* The first member of whatever a client gives to librdkafka as its opaque pointer. */
struct client_handle {
	const struct topology *cluster; /* NULL: contacts no broker, for checking only */
	/* the brokers that it knows at first, read by client_conf_new(); NULL or empty: all */
	const struct ids *bootstrap;
};

/* The cluster may be released from now on; the client resolves no more names. */
void client_handle_forget_cluster(struct client_handle *self);

/* Is this certificate itself in the truststore for the cluster? */
bool client_handle_trusts(const struct client_handle *self, const void *der, size_t len);

/* Defaults, how the cluster is reached, then the user's properties (may be NULL). `self` outlives the
 * client. NULL on failure, kind ERR_USAGE. */
rd_kafka_conf_t *client_conf_new(enum client_purpose kind, struct client_handle *self,
				 const struct params *user, struct err *e);

/*
 * Sets the properties for a secured cluster; `s` is copied. librdkafka checks a broker's certificate against the name
 * that the cluster advertises. The opaque pointer of `conf` is a client_handle.
 * -1 with CODE_CLIENT_SECURITY: this librdkafka has no TLS or SASL, or refuses a certificate.
 */
int client_conf_secure(rd_kafka_conf_t *conf, enum security_protocol protocol,
		       const struct client_security *s, struct err *e);

/* The name under which librdkafka lists a property that may have two. */
const char *client_property_name(const char *name);

/* Sets a property of kchaos itself; an unknown one is a defect. */
void client_conf_set(rd_kafka_conf_t *conf, const char *name, const char *value);

/* Takes `conf` in any case. NULL on failure. */
rd_kafka_t *client_new(rd_kafka_type_t type, rd_kafka_conf_t *conf, struct err *e);

/* librdkafka borrows `const` data through pointers to non-const. */
void *client_unconst(const void *p);

/*
 * Ends a client that may wait for a coordinator. A group's consumer with an open commit ends only after
 * session.timeout.ms (45 s) if no coordinator responds. So after a second, the client ends on a thread of its own.
 * Takes `rk` and `self`, its opaque pointer from malloc(). Afterwards, the cluster that `self` borrows may be released.
 */
void client_close(rd_kafka_t *rk, struct client_handle *self);

#endif

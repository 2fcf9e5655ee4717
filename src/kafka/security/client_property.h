/*
 * client_property.h - inside this folder only: how the properties of a secured cluster are looked
 * up, and the parts of client_security_read().
 *
 * Owner: everything is borrowed but what stands in `out`. Threads: one per reader.
 * Fails: as client_properties.h says.
 */
#ifndef KAFKA_SECURITY_CLIENT_PROPERTY_H
#define KAFKA_SECURITY_CLIENT_PROPERTY_H

#include "kafka/security/client_properties.h"

/* For logins that kchaos does not have. */
#define CLIENT_PIPE_ADVICE                                                    \
	"what-if can read the output of Kafka's tools instead: "              \
	"s=$(kafka-topics.sh ... --describe && kafka-metadata-quorum.sh ... " \
	"describe --replication) && echo \"$s\" | kchaos what-if -"

struct property_reader {
	const struct pair_list *properties;
	client_file_fn *read_file;
	void *arg;
	const char *oauth_message; /* NULL: there is no token */
	struct client_security *out;
	bool has_protocol; /* security.protocol is set */
	enum security_protocol protocol;
};

/* "listener.name.external.ssl.keystore.location" is ssl.keystore.location for one listener. */
bool property_is_for_listener(const char *key, const char *name);

/* The property itself, else that of the first listener; NULL: not set. */
const struct text_pair *property_find(const struct property_reader *r, const char *name);

/* NULL: not set, or empty. */
const char *property_value(const struct property_reader *r, const char *name);

/* The first that is set of some names for one thing, which end with NULL. */
const char *property_first(const struct property_reader *r, const char *const *names);

/* True if the properties are the settings of a broker: they have listeners. */
bool property_is_of_broker(const struct property_reader *r);

/* Mechanism, user name and password; certificates and keys. Each only if the protocol needs them. */
int client_login_read(struct property_reader *r, struct err *e);
int client_certificates_read(struct property_reader *r, struct err *e);

/* Is the mechanism OAUTHBEARER, by its name or by the login module? */
bool client_login_is_oauth(const struct property_reader *r);

/* Reads the options of the login module in sasl.jaas.config, if that is set. */
struct jaas_login;
int client_login_read_module(const struct property_reader *r, struct jaas_login *out,
			     struct err *e);

/* Reads a file that the user's configuration names; `arg` is the struct client_config. */
client_file_fn client_read_user_file;

/* What narrows TLS down: versions and ciphers. Refuses what kchaos cannot obey. */
int client_ciphers_read(struct property_reader *r, struct err *e);

#endif

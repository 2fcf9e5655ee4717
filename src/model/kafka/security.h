/*
 * security.h - how clients log in to a secured cluster, and which certificates they trust.
 *
 * It contains passwords and private keys, so nothing of it is written to a run directory, report or
 * message. Certificates and keys are PEM texts, whatever their original format
 * (kafka/security/client_properties.h). Owner: the topology; client_security_release(). Threads: const after
 * reading, but for `is_asked_for`.
 */
#ifndef MODEL_KAFKA_SECURITY_H
#define MODEL_KAFKA_SECURITY_H

#include "base/err.h"

#include <stdatomic.h>

/* The security protocols of Kafka's listeners. */
#define SECURITY_PROTOCOLS(X)               \
	X(PLAINTEXT, "PLAINTEXT")           \
	X(SSL, "SSL")                       \
	X(SASL_PLAINTEXT, "SASL_PLAINTEXT") \
	X(SASL_SSL, "SASL_SSL")

enum security_protocol {
#define SECURITY_PROTOCOL_ENUM(id, name) SECURITY_##id,
	SECURITY_PROTOCOLS(SECURITY_PROTOCOL_ENUM)
#undef SECURITY_PROTOCOL_ENUM
		SECURITY_PROTOCOL_COUNT
};
const char *security_protocol_name(enum security_protocol p);
bool security_protocol_from(const char *name,
			    /* ignores upper and lower case */
			    enum security_protocol *out);

/* The same for the value of security.protocol. -1: CODE_CLIENT_SECURITY. */
int security_protocol_read(const char *value, enum security_protocol *out, struct err *e);

bool security_has_tls(enum security_protocol p);
bool security_has_sasl(enum security_protocol p);

/* Does `p` lack TLS or a login that `wanted` has? */
bool security_is_weaker(enum security_protocol p, enum security_protocol wanted);

/* Wipes and frees it. NULL is fine. */
void security_free_secret(char *secret);

struct client_key {
	char *chain_pem; /* its certificate, then those that signed it; NULL: none */
	char *key_pem;   /* not encrypted */
	atomic_bool is_asked_for; /* a node has named its issuer in a TLS handshake */
};

struct client_keys {
	struct client_key *items;
	size_t len;
};

/* For clients that take one key only: the one that a node has asked for, else the first. NULL: none. */
const struct client_key *client_keys_best(const struct client_keys *keys);
void client_keys_release(struct client_keys *keys);

struct client_security {
	/* "PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER"; NULL: no SASL */
	char *mechanism;
	char *username;
	char *password;
	/* of OAUTHBEARER, instead of user name and password: its message with the token */
	char *oauth_message;
	bool is_token; /* user name and password are id and HMAC of a delegation token */
	char *ca_pem;  /* trusted certificates; NULL: those of this machine */
	struct client_keys keys;
	char *tls12_ciphers; /* as OpenSSL writes them; NULL: its default */
	char *tls13_ciphers;
	bool needs_tls13;
	bool any_host_name;   /* ssl.endpoint.identification.algorithm is empty */
	bool any_certificate; /* enable.ssl.certificate.verification is false */
};

void client_security_release(struct client_security *s);
void client_security_copy(struct client_security *to, const struct client_security *from);

#endif

/*
 * keystore.h - certificates and private keys of the stores that Java and OpenSSL keep them in, as PEM
 * texts: PKCS12, the old Java form (JKS), and PEM itself. The kind is detected from the content, not from a name.
 *
 * Stores come from outside: each is bounded in size, in certificates and in the work that its
 * password costs.
 * Owner: the texts are the caller's; keystore_release() wipes the keys. Threads: any.
 * Fails: -1 with CODE_KEYSTORE and the store's name in the message; the output is empty then.
 */
#ifndef KAFKA_SECURITY_KEYSTORE_H
#define KAFKA_SECURITY_KEYSTORE_H

#include "model/kafka/security.h"

enum { KEYSTORE_MAX_BYTES = 8 << 20 };

struct keystore_source {
	const void *bytes;
	size_t len;
	const char *name;     /* for messages: the file's path, or a property's name */
	const char *password; /* NULL: none */
	const char *key_password; /* NULL: the store's */
	bool wants_key;           /* false: the private keys stay closed */
};

struct keystore {
	char *certificates_pem; /* all of the store; NULL: none */
	struct client_keys keys;
};

int keystore_read(const struct keystore_source *source, struct keystore *out,
		  struct err *e);
void keystore_release(struct keystore *k);

#endif

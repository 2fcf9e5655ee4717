/*
 * keystore_parts.h - inside keystore*.c only: what the readers of each kind of store have in
 * common.
 *
 * Owner: the parts belong to keystore_read(). Threads: one per store.
 * Fails: as a result that keystore_read() puts into words.
 */
#ifndef KAFKA_SECURITY_KEYSTORE_PARTS_H
#define KAFKA_SECURITY_KEYSTORE_PARTS_H

#include "base/strbuf.h"
#include "kafka/security/keystore.h"

#include <openssl/x509.h>

enum { KEYSTORE_MAX_CERTIFICATES = 2000, KEYSTORE_MAX_KEYS = 32 };

enum keystore_result {
	KEYSTORE_READ,
	KEYSTORE_BROKEN,         /* truncated, or invalid */
	KEYSTORE_WRONG_PASSWORD, /* or a wrong byte somewhere: the check is the same */
	KEYSTORE_NO_PASSWORD,    /* it needs one */
	KEYSTORE_UNSUPPORTED,    /* encrypted with an algorithm that is not supported */
	KEYSTORE_TOO_LARGE,      /* more certificates or more rounds than any store has */
};

struct keystore_parts {
	STACK_OF(X509) * certificates;
	EVP_PKEY *keys[KEYSTORE_MAX_KEYS];
	size_t n_keys;
	long rounds; /* of hashing, which the passwords have cost so far */
};

enum keystore_result keystore_read_pem(const struct keystore_source *s,
				       struct keystore_parts *out);
enum keystore_result keystore_read_pkcs12(const struct keystore_source *s,
					  struct keystore_parts *out);
enum keystore_result keystore_read_jks(const struct keystore_source *s,
				       struct keystore_parts *out);

/* Takes `x` in any case; NULL is a broken one. */
enum keystore_result keystore_add_certificate(struct keystore_parts *p, X509 *x);

/* The same for a private key. */
enum keystore_result keystore_add_key(struct keystore_parts *p, EVP_PKEY *key);

/* For a key that the password does not open: behind one that it did open, that is somebody else's. */
enum keystore_result keystore_skip_key(const struct keystore_parts *p);

/* Counts what deriving a key by `algorithm` will cost, before it is done. */
enum keystore_result keystore_count_rounds(struct keystore_parts *p,
					   const X509_ALGOR *algorithm);

/* Decrypts a PKCS8 key with the first password that is not NULL. */
enum keystore_result keystore_open_key(struct keystore_parts *p, const X509_SIG *closed,
				       const struct keystore_source *s);

#endif

/*
 * scram.h - SCRAM-SHA-256 and SCRAM-SHA-512 (RFC 5802, RFC 7677), the client's half: it proves that it
 * knows the password without sending it, and that the server knows it, too.
 *
 *     scram_begin(&s, ...);           -> client-first-message
 *     scram_answer(&s, ...)           server-first-message -> client-final-message
 *     scram_check(&s, ...)            server-final-message
 *
 * Owner: the caller's storage, zeroed before the first use; scram_release() wipes it. A struct that is
 * used again for the same user saves the thousands of hashes that the password costs.
 * Threads: one at a time. Fails: false, when the server's message makes no sense.
 */
#ifndef KAFKA_SECURITY_SCRAM_H
#define KAFKA_SECURITY_SCRAM_H

#include "base/strbuf.h"

enum {
	SCRAM_MAX_HASH = 64,
	SCRAM_MIN_ROUNDS = 4096,   /* the minimum of Kafka's own clients */
	SCRAM_MAX_ROUNDS = 100000, /* Kafka allows 16384 */
};

struct scram {
	int hash_bits;        /* 256 or 512 */
	const char *password; /* borrowed until scram_answer() */
	struct strbuf first;  /* the client's first message without its header */
	char nonce[40];
	uint8_t server_signature[SCRAM_MAX_HASH];

	/* What the password became, and for which salt and rounds. */
	uint8_t salted_password[SCRAM_MAX_HASH];
	struct strbuf salt;
	int rounds; /* 0: nothing yet */
};

/* `nonce` NULL: a random one. */
void scram_begin(struct scram *s, int hash_bits, const char *username,
		 const char *password, const char *nonce, struct strbuf *out);
/* Appends "name=value" to the first message. */
void scram_add_extension(struct scram *s, const char *extension, struct strbuf *out);
bool scram_answer(struct scram *s, const void *message, size_t len, struct strbuf *out);
bool scram_check(struct scram *s, const void *message, size_t len);
void scram_release(struct scram *s);

#endif

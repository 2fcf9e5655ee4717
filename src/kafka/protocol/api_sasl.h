/*
 * api_sasl.h - SaslHandshake v1 and SaslAuthenticate v1: which mechanism a client logs in with, and the
 * mechanism's own messages. They come before any other request of a connection that needs a login.
 *
 * Owner, threads, fails: as api_cluster.h.
 */
#ifndef KAFKA_PROTOCOL_API_SASL_H
#define KAFKA_PROTOCOL_API_SASL_H

#include "kafka/protocol/wire.h"

struct sasl_handshake {
	int16_t error;
	char *mechanisms; /* those that the listener takes: "PLAIN, SCRAM-SHA-512" */
};

void sasl_handshake_request(struct strbuf *body, const char *mechanism);
int sasl_handshake_decode(struct sasl_handshake *out, struct wire_reader *r,
			  struct err *e);
void sasl_handshake_release(struct sasl_handshake *h);

struct sasl_answer {
	int16_t error;
	char *message;        /* of the node, with an error; or NULL */
	const uint8_t *bytes; /* of the mechanism; borrowed from the reader */
	size_t len;
	int64_t session_ms; /* how long the login is valid; 0: for ever */
};

void sasl_authenticate_request(struct strbuf *body, const struct strbuf *message);
int sasl_authenticate_decode(struct sasl_answer *out, struct wire_reader *r,
			     struct err *e);
void sasl_answer_release(struct sasl_answer *a);

#endif

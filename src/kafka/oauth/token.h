/*
 * token.h - gets the token for a login with OAUTHBEARER: from an OIDC endpoint by the client
 * credentials grant, from a command, or from a file.
 *
 * A token is a secret (base/secret.h) from the moment it is read, and is kept in memory only.
 * Owner: the caller; oauth_token_release(). Zeroed memory: no token yet. Threads: one.
 * Fails: -1 with CODE_TOKEN_UNAVAILABLE if another attempt may help, else with CODE_TOKEN_REFUSED
 * or an error of the configuration. No message quotes what the source has answered.
 */
#ifndef KAFKA_OAUTH_TOKEN_H
#define KAFKA_OAUTH_TOKEN_H

#include "base/clock.h"
#include "model/kafka/client_config.h"

enum { OAUTH_ANSWER_MAX = 64 * 1024 };

struct oauth_token {
	char *value;
	/* started when the token was asked for */
	struct clock age;
	/* 0: unknown */
	int64_t lifetime_ns;
};

/*
 * Sets `oauth_message` of a configuration that asks for OAUTHBEARER, and leaves any other alone.
 * `token` is used if it is known to be in the first half of its life, and is replaced otherwise.
 */
int oauth_log_in(struct client_config *client, struct oauth_token *token, struct err *e);

/* Reads a bare token, or JSON with "access_token". `age` is started. False: it is neither. */
bool oauth_token_parse(struct oauth_token *token, const char *text, size_t len);

void oauth_token_release(struct oauth_token *token);

#endif

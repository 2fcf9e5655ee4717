/*
 * jaas.h - user name and password out of a JAAS configuration, the form in which Java programs name
 * them: the value of sasl.jaas.config, or a file with a section for each purpose.
 *
 *     org.apache.kafka.common.security.plain.PlainLoginModule required username="u" password="p";
 *     KafkaServer { ...ScramLoginModule required username="u" password="p"; };
 *
 * Owner: the login is the caller's; jaas_login_release() wipes it. Threads: any.
 * Fails: as a result that the caller puts into words; the output is empty then.
 */
#ifndef KAFKA_SECURITY_JAAS_H
#define KAFKA_SECURITY_JAAS_H

#include "base/lists.h"

enum jaas_result {
	JAAS_READ,
	JAAS_MALFORMED,
	JAAS_NO_SEMICOLON, /* the text ends before the semicolon that closes a login module */
	JAAS_NO_SECTION, /* no section has this name */
	JAAS_NO_USER,    /* modules without user name and password, such as Kerberos's */
};

struct jaas_login {
	char *module;   /* its class: "org.apache....PlainLoginModule" */
	char *username; /* NULL with JAAS_NO_USER */
	char *password;
	bool is_token;            /* tokenauth="true" */
	struct pair_list options; /* the others */
};

/*
 * Reads the first login module that has a user name and a password. `section` NULL: any section, or
 * no section around the module. A server's module may only list the users that it knows
 * (user_alice="..."): the first of them counts then.
 */
enum jaas_result jaas_read(const char *text, const char *section, struct jaas_login *out);

void jaas_login_release(struct jaas_login *l);

#endif

/*
 * mentions.h - the hosts and ports that a service names in its variables, commands and mounted files.
 *
 * What is inside its image or in installed libraries is not seen.
 * Owner: the caller. Threads: any. Fails: never; an unreadable file is skipped.
 */
#ifndef NODES_MENTIONS_H
#define NODES_MENTIONS_H

#include "base/ids.h"
#include "compose/service.h"

/* All of that as one text, without comment lines. It may have secrets. Caller frees. */
char *service_config_text(const struct service *s);

bool is_part_of_host(char c);

/* Is the host a word of the text? Adds the ports that follow it, as in "kafka:9092" and "nc -z kafka 9092". */
bool text_names_host(const char *text, const char *host, struct ids *ports /* or NULL */);
bool text_names_address(const char *text, const char *host, int port);

/* The same for all names of a service. */
bool text_names_service(const char *text, const struct service *s,
			struct ids *ports /* or NULL */);

/* The names of `server`, and those that the `links` of `client` give it. */
void service_names_for(const struct service *client, const struct service *server,
		       struct text_list *out);

#endif

/*
 * libraries.h - what to change in a client of the user's application, in the words of its library.
 *
 * Pure. Owner: the caller releases the result. Threads: any. Fails: never.
 */
#ifndef ADVICE_LIBRARIES_H
#define ADVICE_LIBRARIES_H

#include "analyse/application/application.h"

/* "set acks='all'". For an unknown library, in the words of Kafka's documentation. */
struct message library_advice(const struct application_client *c,
			      const struct client_problem *p);

#endif

/*
 * libraries.h - the words in which the library or framework of a client names each change.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef ADVICE_LIBRARIES_H
#define ADVICE_LIBRARIES_H

#include "runner/analyse/subjects/application.h"

/* Code and settings, which are the same in each language. Each has cured a program, in cures.sh or frameworks.sh of
 * tests/live/application. NULL: the general sentence is used. */
struct library_words {
	const char *acks, *idempotence;
	/* how the result of a send is learnt */
	const char *result;
	const char *commit;
	/* how errors reach the application, and those that end a consumer */
	const char *errors, *consumer_errors;
	const char *bootstrap;
	/* how failed work is tried again, and how a record that cannot be parsed is passed over */
	const char *skipped, *poison;
	const char *exactly_once;
};

/* For an unknown library, those of Kafka's documentation. */
const struct library_words *library_words_of(const struct application_client *client);

#endif

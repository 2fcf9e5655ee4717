/*
 * fake_web.h - an application with an HTTP interface, in this process, on a port of 127.0.0.1.
 *
 * Owner: the test; fake_web_free(). Threads: any may change what it says; it has its own. Fails: aborts.
 */
#ifndef TESTS_FAKE_WEB_H
#define TESTS_FAKE_WEB_H

#include "base/base.h"

enum fake_web_mood {
	FAKE_WEB_ANSWERS,
	FAKE_WEB_SILENT, /* takes requests, and never answers them */
	FAKE_WEB_HANGS_UP,
	FAKE_WEB_BABBLES, /* what it says is no HTTP */
};

struct fake_web_reply {
	enum fake_web_mood mood;
	int status;          /* 0: 200 */
	const char *header;  /* one more, "Name: value"; or NULL */
	const char *content; /* NULL: none */
	size_t repeat;       /* the content so many times; 0: once */
};

struct fake_web;
struct fake_web *fake_web_new(void); /* answers 200 */
void fake_web_free(struct fake_web *f);
int fake_web_port(const struct fake_web *f);

/* From now on; the texts are borrowed. */
void fake_web_say(struct fake_web *f, const struct fake_web_reply *reply);

/* Stops listening and closes all connections; or listens again, on the same port. */
void fake_web_stop(struct fake_web *f);
void fake_web_start(struct fake_web *f);

size_t fake_web_count(struct fake_web *f);       /* of requests */
size_t fake_web_connections(struct fake_web *f); /* so far */
char *fake_web_last(struct fake_web *f); /* the last request as it came; caller frees */

#endif

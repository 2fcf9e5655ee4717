/*
 * request_id.h - the id that a request to an application carries, and the search for such ids in foreign bytes.
 *
 * An id is a prefix that identifies run and workload, and the sequence number of the request's row with a fixed number
 * of digits. So no id is the beginning of another one, and none needs escaping in JSON, URLs, SQL or the shell.
 *
 *   {id}      kc5f3a9c01w02n00000212
 *   {uuid}    5f3a9c01-6b63-4002-8000-000000000212
 *   {number}  3741210200000212, which JavaScript can hold
 *
 * Owner: plain data. Threads: any. Fails: never.
 */
#ifndef MODEL_PLAN_REQUEST_ID_H
#define MODEL_PLAN_REQUEST_ID_H

#include "model/plan/plan.h"

enum { REQUEST_ID_MAX = 40, REQUEST_SEQ_LAST = 99999999 };

/* The ids of one workload in one run. */
struct id_series {
	enum id_form form;
	uint32_t run;
	/* index in the plan, below 100 */
	size_t workload;
	/* KEY_PLACEHOLDER stands for 1 to this number, in turn; 0: it is plain text */
	int64_t keys;
};

#define KEY_PLACEHOLDER "{key}"
/* Neither "${key}" nor "{{key}}" counts. `text` may be NULL. */
bool text_has_key_placeholder(const char *text);

/* "{uuid}" */
const char *id_placeholder(enum id_form form);
/* "${id}" is a variable of the shell, and does not count. `text` may be NULL. */
bool text_has_placeholder(const char *text, enum id_form form);

/* Returns `out`. */
const char *request_id_write(char out[REQUEST_ID_MAX], const struct id_series *s,
			     uint32_t seq);
/* The text with the id or key in the place of each placeholder. Caller frees. NULL for NULL. */
char *request_id_fill(const char *text, const struct id_series *s, uint32_t seq);

typedef void id_found_fn(void *arg, uint32_t seq);

/* Finds ids in bytes that come in pieces of any size, in either case, and UUIDs also without hyphens. */
struct id_search {
	/* lower case, without hyphens */
	char prefix[REQUEST_ID_MAX];
	size_t prefix_len;
	bool skips_hyphens;
	/* the last bytes before the next piece */
	char tail[REQUEST_ID_MAX];
	size_t tail_len;
	id_found_fn *found;
	void *arg;
};
void id_search_init(struct id_search *s, const struct id_series *series,
		    id_found_fn *found, void *arg);
void id_search_feed(struct id_search *s, const void *bytes, size_t n);
/* The next piece does not continue the last one. */
void id_search_break(struct id_search *s);

#endif

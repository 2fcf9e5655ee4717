/*
 * assigned_ids.h - ids that the application gives to requests (`id_from`), and the search for them.
 *
 * A long one is found anywhere. A short one, such as a row's number, would also match other things: it counts only as a
 * whole key, value or header, or as the first JSON member with the name that it came in.
 * Owner: assigned_ids_release(). Threads: one. Fails: never.
 */
#ifndef MODEL_PLAN_ASSIGNED_IDS_H
#define MODEL_PLAN_ASSIGNED_IDS_H

#include "model/plan/request_id.h"

enum { LONG_ID_LEAST = 12, ASSIGNED_ID_MAX = 64 };

struct assigned_id {
	/* first member: they are compared as texts */
	char text[ASSIGNED_ID_MAX + 1];
	uint32_t seq;
};

struct assigned_ids {
	/* borrowed */
	const char *member;
	struct assigned_id *at;
	size_t len;
	bool has_length[ASSIGNED_ID_MAX + 1];
	/* as after the restart of an application that counts in memory */
	bool has_repetitions;
};

/* The first value of this JSON member, or with "." all the bytes. False: that is no word of letters, digits, '-' and '_'. */
bool assigned_id_take(const char *bytes, size_t n, const char *member,
		      char out[ASSIGNED_ID_MAX + 1]);

void assigned_ids_add(struct assigned_ids *all, const char *text, uint32_t seq);
/* After the last one was added. */
void assigned_ids_sort(struct assigned_ids *all);
void assigned_ids_search(const struct assigned_ids *all, const char *bytes, size_t n,
			 id_found_fn *found, void *arg);
void assigned_ids_release(struct assigned_ids *all);

#endif

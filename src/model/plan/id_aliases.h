/*
 * id_aliases.h - the keys and header values of records, as further ids of the one request that each record carries.
 *
 * They may be secrets, so they never leave the memory of this process.
 * Owner: id_aliases_free(). Threads: one at a time. Fails: never.
 */
#ifndef MODEL_PLAN_ID_ALIASES_H
#define MODEL_PLAN_ID_ALIASES_H

#include "model/plan/assigned_ids.h"

struct id_aliases;

struct id_aliases *id_aliases_new(size_t n_seqs);
void id_aliases_free(struct id_aliases *a); /* takes NULL */

/* Ignores what could match by chance: short values, numbers and times. */
void id_aliases_offer(struct id_aliases *a, const char *bytes, size_t n, uint32_t seq);
/* Those that only one request has. Valid until the next offer. */
const struct assigned_ids *id_aliases_unique(struct id_aliases *a);
/* False: the request has no alias, or has lost one to a repetition. */
bool id_aliases_identify(struct id_aliases *a, uint32_t seq);

#endif

/*
 * explain.h - a term, or a whole scenario, in plain words.
 *
 * Pure: everything is said from rows of tables (term.h) and the plan. Owner: the caller of the buffer, to which is
 * appended. Threads: one. Fails: never.
 */
#ifndef HELP_EXPLAIN_H
#define HELP_EXPLAIN_H

#include "base/strbuf.h"
#include "cli/help/term.h"
#include "model/plan/plan.h"

/* What `t` is, how it is written, its keys with their defaults, and what its kind has besides. */
void explain_term(const struct term *t, int width, struct strbuf *out);

/* The places that have a key `name`, with its default and meaning; false: there are none. */
bool explain_key(const struct terms *t, const char *name, int width, struct strbuf *out);

/* Everything that is called `name`, a concept first. Also finds a plural, a setting with its value,
 * and a client's name for an error. False: there is nothing. */
bool explain_name(const struct terms *t, const char *name, int width, struct strbuf *out);

/* The names of all terms, by kind. */
void explain_all(const struct terms *t, int width, struct strbuf *out);

/* What a run of the scenario does, in the order in which it does it. */
void explain_plan(const struct plan *p, int width, struct strbuf *out);

/* The scenarios that can be run by their names: the first ones to try with their titles, the others
 * by name; or `in_full`, each with its `about`. Reads their files. */
void explain_known_scenarios(int width, bool in_full, struct strbuf *out);

#endif

/*
 * override.h - a value of `--set` (docs/reference/set.md). scenario/overrides.c finds its place and changes topics and
 * clients, nodes/overrides.h changes services, and run/override_proof.c sees that it is in effect.
 *
 * Owner: the caller. Threads: plain data. Fails: override_parse(), whose message never has the value.
 */
#ifndef MODEL_CLUSTER_OVERRIDE_H
#define MODEL_CLUSTER_OVERRIDE_H

#include "base/err.h"

enum override_place {
	OVERRIDE_NODES,
	OVERRIDE_BROKERS,
	OVERRIDE_CONTROLLERS,
	OVERRIDE_TOPICS,
	OVERRIDE_PRODUCERS,
	OVERRIDE_CONSUMERS,
	OVERRIDE_CLIENTS,
	/* Those above are written by their names. */
	OVERRIDE_SERVICE,
	OVERRIDE_VARIABLE,
	/* a variable that the scenario uses, so that the Compose file need not */
	OVERRIDE_SCENARIO_VARIABLE,
	OVERRIDE_IMAGE,
	OVERRIDE_UNPLACED,
};
extern const char *const override_place_names[]; /* ends with NULL */

struct override {
	enum override_place place;
	/* one node, topic, client or service; NULL: all */
	char *target;
	char *name;
	/* Not recorded: NULL in a run that was read. */
	char *value;
	/* the value, or a mask if it may be a secret */
	char *shown;
	/* index in plan.sets */
	int origin;
};

struct overrides {
	struct override *items;
	size_t len;
};

/* Adds "[WHERE:]NAME=VALUE". */
int override_parse(struct overrides *to, const char *text, struct err *e);
/* The same text without a secret. Caller frees. */
char *override_mask(const char *text);

/* Adds a copy of `o` with these members, instead of an earlier one that has the same. */
void overrides_put(struct overrides *to, const struct override *o, const char *target,
		   const char *name, const char *value);
void overrides_release(struct overrides *all);

static inline const char *override_value(const struct override *o)
{
	return o->value ? o->value : o->shown ? o->shown : "";
}

static inline bool override_is_of_nodes(const struct override *o)
{
	return o->place <= OVERRIDE_CONTROLLERS;
}

static inline bool override_is_variable(const struct override *o)
{
	return o->place == OVERRIDE_VARIABLE || o->place == OVERRIDE_SCENARIO_VARIABLE;
}

bool override_selects_node(const struct override *o, const char *node, unsigned roles);
/* The same, unless a later one of `all` gives that node another value. */
bool override_decides_node(const struct overrides *all, const struct override *o,
			   const char *node, unsigned roles);
bool overrides_change_topic(const struct overrides *all, const char *topic,
			    const char *name);

/* Whether a program obeys its variable cannot be seen. */
static inline bool override_is_only_passed(const struct override *o)
{
	return override_is_variable(o) || o->place == OVERRIDE_SERVICE;
}

#endif

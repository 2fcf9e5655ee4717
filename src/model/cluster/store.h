/*
 * store.h - what kchaos knows of each database, cache, index and broker that a project may have. One row describes one of them.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef MODEL_CLUSTER_STORE_H
#define MODEL_CLUSTER_STORE_H

#include "base/asset.h"

enum store_use {
	/* kchaos knows only where its data and its addresses are. */
	STORE_IS_BESIDE,
	/* An application may keep its results there, so a verdict says whether it was checked. */
	STORE_HAS_RESULTS,
	/* The same, and `check` searches it for ids. */
	STORE_IS_SEARCHED,
	/* The same, and `check` makes it fail. */
	STORE_IS_DATABASE,
};

enum { USUAL_KAFKA_PORT = 9092 };

/* Its lists have spaces between their words, and may be NULL. */
struct store {
	const char *name;
	enum store_use use;
	/* The usual one; 0: none. */
	int port;
	/* The last parts of their names. */
	const char *images;
	/* In the schemes and settings of its addresses. */
	const char *words;
	/* Of its data. Under other names, only folders count that no application would use. */
	const char *folders[5];
	/* The programs in its container that `script` can use (script.h), and what that gives them to run. NULL: none. */
	const char *clients;
	const struct asset *script, *program;
	/* Its script can make it refuse writes; that outlasts a restart; clients may write all the same. */
	bool can_refuse, refusal_persists, may_be_bypassed;
};

/* NULL: there are no more. Undo journals have the index of a store that can refuse writes. */
const struct store *store_at(size_t i);

/* By "registry/maker/NAME:TAG". NULL: it is no store. */
const struct store *store_of_image(const char *image);

#endif

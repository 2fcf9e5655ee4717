/*
 * store_contents.h - the rows of all stores of the project that kchaos can read. Private to fault/.
 *
 * Owner: the caller; store_contents_release(). Threads: the action's. Fails: never; see `is_read`.
 */
#ifndef FAULT_STORE_CONTENTS_H
#define FAULT_STORE_CONTENTS_H

#include "application/stores/snapshot.h"
#include "runner/fault/action.h"

struct store_contents {
	/* One for each other service of the topology. */
	struct store_content {
		bool is_read;
		struct store_snapshot snapshot;
	} * of;
	size_t len;
};

/* Is it a store that is judged, and may have the application's results? */
bool service_may_have_results(const struct action_ctx *ctx, const struct node *service);

struct store_contents store_contents_read(const struct action_ctx *ctx);
void store_contents_release(struct store_contents *c);

struct content_changes {
	/* as store_contents.of; a store that was not read both times has none */
	struct table_changes *of;
	size_t len;
};

struct content_changes store_contents_compare(const struct store_contents *before,
					      const struct store_contents *after);
/* Has the store at this index a change of the same table? */
size_t content_changed_rows(const struct content_changes *all, size_t store,
			    const struct table_change *like);
void content_changes_release(struct content_changes *c);

#endif

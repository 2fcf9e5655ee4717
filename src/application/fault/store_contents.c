#include "application/fault/store_contents.h"

#include "application/stores/script.h"
#include "base/mem.h"
#include "model/plan/path.h"
#include "runner/cluster/cluster.h"

#define CONTENTS_READ_NS (60 * NS_PER_S)

/* Of one store. */
enum { CONTENTS_MAX_BYTES = 256 << 20 };

bool service_may_have_results(const struct action_ctx *ctx, const struct node *service)
{
	return (service->is_store || plan_has_table_in(ctx->plan, service->name)) &&
	       !service->left_out && !plan_ignores(ctx->plan, service->name);
}

static void store_content_add(void *arg, const char *bytes, size_t n)
{
	struct strbuf *text = arg;

	if (text->len < CONTENTS_MAX_BYTES)
		strbuf_add(text, bytes, n);
}

static void store_content_read(const struct action_ctx *ctx, const struct node *service,
			       struct store_content *out)
{
	char *script = store_reading_script();
	/* Entries that expire within ten minutes may vanish between two readings. */
	const char *const argv[] = {"sh", "-c", script, "sh", "dump", "",
				    "",   "",   "",     "",   "600",  NULL};
	const struct streamed_command command = {
		argv, CONTENTS_READ_NS, store_content_add, &out->snapshot.text, true};
	struct strbuf errors = STRBUF_INIT;
	int code = 0;

	out->is_read = cluster_exec_streamed(ctx->cluster, service, &command, &code,
					     &errors, &(struct err){0}) == 0 &&
		       code == 0 && out->snapshot.text.len < CONTENTS_MAX_BYTES;
	if (out->is_read)
		store_snapshot_parse(&out->snapshot,
				     clock_to_wall(ctx->clock, clock_now(ctx->clock)) /
					     NS_PER_S);
	strbuf_release(&errors);
	free(script);
}

struct store_contents store_contents_read(const struct action_ctx *ctx)
{
	const struct topology *t = ctx->topology;
	struct store_contents all = {xcalloc(t->n_aux_services + 1, sizeof(*all.of)),
				     t->n_aux_services};

	for (size_t i = 0; i < all.len; i++)
		if (service_may_have_results(ctx, &t->aux_services[i]))
			store_content_read(ctx, &t->aux_services[i], &all.of[i]);
	return all;
}

void store_contents_release(struct store_contents *c)
{
	for (size_t i = 0; i < c->len; i++)
		store_snapshot_release(&c->of[i].snapshot);
	free(c->of);
	*c = (struct store_contents){0};
}

struct content_changes store_contents_compare(const struct store_contents *before,
					      const struct store_contents *after)
{
	struct content_changes all = {xcalloc(after->len + 1, sizeof(*all.of)),
				      after->len};

	for (size_t i = 0; i < all.len; i++)
		if (before->of[i].is_read && after->of[i].is_read)
			store_snapshot_compare(&before->of[i].snapshot,
					       &after->of[i].snapshot, &all.of[i]);
	return all;
}

size_t content_changed_rows(const struct content_changes *all, size_t store,
			    const struct table_change *like)
{
	for (size_t i = 0; store < all->len && i < all->of[store].len; i++) {
		const struct table_change *c = &all->of[store].at[i];

		if (strcmp(c->table, like->table) == 0 &&
		    strcmp(c->database, like->database) == 0)
			return c->rows;
	}
	return 0;
}

void content_changes_release(struct content_changes *c)
{
	for (size_t i = 0; i < c->len; i++)
		table_changes_release(&c->of[i]);
	free(c->of);
	*c = (struct content_changes){0};
}

/* run_tables.c - records which tables the application has written to, so that a verdict can name those without ids. */
#include "run/run_ids.h"

#include "base/mem.h"
#include "model/plan/path.h"

/* Of one service. */
struct table_writes {
	bool is_listed;
	struct text_list lines;
};

struct writes_listing {
	struct running_scenario *run;
	atomic_bool cancel;
	struct table_writes *out;
};

static void writes_listing_thread(void *arg)
{
	struct writes_listing *l = arg;
	struct stage_context c = running_stage_context(l->run, &l->cancel);

	for (size_t i = 0; i < c.topology->n_aux_services && !atomic_load(&l->cancel);
	     i++) {
		const char *service = c.topology->aux_services[i].name;

		l->out[i].is_listed = plan_has_table_in(l->run->plan, service) &&
				      service_list_writes(&c, service, &l->out[i].lines);
	}
}

/* *out is set after a failure, too. */
static int writes_list(struct running_scenario *r, struct table_writes **out,
		       struct err *e)
{
	struct writes_listing l = {
		.run = r, .out = xcalloc(r->topology->n_aux_services + 1, sizeof(**out))};

	*out = l.out;
	return running_call(r, writes_listing_thread, &l, &l.cancel, e);
}

static void writes_free(const struct running_scenario *r, struct table_writes *all)
{
	for (size_t i = 0; all && i < r->topology->n_aux_services; i++)
		text_list_release(&all[i].lines);
	free(all);
}

int running_list_writes(struct running_scenario *r, struct err *e)
{
	return plan_has_table_in(r->plan, NULL) ? writes_list(r, &r->table_writes, e) : 0;
}

/* Cuts the lines of `now` apart. The last note says that the others are complete. */
static void writes_note_changes(struct running_scenario *r, const char *service,
				const struct text_list *before,
				const struct text_list *now)
{
	for (size_t i = 0; i < now->len; i++) {
		char *rest = now->items[i];
		bool has_changed = !text_list_has(before, rest);
		const char *database = strsep(&rest, "\t"), *table = strsep(&rest, "\t");

		if (has_changed && table)
			running_note(r, FACT(TABLE_WRITTEN, table, database, service));
	}
	running_note(r, FACT(TABLES_LISTED, service));
}

int running_note_writes(struct running_scenario *r, struct err *e)
{
	struct table_writes *now;
	int rc;

	if (!r->table_writes)
		return 0;
	rc = writes_list(r, &now, e);
	for (size_t i = 0; rc == 0 && i < r->topology->n_aux_services; i++)
		if (now[i].is_listed)
			writes_note_changes(r, r->topology->aux_services[i].name,
					    &r->table_writes[i].lines, &now[i].lines);
	writes_free(r, now);
	return rc;
}

void running_free_writes(struct running_scenario *r)
{
	writes_free(r, r->table_writes);
	r->table_writes = NULL;
}

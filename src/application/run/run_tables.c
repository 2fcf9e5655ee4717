/* run_tables.c - records which tables the application has written to, so that a verdict can name those without ids. */
#include "application/run/application_run.h"

#include "application/arrival/table_writes.h"
#include "base/mem.h"
#include "base/secret.h"
#include "model/plan/path.h"

struct writes_listing {
	struct running_scenario *run;
	atomic_bool cancel;
	/* Only the services that it may restart; NULL: all. */
	const struct phase_plan *before;
};

static void writes_listing_thread(void *arg)
{
	struct writes_listing *l = arg;
	struct stage_context c = running_stage_context(l->run, &l->cancel);

	for (size_t i = 0; i < c.topology->n_aux_services && !atomic_load(&l->cancel);
	     i++) {
		const char *service = c.topology->aux_services[i].name;
		struct table_writes *w = &application_of(l->run)->table_writes[i];
		struct text_list now = {0};

		if (!plan_has_table_in(l->run->plan, service) ||
		    (l->before && !phase_may_restart(l->before, service)))
			continue;
		w->is_listed = service_list_writes(&c, service, &now);
		if (w->is_listed)
			table_writes_update(w, now);
		else
			text_list_release(&now);
	}
}

int running_save_writes(struct running_scenario *r, const struct phase_plan *before,
			struct err *e)
{
	struct writes_listing l = {.run = r, .before = before};

	return application_of(r)->table_writes
		       ? running_call(r, writes_listing_thread, &l, &l.cancel, e)
		       : 0;
}

int running_list_writes(struct running_scenario *r, struct err *e)
{
	struct application_run *app = application_of(r);

	if (app->table_writes || !plan_has_table_in(r->plan, NULL))
		return 0;
	app->table_writes = xcalloc(r->topology->n_aux_services + 1,
				    sizeof(*app->table_writes));
	if (running_save_writes(r, NULL, e) < 0)
		return -1;
	for (size_t i = 0; i < r->topology->n_aux_services; i++)
		table_writes_begin(&app->table_writes[i]);
	return 0;
}

/* Cuts the lines apart. The last note says that the others are complete. */
static void writes_note_changes(struct running_scenario *r, const char *service,
				const struct table_writes *w)
{
	for (size_t i = 0; i < w->written.len; i++) {
		char *rest = w->written.items[i];
		const char *database = strsep(&rest, "\t"), *table = strsep(&rest, "\t");

		(void)strsep(&rest, "\t");
		secret_exempt(table ? table : "");
		if (rest && *rest)
			running_note(
				r, FACT(TABLE_TRANSIENT, table, database, service, rest));
		else
			running_note(r, FACT(TABLE_WRITTEN, table, database, service));
	}
	if (w->is_listed)
		running_note(r, FACT(TABLES_LISTED, service));
}

int running_note_writes(struct running_scenario *r, struct err *e)
{
	struct application_run *app = application_of(r);

	if (running_save_writes(r, NULL, e) < 0)
		return -1;
	for (size_t i = 0; app->table_writes && i < r->topology->n_aux_services; i++)
		writes_note_changes(r, r->topology->aux_services[i].name,
				    &app->table_writes[i]);
	running_free_writes(r);
	return 0;
}

void running_free_writes(struct running_scenario *r)
{
	struct application_run *app = application_of(r);

	for (size_t i = 0; app->table_writes && i < r->topology->n_aux_services; i++)
		table_writes_release(&app->table_writes[i]);
	free(app->table_writes);
	app->table_writes = NULL;
}

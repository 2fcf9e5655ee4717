/* prepare.c - the functions of load.h for the time before a run: checking and describing. */
#include "load/load.h"

#include "base/mem.h"
#include "base/strbuf.h"
#include "kafka/client/client.h"
#include "load/driver_table.h"

int load_check(const struct plan *plan, struct err *e)
{
	for (size_t i = 0; i < plan->n_workloads; i++) {
		const struct workload_plan *w = &plan->workloads[i];
		const struct client_ops *ops = driver_of(w).ops;

		if (ops->check && ops->check(w, e) < 0)
			return err_wrap(e, "workload '%s'", w->name);
	}
	return 0;
}

static unsigned librdkafka_clients(const struct workload_plan *w)
{
	const struct client_ops *ops = driver_of(w).ops;

	return ops->librdkafka_clients ? ops->librdkafka_clients(w) : 0;
}

static void describe_artefacts(const struct plan *plan, struct params *environment)
{
	const struct client_artefact *rows[16];
	struct strbuf text = STRBUF_INIT;
	unsigned kinds = plan ? 0 : CLIENT_PRODUCER | CLIENT_CONSUMER | CLIENT_GROUP;
	size_t n;

	for (size_t i = 0; plan && i < plan->n_workloads; i++)
		kinds |= librdkafka_clients(&plan->workloads[i]);
	n = client_artefacts(client_version(), kinds, rows, ARRAY_LEN(rows));
	if (n == 0)
		return;
	strbuf_addf(&text, "librdkafka %s: ", client_version());
	for (size_t i = 0; i < n && i < ARRAY_LEN(rows); i++) {
		strbuf_addf(&text, "%s%s", i ? "; " : "", rows[i]->what);
		if (rows[i]->fixed_in)
			strbuf_addf(&text, " (fixed in %s)", rows[i]->fixed_in);
	}
	params_set(environment, "librdkafka artefact", strbuf_text(&text), 0);
	strbuf_release(&text);
}

bool load_is_still_closing(void)
{
	return client_is_any_closing();
}

void load_describe(const struct plan *plan, struct params *environment,
		   struct params *defaults)
{
	const unsigned workloads = CLIENT_PRODUCER | CLIENT_CONSUMER | CLIENT_GROUP;
	size_t n;
	const struct client_default *rows = client_defaults(&n);

	params_set(environment, "librdkafka", client_version(), 0);
	describe_artefacts(plan, environment);
	for (size_t i = 0; i < n; i++) {
		char *text;

		if (!(rows[i].kinds & workloads))
			continue;
		text = xasprintf("%s: %s", rows[i].value, rows[i].why);
		params_set(defaults, rows[i].property, text, 0);
		free(text);
	}
}

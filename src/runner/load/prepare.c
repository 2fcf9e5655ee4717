/* prepare.c - the functions of load.h for the time before the load starts: checking, describing,
 * and finding where clients begin. */
#include "runner/load/load.h"

#include "base/mem.h"
#include "base/strbuf.h"
#include "kafka/client/consumer.h"
#include "runner/load/driver_table.h"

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

void load_review_config(struct plan *plan)
{
	for (size_t i = 0; i < plan->n_workloads; i++) {
		struct workload_plan *w = &plan->workloads[i];

		if (w->config.len && librdkafka_clients(w))
			client_review_config(w);
	}
}

int load_find_start_offsets(struct topic_plan *topic, const struct topology *topology,
			    int64_t wall_ms, int timeout_ms, struct err *e)
{
	int64_t *ends = xcalloc((size_t)topic->partitions, sizeof(*ends));

	if (!client_ask_offsets(topology, topic, KTIME_END, timeout_ms, ends)) {
		free(ends);
		return err_set(
			e, CODE_NOT_READ,
			"not all partitions of topic '%s' have a leader that reports where they end; 'kchaos describe' shows them",
			topic->name);
	}
	free(topic->start_offsets);
	topic->start_offsets = ends;
	topic->start_wall_ms = wall_ms;
	return 0;
}

/* With `latest` nothing is committed for it: what such a group skips is part of the result. */
int load_position_group(const struct plan *plan, const struct workload_plan *w,
			const struct topology *topology, int timeout_ms, struct err *e)
{
	const struct topic_plan *topic = plan_topic(plan, w->topic);
	enum group_start start = workload_group_start(w);

	if (!w->group || start == GROUP_START_LATEST ||
	    (start == GROUP_START_EARLIEST && !topic->existing))
		return 0;
	return client_commit_start_offsets(topology, w->group, topic, timeout_ms, e);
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

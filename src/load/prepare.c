/* prepare.c - the functions of load.h for the time before a run: checking, describing, creating topics. */
#include "load/load.h"

#include "base/log.h"
#include "base/mem.h"
#include "base/strbuf.h"
#include "kafka/client/admin.h"
#include "kafka/client/consumer.h"
#include "kafka/client/producer.h"
#include "load/drivers/value.h"

static int check_producer(const struct workload_plan *w, struct err *e)
{
	struct kproducer_params p = {
		.topic = w->topic,
		.acks = w->acks,
		.idempotent = w->idempotent,
		.transactional_id = workload_is_transactional(w) ? w->name : NULL,
		.config = &w->config};
	struct kproducer *made;

	if (value_check(w, e) < 0)
		return -1;
	made = kproducer_new(&p, e);
	kproducer_free(made);
	return made ? 0 : -1;
}

static int check_consumer(const struct workload_plan *w, struct err *e)
{
	struct kconsumer_params p = {
		.topic = w->topic, .group = w->group, .config = &w->config};
	struct kconsumer *made = kconsumer_new(&p, e);

	kconsumer_free(made);
	return made ? 0 : -1;
}

int load_check(const struct plan *plan, struct err *e)
{
	for (size_t i = 0; i < plan->n_workloads; i++) {
		const struct workload_plan *w = &plan->workloads[i];
		int rc = w->is_java ? 0 /* the client checks them at its start */
			 : w->kind == WORKLOAD_PRODUCE ? check_producer(w, e)
			 : w->kind == WORKLOAD_CONSUME ? check_consumer(w, e)
						       : 0;

		if (rc < 0)
			return err_wrap(e, "workload '%s'", w->name);
	}
	return 0;
}

/* The clients of librdkafka that a workload has. */
static unsigned client_kinds(const struct workload_plan *w)
{
	if (w->is_java)
		return 0;
	if (w->kind == WORKLOAD_PRODUCE)
		return w->idempotent ? CLIENT_PRODUCER | CLIENT_IDEMPOTENT
				     : CLIENT_PRODUCER;
	if (w->kind == WORKLOAD_CONSUME)
		return w->group ? CLIENT_GROUP : CLIENT_CONSUMER;
	return w->ask == OPERATION_NEW_CLIENT ? CLIENT_CONSUMER : 0;
}

static void describe_artefacts(const struct plan *plan, struct params *environment)
{
	const struct client_artefact *rows[16];
	struct strbuf text = STRBUF_INIT;
	unsigned kinds = plan ? 0 : CLIENT_PRODUCER | CLIENT_CONSUMER | CLIENT_GROUP;
	size_t n;

	for (size_t i = 0; plan && i < plan->n_workloads; i++)
		kinds |= client_kinds(&plan->workloads[i]);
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

/* The topic was on the disks of the nodes, if the cluster was just started. */
static void warn_of_earlier(const char *topic)
{
	log_warning(
		CODE_TOPIC_LEFT, "load",
		"topic '%s' exists already and contains records of an earlier run: empty the data directories or volumes of the nodes, or give the topic another name",
		topic);
}

int load_create_topics(const struct plan *plan, const struct topology *topology,
		       int64_t timeout_ns, const char **out_foreign, struct err *e)
{
	struct kadmin *a = kadmin_new(topology, e);
	int rc = a ? 0 : -1;

	for (size_t i = 0; i < plan->n_topics && rc == 0; i++) {
		struct err why = {0};
		bool existed = false;

		rc = kadmin_create_topic(a, &plan->topics[i], timeout_ns, &existed, &why);
		if (existed && out_foreign) {
			*out_foreign = plan->topics[i].name;
			rc = err_set(e, CODE_TOPIC_DIFFERS,
				     "another program has just created topic '%s'",
				     plan->topics[i].name);
		} else if (rc < 0) {
			*e = why;
		} else if (existed) {
			warn_of_earlier(plan->topics[i].name);
		}
	}
	kadmin_free(a);
	return rc;
}

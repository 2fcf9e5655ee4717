/*
 * conf_review.c - what librdkafka says about the properties of a workload.
 *
 * It only logs this ("CONFWARN"), on the calling thread while a client is created. So a client
 * without brokers is created, and its log is read.
 */
#include "kafka/client/conf.h"

#include "base/mem.h"
#include "base/str.h"

struct config_review {
	struct client_handle client;
	struct workload_plan *workload;
};

/* The name that the user wrote for this property; of several the last one, which counts. */
static const char *review_written_name(const struct params *config, const char *name)
{
	for (size_t i = config->len; i-- > 0;)
		if (strcmp(client_property_name(config->item[i].name),
			   client_property_name(name)) == 0)
			return config->item[i].name;
	return name;
}

static void review_aliases(struct workload_plan *w)
{
	for (size_t i = 0; i < w->config.len; i++) {
		const char *name = w->config.item[i].name;
		const char *last = review_written_name(&w->config, name);

		if (strcmp(name, last) != 0)
			workload_add_config_warning(
				w, name,
				xasprintf("'%s' has no effect: '%s' is the same property",
					  name, last),
				NULL, true);
	}
}

/* "Configuration property NAME is ...", "Configuration `NAME` with value ...". Caller frees. */
static char *review_named_property(const char *line)
{
	static const char *const before[] = {"Configuration ", "property ", "`"};

	for (size_t i = 0; i < ARRAY_LEN(before); i++)
		if (str_starts(line, before[i]))
			line += strlen(before[i]);
	return xstrndup(line, strcspn(line, "` "));
}

static void review_add_line(struct workload_plan *w, const char *name, const char *line)
{
	static const char LIMIT[] = "`retry.backoff.max.ms` with value ";
	const char *limit = strstr(line, LIMIT);

	if (strstr(line, "will be ignored by this")) {
		workload_add_config_warning(
			w, name,
			xasprintf("'%s' has no effect on a %s", name,
				  w->kind == WORKLOAD_CONSUME ? "consumer" : "producer"),
			NULL, true);
	} else if (limit) {
		long ms = strtol(limit + strlen(LIMIT), NULL, 10);

		workload_add_config_warning(
			w, name,
			xasprintf("'%s' is limited to %ld by 'retry.backoff.max.ms'",
				  name, ms),
			xasprintf("%ld", ms), false);
	} else {
		workload_add_config_warning(w, name, xasprintf("librdkafka: %s", line),
					    NULL, strstr(line, "No longer used") != NULL);
	}
}

/* The client of a run gets its brokers and its login from the cluster; this one has none. */
static void review_on_log(const rd_kafka_t *rk, UNUSED int level, const char *facility,
			  const char *line)
{
	const struct config_review *r;
	char *name;

	if (strcmp(facility, "CONFWARN") != 0 || strstr(line, "`bootstrap.servers`") ||
	    strstr(line, "`sasl."))
		return;
	r = rd_kafka_opaque(rk);
	name = review_named_property(line);
	review_add_line(r->workload, review_written_name(&r->workload->config, name),
			line);
	free(name);
}

void client_review_config(struct workload_plan *w)
{
	bool reads = w->kind == WORKLOAD_CONSUME;
	struct config_review r = {.workload = w};
	/* load_check() reports what is refused */
	struct err ignored = {0};
	rd_kafka_conf_t *conf = client_conf_new(reads ? CLIENT_CONSUMER : CLIENT_PRODUCER,
						&r.client, &w->config, &ignored);
	rd_kafka_t *rk;

	if (!conf)
		return;
	review_aliases(w);
	if (w->idempotent)
		client_conf_set(conf, "enable.idempotence", "true");
	client_conf_set(conf, "log_level", "6");
	client_conf_set(conf, "log.queue", "false");
	client_conf_set(conf, "log.thread.name", "false");
	rd_kafka_conf_set_log_cb(conf, review_on_log);
	rk = client_new(reads ? RD_KAFKA_CONSUMER : RD_KAFKA_PRODUCER, conf, &ignored);
	if (rk)
		rd_kafka_destroy(rk);
}

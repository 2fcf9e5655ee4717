/*
 * topic_reports.h - what the probe of a broker reports of topics beside leaders and replicas: their ids, their numbers
 * of partitions, and the start of each log that the broker leads. Private to observe/.
 *
 * Owner: the probe. Threads: the probe's. Fails: log_starts_reply(), if the response cannot be read.
 */
#ifndef OBSERVE_TOPIC_REPORTS_H
#define OBSERVE_TOPIC_REPORTS_H

#include "kafka/protocol/api_partitions.h"
#include "runner/observe/probe.h"

/* Removes the topics of `ask: admin`, so that no figure, condition or selector sees them. */
void topic_list_drop_probes(struct topic_list *list);

/* An event TOPIC for each that is new, is gone, or has another id or number of partitions. */
void topics_report_changes(const struct probe *p, const struct topic_list *before,
			   const struct topic_list *now, int64_t now_ns);

/* Zeroed: nothing was asked yet. */
struct log_start_probe {
	bool has_asked;
	int64_t asked_ns;
	struct offset_view last;
};

bool log_starts_are_due(const struct log_start_probe *s, int64_t now_ns);
void log_starts_request(int32_t node, const struct topic_list *topics,
			struct strbuf *body);
/* An event LOG_START for each that has moved. */
enum probe_reply log_starts_reply(const struct probe *p, struct log_start_probe *s,
				  struct wire_reader *r, int64_t now_ns, struct err *e);
void log_start_probe_release(struct log_start_probe *s);

#endif

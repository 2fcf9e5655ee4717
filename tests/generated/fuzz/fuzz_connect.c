/* The answers of Kafka Connect's REST API. */
#include "kit.h"

#include "application/connect/rest_answers.h"
#include "base/mem.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static char id[] = "w:8083", service[] = "w";
	const struct pair_list services = {&(struct text_pair){id, service}, 1};
	char *text = xstrndup((const char *)data, size);
	struct connector_statuses all = {0};
	struct connector_status failed = {0};

	MUST(rest_read_statuses((const char *)data, size, &services, &all) || !all.len);
	MUST(all.len <= CONNECTORS_MAX);
	for (size_t i = 0; i < all.len; i++) {
		struct fact fact = connector_status_to_fact(&all.at[i]);
		struct connector_status back;

		MUST(connector_status_from_fact(&fact, &back) &&
		     back.state == all.at[i].state &&
		     back.workers.len == all.at[i].workers.len);
		MUST(strlen(back.trace) < 4 * (size_t)TRACE_BYTES_MAX);
		connector_status_release(&back);
		fact_release(&fact);
	}
	free(rest_read_class(text));
	rest_read_retries(text, text, &failed);
	connector_status_release(&failed);
	connector_statuses_release(&all);
	free(text);
	return 0;
}

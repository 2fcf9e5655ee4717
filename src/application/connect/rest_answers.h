/*
 * rest_answers.h - reads what the REST API of Kafka Connect answers.
 *
 * Owner: the caller. Threads: any. Fails: never; what is not understood is left out.
 */
#ifndef CONNECT_REST_ANSWERS_H
#define CONNECT_REST_ANSWERS_H

#include "model/run/connector.h"

enum { CONNECTORS_MAX = 200, CONNECT_NAME_MAX = 250, TRACE_BYTES_MAX = 4000 };

struct connector_statuses {
	struct connector_status *at;
	size_t len;
};
void connector_statuses_release(struct connector_statuses *all);
/* NULL: there is none of this name. */
struct connector_status *connector_statuses_find(const struct connector_statuses *all,
						 const char *name);

/* GET /connectors?expand=status. Adds the connectors that `all` lacks. `services`: by the ids of workers.
 * False: it is no such answer. */
bool rest_read_statuses(const char *json, size_t len, const struct pair_list *services,
			struct connector_statuses *all);

/* GET /connectors/NAME/config. Returns its `connector.class`, or NULL. Caller frees. */
char *rest_read_class(const char *config);

/* That, and GET /connector-plugins/CLASS/config, which has the defaults. Sets `retries` and `tolerates_errors`. Only numbers
 * are taken from the configuration, because it has passwords. */
void rest_read_retries(const char *config, const char *definition,
		       struct connector_status *s);

#endif

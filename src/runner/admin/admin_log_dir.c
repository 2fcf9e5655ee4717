/* admin_log_dir.c - admin.h by Kafka's protocol: the state of a broker's log directory. */
#include "runner/admin/admin_wire.h"

#include "kafka/protocol/api_partitions.h"
#include "runner/cluster/cluster_ops.h"

enum { KAFKA_STORAGE_ERROR = 56 };

struct log_dir_question {
	const char *dir;
	bool is_offline;
};

static enum query_result log_dir_query(struct node_query *a, struct queried_node *n,
				       void *arg, struct err *e)
{
	struct log_dir_question *q = arg;
	struct strbuf body = STRBUF_INIT;
	struct log_dir_view v = {0};
	enum query_result result;

	/* Every directory is in the response, whichever partition is asked for. */
	describe_log_dirs_request(&body, GROUPS_TOPIC, 0);
	if (node_query_read(a, n, &describe_log_dirs_response, &body, &v) < 0)
		return QUERY_TRY_NEXT;
	for (size_t i = 0; i < v.len; i++)
		if (v.dirs[i].path && strcmp(v.dirs[i].path, q->dir) == 0)
			q->is_offline = v.dirs[i].error == KAFKA_STORAGE_ERROR;
	result = admin_check_error(n, v.error, NULL, e);
	response_release(&describe_log_dirs_response, &v);
	return result;
}

int admin_log_dir_is_offline(struct cluster *c, int32_t broker, const char *dir,
			     int64_t timeout_ns, bool *out, struct err *e)
{
	struct log_dir_question q = {.dir = dir};
	struct ids only = {0};
	struct node_query a;
	int rc;

	if (c->admin)
		return c->admin->log_dir_is_offline(c, broker, dir, timeout_ns, out, e);
	ids_add(&only, broker);
	node_query_init(&a, c, SIDE_BROKER, &only, timeout_ns);
	rc = node_query_in_turn(&a, log_dir_query, &q, e);
	node_query_release(&a);
	ids_release(&only);
	if (rc == 0)
		*out = q.is_offline;
	return rc;
}

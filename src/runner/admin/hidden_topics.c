#include "runner/admin/hidden_topics.h"

#include "base/lists.h"
#include "base/mem.h"
#include "kafka/protocol/api_partitions.h"

/* Each costs a request. A topic that was created or deleted just now is unlisted, too. */
enum { UNLISTED_TOPICS_MOST = 50 };

/* Only a login that may describe the topic is told whether it exists. */
static bool description_query_topic_access(struct description *d, struct node_query *a,
					   struct queried_node *n, const char *topic)
{
	struct strbuf body = STRBUF_INIT;
	struct metadata_view v = {0};

	metadata_request(&body, topic);
	if (node_query_read(a, n, &metadata_response, &body, &v) < 0)
		return false;
	for (size_t i = 0; i < v.topics.len; i++)
		d->topics_hidden |= v.topics.rows[i].error ==
				    KERR_TOPIC_AUTHORIZATION_FAILED;
	response_release(&metadata_response, &v);
	return true;
}

bool description_query_access(struct description *d, struct node_query *a,
			      struct queried_node *n)
{
	return description_query_topic_access(d, a, n, "any-topic.kchaos");
}

/* ---- log directories ---- */

static int64_t bytes_on(const struct log_dir_view *v)
{
	int64_t sum = 0;

	for (size_t i = 0; i < v->len; i++)
		for (size_t t = 0; t < v->dirs[i].n_topics; t++)
			for (size_t k = 0; k < v->dirs[i].topics[t].n_rows; k++) {
				int64_t n = v->dirs[i].topics[t].rows[k].size_bytes;

				sum += n > 0 && n < SPAN_MOST - sum ? n : 0;
			}
	return sum;
}

/* `asked`: the unlisted topics that are known not to be hidden. False: one could not be checked. */
static bool description_check_log_dir(struct description *d, struct node_query *a,
				      struct queried_node *n, const struct log_dir *dir,
				      struct text_list *asked)
{
	for (size_t i = 0; i < dir->n_topics && d->topics_told && !d->topics_hidden;
	     i++) {
		const char *name = dir->topics[i].name;

		if (description_topic(d, name) || text_list_has(asked, name))
			continue;
		if (asked->len == UNLISTED_TOPICS_MOST ||
		    !description_query_topic_access(d, a, n, name))
			return false;
		text_list_add(asked, name);
	}
	return true;
}

/* Returns the bytes in them; -1: unknown. */
static int64_t description_read_log_dirs(struct description *d, struct node_query *a,
					 struct queried_node *n, struct text_list *asked)
{
	struct log_dir_view v = {0};
	bool is_checked;
	int64_t bytes;

	if (node_query_reply(n, &describe_log_dirs_response, &v) < 0)
		return -1;
	/* Before version 3 of the request, a refusal is a list without directories. */
	d->topics_hidden |= v.error == KERR_CLUSTER_AUTHORIZATION_FAILED ||
			    (v.error == KERR_NONE && !v.len);
	is_checked = v.error == KERR_NONE && v.len;
	for (size_t i = 0; is_checked && i < v.len; i++)
		is_checked = description_check_log_dir(d, a, n, &v.dirs[i], asked);
	bytes = is_checked ? bytes_on(&v) : -1;
	response_release(&describe_log_dirs_response, &v);
	return bytes;
}

void description_query_log_dirs(struct description *d, struct node_query *a)
{
	struct strbuf body = STRBUF_INIT;
	struct text_list asked = {0};
	bool *responded;

	describe_log_dirs_request(&body, NULL, 0);
	responded = node_query_all(a, KAPI_DESCRIBE_LOG_DIRS, &body);
	for (size_t i = 0; i < a->len; i++)
		for (size_t k = 0; responded[i] && k < d->n_nodes; k++)
			if (d->nodes[k].id == a->nodes[i].node->id) {
				d->nodes[k].bytes = description_read_log_dirs(
					d, a, &a->nodes[i], &asked);
				break;
			}
	text_list_release(&asked);
	free(responded);
}

/* ---- the authorizer ---- */

bool broker_has_no_authorizer(struct node_query *a, struct queried_node *n)
{
	struct strbuf body = STRBUF_INIT;
	struct change_result v = {0};
	bool has_none;

	if (kconn_version(&n->conn, KAPI_DESCRIBE_ACLS, INT16_MAX) < 0)
		return false;
	describe_acls_request(&body, "any-topic.kchaos");
	has_none = node_query_read(a, n, &describe_acls_response, &body, &v) == 0 &&
		   v.error == KERR_SECURITY_DISABLED;
	response_release(&describe_acls_response, &v);
	return has_none;
}

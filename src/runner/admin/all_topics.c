/* all_topics.c - empties a cluster for the next run of a series. */
#include "runner/admin/admin.h"
#include "runner/admin/new_topics.h"
#include "runner/admin/node_query.h"

#define LIST_NS  (2 * NS_PER_S)
#define AGAIN_NS (50 * NS_PER_MS)

/* Adds those that any broker knows. False: one has not answered. */
static bool admin_list_topics(struct cluster *c, struct text_list *out)
{
	struct node_query a;
	bool is_whole;

	node_query_init(&a, c, SIDE_BROKER, NULL, LIST_NS);
	node_query_open(&a);
	is_whole = a.len == topology_brokers(cluster_topology(c));
	for (size_t i = 0; is_whole && i < a.len; i++) {
		struct metadata_view v = {0};

		is_whole = node_query_metadata(&a, &a.nodes[i], &(struct text_list){0}, 0,
					       &v) == 0;
		for (size_t k = 0; k < v.topics.len; k++)
			text_list_add_once(out, v.topics.rows[k].name);
		response_release(&metadata_response, &v);
	}
	node_query_release(&a);
	return is_whole;
}

bool admin_lacks_topics(struct cluster *c)
{
	struct text_list topics = {0};
	bool lacks = admin_list_topics(c, &topics) && !topics.len;

	text_list_release(&topics);
	return lacks;
}

int admin_delete_all_topics(struct cluster *c, int64_t timeout_ns, struct err *e)
{
	struct text_list topics = {0};
	struct clock clock;
	bool was_there;
	int rc = 0;

	clock_start(&clock);
	(void)admin_list_topics(c, &topics); /* the wait below notices what is missing */
	for (size_t i = 0; rc == 0 && i < topics.len; i++)
		rc = admin_delete_topic(c, topics.items[i], timeout_ns, &was_there, e);
	text_list_release(&topics);
	while (rc == 0 && !admin_lacks_topics(c)) {
		if (clock_now(&clock) >= timeout_ns)
			return err_set(e, CODE_ENVIRONMENT,
				       "a broker still knows a deleted topic");
		clock_sleep_until(&clock, clock_now(&clock) + AGAIN_NS);
	}
	return rc;
}

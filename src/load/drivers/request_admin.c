/* request_admin.c - a request that needs the active controller: creates and deletes a topic. */
#include "load/drivers/request.h"

/* The time limit of the broker is a little shorter than that of kchaos, so that its response still arrives. */
static int32_t broker_timeout_ms(const struct request_client *a, int64_t until_ns)
{
	int64_t left = (until_ns - control_now(a->control)) / NS_PER_MS;

	return left > 10 ? (int32_t)(left - left / 10) : 1;
}

/* Sends a change to the controller. `done`: the error that means that an earlier request has made it. False: `out` has
 * the reason. */
static bool request_change(struct request_client *a, struct kconn *c,
			   const struct response *m, struct strbuf *body, int done,
			   int64_t until_ns, struct request_result *out)
{
	struct change_result result;
	struct wire_reader r;
	struct err e = {0};

	if (!request_exchange(a, c, m->api, body, until_ns, &r, out))
		return false;
	if (response_read(m, &r, &result, &e) < 0) {
		request_fail_unreadable(c, out);
		return false;
	}
	request_set_answered(out, result.error == done ? 0 : result.error, -1);
	response_release(m, &result);
	return out->outcome == OUTCOME_ACKED;
}

static bool request_create_topic(struct request_client *a, struct kconn *c,
				 int64_t until_ns, struct request_result *out)
{
	struct topic_plan topic = {.name = a->own, .partitions = 1, .replication = 1};
	struct strbuf body = STRBUF_INIT;

	create_topics_request(&body, &topic, broker_timeout_ms(a, until_ns));
	a->leftover = true;
	return request_change(a, c, &create_topics_response, &body,
			      KERR_TOPIC_ALREADY_EXISTS, until_ns, out);
}

static bool request_delete_topic(struct request_client *a, struct kconn *c,
				 int64_t until_ns, struct request_result *out)
{
	struct strbuf body = STRBUF_INIT;

	out->outcome = OUTCOME_UNKNOWN; /* until this request has a response, too */
	delete_topics_request(&body, a->own, broker_timeout_ms(a, until_ns));
	a->leftover = !request_change(a, c, &delete_topics_response, &body,
				      KERR_UNKNOWN_TOPIC_OR_PARTITION, until_ns, out);
	return !a->leftover;
}

void request_admin(struct request_client *a, int64_t until_ns, struct request_result *out)
{
	struct kconn *c = request_connect_any(a, until_ns, out);

	if (!c)
		return;
	if (!request_create_topic(a, c, until_ns, out) ||
	    !request_delete_topic(a, c, until_ns, out))
		request_next_broker(a);
}

void request_admin_clean_up(struct request_client *a)
{
	int64_t until = control_now(a->control) + REQUEST_CLEAN_UP_NS;
	struct request_result none = {.offset = -1};
	struct kconn *c;

	a->is_final = true;
	c = request_connect_any(a, until, &none);
	if (c)
		(void)request_delete_topic(a, c, until,
					   &none); /* else removed with the cluster */
}

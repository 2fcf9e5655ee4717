/*
 * request_admin.c - a request that the quorum must commit: a new value for a setting of an empty topic.
 *
 * The topic is created in the warm-up, and deleted after the run. A deletion during the run would prolong outages: a
 * broker applies no further metadata until its group coordinator has removed the topic's offsets, or 5 s have passed.
 */
#include "base/log.h"
#include "model/kafka/kafka_error.h"
#include "runner/load/drivers/request.h"

/* It has no effect on a topic without records. The values count up from Kafka's default. */
#define PROBED_SETTING "delete.retention.ms"
enum { PROBED_DEFAULT = 86400000 };

enum { PROBE_REPLICAS = 3 };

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

	/* until this request has a response, too */
	out->outcome = OUTCOME_UNKNOWN;
	out->error = 0;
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

/* With three replicas and a minimum of one, the stop of a broker does not make it an offline partition. */
static bool request_create_topic(struct request_client *a, struct kconn *c,
				 int64_t until_ns, struct request_result *out)
{
	struct topic_plan topic = {.name = a->own, .partitions = 1};

	topic.replication = a->n_conns < PROBE_REPLICAS ? (int)a->n_conns
							: PROBE_REPLICAS;
	params_set(&topic.config, "min.insync.replicas", "1", 0);
	a->admin.may_have_topic = true;
	do { /* some brokers may never have registered */
		struct strbuf body = STRBUF_INIT;

		create_topics_request(&body, &topic, broker_timeout_ms(a, until_ns));
		a->admin.has_topic = request_change(a, c, &create_topics_response, &body,
						    KERR_TOPIC_ALREADY_EXISTS, until_ns,
						    out);
	} while (out->error == KERR_INVALID_REPLICATION_FACTOR &&
		 --topic.replication > 0);
	params_release(&topic.config);
	return a->admin.has_topic;
}

/* Sets the value after the last acknowledged one. */
static bool request_set_next_value(struct request_client *a, struct kconn *c,
				   int64_t until_ns, struct request_result *out)
{
	struct strbuf body = STRBUF_INIT;
	char value[24];

	(void)snprintf(value, sizeof(value), "%lld", PROBED_DEFAULT + 1LL + a->count);
	alter_configs_request(&body, a->own, PROBED_SETTING, value);
	a->admin.is_in_doubt = !request_change(a, c, &alter_configs_response, &body,
					       KERR_NONE, until_ns, out);
	a->count += !a->admin.is_in_doubt;
	return !a->admin.is_in_doubt;
}

/*
 * Without a controller, a broker keeps requests for up to 60 s. It forwards them one by one, ahead of its own requests for
 * producer ids. So all of them have the same value, which Kafka writes only once. For the same reason, the response to a
 * repeated value proves no write, and a new one follows.
 */
static bool request_write_setting(struct request_client *a, struct kconn *c,
				  int64_t until_ns, struct request_result *out)
{
	if (a->admin.is_in_doubt && !request_set_next_value(a, c, until_ns, out))
		return false;
	return request_set_next_value(a, c, until_ns, out);
}

/*
 * A user who may not change settings asks for the existing topic again. Only the active controller responds to that, and
 * only when the quorum has committed all that it has written so far.
 */
static bool request_write_metadata(struct request_client *a, struct kconn *c,
				   int64_t until_ns, struct request_result *out)
{
	if (a->admin.is_denied)
		return request_create_topic(a, c, until_ns, out);
	if (!a->admin.has_topic && !request_create_topic(a, c, until_ns, out))
		return false;
	if (request_write_setting(a, c, until_ns, out))
		return true;
	if (a->count == 0 && (out->error == KERR_TOPIC_AUTHORIZATION_FAILED ||
			      out->error == KERR_POLICY_VIOLATION ||
			      out->error == CLIENT_ERR_UNSUPPORTED)) {
		log_info(
			"load",
			"workload '%s' may not change settings of topic '%s' (%s); its requests need the active controller, but write nothing",
			a->plan->name, a->own, KERR_TEXT(out->error));
		a->admin.is_denied = true;
	}
	return (a->admin.is_denied || out->error == KERR_UNKNOWN_TOPIC_OR_PARTITION) &&
	       request_create_topic(a, c, until_ns, out);
}

/* With ZooKeeper, brokers do not forward changes, so each is tried until one is the controller. */
static bool request_missed_controller(const struct kconn *c,
				      const struct request_result *out)
{
	return out->error == KERR_NOT_CONTROLLER &&
	       !api_versions_have_quorum(&c->versions);
}

void request_admin(struct request_client *a, int64_t until_ns, struct request_result *out)
{
	for (size_t i = 0; i < a->n_conns; i++) {
		struct kconn *c = request_connect_any(a, until_ns, out);

		if (!c || request_write_metadata(a, c, until_ns, out))
			return;
		request_next_broker(a);
		if (!request_missed_controller(c, out))
			return;
	}
}

void request_admin_clean_up(struct request_client *a)
{
	int64_t until = control_now(a->control) + REQUEST_CLEAN_UP_NS;
	struct request_result none = {.offset = -1};

	a->is_final = true;
	/* If this fails, it is removed with the cluster, or by the journal of an adopted one. */
	for (size_t i = 0; i < a->n_conns; i++) {
		struct kconn *c = request_connect_any(a, until, &none);
		struct strbuf body = STRBUF_INIT;

		if (!c)
			return;
		delete_topics_request(&body, a->own, broker_timeout_ms(a, until));
		(void)request_change(a, c, &delete_topics_response, &body, KERR_NONE,
				     until, &none);
		if (!request_missed_controller(c, &none))
			return;
		request_next_broker(a);
	}
}

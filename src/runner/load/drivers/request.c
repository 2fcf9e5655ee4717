#include "runner/load/drivers/request.h"

#include "base/mem.h"
#include "model/plan/setup_values.h"

static void add_conn(struct request_client *a, const struct node *n)
{
	struct kconn *c = GROW(a->conns, a->n_conns);

	node_conn_init(c, a->control->topology, n, ROLE_BROKER, "kchaos-ask");
}

static void add_conns(struct request_client *a, int place)
{
	const struct topology *t = a->control->topology;

	for (size_t i = 0; i < t->len; i++)
		if (t->nodes[i].broker.host &&
		    (place == REQUEST_ANY_BROKER || i == (size_t)place))
			add_conn(a, &t->nodes[i]);
}

static void add_joined_conns(struct request_client *a)
{
	const struct topology *t = a->control->topology;
	struct topology all = {0};

	if (!t->addresses)
		return;
	topology_add_brokers(&all, t->addresses, topology_protocol(t));
	for (size_t i = 0; i < all.len; i++)
		if (!request_conn_to(a, all.nodes[i].id))
			add_conn(a, &all.nodes[i]);
	topology_release(&all);
}

void request_client_open(struct request_client *a, struct control *control,
			 const struct workload_plan *plan, int place)
{
	*a = (struct request_client){.control = control, .plan = plan};
	if (plan->ask == OPERATION_HTTP)
		request_http_open(a);
	else if (plan->ask == OPERATION_COMMAND)
		request_command_open(a);
	else if (plan->ask != OPERATION_NEW_CLIENT && plan->ask != OPERATION_RECORD)
		add_conns(a, place);
	a->own = workload_resource_name(plan);
}

void request_client_close(struct request_client *a)
{
	if (a->admin.may_have_topic)
		request_admin_clean_up(a);
	a->is_final = true;
	request_group_leave(a);
	for (size_t i = 0; i < a->n_conns; i++)
		kconn_release(&a->conns[i]);
	request_http_close(a);
	request_command_close(a);
	request_pipe_close(a);
	request_record_close(a);
	strbuf_release(&a->refusal);
	free(a->conns);
	free(a->own);
	*a = (struct request_client){0};
}

char *request_fill(const struct request_client *a, const char *text)
{
	char *with_id = request_id_fill(text, &a->ids, a->seq);
	char *filled = setup_values_fill(&a->control->setup_values, with_id);

	free(with_id);
	return filled;
}

struct pair_list request_headers(const struct request_client *a)
{
	const struct params *planned = &a->plan->headers;
	struct pair_list all = {0};

	for (size_t i = 0; i < planned->len; i++) {
		char *value = request_fill(a, planned->item[i].text);

		pair_list_set(&all, planned->item[i].name, value);
		free(value);
	}
	return all;
}

static void metadata_answer(const struct request_client *a, const struct metadata_view *v,
			    struct request_result *out)
{
	const struct topic_plan *plan = plan_topic(a->control->plan, a->plan->topic);
	const struct topic_row *t = topic_list_find(&v->topics, a->plan->topic);
	int64_t sum = 0;

	if (!t || t->error) {
		request_set_answered(out, t ? t->error : KERR_UNKNOWN_TOPIC_OR_PARTITION,
				     -1);
		return;
	}
	for (int p = 0; plan && p < plan->partitions; p++) {
		const struct partition_row *row = topic_row_partition(t, p);

		sum += row ? row->epoch : -1;
	}
	request_set_answered(out, 0, sum);
}

static void ask_metadata(struct request_client *a, int64_t until_ns,
			 struct request_result *out)
{
	struct strbuf body = STRBUF_INIT;
	struct metadata_view v = {0};
	struct wire_reader r;
	struct err e = {0};

	metadata_request(&body, a->plan->topic);
	if (!request_exchange(a, a->conns, KAPI_METADATA, &body, until_ns, &r, out))
		return;
	if (response_read(&metadata_response, &r, &v, &e) < 0) {
		request_fail_unreadable(a->conns, out);
		return;
	}
	metadata_answer(a, &v, out);
	response_release(&metadata_response, &v);
}

static void ask_describe(struct request_client *a, int64_t until_ns,
			 struct request_result *out)
{
	struct strbuf body = STRBUF_INIT;
	struct quorum_view v = {0};
	struct wire_reader r;
	struct err e = {0};

	describe_quorum_request(&body);
	if (!request_exchange(a, a->conns, KAPI_DESCRIBE_QUORUM, &body, until_ns, &r,
			      out))
		return;
	if (response_read(&describe_quorum_response, &r, &v, &e) < 0) {
		request_fail_unreadable(a->conns, out);
		return;
	}
	request_set_answered(out, v.error, v.epoch);
	response_release(&describe_quorum_response, &v);
}

static void request_via_broker(struct request_client *a, int64_t until_ns,
			       struct request_result *out)
{
	if (!request_connect(a, a->conns, until_ns, out))
		return;
	if (a->plan->ask == OPERATION_METADATA)
		ask_metadata(a, until_ns, out);
	else
		ask_describe(a, until_ns, out);
}

void request_run(struct request_client *a, int32_t partition, int64_t until_ns,
		 struct request_result *out)
{
	*out = (struct request_result){
		.outcome = OUTCOME_UNKNOWN, .offset = -1, .done_ns = NEVER};
	if (a->plan->ask == OPERATION_ADMIN || a->plan->ask == OPERATION_GROUP)
		add_joined_conns(a);
	if (a->plan->ask == OPERATION_NEW_CLIENT)
		request_new_client(a, partition, until_ns, out);
	else if (a->plan->ask == OPERATION_ADMIN)
		request_admin(a, until_ns, out);
	else if (a->plan->ask == OPERATION_GROUP)
		request_group(a, until_ns, out);
	else if (a->plan->ask == OPERATION_HTTP)
		request_http(a, until_ns, out);
	else if (a->pipe)
		request_pipe(a, until_ns, out);
	else if (a->plan->ask == OPERATION_COMMAND)
		request_command(a, until_ns, out);
	else if (a->plan->ask == OPERATION_RECORD)
		request_record(a, until_ns, out);
	else
		request_via_broker(a, until_ns, out);
	if (out->done_ns == NEVER)
		out->done_ns = control_now(a->control);
}

#include "runner/admin/reported_settings.h"

#include "base/mem.h"
#include "base/word_list.h"
#include "kafka/client/call.h"
#include "runner/admin/node_query.h"

#define REPORTED_SETTINGS_NS (10 * NS_PER_S)

/* Those of enum config_source up to this one are dynamic. */
enum { CONFIG_OF_ALL_NODES = 3 };

struct settings_question {
	const char *topic; /* NULL: the node that is asked */
	struct params *out;
};

static enum query_result reported_settings_ask(struct node_query *a,
					       struct queried_node *n, void *arg,
					       struct err *e)
{
	const struct settings_question *q = arg;
	int last_dynamic = q->topic ? (int)CONFIG_OF_TOPIC : (int)CONFIG_OF_ALL_NODES;
	struct strbuf body = STRBUF_INIT;
	struct config_view v = {0};
	int16_t error;

	if (q->topic)
		describe_configs_request(&body, q->topic, NULL);
	else
		describe_node_configs_request(&body, n->node->id);
	if (node_query_read(a, n, &describe_configs_response, &body, &v) < 0)
		return QUERY_TRY_NEXT;
	error = v.error;
	for (size_t i = 0; error == KERR_NONE && i < v.len; i++)
		if (v.rows[i].value)
			params_set(q->out, v.rows[i].name, v.rows[i].value,
				   v.rows[i].source <= last_dynamic ? REPORTED_DYNAMIC
				   : v.rows[i].source == CONFIG_OF_DEFAULT
					   ? REPORTED_DEFAULT
					   : REPORTED_STATIC);
	response_release(&describe_configs_response, &v);
	if (error == KERR_NONE)
		return QUERY_ANSWERED;
	if (kafka_error_is_transient(error))
		return QUERY_TRY_NEXT;
	(void)err_set(e, CODE_NOT_READ, "the node refuses to describe settings");
	return QUERY_REFUSED;
}

static bool reported_settings_read(struct cluster *c, enum side side,
				   const struct ids *only, struct settings_question q)
{
	struct err ignored = {0};
	struct node_query a;

	node_query_init(&a, c, side, only, REPORTED_SETTINGS_NS);
	if (a.len)
		(void)node_query_in_turn(&a, reported_settings_ask, &q, &ignored);
	node_query_release(&a);
	return q.out->len > 0;
}

bool admin_node_settings(struct cluster *c, const struct node *n, struct params *out)
{
	struct ids only = {0};
	bool is_read;

	ids_add(&only, n->id);
	is_read = reported_settings_read(
		c, (n->roles & ROLE_BROKER) ? SIDE_BROKER : SIDE_CONTROLLER, &only,
		(struct settings_question){.out = out});
	ids_release(&only);
	return is_read;
}

bool admin_topic_settings(struct cluster *c, const char *topic, struct params *out)
{
	return reported_settings_read(c, SIDE_BROKER, NULL,
				      (struct settings_question){topic, out});
}

/* A broker describes only its own settings. */
const struct node *admin_broker_at(const struct topology *t, uint16_t port)
{
	constexpr int64_t call_ms = 1000;
	SCOPED(kconn_release) struct kconn conn;
	struct err silent = {};

	kconn_init(&conn, "127.0.0.1", port, "kchaos-listeners");
	for (const struct node *n = t->nodes; n < t->nodes + t->len; n++) {
		struct config_view view = {};

		if (kcall_open(&conn, call_ms, &silent) < 0 ||
		    kcall_node_configs(&conn, n->id, &view, call_ms, &silent) < 0)
			return nullptr;

		bool is_its = view.error == KERR_NONE;

		response_release(&describe_configs_response, &view);
		if (is_its)
			return n;
	}
	return nullptr;
}

bool logged_node_settings(const char *log, struct params *out)
{
	enum { LOGGED_MAX = 5000 };
	char *copy = xstrdup(log), *rest = NULL;
	bool is_inside = false;

	for (char *line = strtok_r(copy, "\r\n", &rest); line && out->len < LOGGED_MAX;
	     line = strtok_r(NULL, "\r\n", &rest)) {
		char *equals = strstr(line, " = ");

		if (*line != '\t') {
			is_inside = strstr(line, " KafkaConfig values:") != NULL;
		} else if (is_inside && equals &&
			   !word_list_has("null [hidden]", equals + 3)) {
			*equals = '\0';
			params_set(out, line + 1, equals + 3, REPORTED_STATIC);
		}
	}
	free(copy);
	return out->len > 0;
}

#include "model/run/bootstrap_failure.h"

#include "base/strbuf.h"

bool line_is_bootstrap_failure(const char *line)
{
	static const char *const words[] = {
		/* kafka-python and aiokafka */
		"Unable to bootstrap from", "NoBrokersAvailable",
		/* librdkafka */
		"/bootstrap: Connect to", "/bootstrap: Failed to resolve",
		/* Java */
		"Bootstrap broker ", "from bootstrap.servers as DNS resolution failed",
		/* KafkaJS */
		"Failed to connect to seed broker"};

	for (size_t i = 0; i < ARRAY_LEN(words); i++)
		if (strstr(line, words[i]))
			return true;
	return false;
}

bool topology_may_serve_at(const struct topology *t, const struct bootstrap_server *s)
{
	for (const struct node *n = t->nodes; n < t->nodes + t->len; n++) {
		const struct address *a = &n->broker;

		if (!(n->roles & ROLE_BROKER))
			continue;
		if (server_is_local(s) ? a->port == s->port
				       : a->host && strcmp(a->host, s->host) == 0)
			return true;
	}
	return topology_is_external(t);
}

bool topology_has_controller_at(const struct topology *t, int port)
{
	for (const struct node *n = t->nodes; n < t->nodes + t->len; n++)
		if (n->controller.port == port && n->controller.host &&
		    strcmp(n->controller.host, "127.0.0.1") == 0)
			return true;
	return false;
}

char *bootstrap_failure_addresses(const struct topology *t, const char *line)
{
	struct server_list all = {0};
	bool is_foreign = true;
	char *text;

	if (line_is_bootstrap_failure(line))
		server_list_find(line, &all);
	for (size_t i = 0; i < all.len; i++)
		is_foreign &= !topology_may_serve_at(t, &all.items[i]);
	text = all.len && is_foreign ? server_list_text(&all) : NULL;
	server_list_release(&all);
	return text;
}

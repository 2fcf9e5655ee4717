#include "cli/open/node_access.h"

#include "base/log.h"

int node_access_join(struct cluster *c, char **out_line, struct err *e)
{
	if (cluster_plan_join(c, false, out_line, e) < 0)
		return -1;
	return *out_line ? cluster_join_network(c, *out_line, e) : 0;
}

int node_access_join_and_stay(struct cluster *c, struct err *e)
{
	char *line = NULL;
	int rc = node_access_join(c, &line, e);

	free(line);
	return rc;
}

void node_access_leave(struct cluster *c, char *line)
{
	struct strbuf did = STRBUF_INIT;
	struct err e = {0};

	if (line && cluster_leave_network(c, line, &did, &e) < 0)
		log_warning(CODE_NOT_HEALED, "cluster", "%s; 'kchaos down' tries again",
			    e.msg);
	strbuf_release(&did);
	free(line);
}

static void wake(UNUSED void *arg)
{
	/* Nothing to do: the command is short, ends normally and then reports the signal. */
}

int node_access_begin(struct node_access *v, struct cluster *c, struct err *e)
{
	*v = (struct node_access){.cluster = c};
	if (cluster_plan_join(c, false, &v->line, e) < 0)
		return -1;
	if (!v->line)
		return 0;
	if (signals_begin(&v->signals, wake, NULL, e) < 0) {
		free(v->line);
		return -1;
	}
	if (cluster_join_network(c, v->line, e) == 0)
		return 0;
	node_access_leave(c, v->line);
	signals_end(&v->signals);
	return -1;
}

int node_access_end(struct node_access *v, struct err *e)
{
	if (!v->line)
		return 0;
	node_access_leave(v->cluster, v->line);
	signals_end(&v->signals);
	return signals_seen(&v->signals) ? err_set(e, CODE_INTERRUPTED, "interrupted")
					 : 0;
}

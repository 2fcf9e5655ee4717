/* problem_logs.c - the line in which a process that lives on tells of its problem. An exit has its own (cluster/exits.c). */
#include "analyse/application/acceptance.h"
#include "analyse/application/application_times.h"
#include "analyse/application/arrivals.h"
#include "analyse/application/durations.h"
#include "base/mem.h"
#include "model/kafka/log_cause.h"

enum { PROBLEM_LINE_CHARS = 300 };

/* When the largest loss of the problem happened; empty: that is not known. */
static struct span problem_loss_time(const struct findings *f,
				     const struct client_problem *p)
{
	const struct arrival_finding *ids =
		p->example.kind == REF_RECORD ? findings_arrivals(f, p->example.workload)
					      : NULL;

	for (size_t i = 0; ids && i < ids->n_groups; i++) {
		const struct arrival_group *g = &ids->groups[i];

		if (g->damage.kind == DAMAGE_LOST && g->first_seq == p->example.number)
			return (struct span){g->damage.from_ns,
					     g->damage.to_ns + CLIENT_REACTS_NS};
	}
	return (struct span){0};
}

/* Empty: its log would not tell. */
static struct span problem_log_time(const struct findings *f,
				    const struct application_client *c,
				    const struct client_problem *p)
{
	if ((p->kind == PROBLEM_NEVER_BACK || p->kind == PROBLEM_NO_FAILOVER) &&
	    span_ns(c->still))
		return (struct span){c->still.from_ns - PAUSE_ONSET_SLACK_NS,
				     c->still.to_ns};
	if (p->kind == PROBLEM_SKIPPED || p->kind == PROBLEM_UNCHECKED_SEND ||
	    p->kind == PROBLEM_UNCHECKED_WRITE)
		return problem_loss_time(f, p);
	return (struct span){0};
}

/* A log that cannot be read has no lines. */
static void client_read_log(const struct findings *f, const struct application_client *c,
			    struct node_log_line **out, size_t *out_len)
{
	const struct node *service = topology_any_by_name(&f->run->header.topology,
							  client_owner(c));
	struct node program = {.id = NO_NODE,
			       .name = xasprintf("%s.program", client_owner(c))};

	if (!f->run->dir || (!service && !c->program) ||
	    run_container_log(f->run, service ? service : &program, out, out_len,
			      &(struct err){0}) < 0)
		*out_len = 0;
	free(program.name);
}

/* A thread dies of its last new error, and records are dropped from the first one on. */
static struct message problem_find_line(const struct client_problem *p, struct span when,
					const struct node_log_line *lines, size_t len)
{
	struct strbuf before = STRBUF_INIT, within = STRBUF_INIT;
	struct message m = MESSAGE_NONE;
	char *line;

	for (size_t i = 0; i < len && lines[i].at_ns <= when.to_ns; i++)
		strbuf_addf(lines[i].at_ns < when.from_ns ? &before : &within, "%s\n",
			    lines[i].text);
	line = log_new_error(strbuf_text(&before), strbuf_text(&within),
			     problem_anomaly(p->kind) == ANOMALY_NO_RECOVERY,
			     PROBLEM_LINE_CHARS);
	if (line)
		m = message_text(line);
	free(line);
	strbuf_release(&before);
	strbuf_release(&within);
	return m;
}

void find_problem_logs(const struct findings *f, struct application *a)
{
	for (struct application_client *c = a->clients;
	     c && c < a->clients + a->n_clients; c++)
		for (size_t i = 0; i < c->n_problems; i++) {
			struct span when = problem_log_time(f, c, &c->problems[i]);
			struct node_log_line *lines = NULL;
			size_t len = 0;

			if (span_ns(when) > 0)
				client_read_log(f, c, &lines, &len);
			c->problems[i].log_line = problem_find_line(&c->problems[i], when,
								    lines, len);
			c->problems[i].is_unexplained &= !c->problems[i].log_line.en;
			if (c->problems[i].is_unexplained)
				c->problems[i].text = MESSAGE(APP_PASSED_OVER,
							      c->problems[i].count);
			run_log_lines_free(lines, len);
		}
}

/* problem_logs.c - the line in which a process that lives on tells of its problem. An exit has its own (cluster/exits.c). */
#include "application/analyse/clients/application_times.h"
#include "base/mem.h"
#include "base/str.h"
#include "model/kafka/log_cause.h"
#include "model/kafka/log_format.h"
#include "runner/analyse/subjects/acceptance.h"
#include "runner/analyse/subjects/durations.h"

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
			return (struct span){g->in_hand.from_ns,
					     g->in_hand.to_ns + CLIENT_REACTS_NS};
	}
	return (struct span){0};
}

/* Empty: its log would not tell. */
static struct span problem_log_time(const struct findings *f,
				    const struct application_client *c,
				    const struct client_problem *p)
{
	const struct span absence = problem_absence(c, p);

	if ((p->kind == PROBLEM_NEVER_BACK || p->kind == PROBLEM_NO_FAILOVER) &&
	    span_ns(absence))
		return (struct span){absence.from_ns - PAUSE_ONSET_SLACK_NS,
				     absence.to_ns};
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

/* "kafka2:9092: Disconnected", also with the address of the Kafka that the nodes have replaced */
static bool line_misses_broker(const struct run_header *h, const char *line)
{
	const struct topology *t = &h->topology;
	bool names_broker = false;

	if (!str_mentions(line, "connect"))
		return false;
	for (size_t i = 0; i < h->replacement.n_changes; i++)
		names_broker |= h->replacement.changes[i].kind == REPLACED_ADDRESS &&
				strstr(line, h->replacement.changes[i].subject);
	for (size_t i = 0; i < t->len; i++) {
		char *inside = xasprintf("%s:", t->nodes[i].name),
		     *outside = xasprintf(":%d", t->nodes[i].broker.port);
		char *resolved = xasprintf("%s/", t->nodes[i].name);

		names_broker |= strstr(line, inside) || strstr(line, resolved) ||
				(t->nodes[i].broker.port && strstr(line, outside));
		free(inside);
		free(outside);
		free(resolved);
	}
	return names_broker;
}

/* Each client logs that it has lost a broker. That tells something only of one that is stuck: if it gives up at that, or
 * goes on missing a broker when all are back. */
static bool line_is_of_fault(const struct findings *f, const struct client_problem *p,
			     const struct node_log_line *line, const char *previous)
{
	/* A client may see a fault before kchaos does. */
	struct span near = span_within(
		(struct span){line->at_ns - CLIENT_REACTS_NS, line->at_ns + NS_PER_S},
		(struct span){f->begin_ns, f->end_ns});
	/* Python names an exception that nothing has caught below its frames. */
	bool ends_trace = *previous == ' ' && *line->text != ' ';

	if (p->kind == PROBLEM_NO_FAILOVER ||
	    !line_misses_broker(&f->run->header, line->text))
		return false;
	return p->kind != PROBLEM_NEVER_BACK ||
	       (cluster_whole_ns(f, near) < span_ns(near) && !ends_trace &&
		!str_mentions(line->text, "crash") && !str_mentions(line->text, "fatal"));
}

/* A thread dies of its last new error, and records are dropped from the first one on. */
static struct message problem_find_line(const struct findings *f,
					const struct client_problem *p, struct span when,
					const struct node_log_line *lines, size_t len)
{
	struct strbuf before = STRBUF_INIT, within = STRBUF_INIT;
	struct message m = MESSAGE_NONE;
	char *line;

	for (size_t i = 0; i < len && lines[i].at_ns <= when.to_ns; i++)
		if (!line_is_of_fault(f, p, &lines[i], i ? lines[i - 1].text : ""))
			strbuf_addf(lines[i].at_ns < when.from_ns ? &before : &within,
				    "%s\n", lines[i].text);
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

static bool log_has_error_in(struct span when, const struct node_log_line *lines,
			     size_t len)
{
	struct strbuf text = STRBUF_INIT;
	char *line;
	bool has;

	for (size_t i = 0; i < len && lines[i].at_ns <= when.to_ns; i++)
		if (lines[i].at_ns >= when.from_ns)
			strbuf_addf(&text, "%s\n", lines[i].text);
	line = log_new_error("", strbuf_text(&text), false, PROBLEM_LINE_CHARS);
	has = line != NULL;
	free(line);
	strbuf_release(&text);
	return has;
}

void find_problem_logs(const struct findings *f, struct application *a)
{
	for (struct application_client *c = a->clients;
	     c && c < a->clients + a->n_clients; c++)
		for (size_t i = 0; i < c->n_problems; i++) {
			struct span when = problem_log_time(f, c, &c->problems[i]);
			struct node_log_line *lines = NULL;
			size_t len = 0;

			if (span_ns(when) <= 0 || c->problems[i].failure)
				continue;
			client_read_log(f, c, &lines, &len);
			c->problems[i].log_line = problem_find_line(f, &c->problems[i],
								    when, lines, len);
			c->problems[i].has_fatal_error = log_line_ends_client(
				c->problems[i].log_line.en);
			c->problems[i].keeps_failing = log_has_error_in(
				(struct span){when.to_ns - READER_SILENCE_NS,
					      when.to_ns - RESTART_STEPS_NS},
				lines, len);
			run_log_lines_free(lines, len);
		}
}

/* logged_changes.c - the changes that only the logs of the nodes show, or whose cause only they have. */
#include "runner/analyse/cluster/replay.h"

#include "base/mem.h"
#include "base/sieve.h"
#include "model/run/watched.h"

/* The first row that fits counts. */
static const struct logged_change {
	const char *words;
	/* what stands before and after the name */
	const char *before, *after;
	enum change_kind kind;
	enum change_cause cause;
} logged_changes[] = {
	{" has failed, removing it from the group", " in group ", " has failed",
	 CHANGE_MEMBER_LEFT, CHANGE_BY_SESSION_TIMEOUT},
	{"client reason: consumer poll timeout has expired", "[Group ", "] Member",
	 CHANGE_MEMBER_LEFT, CHANGE_BY_POLL_TIMEOUT},
	{" has left group through explicit", "[Group ", "] Member", CHANGE_MEMBER_LEFT,
	 CHANGE_BY_REQUEST},
	{" through explicit `LeaveGroup`", " has left group ", " through explicit",
	 CHANGE_MEMBER_LEFT, CHANGE_BY_REQUEST},
	{" removed dynamic members who haven't joined", " Group ", " removed dynamic",
	 CHANGE_MEMBER_LEFT, CHANGE_BY_REBALANCE_TIMEOUT},
	{" left the consumer group", "[GroupId ", "] ", CHANGE_MEMBER_LEFT,
	 CHANGE_BY_REQUEST},
	{" left the share group", "[GroupId ", "] ", CHANGE_MEMBER_LEFT,
	 CHANGE_BY_REQUEST},
	{"from the group because the member session expired", "[GroupId ", "] ",
	 CHANGE_MEMBER_LEFT, CHANGE_BY_SESSION_TIMEOUT},
	{"from the group because it failed to transition", "[GroupId ", "] ",
	 CHANGE_MEMBER_LEFT, CHANGE_BY_REBALANCE_TIMEOUT},
	{"client reason: cached metadata has changed", "Preparing to rebalance group ",
	 " in state ", CHANGE_REBALANCE, CHANGE_BY_NONE},
	{"Completed rollback of ongoing transaction", "transactionalId ",
	 " due to timeout", CHANGE_TRANSACTION_TIMEOUT, CHANGE_BY_NONE},
	{" due to segment deletion", "partition=", ",", CHANGE_LOG_START,
	 CHANGE_BY_RETENTION},
	{" due to client delete records request", "partition=", ",", CHANGE_LOG_START,
	 CHANGE_BY_REQUEST},
};

/* "[UnifiedLog partition=clicks-0, dir=/data] Incremented log start offset to 527 due to ..."; `replica` is changed. */
static void log_line_add_log_start(struct findings *f, const struct node_log_line *line,
				   char *replica, enum change_cause cause)
{
	static const char words[] = "Incremented log start offset to ";
	const char *number = strstr(line->text, words);
	char *dash = strrchr(replica, '-');
	struct cluster_change *c;
	int64_t offset;

	if (!number || !dash)
		return;
	*dash = '\0';
	if (!changes_cover_topic(&f->run->header.plan, replica))
		return;
	offset = strtoll(number + strlen(words), NULL, 10);
	c = changes_move_log_start(f, replica, (int32_t)strtol(dash + 1, NULL, 10),
				   offset, line->at_ns);
	if (!c || offset <= c->logged)
		return;
	c->logged = offset;
	if (c->cause == CHANGE_BY_NONE)
		c->cause = cause;
	if (line->at_ns < c->at_ns)
		c->at_ns = line->at_ns;
}

/* Each request of such a workload joins and leaves. */
static bool group_is_of_requests(const struct plan *plan, const char *group)
{
	for (size_t i = 0; i < plan->n_workloads; i++)
		if (plan->workloads[i].kind == WORKLOAD_CONSUME &&
		    plan->workloads[i].group &&
		    strcmp(plan->workloads[i].group, group) == 0)
			return false;
	return plan_owns_group(plan, group);
}

/* The line has the words of the row. False: the rest does not fit. */
static bool log_line_add_change(struct findings *f, const struct node_log_line *line,
				const struct logged_change *row)
{
	const char *from = strstr(line->text, row->before);
	const char *to = from ? strstr(from + strlen(row->before), row->after) : NULL;
	char *name;

	if (!to)
		return false;
	from += strlen(row->before);
	name = xstrndup(from, (size_t)(to - from));
	if (row->kind == CHANGE_LOG_START)
		log_line_add_log_start(f, line, name, row->cause);
	else if (line->at_ns < f->end_ns &&
		 (row->kind != CHANGE_MEMBER_LEFT ||
		  !group_is_of_requests(&f->run->header.plan, name)))
		changes_add(&f->changes, row->kind, line->at_ns, name)->cause =
			row->cause;
	free(name);
	return true;
}

/* find_log_patterns() notes it if the logs cannot be read. */
void find_logged_changes(struct findings *f)
{
	struct node_log_line *lines;
	struct err e = {0};
	size_t len;

	if (!f->run->dir ||
	    run_log_lines(f->run, f->begin_ns, INT64_MAX, &lines, &len, &e) < 0)
		return;
	for (size_t i = 0; i < len; i++) {
		struct sieve text;

		sieve_init(&text, lines[i].text);
		for (size_t k = 0; k < ARRAY_LEN(logged_changes); k++)
			if (sieve_has(&text, logged_changes[k].words) &&
			    log_line_add_change(f, &lines[i], &logged_changes[k]))
				break;
	}
	run_log_lines_free(lines, len);
}

/* tool_output_quorum.c - `kafka-metadata-quorum describe --status`, and what the text as a whole
 * shows about the quorum. */
#include "base/mem.h"
#include "base/str.h"
#include "predict/input/tool_output_reader.h"

#include <string.h>

static const char *record_value(const struct tool_reader *r)
{
	return strchr(r->record.buf, ':') + 1;
}

static int tool_refuse_value(struct tool_reader *r, const char *what)
{
	return tool_refuse(r, r->record_line,
			   "%.*s %s; save the complete output of kafka-metadata-quorum",
			   (int)(record_value(r) - r->record.buf - 1), r->record.buf,
			   what);
}

/* ---- numbers ---- */

size_t tool_number_fit(const struct tool_reader *r)
{
	const char *at = record_value(r);

	at += *at == '-';
	return (size_t)(at - r->record.buf) + strspn(at, "0123456789");
}

static int tool_number(struct tool_reader *r, int64_t *out)
{
	return str_to_int(record_value(r), out) ? 0
						: tool_refuse_value(r, "is not a number");
}

int tool_leader_end(struct tool_reader *r)
{
	int64_t id = -1;

	if (tool_number(r, &id) < 0)
		return -1;
	if (id > INT32_MAX)
		return tool_refuse_value(r, "is not a node id");
	r->out->evidence.has_no_leader |= id < 0;
	if (id >= 0 && !r->has_leader_row)
		r->out->now.leader = (int32_t)id;
	return 0;
}

/* Of several outputs, the worst counts. */
int tool_lag_end(struct tool_reader *r)
{
	int64_t lag = 0;

	if (tool_number(r, &lag) < 0)
		return -1;
	r->lag = lag > r->lag ? lag : r->lag;
	r->has_lag = true;
	return 0;
}

int tool_lag_time_end(struct tool_reader *r)
{
	int64_t ms = 0;

	if (tool_number(r, &ms) < 0)
		return -1;
	/* A voter that has never caught up with this leader has no time. */
	if (ms == -1 && r->lag > 0)
		ms = INT64_MAX;
	r->has_lag_time |= ms != -1 || r->has_lag;
	r->lag_ms = ms > r->lag_ms ? ms : r->lag_ms;
	return 0;
}

/* ---- lists of nodes ---- */

/* Up to the bracket that closes the first one. */
static size_t list_length(const char *list, bool *is_closed)
{
	size_t depth = 0, len = 0;

	while (*list == '[' && list[len] && (depth || !len)) {
		depth += list[len] == '[';
		depth -= list[len++] == ']';
	}
	*is_closed = len && !depth;
	return len;
}

size_t tool_list_fit(const struct tool_reader *r)
{
	const char *list = record_value(r);
	bool is_closed;

	return (size_t)(list - r->record.buf) + list_length(list, &is_closed);
}

/* The id at `at`, which ends before one of `ends`. NULL: there is none. */
static const char *list_take_id(const char *at, const char *ends, struct ids *out)
{
	size_t len = strspn(at, "0123456789");
	long long id = len && len <= 10 ? strtoll(at, NULL, 10) : -1;

	if (id < 0 || id > INT32_MAX || !at[len] || !strchr(ends, at[len]) ||
	    out->len == TOOL_OUTPUT_NODES_MAX)
		return NULL;
	ids_add(out, (int32_t)id);
	return at + len;
}

/* [1,2,3], or since 3.9 [{"id": 1, "directoryId": ..., "endpoints": [...]}, ...] */
static bool list_to_ids(const char *at, struct ids *out)
{
	bool is_closed;

	(void)list_length(at, &is_closed);
	if (!is_closed || at[1] == ']')
		return is_closed;
	if (at[1] != '{') {
		while (at && *at != ']')
			at = list_take_id(at + 1, ",]", out);
		return at != NULL;
	}
	while ((at = strchr(at, '{')))
		if (!str_starts(at, "{\"id\":") ||
		    !(at = list_take_id(at + strlen("{\"id\":"), ",}", out)))
			return false;
	return true;
}

struct described_replica *tool_voter(struct description *d, int32_t id)
{
	for (size_t i = 0; i < d->n_replicas; i++)
		if (d->replicas[i].is_voter && d->replicas[i].id == id)
			return &d->replicas[i];
	if (d->n_replicas >= TOOL_OUTPUT_NODES_MAX)
		return NULL;
	*GROW(d->replicas,
	      d->n_replicas) = (struct described_replica){.id = id,
							  .is_voter = true,
							  .log_end = -1,
							  .last_fetch_wall_ms = -1,
							  .last_caught_up_wall_ms = -1};
	return &d->replicas[d->n_replicas - 1];
}

static int tool_nodes_end(struct tool_reader *r, bool are_voters)
{
	struct ids ids = {0};
	bool is_read = list_to_ids(record_value(r), &ids);

	for (size_t i = 0; is_read && i < ids.len; i++)
		is_read = are_voters ? tool_voter(&r->out->now, ids.id[i]) != NULL
				     : tool_broker(r, ids.id[i]) != NULL;
	if (!are_voters)
		ids_merge(&r->status_observers, &ids);
	ids_release(&ids);
	return is_read ? 0
		       : tool_refuse_value(
				 r, "is cut, or has a value that is not a node id");
}

int tool_voters_end(struct tool_reader *r)
{
	return tool_nodes_end(r, true);
}

int tool_observers_end(struct tool_reader *r)
{
	return tool_nodes_end(r, false);
}

/* ---- the whole ---- */

static char *tool_quorum_cause(const struct tool_reader *r)
{
	if (r->quorum_error_line)
		return xasprintf("a tool failed in line %zu", r->quorum_error_line);
	if (r->mentions_quorum)
		return xstrdup("the text lacks LeaderId or CurrentVoters");
	if (r->quorum_tool_line)
		return xasprintf("a tool failed in line %zu, or its output is left out",
				 r->quorum_tool_line);
	return xstrdup("if the brokers are controllers too, no majority may be left");
}

static void tool_explain_quorum(struct tool_reader *r)
{
	char *cause = tool_quorum_cause(r);

	cluster_state_explain(
		r->out, MISSING_QUORUM, cause,
		r->out->evidence.quorum_has_failed || r->out->now.n_replicas
			? "add the output of " QUORUM_COMMAND ", which needs an active "
			  "controller, and Describe on the cluster"
			: "add the output of " QUORUM_COMMAND ", or state the voters: "
			  "--voters IDS, or --voters separate if dedicated controllers or "
			  "ZooKeeper are available");
	free(cause);
}

/* Without times, it is unknown which of a node's two directories is the present one. */
static char *tool_status_cause(const struct tool_reader *r)
{
	const struct description *d = &r->out->now;

	for (size_t i = 0; i < d->n_replicas; i++)
		if (ids_has(&r->status_observers, d->replicas[i].id))
			return xasprintf(
				"node %d is voter and observer, so it may have a new "
				"directory id and no vote",
				d->replicas[i].id);
	return xstrdup("--status shows only the controller that lags most");
}

static void tool_explain_nodes(struct tool_reader *r)
{
	if (r->table_line) {
		cluster_state_explain(
			r->out, MISSING_NODE_STATES,
			"the table of the quorum lacks the row or its times",
			"save the output of " QUORUM_COMMAND " again");
	} else if (r->out->now.n_replicas) {
		char *cause = tool_status_cause(r);

		cluster_state_explain(r->out, MISSING_NODE_STATES, cause,
				      "add the output of " QUORUM_COMMAND);
		free(cause);
	}
}

/* A voter that is listed as an observer, too, need not be a broker. */
static void tool_unmark_controllers(struct description *d)
{
	for (size_t i = 0; i < d->n_replicas; i++)
		for (size_t k = 0; d->replicas[i].is_voter && k < d->n_nodes; k++)
			if (d->nodes[k].id == d->replicas[i].id && !d->nodes[k].host &&
			    !d->nodes[k].rack && !d->nodes[k].registered)
				d->nodes[k].is_broker = false;
}

void tool_quorum_finish(struct tool_reader *r)
{
	struct evidence *e = &r->out->evidence;
	int64_t timeout_ms = r->out->settings.quorum_fetch_ns / NS_PER_MS;

	e->leaves_out_quorum = !r->mentions_quorum && !r->quorum_error_line &&
			       !r->quorum_tool_line;
	e->brokers_do_not_vote = !r->has_topic_ids && !r->has_elr;
	e->quorum_has_failed = r->quorum_error_line && !r->has_no_quorum_api;
	e->missing_voters = r->has_lag_time && r->lag_ms >= timeout_ms;
	e->voters_follow = r->has_lag_time && !e->missing_voters &&
			   r->lag_ms < NODE_SILENT_MS;
	tool_explain_quorum(r);
	tool_explain_nodes(r);
	tool_unmark_controllers(&r->out->now);
}

#include "predict/input/stated_facts.h"

#include "base/mem.h"
#include "base/str.h"
#include "predict/input/tool_output_reader.h"

#include <string.h>

static void stated_voters_apply(struct cluster_state *s, const struct ids *voters)
{
	for (size_t i = 0; i < voters->len; i++)
		(void)tool_voter(&s->now, voters->id[i]);
	s->evidence.voters_are_stated = voters->len > 0;
	s->evidence.leaves_out_quorum = s->evidence.brokers_do_not_vote = !voters->len;
	cluster_state_assume(s, "the voters are as --voters states");
	cluster_state_explain(
		s, MISSING_NODE_STATES,
		"the topics show only voters that are brokers in sync",
		"add the output of " QUORUM_COMMAND ", or state --voters separate "
		"if no broker is a voter and the controllers are available");
}

int stated_voters_add(struct cluster_state *s, const char *text, struct err *e)
{
	struct ids voters = {0};

	if (strcmp(text, "separate") != 0 &&
	    (!ids_from_text(text, strlen(text), 0, &voters) || !voters.len))
		return err_set(
			e, CODE_OPTION_VALUE,
			"'--voters %.40s' names no voters; write their node ids, such as "
			"1,2,3, or 'separate' for dedicated controllers and for ZooKeeper",
			text);
	if (s->now.n_replicas || s->evidence.quorum_has_failed)
		cluster_state_assume(
			s, "--voters, because the text has a reply about the quorum");
	else
		stated_voters_apply(s, &voters);
	ids_release(&voters);
	return 0;
}

int stated_min_isr_add(struct cluster_state *s, const char *text, struct err *e)
{
	int64_t minimum = 0;

	if (!str_to_int(text, &minimum) || minimum < 1 ||
	    minimum > TOOL_OUTPUT_REPLICAS_MAX)
		return err_set(
			e, CODE_OPTION_VALUE,
			"'--min-isr %.40s' must be the brokers' min.insync.replicas, "
			"a number from 1 to %d",
			text, TOOL_OUTPUT_REPLICAS_MAX);
	if (tool_fill_min_isr(&s->now, minimum))
		cluster_state_assume(
			s,
			"min.insync.replicas is as --min-isr states where Configs lacks it");
	else
		cluster_state_assume(
			s, "--min-isr, because the text has the minimum of each topic");
	return 0;
}

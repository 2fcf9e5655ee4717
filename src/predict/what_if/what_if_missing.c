/* what_if_missing.c - what an answer lacks, and how to get it. */
#include "base/utf8.h"
#include "predict/what_if/what_if_text.h"

enum { CAUSE_CHARS_MAX = 400 };

static const struct {
	const char *name, *what;
	/* if the source names none */
	const char *remedy;
} missing_rows[MISSING_KINDS] = {
	[MISSING_TOPICS] = {"topics", "proof that no topic is hidden",
			    "ask again when all brokers respond"},
	[MISSING_MIN_ISR] = {"min-isr", "min.insync.replicas",
			     "ask again when all brokers respond"},
	[MISSING_QUORUM] = {"quorum", "the state of the quorum",
			    "ask again; 'kafka-metadata-quorum describe --replication' "
			    "shows whether there is an active controller"},
	[MISSING_NODE_STATES] = {"node-states", "the state of",
				 "ask again in a few seconds, when the active controller "
				 "has heard from each node or has fenced it"},
	[MISSING_CURRENT_METADATA] = {"current-metadata", "current metadata",
				      "ask again, or ask another broker"},
};

const char *missing_kind_name(enum missing_kind kind)
{
	return missing_rows[kind].name;
}

void missing_text(const struct what_if *w, enum missing_kind kind, struct strbuf *out)
{
	const char *cause = w->in.evidence.why[kind].cause;

	strbuf_addstr(out, missing_rows[kind].what);
	if (kind == MISSING_NODE_STATES) {
		strbuf_addstr(out, w->uncertain.len ? " " : " the nodes");
		what_if_nodes_text(w, &w->uncertain, out);
	}
	if (!cause)
		return;
	strbuf_addstr(out, " (");
	utf8_add_escaped(out, cause, CAUSE_CHARS_MAX);
	strbuf_addch(out, ')');
}

const char *missing_remedy(const struct what_if *w, enum missing_kind kind)
{
	const char *remedy = w->in.evidence.why[kind].remedy;

	return remedy ? remedy : missing_rows[kind].remedy;
}

/* evidence.c - what stands below an answer: Kafka's own tables, the nodes, lines of their logs. */
#include "runner/report/document/answers.h"
#include "runner/report/render/escape.h"
#include "runner/report/sections/cluster_tables.h"

#include "base/format.h"
#include "base/mem.h"
#include "base/utf8.h"

enum { PARTITIONS_QUOTED = 8, LINE_QUOTED = 230 /* characters */ };

const struct description *tables_at(const struct writer *w, size_t phase)
{
	for (size_t i = 0; i < w->f->run->n_snapshots; i++)
		if (w->f->run->snapshots[i].phase == (int)phase)
			return &w->f->run->snapshots[i];
	return NULL;
}

/* Takes the text. The same text is not shown again, whatever its time. */
static void evidence_fence(struct writer *w, enum msg_id caption,
			   const struct description *d, struct strbuf *text)
{
	if (w_first_time(w, "%s", strbuf_text(text))) {
		w_paragraph(w, MESSAGE_OF(caption, w_when(w, d->at_ns)));
		w_fence(w, strbuf_text(text));
	}
	strbuf_release(text);
}

struct topic_plan recorded_topic(const struct writer *w, const char *name)
{
	for (size_t i = 0; i < w->f->run->n_snapshots; i++) {
		const struct described_topic *t = description_topic(
			&w->f->run->snapshots[i], name);

		if (t && t->n_partitions)
			return (struct topic_plan){
				.partitions = (int)t->n_partitions,
				.replication = (int)t->partitions[0].replicas.len};
	}
	return (struct topic_plan){0};
}

void evidence_topic(struct writer *w, const struct answer_query *q, size_t topic)
{
	const struct description *d = tables_at(w, q->last + 1);
	const struct described_topic *t =
		d ? description_topic(d, w->plan->topics[topic].name) : NULL;
	struct strbuf text = STRBUF_INIT;

	if (!t || !w->is_verbose)
		return;
	report_topic(t, PARTITIONS_QUOTED, &text);
	evidence_fence(w, MSG_R_TOPIC_STATUS, d, &text);
}

void evidence_quorum(struct writer *w, const struct answer_query *q)
{
	const struct description *d = tables_at(w, q->last + 1);
	struct strbuf text = STRBUF_INIT;

	if (!d || d->leader < 0 || !w->is_verbose)
		return;
	report_quorum_status(d, &text);
	evidence_fence(w, MSG_R_QUORUM_STATUS, d, &text);
}

/* ---- nodes ---- */

static enum msg_id node_row_state(const struct described_node *n)
{
	if (n->process && strcmp(n->process, "stopped") == 0)
		return MSG_STATE_STOPPED;
	if (n->process && strcmp(n->process, "paused") == 0)
		return MSG_STATE_PAUSED;
	if (n->is_broker ? n->broker_answers : n->controller_answers)
		return MSG_STATE_UP;
	return !n->is_broker && n->controller_hidden ? MSG_NO_VALUE
						     : MSG_STATE_UNRESPONSIVE;
}

static void evidence_node_row(struct writer *w, const struct description *d,
			      const struct described_node *n)
{
	struct described_share s = described_share(d, n->id);
	bool has_counts = n->is_broker && d->topics_told;
	enum msg_id role = n->id == d->leader ? MSG_ROW_CONTROLLER : MSG_R_VOTER;

	w_table_row(w, VALUES(sentence_node(w->f, n->id),
			      message_make(node_row_state(n), NULL),
			      n->is_controller ? message_make(role, NULL) : NO_VALUE,
			      has_counts ? message_number(s.leads) : NO_VALUE,
			      has_counts ? count_out_of(s.in_sync, s.replicas) : NO_VALUE,
			      n->is_broker && n->bytes >= 0 ? message_bytes(n->bytes)
							    : NO_VALUE));
}

void evidence_nodes(struct writer *w, const struct answer_query *q)
{
	const struct description *d = tables_at(w, q->last + 1);
	struct message_list internal = {0};

	if (!d || !w->is_verbose || !w_first_time(w, "nodes %zu", q->last))
		return;
	for (size_t i = 0; i < d->n_topics; i++)
		if (d->topics[i].is_internal)
			message_list_add(&internal, message_code(d->topics[i].name));
	w_paragraph(w, MESSAGE_OF(internal.len ? MSG_R_NODES_INTERNAL : MSG_R_NODES,
				  w_when(w, d->at_ns), message_list_and(&internal)));
	HEAD(w, MSG_T_NODE, MSG_T_STATE, MSG_T_IN_QUORUM, MSG_T_LEADS, MSG_T_IN_SYNC,
	     MSG_T_DISK);
	for (size_t i = 0; i < d->n_nodes; i++)
		evidence_node_row(w, d, &d->nodes[i]);
}

/* ---- logs ---- */

bool log_row_is_in(const struct log_pattern_row *row, struct span s)
{
	return row->first_ns >= s.from_ns && row->first_ns < s.to_ns;
}

/* Without the class that wrote it, "(kafka.server.ReplicaManager)", and cut if it is long. */
static const char *log_line_quoted(const char *line)
{
	char *text = plain_text(line);
	const char *logger = strrchr(text, ' ');
	size_t len = strlen(text), most;

	if (logger && logger[1] == '(' && text[len - 1] == ')' && strchr(logger, '.'))
		len = (size_t)(logger - text);
	most = utf8_skip(text, len, LINE_QUOTED);
	(void)message_pool_keep(text);
	return message_textf("%.*s%s\n", (int)most, text, most < len ? " …" : "").en;
}

void evidence_log_line(struct writer *w, const struct answer_query *q,
		       const struct log_pattern_row *row, struct span s)
{
	uint64_t count = 0;

	if (!w_first_time(w, "log %p %s", (const void *)q->question, row->line))
		return;
	for (size_t i = 0; i < w->f->n_log_patterns; i++) {
		const struct log_pattern_row *r = &w->f->log_patterns[i];

		if (r->node == row->node && log_row_is_in(r, s) &&
		    strcmp(r->words.en, row->words.en) == 0)
			count += r->count;
	}
	if (!w_first_time(w, "log %s", row->line)) {
		w_paragraph(w, MESSAGE(R_LOG_ABOVE, sentence_node(w->f, row->node),
				       row->words));
		return;
	}
	w_paragraph(w, WORDED(w, count > 1 ? MSG_R_LOG_LINES : MSG_R_LOG_LINE,
			      sentence_node(w->f, row->node), row->words,
			      w_when(w, row->first_ns), count));
	w_fence(w, log_line_quoted(row->line));
}

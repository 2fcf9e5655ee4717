/* data.c - the results for the records, and the comparison of replicas. */
#include "report/document/sections.h"
#include "report/records_story.h"

static void document_write_lost(struct writer *w, const struct reconciliation *s)
{
	const char *who = w_workload_name(w, s->workload);

	if (s->acked == 0)
		w_item(w, MSG_LOST_NO_ACKS, VALUES(who));
	else if (s->lost)
		w_item(w, MSG_LOST_SOME,
		       VALUES(who, w_number(w, s->lost), w_number(w, s->acked)));
	else if (!s->unverified)
		w_item(w, MSG_LOST_NONE, VALUES(who, w_number(w, s->acked)));
	if (s->unverified)
		w_item(w, MSG_LOST_NOBODY_KNOWS,
		       VALUES(who, w_number(w, s->acked), w_number(w, s->unverified)));
}

void write_reconciliation(struct writer *w, const struct reconciliation *s)
{
	const char *who = w_workload_name(w, s->workload);

	document_write_lost(w, s);
	w_sentences(w, story_wrong_records(w->f, s));
	if (!w->f->settled)
		return;
	if (s->duplicated)
		w_item(w, MSG_DOUBLED_SOME, VALUES(w_number(w, s->duplicated), who));
	else
		w_item(w, MSG_DOUBLED_NONE, VALUES(who));
	if (s->reordered)
		w_item(w, MSG_REORDERED_SOME, VALUES(w_number(w, s->reordered), who));
	else
		w_item(w, MSG_REORDERED_NONE, VALUES(who));
}

void write_data(struct writer *w)
{
	struct table t = records_table(w->f, w->lang);

	w_block_begin(w, "data");
	w_paragraph(w, MSG_H_DATA, NULL);
	w_paragraph(w, w->f->settled ? MSG_DATA_METHOD : MSG_DATA_UNREAD, NULL);
	if (w->f->n_reconciliations)
		w_table(w, &t);
	else
		w_paragraph(w, MSG_DATA_NO_WRITERS, NULL);
	table_clear(&t);
	for (size_t i = 0; i < w->f->n_reconciliations; i++)
		write_reconciliation(w, &w->f->reconciliations[i]);
	w_sentences(w, story_other_records(w->f));
	w_sentences(w, story_replicas(w->f));
	w_sentence(w, sentence_disks(w->f));
	strbuf_addch(w->out, '\n');
	w_paragraph(w, MSG_DATA_LIMITS, NULL);
	w_block_end(w, "data");
	w_notes_placeholder(w);
}

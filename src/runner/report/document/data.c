/* data.c - the results for the records, and the comparison of replicas. */
#include "runner/report/document/sections.h"
#include "runner/report/sections/records_story.h"

void write_data(struct writer *w)
{
	struct table t = records_table(w->f, w->lang);

	w_part_begin(w, "data");
	w_heading(w, MSG_H_DATA);
	if (findings_have_source(w->f, SOURCE_LEDGER)) {
		w_paragraph(
			w, message_make(w->f->settled ? MSG_DATA_METHOD : MSG_DATA_UNREAD,
					NULL));
		w_table(w, &t);
	} else if (!findings_have_records(w->f)) {
		w_paragraph(w, MESSAGE_PLAIN(DATA_NO_WRITERS));
	}
	table_clear(&t);
	for (struct subject s = {0}; subject_next_of(w->f, SOURCE_LEDGER, &s);)
		w_sentences(w, story_reconciliation(w->f, &s, true));
	w_sentences(w, story_other_records(w->f));
	w_section(w, SECTION_IDS, DETAIL_FULL);
	w_sentences(w, story_replicas(w->f));
	w_sentence(w, sentence_disks(w->f));
	w_paragraph(w, MESSAGE_PLAIN(DATA_LIMITS));
	w_section(w, SECTION_CAPTURE, DETAIL_FULL);
	tree_close(w->tree);
}

/*
 * section_list.h - the sections that all formats have. Each is one function from findings to blocks.
 *
 * A format chooses the level of detail. It shows every section of this list, and names only those that it puts in a
 * place of their own. So a new kind of finding needs its sentences, and a row here.
 * Pure. Owner: the caller of the tree. Threads: any. Fails: never.
 */
#ifndef REPORT_SECTIONS_SECTION_LIST_H
#define REPORT_SECTIONS_SECTION_LIST_H

#include "report/render/tree.h"
#include "report/sections/sentences.h"

/* In the order of reading: id, function, anchor on the page, label on the last screen, title. */
#define SECTIONS(X)                                                               \
	X(IDS, section_ids, "ids", "ids", SECTION_IDS)                            \
	X(CAPTURE, section_capture, "captured", "capture", CAPTURED_CLIENTS)      \
	X(REPLACED, section_replaced, "replaced", "replaced", SECTION_REPLACED)   \
	X(YOURS, section_yours, "yours", "yours", SECTION_YOURS)                  \
	X(EXITS, section_exits, "exits", "exits", SECTION_EXITS)                  \
	X(MEASUREMENT, section_measurement, "quality", "quality", PAGE_QUALITY)   \
	X(CLUSTER, section_whole_cluster, "whole", "cluster", PAGE_WHOLE_CLUSTER) \
	X(APPLICATION, section_application, "application", "", APP_TITLE)         \
	X(NEXT_STEPS, section_next_steps, "next", "next step", SECTION_NEXT_STEPS)

enum section_id {
#define SECTION_ENUM(id, function, anchor, label, title) SECTION_##id,
	SECTIONS(SECTION_ENUM)
#undef SECTION_ENUM
		SECTION_COUNT
};
#define SECTION_BIT(id) (1U << (unsigned)(id))

enum detail {
	/* What a reader of the verdict must know. */
	DETAIL_SCREEN,
	/* A sentence for each subject. */
	DETAIL_SUMMARY,
	DETAIL_FULL,
};

/* The input of a section, and the tree that receives its blocks. */
struct report {
	const struct findings *f;
	const struct verdicts *v;
	enum lang lang;
	enum detail detail;
	struct tree *tree;
};

/* Without its title. Nothing if the run has nothing for it. */
void section_add(const struct report *r, enum section_id id);
/* Each that has something, below a heading of this rank. `except`: SECTION_BIT()s. */
void sections_add_titled(const struct report *r, size_t rank, unsigned except);

const char *section_anchor(enum section_id id);
const char *section_label(enum section_id id);
const char *section_title(enum section_id id, enum lang lang);

/* As a list, with details below their sentences. Takes them. Those with SENTENCE_BAD get the mood `bad`. */
void tree_add_sentences(struct tree *t, struct sentences all, enum lang lang,
			enum style bad);

#endif

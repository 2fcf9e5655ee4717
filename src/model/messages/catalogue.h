/*
 * catalogue.h - every sentence of findings, verdicts and reports, in English and Russian side by side.
 *
 * "{0}" is the first value; "{0:record|records}" is the form of the word that goes with its number: of two
 * forms in English, of three in Russian (one, 2 to 4, 5 and more). Languages share the values, not their order.
 * "{0=one}" and "{0=одного}" write a number from 1 to 10 as a word, in the case and gender of that example.
 * Sentences that belong to a row of another table stand there in both languages, too: reasons of outages
 * (analyse/findings/reason.h), lines of node logs (analyse/cluster/log_patterns.c), errors of Kafka (model/kafka/kafka_error.c).
 * Russian uses the words of those who run Kafka: партиция, брокер, запрос, продюсер, консьюмер,
 * фолловер, лог, простой. tests/replay/reports/russian.sh finds English and the words to avoid.
 * Threads: const. Fails: never.
 */
#ifndef MESSAGES_CATALOGUE_H
#define MESSAGES_CATALOGUE_H

#include "base/lang.h"
#include "base/strbuf.h"
#include "model/messages/accepted.h"
#include "model/messages/advice.h"
#include "model/messages/application.h"
#include "model/messages/arrivals.h"
#include "model/messages/capture.h"
#include "model/messages/causes.h"
#include "model/messages/changes.h"
#include "model/messages/clients.h"
#include "model/messages/coverage.h"
#include "model/messages/document_answer.h"
#include "model/messages/document_brief.h"
#include "model/messages/document_frame.h"
#include "model/messages/document_observations.h"
#include "model/messages/document_short.h"
#include "model/messages/exits.h"
#include "model/messages/expected.h"
#include "model/messages/findings.h"
#include "model/messages/health.h"
#include "model/messages/history.h"
#include "model/messages/logs.h"
#include "model/messages/page.h"
#include "model/messages/peculiarities.h"
#include "model/messages/picture.h"
#include "model/messages/programs.h"
#include "model/messages/replacement.h"
#include "model/messages/screen.h"
#include "model/messages/series.h"
#include "model/messages/story.h"
#include "model/messages/timeline.h"
#include "model/messages/user_data.h"
#include "model/messages/verdict.h"
#include "model/messages/whole_cluster.h"

#define PHRASES(X)             \
	FINDING_PHRASES(X)     \
	VERDICT_PHRASES(X)     \
	DESIGN_PHRASES(X)      \
	FRAME_PHRASES(X)       \
	SEEN_PHRASES(X)        \
	ARRIVAL_PHRASES(X)     \
	ANSWER_PHRASES(X)      \
	REPLACEMENT_PHRASES(X) \
	SERIES_PHRASES(X)      \
	SHORT_PHRASES(X)       \
	BRIEF_PHRASES(X)       \
	STORY_PHRASES(X)       \
	CAPTURE_PHRASES(X)     \
	SCREEN_PHRASES(X)      \
	CHANGE_PHRASES(X)      \
	CAUSE_PHRASES(X)       \
	EXIT_PHRASES(X)        \
	LOG_PHRASES(X)         \
	PROGRAM_PHRASES(X)     \
	APPLICATION_PHRASES(X) \
	ACCEPTED_PHRASES(X)    \
	PECULIAR_PHRASES(X)    \
	ADVICE_PHRASES(X)      \
	TIMELINE_PHRASES(X)    \
	PAGE_PHRASES(X)        \
	PICTURE_PHRASES(X)     \
	COVERAGE_PHRASES(X)    \
	HISTORY_PHRASES(X)     \
	HEALTH_PHRASES(X)      \
	USER_DATA_PHRASES(X)   \
	EXPECTED_PHRASES(X)    \
	CLIENT_PHRASES(X)

enum msg_id {
#define PHRASE_ENUM(id, en, ru) MSG_##id,
	PHRASES(PHRASE_ENUM)
#undef PHRASE_ENUM
		MSG_COUNT
};

/* As it stands in the catalogue. */
const char *phrase_template(enum msg_id id, enum lang lang);

/* Appends the phrase; `values` ends with NULL, or is NULL where the phrase has none. */
void phrase_add(struct strbuf *out, enum msg_id id, enum lang lang,
		const char *const *values);
/* The same with a text of phrase_template(), which the caller may have changed. */
void phrase_fill(struct strbuf *out, const char *template, enum lang lang,
		 const char *const *values);

/* Which of `forms` forms a word has beside the number that `text` begins with, from 0. */
size_t phrase_form(enum lang lang, const char *text);

#endif

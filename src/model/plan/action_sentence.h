/*
 * action_sentence.h - what an action did, as a sentence with its values: "network of kafka3
 * limited to 200 KiB/s". The progress of a run and its reports use the same one.
 *
 * The sentence of an action's type has these places:
 *
 *   {0}              its nodes
 *   {key}            the value of a key
 *   [key:text]       text, if the key differs from its default; [0:text]: if there are nodes
 *   [key=word:text]  text, if the key has this value
 *   [!key:text]      text, unless the condition holds
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef MODEL_PLAN_ACTION_SENTENCE_H
#define MODEL_PLAN_ACTION_SENTENCE_H

#include "base/strbuf.h"
#include "model/plan/action.h"

struct action_words {
	const char *kind;
	/* With the values that may be shown. NULL: they are unknown. */
	const struct action_plan *plan;
	/* Names; "": none. */
	const char *nodes;
	/* The nodes that `from` selected; "": unknown, so the selector is shown. */
	const char *others;
	/* NULL: the sentence is English. Else it is Russian, and this appends a number with its unit. */
	void (*add_russian_number)(const char *text, struct strbuf *out);
};

/* Caller frees. NULL: the action is unknown, or a value of its sentence. */
char *action_sentence(const struct action_words *w);

/* The actions in the lists of a phase's `repeat` and `storm` are numbered from 1. 0, NULL: none. */
int plan_listed_number(const struct plan *p, int phase, const struct action_plan *a);
const struct action_plan *plan_listed_action(const struct plan *p, int phase, int number);

#endif

/* texts.h - the scalars of a scenario or hosts file, by what they may reveal. Threads: one. */
#ifndef SCENARIO_TEXTS_H
#define SCENARIO_TEXTS_H

#include "base/yaml/tree.h"

enum text_kind {
	TEXT_KEY,     /* the key of a part that has further texts */
	TEXT_NAME,    /* names, numbers and paths, which the analysis needs expanded */
	TEXT_PROSE,   /* descriptions and notes */
	TEXT_COMMAND, /* also URLs and bodies */
	TEXT_SETTING,
	TEXT_HEADER, /* one that may be a credential */
};

typedef void scenario_text_fn(void *arg, enum text_kind kind, const char *key,
			      struct ynode *n);
void scenario_each_text(struct ynode *root, scenario_text_fn *use, void *arg);

/* Of a text before its variables are expanded. */
bool text_has_variable(const char *written);

/* Any other header may be a credential. */
bool header_is_public(const char *name, const char *value);

#endif

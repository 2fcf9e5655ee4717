/* rewrite.h - the text of a file with some scalars and its comments changed. Its layout stays. Pure. */
#ifndef YAML_REWRITE_H
#define YAML_REWRITE_H

#include "base/yaml/tree.h"

struct yaml_edits {
	struct yaml_edit {
		const struct ynode *scalar;
		char *text;
	} * items;
	size_t len;
};

/* Takes `text`. The scalar's aliases change, too. The first edit of a scalar counts. */
void yaml_edits_add(struct yaml_edits *edits, const struct ynode *scalar, char *text);
void yaml_edits_release(struct yaml_edits *edits);

/* `change_comment` returns a text on one line, which is freed. Caller frees. */
char *yaml_rewrite(const struct yaml_doc *doc, const struct yaml_edits *edits,
		   char *(*change_comment)(const char *text));

#endif

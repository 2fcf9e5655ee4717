/* emit.h - a node of the tree as YAML again. Pure. */
#ifndef YAML_EMIT_H
#define YAML_EMIT_H

#include "base/strbuf.h"
#include "base/yaml/tree.h"

/* On one line, with aliases and merges resolved. */
void yaml_add_node(struct strbuf *out, const struct ynode *n);

#endif

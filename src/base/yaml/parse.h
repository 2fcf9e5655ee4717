/*
 * parse.h - from libyaml's events to nodes; the inside of tree.h.
 * Owner: all nodes go to the document. Threads: one. Fails: errors go to the diags.
 */
#ifndef YAML_PARSE_H
#define YAML_PARSE_H

#include <yaml.h>

#include "base/yaml/tree.h"

/* Reads doc->source into doc->root; see yaml_parse(). With `has_layers` as yaml_load_layers(). */
int parse_document(struct yaml_doc *doc, bool has_layers, struct diags *d);

/* False, with a message, if it is no text: NUL, not UTF-8, control characters. */
bool parse_check_text(const struct source *s, struct diags *d);

/* A mapping was read: reports duplicate keys, then puts in what `<<` merges. */
void parse_finish_map(struct ynode *map, struct diags *d);

/* Reports why the last call of yaml_parser_parse() failed. */
void syntax_error(const yaml_parser_t *yaml, const struct source *s, struct diags *d);

#endif

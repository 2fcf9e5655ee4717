/* json_line.h - reads a line of a run's streams, of which a run has very many. */
#ifndef RECORD_JSON_LINE_H
#define RECORD_JSON_LINE_H

#include <jansson.h>

/* As json_loadb() with JSON_REJECT_DUPLICATES, and faster for a line as kchaos writes it. */
json_t *json_line_read(const char *line, size_t n, json_error_t *why);

#endif

/* checks.h - what `kchaos doctor` found, for people and for machines. Pure; both append. */
#ifndef HELP_CHECKS_H
#define HELP_CHECKS_H

#include "base/strbuf.h"
#include "runner/cluster/checkup.h"

struct json_table;

void checks_text(const struct checkup *c, int width, struct strbuf *out);

/* An array of an object per check, which check_table describes (report/render/json_table.h). */
void checks_json(const struct checkup *c, struct strbuf *out);
extern const struct json_table check_table;

#endif

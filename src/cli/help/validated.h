/*
 * validated.h - what `kchaos validate` found in files, for machines. Pure; appends.
 */
#ifndef HELP_VALIDATED_H
#define HELP_VALIDATED_H

#include "base/yaml/diag.h"

struct json_table;

struct validated {
	const char *file; /* as it was asked for; borrowed */
	struct diags found;
};

/* An array of an object per file, which validated_table describes (report/render/json_table.h). */
void validated_json(const struct validated *files, size_t n, struct strbuf *out);
extern const struct json_table validated_table;

#endif

/* secrets.h - expands the variables of a scenario or hosts file, and keeps its secrets out of what is shown. */
#ifndef SCENARIO_SECRETS_H
#define SCENARIO_SECRETS_H

#include "yaml/interpolate.h"

/* In place of yaml_interpolate(). Afterwards yaml_text_to_show() has only harmless settings, and secret_as_written()
 * knows the commands and requests. Descriptions and notes stay as written. */
void scenario_expand(struct yaml_doc *doc, yaml_lookup_fn *lookup, void *arg,
		     struct diags *d);

/* Any other header may be a credential. */
bool header_is_public(const char *name, const char *value);

#endif

/* secrets.h - expands the variables of a scenario or hosts file, and keeps its secrets out of what is shown. */
#ifndef SCENARIO_SECRETS_H
#define SCENARIO_SECRETS_H

#include "base/lists.h"
#include "base/yaml/interpolate.h"

/* In place of yaml_interpolate(). Afterwards yaml_text_to_show() has only harmless settings, and secret_as_written()
 * knows the commands and requests. Descriptions and notes stay as written, but for their credentials. */
void scenario_expand(struct yaml_doc *doc, yaml_lookup_fn *lookup, void *arg,
		     struct diags *d);

/* ---- secret_copies.c. The results are YAML in the layout of `text`; the caller frees them. ---- */

/* For the run directory, when the Compose file has been read, too. */
char *scenario_without_secrets(const char *text);
/* For committing: with variables instead of credentials. Adds them to `variables`, with their values. */
char *scenario_with_variables(const char *text, struct pair_list *variables);

#endif

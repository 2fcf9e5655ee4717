#include "base/secret_variables.h"

#include "base/harmless.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/secret_find.h"
#include "base/spawn.h"
#include "base/str.h"

#include <ctype.h>

static bool variable_name_is_valid(const char *name)
{
	for (const char *c = name; *c; c++)
		if (!isalnum((unsigned char)*c) && *c != '_')
			return false;
	return isalpha((unsigned char)*name);
}

/* USER=postgres has the password "postgres" only by chance. */
static bool variable_may_stand_for(const char *name, const char *value)
{
	return variable_name_is_valid(name) && !value_is_harmless(name, value) &&
	       (name_is_of_credential(name) || !secret_is_ordinary(value, strlen(value)));
}

/* Of several, the first in the alphabet, so that the file is always the same. NULL: none. Caller frees. */
static char *secret_variable_in_environment(const char *value)
{
	char *found = NULL;

	for (char **entry = environ; *entry; entry++) {
		const char *equals = strchr(*entry, '=');
		char *name;

		if (!equals || strcmp(equals + 1, value) != 0)
			continue;
		name = xstrndup(*entry, (size_t)(equals - *entry));
		if (variable_may_stand_for(name, value) &&
		    (!found || strcmp(name, found) < 0)) {
			free(found);
			found = xstrdup(name);
		}
		free(name);
	}
	return found;
}

static char variable_letter(char c)
{
	return (char)(isalnum((unsigned char)c) ? toupper((unsigned char)c) : '_');
}

/* Caller frees. */
static char *variable_new_name(const struct pair_list *taken, const char *kind,
			       const char *name)
{
	char *stem = xasprintf("KCHAOS_%s_%s", kind, name + strspn(name, "-")), *numbered;

	for (char *c = stem; *c; c++)
		*c = variable_letter(*c);
	numbered = xstrdup(stem);
	for (int i = 2; pair_list_get(taken, numbered); i++) {
		free(numbered);
		numbered = xasprintf("%s_%d", stem, i);
	}
	free(stem);
	return numbered;
}

const char *secret_variable_add(struct pair_list *variables, const char *kind,
				const char *name, const char *value)
{
	char *variable;

	for (size_t i = 0; i < variables->len; i++)
		if (strcmp(variables->items[i].value, value) == 0)
			return variables->items[i].key;
	variable = secret_variable_in_environment(value);
	if (!variable || pair_list_get(variables, variable)) {
		free(variable);
		variable = variable_new_name(variables, kind, name);
	}
	*GROW(variables->items, variables->len) = (struct text_pair){variable,
								     xstrdup(value)};
	return variable;
}

size_t secret_variable_scheme_length(const char *value)
{
	const char *blank = strchr(value, ' ');
	char *variable = NULL;
	size_t len;

	if (str_starts(value, "Bearer ") || str_starts(value, "Basic ") ||
	    str_starts(value, "Token "))
		variable = secret_variable_in_environment(blank + 1);
	len = variable ? (size_t)(blank + 1 - value) : 0;
	free(variable);
	return len;
}

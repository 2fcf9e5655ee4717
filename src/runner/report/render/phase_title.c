#include "runner/report/render/phase_title.h"

#include "base/mem.h"

/* Of "5a: controller stopped" or "2. load": 2 and 1. 0: the name does not begin with a number. */
static size_t own_number_length(const char *name)
{
	size_t len = strspn(name, "0123456789");

	if (len)
		len += strcspn(name + len, " :)");
	if (len && name[len - 1] == '.')
		return len - 1;
	return name[len] == ':' || name[len] == ')' ? len : 0;
}

bool phases_have_own_numbers(const struct plan *plan, enum lang lang)
{
	for (size_t i = 0; i < plan->n_phases; i++)
		if (own_number_length(phase_name_in(&plan->phases[i], lang)))
			return true;
	return false;
}

char *phase_number_text(const struct plan *plan, size_t phase, enum lang lang)
{
	const char *name = phase_name_in(&plan->phases[phase], lang);

	return phases_have_own_numbers(plan, lang)
		       ? xstrndup(name, own_number_length(name))
		       : xasprintf("%zu", phase + 1);
}

char *phase_title_text(const struct plan *plan, size_t phase, enum lang lang)
{
	const char *name = phase_name_in(&plan->phases[phase], lang);

	return phases_have_own_numbers(plan, lang) ? xstrdup(name)
						   : xasprintf("%zu %s", phase + 1, name);
}

#include "predict/check/run_compose.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/compose_settings.h"
#include "compose/nodes/load.h"
#include "compose/service.h"

/* The variables that the run used, so that the result does not depend on the environment of
 * this process. */
static struct params recorded_variables(const struct run_header *h)
{
	const struct params *given = &h->plan.variables, *env = &h->environment;
	struct params all = {0};

	for (size_t i = 0; i < env->len; i++)
		if (str_starts(env->item[i].name, VARIABLE_PREFIX))
			params_set(&all, env->item[i].name + strlen(VARIABLE_PREFIX),
				   env->item[i].text, 0);
	for (size_t i = 0; i < given->len; i++)
		params_set(&all, given->item[i].name, given->item[i].text, 0);
	return all;
}

static void recorded_merged_files(const struct run *run, struct text_list *out)
{
	enum { MERGED_MAX = 100 };
	int64_t n = 0;

	if (!run->dir || !str_to_int(params_text(&run->header.environment,
						 "merged Compose files", "0"),
				     &n))
		return;
	for (int i = 0; i < n && i < MERGED_MAX; i++)
		text_list_take(out, xasprintf("%s/compose-%d.yaml", run->dir, i + 2));
}

struct compose *run_compose_load(const struct run *run)
{
	char *path = run->dir ? path_join(run->dir, "compose.yaml") : NULL;
	struct params variables = recorded_variables(&run->header);
	struct text_list merged = {0};
	struct compose_opts opts = {.variables = &variables,
				    .more_files = &merged,
				    .replace = &run->header.plan.replace,
				    .overrides = &run->header.plan.overrides,
				    .no_environment = true};
	struct diags ignored = {0};
	struct compose *c;

	recorded_merged_files(run, &merged);
	c = path && file_exists(path) ? compose_load(path, &opts, &ignored) : NULL;
	text_list_release(&merged);
	diags_release(&ignored);
	params_release(&variables);
	free(path);
	return c;
}

void run_add_compose_settings(struct run *run)
{
	struct compose *c = run_compose_load(run);

	effective_settings_add_compose(&run->settings, c, &run->header.topology);
	compose_free(c);
}

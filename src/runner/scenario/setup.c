/* setup.c - the user's commands between the start and the first request. */
#include "runner/scenario/build.h"

#include "base/mem.h"

static const struct bound setup_bounds[] = {
	{"timeout", NS_PER_S, 3600 * NS_PER_S, "1s to 1h"}, {0}};

void read_setup(struct build *b, const struct ynode *list)
{
	if (!ynode_is_list(list) || !read_count(b, list, MAX_ITEMS, "set-up commands"))
		return;
	yaml_foreach (e, list) {
		struct params p = {0};

		if (!ynode_is_map(e->value))
			diags_report(
				b->diags, CODE_WRONG_SHAPE, e->value,
				"an item of 'setup' must be a mapping, such as 'run: ./migrate.sh'");
		else if (read_fields(b, e->value, setup_fields, setup_bounds,
				     "an item of 'setup'", &p))
			*GROW(b->plan->setup, b->plan->n_setup) = (struct setup_step){
				xstrdup(params_text(&p, "run", "")),
				xstrdup_or_null(params_text(&p, "in", NULL)),
				params_num(&p, "timeout", 0)};
		params_release(&p);
	}
}

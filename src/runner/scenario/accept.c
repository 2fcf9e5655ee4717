/* accept.c - the findings that a team knows about. */
#include "runner/scenario/build.h"

#include "base/mem.h"
#include "runner/expect/accepted.h"

static void accepted_check(struct build *b, const struct ynode *item,
			   const struct accepted_finding *x)
{
	struct text_list kinds = {0};

	finding_kinds_list(&kinds);
	if (!text_list_has(&kinds, x->kind))
		report_unknown_kind(b, CODE_WRONG_VALUE, ynode_get(item, "finding"),
				    "finding", &kinds);
	text_list_release(&kinds);
	if (!*x->service)
		diags_report(b->diags, CODE_WRONG_VALUE, item,
			     "'service' must not be empty");
	(void)names_check_shown(b, ynode_get(item, "service"), "'service'");
	if (x->reason)
		(void)names_check_shown(b, ynode_get(item, "reason"), "'reason'");
	for (const struct accepted_finding *old = b->plan->accepted; old < x; old++)
		if (strcmp(old->kind, x->kind) == 0 &&
		    strcmp(old->service, x->service) == 0) {
			diags_report(b->diags, CODE_NAME_TWICE, item,
				     "this finding is already accepted");
			break;
		}
}

static void read_accepted_item(struct build *b, const struct ynode *item)
{
	struct params p = {0};

	if (!ynode_is_map(item)) {
		diags_report(
			b->diags, CODE_WRONG_SHAPE, item,
			"an item of 'accept' is a mapping with 'finding' and 'service'");
	} else if (read_fields(b, item, accept_fields, NULL, "an item of 'accept'", &p)) {
		struct accepted_finding *x = GROW(b->plan->accepted, b->plan->n_accepted);

		*x = (struct accepted_finding){
			xstrdup(params_text(&p, "finding", "")),
			xstrdup(params_text(&p, "service", "")),
			xstrdup_or_null(params_text(&p, "reason", NULL))};
		accepted_check(b, item, x);
	}
	params_release(&p);
}

void read_accepted(struct build *b, const struct ynode *list)
{
	if (!ynode_is_list(list) || !read_count(b, list, MAX_ITEMS, "accepted findings"))
		return;
	if (list->len && !b->plan->capture)
		diags_report(
			b->diags, CODE_KEYS_TOGETHER, list,
			"'accept' is about the findings of the capture: add 'capture: true'");
	yaml_foreach (e, list)
		read_accepted_item(b, e->value);
}

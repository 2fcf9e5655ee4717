/* scenario_list.c - the scenarios that can be run by their names. */
#include "base/layout.h"
#include "base/yaml/diag.h"
#include "cli/help/explain.h"
#include "runner/scenario/scenario.h"

static const char first_scenarios[] =
	"acks-compare|acks1-loss|chaos-storm|consumer-dies|controller-outage|disk-full|"
	"homework|leader-kill|load-test|majority-outage|minority-kill|minority-outage|"
	"one-broker|power-cut|rolling-restart|slow-network|split-brain|transactions";

static void scenario_list_add(struct table *t, const char *name, bool in_full)
{
	struct err ignored = {0};
	char *path = scenario_find(name, &ignored);
	struct diags d = {0};
	struct scenario s;

	if (!path)
		return;
	TABLE_ADD(t, name);
	if (scenario_load_adopted(&s, path, &d) < 0)
		table_add(t, "has errors; `kchaos validate %s` lists them", name);
	else
		TABLE_ADD(t, in_full && *s.plan.about ? s.plan.about
						      : plan_title_in(&s.plan, LANG_EN));
	scenario_release(&s);
	diags_release(&d);
	free(path);
}

void explain_known_scenarios(int width, bool in_full, struct strbuf *out)
{
	struct text_list names = scenario_names();
	struct table t = {.align = "ll"};
	struct strbuf others = STRBUF_INIT;

	for (size_t i = 0; i < names.len; i++)
		if (in_full || term_names_have(first_scenarios, names.items[i]))
			scenario_list_add(&t, names.items[i], in_full);
		else
			strbuf_addf(&others, "%s%s", others.len ? ", " : "",
				    names.items[i]);
	if (t.len) {
		strbuf_addstr(
			out,
			"scenarios (`kchaos explain NAME` shows the steps of one):\n");
		table_print(&t, 2, layout_columns(width), out);
		strbuf_addch(out, '\n');
	}
	if (others.len) {
		strbuf_addstr(out, "more (`kchaos run -v` describes all):\n  ");
		layout_wrap(out, strbuf_text(&others), 2, 2, layout_columns(width));
		strbuf_addch(out, '\n');
	}
	strbuf_release(&others);
	text_list_release(&names);
}

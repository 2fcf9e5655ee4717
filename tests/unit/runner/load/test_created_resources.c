/* What a run makes in a cluster, by name. */
#include "base/mem.h"
#include "base/strbuf.h"
#include "runner/load/created_resources.h"
#include "unit.h"

static struct created_resources made;

static void release(void)
{
	created_resources_release(&made);
}

static struct workload_plan *add(struct plan *p, const char *name,
				 enum workload_kind kind)
{
	struct workload_plan *w = GROW(p->workloads, p->n_workloads);

	w->name = xstrdup(name);
	w->kind = kind;
	w->topic = xstrdup("t");
	return w;
}

/* Groups before topics: "g readers, t t". */
static void check(const char *want)
{
	struct strbuf text = STRBUF_INIT;

	for (size_t i = 0; i < made.len; i++)
		strbuf_addf(&text, "%s%s %s", i ? ", " : "",
			    made.items[i].is_group ? "g" : "t", made.items[i].name);
	ck_assert_str_eq(strbuf_text(&text), want);
	strbuf_release(&text);
}

SUITE(.teardown = release);

TEST(a_run_makes_its_topics_and_groups_and_what_it_asks_with)
{
	struct plan p = {0};

	GROW(p.topics, p.n_topics)->name = xstrdup("t");
	add(&p, "writer", WORKLOAD_PRODUCE);
	add(&p, "reader", WORKLOAD_CONSUME)->group = xstrdup("readers");
	add(&p, "again", WORKLOAD_CONSUME)->group = xstrdup("readers");
	add(&p, "alone", WORKLOAD_CONSUME);
	add(&p, "office", WORKLOAD_REQUEST)->ask = OPERATION_ADMIN;
	add(&p, "desk", WORKLOAD_REQUEST)->ask = OPERATION_GROUP;
	add(&p, "eye", WORKLOAD_REQUEST)->ask = OPERATION_METADATA;
	p.seed = 0xbeef;
	add(&p, "copier", WORKLOAD_PRODUCE)->source = xstrdup("t");
	created_resources_of_plan(&p, &made);
	check("g readers, g kchaos-group-desk, g kchaos-0000beef-copier, t kchaos-admin-office, t t");
	plan_release(&p);
}

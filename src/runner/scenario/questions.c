/* questions.c - `questions:` of a scenario: the user's text, and the kind of answer. */
#include "base/mem.h"
#include "model/plan/answer_kind.h"
#include "model/plan/client_kind.h"
#include "runner/scenario/build.h"

enum { QUESTION_MAX = 2000, ID_MAX_CHARS = 20 };

static void read_phase_name(struct build *b, const struct ynode *at,
			    struct question_plan *q)
{
	const char *name = ynode_is_scalar(at) ? at->text : "";
	SCOPED(strbuf_release) struct strbuf hint = STRBUF_INIT;

	for (size_t i = 0; i < b->plan->n_phases; i++)
		if (strcmp(b->plan->phases[i].name, name) == 0) {
			ids_add(&q->phases, (int32_t)i);
			return;
		}
	diags_report(b->diags, CODE_NAME_UNKNOWN, at, "there is no phase '%.80s'%s", name,
		     did_you_mean(name, b->plan->phases, b->plan->n_phases,
				  sizeof(*b->plan->phases), &hint));
}

static void read_question_phases(struct build *b, const struct ynode *map,
				 struct question_plan *q)
{
	const struct ynode *one = ynode_get(map, "phase");

	if (one)
		read_phase_name(b, one, q);
	yaml_foreach (e, ynode_get(map, "phases"))
		read_phase_name(b, e->value, q);
}

static bool is_operation_measured(const struct plan *p, const char *name)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (strcmp(operation_name(workload_operation(&p->workloads[i])), name) ==
		    0)
			return true;
	return false;
}

/* Nodes are not known yet: the write-up says so when there is none of that name. */
static bool answer_target_exists(const struct plan *p, enum answer_of of,
				 const char *name)
{
	const struct workload_plan *w = plan_workload(p, name);

	switch (of) {
	case OF_SERVED:
		return plan_program(p, name) || (w && workload_has_due_times(w)) ||
		       (!w && is_operation_measured(p, name));
	case OF_WORKLOAD: return w;
	case OF_WRITER: return w && (w->kind == WORKLOAD_PRODUCE || workload_has_ids(w));
	case OF_READER: return w && w->kind == WORKLOAD_CONSUME && w->group;
	case OF_TOPIC: return plan_topic(p, name);
	case OF_NODE: return *name;
	case OF_NOTHING: break;
	}
	return false;
}

static void answer_check_target(struct build *b, const struct keyed_item *it,
				const struct answer_row *row)
{
	const char *of = it->value ? it->value->text : NULL;

	if (!it->value)
		return;
	if (row->of == OF_NOTHING)
		diags_report(b->diags, CODE_ANSWER_UNKNOWN, it->value,
			     "the answer '%s' stands alone", row->name);
	else if (!ynode_is_scalar(it->value) ||
		 !answer_target_exists(b->plan, row->of, of))
		diags_report(b->diags, CODE_ANSWER_UNKNOWN, it->value,
			     "behind the answer '%s' stands %s, or nothing; there is no "
			     "such '%.80s'",
			     row->name, answer_of_text(row->of), of);
}

static void read_answer(struct build *b, const struct ynode *n, struct question_plan *q)
{
	SCOPED(strbuf_release) struct strbuf scratch = STRBUF_INIT;
	struct answer_plan *a;
	enum answer_kind kind;
	struct keyed_item it;

	if (!scenario_read_item(b, n, "an answer", "outage: checkout", &it))
		return;
	kind = answer_find(it.key->text);
	if (kind == ANSWER_COUNT)
		diags_report(b->diags, CODE_ANSWER_UNKNOWN, it.key,
			     "there is no answer '%.80s'%s", it.key->text,
			     did_you_mean(it.key->text, answer_rows,
					  ARRAY_LEN(answer_rows), sizeof(answer_rows[0]),
					  &scratch));
	else
		answer_check_target(b, &it, &answer_rows[kind]);
	a = GROW(q->answers, q->n_answers);
	a->kind = xstrdup(it.key->text);
	a->of = ynode_is_scalar(it.value) ? xstrdup(it.value->text) : NULL;
}

static void read_question(struct build *b, const struct ynode *map)
{
	struct question_plan *q = GROW(b->plan->questions, b->plan->n_questions);
	const struct ynode *answers = ynode_get(map, "answer");
	SCOPED(params_release) struct params p = {0};

	if (!ynode_is_map(map)) {
		diags_report(b->diags, CODE_WRONG_SHAPE, map,
			     "a question is a mapping such as {ask: Who leads?, answer: "
			     "[controller]}, not %s",
			     ynode_kind_name(map));
		return;
	}
	q->line = (int)map->pos.line;
	if (read_fields(b, map, question_fields, NULL, "a question", &p)) {
		prose_read(b, ynode_get(map, "ask"), "a question", QUESTION_MAX, &q->ask,
			   &q->ask_ru);
		read_question_phases(b, map, q);
		if (params_get(&p, "id") &&
		    scenario_check_name(b, ynode_get(map, "id"),
					params_text(&p, "id", ""), "a question's id",
					ID_MAX_CHARS))
			q->id = xstrdup(params_text(&p, "id", ""));
		q->yes_if = xstrdup_or_null(params_text(&p, "yes_if", NULL));
		if (read_count(b, answers, MAX_ITEMS, "answers"))
			yaml_foreach (e, answers)
				read_answer(b, e->value, q);
	}
}

void read_questions(struct build *b, const struct ynode *list)
{
	if (!ynode_is_list(list) || !read_count(b, list, MAX_ITEMS, "questions"))
		return;
	yaml_foreach (e, list)
		read_question(b, e->value);
}

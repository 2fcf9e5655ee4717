#include "runner/expect/accepted.h"

void finding_kinds_list(struct text_list *out)
{
#define PROBLEM_NAME(id, name, anomaly) text_list_add(out, name);
	PROBLEM_KINDS(PROBLEM_NAME)
#undef PROBLEM_NAME
}

void evaluation_accept(struct evaluation *j, struct measured_value *r)
{
	j->is_accepted = true;
	r->value = r->limit;
	r->observed = MESSAGE(ACCEPTED_BUG, r->observed);
}

void evaluation_add_requests(struct evaluation *j, struct measured_value *r,
			     enum anomaly anomaly, struct doubt doubt)
{
	if (r->value > r->limit && findings_accept_problems(j->f, anomaly))
		evaluation_accept(j, r);
	if (r->value <= r->limit)
		r->caveat = doubt.code ? caveat_new(doubt.code, doubt.text)
				       : evaluation_scope_caveat(j);
	evaluation_add(j, r);
}

void sentence_add_accepted(struct message *sentence, const struct findings *f)
{
	const struct application *a = subject_of_capture(f).application;
	struct message names = MESSAGE_NONE;
	size_t unused = 0;

	for (size_t i = 0; a && !findings_idle_ns(f) && i < a->n_acceptances; i++)
		if (a->acceptances[i].state == ACCEPTANCE_FOUND)
			message_append(&names, ", ",
				       acceptance_name(&a->acceptances[i].of));
		else
			unused++;
	if (names.en)
		message_append(sentence, "; ", MESSAGE(ACCEPTED_BUG, names));
	if (unused)
		message_append(sentence, "; ", MESSAGE(ACCEPTED_UNUSED, unused));
}

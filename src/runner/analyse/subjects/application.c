#include "runner/analyse/subjects/application.h"

static const struct {
	const char *name;
	enum anomaly anomaly;
} problem_rows[] = {
#define PROBLEM_ROW(id, name, anomaly) {name, ANOMALY_##anomaly},
	PROBLEM_KINDS(PROBLEM_ROW)
#undef PROBLEM_ROW
};

const char *problem_kind_name(enum problem_kind kind)
{
	return problem_rows[kind].name;
}

enum anomaly problem_anomaly(enum problem_kind kind)
{
	return problem_rows[kind].anomaly;
}

bool problem_fails(const struct client_problem *p, enum anomaly anomaly)
{
	return !p->is_risk && anomaly != ANOMALY_NONE &&
	       problem_anomaly(p->kind) == anomaly;
}

bool client_has_problem(const struct application_client *c, enum problem_kind kind)
{
	for (size_t i = 0; i < c->n_problems; i++)
		if (c->problems[i].kind == kind)
			return true;
	return false;
}

bool client_lacks_program(const struct application_client *c)
{
	return c->seen && !c->seen->service && !c->seen->address && !c->program;
}

bool client_may_run_in(const struct application_client *c, const char *program)
{
	return c->program ? strcmp(c->program, program) == 0 : client_lacks_program(c);
}

bool application_explains(const struct findings *f, const struct expect_plan *x)
{
	for (size_t i = 0; f->application && i < f->application->n_clients; i++) {
		const struct application_client *c = &f->application->clients[i];

		for (size_t k = 0; k < c->n_problems; k++)
			if (problem_fails(&c->problems[k], expect_counts(x)))
				return true;
	}
	return false;
}

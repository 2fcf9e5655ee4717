/*
 * without_rule.c - the results of a run without one row of application/analyse/clients/rules.h.
 *
 *     without_rule             the name of each row, and the run that shows it
 *     without_rule RULE RUN    a list of two results.json: with all rows, and without that one
 */
#include "application/analyse/clients/rules.h"
#include "runner/analyse/analyse.h"
#include "runner/report/json/results.h"

#include <stdio.h>

static int print_results(const char *before, const struct run *run,
			 const struct judge_rule *left_out, struct err *e)
{
	struct findings f;
	struct verdicts v;
	char *json;

	if (findings_make_without(&f, run, left_out, e) < 0)
		return -1;
	verdicts_make(&v, &f, 0);
	json = report_json(&f, &v);
	(void)printf("%s%s", before, json);
	free(json);
	verdicts_release(&v);
	findings_release(&f);
	return 0;
}

static int print_both(const char *dir, const struct judge_rule *rule)
{
	struct err e = {0};
	struct run run;
	int rc = run_open(&run, dir, &e);

	if (rc == 0) {
		if (print_results("[", &run, NULL, &e) < 0 ||
		    print_results(",", &run, rule, &e) < 0)
			rc = -1;
		run_close(&run);
	}
	if (rc < 0)
		(void)fprintf(stderr, "without_rule: %s\n", e.msg);
	else
		(void)puts("]");
	return rc < 0;
}

int main(int argc, char **argv)
{
	const struct judge_rule *rule;

	for (size_t i = 0; (rule = judge_rule_at(i)); i++)
		if (argc == 1)
			(void)printf("%s %s\n", rule->name, rule->shown_by);
		else if (argc == 3 && strcmp(argv[1], rule->name) == 0)
			return print_both(argv[2], rule);
	if (argc == 1)
		return 0;
	(void)fputs("usage: without_rule [RULE RUN]\n", stderr);
	return 2;
}

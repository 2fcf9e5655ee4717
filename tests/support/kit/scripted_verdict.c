/* The analysis of a scripted run. */
#include "runner/analyse/analyse.h"
#include "runner/expect/verdict.h"
#include "scripted_run.h"
#include "unit.h"

void scripted_judge(const char *dir, struct scripted_result *out)
{
	struct strbuf actions = STRBUF_INIT;
	struct err e = {0};
	struct findings f;
	struct verdicts v;
	struct run run;

	ck_assert_msg(run_open(&run, dir, &e) == 0 && findings_make(&f, &run, &e) == 0,
		      "%s", e.msg);
	verdicts_make(&v, &f, false);
	out->overall = *verdict_name(v.overall);
	out->is_repeated_by_retry = verdicts_blame_machine(&v, &f);
	for (size_t i = 0; i < v.len; i++)
		out->verdicts[i] = *verdict_name(v.expect_result[i].verdict);
	for (size_t i = 0; i < f.n_actions; i++) {
		strbuf_addf(&actions, "%s %s", f.actions[i].kind,
			    f.actions[i].failed ? f.actions[i].code : "");
		if (!f.actions[i].failed)
			ids_text(&f.actions[i].nodes, &actions);
		strbuf_addstr(&actions, "; ");
	}
	(void)snprintf(out->actions, sizeof(out->actions), "%s", strbuf_text(&actions));
	strbuf_release(&actions);
	verdicts_release(&v);
	findings_release(&f);
	run_close(&run);
}

#include "runner/run/interim_verdict.h"

#include "base/mem.h"
#include "runner/analyse/analyse.h"
#include "runner/analyse/findings/findings.h"
#include "runner/expect/verdict.h"

static char *unserved(const struct findings *f, int phase)
{
	struct verdicts v;
	const struct expect_result *j;
	char *text = NULL;

	verdicts_make(&v, f, 0);
	j = verdicts_unserved(&v, phase);
	if (j)
		text = xstrdup(message_unserved(f, phase, j).en);
	verdicts_release(&v);
	return text;
}

char *interim_unserved_text(const char *dir, int phase, struct err *e)
{
	struct message_pool pool;
	struct findings f;
	struct run run;
	char *text = NULL;

	if (run_open(&run, dir, e) < 0)
		return NULL;
	message_pool_begin(&pool);
	if (findings_make(&f, &run, e) == 0) {
		text = unserved(&f, phase);
		findings_release(&f);
	}
	message_pool_end(&pool);
	run_close(&run);
	return text;
}

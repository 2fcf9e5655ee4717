#include "runner/report/loaded_run.h"

#include "base/file.h"
#include "base/mem.h"
#include "runner/analyse/analyse.h"
#include "runner/analyse/findings/analysis_step.h"
#include "runner/record/reader.h"
#include "runner/report/folder.h"

static int work_out(struct loaded_run *t, unsigned rigour, struct err *e)
{
	if (run_check_events(&t->run, e) < 0)
		return -1;
	if (findings_make(&t->f, &t->run, e) < 0)
		return -1;
	verdicts_make(&t->v, &t->f, rigour);
	STEP_CALL(STEP_FORECAST, find, &t->f, nullptr);
	return 0;
}

int loaded_run_open(struct loaded_run *t, const char *dir, unsigned rigour, struct err *e)
{
	*t = (struct loaded_run){0};
	if (folder_refuse_several(dir, e) < 0 || run_open(&t->run, dir, e) < 0)
		return -1;
	if (work_out(t, rigour, e) < 0) {
		run_close(&t->run);
		return -1;
	}
	t->dir = path_trimmed(dir);
	return 0;
}

void loaded_run_close(struct loaded_run *t)
{
	verdicts_release(&t->v);
	findings_release(&t->f);
	run_close(&t->run);
	free(t->dir);
	*t = (struct loaded_run){0};
}

void loaded_runs_close(struct loaded_run *runs, size_t n)
{
	while (n > 0)
		loaded_run_close(&runs[--n]);
	free(runs);
}

int loaded_runs_open(struct loaded_run **out, const char *const *dirs, size_t n,
		     unsigned rigour, struct err *e)
{
	struct loaded_run *runs = xcalloc(n, sizeof(*runs));

	for (size_t i = 0; i < n; i++)
		if (loaded_run_open(&runs[i], dirs[i], rigour, e) < 0) {
			loaded_runs_close(runs, i);
			return -1;
		}
	*out = runs;
	return 0;
}

const char *loaded_run_name(const struct loaded_run *t)
{
	return path_last(t->dir);
}

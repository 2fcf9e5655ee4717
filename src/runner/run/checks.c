/* checks.c - runs the commands of the expectations `command` and `invariant`, and records their results. */
#include "runner/run/running.h"

#include "base/mem.h"
#include "model/plan/expectation.h"
#include "runner/fault/host.h"

struct check_task {
	struct host_job job;
	struct cluster *cluster;
	/* in whose container it runs; NULL: on this machine */
	const struct node *service;
	struct strbuf output;
	struct err err;
	int exit_code, rc;
};

static void check_thread(void *arg)
{
	struct check_task *t = arg;
	const char *const argv[] = {"/bin/sh", "-c", t->job.script, NULL};

	t->rc = t->service ? cluster_exec(t->cluster, t->service, argv, t->job.timeout_ns,
					  &t->exit_code, &t->output, &t->err)
			   : host_run(&t->job, &t->exit_code, &t->output, &t->err);
}

int running_call_check(struct running_scenario *r, size_t expectation, struct event *out,
		       struct err *e)
{
	const struct params *p = &r->plan->expects[expectation].params;
	const char *service = params_text(p, "in", NULL);
	struct pair_list variables = {0};
	atomic_bool cancel = false;
	struct check_task t = {
		.job = {.script = params_text(p, "run", ""),
			.timeout_ns = params_num(p, "timeout", 0),
			.cancel = &cancel,
			.topology = r->topology,
			.variables = &variables},
		.cluster = r->cluster,
		.service = service ? topology_any_by_name(r->topology, service) : NULL};
	int64_t begin_ns = clock_now(&r->clock);
	int rc = 0;

	if (expect_is(&r->plan->expects[expectation], EXPECT_IS_INVARIANT))
		running_add_addresses(r, &variables);
	if (service && !t.service)
		t.rc = err_set(&t.err, CODE_NAME_UNKNOWN, "there is no service '%s'",
			       service);
	else
		rc = running_call(r, check_thread, &t, &cancel, e);
	*out = (struct event)EVENT(CHECK, clock_now(&r->clock));
	out->action = (int)expectation;
	out->late_ns = out->at_ns - begin_ns;
	out->exit_code = t.rc == 0 ? t.exit_code : -1;
	out->text = host_last_lines(strbuf_text(&t.output));
	if (t.rc < 0 && t.err.code != CODE_COMMAND_FAILED) /* that is the time limit */
		out->name = xstrdup(t.err.msg);
	strbuf_release(&t.output);
	pair_list_release(&variables);
	return rc;
}

static int check_run(struct running_scenario *r, size_t expectation, struct err *e)
{
	struct event ev;
	int rc;

	running_stage(r, "running the command of the expectation in line %d",
		      r->plan->expects[expectation].line);
	rc = running_call_check(r, expectation, &ev, e);
	if (rc == 0)
		running_event(r, &ev);
	event_release(&ev);
	return rc;
}

int running_checks(struct running_scenario *r, int phase, struct err *e)
{
	for (size_t i = 0; i < r->plan->n_expects; i++)
		if (r->plan->expects[i].phase == phase &&
		    expect_is(&r->plan->expects[i], EXPECT_RUNS_COMMAND) &&
		    check_run(r, i, e) < 0)
			return -1;
	return 0;
}

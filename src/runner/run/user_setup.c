/* user_setup.c - runs the commands under `setup`, and gives their values to the load. */
#include "runner/run/running.h"

#include "base/mem.h"
#include "base/secret.h"
#include "model/plan/setup_values.h"
#include "runner/fault/host.h"
#include "runner/load/drivers/request_service.h"

/* Then the command runs anyway: the application may be waiting for it. */
#define STEP_READY_NS (90 * NS_PER_S)
#define STEP_LOOK_NS  (200 * NS_PER_MS)

enum { STEP_OUTPUT_MAX = 1024 * 1024 };

struct step_task {
	struct running_scenario *run;
	const struct setup_step *step;
	/* NULL: this machine */
	const struct node *service;
	struct pair_list variables;
	struct strbuf output, errors;
	struct err err;
	int exit_code, rc;
};

/* ---- before a command ---- */

static bool step_awaits_service(const struct step_task *t)
{
	struct err ignored = {0}; /* the command reports it */
	struct node_state s;

	return t->service && !running_service_keeps_ending(t->run, t->service) &&
	       cluster_inspect(t->run->cluster, t->service, &s, &ignored) == 0 &&
	       (s.state == PROCESS_EXITED || strcmp(s.health, "starting") == 0);
}

static int step_await_application(const struct step_task *t, struct err *e)
{
	struct running_scenario *r = t->run;
	int64_t until_ns = clock_now(&r->clock) + STEP_READY_NS;

	for (bool is_first = true; clock_now(&r->clock) < until_ns; is_first = false) {
		running_restart_services(r, false);
		if (!running_awaits_port(r) && !step_awaits_service(t))
			return 0;
		if (is_first)
			running_stage(
				r, "set-up: waiting for the application, at most %.0f s",
				ns_to_s(STEP_READY_NS));
		if (load_check_programs(r->load, e) < 0 ||
		    running_wait_until(r, clock_now(&r->clock) + STEP_LOOK_NS, e) < 0)
			return -1;
	}
	return 0;
}

void running_add_addresses(const struct running_scenario *r, struct pair_list *variables)
{
	const struct topology *all = r->topology;
	const char *url = plan_first_url(r->plan);
	char *origin = url ? request_origin(all, url) : NULL;

	pair_list_set(variables, "KCHAOS_URL", origin ? origin : "");
	free(origin);
	for (size_t i = 0; i < all->n_aux_services; i++)
		if (!all->aux_services[i].left_out)
			request_service_variables(all, &all->aux_services[i], variables);
}

/* ---- the command ---- */

static void step_on_stdout(void *arg, const char *bytes, size_t n)
{
	struct strbuf *out = &((struct step_task *)arg)->output;

	strbuf_add(out, bytes, n);
	if (out->len > 2 * (size_t)STEP_OUTPUT_MAX)
		strbuf_drop_front(out, out->len - STEP_OUTPUT_MAX);
}

static void step_thread(void *arg)
{
	struct step_task *t = arg;
	const char *const argv[] = {"/bin/sh", "-c", t->step->run, NULL};
	const struct streamed_command command = {.argv = argv,
						 .timeout_ns = t->step->timeout_ns,
						 .on_stdout = step_on_stdout,
						 .arg = t};
	const struct host_job job = {.script = t->step->run,
				     .timeout_ns = t->step->timeout_ns,
				     .cancel = &t->run->cancel,
				     .topology = t->run->topology,
				     .variables = &t->variables,
				     .on_stdout = step_on_stdout,
				     .arg = t};

	if (t->service) {
		t->rc = cluster_exec_streamed(t->run->cluster, t->service, &command,
					      &t->exit_code, &t->errors, &t->err);
		return;
	}
	running_add_addresses(t->run, &t->variables);
	t->rc = host_run(&job, &t->exit_code, &t->errors, &t->err);
}

/* The standard output is not quoted: it may have a token that is no value yet. */
static int step_report_failure(const struct step_task *t, struct err *e)
{
	SCOPED(strbuf_release) struct strbuf tail = STRBUF_INIT;

	if (t->rc < 0)
		return err_set(
			e, CODE_SETUP_FAILED, "%s; %s", t->err.msg,
			t->service
				? "run it in a service that stays up, or raise its 'timeout'"
				: "correct it, or raise its 'timeout'");
	host_tail(&tail, strbuf_text(&t->errors));
	(void)err_set(e, CODE_SETUP_FAILED,
		      "it ended with exit code %d: %s; correct the command", t->exit_code,
		      tail.len ? strbuf_text(&tail)
			       : "its standard error is empty ('>&2' shows its output)");
	return -1;
}

static int step_run(struct running_scenario *r, size_t index, struct pair_list *values,
		    struct err *e)
{
	struct step_task t = {.run = r, .step = &r->plan->setup[index]};
	const char *in = t.step->service, *place = in ? in : "this machine";
	int rc;

	t.service = in ? topology_any_by_name(r->topology, in) : NULL;
	if (in && (!t.service || t.service->left_out))
		return err_set(
			e, CODE_SETUP_FAILED,
			"set-up command %zu: service '%s' was not started; run it in another one",
			index + 1, in);
	if (step_await_application(&t, e) < 0)
		return -1;
	running_stage(r, "set-up %zu/%zu (%s)", index + 1, r->plan->n_setup, place);
	pair_list_copy(&t.variables, values);
	rc = running_call(r, step_thread, &t, &r->cancel, e);
	setup_values_read(values, strbuf_text(&t.output));
	if (rc == 0 && (t.rc < 0 || t.exit_code != 0)) {
		(void)step_report_failure(&t, e);
		rc = err_wrap(e, "set-up command %zu (%s)", index + 1, place);
	}
	pair_list_release(&t.variables);
	strbuf_release(&t.output);
	strbuf_release(&t.errors);
	return rc;
}

int running_user_setup(struct running_scenario *r, struct err *e)
{
	SCOPED(pair_list_release) struct pair_list values = {0};
	int rc = 0;

	if (!r->plan->n_setup)
		return 0;
	for (size_t i = 0; rc == 0 && i < r->plan->n_setup; i++) {
		rc = step_run(r, i, &values, e);
		running_allow_restarts(r);
	}
	secret_expect_more(false);
	for (size_t i = 0; rc == 0 && i < r->plan->n_workloads; i++)
		rc = setup_values_check(&values, &r->plan->workloads[i], e);
	if (rc == 0) {
		running_quote_cold_starts(r);
		running_restart_services(r, false);
		rc = running_close_fence(r, true, e);
	}
	if (rc == 0)
		load_end_setup(r->load, &values);
	return rc;
}

/* health_check.c - runs the nodes' own health checks, which Docker would judge only after minutes. */
#include "runner/run/running.h"

#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "compose/service.h"
#include "model/kafka/log_cause.h"
#include "model/plan/expectation.h"

constexpr int64_t HEALTH_CHECK_NS = 15 * NS_PER_S;
constexpr size_t HEALTH_CAUSE_CHARS = 200;

struct health_check_task {
	struct running_scenario *run;
	atomic_bool cancel;
};

/* Empty if the service has none of its own; else nullptr ends it. */
static struct text_list health_check_command(const struct text_list *test)
{
	struct text_list argv = {};

	if (test->len < 2)
		return argv;
	if (str_is(test->items[0], "CMD-SHELL")) {
		text_list_add(&argv, "/bin/sh");
		text_list_add(&argv, "-c");
	}
	for (size_t i = 1; i < test->len; i++)
		text_list_add(&argv, test->items[i]);
	*GROW(argv.items, argv.len) = nullptr;
	return argv;
}

/* Returns its exit code. One that could not be run, or took too long, shows nothing, and gives 0. */
static int health_check_try(struct cluster *c, const struct node *n,
			    const struct text_list *argv, struct strbuf *output)
{
	struct err unknown = {};
	int exit_code = 0;

	strbuf_release(output);
	if (cluster_exec(c, n, (const char *const *)argv->items, HEALTH_CHECK_NS,
			 &exit_code, output, &unknown) < 0)
		return 0;
	return exit_code;
}

static void health_check_report(struct running_scenario *r, const struct node *n,
				int exit_code, const char *output)
{
	const struct file_line *at = review_line_of(&r->header.review, n->name,
						    "healthcheck");
	SCOPED(text_free) char *rule = xstrdup(review_rule_names[REVIEW_HEALTH_CHECK]);
	SCOPED(text_free) char *masked = secret_mask_output(output);
	SCOPED(text_free) char *cause = log_last_error(masked, HEALTH_CAUSE_CHARS);
	SCOPED(text_free) char *fix = xstrdup("correct the check, or what it needs");
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;

	strbuf_addf(&text, "the health check of %s ends with exit code %d", n->name,
		    exit_code);
	if (cause)
		strbuf_addf(&text, " (%s)", cause);
	strbuf_addstr(
		&text,
		" although the node works, so a service that waits for it never starts");
	review_add(&r->header.review,
		   &(struct review_finding){
			   .rule = rule,
			   .level = LEVEL_BROKEN,
			   .is_accepted = text_list_has(&r->plan->accepted_risks, rule),
			   .at = at ? *at : (struct file_line){},
			   .text = text.buf,
			   .fix = fix});
}

/* Returns whether it fails twice in a row. */
static bool health_check_fails(struct running_scenario *r, const struct node *n)
{
	const struct service *s = compose_service(r->opts->compose, n->name);
	SCOPED(text_list_release) struct text_list argv = {};
	SCOPED(strbuf_release) struct strbuf output = STRBUF_INIT;
	struct node_state state = {};
	struct err unknown = {};

	if (s)
		argv = health_check_command(&s->spec.health.test);
	if (!argv.len || cluster_inspect(r->cluster, n, &state, &unknown) < 0 ||
	    str_is(state.health, "healthy") ||
	    health_check_try(r->cluster, n, &argv, &output) == 0)
		return false;

	int exit_code = health_check_try(r->cluster, n, &argv, &output);

	if (exit_code != 0)
		health_check_report(r, n, exit_code, strbuf_text(&output));
	return exit_code != 0;
}

/* Nodes mostly share their check, so the first one that fails stands for all. */
static void health_checks_run(void *arg)
{
	struct running_scenario *r = ((struct health_check_task *)arg)->run;

	for (size_t i = 0; i < r->topology->len; i++)
		if (health_check_fails(r, &r->topology->nodes[i]))
			return;
}

int running_try_health_checks(struct running_scenario *r, struct err *e)
{
	struct health_check_task all = {.run = r};

	/* A check may depend on the file's own image and ports. */
	if (!r->header.review.is_done || !plan_expectation(r->plan, EXPECT_OF_REVIEW) ||
	    r->plan->image || r->opts->has_moved_ports)
		return 0;
	cluster_set_cancel(r->cluster, &all.cancel);

	int rc = running_call(r, health_checks_run, &all, &all.cancel, e);

	cluster_set_cancel(r->cluster, &r->cancel);
	return rc;
}

#include "cli/open/step_option.h"

#include "cli/arguments/command.h"
#include "compose/nodes/service_kind.h"
#include "compose/service.h"
#include "model/plan/expectation.h"

#include <poll.h>
#include <termios.h>
#include <unistd.h>

static bool expect_counts_user_waits(const struct plan *plan, const struct expect_plan *x)
{
	const struct workload_plan *w = plan_workload(
		plan, params_text(&x->params, "workload", ""));

	return x->phase < 0 && expect_is(x, EXPECT_COUNTS_WAITING) &&
	       strcmp(params_text(&x->params, "at", ""), "end") != 0 &&
	       !(w && workload_is_perf(w));
}

int step_check_options(const struct cli *cli, struct err *e)
{
	if (cli->count[OPTION_STEP] &&
	    (cli->count[OPTION_QUIET] || cli->count[OPTION_JSON]))
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"'--step' cannot be combined with '--quiet' or '--json', which hide its prompt");
	return 0;
}

int step_prepare(struct plan *plan, struct err *e)
{
	for (size_t i = 0; i < plan->n_expects; i++)
		if (expect_counts_user_waits(plan, &plan->expects[i]))
			return err_set(
				e, CODE_OPTIONS_TOGETHER,
				"with '--step', expectation '%s' of the whole run would count your waiting: move it into the phases",
				plan->expects[i].kind);
	plan->all_services = true;
	return 0;
}

char *step_prompt(const void *compose)
{
	const struct compose *c = compose;
	struct strbuf text = STRBUF_INIT;

	strbuf_addstr(&text, "press Enter to go on");
	for (size_t i = 0; c && i < c->n_services; i++) {
		const struct service *s = &c->services[i];

		for (size_t k = 0;
		     !s->left_out && service_is_kafka_ui(s) && k < s->spec.n_ports; k++)
			if (s->spec.ports[k].host_port) {
				strbuf_addf(&text, "; %s: http://localhost:%u", s->name,
					    (unsigned)s->spec.ports[k].host_port);
				break;
			}
	}
	return strbuf_detach(&text);
}

bool step_may_go_on(bool is_new)
{
	struct pollfd input = {.fd = STDIN_FILENO, .events = POLLIN};
	char c;

	if (is_new)
		(void)tcflush(STDIN_FILENO,
			      TCIFLUSH); /* fails for a pipe, whose lines all count */
	for (int i = 0; i < BUFSIZ && poll(&input, 1, 0) > 0; i++)
		if (read(STDIN_FILENO, &c, 1) <= 0 || c == '\n')
			return true;
	return false;
}

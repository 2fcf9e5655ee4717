/* command, invariant - the user's own check, by the result that the run has recorded (run/checks.c). */
#include "model/plan/action.h"
#include "runner/analyse/findings/phase_name.h"
#include "runner/expect/busy.h"

/* Exit codes of the shell. */
enum { NOT_EXECUTABLE = 126, NOT_FOUND = 127 };
/* Of a long command, the beginning is shown. */
enum { COMMAND_SHOWN = 60, COMMAND_HEADED = 12 };

/* The last result before `later`, which may be NULL. */
static const struct event *check_find(const struct evaluation *j,
				      const struct event *later)
{
	const struct timeline *t = &j->f->run->timeline;

	for (size_t i = later ? (size_t)(later - t->at) : t->len; i-- > 0;)
		if (t->at[i].kind == EVENT_CHECK &&
		    t->at[i].action == j->x - j->plan->expects)
			return &t->at[i];
	return NULL;
}

static struct message check_name(const struct evaluation *j, size_t most)
{
	const char *command = params_text(&j->x->params, "run", "");
	size_t len = strcspn(command, "\n");

	if (len > most)
		len = most;
	while (len > 0 &&
	       ((unsigned char)command[len] & 0xc0) == 0x80) /* within a character */
		len--;
	return message_textf("%.*s%s", (int)len, command,
			     command[len + strspn(command + len, "\n")] ? " ..." : "");
}

/* A failure is certain, even if the faults did not all take place. */
static void check_add(struct evaluation *j, const struct event *ev)
{
	struct measured_value r = {.value = ev->exit_code != 0, .at_most = true};

	if (ev->exit_code < 0) {
		int64_t began_ns = ev->at_ns - ev->late_ns;

		r.observed = MESSAGE(CHECK_TIMED_OUT,
				     message_duration(evaluation_num(j, "timeout")));
		/* While it runs, the check itself looks like another program. */
		r.caveat = busy_caveat(j, began_ns - 6 * NS_PER_S,
				       began_ns - 3 * NS_PER_S);
	} else {
		r.observed = MESSAGE(CHECK_EXITED, evaluation_count(ev->exit_code),
				     message_duration(ev->late_ns));
	}
	if (ev->exit_code == NOT_EXECUTABLE || ev->exit_code == NOT_FOUND)
		r.caveat = caveat_new(CODE_CHECK_NOT_RUN, MESSAGE_PLAIN(CHECK_NOT_FOUND));
	if (ev->exit_code == 0)
		r.caveat = evaluation_scope_caveat(j);
	else if (ev->text && *ev->text)
		j->output = ev->text;
	evaluation_add(j, &r);
}

static void check_add_result(struct evaluation *j, const struct event *ev)
{
	if (!ev)
		evaluation_add_caveat(
			j, caveat_new(CODE_CHECK_NOT_RUN, MESSAGE_PLAIN(CHECK_MISSING)));
	else if (ev->name)
		evaluation_add_caveat(j, caveat_new(CODE_CHECK_NOT_RUN,
						    MESSAGE(CHECK_NOT_STARTED,
							    message_recorded(ev->name))));
	else
		check_add(j, ev);
}

static void evaluate_command(struct evaluation *j, struct message *expected)
{
	struct message name = check_name(j, COMMAND_SHOWN);

	*expected = MESSAGE(EXPECT_COMMAND, name);
	check_add_result(j, check_find(j, NULL));
	j->brief = MESSAGE(FAILED_COMMAND, name, j->observed);
}

/* The phases with faults within `s`; none: there is none. Work may be left for good after a poison record. */
static struct message invariant_phases_within(const struct findings *f, struct span s)
{
	const struct phase_plan *phases = f->run->header.plan.phases;
	int first = NO_PHASE, last = NO_PHASE;

	for (const struct action_finding *a = f->actions;
	     a && a < f->actions + f->n_actions; a++) {
		if (!a->is_fault || a->phase < 0 || a->traits & ACTION_POISONS ||
		    a->requested_ns < s.from_ns || a->requested_ns > s.to_ns)
			continue;
		first = first == NO_PHASE ? a->phase : first;
		last = a->phase;
	}
	if (first == NO_PHASE)
		return MESSAGE_NONE;
	return first == last
		       ? MESSAGE(INVARIANT_PHASE, message_phase_name(&phases[last]))
		       : MESSAGE(INVARIANT_PHASES, message_phase_name(&phases[first]),
				 message_phase_name(&phases[last]));
}

static void evaluate_invariant(struct evaluation *j, struct message *expected)
{
	struct message name = check_name(j, COMMAND_SHOWN), phases;
	const struct event *last = check_find(j, NULL), *held = last;
	int64_t broke_ns = last && !last->name && last->exit_code > 0 ? last->at_ns
								      : INT64_MAX;

	while (held && held->exit_code != 0)
		held = check_find(j, held);
	phases = invariant_phases_within(j->f,
					 (struct span){held ? held->at_ns : 0, broke_ns});
	*expected = MESSAGE(EXPECT_INVARIANT, name);
	if (last && last == held && phases.en) {
		evaluation_add_caveat(j,
				      caveat_new(CODE_CHECK_NOT_RUN,
						 MESSAGE(INVARIANT_UNCHECKED, phases)));
		return;
	}
	check_add_result(j, last);
	if (broke_ns != INT64_MAX && phases.en)
		j->observed = MESSAGE(INVARIANT_BROKE, phases);
	j->brief = MESSAGE(FAILED_INVARIANT, check_name(j, COMMAND_HEADED), j->observed);
}

static const struct field command_fields[] = {
	{"run", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL,
	 "command for /bin/sh -c on this machine (write $ as $$), with the environment of the action `command`"},
	{"timeout", FIELD_DURATION, 0, "30s", NULL,
	 "time limit; a command that takes longer is killed, and fails"},
	FIELD_END,
};

static const struct expect_row command_expectation = {
	.name = "command",
	.order = 240,
	.traits = EXPECT_OWN_SCOPE | EXPECT_ANY_LOAD | EXPECT_RUNS_COMMAND,
	.harm = HARM_RECORDS,
	.bound = BOUND_NONE,
	.help = "your own check, which must end with exit code 0; it runs at the end of the phase, or after recovery",
	.scope = EXPECT_ANYWHERE,
	.fields = command_fields,
	.shorthand = "run",
	.example = "command: python3 check.py",
	.advice = SEARCH_COMMAND,
	.evaluate = evaluate_command,
};
EXPECT_REGISTER(command_expectation)

static const struct field invariant_fields[] = {
	{"run", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL, "as under `setup`"},
	{"in", FIELD_TEXT, 0, NULL, NULL, "as under `setup`"},
	{"timeout", FIELD_DURATION, 0, "30s", NULL, "time limit"},
	FIELD_END,
};

static const struct expect_row invariant_expectation = {
	.name = "invariant",
	.order = 242,
	.traits = EXPECT_OWN_SCOPE | EXPECT_ANY_LOAD | EXPECT_IS_INVARIANT,
	.harm = HARM_INTEGRITY,
	.bound = BOUND_NONE,
	.help = "your own check, which must succeed whenever the application has done all its work",
	.scope = EXPECT_IN_RUN,
	.fields = invariant_fields,
	.shorthand = "run",
	.example = "invariant: ./books-balance.sh",
	.evaluate = evaluate_invariant,
};
EXPECT_REGISTER(invariant_expectation)

/* recovered - every client of the user's application came back, and nothing of it crashed. */
#include "runner/analyse/subjects/subject.h"
#include "runner/expect/accepted.h"
#include "runner/expect/evaluation.h"
#include "runner/expect/left_out.h"

/* The lines about the clients have the details. */
static struct message absence_label(enum problem_kind kind)
{
	if (kind == PROBLEM_NO_FAILOVER)
		return MESSAGE_PLAIN(BUG_NO_FAILOVER);
	if (kind == PROBLEM_ONE_BOOTSTRAP)
		return message_pair("one bootstrap server",
				    "один сервер начального подключения");
	return kind == PROBLEM_NEVER_BACK ? MESSAGE_PLAIN(APP_DID_NOT_RETURN)
					  : message_pair("crash", "падение");
}

static struct caveat *recovered_caveat(const struct evaluation *j, size_t back)
{
	struct caveat *caveat = evaluation_scope_caveat(j);
	struct message absent;
	struct doubt doubt;

	if (caveat)
		return caveat;
	absent = left_out_unignored(&j->f->run->header.topology, j->plan);
	if (absent.en)
		return caveat_new(CODE_NOT_BACK_YET, absent);
	doubt = findings_comeback_doubt(j->f);
	if (doubt.code)
		return caveat_new(doubt.code, doubt.text);
	return back ? NULL : caveat_new(CODE_NO_TRAFFIC, MESSAGE_PLAIN(RECOVERED_NOBODY));
}

/* With TLS, the requests must at least have been served again. */
static bool recovery_is_left_to_ids(const struct findings *f)
{
	for (struct subject s = {0}; subject_next_of(f, SOURCE_IDS, &s);)
		if (subject_unended_outage(f, &s).ns)
			return false;
	return findings_leave_tls_to_ids(f);
}

static void evaluate_recovered(struct evaluation *j, struct message *expected)
{
	struct measured_value r = {.at_most = true};
	size_t back = 0;

	*expected = MESSAGE_PLAIN(EXPECT_RECOVERED);
	if (!subject_of_capture(j->f).application) {
		evaluation_add_caveat(j, caveat_new(CODE_NOT_MEASURED,
						    MESSAGE_PLAIN(RECOVERED_NO_CAPTURE)));
		return;
	}
	for (struct subject s = {0}; subject_next_client(j->f, &s);) {
		const struct client_problem *p = subject_absence(&s);

		back += s.comeback == COMEBACK_YES;
		r.value += p || s.comeback == COMEBACK_NO;
		if (p)
			message_append(&r.observed, "; ",
				       MESSAGE(APP_CLIENT, subject_name(j->f, &s),
					       absence_label(p->kind)));
	}
	if (!r.observed.en)
		r.observed = MESSAGE(RECOVERED_ALL, back);
	if (findings_accept_absences(j->f))
		evaluation_accept(j, &r);
	if (r.value < 1)
		r.caveat = recovered_caveat(j, back);
	j->is_idle = !j->is_accepted && r.caveat && r.caveat->code == CODE_NOT_CAPTURED &&
		     recovery_is_left_to_ids(j->f);
	if (j->is_idle) {
		caveat_free(r.caveat);
		r = (struct measured_value){.at_most = true,
					    .observed = MESSAGE_PLAIN(RECOVERED_TLS)};
	}
	evaluation_add(j, &r);
}

static const struct field recovered_fields[] = {
	{"clients", FIELD_CHOICE, FIELD_REQUIRED, NULL, "all",
	 "all: each client that the capture shows, and each watched group"},
	FIELD_END,
};

static const struct expect_row recovered_expectation = {
	.name = "recovered",
	.order = 100,
	.traits = EXPECT_OWN_SCOPE,
	.counts = ANOMALY_NO_RECOVERY,
	.harm = HARM_NO_RECOVERY,
	.bound = BOUND_NONE,
	.help = "whether the clients of your application came back after the faults, and nothing of it crashed",
	.scope = EXPECT_IN_RUN,
	.fields = recovered_fields,
	.shorthand = "clients",
	.example = "recovered: all",
	.evaluate = evaluate_recovered,
};
EXPECT_REGISTER(recovered_expectation)

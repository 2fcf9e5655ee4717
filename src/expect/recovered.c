/* recovered - every client of the user's application came back, and nothing of it crashed. */
#include "analyse/application/application.h"
#include "expect/evaluation.h"

/* The problem that kept it away, or NULL. */
static const struct client_problem *client_absence(const struct application_client *c)
{
	for (size_t i = 0; i < c->n_problems; i++)
		if (strcmp(problem_expectation(c->problems[i].kind), "recovered") == 0)
			return &c->problems[i];
	return NULL;
}

/* The lines about the clients have the details. */
static struct message absence_label(enum problem_kind kind)
{
	if (kind == PROBLEM_ONE_BOOTSTRAP)
		return message_pair("one bootstrap server",
				    "один сервер начального подключения");
	return kind == PROBLEM_NEVER_BACK ? MESSAGE_PLAIN(APP_DID_NOT_RETURN)
					  : message_pair("crash", "падение");
}

static struct caveat *recovered_caveat(const struct evaluation *j, size_t back)
{
	const struct application *a = j->f->application;
	struct caveat *caveat = evaluation_scope_caveat(j);

	if (caveat)
		return caveat;
	if (!j->f->exits_observed)
		return caveat_new(CODE_NOT_OBSERVED, MESSAGE_PLAIN(EXITS_NOT_OBSERVED));
	for (size_t i = 0; i < a->n_clients; i++)
		if (a->clients[i].doubt.en)
			return caveat_new(CODE_NOT_BACK_YET,
					  message_copy(&a->clients[i].doubt));
	/* A client of which nothing was read may be missing from the list. */
	if (j->f->capture->n_unobserved)
		return caveat_new(CODE_NOT_CAPTURED,
				  message_copy(&j->f->capture->unobserved[0]));
	for (size_t i = 0; i < j->f->capture->n_clients; i++) {
		const struct captured_client *c = &j->f->capture->clients[i];

		if (!c->is_own && c->is_partly_seen)
			return caveat_new(
				CODE_NOT_CAPTURED,
				MESSAGE(RECOVERED_PARTLY_SEEN, message_copy(&c->name)));
	}
	return back ? NULL : caveat_new(CODE_NO_TRAFFIC, MESSAGE_PLAIN(RECOVERED_NOBODY));
}

void evaluate_recovered(struct evaluation *j, struct message *expected)
{
	const struct application *a = j->f->application;
	struct measured_value r = {.at_most = true};
	size_t back = 0;

	*expected = MESSAGE_PLAIN(EXPECT_RECOVERED);
	if (!a) {
		evaluation_add_caveat(j, caveat_new(CODE_NOT_MEASURED,
						    MESSAGE_PLAIN(RECOVERED_NO_CAPTURE)));
		return;
	}
	for (size_t i = 0; i < a->n_clients; i++) {
		const struct application_client *c = &a->clients[i];
		const struct client_problem *p = client_absence(c);

		back += c->comeback == COMEBACK_YES;
		if (!p && c->comeback != COMEBACK_NO)
			continue;
		r.value++;
		if (p)
			message_append(&r.observed, "; ",
				       MESSAGE(APP_CLIENT, message_copy(&c->name),
					       absence_label(p->kind)));
	}
	if (!r.observed.en)
		r.observed = MESSAGE(RECOVERED_ALL, message_number(back));
	if (r.value < 1)
		r.caveat = recovered_caveat(j, back);
	evaluation_add(j, &r);
}

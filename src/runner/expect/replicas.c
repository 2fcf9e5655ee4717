/* replicas - whether the logs of all replicas of a partition are the same. */
#include "runner/expect/evaluation.h"

static const struct event *first_unread(const struct replicas_finding *r)
{
	for (size_t i = 0; i < r->len; i++)
		if (!r->all[i]->complete)
			return r->all[i];
	return NULL;
}

static bool replicas_have_pair(const struct replicas_finding *r)
{
	for (size_t i = 0; i < r->len; i++)
		if (r->all[i]->leader >= 0 && r->all[i]->read > 0)
			return true;
	return false;
}

/* A difference that was found is certain. A caveat only means that there may be more. */
static struct caveat *replicas_find_caveat(const struct evaluation *j)
{
	const struct replicas_finding *r = &j->f->replicas;
	const struct event *unread = first_unread(r);

	if (r->differ)
		return NULL;
	if (!r->len)
		return caveat_new(CODE_NOT_COMPARED,
				  MESSAGE_PLAIN(REPLICAS_NOT_COMPARED));
	if (unread)
		return caveat_new(
			CODE_NOT_COMPARED,
			MESSAGE(REPLICAS_UNREAD, r->unread, r->len,
				message_textf("%d", unread->node),
				message_textf("%s/%d", unread->topic, unread->partition),
				message_recorded(unread->text ? unread->text : "?")));
	if (!replicas_have_pair(r))
		return caveat_new(CODE_HAD_NOTHING_TO_CHECK,
				  MESSAGE_PLAIN(NO_SECOND_REPLICA));
	return evaluation_scope_caveat(j);
}

static void evaluate_replicas(struct evaluation *j, struct message *expected)
{
	const struct replicas_finding *r = &j->f->replicas;
	struct measured_value reading = {.value = (double)r->differ,
					 .limit = 0,
					 .at_most = true,
					 .observed = MESSAGE(REPLICAS, r->same, r->len),
					 .caveat = replicas_find_caveat(j)};

	reading.brief = MESSAGE(FAILED_REPLICAS, r->differ, r->len);
	evaluation_add(j, &reading);
	*expected = MESSAGE_PLAIN(EXPECT_REPLICAS);
}

static const struct field replicas_fields[] = {
	{"are", FIELD_CHOICE, FIELD_REQUIRED, NULL, "identical",
	 "the replicas of each partition are identical up to the high watermark"},
	FIELD_END,
};

static const struct expect_row replicas_expectation = {
	.name = "replicas",
	.order = 230,
	.traits = EXPECT_OWN_SCOPE,
	.harm = HARM_INTEGRITY,
	.bound = BOUND_NONE,
	.help = "whether the replicas of each partition are identical, byte for byte, after recovery",
	.scope = EXPECT_IN_RUN,
	.fields = replicas_fields,
	.shorthand = "are",
	.example = "replicas: identical",
	.evaluate = evaluate_replicas,
};
EXPECT_REGISTER(replicas_expectation)

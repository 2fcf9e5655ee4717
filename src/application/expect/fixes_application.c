/* fixes_application.c - the fixes for the problems of the user's application, in the words of its libraries. */
#include "runner/advice/fixes.h"

#include "application/analyse/steps.h"
#include "base/http_target.h"
#include "model/run/client_habits.h"
#include "runner/advice/libraries.h"

/* ---- conditions ---- */

static enum client_family case_family(const struct fix_case *c)
{
	return c->application->seen ? c->application->seen->family : FAMILY_UNKNOWN;
}

static bool if_unexplained(const struct fix_case *c)
{
	return c->problem->is_unexplained;
}

static bool if_idempotent_kafkajs(const struct fix_case *c)
{
	return case_family(c) == FAMILY_KAFKAJS && c->application->seen->is_idempotent;
}

/* One refused record ends an idempotent producer: kafka-python calls it fatal, and aiokafka leaves a gap in its
 * sequence numbers. */
static bool if_python_was_refused(const struct fix_case *c)
{
	return (case_family(c) == FAMILY_AIOKAFKA ||
		case_family(c) == FAMILY_KAFKA_PYTHON) &&
	       c->application->seen->is_idempotent &&
	       client_was_refused(c->application->seen);
}

static bool if_reader(const struct fix_case *c)
{
	return c->application->seen && c->application->seen->fetches;
}

static bool if_outside_kafka(const struct fix_case *c)
{
	return c->problem->is_outside_kafka;
}

static bool if_only_in_deployment(const struct fix_case *c)
{
	return c->problem->in_deployment &&
	       c->problem->in_deployment == c->problem->count;
}

static bool if_of_writer(const struct fix_case *c)
{
	return c->cause == PROBLEM_UNCHECKED_SEND;
}

static bool if_has_usual_fix(const struct fix_case *c)
{
	return c->problem->has_usual_fix;
}

static bool if_error_was_logged(const struct fix_case *c)
{
	return c->problem->log_line.en != NULL;
}

static bool if_keeps_failing(const struct fix_case *c)
{
	return c->problem->keeps_failing;
}

static bool if_error_was_fatal(const struct fix_case *c)
{
	return c->problem->has_fatal_error;
}

static bool if_has_exactly_once(const struct fix_case *c)
{
	return library_words_of(c->application)->exactly_once != NULL;
}

/* ---- on the topic in which it has lost records ---- */

/* NULL: there is none. */
static const struct client_damage *case_loss(const struct fix_case *c)
{
	const struct captured_client *s = c->application->seen;

	for (size_t i = 0; s && i < s->n_damages; i++)
		if (s->damages[i].damage.kind == DAMAGE_LOST)
			return &s->damages[i];
	return NULL;
}

static struct setting_value case_loss_setting(const struct fix_case *c,
					      enum setting_id id)
{
	const struct client_damage *d = case_loss(c);

	return d ? topic_setting_at(&case_findings(c)->run->settings, d->topic, id,
				    d->damage.to_ns)
		 : (struct setting_value){0};
}

static bool if_one_copy_sufficed(const struct fix_case *c)
{
	const struct client_damage *d = case_loss(c);

	return d && (case_loss_setting(c, SETTING_MIN_ISR).value == 1 ||
		     advice_partition_at(case_findings(c), d->topic, d->partition,
					 d->damage.to_ns)
				     .replicas.len == 1);
}

static bool if_elections_are_unclean(const struct fix_case *c)
{
	return case_loss_setting(c, SETTING_UNCLEAN_ELECTION).value;
}

static struct message say_more_copies(const struct fix_case *c)
{
	return MESSAGE(APP_CHANGE_MORE_COPIES, case_loss(c)->topic);
}

static struct message say_clean_elections(const struct fix_case *c)
{
	return MESSAGE(APP_CHANGE_CLEAN, case_loss(c)->topic);
}

/* ---- on a task of Connect ---- */

static bool if_task(const struct fix_case *c)
{
	return c->application->connector ||
	       (c->application->seen && client_id_task(c->application->seen->client_id));
}

static bool if_task_failed(const struct fix_case *c)
{
	return c->problem->failure != NULL;
}

/* Without the REST API, only its log says so. */
static bool if_task_has_died(const struct fix_case *c)
{
	return if_task_failed(c) || (if_task(c) && if_error_was_logged(c));
}

static bool if_poisoned(const struct fix_case *c)
{
	return c->cause == PROBLEM_POISON;
}

static bool if_failed_before_faults(const struct fix_case *c)
{
	return c->problem->failure->when.from_ns < case_findings(c)->first_fault_ns;
}

/* These are Connect's own words for an error in a converter or a transformation, and in the producer of a source. */
static bool if_conversion_failed(const struct fix_case *c)
{
	return strstr(c->problem->failure->status.trace,
		      "Tolerance exceeded in error handler");
}

static bool if_connector_itself_failed(const struct fix_case *c)
{
	return !if_conversion_failed(c) &&
	       !strstr(c->problem->failure->status.trace, "producer send callback");
}

/* -1 means without end, so that the error was not one that it retries. */
static bool if_retries_are_limited(const struct fix_case *c)
{
	const char *retries = c->problem->failure->status.retries;

	return *retries && !strstr(retries, "=-1");
}

static bool if_tolerates_errors(const struct fix_case *c)
{
	return c->problem->failure->status.tolerates_errors;
}

static bool if_task_had_no_worker(const struct fix_case *c)
{
	return c->application->lacked_worker;
}

static struct message say_connector_retries(const struct fix_case *c)
{
	return MESSAGE(APP_CHANGE_CONNECTOR_RETRIES, c->name,
		       c->problem->failure->status.retries);
}

static struct message say_restart_tasks(const struct fix_case *c)
{
	SCOPED(strbuf_release) struct strbuf name = STRBUF_INIT;

	http_add_encoded(&name, c->name);
	return MESSAGE(APP_CHANGE_TASK, strbuf_text(&name));
}

/* ---- words ---- */

/* KafkaJS sends a record without a key again to another partition, with the old sequence number. And it gives the
 * number of a failed request to the next one, whose record a broker then drops as a repetition. */
static struct message say_kafkajs_keys(UNUSED const struct fix_case *c)
{
	return message_pair(
		"give each record a key, and repeat a failed send() before the next one begins",
		"дайте каждой записи ключ и повторяйте неудавшийся send() до начала следующего");
}

static struct message say_new_producer(UNUSED const struct fix_case *c)
{
	return message_pair("create a new producer after a failed send",
			    "после неудачной отправки создавайте новый продюсер");
}

static struct message library_phrase(enum msg_id with, const char *words,
				     enum msg_id without)
{
	if (!words)
		return message_make(without, NULL);
	if (*words == '\n') { /* code on a line of its own */
		struct message m = message_make(without, NULL);

		message_append(&m, ":", message_text(words));
		return m;
	}
	return MESSAGE_OF(with, words);
}

/* The general sentence, and the library's words after it if it has some. */
static struct message library_example(enum msg_id general, const char *words)
{
	struct message m = message_make(general, NULL);

	if (words)
		message_append(&m, ": ", message_text(words));
	return m;
}

static const struct library_words *case_words(const struct fix_case *c)
{
	return library_words_of(c->application);
}

static struct message say_idempotence(const struct fix_case *c)
{
	enum client_family family = case_family(c);
	struct message m;

	if (family == FAMILY_KAFKA_GO)
		return MESSAGE(APP_CHANGE_NO_IDEMPOTENCE, "kafka-go",
			       MESSAGE_PLAIN(APP_CHANGE_KEYS));
	if (family == FAMILY_FRANZ_GO)
		return MESSAGE(APP_CHANGE_REMOVE, "kgo.DisableIdempotentWrite()");
	m = MESSAGE(APP_CHANGE_SET, case_words(c)->idempotence);
	if (family == FAMILY_UNKNOWN)
		return MESSAGE(APP_CHANGE_IF_SUPPORTED, m,
			       MESSAGE_PLAIN(APP_CHANGE_KEYS));
	if (family == FAMILY_KAFKAJS)
		message_append(&m, "; ", say_kafkajs_keys(c));
	if (family == FAMILY_AIOKAFKA || family == FAMILY_KAFKA_PYTHON)
		message_append(&m, "; ", say_new_producer(c));
	return m;
}

static const char *case_error_words(const struct fix_case *c)
{
	return c->application->seen && c->application->seen->produces
		       ? case_words(c)->errors
		       : case_words(c)->consumer_errors;
}

static struct message say_catch(const struct fix_case *c)
{
	return library_phrase(MSG_APP_CHANGE_CATCH, case_error_words(c),
			      MSG_APP_CHANGE_CATCH_ANY);
}

static struct message say_go_on(const struct fix_case *c)
{
	return library_phrase(MSG_APP_CHANGE_GO_ON,
			      if_reader(c) ? case_words(c)->consumer_errors
					   : case_error_words(c),
			      MSG_APP_CHANGE_GO_ON_ANY);
}

static struct message say_unlogged(const struct fix_case *c)
{
	return MESSAGE(APP_CHANGE_UNLOGGED, say_go_on(c));
}

static struct message say_await_result(const struct fix_case *c)
{
	return library_phrase(MSG_APP_CHANGE_WAIT, case_words(c)->result,
			      MSG_APP_CHANGE_WAIT_ANY);
}

static struct message say_retry_work(const struct fix_case *c)
{
	return library_example(MSG_APP_CHANGE_RETRY, case_words(c)->skipped);
}

static struct message say_set_aside(const struct fix_case *c)
{
	return library_example(MSG_APP_CHANGE_SET_ASIDE, case_words(c)->poison);
}

static struct message say_commit_later(const struct fix_case *c)
{
	return library_example(MSG_APP_CHANGE_COMMIT, case_words(c)->commit);
}

static struct message say_bootstrap(const struct fix_case *c)
{
	return MESSAGE(APP_CHANGE_BOOTSTRAP, case_words(c)->bootstrap);
}

static struct message say_acks(const struct fix_case *c)
{
	return MESSAGE(APP_CHANGE_SET, case_words(c)->acks);
}

static struct message say_exactly_once(const struct fix_case *c)
{
	return MESSAGE(APP_CHANGE_SET, case_words(c)->exactly_once);
}

#define PROBLEM(kind) FIX_PROBLEM, PROBLEM_##kind
#define ANY_PROBLEM   FIX_PROBLEM, ANY_CAUSE

/* clang-format off */
static const struct fix_row application_fix_rows[] = {
	{"log-ids", ANY_PROBLEM, RANK_PRECEDES, {if_unexplained}, SAYS(APP_CHANGE_LOG_IDS), .is_hint = true},
	{"kafkajs-keys", PROBLEM(REPLICAS), RANK_PRECEDES, {if_idempotent_kafkajs}, .say = say_kafkajs_keys},
	{"correct-connector", PROBLEM(NEVER_BACK), RANK_PRECEDES, {if_task_failed, if_failed_before_faults}, SAYS(APP_CHANGE_CONNECTOR_CONFIG)},

	{"connector-retries", ANY_PROBLEM, RANK_DECIDES, {if_task_failed, if_connector_itself_failed, if_retries_are_limited}, {if_poisoned},
		.say = say_connector_retries},
	{"tolerate-errors", PROBLEM(POISON), RANK_DECIDES, {if_task_failed, if_conversion_failed}, {if_tolerates_errors},
		SAYS(APP_CHANGE_TOLERATE), COSTS(COST_TOLERATE)},
	{"filter-records", PROBLEM(POISON), RANK_DECIDES, {if_task_failed}, {if_conversion_failed}, SAYS(APP_CHANGE_FILTER)},
	{"reassign-sooner", PROBLEM(NEVER_BACK), RANK_DECIDES, {if_task_had_no_worker}, {if_task_failed},
		SAYS(APP_CHANGE_REASSIGN), COSTS(COST_REASSIGN)},
	{"new-producer", PROBLEM(NEVER_BACK), RANK_DECIDES, {if_python_was_refused}, .say = say_new_producer},
	{"replace-client", PROBLEM(CRASH), RANK_DECIDES, {if_error_was_fatal}, SAYS(APP_CHANGE_REPLACE_CLIENT)},
	{"replace-stopped-client", PROBLEM(NEVER_BACK), RANK_DECIDES, {if_error_was_fatal}, {if_python_was_refused, if_task}, SAYS(APP_CHANGE_REPLACE_CLIENT)},
	{"flush-on-sigterm", ANY_PROBLEM, RANK_DECIDES, {if_only_in_deployment, if_of_writer}, {if_task}, SAYS(DEPLOY_FIX_WRITER)},
	{"finish-on-sigterm", ANY_PROBLEM, RANK_DECIDES, {if_only_in_deployment}, {if_of_writer, if_task}, SAYS(DEPLOY_FIX_READER)},

	{"restart-tasks", PROBLEM(NEVER_BACK), RANK_SHARES, {if_task_has_died}, .say = say_restart_tasks},
	{"new-client", PROBLEM(NEVER_BACK), RANK_SHARES, {if_keeps_failing}, {if_task}, SAYS(APP_CHANGE_NEW_CLIENT)},
	{"handle-own-error", PROBLEM(CRASH), RANK_SHARES, {if_outside_kafka, if_reader}, SAYS(APP_CHANGE_OWN_ERROR)},
	{"handle-this-error", PROBLEM(CRASH), RANK_SHARES, {if_outside_kafka}, {if_reader}, SAYS(APP_CHANGE_THIS_ERROR)},
	{"none-needed", PROBLEM(RESENT), RANK_SHARES, {if_has_usual_fix}, SAYS(APP_CHANGE_NOTHING)},
	{"await-dead-letter", PROBLEM(SKIPPED), RANK_SHARES, {if_has_usual_fix}, SAYS(APP_CHANGE_ALL_DEAD)},
	{"pass-send-error", PROBLEM(UNCHECKED_SEND), RANK_SHARES, {if_has_usual_fix}, SAYS(APP_CHANGE_PASS_ERROR)},
	{"more-copies", PROBLEM(REPLICAS), RANK_SHARES, {if_one_copy_sufficed}, .say = say_more_copies, COSTS(PRICE_TWO_COPIES)},
	{"no-unclean-elections", PROBLEM(REPLICAS), RANK_SHARES, {if_elections_are_unclean}, .say = say_clean_elections, COSTS(PRICE_CLEAN)},
	{"exactly-once", PROBLEM(REPROCESSED), RANK_SHARES, {if_has_exactly_once}, {if_outside_kafka}, .say = say_exactly_once},
	{"exactly-once-writes", PROBLEM(RESENT), RANK_SHARES, {if_has_exactly_once}, {if_has_usual_fix}, .say = say_exactly_once},

	{"catch-errors", PROBLEM(CRASH), RANK_USUAL, .unless = {if_task_failed}, .say = say_catch},
	{"keep-loop", PROBLEM(NEVER_BACK), RANK_USUAL, {if_error_was_logged}, .say = say_go_on},
	{"unlogged-stop", PROBLEM(NEVER_BACK), RANK_USUAL, .unless = {if_error_was_logged, if_task}, .say = say_unlogged, .is_hint = true},
	{"update-library", PROBLEM(NO_FAILOVER), RANK_USUAL, SAYS(APP_CHANGE_FAILOVER)},
	{"list-brokers", PROBLEM(ONE_BOOTSTRAP), RANK_USUAL, .say = say_bootstrap},
	{"await-result", PROBLEM(UNCHECKED_SEND), RANK_USUAL, .say = say_await_result},
	{"acks-all", PROBLEM(ACKS), RANK_USUAL, .say = say_acks},
	{"follow-example", PROBLEM(REPLICAS), RANK_USUAL, SAYS(APP_CHANGE_REPLICAS), .is_hint = true},
	{"idempotent-producer", PROBLEM(RETRIES), RANK_USUAL, .say = say_idempotence},
	{"skip-repetitions", PROBLEM(RESENT), RANK_USUAL, SAYS(APP_CHANGE_KEYS)},
	{"commit-after-work", PROBLEM(EARLY_COMMIT), RANK_USUAL, .say = say_commit_later},
	{"retry-work", PROBLEM(SKIPPED), RANK_USUAL, .say = say_retry_work},
	{"pass-write-error", PROBLEM(UNCHECKED_WRITE), RANK_USUAL, SAYS(APP_CHANGE_PASS_ERROR)},
	{"keep-data", PROBLEM(WIPED), RANK_USUAL, SAYS(APP_CHANGE_KEEP_DATA)},
	{"send-once", PROBLEM(COPIES), RANK_USUAL, SAYS(APP_CHANGE_SEND_ONCE)},
	{"outbox", PROBLEM(DUAL_WRITE), RANK_USUAL, SAYS(APP_CHANGE_OUTBOX)},
	{"keep-order", PROBLEM(OUT_OF_ORDER), RANK_USUAL, SAYS(APP_CHANGE_ORDER)},
	{"inbox", PROBLEM(NOT_IDEMPOTENT), RANK_USUAL, SAYS(APP_CHANGE_INBOX)},
	{"handle-sigterm", PROBLEM(IGNORES_SIGTERM), RANK_USUAL, SAYS(DEPLOY_FIX_SIGNAL)},
	{"commit-next-offset", PROBLEM(LOW_COMMIT), RANK_USUAL, SAYS(APP_CHANGE_NEXT_OFFSET)},
	{"set-aside", PROBLEM(POISON), RANK_USUAL, .unless = {if_task_failed}, .say = say_set_aside},
	{"upsert", PROBLEM(REPROCESSED), RANK_USUAL, SAYS(APP_CHANGE_UPSERT)},
};
/* clang-format on */
FIX_SECTION(APPLICATION_FIXES, application_fix_rows)

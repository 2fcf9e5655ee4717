/* story_actions.c - the lines of the story about what was done. */
#include "runner/report/sections/story_lines.h"

#include "base/mem.h"
#include "base/str.h"
#include "model/messages/recorded.h"
#include "model/plan/action_sentence.h"
#include "model/plan/action_unneeded.h"
#include "model/run/coordinator.h"
#include "model/run/watched.h"
#include "runner/analyse/common/roles.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/report/sections/sentences.h"

/* A repetition or a storm gets lines only while the story has fewer actions than this. */
enum { STORY_ACTIONS_SHOWN = 8 };

/* An orderly stop takes less. */
#define LATE_STOP_NS (4500 * NS_PER_MS)

/* ---- what was done ---- */

/* NULL: the plan does not list it, such as a step of a crash loop or of a rolling restart. */
const struct action_plan *story_action_plan(const struct findings *f,
					    const struct action_finding *a)
{
	const struct plan *plan = &f->run->header.plan;

	return a->is_inner ? plan_listed_action(plan, a->phase, a->listed)
			   : plan_action(plan, a->phase, a->action);
}

/* NULL: the lists of its phase have no action of its kind, or several. */
static const struct action_plan *story_only_listed(const struct findings *f,
						   const struct action_finding *a)
{
	const struct action_plan *only = NULL, *x;
	size_t n = 0;

	for (int i = 1; (x = plan_listed_action(&f->run->header.plan, a->phase, i)); i++)
		if (strcmp(x->kind, a->kind) == 0 && n++ == 0)
			only = x;
	return n == 1 ? only : NULL;
}

/* The command stands between the outer backticks; those within it are the user's. NULL: there is none. */
static const char *story_command_as_code(const char *text)
{
	const char *first = strchr(text, '`'), *last = strrchr(text, '`');
	struct message m;

	if (first == last)
		return NULL;
	m = MESSAGE_FILL("{0}`{1}`{2}", message_textf("%.*s", (int)(first - text), text),
			 message_textf("%.*s", (int)(last - first - 1), first + 1),
			 last + 1);
	return m.styled[LANG_EN];
}

/* None: a value is unknown. */
static struct message story_action_sentence(const struct findings *f,
					    const struct action_finding *a,
					    const struct action_plan *planned)
{
	struct message nodes = story_nodes(f, &a->nodes),
		       others = story_nodes(f, &a->others);
	struct action_words en = {a->kind, planned, nodes.en, others.en, NULL};
	struct action_words ru = {a->kind, planned, nodes.ru, others.ru,
				  units_in_russian};
	struct message did = MESSAGE_NONE;

	did.en = message_pool_keep(action_sentence(&en));
	if (did.en)
		did.ru = message_pool_keep(action_sentence(&ru));
	if (did.en && did.ru && planned && params_get(&planned->params, "run")) {
		did.styled[LANG_EN] = story_command_as_code(did.en);
		did.styled[LANG_RU] = story_command_as_code(did.ru);
	}
	return did;
}

/* The faults that ended with `heal`. None: it has ended only others, or has not finished. */
static struct message story_reverted(const struct findings *f,
				     const struct action_finding *heal)
{
	struct message all = MESSAGE_NONE;
	size_t n = 0;

	if (heal->proof && str_starts(heal->proof, "no faults"))
		return message_recorded(heal->proof);
	for (const struct action_finding *a = f->actions; a < f->actions + f->n_actions;
	     a++)
		if (a->is_fault && !a->failed &&
		    a->in_effect.to_ns >= heal->requested_ns &&
		    a->in_effect.to_ns <= heal->done_ns && n++ < NAMES_SHOWN)
			message_append(&all, "; ", sentence_action(f, a));
	if (n > NAMES_SHOWN)
		all = MESSAGE(STORY_MORE, all, n - NAMES_SHOWN);
	return n ? MESSAGE(FAULTS_REVERTED, all) : all;
}

struct message sentence_action_done(const struct findings *f,
				    const struct action_finding *a)
{
	bool was_unneeded = a->effective_ns != NEVER &&
			    action_was_unneeded(a->kind, &a->nodes);
	struct message did = a->traits & ACTION_REVERTS_ALL ? story_reverted(f, a)
							    : MESSAGE_NONE;

	if (did.en)
		return did;
	if (was_unneeded && a->traits & ACTION_KILLS)
		return MESSAGE_PLAIN(KILL_UNNEEDED);
	did = story_action_sentence(f, a, story_action_plan(f, a));
	if (!did.en && a->is_inner)
		did = story_action_sentence(f, a, story_only_listed(f, a));
	if (did.en && was_unneeded)
		return MESSAGE(MOVE_UNNEEDED, did);
	return did.en ? did : sentence_action(f, a);
}

/* ---- its circumstances ---- */

/* Who led each partition of a topic at `at_ns`; caller frees. */
static int32_t *story_leaders_at(const struct topic_finding *t, int64_t at_ns,
				 size_t *out_len)
{
	size_t len = 0;
	int32_t *leaders;

	for (size_t i = 0; i < t->n_leaders; i++)
		if ((size_t)t->leaders[i].partition >= len)
			len = (size_t)t->leaders[i].partition + 1;
	leaders = xcalloc(len + 1, sizeof(*leaders));
	for (size_t i = 0; i < len; i++)
		leaders[i] = -1;
	for (size_t i = 0; i < t->n_leaders && t->leaders[i].at_ns <= at_ns; i++)
		leaders[t->leaders[i].partition] = t->leaders[i].node;
	*out_len = len;
	return leaders;
}

/* How many partitions these nodes led at `at_ns`; the first ones are named in `names`. */
static size_t story_led_partitions(const struct findings *f, const struct ids *nodes,
				   int64_t at_ns, struct message *names)
{
	size_t n = 0, len;

	for (size_t t = 0; t < f->run->header.plan.n_topics; t++) {
		int32_t *leaders = story_leaders_at(&f->topics[t], at_ns, &len);

		for (size_t i = 0; i < len; i++)
			if (leaders[i] >= 0 && ids_has(nodes, leaders[i]) &&
			    n++ < NAMES_SHOWN)
				message_append(
					names, ", ",
					message_textf("%s/%zu",
						      f->run->header.plan.topics[t].name,
						      i));
		free(leaders);
	}
	return n;
}

/* "the active controller, leader of payments/2, payments/5": what the nodes did until then. */
static struct message story_duties(const struct findings *f,
				   const struct action_finding *a)
{
	const struct controller_span *active = controller_span_at(
		f, a->requested_ns - (a->requested_ns > f->begin_ns));
	struct message duties = MESSAGE_NONE, names = duties;
	size_t led = story_led_partitions(f, &a->nodes, a->requested_ns, &names);

	if (active && active->node >= 0 && ids_has(&a->nodes, active->node))
		duties = MESSAGE_PLAIN(WAS_CONTROLLER);
	if (led > NAMES_SHOWN)
		message_append(&duties, ", ", MESSAGE(LED_PARTITIONS, led));
	else if (led)
		message_append(&duties, ", ", MESSAGE(LED_NAMED, names));
	return duties;
}

/* When the first of its nodes stopped, if that was long after the request; else NEVER. */
static int64_t story_late_stop_ns(const struct findings *f,
				  const struct action_finding *a)
{
	int64_t first_ns = NEVER;

	if (action_effect(a->kind) != ACTION_TAKES_DOWN || a->effective_ns == NEVER ||
	    action_type_find(a->kind)->is_chain)
		return NEVER;
	for (size_t i = 0; a->is_aimed && i < f->n_node_spans; i++) {
		const struct node_span *s = &f->node_spans[i];

		if (s->state == NODE_STOPPED && s->to_ns > a->requested_ns &&
		    s->from_ns <= a->effective_ns &&
		    ids_has(&a->nodes, f->run->header.topology.nodes[s->node].id) &&
		    (first_ns == NEVER || s->from_ns < first_ns))
			first_ns = s->from_ns;
	}
	return first_ns != NEVER && first_ns - a->requested_ns >= LATE_STOP_NS ? first_ns
									       : NEVER;
}

static bool story_hits_coordinator(const struct findings *f,
				   const struct action_finding *a, const char *topic,
				   const char *name)
{
	return name && ids_has(&a->nodes,
			       findings_coordinator_at(f, topic, name, a->requested_ns));
}

/* Adds the user's groups and transactions to `n` names, which it takes. */
static struct message story_add_users_coordinated(const struct findings *f,
						  const struct action_finding *a,
						  struct message names, size_t n)
{
	for (struct subject s = {0}; n < NAMES_SHOWN && subject_next_watched(f, &s);)
		if (s.kind == SUBJECT_GROUP && s.is_active &&
		    story_hits_coordinator(f, a, OFFSETS_TOPIC, s.watch->name)) {
			char *shown = watched_shown_name(s.watch->name);

			message_append(&names, ", ", message_text(shown));
			free(shown);
			n++;
		}
	for (struct subject s = {0}; n < NAMES_SHOWN && subject_next_client(f, &s);)
		if (s.client->seen &&
		    story_hits_coordinator(f, a, TRANSACTIONS_TOPIC,
					   s.client->seen->transactional_id)) {
			message_append(&names, ", ",
				       MESSAGE(TRANSACTIONS_OF, s.client->name));
			n++;
		}
	return names;
}

/* "billing, the transactions of writer": whom its nodes coordinated. None: nobody. */
static struct message story_coordinated(const struct findings *f,
					const struct action_finding *a)
{
	const struct plan *plan = &f->run->header.plan;
	struct message names = MESSAGE_NONE;
	size_t n = 0;

	for (size_t i = 0; i < plan->n_workloads && n < NAMES_SHOWN; i++) {
		const struct workload_plan *w = &plan->workloads[i];
		SCOPED(text_free)
		char *id = workload_is_transactional(w)
				   ? workload_transactional_id(plan, w)
				   : NULL;

		if (story_hits_coordinator(f, a, id ? TRANSACTIONS_TOPIC : OFFSETS_TOPIC,
					   id ? id : w->group)) {
			message_append(&names, ", ",
				       id ? MESSAGE(TRANSACTIONS_OF, w->name)
					  : message_text(w->group));
			n++;
		}
	}
	return story_add_users_coordinated(f, a, names, n);
}

/* What the nodes were chosen for, and what they did until then. */
static struct message story_roles(const struct findings *f,
				  const struct action_finding *a,
				  const struct action_plan *planned)
{
	static const char coordinator[] = "coordinator of ";
	const char *target = planned ? params_text(&planned->params, "target", "") : "";
	const char *rack = nodes_rack(f, &a->nodes);
	struct message roles = MESSAGE_NONE, duties, all = MESSAGE_NONE;

	if (action_effect(a->kind) != ACTION_TAKES_DOWN)
		return roles;
	if (str_starts(target, coordinator) && !strchr(target + strlen(coordinator), ' '))
		roles = message_text(target + strlen(coordinator));
	else
		roles = story_coordinated(f, a);
	if (roles.en)
		roles = MESSAGE(WAS_COORDINATOR, roles);
	duties = story_duties(f, a);
	if (duties.en)
		message_append(&roles, ", ", duties);
	if (rack)
		all = MESSAGE(WAS_IN_RACK, rack);
	if (roles.en)
		message_append(&all, "; ",
			       a->nodes.len > 1 ? MESSAGE(AMONG_THEM, roles) : roles);
	return all;
}

static struct message story_kill(const struct findings *f, const struct action_finding *a,
				 bool names_nodes)
{
	struct message m = names_nodes ? story_nodes(f, &a->killed) : MESSAGE_NONE;

	message_append(&m, " ",
		       MESSAGE(KILLED_AFTER_GRACE,
			       message_duration(a->effective_ns - a->requested_ns)));
	return m;
}

static void story_append_course(struct message *details, const struct findings *f,
				const struct action_finding *a)
{
	int64_t stop_ns = story_late_stop_ns(f, a);

	if (a->killed.len)
		message_append(details, "; ", story_kill(f, a, a->nodes.len > 1));
	else if (stop_ns != NEVER)
		message_append(details, "; ",
			       MESSAGE(DOWN_FROM, message_at(stop_ns - f->begin_ns)));
	else if (action_is_late(a) && action_type_find(a->kind) && a->is_aimed &&
		 action_effect(a->kind) != ACTION_TAKES_DOWN &&
		 !action_type_find(a->kind)->is_chain)
		message_append(
			details, "; ",
			MESSAGE(EFFECT_FROM, message_at(a->effective_ns - f->begin_ns)));
	if (a->effective_ns == NEVER && a->done_ns == NEVER)
		message_append(details, "; ", MESSAGE_PLAIN(NOT_CONFIRMED));
	if (a->undone_ns != NEVER)
		message_append(
			details, "; ",
			MESSAGE(UNDONE_AT, message_at(a->undone_ns - f->begin_ns)));
}

static struct message message_of_outcome(const struct action_finding *a)
{
	SCOPED(text_free) char *text = action_outcome_text(a);

	return message_recorded(text);
}

struct message sentence_action_failure(const struct findings *f,
				       const struct action_finding *a, struct message why)
{
	const struct action_plan *planned = story_action_plan(f, a);
	const char *workload = planned ? params_text(&planned->params, "workload", NULL)
				       : NULL;

	if (!workload && !a->nodes.len)
		return MESSAGE(DID_FAILED, a->kind, why);
	return MESSAGE(DID_FAILED_ON, a->kind,
		       workload ? message_text(workload) : story_nodes(f, &a->nodes),
		       why);
}

/* "worker-0 had jobs/1; worker-1 has jobs/2", "checkout-0 7 records in flight" */
static struct message story_client_proof(const char *proof)
{
	static const char *const words[][2] = {
		{" had not run out", " ещё не истёк"},
		{" had ", " читал "},
		{" has ", " читает "},
		{" joins", " входит в группу"},
		{" takes no time for each record", " не тратит времени на запись"},
		{" takes ", " тратит "},
		{" for each record", " на каждую запись"},
		{" runs again", " снова работает"},
		{" runs", " работает"},
		{" records in flight", " зап. без ответа"},
		{" for up to ", " до "},
		{" without an error", " без ошибки"}};
	SCOPED(strbuf_release) struct strbuf russian = STRBUF_INIT;
	struct message m;

	for (const char *p = proof; *p;) {
		size_t i = 0;

		while (i < ARRAY_LEN(words) && !str_starts(p, words[i][0]))
			i++;
		if (i < ARRAY_LEN(words)) {
			strbuf_addstr(&russian, words[i][1]);
			p += strlen(words[i][0]);
		} else {
			strbuf_addch(&russian, *p++);
		}
	}
	m = message_recorded(strbuf_text(&russian));
	m = message_pair(proof, m.ru);
	return m;
}

/* When the action ended the node's time as a stopped one. `heal` is told once, at its end. */
static int64_t story_start_ns(const struct findings *f, const struct action_finding *a,
			      int32_t id)
{
	for (size_t i = 0; !(a->traits & ACTION_REVERTS_ALL) && i < f->n_node_spans;
	     i++) {
		const struct node_span *s = &f->node_spans[i];

		if (s->state == NODE_STOPPED && s->to_ns > a->requested_ns &&
		    s->to_ns < a->effective_ns &&
		    f->run->header.topology.nodes[s->node].id == id)
			return s->to_ns;
	}
	return a->effective_ns;
}

/* Nodes that started within the same moment share a line. */
static void story_add_late_starts(struct story *s, const struct findings *f,
				  const struct action_finding *a)
{
	SCOPED(ids_release) struct ids told = {0};

	for (size_t i = 0; i < a->nodes.len; i++) {
		int64_t at_ns = story_start_ns(f, a, a->nodes.id[i]);
		struct action_finding part = *a;
		struct message what;

		part.nodes = (struct ids){0};
		for (size_t k = i; k < a->nodes.len; k++)
			if (!ids_has(&told, a->nodes.id[k]) &&
			    llabs(story_start_ns(f, a, a->nodes.id[k]) - at_ns) <
				    NS_PER_S)
				ids_add(&part.nodes, a->nodes.id[k]);
		if (!part.nodes.len)
			continue;
		what = sentence_action_done(f, &part);
		message_append(
			&what, "",
			MESSAGE(ABOUT, MESSAGE(REQUESTED_AT, message_at(a->requested_ns -
									f->begin_ns))));
		(void)story_add(s, at_ns, what);
		ids_merge(&told, &part.nodes);
		ids_release(&part.nodes);
	}
}

static void story_add_action(struct story *s, const struct findings *f,
			     const struct action_finding *a)
{
	const struct action_plan *planned = story_action_plan(f, a);
	const char *workload = planned ? params_text(&planned->params, "workload", NULL)
				       : NULL;
	struct message what, details;

	if (a->failed) {
		story_add(s, a->requested_ns,
			  sentence_action_failure(f, a, message_of_outcome(a)))
			->failed = a;
		return;
	}
	if (action_effect(a->kind) == ACTION_BRINGS_BACK && action_is_late(a) &&
	    a->nodes.len) {
		story_add_late_starts(s, f, a);
		return;
	}
	what = sentence_action_done(f, a);
	details = workload && a->proof ? story_client_proof(a->proof)
				       : story_roles(f, a, planned);
	story_append_course(&details, f, a);
	if (details.en)
		message_append(&what, "", MESSAGE(ABOUT, details));
	(void)story_add(s, a->requested_ns, what);
}

static bool story_has_list(const struct action_finding *a)
{
	const struct action_type *type = action_type_find(a->kind);

	return type && type->inner;
}

/* A repetition or a storm is told by its actions; the steps of a rolling restart are not. */
static bool story_tells_action(const struct findings *f, size_t index)
{
	const struct action_finding *a = &f->actions[index], *outer = a;

	if (a->requested_ns == NEVER || a->requested_ns >= f->end_ns ||
	    a->traits & ACTION_WAITS)
		return false;
	if (!a->is_inner)
		return a->failed || !story_has_list(a);
	while (outer > f->actions &&
	       (outer->is_inner ||
		(outer->done_ns != NEVER && outer->done_ns < a->requested_ns)))
		outer--;
	return story_has_list(outer);
}

/* Of the steps that have no line, such as those of a rolling restart. */
static void story_add_kills(struct story *s, const struct findings *f)
{
	for (size_t i = 0, n = 0; i < f->n_actions && n < NAMES_SHOWN; i++) {
		const struct action_finding *a = &f->actions[i];

		if (!a->killed.len || a->requested_ns == NEVER ||
		    story_tells_action(f, i))
			continue;
		n++;
		(void)story_add(s, a->effective_ns, story_kill(f, a, true));
	}
}

/* Every action of a phase, and the first ones of its lists; the timeline has them all. */
void story_add_actions(struct story *s, const struct findings *f)
{
	size_t n_shown = 0, n_others = 0;
	int64_t others_ns = INT64_MAX;

	for (int is_inner = 0; is_inner <= 1; is_inner++)
		for (size_t i = 0; i < f->n_actions; i++) {
			const struct action_finding *a = &f->actions[i];

			if (a->is_inner != is_inner || !story_tells_action(f, i))
				continue;
			if (n_shown++ < STORY_ACTIONS_SHOWN || !is_inner) {
				story_add_action(s, f, a);
				continue;
			}
			n_others++;
			others_ns = a->requested_ns < others_ns ? a->requested_ns
								: others_ns;
		}
	story_add_kills(s, f);
	if (n_others)
		(void)story_add(s, others_ns, MESSAGE(MORE_ACTIONS, n_others));
}

/* story_actions.c - the lines of the story about what was done. */
#include "report/story_lines.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "model/action.h"
#include "report/sentences.h"

enum {
	ACTIONS_SHOWN = 8,
	COMMAND_SHOWN = 48, /* characters */
};

/* An orderly stop takes less. */
#define LATE_STOP_NS (4500 * NS_PER_MS)

/* "kafka1 killed". Takes `subject`. */
static struct message story_action_sentence(const char *name, struct message subject)
{
	struct message did = {action_sentence(name, false, subject.en),
			      action_sentence(name, true, subject.ru), MSG_COUNT};

	if (!did.en)
		return MESSAGE(DID_OTHER, message_text(name), subject);
	message_release(&subject);
	return did;
}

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
	const struct controller_span *active = controller_span_at(f, a->requested_ns);
	struct message duties = {NULL, NULL, MSG_COUNT}, names = duties;
	size_t led = story_led_partitions(f, &a->nodes, a->requested_ns, &names);

	if (active && active->node >= 0 && ids_has(&a->nodes, active->node))
		duties = MESSAGE_PLAIN(WAS_CONTROLLER);
	if (led > NAMES_SHOWN)
		message_append(&duties, ", ",
			       MESSAGE(LED_PARTITIONS, message_number(led)));
	else if (led)
		message_append(&duties, ", ", MESSAGE(LED_NAMED, message_copy(&names)));
	message_release(&names);
	return duties;
}

/* Where a `command` ran, and how it begins. Takes `where`. */
static struct message story_command(const struct action_plan *p, struct message where)
{
	struct strbuf run = STRBUF_INIT;
	struct message text;

	utf8_add_escaped(&run, params_text(&p->params, "run", ""), COMMAND_SHOWN);
	text = message_text(strbuf_text(&run));
	strbuf_release(&run);
	if (!where.en || !*where.en) {
		message_release(&where);
		where = MESSAGE_PLAIN(THIS_MACHINE);
	}
	return MESSAGE(DID_COMMAND, where, text);
}

/* When the first of its nodes stopped, if that was long after the request; else NEVER. */
static int64_t story_late_stop_ns(const struct findings *f,
				  const struct action_finding *a)
{
	int64_t first_ns = NEVER;

	if (action_effect(a->kind) != ACTION_TAKES_DOWN || a->effective_ns == NEVER ||
	    action_type_find(a->kind)->is_chain)
		return NEVER;
	for (size_t i = 0; i < f->n_node_spans; i++) {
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

/* What the nodes were chosen for, and what they did until then. */
static struct message story_roles(const struct findings *f,
				  const struct action_finding *a,
				  const struct action_plan *planned)
{
	static const char coordinator[] = "coordinator of ";
	const char *target = planned ? params_text(&planned->params, "target", "") : "";
	struct message roles = MESSAGE_NONE, duties;

	if (action_effect(a->kind) != ACTION_TAKES_DOWN)
		return roles;
	if (str_starts(target, coordinator) && !strchr(target + strlen(coordinator), ' '))
		roles = MESSAGE(WAS_COORDINATOR,
				message_text(target + strlen(coordinator)));
	duties = story_duties(f, a);
	if (duties.en)
		message_append(&roles, ", ", duties);
	return roles;
}

static void story_append_course(struct message *details, const struct findings *f,
				const struct action_finding *a)
{
	int64_t stop_ns = story_late_stop_ns(f, a);

	if (stop_ns != NEVER)
		message_append(details, "; ",
			       MESSAGE(DOWN_FROM, message_at(stop_ns - f->begin_ns)));
	if (a->effective_ns == NEVER && a->done_ns == NEVER)
		message_append(details, "; ", MESSAGE_PLAIN(NOT_CONFIRMED));
	if (a->undone_ns != NEVER)
		message_append(
			details, "; ",
			MESSAGE(UNDONE_AT, message_at(a->undone_ns - f->begin_ns)));
}

static void story_add_action(struct story *s, const struct findings *f,
			     const struct action_finding *a)
{
	const struct action_plan *planned = plan_action(&f->run->header.plan, a->phase,
							a->action);
	const char *workload = planned ? params_text(&planned->params, "workload", NULL)
				       : NULL;
	const char *note = planned ? params_text(&planned->params, "text", NULL) : NULL;
	struct message nodes = workload ? message_text(workload)
			       : note   ? message_text(note)
					: story_nodes(f, &a->nodes);
	struct message what, details;

	if (a->failed) {
		char *why = action_outcome_text(a);

		(void)story_add(s, a->requested_ns,
				MESSAGE(DID_FAILED, message_text(a->kind), nodes,
					message_recorded(why)));
		free(why);
		return;
	}
	if (planned && strcmp(a->kind, "command") == 0)
		what = story_command(planned, nodes);
	else
		what = story_action_sentence(a->kind, nodes);
	if (planned && params_get(&planned->params, "from") &&
	    strcmp(a->kind, "partition") == 0)
		message_append(&what, " ",
			       MESSAGE(CUT_FROM, message_text(params_text(
							 &planned->params, "from", ""))));
	details = story_roles(f, a, planned);
	if (workload && a->proof) /* the partitions that the client had */
		details = message_recorded(a->proof);
	if (planned && params_get(&planned->params, "image"))
		message_append(
			&details, "; ",
			MESSAGE(WITH_IMAGE, message_text(params_text(&planned->params,
								     "image", ""))));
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
	    strcmp(a->kind, "wait") == 0)
		return false;
	if (!a->is_inner)
		return a->failed || !story_has_list(a);
	while (outer > f->actions &&
	       (outer->is_inner ||
		(outer->done_ns != NEVER && outer->done_ns < a->requested_ns)))
		outer--;
	return story_has_list(outer);
}

/* Of many actions the first ones, those of the phases before those of a list; the timeline has them
 * all. */
void story_add_actions(struct story *s, const struct findings *f)
{
	size_t n_shown = 0, n_others = 0;
	int64_t others_ns = INT64_MAX;

	for (int is_inner = 0; is_inner <= 1; is_inner++)
		for (size_t i = 0; i < f->n_actions; i++) {
			const struct action_finding *a = &f->actions[i];

			if (a->is_inner != is_inner || !story_tells_action(f, i))
				continue;
			if (n_shown++ < ACTIONS_SHOWN) {
				story_add_action(s, f, a);
				continue;
			}
			n_others++;
			others_ns = a->requested_ns < others_ns ? a->requested_ns
								: others_ns;
		}
	if (n_others)
		(void)story_add(s, others_ns,
				MESSAGE(MORE_ACTIONS, message_number(n_others)));
}

/* step_commands.c - what was done in a step, as the commands that do the same by hand. */
#include "runner/report/document/sections.h"
#include "runner/report/document/steps.h"
#include "runner/report/sections/story.h"

#include "base/shell_word.h"
#include "model/plan/joined_batches.h"
#include "model/plan/program.h"

enum { COMMANDS_SHOWN = 8 };

static void commands_add_programs(const struct writer *w, struct strbuf *out)
{
	for (size_t i = 0; i < w->plan->n_programs; i++)
		if (!program_is_service(&w->plan->programs[i]))
			strbuf_addf(out, "%s\n", w->plan->programs[i].target);
}

static void command_add_property(struct strbuf *out, const char *name, const char *value)
{
	strbuf_addch(out, ' ');
	shell_append_quoted(out, message_textf("%s=%s", name, value).en);
}

/* Only the properties that Kafka's tool has under the same name. */
static void commands_add_load_test(const struct writer *w, const struct workload_plan *p,
				   struct strbuf *out)
{
	static const char *const shared[] = {"linger.ms", "batch.size",
					     "compression.type"};
	const int64_t joined = workload_joined_batch_bytes(
		w->plan, &w->f->run->header.topology, p);

	strbuf_addf(out, "# %s\nkafka-producer-perf-test.sh --topic ",
		    w_plain(w, joined ? MESSAGE(STEP_LOAD_JOINED, joined)
				      : MESSAGE_PLAIN(STEP_LOAD_LIKE)));
	shell_append_quoted(out, p->topic);
	strbuf_addf(
		out,
		" --num-records %lld \\\n  --record-size %lld --throughput -1 \\\n  --producer-props bootstrap.servers=…",
		(long long)p->records, (long long)p->value_bytes);
	command_add_property(out, "acks", acks_name(p->acks));
	for (size_t i = 0; i < ARRAY_LEN(shared); i++)
		if (params_text(&p->config, shared[i], NULL))
			command_add_property(out, shared[i],
					     params_text(&p->config, shared[i], NULL));
	strbuf_addch(out, '\n');
}

/* NULL: Compose has no command for it. */
static const char *action_compose_verb(const struct writer *w,
				       const struct action_finding *a)
{
	const struct action_type *type = action_type_find(a->kind);

	return type && a->nodes.len && !a->failed &&
			       !topology_is_external(&w->f->run->header.topology)
		       ? type->compose_verb
		       : NULL;
}

static void command_add_options(const struct action_plan *planned, struct strbuf *out)
{
	unsigned traits = planned ? action_traits(planned->kind) : 0;

	if (traits & ACTION_KILLS && action_sets(planned, "signal"))
		strbuf_addf(out, " -s %s", action_text(planned, "signal"));
	if (traits & ACTION_STOPS_GRACEFULLY && action_sets(planned, "timeout"))
		strbuf_addf(out, " -t %lld",
			    (long long)((action_num(planned, "timeout") + NS_PER_S - 1) /
					NS_PER_S));
}

/* `planned` and `remark` may be none. */
static void command_add_compose(const struct writer *w, const char *verb,
				const struct action_plan *planned,
				const struct ids *nodes, struct message remark,
				struct strbuf *out)
{
	strbuf_addf(out, "docker compose %s", verb);
	command_add_options(planned, out);
	for (size_t i = 0; i < nodes->len; i++) {
		strbuf_addch(out, ' ');
		shell_append_quoted(out, sentence_node(w->f, nodes->id[i]).en);
	}
	if (remark.en)
		strbuf_addf(out, "   # %s", w_plain(w, remark));
	strbuf_addch(out, '\n');
}

static void commands_add_action(const struct writer *w, const struct action_finding *a,
				struct strbuf *out)
{
	const struct action_type *revert = action_type_find(
		action_type_find(a->kind)->reverted_by);

	command_add_compose(
		w, action_compose_verb(w, a), story_action_plan(w->f, a), &a->nodes,
		a->killed.len ? MESSAGE(STEP_KILLED, w_node_names(w, &a->killed))
			      : MESSAGE_NONE,
		out);
	if (revert && revert->compose_verb && a->undone_ns != NEVER &&
	    a->effective_ns != NEVER)
		command_add_compose(
			w, revert->compose_verb, NULL, &a->nodes,
			MESSAGE(STEP_LATER,
				message_duration(a->undone_ns - a->effective_ns)),
			out);
}

/* A part of the actions as commands would hide the order of all. */
static bool commands_add_actions(struct writer *w, const struct run_step *s,
				 struct strbuf *out)
{
	struct strbuf lines = STRBUF_INIT;
	bool has_all = true;
	size_t n = 0;

	for (size_t i = 0; has_all && i < w->f->n_actions; i++) {
		const struct action_finding *a = &w->f->actions[i];

		if (a->phase < (int)s->first || a->phase > (int)s->last || a->is_inner ||
		    a->traits & ACTION_WAITS)
			continue;
		has_all = n++ < COMMANDS_SHOWN && action_compose_verb(w, a);
		if (has_all)
			commands_add_action(w, a, &lines);
	}
	if (has_all && n && w_first_time(w, "commands"))
		strbuf_addf(out, "# %s\n", w_plain(w, MESSAGE_PLAIN(STEP_COMMANDS_LIKE)));
	if (has_all)
		strbuf_addstr(out, strbuf_text(&lines));
	strbuf_release(&lines);
	return has_all;
}

void write_step_commands(struct writer *w, const struct run_step *s)
{
	struct strbuf text = STRBUF_INIT;
	struct message_list done = {0};
	bool has_all;

	if (s->number == 1)
		commands_add_programs(w, &text);
	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		const struct workload_plan *p = &w->plan->workloads[i];

		if (workload_is_perf(p) && p->begin_phase >= (int)s->first &&
		    p->begin_phase <= (int)s->last)
			commands_add_load_test(w, p, &text);
	}
	has_all = commands_add_actions(w, s, &text);
	if (text.len)
		w_fence(w, strbuf_text(&text));
	for (size_t i = s->first; !has_all && i <= s->last; i++)
		message_list_add(&done, phase_actions_text(w, i));
	if (done.len)
		w_paragraph(w, MESSAGE(STEP_DONE, message_list_join(&done, "; ")));
	strbuf_release(&text);
}

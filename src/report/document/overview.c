/* overview.c - what stands before the answers: purpose, the set-up in a few lines, the picture, the phases. */
#include "report/document/sections.h"
#include "report/sections/story.h"
#include "report/sections/watch_story.h"

#include "base/mem.h"
#include "model/plan/program.h"

/* ---- purpose and result ---- */

void write_title(struct writer *w)
{
	w_part_begin(w, "title");
	tree_add_heading(w->tree, 1, plan_title_in(w->plan, w->lang), NULL);
	w_paragraph(w, MSG_VERDICT,
		    VALUES(w_take(w, sentence_verdict(w->loaded->v.overall)),
			   w_message(w, &w->loaded->v.sentence)));
	tree_close(w->tree);
}

/* Empty lines part paragraphs, as the user wrote them. */
static void write_about(struct writer *w, const char *about)
{
	while (*about) {
		const char *end = strstr(about, "\n\n");
		size_t len = end ? (size_t)(end - about) : strlen(about);

		(void)tree_add(w->tree, BLOCK_PARAGRAPH, "%.*s", (int)len, about);
		about += len;
		about += strspn(about, "\n");
	}
}

void write_goal(struct writer *w)
{
	const char *about = plan_about_in(w->plan, w->lang);
	const char *question = plan_question_in(w->plan, w->lang);

	w_part_begin(w, "goal");
	if (*about)
		write_about(w, about + strspn(about, "\n"));
	if (*question)
		w_paragraph(w, MSG_GOAL_QUESTION, VALUES(w_name(w, question)));
	tree_close(w->tree);
}

/* ---- set-up ---- */

static const char *nodes_with_role(struct writer *w, unsigned role)
{
	const struct topology *t = &w->f->run->header.topology;
	struct names all = {0};

	for (size_t i = 0; i < t->len; i++)
		if (t->nodes[i].roles & role)
			names_add(w, &all, w_name(w, t->nodes[i].name));
	return w_names_with(w, &all, ", ");
}

static void overview_write_cluster(struct writer *w)
{
	const struct topology *t = &w->f->run->header.topology;
	const char *adopted = params_text(&w->f->run->header.environment, "adopted",
					  NULL);
	bool is_combined = topology_brokers(t) == t->len && topology_voters(t) == t->len;

	w_say(w, MSG_S_CLUSTER,
	      VALUES(w_number(w, t->len),
		     t->image ? w_text(w, MSG_S_IMAGE, VALUES(w_quote(w, t->image)))
			      : ""));
	w_say(w, is_combined ? MSG_S_COMBINED : MSG_S_DEDICATED,
	      VALUES(nodes_with_role(w, ROLE_BROKER),
		     nodes_with_role(w, ROLE_CONTROLLER)));
	if (adopted)
		w_say(w, MSG_SETUP_ADOPTED, VALUES(w_name(w, adopted)));
	w_said_paragraph(w);
}

static const char *topic_text(struct writer *w, const struct topic_plan *t, bool is_first)
{
	struct setting_value least = topic_min_isr_at(
		&w->f->run->settings, t->name, (size_t)t->replication, w->f->begin_ns);
	const char *text = w_text(w, is_first ? MSG_S_TOPIC_FIRST : MSG_S_TOPIC,
				  VALUES(w_quote(w, t->name),
					 w_number(w, (uint64_t)t->partitions),
					 w_number(w, (uint64_t)t->replication)));

	return least.source ? w_keepf(w, "%s, " CODE_TEXT("min.insync.replicas=%d"), text,
				      (int)least.value)
			    : text;
}

static void overview_write_topics(struct writer *w)
{
	struct names all = {0};

	for (size_t i = 0; i < w->plan->n_topics; i++)
		if (topic_is_known(&w->plan->topics[i]))
			names_add(w, &all,
				  topic_text(w, &w->plan->topics[i], all.len == 0));
	for (struct subject s = {0};
	     w->plan->n_programs && subject_next_watched(w->f, &s);) {
		struct topic_plan t = recorded_topic(w, s.watch->name);

		t.name = s.watch->name;
		if (s.kind == SUBJECT_TOPIC && s.is_active && topic_is_known(&t) &&
		    !plan_topic(w->plan, t.name))
			names_add(w, &all, topic_text(w, &t, all.len == 0));
	}
	if (!all.len)
		return;
	w_say(w, MSG_S_TOPICS, VALUES(w_names_with(w, &all, "; ")));
	w_say(w, MSG_S_TERMS, NULL);
	w_said_paragraph(w);
}

static const char *producer_text(struct writer *w, const struct workload_plan *p)
{
	const char *topic = w_quote(w, p->topic), *text;
	const char *acks = w_keepf(w, CODE_TEXT("acks=%s"), acks_name(p->acks));

	if (p->source)
		text = w_text(w, MSG_DOES_COPY, VALUES(w_quote(w, p->source), topic));
	else if (workload_is_perf(p))
		text = w_text(w, MSG_DOES_LOAD,
			      VALUES(w_number(w, (uint64_t)p->records),
				     w_bytes(w, p->value_bytes), topic, acks));
	else
		text = w_text(w, MSG_DOES_WRITE, VALUES(w_rate(w, p), topic, acks));
	return workload_is_transactional(p)
		       ? w_text(w, MSG_DOES_IN_TRANSACTIONS, VALUES(text))
		       : text;
}

static const char *workload_text(struct writer *w, const struct workload_plan *p)
{
	static const enum msg_id requests[OPERATION_COUNT] = {
		[OPERATION_METADATA] = MSG_DOES_METADATA,
		[OPERATION_DESCRIBE] = MSG_DOES_DESCRIBE,
		[OPERATION_ADMIN] = MSG_DOES_ADMIN,
		[OPERATION_NEW_CLIENT] = MSG_DOES_NEW_CLIENT,
		[OPERATION_GROUP] = MSG_DOES_GROUP,
		[OPERATION_HTTP] = MSG_DOES_HTTP,
		[OPERATION_COMMAND] = MSG_DOES_COMMAND,
		[OPERATION_RECORD] = MSG_DOES_RECORD,
	};

	if (p->kind == WORKLOAD_PRODUCE)
		return producer_text(w, p);
	if (p->kind == WORKLOAD_CONSUME)
		return w_text(
			w,
			!p->group         ? MSG_DOES_READ
			: p->members == 1 ? MSG_DOES_READ_ALONE
					  : MSG_DOES_READ_IN_GROUP,
			VALUES(w_quote(w, p->topic), w_number(w, (uint64_t)p->members)));
	return w_text(w, requests[p->ask], NULL);
}

static void overview_say_acks(struct writer *w, enum acks acks, enum msg_id meaning)
{
	for (size_t i = 0; i < w->plan->n_workloads; i++)
		if (w->plan->workloads[i].kind == WORKLOAD_PRODUCE &&
		    w->plan->workloads[i].acks == acks) {
			w_say(w, meaning, NULL);
			return;
		}
}

static void overview_write_clients(struct writer *w)
{
	if (!w->plan->n_workloads && !w->plan->n_programs)
		return;
	w_say(w, MSG_S_CLIENTS, NULL);
	overview_say_acks(w, ACKS_ALL, MSG_S_ACKS_ALL);
	overview_say_acks(w, ACKS_LEADER, MSG_S_ACKS_ONE);
	overview_say_acks(w, ACKS_NONE, MSG_S_ACKS_NONE);
	w_said_paragraph(w);
	HEAD(w, MSG_T_CLIENT, MSG_T_DOES, MSG_T_LIMIT);
	for (size_t i = 0; i < w->plan->n_programs; i++) {
		const struct workload_plan *p = &w->plan->programs[i];

		w_table_row(w, VALUES(w_quote(w, p->name),
				      program_is_service(p)
					      ? w_text(w, MSG_LANE_SERVICE, NULL)
					      : w_text(w, MSG_DOES_PROGRAM,
						       VALUES(w_quote(w, p->target))),
				      "—"));
	}
	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		const struct workload_plan *p = &w->plan->workloads[i];

		w_table_row(w, VALUES(w_client(w, i), workload_text(w, p),
				      workload_is_scheduled(&w->f->workloads[i])
					      ? w_length(w, p->late_after_ns)
					      : "—"));
	}
}

void write_setup(struct writer *w)
{
	w_part_begin(w, "setup");
	w_heading(w, MSG_H_SETUP);
	overview_write_cluster(w);
	w_section(w, SECTION_REPLACED, DETAIL_FULL);
	overview_write_topics(w);
	overview_write_clients(w);
	tree_close(w->tree);
}

/* ---- phases ---- */

const char *phase_actions_text(struct writer *w, size_t phase)
{
	struct names all = {0};
	size_t n = 0;

	for (size_t i = 0; i < w->plan->n_workloads; i++)
		if (workload_is_perf(&w->plan->workloads[i]) &&
		    w->plan->workloads[i].begin_phase == (int)phase)
			names_add(w, &all,
				  w_text(w, MSG_S_LOAD_BEGAN, VALUES(w_client(w, i))));
	for (size_t i = 0; i < w->f->n_actions; i++) {
		const struct action_finding *a = &w->f->actions[i];
		const char *text;

		if (a->phase != (int)phase || a->is_inner || a->traits & ACTION_WAITS ||
		    n++ >= NAMES_SHOWN)
			continue;
		text = w_take(w, sentence_action_done(w->f, a));
		if (a->killed.len)
			text = w_text(w, MSG_PECULIAR_KILLED,
				      VALUES(text, w_node_names(w, &a->killed)));
		names_add(w, &all,
			  a->failed ? w_text(w, MSG_ACTION_FAILED, VALUES(text)) : text);
	}
	if (n > NAMES_SHOWN)
		return w_text(w, MSG_STORY_MORE,
			      VALUES(w_names_with(w, &all, "; "),
				     w_number(w, n - NAMES_SHOWN)));
	return all.len ? w_names_with(w, &all, "; ") : NULL;
}

/* Those in one state; `with_time`: with the part of an outage that lies in the phase. */
static struct names workloads_in_state(struct writer *w, size_t phase,
				       enum availability state, bool with_time)
{
	struct names who = {0};

	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		struct availability_sum sum = availability_in_phase(w->f, i, phase);
		int64_t out_ns = sum.ns[AVAILABILITY_NONE] + sum.ns[AVAILABILITY_PARTLY];

		if (sum.state == state && !w->f->workloads[i].perf)
			names_add(w, &who,
				  out_ns && with_time
					  ? w_keepf(w, "%s (%s)", w_client(w, i),
						    w_length(w, out_ns))
					  : w_client(w, i));
	}
	return who;
}

static void phase_add_stalls(struct writer *w, size_t phase, struct names *all)
{
	const struct phase_finding *p = &w->f->phases[phase];
	struct names who = {0};

	for (struct subject s = {0}; subject_next(w->f, &s);) {
		int64_t ns = s.watch && s.watch->is_active
				     ? watch_stall_of_phases(
					       w->f, &s,
					       (struct span){p->begin_ns, p->end_ns})
					       .ns
				     : 0;

		if (ns)
			names_add(w, &who,
				  w_keepf(w, "%s (%s)", w_take(w, subject_name(w->f, &s)),
					  w_length(w, ns)));
	}
	if (who.len)
		names_add(w, all,
			  w_text(w, MSG_P_OF,
				 VALUES(w_text(w, MSG_LANE_WATCH_STALLED, NULL),
					w_names_with(w, &who, ", "))));
}

const char *phase_states_text(struct writer *w, size_t phase, bool is_detailed)
{
	struct names all = {0};
	bool any_served = false;

	for (unsigned s = AVAILABILITY_COUNT; s-- > 0;) {
		enum availability state = (enum availability)s;
		struct names who = workloads_in_state(w, phase, state, is_detailed);

		any_served |= who.len && state == AVAILABILITY_SERVED;
		if (who.len && (is_detailed || state != AVAILABILITY_SERVED))
			names_add(w, &all,
				  w_text(w, MSG_P_OF,
					 VALUES(w_text(w,
						       state == AVAILABILITY_BROKER_SILENT
							       ? MSG_S_SOME_BROKERS
							       : availability_name(state),
						       NULL),
						w_names_with(w, &who, ", "))));
	}
	phase_add_stalls(w, phase, &all);
	if (all.len)
		return w_names_with(w, &all, "; ");
	return any_served ? w_text(w, MSG_S_ALL_SERVED, NULL) : "—";
}

static void overview_write_phases(struct writer *w)
{
	HEAD(w, MSG_T_PHASE, MSG_T_BEGIN, MSG_T_DONE, MSG_T_CLIENTS);
	for (size_t i = 0; i < w->plan->n_phases; i++) {
		bool has_begun = w->f->phases[i].begun;
		const char *done = has_begun ? phase_actions_text(w, i)
					     : w_text(w, MSG_PHASE_NOT_BEGUN, NULL);

		w_table_row(
			w, VALUES(w_name(w, w_phase_title(w, i)),
				  w_when(w, has_begun ? w->f->phases[i].begin_ns : NEVER),
				  done ? done : "—",
				  has_begun ? phase_states_text(w, i, false) : "—"));
	}
}

void write_course(struct writer *w)
{
	w_part_begin(w, "course");
	w_heading(w, MSG_H_COURSE);
	w_paragraph(w, MSG_S_TIMES, NULL);
	overview_write_phases(w);
	if (w->chart)
		tree_add(w->tree, BLOCK_FIGURE, "%s", w_text(w, MSG_CHART_ALT, NULL))
			->note = xstrdup(w->chart);
	else
		write_char_timeline(w);
	programs_write_first_output(w);
	tree_close(w->tree);
}

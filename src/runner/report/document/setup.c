/* setup.c - the set-up of the experiment: cluster, machine, topics and clients. The details also explain the terms. */
#include "runner/report/document/sections.h"

#include "base/str.h"
#include "model/plan/program.h"

static struct message nodes_with_role(struct writer *w, unsigned role)
{
	const struct topology *t = &w->f->run->header.topology;
	struct message_list all = {0};

	for (size_t i = 0; i < t->len; i++)
		if (t->nodes[i].roles & role)
			message_list_add(&all, message_text(t->nodes[i].name));
	return message_list_join(&all, ", ");
}

/* NULL: it was not recorded. */
static const char *setup_fact(const struct writer *w, const char *name)
{
	return params_text(&w->f->run->header.environment, name, NULL);
}

/* The tag of an image says nothing sure about the Kafka in it. */
static struct message setup_software(const struct writer *w)
{
	const char *image = w->f->run->header.topology.image;

	if (setup_fact(w, "kafka version"))
		return MESSAGE(B_KAFKA, setup_fact(w, "kafka version"));
	return image ? MESSAGE(B_IMAGE, message_code(image)) : message_text("Kafka");
}

static void setup_say_cluster(struct writer *w)
{
	const struct topology *t = &w->f->run->header.topology;
	struct message brokers = nodes_with_role(w, ROLE_BROKER);
	struct message controllers = nodes_with_role(w, ROLE_CONTROLLER);
	bool is_combined = topology_brokers(t) == t->len && topology_voters(t) == t->len;
	struct message roles = is_combined ? MESSAGE(B_COMBINED, name_form(t->len))
			       : *controllers.en
				       ? MESSAGE(B_DEDICATED, brokers, controllers)
				       : MESSAGE_EMPTY;

	if (w->is_verbose)
		roles = t->image && setup_fact(w, "kafka version")
				? MESSAGE(S_IMAGE, message_code(t->image))
				: MESSAGE_EMPTY;
	w_say(w, MESSAGE(B_CLUSTER, setup_software(w), t->len, roles));
	if (w->is_verbose)
		w_say(w, MESSAGE_OF(is_combined ? MSG_S_COMBINED : MSG_S_DEDICATED,
				    brokers, controllers));
	if (setup_fact(w, "adopted"))
		w_say(w, MESSAGE(SETUP_ADOPTED, setup_fact(w, "adopted")));
}

/* Only where the cluster ran on it. */
static void setup_say_machine(struct writer *w)
{
	const struct topology *t = &w->f->run->header.topology;
	const char *model = setup_fact(w, "cpu model"), *engine = setup_fact(w, "engine");
	const char *system = setup_fact(w, setup_fact(w, "system") ? "system" : "kernel");
	struct message_list all = {0};
	struct message cpus;
	int64_t mib;

	if (!setup_fact(w, "cpus") || topology_is_external(t) || t->hosts.len > 1)
		return;
	cpus = MESSAGE(B_CPUS, setup_fact(w, "cpus"));
	message_list_add(&all,
			 model ? MESSAGE_FILL("{0} ({1})", cpus, w_recorded(w, model))
			       : cpus);
	if (setup_fact(w, "memory_mib") &&
	    str_to_int(setup_fact(w, "memory_mib"), &mib) && mib > 0 && mib < INT32_MAX)
		message_list_add(&all, message_bytes(mib << 20));
	if (system)
		message_list_add(&all, w_recorded(w, system));
	if (engine)
		message_list_add(
			&all, message_textf("%.*s", (int)strcspn(engine, ",+"), engine));
	w_say(w, MESSAGE(B_MACHINE, message_list_join(&all, ", ")));
}

/* The details have a sentence, the short document has a row. */
static void setup_add_topic(struct writer *w, const struct topic_plan *t,
			    struct message_list *all)
{
	struct setting_value least = topic_min_isr_at(
		&w->f->run->settings, t->name, (size_t)t->replication, w->f->begin_ns);
	struct message text = MESSAGE_OF(all->len ? MSG_S_TOPIC : MSG_S_TOPIC_FIRST,
					 message_code(t->name), t->partitions,
					 t->replication);

	if (!w->is_verbose && !all->len)
		HEAD(w, MSG_T_TOPIC, MSG_T_PARTITIONS, MSG_T_REPLICAS, MSG_T_MIN_ISR);
	if (!w->is_verbose)
		w_table_row(
			w, VALUES(message_code(t->name), t->partitions, t->replication,
				  least.source ? message_signed(least.value) : NO_VALUE));
	message_list_add(all, least.source
				      ? MESSAGE_FILL("{0}, `min.insync.replicas={1}`",
						     text, least.value)
				      : text);
}

/* The programs' topics come first. */
static void setup_write_topics(struct writer *w)
{
	struct message_list all = {0};

	for (struct subject s = {0};
	     w->plan->n_programs && subject_next_watched(w->f, &s);) {
		struct topic_plan t = recorded_topic(w, s.watch->name);

		t.name = s.watch->name;
		if (s.kind == SUBJECT_TOPIC && s.is_active && topic_is_known(&t) &&
		    !plan_topic(w->plan, t.name))
			setup_add_topic(w, &t, &all);
	}
	for (size_t i = 0; i < w->plan->n_topics; i++)
		if (topic_is_known(&w->plan->topics[i]))
			setup_add_topic(w, &w->plan->topics[i], &all);
	if (!all.len || !w->is_verbose)
		return;
	w_say(w, MESSAGE(S_TOPICS, message_list_join(&all, "; ")));
	w_say(w, MESSAGE_PLAIN(S_TERMS));
	w_said_paragraph(w);
}

static struct message producer_text(const struct workload_plan *p)
{
	struct message topic = message_code(p->topic), text;
	struct message acks = MESSAGE_FILL("`acks={0}`", acks_name(p->acks));

	if (p->source)
		text = MESSAGE(DOES_COPY, message_code(p->source), topic);
	else if (workload_is_perf(p))
		text = MESSAGE(DOES_LOAD, p->records, message_bytes(p->value_bytes),
			       topic, acks);
	else
		text = MESSAGE(DOES_WRITE, rate_of(p), topic, acks);
	return workload_is_transactional(p) ? MESSAGE(DOES_IN_TRANSACTIONS, text) : text;
}

static struct message workload_text(const struct workload_plan *p)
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
		return producer_text(p);
	if (p->kind == WORKLOAD_CONSUME)
		return MESSAGE_OF(!p->group         ? MSG_DOES_READ
				  : p->members == 1 ? MSG_DOES_READ_ALONE
						    : MSG_DOES_READ_IN_GROUP,
				  message_code(p->topic), p->members);
	return message_make(requests[p->ask], NULL);
}

static void setup_say_acks(struct writer *w, enum acks acks, enum msg_id meaning)
{
	for (size_t i = 0; i < w->plan->n_workloads; i++)
		if (w->plan->workloads[i].kind == WORKLOAD_PRODUCE &&
		    w->plan->workloads[i].acks == acks) {
			w_say(w, message_make(meaning, NULL));
			return;
		}
}

static void setup_write_clients(struct writer *w)
{
	if (!w->plan->n_workloads && !w->plan->n_programs)
		return;
	w_say(w, MESSAGE_PLAIN(S_CLIENTS));
	setup_say_acks(w, ACKS_ALL, MSG_S_ACKS_ALL);
	setup_say_acks(w, ACKS_LEADER, MSG_S_ACKS_ONE);
	setup_say_acks(w, ACKS_NONE, MSG_S_ACKS_NONE);
	w_said_paragraph(w);
	HEAD(w, MSG_T_CLIENT, MSG_T_DOES, MSG_T_LIMIT);
	for (size_t i = 0; i < w->plan->n_programs; i++) {
		const struct workload_plan *p = &w->plan->programs[i];

		w_table_row(w, VALUES(message_code(p->name),
				      program_is_service(p)
					      ? MESSAGE_PLAIN(LANE_SERVICE)
					      : MESSAGE(DOES_PROGRAM,
							message_code(p->target)),
				      "—"));
	}
	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		const struct workload_plan *p = &w->plan->workloads[i];

		w_table_row(w, VALUES(w_client(w, i), workload_text(p),
				      workload_is_scheduled(&w->f->workloads[i])
					      ? message_duration(p->late_after_ns)
					      : NO_VALUE));
	}
}

/* Load tests and scripts have their commands in the steps, and probes are explained where an answer needs them. */
static void setup_write_main_clients(struct writer *w)
{
	size_t table_at = w->tree->len, n = 0;

	HEAD(w, MSG_T_CLIENT, MSG_T_DOES);
	for (size_t i = 0; i < w->plan->n_workloads; i++)
		if (workload_is_main(w, i)) {
			w_table_row(w, VALUES(w_client(w, i),
					      workload_text(&w->plan->workloads[i])));
			n++;
		}
	if (!n)
		tree_cut(w->tree, table_at);
}

void write_setup(struct writer *w)
{
	w_part_begin(w, "setup");
	w_heading(w, MSG_H_SETUP);
	setup_say_cluster(w);
	setup_say_machine(w);
	w_said_paragraph(w);
	w_section(w, SECTION_REPLACED, DETAIL_FULL);
	setup_write_topics(w);
	if (w->is_verbose)
		setup_write_clients(w);
	else
		setup_write_main_clients(w);
	tree_close(w->tree);
}

/* method.c - all parameters of the run, and how it was measured. */
#include "runner/report/document/sections.h"
#include "runner/report/sections/cluster_story.h"

#include "base/str.h"

static void setup_add_row(struct writer *w, struct message what, struct message value,
			  enum msg_id origin, struct message why)
{
	w_table_row(w, VALUES(what, value, message_make(origin, NULL), why));
}

/* Of the scenario: `what` is a phrase about the topic or workload `whose`. */
static void setup_add(struct writer *w, enum msg_id what, const char *whose,
		      struct message value, enum msg_id why)
{
	setup_add_row(w, MESSAGE_OF(what, whose), value, MSG_ORIGIN_SCENARIO,
		      message_make(why, NULL));
}

/* A setting of Kafka or of the client, by its own name. */
static void setup_add_setting(struct writer *w, const char *whose, const char *what,
			      struct message value, enum msg_id origin,
			      struct message why)
{
	setup_add_row(w, MESSAGE(P_OF, whose, message_code(what)), value, origin, why);
}

/* ---- setup: each parameter with its source and its meaning ---- */

/* What acks=all bears, where the minimum is a number. */
static struct message why_min_isr(const struct topic_plan *t, const char *text)
{
	int64_t least;

	if (!str_to_int(text, &least) || least < 1 || least > t->replication)
		return MESSAGE_PLAIN(WHY_OTHER);
	return MESSAGE(WHY_MIN_ISR, (uint64_t)(t->replication - least), t->replication);
}

static void document_write_topic(struct writer *w, const struct topic_plan *t)
{
	enum msg_id origin = t->existing ? MSG_ORIGIN_EXISTING : MSG_ORIGIN_SCENARIO;

	setup_add_row(w, MESSAGE(P_PARTITIONS, t->name),
		      message_number((uint64_t)t->partitions), origin,
		      MESSAGE_PLAIN(WHY_PARTITIONS));
	setup_add_row(w, MESSAGE(P_REPLICATION, t->name),
		      message_number((uint64_t)t->replication), origin,
		      MESSAGE_PLAIN(WHY_REPLICATION));
	for (size_t i = 0; i < t->config.len; i++) {
		const struct param *p = &t->config.item[i];
		bool is_min = strcmp(p->name, "min.insync.replicas") == 0;

		setup_add_setting(
			w, t->name, p->name, message_code(p->text), MSG_ORIGIN_TOPIC,
			is_min ? why_min_isr(t, p->text) : MESSAGE_PLAIN(WHY_OTHER));
	}
}

static void document_write_producer(struct writer *w, const struct workload_plan *p)
{
	setup_add_setting(w, p->name, "acks", message_text(acks_name(p->acks)),
			  MSG_ORIGIN_SCENARIO, message_make(acks_meaning(p->acks), NULL));
	if (workload_is_perf(p))
		setup_add(w, MSG_P_RECORDS, p->name, message_number((uint64_t)p->records),
			  MSG_WHY_BULK);
	else
		setup_add(w, MSG_P_RATE, p->name, MESSAGE(PER_SECOND, rate_of(p)),
			  MSG_WHY_RATE);
}

/* The value that applied. */
static struct message setup_property_value(const struct workload_plan *p,
					   const struct param *property)
{
	const struct config_warning *x = workload_config_change(p, property->name);
	struct message written = message_code(property->text);

	if (!x)
		return written;
	return x->is_ignored
		       ? MESSAGE(SETTING_IGNORED, written)
		       : MESSAGE(SETTING_LIMITED, message_code(x->effective), written);
}

static void document_write_workload(struct writer *w, const struct workload_plan *p)
{
	if (p->kind == WORKLOAD_PRODUCE)
		document_write_producer(w, p);
	if (p->kind == WORKLOAD_CONSUME && p->group)
		setup_add(w, MSG_P_GROUP, p->name,
			  MESSAGE_FILL("{0}, {1}", p->group, p->members), MSG_WHY_GROUP);
	if (p->kind == WORKLOAD_REQUEST)
		setup_add_row(w, MESSAGE(P_EVERY, p->name, operation_name(p->ask)),
			      message_duration(p->every_ns), MSG_ORIGIN_SCENARIO,
			      MESSAGE_PLAIN(WHY_EVERY));
	if (!workload_is_perf(p))
		setup_add(w, MSG_P_LATE, p->name, message_duration(p->late_after_ns),
			  MSG_WHY_LATE);
	for (size_t i = 0; i < p->config.len; i++)
		setup_add_setting(w, p->name, p->config.item[i].name,
				  setup_property_value(p, &p->config.item[i]),
				  MSG_ORIGIN_SCENARIO,
				  property_meaning_text(w, p, p->config.item[i].name));
}

static void document_write_cluster(struct writer *w)
{
	const struct topology *t = &w->f->run->header.topology;

	if (t->image)
		setup_add_row(w, MESSAGE_PLAIN(P_IMAGE), message_code(t->image),
			      w->plan->image ? MSG_ORIGIN_SCENARIO : MSG_ORIGIN_COMPOSE,
			      MESSAGE_PLAIN(WHY_IMAGE));
	if (t->quorum != QUORUM_UNKNOWN)
		setup_add_row(w, MESSAGE_PLAIN(P_QUORUM),
			      message_make(t->quorum == QUORUM_STATIC
						   ? MSG_P_QUORUM_STATIC
						   : MSG_P_QUORUM_DYNAMIC,
					   NULL),
			      MSG_ORIGIN_COMPOSE, MESSAGE_PLAIN(WHY_QUORUM));
}

void write_parameters(struct writer *w)
{
	const struct description *d = tables_at(w, 0);

	w_part_begin(w, "parameters");
	w_heading(w, MSG_H_PARAMETERS);
	w_paragraph(w, sentence_quorum(w->f));
	HEAD(w, MSG_T_PARAMETER, MSG_T_VALUE, MSG_T_ORIGIN, MSG_T_WHY);
	document_write_cluster(w);
	for (size_t i = 0; i < w->plan->n_topics; i++)
		document_write_topic(w, &w->plan->topics[i]);
	for (size_t i = 0; i < w->plan->n_workloads; i++)
		document_write_workload(w, &w->plan->workloads[i]);
	w_paragraph(w, message_make(d ? MSG_SETUP_TABLES : MSG_SETUP_NO_TABLES, NULL));
	if (d)
		write_nodes_table(w, d);
	tree_close(w->tree);
}

/* ---- method ---- */

/* Notes on the version of the client are the same in each run; the environment has them. */
static void method_write_notes(struct writer *w)
{
	bool any = false;

	for (size_t i = 0; i < w->f->n_notes; i++) {
		if (w->f->notes[i].id == MSG_NOTE_CLIENT)
			continue;
		if (!any)
			w_paragraph(w, MESSAGE_PLAIN(METHOD_NOTES));
		any = true;
		w_item(w, w->f->notes[i]);
	}
}

void write_method(struct writer *w)
{
	w_part_begin(w, "method");
	w_heading(w, MSG_H_METHOD);
	w_item(w, MESSAGE_PLAIN(METHOD_DUE));
	w_item(w, MESSAGE_PLAIN(METHOD_WINDOWS));
	w_item(w, message_make(w->f->observed ? MSG_METHOD_WHO : MSG_METHOD_UNOBSERVED,
			       NULL));
	if (findings_have_source(w->f, SOURCE_LEDGER))
		w_item(w, message_make(w->f->settled ? MSG_METHOD_SETTLE
						     : MSG_METHOD_NO_SETTLE,
				       NULL));
	w_sentences(w, story_measurement(w->f));
	if (!w->f->run->ended)
		w_item(w, MESSAGE_PLAIN(METHOD_CUT));
	w_item(w, MESSAGE_PLAIN(DEFINITIONS));
	method_write_notes(w);
	tree_close(w->tree);
}

/* method.c - all parameters of the run, and how it was measured. */
#include "report/document/sections.h"
#include "report/sections/cluster_story.h"

#include "base/str.h"

static void setup_add_row(struct writer *w, const char *what, const char *value,
			  enum msg_id origin, const char *why)
{
	w_table_row(w, VALUES(what, value, w_text(w, origin, NULL), why));
}

/* Of the scenario: `what` is a phrase about the topic or workload `whose`. */
static void setup_add(struct writer *w, enum msg_id what, const char *whose,
		      const char *value, enum msg_id why)
{
	setup_add_row(w, w_text(w, what, VALUES(w_name(w, whose))), value,
		      MSG_ORIGIN_SCENARIO, w_text(w, why, NULL));
}

/* A setting of Kafka or of the client, by its own name. */
static void setup_add_setting(struct writer *w, const char *whose, const char *what,
			      const char *value, enum msg_id origin, const char *why)
{
	setup_add_row(w, w_text(w, MSG_P_OF, VALUES(w_name(w, whose), w_quote(w, what))),
		      value, origin, why);
}

/* ---- setup: each parameter with its source and its meaning ---- */

/* What acks=all bears, where the minimum is a number. */
static const char *why_min_isr(struct writer *w, const struct topic_plan *t,
			       const char *text)
{
	int64_t least;

	if (!str_to_int(text, &least) || least < 1 || least > t->replication)
		return w_text(w, MSG_WHY_OTHER, NULL);
	return w_text(w, MSG_WHY_MIN_ISR,
		      VALUES(w_number(w, (uint64_t)(t->replication - least)),
			     w_number(w, (uint64_t)t->replication)));
}

static void document_write_topic(struct writer *w, const struct topic_plan *t)
{
	enum msg_id origin = t->existing ? MSG_ORIGIN_EXISTING : MSG_ORIGIN_SCENARIO;

	setup_add_row(w, w_text(w, MSG_P_PARTITIONS, VALUES(w_name(w, t->name))),
		      w_number(w, (uint64_t)t->partitions), origin,
		      w_text(w, MSG_WHY_PARTITIONS, NULL));
	setup_add_row(w, w_text(w, MSG_P_REPLICATION, VALUES(w_name(w, t->name))),
		      w_number(w, (uint64_t)t->replication), origin,
		      w_text(w, MSG_WHY_REPLICATION, NULL));
	for (size_t i = 0; i < t->config.len; i++) {
		const struct param *p = &t->config.item[i];
		bool is_min = strcmp(p->name, "min.insync.replicas") == 0;

		setup_add_setting(w, t->name, p->name, w_quote(w, p->text),
				  MSG_ORIGIN_TOPIC,
				  is_min ? why_min_isr(w, t, p->text)
					 : w_text(w, MSG_WHY_OTHER, NULL));
	}
}

static void document_write_producer(struct writer *w, const struct workload_plan *p)
{
	setup_add_setting(w, p->name, "acks", acks_name(p->acks), MSG_ORIGIN_SCENARIO,
			  w_text(w, acks_meaning(p->acks), NULL));
	if (workload_is_perf(p))
		setup_add(w, MSG_P_RECORDS, p->name, w_number(w, (uint64_t)p->records),
			  MSG_WHY_BULK);
	else
		setup_add(w, MSG_P_RATE, p->name,
			  w_text(w, MSG_PER_SECOND, VALUES(w_rate(w, p))), MSG_WHY_RATE);
}

/* The value that applied. */
static const char *setup_property_value(struct writer *w, const struct workload_plan *p,
					const struct param *property)
{
	const struct config_warning *x = workload_config_change(p, property->name);
	const char *written = w_quote(w, property->text);

	if (!x)
		return written;
	return x->is_ignored ? w_text(w, MSG_SETTING_IGNORED, VALUES(written))
			     : w_text(w, MSG_SETTING_LIMITED,
				      VALUES(w_quote(w, x->effective), written));
}

static void document_write_workload(struct writer *w, const struct workload_plan *p)
{
	if (p->kind == WORKLOAD_PRODUCE)
		document_write_producer(w, p);
	if (p->kind == WORKLOAD_CONSUME && p->group)
		setup_add(w, MSG_P_GROUP, p->name,
			  w_keepf(w, "%s, %d", w_name(w, p->group), p->members),
			  MSG_WHY_GROUP);
	if (p->kind == WORKLOAD_REQUEST)
		setup_add_row(w,
			      w_text(w, MSG_P_EVERY,
				     VALUES(w_name(w, p->name), operation_name(p->ask))),
			      w_length(w, p->every_ns), MSG_ORIGIN_SCENARIO,
			      w_text(w, MSG_WHY_EVERY, NULL));
	if (!workload_is_perf(p))
		setup_add(w, MSG_P_LATE, p->name, w_length(w, p->late_after_ns),
			  MSG_WHY_LATE);
	for (size_t i = 0; i < p->config.len; i++)
		setup_add_setting(w, p->name, p->config.item[i].name,
				  setup_property_value(w, p, &p->config.item[i]),
				  MSG_ORIGIN_SCENARIO,
				  property_meaning_text(w, p, p->config.item[i].name));
}

static void document_write_cluster(struct writer *w)
{
	const struct topology *t = &w->f->run->header.topology;

	if (t->image)
		setup_add_row(w, w_text(w, MSG_P_IMAGE, NULL), w_quote(w, t->image),
			      w->plan->image ? MSG_ORIGIN_SCENARIO : MSG_ORIGIN_COMPOSE,
			      w_text(w, MSG_WHY_IMAGE, NULL));
	if (t->quorum != QUORUM_UNKNOWN)
		setup_add_row(w, w_text(w, MSG_P_QUORUM, NULL),
			      w_text(w,
				     t->quorum == QUORUM_STATIC ? MSG_P_QUORUM_STATIC
								: MSG_P_QUORUM_DYNAMIC,
				     NULL),
			      MSG_ORIGIN_COMPOSE, w_text(w, MSG_WHY_QUORUM, NULL));
}

void write_parameters(struct writer *w)
{
	const struct description *d = tables_at(w, 0);

	w_part_begin(w, "parameters");
	w_heading(w, MSG_H_PARAMETERS);
	(void)tree_add(w->tree, BLOCK_PARAGRAPH, "%s", w_take(w, sentence_quorum(w->f)));
	HEAD(w, MSG_T_PARAMETER, MSG_T_VALUE, MSG_T_ORIGIN, MSG_T_WHY);
	document_write_cluster(w);
	for (size_t i = 0; i < w->plan->n_topics; i++)
		document_write_topic(w, &w->plan->topics[i]);
	for (size_t i = 0; i < w->plan->n_workloads; i++)
		document_write_workload(w, &w->plan->workloads[i]);
	w_paragraph(w, d ? MSG_SETUP_TABLES : MSG_SETUP_NO_TABLES, NULL);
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
			w_paragraph(w, MSG_METHOD_NOTES, NULL);
		any = true;
		(void)tree_add(w->tree, BLOCK_ITEM, "%s", w_message(w, &w->f->notes[i]));
	}
}

void write_method(struct writer *w)
{
	w_part_begin(w, "method");
	w_heading(w, MSG_H_METHOD);
	w_item(w, MSG_METHOD_DUE, NULL);
	w_item(w, MSG_METHOD_WINDOWS, NULL);
	w_item(w, w->f->observed ? MSG_METHOD_WHO : MSG_METHOD_UNOBSERVED, NULL);
	if (findings_have_source(w->f, SOURCE_LEDGER))
		w_item(w, w->f->settled ? MSG_METHOD_SETTLE : MSG_METHOD_NO_SETTLE, NULL);
	w_sentences(w, story_measurement(w->f));
	if (!w->f->run->ended)
		w_item(w, MSG_METHOD_CUT, NULL);
	w_item(w, MSG_DEFINITIONS, NULL);
	method_write_notes(w);
	tree_close(w->tree);
}

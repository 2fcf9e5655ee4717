#include "model/plan/plan.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/word_list.h"
#include "model/cluster/topology.h"
#include "model/plan/action.h"
#include "model/plan/path.h"

#include <strings.h>

const char *acks_name(enum acks a)
{
	static const char *const names[] = {
#define ACKS_NAME(id, name, num) [ACKS_##id] = (name),
		ACKS(ACKS_NAME)
#undef ACKS_NAME
	};

	return names[a];
}

static void workload_release(struct workload_plan *w)
{
	free(w->name);
	free(w->topic);
	params_release(&w->config);
	free(w->client);
	for (size_t i = 0; i < w->n_config_warnings; i++) {
		free(w->config_warnings[i].property);
		free(w->config_warnings[i].text);
		free(w->config_warnings[i].effective);
	}
	free(w->config_warnings);
	free(w->bootstrap);
	ids_release(&w->bootstrap_nodes);
	free(w->value_file);
	free(w->dir);
	text_list_release(&w->own_topics);
	text_list_release(&w->named_servers);
	free(w->script_text);
	free(w->source);
	free(w->target);
	free(w->method);
	free(w->body);
	free(w->key);
	free(w->status);
	free(w->contains);
	params_release(&w->headers);
	for (size_t i = 0; i < w->n_arrives; i++)
		stage_plan_release(&w->arrives[i]);
	for (size_t i = 0; i < w->n_dead_letters; i++)
		stage_plan_release(&w->dead_letters[i]);
	free(w->dead_letters);
	text_list_release(&w->databases);
	free(w->id_from);
	free(w->arrives);
	free(w->group);
}

static void actions_release(struct action_plan *a,
			    size_t n) /* NOLINT(misc-no-recursion): as deep as the file */
{
	for (size_t i = 0; i < n; i++) {
		free(a[i].kind);
		free(a[i].label);
		params_release(&a[i].params);
		actions_release(a[i].inner, a[i].n_inner);
	}
	free(a);
}

static void phase_release(struct phase_plan *ph)
{
	actions_release(ph->actions, ph->n_actions);
	free(ph->name);
	free(ph->name_ru);
	free(ph->about);
	free(ph->about_ru);
	free(ph->until.kind);
	free(ph->until.want);
}

static void expect_release(struct expect_plan *x)
{
	free(x->kind);
	params_release(&x->params);
	free(x->text);
}

static void question_release(struct question_plan *q)
{
	for (size_t i = 0; i < q->n_answers; i++) {
		free(q->answers[i].kind);
		free(q->answers[i].of);
	}
	free(q->answers);
	ids_release(&q->phases);
	free(q->id);
	free(q->ask);
	free(q->ask_ru);
	free(q->yes_if);
}

const char *node_command_name(enum node_command c)
{
	return c == NODE_STOP ? "stop" : c == NODE_KILL ? "kill" : "start";
}

void external_plan_release(struct external_plan *x)
{
	free(x->servers);
	for (size_t i = 0; i < NODE_COMMANDS; i++)
		free(x->commands[i]);
	*x = (struct external_plan){0};
}

void plan_release(struct plan *p)
{
	external_plan_release(&p->external);
	for (size_t i = 0; i < p->n_topics; i++) {
		free(p->topics[i].name);
		params_release(&p->topics[i].config);
		free(p->topics[i].start_offsets);
		free(p->topics[i].placement);
	}
	for (size_t i = 0; i < p->n_workloads; i++)
		workload_release(&p->workloads[i]);
	for (size_t i = 0; i < p->n_programs; i++)
		workload_release(&p->programs[i]);
	free(p->programs);
	for (size_t i = 0; i < p->watch.n_names; i++)
		free(p->watch.names[i].name);
	free(p->watch.names);
	for (size_t i = 0; i < p->n_phases; i++)
		phase_release(&p->phases[i]);
	for (size_t i = 0; i < p->n_expects; i++)
		expect_release(&p->expects[i]);
	for (size_t i = 0; i < p->n_questions; i++)
		question_release(&p->questions[i]);
	params_release(&p->variables);
	hosts_release(&p->hosts);
	free(p->topics);
	free(p->workloads);
	free(p->phases);
	free(p->expects);
	free(p->questions);
	free(p->name);
	free(p->title);
	free(p->title_ru);
	free(p->about);
	free(p->about_ru);
	free(p->question);
	free(p->question_ru);
	free(p->file);
	free(p->file_text);
	free(p->compose);
	text_list_release(&p->more_compose);
	text_list_release(&p->in_place);
	text_list_release(&p->allowed_outside);
	text_list_release(&p->blocked_outside);
	free(p->image);
	free(p->options);
	text_list_release(&p->sets);
	overrides_release(&p->overrides);
	for (size_t i = 0; i < p->n_accepted; i++) {
		free(p->accepted[i].kind);
		free(p->accepted[i].service);
		free(p->accepted[i].reason);
	}
	free(p->accepted);
	text_list_release(&p->accepted_risks);
	for (size_t i = 0; i < p->n_setup; i++) {
		free(p->setup[i].run);
		free(p->setup[i].service);
	}
	free(p->setup);
	free(p->ignored);
	free(p->prefix);
	replace_plan_release(&p->replace);
	client_config_release(&p->client);
	free(p->client_names);
	*p = (struct plan){0};
}

const char *plan_title_in(const struct plan *p, enum lang lang)
{
	return text_in(p->title ? p->title : p->name, p->title_ru, lang);
}

const char *plan_about_in(const struct plan *p, enum lang lang)
{
	return text_in(p->about ? p->about : "", p->about_ru, lang);
}

const char *plan_question_in(const struct plan *p, enum lang lang)
{
	return text_in(p->question ? p->question : "", p->question_ru, lang);
}

const char *phase_name_in(const struct phase_plan *phase, enum lang lang)
{
	return text_in(phase->name ? phase->name : "", phase->name_ru, lang);
}

const char *phase_about_in(const struct phase_plan *phase, enum lang lang)
{
	return text_in(phase->about ? phase->about : "", phase->about_ru, lang);
}

const char *question_ask_in(const struct question_plan *q, enum lang lang)
{
	return text_in(q->ask ? q->ask : "", q->ask_ru, lang);
}

size_t plan_first_fault_phase(const struct plan *p)
{
	for (size_t i = 0; i < p->n_phases; i++)
		for (size_t k = 0; k < p->phases[i].n_actions; k++)
			if (action_plans_fault(&p->phases[i].actions[k]))
				return i;
	return p->n_phases;
}

bool plan_first_fault_follows(const struct plan *p, int phase)
{
	size_t first = plan_first_fault_phase(p);

	return first < p->n_phases && (int)first > phase;
}

bool plan_is_baseline(const struct plan *p, int phase)
{
	if (!plan_first_fault_follows(p, phase))
		return false;
	for (int i = 0; i <= phase; i++)
		for (size_t k = 0; k < p->phases[i].n_actions; k++)
			if (action_traits(p->phases[i].actions[k].kind) &
			    (ACTION_STARTS | ACTION_STARTS_CLIENTS))
				return false;
	return true;
}

char *workload_resource_name(const struct workload_plan *w)
{
	return xasprintf("kchaos-%s-%s", operation_name(workload_operation(w)), w->name);
}

bool plan_creates_topic(const struct plan *p, const char *name)
{
	const struct topic_plan *t = plan_topic(p, name);

	return t && !t->existing;
}

bool plan_topic_is_probe(const struct plan *p, const char *name)
{
	bool is = false;

	for (size_t i = 0; i < p->n_workloads && !is; i++) {
		SCOPED(text_free) char *own = nullptr;

		if (workload_operation(&p->workloads[i]) != OPERATION_ADMIN)
			continue;
		own = workload_resource_name(&p->workloads[i]);
		is = strcmp(own, name) == 0;
	}
	return is;
}

char *workload_transactional_id(const struct plan *p, const struct workload_plan *w)
{
	const char *own = params_text(&w->config, "transactional.id", NULL);

	if (own)
		return xstrdup(own);
	return xasprintf("kchaos-%08x-%s", (unsigned)(p->seed ^ p->seed >> 32), w->name);
}

int64_t workload_linger_ns(const struct workload_plan *w, const char *otherwise)
{
	const char *text = otherwise;

	/* It has two names, and the last one counts. */
	for (size_t i = 0; i < w->config.len; i++)
		if (strcmp(w->config.item[i].name, "linger.ms") == 0 ||
		    strcmp(w->config.item[i].name, "queue.buffering.max.ms") == 0)
			text = w->config.item[i].text;
	/* librdkafka has checked that it is a number */
	return text ? (int64_t)(strtod(text, NULL) * (double)NS_PER_MS) : 0;
}

bool workload_aborts_transaction(const struct workload_plan *w, int64_t n)
{
	enum { MILLION = 1000000 };

	if (w->abort_every > 0)
		return n % w->abort_every == 0;
	return n * w->abort_ppm / MILLION > (n - 1) * w->abort_ppm / MILLION;
}

enum group_start workload_group_start(const struct workload_plan *w)
{
	/* the words of librdkafka, which takes them in any case, and of Java's client */
	static const struct {
		const char *word;
		enum group_start start;
	} policies[] = {
		{"latest", GROUP_START_LATEST}, {"largest", GROUP_START_LATEST},
		{"end", GROUP_START_LATEST},    {"error", GROUP_START_NOWHERE},
		{"none", GROUP_START_NOWHERE},
	};
	const char *policy = params_text(&w->config, "auto.offset.reset", "");

	for (size_t i = 0; w->group && i < ARRAY_LEN(policies); i++)
		if (strcasecmp(policy, policies[i].word) == 0)
			return policies[i].start;
	return GROUP_START_EARLIEST;
}

void workload_add_config_warning(struct workload_plan *w, const char *property,
				 char *text, char *effective, bool is_ignored)
{
	struct config_warning *to = GROW(w->config_warnings, w->n_config_warnings);

	to->property = xstrdup(property);
	to->text = text;
	to->effective = effective;
	to->is_ignored = is_ignored;
}

const struct config_warning *workload_config_change(const struct workload_plan *w,
						    const char *property)
{
	for (size_t i = 0; i < w->n_config_warnings; i++) {
		const struct config_warning *x = &w->config_warnings[i];

		if (x->property && strcmp(x->property, property) == 0 &&
		    (x->is_ignored || x->effective))
			return x;
	}
	return NULL;
}

int64_t workload_transaction_timeout_ns(const struct workload_plan *w)
{
	const char *text = params_text(&w->config, "transaction.timeout.ms", "60000");

	/* librdkafka has checked that it is a number */
	return (int64_t)(strtod(text, NULL) * (double)NS_PER_MS);
}

bool workloads_read_together(const struct workload_plan *a, const struct workload_plan *b)
{
	return a == b || (a->kind == WORKLOAD_CONSUME && b->kind == WORKLOAD_CONSUME &&
			  a->group && b->group && strcmp(a->group, b->group) == 0 &&
			  strcmp(a->topic, b->topic) == 0);
}

bool workload_has_new_group_protocol(const struct workload_plan *w)
{
	return strcasecmp(params_text(&w->config, "group.protocol", ""), "consumer") == 0;
}

bool workload_reads_committed(const struct workload_plan *w)
{
	/* librdkafka's default */
	const char *level = params_text(&w->config, "isolation.level", "read_committed");

	return w->kind == WORKLOAD_CONSUME && strcmp(level, "read_committed") == 0;
}

bool plan_topic_has_transactions(const struct plan *p, const char *topic)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (workload_is_transactional(&p->workloads[i]) &&
		    strcmp(p->workloads[i].topic, topic) == 0)
			return true;
	return false;
}

const struct workload_plan *plan_program(const struct plan *p, const char *name)
{
	for (size_t i = 0; i < p->n_programs; i++)
		if (strcmp(p->programs[i].name, name) == 0)
			return &p->programs[i];
	return NULL;
}

enum operation workload_operation(const struct workload_plan *w)
{
	switch (w->kind) {
	case WORKLOAD_PRODUCE: return OPERATION_PRODUCE;
	case WORKLOAD_CONSUME: return OPERATION_CONSUME;
	case WORKLOAD_REQUEST:
	case WORKLOAD_PROGRAM: break;
	}
	return w->ask;
}

size_t plan_topic_index(const struct plan *p, const char *name)
{
	for (size_t i = 0; i < p->n_topics; i++)
		if (strcmp(p->topics[i].name, name) == 0)
			return i;
	return p->n_topics;
}

const struct topic_plan *plan_topic(const struct plan *p, const char *name)
{
	size_t i = plan_topic_index(p, name);

	return i < p->n_topics ? &p->topics[i] : NULL;
}

const struct workload_plan *plan_workload(const struct plan *p, const char *name)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (strcmp(p->workloads[i].name, name) == 0)
			return &p->workloads[i];
	return NULL;
}

const struct action_plan *plan_action(const struct plan *p, int phase, int action)
{
	const struct phase_plan *at = phase >= 0 && (size_t)phase < p->n_phases
					      ? &p->phases[phase]
					      : NULL;

	return at && action >= 0 && (size_t)action < at->n_actions ? &at->actions[action]
								   : NULL;
}

const char *plan_first_url(const struct plan *p)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (workload_operation(&p->workloads[i]) == OPERATION_HTTP)
			return p->workloads[i].target;
	return nullptr;
}

void plan_find_start(struct plan *p)
{
	for (size_t i = 0; i < p->n_phases && !p->tests_application; i++) {
		const struct until_plan *u = &p->phases[i].until;

		if (until_is(u, CONDITION_CLIENTS) && str_is(u->want, "started")) {
			p->tests_application = true;
			p->start_phase = (int)i;
		}
	}
}

bool plan_starts_in(const struct plan *p, int phase)
{
	return p->tests_application && phase == p->start_phase;
}

bool until_is(const struct until_plan *until, enum condition c)
{
	return condition_named(until->kind) == c;
}

bool plan_ignores(const struct plan *p, const char *service)
{
	return service && p->ignored && word_list_has(p->ignored, service);
}

bool until_is_assumed(const struct until_plan *until)
{
	return until->kind && !until_is(until, CONDITION_CLIENTS);
}

bool plan_writes_to(const struct plan *p, const char *topic)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (p->workloads[i].kind == WORKLOAD_PRODUCE &&
		    strcmp(p->workloads[i].topic, topic) == 0)
			return true;
	return false;
}

const struct action_plan *plan_first_action(const struct plan *p,
					    bool (*fits)(const struct action_plan *a))
{
	for (size_t i = 0; i < p->n_phases; i++)
		for (size_t k = 0; k < p->phases[i].n_actions; k++) {
			const struct action_plan *a = &p->phases[i].actions[k];

			if (fits(a))
				return a;
			for (size_t m = 0; m < a->n_inner; m++)
				if (fits(&a->inner[m]))
					return &a->inner[m];
		}
	return NULL;
}

bool connect_is_watched(const struct plan *plan, const struct node *service)
{
	return plan->capture && service->connect_port && !service->left_out &&
	       !plan_ignores(plan, service->name);
}

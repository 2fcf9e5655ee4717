/* settings.c - the settings and versions in which runs differ. Without them, a difference in numbers has no explanation. */
#include "runner/report/compare/parts.h"

#include "base/format.h"
#include "base/harmless.h"
#include "base/layout.h"
#include "base/mem.h"
#include "base/str.h"

struct listing {
	struct comparison *c;
	size_t run; /* the run whose settings are listed */
};

static struct compared_setting *setting_of(struct comparison *c, const char *what)
{
	struct compared_setting *s;

	for (size_t i = 0; i < c->n_settings; i++)
		if (strcmp(c->settings[i].what, what) == 0)
			return &c->settings[i];
	s = GROW(c->settings, c->n_settings);
	s->what = xstrdup(what);
	s->of = xcalloc(c->len, sizeof(*s->of));
	return s;
}

/* Its value, then its name. The first of a name counts. */
PRINTF_LIKE(3, 4)
static void compare_add_setting(const struct listing *l, const char *value,
				const char *fmt, ...)
{
	SCOPED(strbuf_release) struct strbuf what = STRBUF_INIT;
	va_list ap;
	char **of;

	va_start(ap, fmt);
	strbuf_vaddf(&what, fmt, ap);
	va_end(ap);
	of = &setting_of(l->c, strbuf_text(&what))->of[l->run];
	if (!*of)
		*of = xstrdup(value);
}

static void compare_add_text_setting(const struct listing *l, const char *what,
				     const char *value)
{
	if (value && *value)
		compare_add_setting(l, value, "%s", what);
}

static void compare_list_topic(const struct listing *l, const struct topic_plan *t)
{
	compare_add_setting(l, COUNT_TEXT((uint64_t)t->partitions),
			    "topic %s: partitions", t->name);
	compare_add_setting(l, COUNT_TEXT((uint64_t)t->replication), "topic %s: replicas",
			    t->name);
	for (size_t i = 0; i < t->config.len; i++)
		compare_add_setting(l, t->config.item[i].text, "topic %s: %s", t->name,
				    t->config.item[i].name);
}

static void compare_list_producer(const struct listing *l, const struct workload_plan *w)
{
	char rate[40];

	compare_add_setting(l, acks_name(w->acks), "%s: acks", w->name);
	compare_add_setting(l, w->idempotent ? "yes" : "no", "%s: idempotent", w->name);
	(void)snprintf(rate, sizeof(rate), "%g/s", (double)w->rate_mps / 1000);
	if (w->records)
		compare_add_setting(l, COUNT_TEXT((uint64_t)w->records), "%s: records",
				    w->name);
	else
		compare_add_setting(l, rate, "%s: rate", w->name);
}

static void compare_list_workload(const struct listing *l, const struct workload_plan *w)
{
	if (w->kind == WORKLOAD_PRODUCE)
		compare_list_producer(l, w);
	if (w->group)
		compare_add_setting(l, COUNT_TEXT((uint64_t)w->members), "%s: members",
				    w->name);
	if (w->kind == WORKLOAD_REQUEST)
		compare_add_setting(l, DURATION_TEXT(w->every_ns), "%s: every", w->name);
	compare_add_setting(l, DURATION_TEXT(w->late_after_ns), "%s: late after",
			    w->name);
	for (size_t i = 0; i < w->config.len; i++)
		compare_add_setting(l, w->config.item[i].text, "%s: %s", w->name,
				    w->config.item[i].name);
}

/* The variables that the Compose file has read, and those of the scenario. */
static void compare_list_variables(const struct listing *l)
{
	const struct run_header *h = &l->c->runs[l->run].run.header;
	const struct params *env = &h->environment, *own = &h->plan.variables;

	for (size_t i = 0; i < env->len; i++)
		if (str_starts(env->item[i].name, VARIABLE_PREFIX))
			compare_add_text_setting(l, env->item[i].name, env->item[i].text);
	for (size_t i = 0; i < own->len; i++)
		if (value_is_harmless(own->item[i].name, own->item[i].text))
			compare_add_setting(l, own->item[i].text, VARIABLE_PREFIX "%s",
					    own->item[i].name);
}

static void compare_list_settings(const struct listing *l)
{
	const struct run_header *h = &l->c->runs[l->run].run.header;
	const struct params *env = &h->environment;

	compare_list_variables(l);
	compare_add_text_setting(l, "scenario", h->plan.name);
	compare_add_text_setting(l, "Compose file", h->plan.compose);
	compare_add_setting(l, COUNT_TEXT(h->topology.len), "nodes");
	compare_add_text_setting(l, "image", h->topology.image);
	compare_add_text_setting(l, "kchaos", h->kchaos);
	for (size_t i = 0; i < env->len; i++)
		if (!str_starts(env->item[i].name, "librdkafka artefact"))
			compare_add_text_setting(l, env->item[i].name, env->item[i].text);
	for (size_t i = 0; i < h->plan.n_topics; i++)
		compare_list_topic(l, &h->plan.topics[i]);
	for (size_t i = 0; i < h->plan.n_workloads; i++)
		compare_list_workload(l, &h->plan.workloads[i]);
	compare_add_setting(l, COUNT_TEXT(h->plan.seed), "seed");
}

bool compared_setting_is_same(const struct compared_setting *s, size_t n)
{
	for (size_t i = 1; i < n; i++)
		if (!s->of[0] != !s->of[i] ||
		    (s->of[0] && strcmp(s->of[0], s->of[i]) != 0))
			return false;
	return true;
}

void compared_setting_release(struct compared_setting *s, size_t n)
{
	for (size_t i = 0; i < n; i++)
		free(s->of[i]);
	free(s->of);
	free(s->what);
}

/* Variables first, also when only a later run has any. */
void compare_settings(struct comparison *c)
{
	size_t kept, variables = 0;

	compare_services(c);
	kept = c->n_settings;
	for (size_t i = 0; i < c->len; i++)
		compare_list_settings(&(struct listing){c, i});
	for (size_t i = kept; i < c->n_settings; i++) {
		struct compared_setting s = c->settings[i];

		if (compared_setting_is_same(&s, c->len)) {
			compared_setting_release(&s, c->len);
			continue;
		}
		c->settings[kept++] = s;
		if (!str_starts(s.what, VARIABLE_PREFIX))
			continue;
		memmove(&c->settings[variables + 1], &c->settings[variables],
			(kept - 1 - variables) * sizeof(s));
		c->settings[variables++] = s;
	}
	c->n_settings = kept;
}

void compare_release_settings(struct comparison *c)
{
	for (size_t i = 0; i < c->n_settings; i++)
		compared_setting_release(&c->settings[i], c->len);
	free(c->settings);
}

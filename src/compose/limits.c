/* limits.c - health check, restart policy, CPU, memory and other limits of a service. */
#include "base/mem.h"
#include "compose/readers.h"

/* ---- health check, end and restart ---- */

static void duration_into(struct compose_reader *r, const struct ynode *v,
			  const char *what, int64_t *out_ns)
{
	if (v && compose_check_scalar(v, what, r->diags) &&
	    !value_duration(v->text, out_ns))
		(void)compose_report_value(
			v, what, "a duration such as 500ms, 30s or 1m30s", r->diags);
}

static void read_test(struct compose_reader *r, struct health_check *h,
		      const struct ynode *v)
{
	const char *first;

	if (ynode_is_scalar(v)) {
		text_list_add(&h->test, "CMD-SHELL");
		text_list_add(&h->test, v->text);
		return;
	}
	if (!compose_read_texts(v, "test", &h->test, r->diags) || h->test.len == 0)
		return; /* an empty list: as the image has it */
	first = h->test.items[0];
	if (strcmp(first, "NONE") != 0 && strcmp(first, "CMD") != 0 &&
	    strcmp(first, "CMD-SHELL") != 0)
		diags_report(
			r->diags, CODE_WRONG_VALUE, v,
			"a list in 'test' starts with CMD, CMD-SHELL or NONE, not '%s'",
			first);
}

void read_healthcheck(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	struct health_check *h = &s->spec.health;
	const struct ynode *test = ynode_get(v, "test");
	const struct ynode *retries = ynode_get(v, "retries");
	bool is_off = false;
	int64_t n = 0;

	if (!compose_check_map(v, "'healthcheck'", r->diags))
		return;
	compose_read_flag(r, v, "disable", &is_off);
	if (is_off)
		text_list_add(&h->test, "NONE");
	else if (test)
		read_test(r, h, test);
	duration_into(r, ynode_get(v, "interval"), "interval", &h->interval_ns);
	duration_into(r, ynode_get(v, "timeout"), "timeout", &h->timeout_ns);
	duration_into(r, ynode_get(v, "start_period"), "start_period",
		      &h->start_period_ns);
	duration_into(r, ynode_get(v, "start_interval"), "start_interval",
		      &h->start_interval_ns);
	if (retries && !compose_read_number(retries, "retries", 0, &n, r->diags))
		n = 0; /* reported there */
	h->retries = (int)n;
}

void read_stop_grace(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	int64_t ns = -1;

	duration_into(r, v, "stop_grace_period", &ns);
	if (ns < 0)
		return;
	s->spec.stop_timeout_s = (int)(ns /
				       NS_PER_S); /* the engine counts whole seconds */
	s->spec.has_stop_timeout = true;
}

/* What the engine calls a policy; NULL: it is none. */
static const char *engine_policy(const char *name)
{
	static const struct {
		const char *name, *engine;
	} policies[] = {
		{"", "no"},
		{"no", "no"},
		{"none", "no"},
		{"always", "always"},
		{"any", "always"},
		{"unless-stopped", "unless-stopped"},
		{"on-failure", "on-failure"},
	};

	for (size_t i = 0; i < ARRAY_LEN(policies); i++)
		if (strcmp(policies[i].name, name) == 0)
			return policies[i].engine;
	return NULL;
}

static void set_restart(struct service *s, const char *policy, int64_t tries)
{
	free(s->spec.restart_policy);
	s->spec.restart_policy = xstrdup(policy);
	s->spec.restart_max = (int)tries;
}

void read_restart(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	const char *text = v->text, *colon, *policy;
	int64_t tries = 0;
	char *name;

	if (!compose_check_scalar(v, "restart", r->diags))
		return;
	/* `restart: no` without quotes is a YAML 1.1 false, and is meant as it is written. */
	if (v->is_plain && strcmp(text, "false") == 0)
		text = "no";
	colon = strchr(text, ':');
	name = xstrndup(text, colon ? (size_t)(colon - text) : strlen(text));
	policy = engine_policy(name);
	free(name);
	if (policy && (!colon || value_int(colon + 1, 0, INT32_MAX, &tries)))
		set_restart(s, policy, tries);
	else
		diags_report(
			r->diags, CODE_WRONG_VALUE, v,
			"'restart' is no, always, unless-stopped or on-failure[:N], not '%s'",
			text);
}

/* As docker compose does it: this beats `restart`, and without a condition the container stays down. */
static void read_restart_policy(struct compose_reader *r, struct service *s,
				const struct ynode *v)
{
	const struct ynode *condition = ynode_get(v, "condition");
	const struct ynode *most = ynode_get(v, "max_attempts");
	const char *policy, *name;
	int64_t tries = 0;

	if (!compose_check_map(v, "'restart_policy'", r->diags))
		return;
	if (condition && !compose_check_scalar(condition, "condition", r->diags))
		return;
	if (most && !compose_read_number(most, "max_attempts", 0, &tries, r->diags))
		return;
	name = condition ? condition->text : "";
	policy = engine_policy(name);
	if (policy)
		set_restart(s, policy, tries);
	else
		diags_report(r->diags, CODE_WRONG_VALUE, condition,
			     "'condition' is none, on-failure or any, not '%s'", name);
}

/* ---- limits ---- */

/* -1: as much swap as there is. */
void read_memswap(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	if (ynode_is_scalar(v) && strcmp(v->text, "-1") == 0)
		s->spec.memory_swap_bytes = -1;
	else
		(void)compose_read_size(v, "memswap_limit", &s->spec.memory_swap_bytes,
					r->diags);
}

void read_cpus(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	if (compose_check_scalar(v, "cpus", r->diags) &&
	    !value_cpus(v->text, &s->spec.nano_cpus))
		(void)compose_report_value(v, "cpus", "a number such as 1.5", r->diags);
}

void read_deploy(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	static const char *const known[] = {"resources", "replicas", "mode",
					    "restart_policy", NULL};
	const struct ynode *limits = ynode_get(ynode_get(v, "resources"), "limits");
	const struct ynode *kept = ynode_get(ynode_get(v, "resources"), "reservations");
	const struct ynode *cpus = ynode_get(limits, "cpus");
	const struct ynode *pids = ynode_get(limits, "pids");
	const struct ynode *restart = ynode_get(v, "restart_policy");
	const struct ynode *memory = ynode_get(limits, "memory");
	const struct ynode *kept_memory = ynode_get(kept, "memory");

	if (!ynode_is_null(v) && !compose_check_map(v, "'deploy'", r->diags))
		return;
	yaml_foreach (e, v)
		if (!word_is_one_of(e->key->text, known))
			diags_report(
				r->diags, CODE_COMPOSE_IGNORED, e->key,
				"'%s' in 'deploy' is ignored, as docker compose does: "
				"it is for swarms",
				e->key->text);
	read_scale(r, s, ynode_get(v, "replicas"));
	if (memory)
		(void)compose_read_size(memory, "memory", &s->spec.memory_bytes,
					r->diags);
	if (kept_memory)
		(void)compose_read_size(kept_memory, "memory",
					&s->spec.memory_reservation_bytes, r->diags);
	if (cpus)
		read_cpus(r, s, cpus);
	if (pids)
		(void)compose_read_number(pids, "pids", -1, &s->spec.pids_limit,
					  r->diags);
	if (restart)
		read_restart_policy(r, s, restart);
}

static bool one_limit(struct compose_reader *r, const struct ynode *v, int64_t *out)
{
	if (v && ynode_is_scalar(v) && value_int(v->text, -1, INT64_MAX, out))
		return true;
	diags_report(r->diags, CODE_WRONG_SHAPE, v,
		     "a ulimit must be a number, or {soft: N, hard: N}");
	return false;
}

void read_ulimits(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	if (!compose_check_map(v, "'ulimits'", r->diags))
		return;
	yaml_foreach (e, v) {
		struct ulimit limit = {0};
		bool is_map = ynode_is_map(e->value);
		const struct ynode *soft = is_map ? ynode_get(e->value, "soft")
						  : e->value;
		const struct ynode *hard = is_map ? ynode_get(e->value, "hard")
						  : e->value;

		if (!one_limit(r, soft ? soft : e->value, &limit.soft) ||
		    !one_limit(r, hard ? hard : e->value, &limit.hard))
			continue;
		limit.name = xstrdup(e->key->text);
		*GROW(s->spec.ulimits, s->spec.n_ulimits) = limit;
	}
}

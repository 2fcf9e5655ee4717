#include "runner/cluster/cpu_priority.h"

#include "base/http_target.h"
#include "base/log.h"
#include "base/mem.h"
#include "docker/loglines.h"
#include "model/plan/program.h"

enum {
	PROBE_MS = 30000,
	LOW_RATE_MPS = 1000 * 1000, /* 1000 records a second, of all producers */
};

struct cpu_priority {
	const char *state; /* as recorded */
	char detail[128];
	int64_t shares;     /* 0: nothing is given */
	const char *parent; /* NULL: the engine's default */
	atomic_bool is_refused;
	struct err refusal; /* written by the thread that set is_refused */
};

/*
 * A weight counts only among sibling cgroups, so containers become children of the root. That cgroup exists anyway:
 * nothing is left behind.
 *
 * With cgroupfs each session is a sibling, and a container weighs about two or ten of them. With systemd all programs of
 * all users share one sibling, user.slice, so less is needed, and more would starve kchaos there. For version 2 the
 * runtime converts shares to cpu.weight, by a linear formula in older releases and a quadratic one in newer ones: the
 * shares are chosen to suit both (docs/reference/cpu-priority.md has the results).
 */
static const struct cpu_priority_form {
	const char *driver, *version;
	const char *root;
	int64_t modest_shares, high_shares;
} cpu_priority_forms[] = {
	{"cgroupfs", "1", "/", 2048, 10240},
	{"cgroupfs", "2", "/", 4096, 20480},
	{"systemd", "1", "-.slice", 1024, 3072},
	{"systemd", "2", "-.slice", 2560, 6144},
};

/* A command, or a URL that names no service. */
static bool workload_asks_local_program(const struct workload_plan *w)
{
	struct http_target to;

	if (w->kind != WORKLOAD_REQUEST)
		return false;
	if (w->ask != OPERATION_HTTP)
		return w->ask == OPERATION_COMMAND;
	return http_target_parse(w->target, &to) || http_host_is_address(to.host);
}

/*
 * kchaos and the user's programs are among the other programs, and an ordinary user cannot raise their priority. Three
 * busy nodes of high priority leave them 3 % of the machine: enough for clients with a low rate, and nothing else.
 */
enum cpu_priority_level cpu_priority_for_plan(const struct plan *p)
{
	int64_t rate_mps = 0;

	/* Docker has to start tcpdump before a broker that is starting listens. */
	if (p->capture)
		return CPU_PRIORITY_MODEST;
	for (size_t i = 0; i < p->n_programs; i++)
		if (!program_is_service(&p->programs[i]))
			return CPU_PRIORITY_MODEST;
	for (size_t i = 0; i < p->n_workloads; i++) {
		const struct workload_plan *w = &p->workloads[i];

		if (workload_is_perf(w) || workload_asks_local_program(w))
			return CPU_PRIORITY_MODEST;
		if (w->kind == WORKLOAD_PRODUCE)
			rate_mps += w->rate_mps;
	}
	return rate_mps > LOW_RATE_MPS ? CPU_PRIORITY_MODEST : CPU_PRIORITY_HIGH;
}

static const struct cpu_priority_form *cpu_priority_find_form(const struct engine_info *i)
{
	/* Without has_cpu_shares, Docker would drop the weight and keep the parent. */
	if (!i->has_cpu_shares)
		return NULL;
	for (size_t k = 0; k < ARRAY_LEN(cpu_priority_forms); k++)
		if (strcmp(cpu_priority_forms[k].driver, i->cgroup_driver) == 0 &&
		    strcmp(cpu_priority_forms[k].version, i->cgroup_version) == 0)
			return &cpu_priority_forms[k];
	return NULL;
}

/* ---- the daemon's own --cgroup-parent, which the API does not show ---- */

/* `cgroups`: /proc/self/cgroup of a container. The third place is that of a rootless daemon. */
static bool cgroup_is_docker_default(const char *cgroups, const char *id)
{
	static const char *const places[] = {":/docker/", ":/system.slice/docker-",
					     ".service/user.slice/docker-"};
	bool found = false;

	for (size_t i = 0; !found && i < ARRAY_LEN(places); i++) {
		char *path = xasprintf("%s%s", places[i], id);

		found = strstr(cgroups, path) != NULL;
		free(path);
	}
	return found;
}

static void cgroup_probe_fill_spec(const struct startup *u, const struct service *node,
				   struct container_spec *s)
{
	s->name = xasprintf("%s-cgroup", u->compose->project);
	s->image = xstrdup(startup_image(u, node)->use);
	s->platform = xstrdup_or_null(node->spec.platform);
	text_list_add(&s->entrypoint, "sh");
	text_list_add(&s->entrypoint, "-c");
	text_list_add(&s->cmd, "cat /proc/self/cgroup");
	s->cgroupns_mode = xstrdup("host"); /* else the path is "/" */
	s->network_mode = xstrdup("none");
	s->log_driver = xstrdup("json-file");
	text_list_add(&s->health.test, "NONE");
	helper_put_rights(s, NULL);
	labels_beside(u->compose->project, "helper", u->cluster->opts.run_id, u->up,
		      &s->labels);
}

/* Runs a container with the image of `node`. false also if that fails. */
static bool cgroup_probe_finds_default(const struct startup *u,
				       const struct service *node)
{
	struct engine *en = startup_engine(u, node);
	struct container_spec spec = {0};
	struct strbuf cgroups = STRBUF_INIT;
	struct logs_query all = {0};
	struct err e = {0}, ignored = {0}; /* if it stays, it goes with the project */
	char *id = NULL;
	int exit_code;
	bool found;

	cgroup_probe_fill_spec(u, node, &spec);
	strbuf_limit(&cgroups, HELP_OUTPUT_MAX);
	found = container_create(en, &spec, &id, &e) == 0 &&
		container_start(en, id, &e) == ENGINE_DONE &&
		container_wait(en, id, PROBE_MS, &exit_code, &e) == ENGINE_DONE &&
		container_logs(en, id, &all, log_line_append, &cgroups, &e) ==
			ENGINE_DONE &&
		cgroup_is_docker_default(strbuf_text(&cgroups), id);
	if (!found)
		log_debug("cluster", "cgroups of a container: %s%s", e.msg,
			  strbuf_text(&cgroups));
	if (id)
		(void)container_remove(en, id, true, true, &ignored);
	free(id);
	strbuf_release(&cgroups);
	container_spec_release(&spec);
	return found;
}

static const struct service *startup_node_on_host(const struct startup *u, size_t host)
{
	for (size_t i = 0; i < u->compose->n_services; i++) {
		const struct service *s = &u->compose->services[i];

		if ((size_t)s->host == host && !s->left_out &&
		    topology_by_name(&u->cluster->base.topology, s->name))
			return s;
	}
	return NULL;
}

/*
 * Podman would move its monitor process too, into a cgroup that it does not remove. In the virtual machine of Docker
 * Desktop the only other programs are those that forward the ports. A parent that the daemon's owner has chosen may
 * carry limits, which containers must not escape.
 */
static bool cpu_priority_may_move(const struct startup *u, size_t host,
				  const struct engine_info *info)
{
	const struct service *node = startup_node_on_host(u, host);

	return !info->is_podman && !strstr(info->os, "Docker Desktop") && node &&
	       cgroup_probe_finds_default(u, node);
}

/* ---- the decision ---- */

static void cpu_priority_choose_form(const struct startup *u, size_t host,
				     struct cpu_priority *p)
{
	struct engine_info info = {0};
	struct err ignored = {0}; /* the start reports an engine that does not respond */
	const struct cpu_priority_form *form = engine_info(u->engines[host], &info,
							   &ignored) == 0
						       ? cpu_priority_find_form(&info)
						       : NULL;

	p->state = "not supported";
	if (form) {
		p->shares = u->cluster->opts.cpu_priority == CPU_PRIORITY_HIGH
				    ? form->high_shares
				    : form->modest_shares;
		p->parent = cpu_priority_may_move(u, host, &info) ? form->root : NULL;
		p->state = p->parent ? "given" : "among containers";
		(void)snprintf(p->detail, sizeof(p->detail), "cpu_shares=%lld%s%s",
			       (long long)p->shares, p->parent ? " cgroup_parent=" : "",
			       p->parent ? p->parent : "");
	}
	engine_info_release(&info);
}

/* Weights are relative: one for any other service would change what the user's setting means. */
static const struct service *compose_service_with_weight(const struct compose *c)
{
	for (size_t i = 0; i < c->n_services; i++) {
		const struct service *s = &c->services[i];

		if (!s->left_out && (s->spec.cpu_shares ||
				     (s->spec.cgroup_parent && *s->spec.cgroup_parent)))
			return s;
	}
	return NULL;
}

void startup_choose_cpu_priority(struct startup *u)
{
	struct docker_cluster *d = u->cluster;
	const struct service *own = compose_service_with_weight(u->compose);

	free(d->cpu_priorities);
	d->cpu_priorities = xcalloc(u->n_engines, sizeof(struct cpu_priority));
	for (size_t i = 0; i < u->n_engines; i++) {
		struct cpu_priority *p = &d->cpu_priorities[i];

		if (d->opts.cpu_priority == CPU_PRIORITY_OFF) {
			p->state = "off";
		} else if (own) {
			p->state = "own settings";
			(void)snprintf(p->detail, sizeof(p->detail), "%s", own->name);
		} else {
			cpu_priority_choose_form(u, i, p);
		}
	}
}

/* ---- its use ---- */

/* NULL: this process has not started the cluster. */
static struct cpu_priority *cpu_priority_of(const struct docker_cluster *d, int32_t host)
{
	return d->cpu_priorities
		       ? &d->cpu_priorities[(size_t)host < d->engines.len ? host : 0]
		       : NULL;
}

bool cpu_priority_apply(const struct docker_cluster *d, int32_t host,
			struct container_spec *spec)
{
	struct cpu_priority *p = cpu_priority_of(d, host);

	if (!p || !p->shares || atomic_load(&p->is_refused))
		return false;
	spec->cpu_shares = p->shares;
	free(spec->cgroup_parent);
	spec->cgroup_parent = xstrdup_or_null(p->parent);
	pair_list_set(&spec->labels, LABEL_CPU_PRIORITY, p->state);
	return true;
}

void cpu_priority_note_refusal(struct docker_cluster *d, int32_t host,
			       const struct err *refusal)
{
	struct cpu_priority *p = cpu_priority_of(d, host);

	if (atomic_exchange(&p->is_refused, true))
		return;
	p->refusal = *refusal;
	log_debug("cluster", "starting without CPU priority: %s", refusal->msg);
}

void cpu_priority_describe(const struct docker_cluster *d, int32_t host,
			   const char *prefix, struct params *out)
{
	struct cpu_priority *p = cpu_priority_of(d, host);
	char *name = xasprintf("%scpu priority", prefix);
	char *detail = xasprintf("%s detail", name);

	if (p && atomic_load(&p->is_refused)) {
		char *text = xasprintf("%s: %s", p->detail, p->refusal.msg);

		params_set(out, name, "refused", 0);
		params_set(out, detail, text, 0);
		free(text);
	} else if (p) {
		params_set(out, name, p->state, 0);
		if (*p->detail)
			params_set(out, detail, p->detail, 0);
	} else if (d->base.is_adopted) {
		params_set(out, name, "unchanged", 0);
	}
	free(name);
	free(detail);
}

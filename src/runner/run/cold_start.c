/* cold_start.c - starts services again that ended because Kafka, a topic or a table was not there yet. */
#include "runner/run/running.h"

#include "base/http_target.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/secret.h"
#include "runner/load/drivers/request_service.h"

#define COLD_LOOK_NS (500 * NS_PER_MS)
/* Each attempt waits this much longer than the one before. */
#define COLD_PAUSE_NS    (2 * NS_PER_S)
#define COLD_LIFE_MAX_NS (30 * NS_PER_S)

enum { COLD_STARTS_MAX = 4 };

struct cold_start {
	/* by kchaos; and by Docker before the first look, -1: there was none */
	int attempts, docker_restarts;
	int64_t next_ns, starting_until_ns;
	bool keeps_ending;
	/* At its last end. A set-up is then unlikely to help, and waits for all attempts. */
	bool missed_server;
	/* Of its last end before the set-up had named its secrets; not masked. Or NULL. */
	char *held_log;
};

void running_allow_restarts(struct running_scenario *r)
{
	const struct topology *t = r->topology;

	if (cluster_is_adopted(r->cluster) ||
	    (!r->plan->tests_application && !r->plan->n_setup))
		return;
	if (!r->cold_starts)
		r->cold_starts = xcalloc(t->n_aux_services + 1, sizeof(*r->cold_starts));
	r->cold_seen_ns = 0;
	for (size_t i = 0; i < t->n_aux_services; i++) {
		r->cold_starts[i] = (struct cold_start){
			.docker_restarts = -1,
			.held_log = r->cold_starts[i].held_log,
			.starting_until_ns = r->cold_starts[i].starting_until_ns};
		if (!plan_ignores(r->plan, t->aux_services[i].name))
			ids_add_once(&r->services.spared, t->aux_services[i].id);
	}
}

static void cold_start_give_up(struct running_scenario *r, const struct node *n)
{
	struct ids *spared = &r->services.spared, others = {0};

	for (size_t i = 0; i < spared->len; i++)
		if (spared->id[i] != n->id)
			ids_add(&others, spared->id[i]);
	ids_release(spared);
	*spared = others;
}

static bool cold_start_has_worked(struct running_scenario *r, const struct node *n)
{
	SCOPED(live_traffic_release) struct live_traffic t = parts_traffic(r);
	bool has = false;

	for (size_t i = 0; i < t.n_clients; i++) {
		const struct live_client *c = &t.clients[i];

		has |= c->service && strcmp(c->service, n->name) == 0 &&
		       (c->acknowledged_ns != NEVER || c->fetched_ns != NEVER);
	}
	return has;
}

/* Under load, an end may be a bug that the requests have found. So it needs evidence then. */
static bool cold_start_again(struct running_scenario *r, const struct node *n,
			     struct cold_start *c, bool needs_evidence)
{
	char *log = service_log_end(&r->services, n);
	char *line = service_end_line(log, &c->missed_server);
	bool starts = !needs_evidence ||
		      (c->missed_server && !cold_start_has_worked(r, n));
	struct err why = {0};

	/* The line may have a value that the set-up has yet to name as a secret. */
	if (starts && secret_expects_more()) {
		running_announce(r, FACT(EARLY_COLD_START, n->name));
		free(c->held_log);
		c->held_log = xstrdup(log);
	} else if (starts) {
		running_announce(r, FACT(COLD_START, n->name, line));
	}
	free(log);
	free(line);
	if (starts && cluster_start(r->cluster, n, &why) < 0) {
		log_warning(why.code, "run", "%s", why.msg);
		return false;
	}
	return starts;
}

static int64_t cold_start_life_ns(const struct node_state *s)
{
	if (s->started_wall_ns == NEVER || s->finished_wall_ns < s->started_wall_ns)
		return 0;
	return s->finished_wall_ns - s->started_wall_ns < COLD_LIFE_MAX_NS
		       ? s->finished_wall_ns - s->started_wall_ns
		       : COLD_LIFE_MAX_NS;
}

static void cold_start_look(struct running_scenario *r, const struct node *n,
			    struct cold_start *c, bool is_loaded)
{
	int64_t now_ns = clock_now(&r->clock);
	struct err ignored = {0}; /* the run notices a Docker daemon that is away */
	struct node_state s;

	if (cluster_inspect(r->cluster, n, &s, &ignored) < 0)
		return;
	if (c->docker_restarts < 0)
		c->docker_restarts = s.restart_count;
	c->keeps_ending |= s.restart_count > c->docker_restarts + 1;
	if (s.state != PROCESS_EXITED || s.restart_count)
		return;
	if (s.exit_code == 0 || s.oom_killed || c->attempts == COLD_STARTS_MAX) {
		c->keeps_ending = true;
		cold_start_give_up(r, n);
		return;
	}
	c->keeps_ending = c->attempts > 1 && !c->missed_server;
	c->starting_until_ns = now_ns + cold_start_life_ns(&s) + COLD_PAUSE_NS;
	if (now_ns < c->next_ns)
		return;
	if (!cold_start_again(r, n, c, is_loaded))
		cold_start_give_up(r, n);
	c->next_ns = now_ns + ++c->attempts * COLD_PAUSE_NS;
}

void running_restart_services(struct running_scenario *r, bool is_loaded)
{
	if (!r->cold_starts || clock_now(&r->clock) < r->cold_seen_ns + COLD_LOOK_NS)
		return;
	r->cold_seen_ns = clock_now(&r->clock);
	for (size_t i = 0; i < r->topology->n_aux_services; i++) {
		const struct node *n = &r->topology->aux_services[i];

		if (!n->left_out && ids_has(&r->services.spared, n->id))
			cold_start_look(r, n, &r->cold_starts[i], is_loaded);
	}
}

void running_quote_cold_starts(struct running_scenario *r)
{
	for (size_t i = 0; r->cold_starts && i < r->topology->n_aux_services; i++) {
		SCOPED(text_free) char *line = nullptr;

		if (!r->cold_starts[i].held_log)
			continue;
		line = service_end_line(r->cold_starts[i].held_log, &(bool){false});
		running_announce(
			r, FACT(COLD_START_LOG, r->topology->aux_services[i].name, line));
	}
}

void running_free_cold_starts(struct running_scenario *r)
{
	for (size_t i = 0; r->cold_starts && i < r->topology->n_aux_services; i++)
		free(r->cold_starts[i].held_log);
	free(r->cold_starts);
}

bool running_service_keeps_ending(const struct running_scenario *r, const struct node *n)
{
	return r->cold_starts && is_aux_service(n->id) &&
	       r->cold_starts[n - r->topology->aux_services].keeps_ending;
}

const char *running_restarting_service(const struct running_scenario *r)
{
	for (size_t i = 0; r->cold_starts && i < r->topology->n_aux_services; i++) {
		const struct node *n = &r->topology->aux_services[i];

		if (ids_has(&r->services.spared, n->id) &&
		    clock_now(&r->clock) < r->cold_starts[i].starting_until_ns)
			return n->name;
	}
	return NULL;
}

bool running_awaits_port(const struct running_scenario *r)
{
	const char *url = plan_first_url(r->plan);
	struct http_target to;
	const struct node *n;
	SCOPED(text_free) char *origin = nullptr;
	bool listens;

	if (!url || http_target_parse(url, &to))
		return false;
	n = topology_any_by_name(r->topology, to.host);
	if (n && running_service_keeps_ending(r, n))
		return false;
	origin = request_origin(r->topology, url);
	listens = origin && request_origin_listens(origin);
	return !listens;
}

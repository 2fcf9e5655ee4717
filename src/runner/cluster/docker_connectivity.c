/*
 * docker_connectivity.c - checks before the nodes are created whether each host reaches all others over the
 * nodes' network. Otherwise a closed port between two hosts shows in Kafka only as a quorum without a leader.
 *
 * The check runs in a container on each host, which stays in an overlay network as long as the cluster. A
 * Docker daemon drops its part of such a network with its last container, and a container that joins at this
 * moment fails ("attaching to network failed ... context deadline exceeded", seen with 20.10).
 */
#include "base/mem.h"
#include "base/str.h"
#include "runner/cluster/docker_up.h"
#include "runner/cluster/helper_image.h"
#include "runner/cluster/parallel.h"

enum { ASK_MS = 20 * 1000 };

/* A helper container on a host, which tries to reach the others. */
struct connectivity_probe {
	char *id; /* NULL: the host has neither a node nor the helper image, and is not checked */
	char *address; /* where the others try it */
};

struct connectivity_check {
	struct startup *up;
	const struct resource *network; /* NULL: the hosts' own */
	struct connectivity_probe *at;  /* as the engines */
};

static const struct hosts *hosts_of(const struct connectivity_check *r)
{
	return &r->up->cluster->engines.hosts;
}

static void connectivity_probe_fill_spec(const struct connectivity_check *r,
					 char *take_image, struct container_spec *s)
{
	const char *project = r->up->compose->project;

	s->name = xasprintf("%s-outpost", project);
	s->image = take_image;
	s->user = xstrdup("0");
	text_list_add(&s->entrypoint, "sleep");
	text_list_add(&s->entrypoint, "infinity");
	s->restart_policy = xstrdup("unless-stopped"); /* it is back before the nodes */
	text_list_add(&s->health.test, "NONE");
	text_list_add(&s->cap_drop, "ALL");
	text_list_add(&s->cap_add, "NET_RAW"); /* ping */
	if (r->network)
		GROW(s->networks, s->n_networks)->network = xstrdup(r->network->name);
	else
		s->network_mode = xstrdup("host");
	labels_beside(project, "outpost", r->up->cluster->opts.run_id, r->up->up,
		      &s->labels);
}

static int connectivity_probe_read_address(const struct connectivity_check *r,
					   struct engine *en, size_t i, struct err *e)
{
	struct container_state s = {0};
	enum engine_result result;

	if (!r->network) {
		r->at[i].address = xstrdup(hosts_of(r)->at[i].address);
		return 0;
	}
	result = container_inspect(en, r->at[i].id, &s, e);
	if (result == ENGINE_DONE && s.n_networks > 0 && s.networks[0].ipv4)
		r->at[i].address = xstrdup(s.networks[0].ipv4);
	container_state_release(&s);
	if (r->at[i].address && *r->at[i].address)
		return 0;
	return result == ENGINE_FAILED
		       ? -1
		       : err_set(e, CODE_HELPER_FAILED,
				 "a container in network '%s' has no address there",
				 r->network->name);
}

/* The helper image has ping, but is not worth building for that: the image of a node does the simpler check.
 * 1: *out is set; 0: the host has neither. */
static int connectivity_probe_image(const struct startup *u, struct engine *en,
				    size_t host, char **out, struct err *e)
{
	int found = helper_image_share(u->cluster, en, out, e);

	for (size_t i = 0; found == 0 && i < u->compose->n_services; i++) {
		const struct service *s = &u->compose->services[i];

		if ((size_t)s->host == host &&
		    topology_by_name(&u->cluster->base.topology, s->name)) {
			*out = xstrdup(startup_image(u, s)->use);
			found = 1;
		}
	}
	return found;
}

static int connectivity_probe_create(struct connectivity_check *r, struct engine *en,
				     size_t i, char *take_image, struct err *e)
{
	struct container_spec spec = {0};
	int rc;

	connectivity_probe_fill_spec(r, take_image, &spec);
	rc = container_create(en, &spec, &r->at[i].id, e);
	container_spec_release(&spec);
	if (rc < 0 || container_start(en, r->at[i].id, e) == ENGINE_FAILED)
		return -1;
	return connectivity_probe_read_address(r, en, i, e);
}

static int connectivity_probe_start(void *arg, size_t i, struct err *e)
{
	struct connectivity_check *r = arg;
	struct engine_pool *pool = &r->up->cluster->engines.pools[i];
	struct engine *en = pool_take(pool, &r->up->cluster->stop, e);
	char *image = NULL;
	int rc = en ? connectivity_probe_image(r->up, en, i, &image, e) : -1;

	if (rc > 0)
		rc = connectivity_probe_create(r, en, i, image, e);
	pool_put(pool, en);
	return rc < 0 ? engines_wrap_error(&r->up->cluster->engines, i, e) : 0;
}

/*
 * A line for each address: what is wrong, or "ok". The first that is wrong is the last: each takes seconds, and
 * there may be many hosts. Without ip and the ping of iputils, a closed port is tried: a refusal has come
 * all the way, too. The largest packet that the interface lets out is sent whole.
 */
const char startup_connectivity_script[] =
	"whole() { ping -c 1 -W 2 -M do -s $((mtu - head)) \"$to\" >/dev/null 2>&1; }\n"
	"heard() { ping -c 1 -W 2 \"$to\" >/dev/null 2>&1; }\n"
	"for to in \"$@\"; do\n"
	"if ping -V >/dev/null 2>&1 && command -v ip >/dev/null; then\n"
	"  dev=$(ip -o route get \"$to\" | sed 's/.* dev \\([^ ]*\\).*/\\1/')\n"
	"  mtu=$(cat /sys/class/net/$dev/mtu)\n"
	"  case $to in *:*) head=48 ;; *) head=28 ;; esac\n"
	"  heard || heard || { echo silent; exit; }\n"
	"  [ \"$dev\" = lo ] || whole || whole || { echo \"mtu $mtu\"; exit; }\n"
	"else\n"
	"  timeout 3 bash -c \": < /dev/tcp/$to/9\" 2>/dev/null\n"
	"  [ $? != 124 ] || { echo silent; exit; }\n"
	"fi; echo ok; done\n";

static int connectivity_fail(const struct connectivity_check *r, size_t from, size_t to,
			     const char *word, struct err *e)
{
	const struct host *a = &hosts_of(r)->at[from], *b = &hosts_of(r)->at[to];

	if (str_starts(word, "mtu "))
		return err_set(
			e, CODE_HOST_UNREACHED,
			"packets of %s bytes do not get from host '%s' to host '%s' in one "
			"piece, smaller ones do: the network's MTU is larger than the way "
			"between them bears; %s",
			word + 4, a->name, b->name,
			r->network ? "set 'driver_opts: {com.docker.network.driver.mtu: "
				     "1400}' on the Compose file's network"
				   : "lower the MTU of the hosts' interfaces");
	return r->network
		       ? err_set(e, CODE_HOST_UNREACHED,
				 "host '%s' does not reach host '%s' over the overlay "
				 "network: between %s and %s open udp 4789 (its packets) "
				 "and tcp and udp 7946 (who is where)",
				 a->name, b->name, a->address, b->address)
		       : err_set(e, CODE_HOST_UNREACHED,
				 "host '%s' does not reach host '%s' at %s: a firewall or a "
				 "wrong 'address'",
				 a->name, b->name, b->address);
}

static int connectivity_check_output(const struct connectivity_check *r, size_t from,
				     char *lines, struct err *e)
{
	for (size_t to = 0; to < r->up->n_engines; to++) {
		size_t n = strcspn(lines, "\n");

		if (to == from || !r->at[to].id)
			continue;
		if (lines[n] == '\0')
			return err_set(e, CODE_HELPER_FAILED,
				       "host '%s' did not tell whom it reaches: %s",
				       hosts_of(r)->at[from].name, lines);
		lines[n] = '\0';
		if (strcmp(lines, "ok") != 0)
			return connectivity_fail(r, from, to, lines, e);
		lines += n + 1;
	}
	return 0;
}

static int connectivity_probe_run(const struct connectivity_check *r, struct engine *en,
				  size_t i, struct exec_result *out, struct err *e)
{
	struct exec_spec spec = {.called = "the reach check", .timeout_ms = ASK_MS};
	enum engine_result result;

	text_list_add(&spec.cmd, "bash");
	text_list_add(&spec.cmd, "-c");
	text_list_add(&spec.cmd, startup_connectivity_script);
	text_list_add(&spec.cmd, "reach");
	for (size_t k = 0; k < r->up->n_engines; k++)
		if (k != i && r->at[k].id)
			text_list_add(&spec.cmd, r->at[k].address);
	result = container_exec(en, r->at[i].id, &spec, out, e);
	text_list_release(&spec.cmd);
	if (result == ENGINE_GONE)
		return err_set(e, CODE_HELPER_FAILED,
			       "somebody removed the container of the reach check");
	return result == ENGINE_DONE ? 0 : -1;
}

static int connectivity_check_host(void *arg, size_t i, struct err *e)
{
	struct connectivity_check *r = arg;
	struct engine_pool *pool = &r->up->cluster->engines.pools[i];
	struct exec_result result = {0};
	struct engine *en;
	int rc;

	if (!r->at[i].id)
		return 0;
	en = pool_take(pool, &r->up->cluster->stop, e);
	rc = en ? connectivity_probe_run(r, en, i, &result, e) : -1;
	if (rc < 0) {
		(void)engines_wrap_error(&r->up->cluster->engines, i, e);
	} else {
		char *lines = xstrdup(strbuf_text(&result.out));

		rc = connectivity_check_output(r, i, lines, e);
		free(lines);
	}
	exec_result_release(&result);
	pool_put(pool, en);
	return rc;
}

static void connectivity_tick(void *arg)
{
	const struct connectivity_check *r = arg;

	startup_tick(r->up);
}

/* What cannot be removed now goes with the project. */
static int connectivity_probe_remove(void *arg, size_t i, UNUSED struct err *e)
{
	struct connectivity_check *r = arg;
	struct engine_pool *pool = &r->up->cluster->engines.pools[i];
	struct err ignored = {0};
	struct engine *en = pool_take(pool, NULL, &ignored);

	if (en && r->at[i].id)
		(void)container_remove(en, r->at[i].id, true, true, &ignored);
	pool_put(pool, en);
	return 0;
}

static const struct resource *network_of(const struct compose *c)
{
	for (size_t i = 0; i < c->n_networks; i++)
		if (c->networks[i].is_used)
			return &c->networks[i];
	return NULL;
}

int startup_check_connectivity(struct startup *u, struct err *e)
{
	struct connectivity_check r = {.up = u, .network = network_of(u->compose)};
	struct err ignored = {0};
	int rc;

	if (u->n_engines == 1)
		return 0;
	if (startup_report(u, "checking that the hosts reach each other", e) < 0)
		return -1;
	r.at = xcalloc(u->n_engines, sizeof(*r.at));
	rc = parallel(u->n_engines, connectivity_probe_start, connectivity_tick, &r, e);
	if (rc == 0)
		rc = parallel(u->n_engines, connectivity_check_host, connectivity_tick,
			      &r, e);
	if (!r.network)
		(void)parallel(u->n_engines, connectivity_probe_remove, connectivity_tick,
			       &r, &ignored);
	for (size_t i = 0; i < u->n_engines; i++) {
		free(r.at[i].id);
		free(r.at[i].address);
	}
	free(r.at);
	return rc;
}

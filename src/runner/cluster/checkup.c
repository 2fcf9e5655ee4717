#include "runner/cluster/checkup.h"

#include <sys/utsname.h>
#include <unistd.h>

#include "base/format.h"
#include "base/mem.h"
#include "base/os.h"
#include "base/shipped.h"
#include "base/str.h"
#include "docker/engineclock.h"
#include "runner/cluster/helper_image.h"
#include "runner/cluster/labels.h"
#include "runner/cluster/parallel.h"
#include "runner/cluster/reach.h"

/* Of what three nodes of the shipped Compose files take, with room for the rest. */
#define MEMORY_LEAST (INT64_C(3) << 30)

const char *check_state_name(enum check_state s)
{
	static const char *const names[] = {"ok", "warning", "missing"};

	return names[s];
}

/* Both texts are freed with the list. */
// NOLINTBEGIN(readability-non-const-parameter)
void checkup_add(struct checkup *c, enum check_state state, const char *what, char *found,
		 char *mend)
// NOLINTEND(readability-non-const-parameter)
{
	*GROW(c->at, c->len) = (struct checkup_line){state, what,      found,
						     mend,  CODE_NONE, NULL};
}

static void checkup_add_err(struct checkup *c, enum check_state state, const char *what,
			    const struct err *e, char *mend)
{
	checkup_add(c, state, what, xstrdup(e->msg), mend);
	c->at[c->len - 1].code = e->code;
}

void checkup_release(struct checkup *c)
{
	for (size_t i = 0; i < c->len; i++) {
		FREE_TEXTS(c->at[i].found, c->at[i].mend, c->at[i].host);
	}
	free(c->at);
	*c = (struct checkup){0};
}

static char *no_engine_advice(const struct err *e)
{
	if (!os_has_containers())
		return xstrdup(
			"start Docker Desktop or another program that provides the Docker API");
	if (strstr(e->msg, "ermission"))
		return xstrdup(
			"sudo usermod -aG docker \"$USER\", then start a new session");
	return xasprintf("sudo systemctl start docker (if Docker is not installed: %s)",
			 shipped_script_find("compose/host/engine.sh").text);
}

static void no_engine(struct checkup *c, const struct err *e)
{
	checkup_add_err(c, CHECK_MISSING, "engine", e, no_engine_advice(e));
}

static void machine(struct checkup *c, const struct engine_info *i)
{
	bool little = i->mem_bytes > 0 && i->mem_bytes < MEMORY_LEAST;

	checkup_add(
		c, little ? CHECK_WARNING : CHECK_OK, "memory",
		xasprintf("%s%s", BYTES_TEXT(i->mem_bytes),
			  little ? ": three nodes require 3 GiB" : ""),
		little ? xstrdup("give the machine of the Docker daemon more memory, or use a Compose file with fewer nodes")
		       : NULL);
	checkup_add(
		c, i->ncpu >= 2 ? CHECK_OK : CHECK_WARNING, "processors",
		xasprintf(
			"%d%s", i->ncpu,
			i->ncpu >= 2
				? ""
				: ": the nodes and the load generator share it, which makes times less exact"),
		NULL);
	if (strcmp(i->cgroup_driver, "none") == 0)
		checkup_add(
			c, CHECK_WARNING, "rights",
			xstrdup("Docker runs in rootless mode without cgroups: 'pause', 'cpu' and 'memory' are not possible"),
			xstrdup("use a Docker daemon that runs as root, or boot with cgroup version 2"));
}

static void version(struct checkup *c, const struct engine *en,
		    const struct engine_info *i)
{
	checkup_add(c, CHECK_OK, "engine",
		    xasprintf("%s %s%s, API %s, at %s; %s, kernel %s",
			      i->is_podman ? "Podman" : "Docker", i->version,
			      i->is_rootless ? " (rootless)" : "", i->api_version,
			      engine_url(en), i->os, i->kernel),
		    NULL);
}

static bool checkup_is_this_machine(const struct engine_info *i)
{
	char name[256] = "";

	return gethostname(name, sizeof(name) - 1) == 0 &&
	       strcmp(name, i->host_name) == 0;
}

static bool checkup_has_name_server(void)
{
	static const char *const places[] = {
		"/usr/lib/podman/aardvark-dns", "/usr/libexec/podman/aardvark-dns",
		"/usr/local/libexec/podman/aardvark-dns", "/usr/lib/cni/dnsname"};

	for (size_t i = 0; i < ARRAY_LEN(places); i++)
		if (access(places[i], X_OK) == 0)
			return true;
	return false;
}

/* Podman limits the size of a volume by project quotas, which few file systems have. Only an attempt shows it. */
static void checkup_podman_disks(struct checkup *c, struct engine *en)
{
	char *name = xasprintf("kchaos-doctor-%d", (int)getpid());
	struct volume_spec spec = {.name = name};
	struct err e = {0}, left = {0};

	labels_beside("kchaos-doctor", "volume", NULL, NULL, &spec.labels);
	pair_list_set(&spec.options, "type", "tmpfs");
	pair_list_set(&spec.options, "device", "tmpfs");
	pair_list_set(&spec.options, "o", "size=1m");
	if (volume_create(en, &spec, &e) == ENGINE_FAILED)
		checkup_add(c, CHECK_WARNING, "disks",
			    xasprintf("this Podman refuses disks of limited size: "
				      "'fill-disk' and 'read-only' are not possible (%s)",
				      e.msg),
			    xstrdup("keep its volumes on XFS with project quotas, or use "
				    "Docker"));
	else if (volume_remove(en, name, &left) == ENGINE_FAILED)
		checkup_add_err(c, CHECK_WARNING, "disks", &left, NULL);
	pair_list_release(&spec.labels);
	pair_list_release(&spec.options);
	free(name);
}

/* Features that some versions of Podman lack. */
static void checkup_podman(struct checkup *c, struct engine *en,
			   const struct engine_info *i)
{
	struct container_limits none = {0};
	struct err e = {0};

	if (checkup_is_this_machine(i) && !checkup_has_name_server())
		checkup_add(c, CHECK_MISSING, "names",
			    xstrdup("names of containers are not resolved, so that nodes "
				    "cannot find each other"),
			    xstrdup("sudo apt-get install netavark aardvark-dns"));
	if (container_update(en, "kchaos-no-such-container", &none, &e) == ENGINE_FAILED)
		checkup_add(c, CHECK_WARNING, "limits",
			    xstrdup("this Podman cannot change the limits of existing "
				    "containers: 'cpu' and 'memory' are refused"),
			    xstrdup("use a newer Podman, or Docker, for those"));
	checkup_podman_disks(c, en);
}

static void checkup_kafka_image(struct checkup *c, struct engine *en, const char *image)
{
	struct err e = {0};
	int here = image_is_here(en, image, &e);

	if (here < 0)
		checkup_add_err(c, CHECK_WARNING, "Kafka image", &e, NULL);
	else if (here == 0 && image_is_local_only(image))
		checkup_add(c, CHECK_WARNING, "Kafka image",
			    xasprintf("%s is not available, and is never pulled", image),
			    image_advice(image));
	else if (here == 0)
		checkup_add(
			c, CHECK_WARNING, "Kafka image",
			xasprintf("%s is not available locally; a run pulls it", image),
			xasprintf("docker pull %s (without a registry: %s)", image,
				  shipped_script_find("compose/image/get.sh").text));
	else
		checkup_add(c, CHECK_OK, "Kafka image",
			    xasprintf("%s is available", image), NULL);
}

static void checkup_helper_image(struct checkup *c, struct engine *en)
{
	const char *named = helper_image_named();
	struct err e = {0};
	char *image;
	int here = helper_image_find(en, &image, &e);

	if (here < 0)
		checkup_add_err(c, CHECK_WARNING, "helper image", &e, NULL);
	else if (here > 0)
		checkup_add(
			c, CHECK_OK, "helper image",
			named ? xasprintf("%s is available; a run checks its tools",
					  named)
			      : xstrdup("the tools for network and disk faults are available"),
			NULL);
	else if (named)
		checkup_add(c, CHECK_WARNING, "helper image",
			    xasprintf("%s (KCHAOS_HELPER_IMAGE) is not available locally",
				      named),
			    image_advice(named));
	else
		checkup_add(
			c, CHECK_WARNING, "helper image",
			xasprintf(
				"not built yet; the first run with a network or disk fault builds it from %s",
				helper_image_base()),
			xasprintf("%s builds it now",
				  shipped_script_find("compose/image/helper.sh").text));
	free(image);
}

static bool checkup_shares_kernel(const struct engine *en, const struct engine_info *i)
{
	struct utsname u;

	return str_starts(engine_url(en), "unix:") && !strstr(i->os, "Docker Desktop") &&
	       uname(&u) == 0 && strcmp(u.release, i->kernel) == 0;
}

/* False: it does not respond. `info` is kept for checks that compare several hosts. */
static bool checkup_inspect_engine(struct checkup *c, struct engine *en,
				   const struct err *why, const char *image,
				   struct engine_info *info)
{
	struct err e = *why;

	if (!en || engine_info(en, info, &e) < 0) {
		no_engine(c, &e);
		return false;
	}
	version(c, en, info);
	machine(c, info);
	if (info->is_podman)
		checkup_podman(c, en, info);
	checkup_kafka_image(c, en, image);
	checkup_helper_image(c, en);
	return true;
}

void checkup_engine(struct checkup *c, const char *image)
{
	struct err e = {0};
	struct engine_info info = {0};
	struct engine *en = engine_open(NULL, &e);

	c->has_other_kernel = checkup_inspect_engine(c, en, &e, image, &info) &&
			      !checkup_shares_kernel(en, &info);
	if (c->has_other_kernel && reach_check_engine(en, &e) < 0)
		checkup_add_err(c, CHECK_MISSING, "nodes", &e, NULL);
	if (c->has_other_kernel)
		checkup_add(
			c, CHECK_WARNING, "kernel",
			xasprintf(
				"not checked: containers run on the kernel of another or a virtual machine (%s); a run tests the modules that its faults require",
				info.kernel),
			NULL);
	engine_info_release(&info);
	engine_close(en);
}

/* ---- several hosts ---- */

struct hosts_checkup {
	struct engines *engines;
	const char *image;
	struct checkup *lines;     /* of each */
	struct engine_info *infos; /* of each; zeros: it does not answer */
};

static void checkup_clock(struct checkup *c, struct engine *en)
{
	struct engine_clock k = {0};
	struct err e = {0};

	if (engine_clock(en, &k, &e) < 0)
		checkup_add_err(c, CHECK_WARNING, "clock", &e, NULL);
	else
		checkup_add(
			c, CHECK_OK, "clock",
			xasprintf(
				"%s %s the clock of this machine, with an error of %s; a run corrects times accordingly",
				DURATION_TEXT(llabs(k.offset_ns)),
				k.offset_ns < 0 ? "behind" : "ahead of",
				DURATION_TEXT(k.error_ns)),
			NULL);
}

/* Never fails: what is wrong is a line. */
static int checkup_inspect_host(void *arg, size_t i, UNUSED struct err *e)
{
	struct hosts_checkup *l = arg;
	struct engine_pool *pool = &l->engines->pools[i];
	struct err why = {0};
	struct engine *en = pool_take(pool, NULL, &why);

	if (checkup_inspect_engine(&l->lines[i], en, &why, l->image, &l->infos[i]))
		checkup_clock(&l->lines[i], en);
	pool_put(pool, en);
	return 0;
}

/* Appends a host's lines, with its name. */
static void checkup_append_host(struct checkup *c, struct checkup *of_host,
				const char *name)
{
	for (size_t i = 0; i < of_host->len; i++) {
		*GROW(c->at, c->len) = of_host->at[i];
		c->at[c->len - 1].host = xstrdup(name);
	}
	free(of_host->at);
}

/* Two names for one engine, or machines copied with their engine's key: docs/guides/hosts.md. */
static void same_engine(struct checkup *c, const struct hosts_checkup *l, size_t i)
{
	const struct host *h = l->engines->hosts.at;

	for (size_t k = 0; k < i; k++)
		if (l->infos[i].id && l->infos[k].id && *l->infos[i].id &&
		    strcmp(l->infos[i].id, l->infos[k].id) == 0)
			checkup_add(
				c, CHECK_MISSING, "hosts",
				xasprintf(
					"the Docker daemons of '%s' and '%s' have the same id: they are the same daemon or copies",
					h[k].name, h[i].name),
				xstrdup("remove /etc/docker/key.json on one of them and restart its Docker daemon"));
}

/* What an overlay network needs; without it the nodes use the hosts' own. */
static void swarm(struct checkup *c, const struct hosts_checkup *l)
{
	const struct engines *s = l->engines;
	int managers = 0;

	for (size_t i = 0; i < s->len; i++) {
		const struct engine_swarm *w = &l->infos[i].swarm;

		if (!l->infos[i].id)
			return; /* it does not respond, which was reported above */
		if (strcmp(w->state, "active") != 0) {
			checkup_add(
				c, CHECK_WARNING, "swarm",
				xasprintf(
					"'%s' is not in a Docker swarm: the nodes use the hosts' own network, where network faults are not possible",
					s->hosts.at[i].name),
				xstrdup("docker swarm init, docker swarm join: docs/guides/hosts.md"));
			return;
		}
		managers += w->is_manager;
	}
	checkup_add(
		c, managers >= 3 ? CHECK_OK : CHECK_WARNING, "swarm",
		xasprintf("all hosts are in one swarm, %d as manager%s%s", managers,
			  managers == 1 ? "" : "s",
			  managers >= 3
				  ? ""
				  : ": containers cannot start while a manager is down"),
		managers >= 3 ? NULL : xstrdup("docker node promote, to three managers"));
}

void checkup_hosts(struct checkup *c, const struct hosts *hosts, const char *image)
{
	struct engines s;
	struct err e = {0};
	struct hosts_checkup l = {.engines = &s, .image = image};

	if (engines_init(&s, NULL, hosts, &e) < 0) {
		no_engine(c, &e);
		engines_release(&s);
		return;
	}
	l.lines = xcalloc(s.len, sizeof(*l.lines));
	l.infos = xcalloc(s.len, sizeof(*l.infos));
	(void)parallel(s.len, checkup_inspect_host, NULL, &l, &e);
	for (size_t i = 0; i < s.len; i++)
		checkup_append_host(c, &l.lines[i], hosts->at[i].name);
	for (size_t i = 1; i < s.len; i++)
		same_engine(c, &l, i);
	swarm(c, &l);
	for (size_t i = 0; i < s.len; i++)
		engine_info_release(&l.infos[i]);
	free(l.infos);
	free(l.lines);
	engines_release(&s);
}

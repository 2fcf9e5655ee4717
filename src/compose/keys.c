#include "compose/keys.h"

#include "base/mem.h"
#include "base/str.h"
#include "compose/readers.h"

enum treat {
	READ,    /* by its function */
	SILENT,  /* makes no difference to the cluster */
	IGNORED, /* a warning: it does not do here what the user may expect of it */
	REFUSED, /* an error: without it this would be another cluster */
};

/* The type of a plain value, and so of the member in struct container_spec. */
enum key_kind {
	KEY_TEXT,
	KEY_FLAG,
	KEY_BYTES,
	KEY_COUNT,
	KEY_PAIRS,
	KEY_LIST,
	KEY_SERVERS,
};

struct key {
	const char *name; /* first member: str_nearest() walks these */
	enum treat treat;
	enum key_kind kind; /* READ: of plain ones, which go into the spec */
	size_t offset;      /* of the member in struct container_spec */
	read_key_fn *read;  /* READ: keys with a structure of their own */
	const char *reason;
};

/* Reports errors itself. */
static void key_read_value(struct compose_reader *r, const struct key *key, void *member,
			   const struct ynode *v)
{
	struct text_list texts = {0};
	char **text = member;

	switch (key->kind) {
	case KEY_TEXT:
		if (!compose_check_scalar(v, key->name, r->diags))
			return;
		free(*text);
		*text = value_print(v);
		return;
	case KEY_FLAG: (void)compose_read_bool(v, key->name, member, r->diags); return;
	case KEY_BYTES: (void)compose_read_size(v, key->name, member, r->diags); return;
	case KEY_COUNT:
		if (compose_check_scalar(v, key->name, r->diags))
			(void)compose_read_int(v, key->name, INT32_MIN, INT32_MAX, member,
					       r->diags);
		return;
	case KEY_PAIRS: (void)compose_read_pairs(v, key->name, member, r->diags); return;
	case KEY_LIST: (void)compose_read_texts(v, key->name, member, r->diags); return;
	case KEY_SERVERS: break;
	}
	/* A name server that is a variable without a value is none. */
	(void)compose_read_texts(v, key->name, &texts, r->diags);
	for (size_t i = 0; i < texts.len; i++)
		if (*texts.items[i])
			text_list_add(member, texts.items[i]);
	text_list_release(&texts);
}

#define VALUE(key, its_kind, member)                              \
	{                                                         \
		.name = (key), .kind = (its_kind),                \
		.offset = offsetof(struct container_spec, member) \
	}
#define TEXT(key, member)    VALUE(key, KEY_TEXT, member)
#define FLAG(key, member)    VALUE(key, KEY_FLAG, member)
#define BYTES(key, member)   VALUE(key, KEY_BYTES, member)
#define COUNT(key, member)   VALUE(key, KEY_COUNT, member)
#define LIST(key, member)    VALUE(key, KEY_LIST, member)
#define SERVERS(key, member) VALUE(key, KEY_SERVERS, member)
#define PAIRS(key, member)   VALUE(key, KEY_PAIRS, member)
#define OWN(key, function)                        \
	{                                         \
		.name = (key), .read = (function) \
	}
#define QUIET(key)                             \
	{                                      \
		.name = (key), .treat = SILENT \
	}
#define IGNORE(key, why)                                         \
	{                                                        \
		.name = (key), .treat = IGNORED, .reason = (why) \
	}
#define REFUSE(key, why)                                         \
	{                                                        \
		.name = (key), .treat = REFUSED, .reason = (why) \
	}
#define WINDOWS "it is for Windows containers"
#define HOOK    "make it part of the command"

/* In the order they are read: files before what is written here, keys that identify a Kafka node before those that
 * only such a one may not have. */
static const struct key service_keys[] = {
	TEXT("image", image),
	OWN("build", read_build),
	OWN("pull_policy", read_pull_policy),
	OWN("profiles", read_profiles),
	OWN("container_name", read_own_name),
	TEXT("hostname", hostname),
	TEXT("domainname", domainname),
	TEXT("mac_address", mac_address),
	TEXT("platform", platform),
	TEXT("user", user),
	LIST("group_add", group_add),
	TEXT("working_dir", working_dir),
	OWN("command", read_command),
	OWN("entrypoint", read_entrypoint),
	OWN("env_file", read_env_file),
	OWN("environment", read_environment),
	OWN("label_file", read_label_file),
	PAIRS("labels", labels),
	PAIRS("annotations", annotations),
	OWN("networks", read_service_networks),
	OWN("ports", read_ports),
	OWN("expose", read_expose),
	OWN("volumes", read_volumes),
	OWN("volumes_from", read_volumes_from),
	OWN("tmpfs", read_tmpfs),
	OWN("secrets", read_secrets),
	OWN("configs", read_configs),
	OWN("network_mode", read_network_mode),
	OWN("depends_on", read_depends_on),
	OWN("links", read_links),
	OWN("external_links", read_external_links),
	SERVERS("dns", dns),
	LIST("dns_opt", dns_options),
	LIST("dns_search", dns_search),
	OWN("extra_hosts", read_extra_hosts),
	OWN("healthcheck", read_healthcheck),
	OWN("stop_grace_period", read_stop_grace),
	TEXT("stop_signal", stop_signal),
	OWN("restart", read_restart),
	OWN("deploy", read_deploy),
	OWN("scale", read_scale),
	OWN("logging", read_logging),
	BYTES("mem_limit", memory_bytes),
	BYTES("mem_reservation", memory_reservation_bytes),
	OWN("memswap_limit", read_memswap),
	OWN("mem_swappiness", read_swappiness),
	FLAG("oom_kill_disable", keeps_oom_alive),
	COUNT("oom_score_adj", oom_score_adj),
	OWN("cpus", read_cpus),
	OWN("cpu_quota", read_cpu_quota),
	COUNT("cpu_shares", cpu_shares),
	TEXT("cpuset", cpuset),
	COUNT("pids_limit", pids_limit),
	BYTES("shm_size", shm_bytes),
	OWN("ulimits", read_ulimits),
	LIST("cap_add", cap_add),
	LIST("cap_drop", cap_drop),
	LIST("security_opt", security_opt),
	PAIRS("sysctls", sysctls),
	PAIRS("storage_opt", storage_options),
	OWN("devices", read_devices),
	LIST("device_cgroup_rules", device_rules),
	OWN("pid", read_pid),
	OWN("ipc", read_ipc),
	TEXT("uts", uts_mode),
	TEXT("userns_mode", userns_mode),
	TEXT("cgroup", cgroupns_mode),
	TEXT("cgroup_parent", cgroup_parent),
	TEXT("runtime", runtime),
	FLAG("init", init),
	FLAG("tty", tty),
	FLAG("stdin_open", stdin_open),
	FLAG("privileged", privileged),
	FLAG("read_only", read_only),

	QUIET("attach"),
	QUIET("cpu_period"), /* read with cpu_quota */
	QUIET("develop"),
	QUIET("extends"), /* the file was read with what it extends */
	IGNORE("blkio_config", "disks are as fast as they are"),
	IGNORE("cpu_rt_period", "use cpus"),
	IGNORE("cpu_rt_runtime", "use cpus"),
	IGNORE("cpu_count", WINDOWS),
	IGNORE("cpu_percent", WINDOWS),
	IGNORE("isolation", WINDOWS),
	IGNORE("credential_spec", WINDOWS),

	REFUSE("gpus", "use 'devices', or leave it out"),
	REFUSE("use_api_socket", "mount /var/run/docker.sock"),
	REFUSE("provider", "every service is a container here"),
	REFUSE("models", "every service is a container here"),
	REFUSE("pre_start", HOOK),
	REFUSE("post_start", HOOK),
	REFUSE("pre_stop", HOOK),
	{0},
};

static const struct key top_keys[] = {
	QUIET("name"),
	QUIET("services"),
	QUIET("networks"),
	QUIET("volumes"),
	QUIET("configs"),
	QUIET("secrets"),
	QUIET("jobs"),    /* `up` starts none, and no service can depend on one */
	QUIET("models"),  /* a service that uses one is refused */
	QUIET("version"), /* Compose itself ignores it */
	QUIET("include"), /* the file was read with what it includes */
	{0},
};

static size_t count_keys(const struct key *keys)
{
	size_t n = 0;

	while (keys[n].name)
		n++;
	return n;
}

static const struct key *find_key(const struct key *keys, const char *name)
{
	for (; keys->name; keys++)
		if (strcmp(keys->name, name) == 0)
			return keys;
	return NULL;
}

/* `s`: the service that has the key; NULL: it is not in a service. */
static void check_key(struct compose_reader *r, const struct key *keys,
		      const struct yentry *e, const char *where, struct service *s)
{
	const char *name = e->key->text;
	const struct key *key = find_key(keys, name);
	const char *near;

	if (str_starts(name, "x-"))
		return;
	if (!key) {
		near = str_nearest(name, keys, count_keys(keys), sizeof(*keys));
		diags_report(r->diags, CODE_KEY_UNKNOWN, e->key,
			     "unknown key '%s' in %s%s%s%s", name, where,
			     near ? " (did you mean '" : "", near ? near : "",
			     near ? "'?)" : "");
	} else if (key->treat == IGNORED) {
		diags_report(r->diags, CODE_COMPOSE_IGNORED, e->key,
			     "'%s' is ignored: %s", name, key->reason);
	} else if (key->treat == REFUSED && s && !s->is_kafka) {
		/* What is no node can do without being started. */
		free(s->left_out);
		s->left_out = xasprintf("'%s' is not supported", name);
		diags_report(r->diags, CODE_COMPOSE_LEFT_OUT, e->key,
			     "service '%s' is left out: %s", s->name, s->left_out);
	} else if (key->treat == REFUSED) {
		diags_report(r->diags, CODE_COMPOSE_UNSUPPORTED, e->key,
			     "'%s' is not supported: %s", name, key->reason);
	}
}

void read_service(struct compose_reader *r, struct service *s, const struct ynode *map)
{
	char *where = xasprintf("service '%s'", s->name);

	for (const struct key *key = service_keys; key->name; key++) {
		const struct ynode *v = ynode_get(map, key->name);

		if (!v || key->treat != READ)
			continue;
		if (key->read)
			key->read(r, s, v);
		else if (!ynode_is_null(v))
			key_read_value(r, key, (char *)&s->spec + key->offset, v);
	}
	s->is_kafka = r->is_node(s);
	yaml_foreach (e, map)
		check_key(r, service_keys, e, where, s);
	free(where);
}

void check_top_level(struct compose_reader *r, const struct ynode *root)
{
	yaml_foreach (e, root)
		check_key(r, top_keys, e, "a Compose file", NULL);
	yaml_foreach (job, ynode_get(root, "jobs"))
		if (job->key && ynode_get(ynode_get(job->value, "triggers"), "schedule"))
			diags_report(
				r->diags, CODE_COMPOSE_IGNORED, job->key,
				"the schedule of job '%s' is ignored: make it a service if the test needs it",
				job->key->text);
}

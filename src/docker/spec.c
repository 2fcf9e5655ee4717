#include "docker/spec.h"

#include "base/mem.h"
#include "docker/call.h"

void texts_free(char *const *texts, size_t n)
{
	for (size_t i = 0; i < n; i++)
		free(texts[i]);
}

void text_list_take(struct text_list *l, char *text)
{
	char **slot = GROW(l->items, l->len);

	*slot = text;
}

bool text_lists_same(const struct text_list *a, const struct text_list *b)
{
	if (a->len != b->len)
		return false;
	for (size_t i = 0; i < a->len; i++)
		if (strcmp(a->items[i], b->items[i]) != 0)
			return false;
	return true;
}

void port_maps_free(struct port_map *p, size_t n)
{
	for (size_t i = 0; i < n; i++)
		free(p[i].host_ip);
	free(p);
}

void mount_maps_free(struct mount_map *m, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		FREE_TEXTS(m[i].source, m[i].target, m[i].options, m[i].propagation,
			   m[i].subpath, m[i].original);
	}
	free(m);
}

void endpoints_free(struct endpoint *p, size_t n)
{
	for (size_t i = 0; i < n; i++)
		endpoint_release(&p[i]);
	free(p);
}

static void release_lists(struct container_spec *s)
{
	text_list_release(&s->env);
	text_list_release(&s->cmd);
	text_list_release(&s->entrypoint);
	text_list_release(&s->extra_hosts);
	text_list_release(&s->volumes_from);
	text_list_release(&s->dns);
	text_list_release(&s->dns_options);
	text_list_release(&s->dns_search);
	text_list_release(&s->group_add);
	text_list_release(&s->device_rules);
	text_list_release(&s->cap_add);
	text_list_release(&s->cap_drop);
	text_list_release(&s->security_opt);
	text_list_release(&s->health.test);
	pair_list_release(&s->labels);
	pair_list_release(&s->sysctls);
	pair_list_release(&s->log_options);
	pair_list_release(&s->storage_options);
	pair_list_release(&s->annotations);
}

static void release_devices(struct container_spec *s)
{
	for (size_t i = 0; i < s->n_devices; i++) {
		free(s->devices[i].source);
		free(s->devices[i].target);
		free(s->devices[i].rights);
	}
	free(s->devices);
}

void container_spec_drop_ports(struct container_spec *s)
{
	port_maps_free(s->ports, s->n_ports);
	s->ports = NULL;
	s->n_ports = 0;
}

void container_spec_release(struct container_spec *s)
{
	FREE_TEXTS(s->name, s->hostname, s->image, s->platform, s->user, s->working_dir,
		   s->network_mode, s->stop_signal, s->restart_policy, s->cpuset,
		   s->log_driver, s->domainname, s->mac_address, s->ipc_mode, s->pid_mode,
		   s->uts_mode, s->userns_mode, s->cgroupns_mode, s->runtime,
		   s->cgroup_parent);
	for (size_t i = 0; i < s->n_ulimits; i++)
		free(s->ulimits[i].name);
	free(s->ulimits);
	release_lists(s);
	release_devices(s);
	port_maps_free(s->ports, s->n_ports);
	mount_maps_free(s->mounts, s->n_mounts);
	endpoints_free(s->networks, s->n_networks);
	*s = (struct container_spec){0};
}

/* ---- as the engine reads it ---- */

static char *port_key_format(const struct port_map *p)
{
	return xasprintf("%u/%s", (unsigned)p->container_port,
			 *p->protocol ? p->protocol : "tcp");
}

static void put_exposed(json_t *o, const struct container_spec *s)
{
	json_t *all = s->n_ports ? js_put_object(o, "ExposedPorts") : NULL;

	for (size_t i = 0; i < s->n_ports; i++) {
		char *key = port_key_format(&s->ports[i]);

		(void)js_put_object(all, key);
		free(key);
	}
}

/* {"9092/tcp": [{"HostIp": "127.0.0.1", "HostPort": "29092"}, ...]} */
static void put_bindings(json_t *host, const struct container_spec *s)
{
	json_t *all = js_put_object(host, "PortBindings");

	for (size_t i = 0; i < s->n_ports; i++) {
		const struct port_map *p = &s->ports[i];
		char *key = port_key_format(p), port[8];
		json_t *list = js_at(all, key), *binding;

		if (p->is_published) {
			if (!list)
				list = js_put_array(all, key);
			binding = js_add_object(list);
			(void)snprintf(port, sizeof(port), "%u", (unsigned)p->host_port);
			js_put_text(binding, "HostIp", p->host_ip);
			js_put_text(binding, "HostPort", p->host_port ? port : NULL);
		}
		free(key);
	}
}

static void put_mount(json_t *list, const struct mount_map *m)
{
	json_t *o = js_add_object(list), *options;

	js_put_text(o, "Type", m->kind == MOUNT_VOLUME ? "volume" : "bind");
	js_put_text(o, "Source", m->source);
	js_put_text(o, "Target", m->target);
	js_put_true(o, "ReadOnly", m->is_read_only);
	if (m->propagation)
		js_put_text(js_put_object(o, "BindOptions"), "Propagation",
			    m->propagation);
	if (m->no_copy || m->subpath) {
		options = js_put_object(o, "VolumeOptions");
		js_put_true(options, "NoCopy", m->no_copy);
		js_put_text(options, "Subpath", m->subpath);
	}
}

/* "source:target:ro,z,rslave"; caller frees. */
static char *bind_text(const struct mount_map *m)
{
	struct strbuf out = STRBUF_INIT;

	strbuf_addf(&out, "%s:%s:%s", m->source, m->target,
		    m->is_read_only ? "ro" : "rw");
	if (m->selinux)
		strbuf_addf(&out, ",%c", m->selinux);
	if (m->propagation)
		strbuf_addf(&out, ",%s", m->propagation);
	return strbuf_detach(&out);
}

/* Three places: Tmpfs takes options, only Binds makes host directories and labels files for SELinux,
 * Mounts has no separators that a path could contain. */
static void put_mounts(json_t *host, const struct container_spec *s)
{
	struct text_list binds = {0};
	struct pair_list tmpfs = {0};
	json_t *list = js_put_array(host, "Mounts");

	for (size_t i = 0; i < s->n_mounts; i++) {
		const struct mount_map *m = &s->mounts[i];

		if (m->kind == MOUNT_TMPFS) {
			pair_list_set(&tmpfs, m->target, m->options ? m->options : "");
		} else if (m->kind == MOUNT_BIND && (m->makes_source || m->selinux)) {
			text_list_take(&binds, bind_text(m));
		} else {
			put_mount(list, m);
		}
	}
	js_put_texts(host, "Binds", &binds);
	js_put_pairs(host, "Tmpfs", &tmpfs);
	text_list_release(&binds);
	pair_list_release(&tmpfs);
}

static void put_restart(json_t *host, const struct container_spec *s)
{
	json_t *o;

	if (!s->restart_policy)
		return;
	o = js_put_object(host, "RestartPolicy");
	js_put_text(o, "Name", s->restart_policy);
	js_put_int(o, "MaximumRetryCount", s->restart_max);
}

static void put_ulimit(json_t *list, const char *name, int64_t soft, int64_t hard)
{
	json_t *o = js_add_object(list);

	js_put_text(o, "Name", name);
	js_put_int(o, "Soft", soft);
	js_put_int(o, "Hard", hard);
}

/* Limits that the Compose file does not set are as high as possible. */
static void put_podman_limit(json_t *list, const struct container_spec *s,
			     const char *name, int64_t limit)
{
	for (size_t i = 0; i < s->n_ulimits; i++)
		if (strcmp(s->ulimits[i].name, name) == 0)
			return;
	if (limit > 0)
		put_ulimit(list, name, limit, limit);
}

static void put_ulimits(json_t *host, const struct container_spec *s,
			struct podman_limits limits)
{
	json_t *list = json_array();

	for (size_t i = 0; i < s->n_ulimits; i++)
		put_ulimit(list, s->ulimits[i].name, s->ulimits[i].soft,
			   s->ulimits[i].hard);
	put_podman_limit(list, s, "nofile", limits.files);
	put_podman_limit(list, s, "nproc", limits.processes);
	if (json_array_size(list))
		(void)json_object_set(host, "Ulimits", list);
	json_decref(list);
}

/* The default of a daemon may be a driver whose logs cannot be read, or that drops lines. */
static void put_log(json_t *host, const struct container_spec *s)
{
	json_t *o = js_put_object(host, "LogConfig");
	js_put_text(o, "Type", s->log_driver ? s->log_driver : "json-file");
	js_put_pairs(o, "Config", &s->log_options);
}

static void put_limits(json_t *host, const struct container_spec *s,
		       struct podman_limits limits)
{
	js_put_int(host, "Memory", s->memory_bytes);
	js_put_int(host, "MemorySwap", s->memory_swap_bytes);
	js_put_int(host, "MemoryReservation", s->memory_reservation_bytes);
	js_put_int(host, "NanoCpus", s->nano_cpus);
	js_put_text(host, "CpusetCpus", s->cpuset);
	js_put_int(host, "CpuShares", s->cpu_shares);
	js_put_int(host, "OomScoreAdj", s->oom_score_adj);
	js_put_true(host, "OomKillDisable", s->keeps_oom_alive);
	if (s->has_swappiness)
		(void)json_object_set_new(host, "MemorySwappiness",
					  json_integer(s->swappiness));
	js_put_int(host, "PidsLimit", s->pids_limit);
	js_put_int(host, "ShmSize", s->shm_bytes);
	put_ulimits(host, s, limits);
}

static void put_devices(json_t *host, const struct container_spec *s)
{
	json_t *list = s->n_devices ? js_put_array(host, "Devices") : NULL;

	for (size_t i = 0; i < s->n_devices; i++) {
		json_t *o = js_add_object(list);

		js_put_text(o, "PathOnHost", s->devices[i].source);
		js_put_text(o, "PathInContainer", s->devices[i].target);
		js_put_text(o, "CgroupPermissions", s->devices[i].rights);
	}
	js_put_texts(host, "DeviceCgroupRules", &s->device_rules);
}

static void put_host(json_t *host, const struct container_spec *s,
		     const struct engine *en)
{
	const char *mode = s->network_mode;

	if (!mode && s->n_networks)
		mode = s->networks[0].network;
	js_put_text(host, "NetworkMode", mode);
	put_bindings(host, s);
	put_mounts(host, s);
	js_put_texts(host, "VolumesFrom", &s->volumes_from);
	put_restart(host, s);
	put_limits(host, s, engine_podman_limits(en));
	put_log(host, s);
	js_put_texts(host, "ExtraHosts", &s->extra_hosts);
	js_put_texts(host, "Dns", &s->dns);
	js_put_texts(host, "DnsOptions", &s->dns_options);
	js_put_texts(host, "DnsSearch", &s->dns_search);
	js_put_text(host, "IpcMode", s->ipc_mode);
	js_put_text(host, "PidMode", s->pid_mode);
	js_put_text(host, "UTSMode", s->uts_mode);
	js_put_text(host, "UsernsMode", s->userns_mode);
	js_put_text(host, "CgroupnsMode", s->cgroupns_mode);
	js_put_text(host, "CgroupParent", s->cgroup_parent);
	js_put_text(host, "Runtime", s->runtime);
	put_devices(host, s);
	js_put_pairs(host, "StorageOpt", &s->storage_options);
	if (engine_has_api(en, 43))
		js_put_pairs(host, "Annotations", &s->annotations);
	js_put_texts(host, "GroupAdd", &s->group_add);
	js_put_texts(host, "CapAdd", &s->cap_add);
	js_put_texts(host, "CapDrop", &s->cap_drop);
	js_put_texts(host, "SecurityOpt", &s->security_opt);
	js_put_pairs(host, "Sysctls", &s->sysctls);
	/* With `init` in its configuration, a daemon would put another process before the one that gets the signals. */
	(void)json_object_set_new(host, "Init", json_boolean(s->init));
	js_put_true(host, "Privileged", s->privileged);
	js_put_true(host, "ReadonlyRootfs", s->read_only);
	js_put_true(host, "AutoRemove", s->auto_remove);
}

static void put_health(json_t *o, const struct health_check *h, bool has_start_interval)
{
	json_t *health;

	if (h->test.len == 0 && !h->interval_ns && !h->timeout_ns && !h->retries &&
	    !h->start_period_ns && !h->start_interval_ns)
		return;
	health = js_put_object(o, "Healthcheck");
	js_put_texts(health, "Test", &h->test);
	js_put_int(health, "Interval", h->interval_ns);
	js_put_int(health, "Timeout", h->timeout_ns);
	js_put_int(health, "StartPeriod", h->start_period_ns);
	js_put_int(health, "Retries", h->retries);
	if (has_start_interval)
		js_put_int(health, "StartInterval", h->start_interval_ns);
}

static void put_network(json_t *o, const struct container_spec *s,
			const struct engine *en)
{
	json_t *all;

	if (s->n_networks == 0)
		return;
	all = js_put_object(js_put_object(o, "NetworkingConfig"), "EndpointsConfig");
	endpoint_write(js_put_object(all, s->networks[0].network), &s->networks[0], en);
}

/* An empty list is none at all, no list the image's. */
static void put_words(json_t *o, const char *key, const struct text_list *words,
		      bool clears)
{
	js_put_texts(o, key, words);
	if (clears && words->len == 0)
		(void)js_put_array(o, key);
}

json_t *spec_to_json(const struct container_spec *s, const struct engine *en)
{
	json_t *o = json_object();

	js_put_text(o, "Hostname", s->hostname);
	js_put_text(o, "Image", s->image);
	js_put_text(o, "User", s->user);
	js_put_text(o, "WorkingDir", s->working_dir);
	js_put_texts(o, "Env", &s->env);
	put_words(o, "Cmd", &s->cmd, s->clears_cmd);
	put_words(o, "Entrypoint", &s->entrypoint, s->clears_entrypoint);
	js_put_pairs(o, "Labels", &s->labels);
	js_put_text(o, "StopSignal", s->stop_signal);
	js_put_true(o, "Tty", s->tty);
	js_put_true(o, "OpenStdin", s->stdin_open || s->is_held);
	js_put_text(o, "Domainname", s->domainname);
	js_put_text(o, "MacAddress", s->mac_address);
	js_put_true(o, "AttachStdin", s->is_held);
	js_put_true(o, "StdinOnce", s->is_held);
	(void)json_object_set_new(o, "StopTimeout", json_integer(spec_stop_timeout_s(s)));
	put_exposed(o, s);
	put_health(o, &s->health, engine_has_api(en, 44));
	put_host(js_put_object(o, "HostConfig"), s, en);
	put_network(o, s, en);
	return o;
}

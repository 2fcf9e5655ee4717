/* Keys of a service for running its container that have a form of their own. */
#include <ctype.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "compose/dotenv.h"
#include "compose/readers.h"
#include "compose/words.h"

enum { REPLICAS_MAX = 100 };

void read_own_name(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	if (!compose_check_scalar(v, "container_name", r->diags))
		return;
	free(s->own_name);
	s->own_name = xstrdup(v->text);
}

/* A list as it is, or a text split into words as a shell does; nothing is run by a shell. Empty it is
 * none, null is the image's. */
static void compose_read_command_line(struct compose_reader *r, const char *key,
				      struct text_list *words, bool *out_clears,
				      const struct ynode *v)
{
	const char *rest = NULL;

	if (ynode_is_null(v))
		return;
	if (ynode_is_list(v))
		(void)compose_read_texts(v, key, words,
					 r->diags); /* reports errors itself */
	else if (compose_check_scalar(v, key, r->diags) &&
		 !value_command_line(v->text, words, &rest))
		diags_report(r->diags, CODE_WRONG_VALUE, v,
			     "'%s' has a quote that does not end", key);
	if (rest)
		diags_report(
			r->diags, CODE_COMPOSE_IGNORED, v,
			"'%s' ends before '%s', as in docker compose: no shell reads "
			"it; write sh -c '...'",
			key, rest);
	*out_clears = words->len == 0;
}

void read_command(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	compose_read_command_line(r, "command", &s->spec.cmd, &s->spec.clears_cmd, v);
}

void read_entrypoint(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	compose_read_command_line(r, "entrypoint", &s->spec.entrypoint,
				  &s->spec.clears_entrypoint, v);
}

/* "service:NAME" waits for that one, and becomes its container when all are read. */
static void depend_on_shared(struct service *s, const char *mode, const struct ynode *at)
{
	if (str_starts(mode, "service:"))
		service_add_dependency(s, mode + strlen("service:"), at);
}

void read_network_mode(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	if (ynode_is_null(v) || !compose_check_scalar(v, "network_mode", r->diags) ||
	    strcmp(v->text, "bridge") == 0)
		return;
	if (r->is_node(s) && strchr(v->text, ':')) {
		diags_report(
			r->diags, CODE_COMPOSE_UNSUPPORTED, v,
			"'network_mode: %s' is not supported: a node that shares the "
			"network of another container is lost with it; leave it out",
			v->text);
		return;
	}
	s->spec.network_mode = xstrdup(v->text);
	depend_on_shared(s, v->text, v);
}

void read_pid(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	if (ynode_is_null(v) || !compose_check_scalar(v, "pid", r->diags))
		return;
	s->spec.pid_mode = xstrdup(v->text);
	depend_on_shared(s, v->text, v);
}

void read_ipc(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	if (ynode_is_null(v) || !compose_check_scalar(v, "ipc", r->diags))
		return;
	s->spec.ipc_mode = xstrdup(v->text);
	depend_on_shared(s, v->text, v);
}

/* A quota in a period is a number of CPUs, which is what faults change. */
void read_cpu_quota(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	const struct ynode *period = ynode_get(s->map, "cpu_period");
	int64_t quota = 0, period_us = 100000;

	if (!value_int(v->text, -1, INT64_MAX / NS_PER_S, &quota) ||
	    (period && !value_int(period->text, 1, NS_PER_S, &period_us))) {
		diags_report(
			r->diags, CODE_WRONG_VALUE, v,
			"'cpu_quota' and 'cpu_period' want microseconds, not '%s'%s%s",
			v->text, period ? " and " : "", period ? period->text : "");
		return;
	}
	if (quota > 0 && s->spec.nano_cpus == 0)
		s->spec.nano_cpus = quota * NS_PER_S / period_us;
}

void read_swappiness(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	s->spec.has_swappiness = value_int(v->text, -1, 100, &s->spec.swappiness);
	if (!s->spec.has_swappiness)
		(void)compose_report_value(v, "mem_swappiness", "a number up to 100",
					   r->diags);
}

/* "/dev/a:/dev/b:rwm" or {source, target, permissions} */
static void read_device(struct compose_reader *r, struct service *s,
			const struct ynode *v)
{
	const struct ynode *source = ynode_is_map(v) ? ynode_get(v, "source") : v;
	const struct ynode *target = ynode_get(v, "target"),
			   *rights = ynode_get(v, "permissions");
	struct device_map *d;
	char *colon;

	if (!source || !compose_check_scalar(source, "devices", r->diags))
		return;
	d = GROW(s->spec.devices, s->spec.n_devices);
	d->source = xstrdup(source->text);
	colon = ynode_is_map(v) ? NULL : strchr(d->source, ':');
	if (colon)
		*colon++ = '\0';
	d->target = colon ? xstrndup(colon, strcspn(colon, ":"))
			  : xstrdup(target ? target->text : d->source);
	colon = colon ? strchr(colon, ':') : NULL;
	d->rights = xstrdup(colon ? colon + 1 : rights ? rights->text : "rwm");
}

void read_devices(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	yaml_foreach (e, ynode_is_list(v) ? v : NULL)
		read_device(r, s, e->value);
}

/* Of a node the log is read: with the driver "none" there would be nothing to read. */
void read_logging(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	const struct ynode *driver = ynode_get(v, "driver");

	if (driver && strcmp(driver->text, "none") == 0) {
		if (r->is_node(s))
			diags_report(
				r->diags, CODE_COMPOSE_IGNORED, driver,
				"'driver: none' is ignored: kchaos reads the logs of "
				"the nodes");
		else
			s->spec.log_driver = xstrdup(driver->text);
		return;
	}
	s->spec.log_driver = driver && !ynode_is_null(driver) ? xstrdup(driver->text)
							      : NULL;
	compose_read_map(r, v, "options", &s->spec.log_options);
}

static const char *label_file_find_variable(void *arg, const char *name)
{
	return compose_variable(arg, name);
}

void read_label_file(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	struct text_list names = {0};

	(void)compose_read_texts(v, "label_file", &names,
				 r->diags); /* reports errors itself */
	for (size_t i = 0; i < names.len; i++) {
		char *path = path_join(r->compose->dir, names.items[i]);
		struct dotenv_file file = {.path = path,
					   .outside = label_file_find_variable,
					   .arg = r->compose,
					   .diags = r->diags,
					   .at = v};

		dotenv_read(&file, &s->spec.labels);
		free(path);
	}
	text_list_release(&names);
}

void read_pull_policy(struct compose_reader *r, UNUSED struct service *s,
		      const struct ynode *v)
{
	static const char *const as_here[] = {"missing", "if_not_present", "never",
					      "build", NULL};

	if (!ynode_is_null(v) && !word_is_one_of(v->text, as_here))
		diags_report(
			r->diags, CODE_COMPOSE_IGNORED, v,
			"'pull_policy: %s' is ignored: an image that is here is used; 'docker "
			"compose pull' fetches newer ones",
			v->text);
}

void read_scale(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	int64_t n = 0;

	if (ynode_is_null(v) || !compose_check_scalar(v, "replicas", r->diags) ||
	    !compose_read_int(v, "replicas", 0, REPLICAS_MAX, &n, r->diags))
		return;
	s->replicas = n ? (int)n : NO_REPLICAS;
}

/* ---- the image ---- */

/* The name in "${IMAGE}" or "$IMAGE"; or NULL. Caller frees. */
static char *variable_at(const char *dollar)
{
	const char *name = dollar + 1 + (dollar[1] == '{');
	size_t n = 0;

	while (isalnum((unsigned char)name[n]) || name[n] == '_')
		n++;
	return n ? xstrndup(name, n) : NULL;
}

/* The variable that an empty text came from; or NULL. Caller frees. */
static char *empty_variable(const struct ynode *v)
{
	const char *dollar = v ? strchr(ynode_written(v), '$') : NULL;

	return dollar ? variable_at(dollar) : NULL;
}

static void compose_report_no_image(struct compose_reader *r, struct service *s)
{
	const struct ynode *image = ynode_get(s->map, "image");
	char *variable = empty_variable(image);

	if (!s->is_kafka) {
		free(s->left_out);
		s->left_out = xstrdup("it has neither an image nor a build context");
		diags_report(r->diags, CODE_COMPOSE_LEFT_OUT, s->at,
			     "service '%s' is left out: %s", s->name, s->left_out);
	} else if (variable) {
		diags_report(
			r->diags, CODE_COMPOSE_SERVICES, image,
			"service '%s' has neither an image nor a build context: set %s "
			"in the environment or in .env, as in "
			"%s=apache/kafka:4.4.0, or name one with --image",
			s->name, variable, variable);
	} else {
		diags_report(r->diags, CODE_COMPOSE_SERVICES, image ? image : s->at,
			     "service '%s' has neither an image nor a build context: "
			     "name an image with --image",
			     s->name);
	}
	free(variable);
}

static void compose_report_no_tag(struct compose_reader *r, const struct service *s)
{
	const struct ynode *image = ynode_get(s->map, "image");
	const char *tag = strrchr(ynode_written(image), '$');
	char *variable = tag ? variable_at(tag) : NULL;

	diags_report(r->diags, CODE_WRONG_VALUE, image,
		     "image '%s' has no tag behind ':': %s%s%s", s->spec.image,
		     variable ? "set " : "write one", variable ? variable : "",
		     variable ? " in the environment or in .env" : "");
	free(variable);
}

/* One that is built has the name that Compose gives it, unless the file names it. */
void check_image(struct compose_reader *r, struct service *s)
{
	if (s->spec.image && !*s->spec.image) {
		free(s->spec.image);
		s->spec.image = NULL;
	}
	if (s->spec.image && str_ends(s->spec.image, ":") && !s->is_off &&
	    !(r->image && s->is_kafka))
		compose_report_no_tag(r, s);
	if (s->spec.image || !ynode_is_map(s->map) || s->is_off ||
	    s->replicas == NO_REPLICAS || s->map->is_broken)
		return;
	if (r->image && s->is_kafka) {
		s->spec.image = xstrdup(r->image);
		s->has_build = false; /* a build would take that name from its image */
	} else if (s->has_build) {
		s->spec.image = xasprintf("%s-%s", r->compose->own_project, s->name);
	} else {
		compose_report_no_image(r, s);
	}
}

/* ---- extra hosts ---- */

/* "name:address", as in the API; an IPv6 address may stand in brackets. */
static void extra_host_append(struct compose_reader *r, struct service *s,
			      const struct ynode *at, const char *name,
			      const char *address)
{
	size_t len = strlen(address);
	bool is_bracketed = len > 2 && address[0] == '[' && address[len - 1] == ']';

	if (!*name || !len || strpbrk(name, ":=")) {
		diags_report(r->diags, CODE_WRONG_VALUE, at,
			     "an extra host is written \"name=address\", not '%s%s%s'",
			     name, len ? "=" : "", address);
		return;
	}
	text_list_take(&s->spec.extra_hosts,
		       xasprintf("%s:%.*s", name, (int)(is_bracketed ? len - 2 : len),
				 address + is_bracketed));
}

/* "name=address" or "name:address", also with several addresses between commas. */
static void add_hosts(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	char *name, *rest, *address, *split;

	if (!compose_check_scalar(v, "extra_hosts", r->diags))
		return;
	name = xstrdup(v->text);
	split = strchr(name, '=');
	if (!split)
		split = strchr(name, ':');
	rest = split ? split + 1 : NULL;
	if (split)
		*split = '\0';
	else
		extra_host_append(r, s, v, name, "");
	while ((address = strsep(&rest, ",")))
		extra_host_append(r, s, v, name, address);
	free(name);
}

/* "name: address" or "name: [address, ...]" */
static void add_mapped(struct compose_reader *r, struct service *s,
		       const struct yentry *e)
{
	if (!ynode_is_list(e->value)) {
		if (compose_check_scalar(e->value, "extra_hosts", r->diags))
			extra_host_append(r, s, e->value, e->key->text, e->value->text);
		return;
	}
	yaml_foreach (address, e->value)
		if (compose_check_scalar(address->value, "extra_hosts", r->diags))
			extra_host_append(r, s, address->value, e->key->text,
					  address->value->text);
}

void read_extra_hosts(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	if (ynode_is_scalar(v)) {
		diags_report(r->diags, CODE_WRONG_SHAPE, v,
			     "'extra_hosts' must be a list or a mapping, not %s",
			     ynode_kind_name(v));
		return;
	}
	yaml_foreach (e, v) {
		if (e->key)
			add_mapped(r, s, e);
		else
			add_hosts(r, s, e->value);
	}
}

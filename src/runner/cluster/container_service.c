#include "runner/cluster/container_service.h"

#include "base/mem.h"
#include "base/secret.h"
#include "base/utf8.h"
#include "compose/mounted_secrets.h"
#include "compose/nodes/settings_file.h"
#include "compose/service_files.h"
#include "runner/cluster/cluster.h"

static void service_copy_env(struct service *s, const struct text_list *env)
{
	for (size_t i = 0; i < env->len; i++) {
		const char *text = env->items[i], *equals = strchr(text, '=');

		if (equals)
			*GROW(s->env, s->n_env) = (struct env_var){
				.key = xstrndup(text, (size_t)(equals - text)),
				.value = xstrdup(equals + 1)};
	}
	for (size_t i = 0; i < s->n_env; i++)
		secret_add_setting(s->env[i].key, s->env[i].value);
}

static void service_copy_ports(struct service *s, const struct container_state *state)
{
	for (size_t i = 0; i < state->n_ports; i++) {
		const char *ip = state->ports[i].host_ip;

		service_add_port(s, state->ports[i], ip ? ip : "", NULL);
	}
}

static void service_copy_mounts(struct service *s, const struct container_state *state)
{
	for (size_t i = 0; i < state->n_mounts; i++) {
		const struct mount_map *from = &state->mounts[i];
		struct mount_map *m = GROW(s->spec.mounts, s->spec.n_mounts);

		m->kind = from->kind;
		m->source = xstrdup_or_null(from->source);
		m->target = xstrdup(from->target);
	}
}

/* Reads files of the container into s->files; with `until_roles`, only until one has process.roles. The paths are
 * guesses, so one that cannot be read is absent. */
static int read_files(struct engine *en, struct service *s, const char *id,
		      const struct text_list *paths, bool until_roles, struct err *e)
{
	bool found = false;
	int rc = 0;

	for (size_t i = 0; rc == 0 && !found && i < paths->len; i++) {
		SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
		struct err why = {0};
		enum engine_result got = container_read_file(
			en, id, paths->items[i], SERVICE_FILE_MAX, &text, &why);

		if (got == ENGINE_DONE) {
			(void)utf8_from_marked(&text);
			pair_list_set(&s->files, paths->items[i], strbuf_text(&text));
			found = until_roles &&
				settings_file_has_roles(strbuf_text(&text));
		} else if (cluster_engine_is_away(&why) || why.kind == ERR_INTERRUPTED) {
			*e = why;
			rc = -1;
		}
	}
	return rc;
}

/* The start scripts first: they may name the file with the settings. */
static int read_settings(struct engine *en, struct service *s, const char *id,
			 struct err *e)
{
	struct text_list scripts = {0}, paths = {0};
	struct err ignored = {0}; /* an engine that is gone fails below, too */
	int rc;

	start_command_scripts(s, &scripts);
	(void)read_files(en, s, id, &scripts, false, &ignored);
	settings_file_candidates(s, &paths);
	rc = read_files(en, s, id, &paths, true, e);
	text_list_release(&scripts);
	text_list_release(&paths);
	return rc;
}

int service_from_container(struct engine *en, struct service *s, const char *name,
			   const struct container_state *state, struct err *e)
{
	*s = (struct service){.name = xstrdup(name), .container = xstrdup(state->name)};
	secret_add_public(s->name);
	s->has_ended = state->status == CONTAINER_EXITED && state->exit_code == 0;
	s->spec.image = xstrdup(state->image);
	s->spec.hostname = xstrdup(state->hostname);
	text_list_copy(&s->spec.entrypoint, &state->entrypoint);
	text_list_copy(&s->spec.cmd, &state->cmd);
	pair_list_copy(&s->spec.labels, &state->labels);
	service_copy_env(s, &state->env);
	service_copy_ports(s, state);
	service_copy_mounts(s, state);
	service_add_mounted_secrets(s);
	for (size_t i = 0; i < state->n_networks; i++) {
		struct service_network *n = GROW(s->networks, s->n_networks);

		n->key = xstrdup(state->networks[i].network);
		if (*state->networks[i].ipv4)
			n->ipv4 = xstrdup(state->networks[i].ipv4);
		text_list_copy(&n->aliases, &state->networks[i].aliases);
	}
	return read_settings(en, s, state->id, e);
}

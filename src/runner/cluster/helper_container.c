/* helper_container.c - runs commands in the containers of nodes, and scripts in helper containers. */
#include <inttypes.h>

#include "base/format.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/rng.h"
#include "base/str.h"
#include "runner/cluster/cpu_priority.h"
#include "runner/cluster/docker_cluster.h"
#include "runner/cluster/helper_image.h"
#include "runner/cluster/labels.h"

/* ---- a command in the container ---- */

enum {
	GRACE_S = 2,    /* between the signals with which timeout(1) ends the command */
	LATE_MS = 5000, /* on top, until what ends it is itself given up */
};

/* A command under way. */
struct exec_command {
	const char *const *argv;
	int64_t timeout_s;
	struct exec_spec spec;
	struct exec_result result;
};

static void add_argv(struct exec_command *k)
{
	for (const char *const *a = k->argv; *a; a++)
		text_list_add(&k->spec.cmd, *a);
}

/* The engine does not end a command: timeout(1) in the container does. */
static void limit_time(struct exec_command *k, bool has_grace)
{
	text_list_add(&k->spec.cmd, "timeout");
	text_list_add(&k->spec.cmd, has_grace ? "-k" : "-s");
	text_list_take(&k->spec.cmd,
		       has_grace ? xasprintf("%d", GRACE_S) : xstrdup("KILL"));
	text_list_take(&k->spec.cmd, xasprintf("%" PRId64, k->timeout_s));
}

static int exec_command_run_once(struct exec_command *k, struct engine *en,
				 const struct node *n, struct err *e)
{
	enum engine_result result;

	k->spec.called = k->argv[0];
	k->spec.mixes = !k->spec.on_stdout;
	k->spec.max_output = HELP_OUTPUT_MAX;
	k->spec.timeout_ms = (k->timeout_s + GRACE_S) * 1000 + LATE_MS;
	result = container_exec(en, n->container, &k->spec, &k->result, e);
	text_list_release(&k->spec.cmd);
	return docker_result_to_rc(result, n, e);
}

/* The engine's words for a program that is not in the image: then it goes without. */
static bool lacks_timeout(const struct exec_command *k)
{
	return (k->result.exit_code == 126 || k->result.exit_code == 127) &&
	       strstr(strbuf_text(&k->result.out), "exec: \"timeout\"");
}

/* BusyBox has -k only since 1.35. */
static bool timeout_lacks_grace(const struct exec_command *k)
{
	const char *said = strbuf_text(k->spec.mixes ? &k->result.out : &k->result.err);

	return k->result.exit_code == 1 && str_starts(said, "timeout: ") &&
	       strstr(said, "BusyBox");
}

/* Ended by a signal, or by the timeout as coreutils report it. */
static bool was_ended(const struct exec_command *k)
{
	int code = k->result.exit_code;

	return code == 124 || code == 137 || code == 143;
}

static int exec_command_run(struct exec_command *k, struct engine *en,
			    const struct node *n, struct err *e)
{
	struct clock clock;

	clock_start(&clock);
	limit_time(k, true);
	add_argv(k);
	if (exec_command_run_once(k, en, n, e) < 0)
		return -1;
	if (lacks_timeout(k) || timeout_lacks_grace(k)) {
		if (timeout_lacks_grace(k))
			limit_time(k, false);
		exec_result_release(&k->result);
		add_argv(k);
		if (exec_command_run_once(k, en, n, e) < 0)
			return -1;
	}
	if (was_ended(k) && clock_now(&clock) >= k->timeout_s * NS_PER_S)
		return err_set(e, CODE_HELPER_FAILED,
			       "'%s' has not come to its end within %lld s and was ended",
			       k->argv[0], (long long)k->timeout_s);
	return 0;
}

int docker_exec(struct cluster *c, const struct node *n, const char *const *argv,
		int64_t timeout_ns, int *out_exit_code, struct strbuf *out, struct err *e)
{
	struct engine *en = docker_take(c, n, e);
	struct exec_command k = {.argv = argv, .timeout_s = HELP_TIMEOUT_S};
	int rc = -1;

	if (timeout_ns > 0)
		k.timeout_s = (timeout_ns + NS_PER_S - 1) / NS_PER_S;
	if (en)
		rc = exec_command_run(&k, en, n, e);
	if (rc == 0) {
		*out_exit_code = k.result.exit_code;
		strbuf_add(out, strbuf_text(&k.result.out), k.result.out.len);
	}
	exec_result_release(&k.result);
	return docker_put(c, n, en, "run a command in", rc, e);
}

/* If the container cannot be inspected, the command goes without. */
static void exec_add_container_command(struct exec_command *k, struct engine *en,
				       const struct node *n)
{
	struct strbuf text = STRBUF_INIT;
	struct container_state s;

	if (container_inspect(en, n->container, &s, &(struct err){0}) != ENGINE_DONE)
		return;
	strbuf_addstr(&text, "KCHAOS_COMMAND=");
	text_list_copy(&s.entrypoint, &s.cmd);
	for (size_t i = 0; i < s.entrypoint.len; i++)
		strbuf_addf(&text, "%s\n", s.entrypoint.items[i]);
	text_list_take(&k->spec.env, strbuf_detach(&text));
	container_state_release(&s);
}

int docker_exec_streamed(struct cluster *c, const struct node *n,
			 const struct streamed_command *command, int *out_exit_code,
			 struct strbuf *errors, struct err *e)
{
	struct engine *en = docker_take(c, n, e);
	struct exec_command k = {
		.argv = command->argv,
		.timeout_s = (command->timeout_ns + NS_PER_S - 1) / NS_PER_S,
		.spec = {.on_stdout = command->on_stdout, .arg = command->arg}};
	int rc;

	if (en && command->gets_container_command)
		exec_add_container_command(&k, en, n);
	rc = en ? exec_command_run(&k, en, n, e) : -1;
	text_list_release(&k.spec.env);
	if (rc == 0) {
		/* Docker says on the standard output why it cannot start a program. */
		const struct strbuf *said = str_starts(strbuf_text(&k.result.out),
						       "OCI runtime")
						    ? &k.result.out
						    : &k.result.err;

		*out_exit_code = k.result.exit_code;
		strbuf_add(errors, strbuf_text(said), said->len);
	}
	exec_result_release(&k.result);
	return docker_put(c, n, en, "run a command in", rc, e);
}

int docker_read_dir(struct cluster *c, const struct node *n, const char *dir,
		    node_file_fn *file, node_bytes_fn *bytes, void *arg, struct err *e)
{
	struct engine *en = docker_take(c, n, e);
	enum engine_result result = ENGINE_FAILED;

	if (en)
		result = container_read_dir(en, n->container, dir, file, bytes, arg, e);
	if (result == ENGINE_GONE)
		(void)err_set(e, CODE_NODE_FOLDER, "there is no '%s' in container '%s'",
			      dir, n->container);
	return docker_put(c, n, en, "read a directory of", result == ENGINE_DONE ? 0 : -1,
			  e);
}

/* ---- a container beside it ---- */

/* A helper under way. */
struct helper {
	struct docker_cluster *cluster;
	const struct node *node;
	const struct helper_job *job;
	struct engine *en;
	struct container_spec spec;
};

static void helper_append_words(struct text_list *to, const char *words)
{
	while (words && *words) {
		size_t n = strcspn(words, " ");

		if (n > 0)
			text_list_take(to, xstrndup(words, n));
		words += n + (words[n] == ' ');
	}
}

void helper_put_rights(struct container_spec *s, const char *caps)
{
	text_list_add(&s->cap_drop, "ALL");
	helper_append_words(&s->cap_add, caps);
	if (!text_list_has(&s->cap_add, "SYS_ADMIN"))
		return;
	/* AppArmor and SELinux would forbid what it is there for. */
	text_list_add(&s->security_opt, "apparmor=unconfined");
	text_list_add(&s->security_opt, "label=disable");
}

static void helper_fill_spec(struct helper *h, char *take_image)
{
	const char *project = h->cluster->base.topology.project;
	struct container_spec *s = &h->spec;

	s->name = xasprintf("%s-helper-%08" PRIx32, project, (uint32_t)rng_fresh_seed());
	s->image = take_image;
	s->user = xstrdup("0");
	text_list_add(&s->entrypoint, "sh");
	text_list_add(&s->entrypoint, "-ec");
	/* One stream, so that the two outputs stay in the order they were written in. */
	text_list_take(&s->entrypoint, xasprintf("exec 2>&1; %s", h->job->script));
	s->network_mode = h->job->in_network
				  ? xasprintf("container:%s", h->node->container)
				  : xstrdup("none");
	if (h->job->with_processes)
		s->pid_mode = xasprintf("container:%s", h->node->container);
	if (h->job->with_volumes)
		text_list_add(&s->volumes_from, h->node->container);
	s->log_driver = xstrdup(
		"json-file"); /* whatever the engine's default: it is read */
	text_list_add(&s->health.test, "NONE");
	helper_put_rights(s, h->job->caps);
	(void)cpu_priority_apply(h->cluster, h->node->host, s);
	labels_beside(project, "helper", h->cluster->opts.run_id, NULL, &s->labels);
}

static int helper_mount_cgroups(struct helper *h, struct err *e)
{
	struct container_spec *s = &h->spec;
	struct container_state node = {0};

	if (docker_inspect_container(h->en, h->node, &node, e) < 0)
		return -1;
	*GROW(s->mounts,
	      s->n_mounts) = (struct mount_map){.kind = MOUNT_BIND,
						.source = xstrdup("/sys/fs/cgroup"),
						.target = xstrdup("/cgroups")};
	if (!text_list_has(&s->security_opt, "label=disable"))
		text_list_add(&s->security_opt, "label=disable");
	text_list_add(&s->env, "CGROUPS=/cgroups");
	text_list_take(&s->env, xasprintf("CONTAINER=%s", node.id));
	container_state_release(&node);
	return 0;
}

static int helper_wait(struct helper *h, const char *id, int *out_exit_code,
		       struct err *e)
{
	int64_t timeout_ns = h->job->timeout_ns ? h->job->timeout_ns
						: HELP_TIMEOUT_S * NS_PER_S;
	enum engine_result result = container_wait(h->en, id, timeout_ns / NS_PER_MS,
						   out_exit_code, e);

	if (result == ENGINE_TIMED_OUT)
		return err_set(e, CODE_HELPER_FAILED,
			       "it has not come to its end within %s and was ended",
			       DURATION_TEXT(timeout_ns));
	if (result == ENGINE_GONE)
		return err_set(e, CODE_HELPER_FAILED, "somebody removed it while it ran");
	return result == ENGINE_FAILED ? -1 : 0;
}

static int helper_run_container(struct helper *h, const char *id, int *out_exit_code,
				struct strbuf *out, struct err *e)
{
	struct logs_query all = {0};
	enum engine_result result;

	if (container_start(h->en, id, e) == ENGINE_FAILED ||
	    helper_wait(h, id, out_exit_code, e) < 0)
		return -1;
	strbuf_limit(out, HELP_OUTPUT_MAX);
	result = container_logs(h->en, id, &all, log_line_append, out, e);
	if (result == ENGINE_GONE)
		return err_set(e, CODE_HELPER_FAILED,
			       "somebody removed it before its end");
	if (result == ENGINE_FAILED)
		return -1;
	if (out->overflow)
		return err_set(e, CODE_HELPER_FAILED,
			       "its output is longer than %d bytes", HELP_OUTPUT_MAX);
	return 0;
}

/*
 * Also if the script was ended by the cancel flag; and by its name, for the response with the
 * id may have been lost. With its volumes: the image may bring some of its own. Those of the node are
 * in use by it.
 */
static void helper_remove(struct helper *h, const char *name)
{
	struct err e = {0};

	engine_set_cancel(h->en, NULL);
	if (container_remove(h->en, name, true, true, &e) == ENGINE_FAILED)
		log_warning(CODE_HELPER_STAYS, "cluster",
			    "helper '%s' may stay until 'kchaos down %s': %s", name,
			    h->cluster->base.topology.project, e.msg);
}

static int helper_run(struct helper *h, int *out_exit_code, struct strbuf *out,
		      struct err *e)
{
	char *id = NULL, *image = helper_image_provide(h->cluster, h->en, e);
	int rc;

	if (!image)
		return -1;
	helper_fill_spec(h, image);
	if (h->job->with_cgroups && helper_mount_cgroups(h, e) < 0)
		return -1;
	rc = container_create(h->en, &h->spec, &id, e);
	if (rc == 0)
		rc = helper_run_container(h, id, out_exit_code, out, e);
	helper_remove(h, id ? id : h->spec.name);
	free(id);
	return rc;
}

/* Runs it, and puts its connection back. */
static int helper_finish(struct helper *h, int *out_exit_code, struct strbuf *out,
			 struct err *e)
{
	struct strbuf output = STRBUF_INIT;
	int rc = -1, exit_code = 0;

	if (h->en)
		rc = helper_run(h, &exit_code, &output, e);
	container_spec_release(&h->spec);
	if (rc == 0) {
		*out_exit_code = exit_code;
		strbuf_add(out, strbuf_text(&output), output.len);
	}
	strbuf_release(&output);
	return docker_put(&h->cluster->base, h->node, h->en, "run a helper beside", rc,
			  e);
}

int docker_help(struct cluster *c, const struct node *n, const struct helper_job *job,
		int *out_exit_code, struct strbuf *out, struct err *e)
{
	struct helper h = {.cluster = docker_cluster_of(c), .node = n, .job = job};

	h.en = docker_take(c, n, e);
	return helper_finish(&h, out_exit_code, out, e);
}

int docker_help_to_end(struct cluster *c, const struct node *n,
		       const struct helper_job *job, int *out_exit_code,
		       struct strbuf *out, struct err *e)
{
	struct helper h = {.cluster = docker_cluster_of(c), .node = n, .job = job};

	h.en = pool_take(docker_pool(h.cluster, n), NULL, e);
	return helper_finish(&h, out_exit_code, out, e);
}

/* cmd_what_if.c - `kchaos what-if`: what happens if nodes of a running cluster fail or are restarted. Nothing is changed. */
#include "admin/cluster_description.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "cli/hosts.h"
#include "cli/node_access.h"
#include "cli/nodes.h"
#include "cli/project.h"
#include "nodes/settings_file.h"
#include "predict/input/live_state.h"
#include "predict/tool_output.h"
#include "predict/what_if.h"
#include "report/forecast/what_if_json.h"

/* A node that responds does so in a fraction of it. */
enum { WHAT_IF_TIMEOUT_MS = 4000 };

/* The state of the cluster, wherever it is from. */
struct what_if_source {
	struct description now;
	struct failover_settings settings;
	size_t missing_voters;
	char *assumed; /* what could not be read; NULL: nothing */
};

static void what_if_source_release(struct what_if_source *s)
{
	description_release(&s->now);
	free(s->assumed);
}

/* Where defaults stand in for unknown values. NULL: nowhere. */
static char *what_if_assumed(const struct what_if_source *s)
{
	const char *timeouts = failover_timeouts_are_known(&s->settings)
				       ? NULL
				       : "timeouts are Kafka's defaults";

	for (size_t i = 0; i < s->now.n_topics; i++)
		if (!described_topic_setting(&s->now.topics[i], SETTING_MIN_ISR).source)
			return xasprintf("min.insync.replicas is unknown for some topics "
					 "and taken as %lld%s%s",
					 (long long)s->settings.min_insync,
					 timeouts ? "; " : "", timeouts ? timeouts : "");
	return xstrdup_or_null(timeouts);
}

/* ---- saved output of Kafka's tools ---- */

static int read_stdin(struct strbuf *out, struct err *e)
{
	char bytes[65536];
	size_t n;

	strbuf_limit(out, TOOL_OUTPUT_MAX);
	while ((n = fread(bytes, 1, sizeof(bytes), stdin)) > 0 && !out->overflow)
		strbuf_add(out, bytes, n);
	if (out->overflow)
		return err_set(e, CODE_FILE_SIZE, "standard input has more than %d MiB",
			       TOOL_OUTPUT_MAX >> 20);
	return ferror(stdin)
		       ? err_set_errno(e, CODE_FILE_READ, "standard input cannot be read")
		       : 0;
}

static int what_if_read_file(const char *path, struct what_if_source *out, struct err *e)
{
	bool is_stdin = strcmp(path, "-") == 0;
	struct strbuf text = STRBUF_INIT;
	struct tool_output read;
	int rc = is_stdin ? read_stdin(&text, e)
			  : file_read(path, TOOL_OUTPUT_MAX, &text, e);

	if (rc == 0) {
		(void)text_make_plain(&text); /* PowerShell writes UTF-16 */
		rc = tool_output_read(&read, strbuf_text(&text), text.len,
				      is_stdin ? "standard input" : path, e);
	}
	if (rc == 0) {
		out->now = read.now;
		out->settings = read.settings;
		out->missing_voters = read.missing_voters;
		out->assumed = what_if_assumed(out);
	}
	strbuf_release(&text);
	return rc;
}

/* ---- bootstrap servers ---- */

static int what_if_read_servers(const struct cli *cli, const char *servers,
				struct what_if_source *out, struct err *e)
{
	struct client_config client;
	struct live_state s;
	int rc;

	if (client_config_of_option(cli, &client, e) < 0)
		return -1;
	rc = live_state_read(&s, servers, &client, WHAT_IF_TIMEOUT_MS, e);
	client_config_release(&client);
	if (rc < 0)
		return -1;
	out->now = s.now;
	out->settings = s.settings;
	if (s.assumed.len)
		out->assumed = strbuf_detach(&s.assumed);
	strbuf_release(&s.assumed);
	return 0;
}

/* ---- a project ---- */

static int what_if_read_cluster(UNUSED const struct cli *cli, struct cluster *c,
				void *arg, struct err *e)
{
	struct what_if_source *out = arg;
	const struct topology *t = cluster_topology(c);
	struct node_access access;

	if (node_access_begin(&access, c, e) < 0)
		return -1;
	cluster_read_description(c, WHAT_IF_TIMEOUT_MS * NS_PER_MS, &out->now);
	for (size_t i = 0; i < t->len; i++)
		out->now.nodes[i].process = xstrdup(node_process(c, &t->nodes[i]));
	out->settings = failover_settings_described(&out->now, t);
	out->assumed = what_if_assumed(out);
	if (node_access_end(&access, e) < 0)
		return -1;
	if (!out->now.topics_told)
		return err_set(e, CODE_KAFKA_NO_ANSWER,
			       "no broker of '%s' reports the topics; 'kchaos status %s' "
			       "shows which nodes respond",
			       t->project, t->project);
	return 0;
}

static int what_if_read(const struct cli *cli, struct what_if_source *out, struct err *e)
{
	const char *where = cli->n_args ? cli->args[0] : NULL;

	if (where && (strcmp(where, "-") == 0 || path_is_file(where)))
		return what_if_read_file(where, out, e);
	if (where && strchr(where, ':'))
		return what_if_read_servers(cli, where, out, e);
	if (where && strchr(where, '/')) /* no project is called that */
		return err_set(e, CODE_FILE_READ, "'%s' is not a file", where);
	return inspect_project(cli, what_if_read_cluster, out, e);
}

/* ---- which nodes ---- */

static int what_if_find_node(const struct description *d, const char *name, int32_t *out,
			     struct err *e)
{
	int64_t id = -1;

	for (size_t i = 0; i < d->n_nodes; i++)
		if (d->nodes[i].name && strcmp(d->nodes[i].name, name) == 0) {
			*out = d->nodes[i].id;
			return 0;
		}
	if (str_to_int(str_starts(name, "node ") ? name + 5 : name, &id) && id >= 0 &&
	    id <= INT32_MAX && description_has_node(d, (int32_t)id)) {
		*out = (int32_t)id;
		return 0;
	}
	return err_set(e, CODE_NODE_UNNAMED,
		       "the cluster has no node '%s'; use a name or id of the table that "
		       "'kchaos what-if' prints without --stop",
		       name);
}

/* Adds a step for each name, or with `together` one for all. */
static int what_if_parse_nodes(const struct description *d, const char *text,
			       bool together, struct ids **steps, size_t *n,
			       struct err *e)
{
	struct ids step = {0};

	for (const char *at = text; *at;) {
		size_t len = strcspn(at, ",");
		char *name = xstrndup(at, len);
		int32_t id = -1;
		int rc = what_if_find_node(d, name, &id, e);

		free(name);
		if (rc < 0) {
			ids_release(&step);
			return -1;
		}
		ids_add_once(&step, id);
		at += len + (at[len] == ',');
		if (!together || !*at) {
			*GROW(*steps, *n) = step;
			step = (struct ids){0};
		}
	}
	return 0;
}

/* ---- output ---- */

static void what_if_print(const struct what_if_answer *a, bool as_json)
{
	struct strbuf out = STRBUF_INIT;

	if (as_json)
		what_if_json(a, &out);
	else if (a->n_steps)
		what_if_sequence_text(&a->all->in, a->steps, a->n_steps, &out);
	else
		what_if_text(a->all, &out);
	if (a->assumed && !as_json)
		strbuf_addf(&out, "Not read: %s\n", a->assumed);
	cli_print(&out);
}

/* ---- the command ---- */

static int what_if_parse_steps(const struct cli *cli, const struct description *d,
			       struct ids **steps, size_t *n, struct err *e)
{
	const char *first = cli->value[OPTION_STOP], *then = cli->value[OPTION_THEN];

	if (then && !first)
		return err_set(e, CODE_OPTIONS_TOGETHER,
			       "'--then %s' requires --stop with the node that is down "
			       "before",
			       then);
	if (first && what_if_parse_nodes(d, first, true, steps, n, e) < 0)
		return -1;
	return then ? what_if_parse_nodes(d, then, false, steps, n, e) : 0;
}

static int what_if_answer(const struct cli *cli, const struct what_if_source *s,
			  const struct ids *steps, size_t n)
{
	struct what_if_input in = {.now = &s->now,
				   .settings = &s->settings,
				   .missing_voters = s->missing_voters};
	struct node_loss *losses = xcalloc(n + 1, sizeof(*losses));
	struct what_if all;
	struct what_if_answer a = {.all = &all, .n_steps = n, .assumed = s->assumed};

	what_if_make(&all, &in);
	what_if_sequence(&in, steps, n, losses);
	a.steps = losses;
	a.is_outage = n == 0 && what_if_rolling_is_outage(&all);
	for (size_t i = 0; i < n; i++)
		a.is_outage |= node_loss_is_outage(&losses[i]);
	if (cli->count[OPTION_JSON] || !cli->count[OPTION_QUIET])
		what_if_print(&a, cli->count[OPTION_JSON] > 0);
	for (size_t i = 0; i < n; i++)
		node_loss_release(&losses[i]);
	free(losses);
	what_if_release(&all);
	return a.is_outage;
}

int command_what_if(const struct cli *cli, struct err *e)
{
	struct what_if_source s = {0};
	struct ids *steps = NULL;
	size_t n = 0;
	int rc = what_if_read(cli, &s, e);

	if (rc == 0)
		rc = what_if_parse_steps(cli, &s.now, &steps, &n, e);
	if (rc == 0)
		rc = what_if_answer(cli, &s, steps, n);
	for (size_t i = 0; i < n; i++)
		ids_release(&steps[i]);
	free(steps);
	what_if_source_release(&s);
	return rc;
}

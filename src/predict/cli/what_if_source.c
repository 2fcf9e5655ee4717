#include "predict/cli/what_if_source.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/utf8.h"
#include "cli/open/hosts.h"
#include "cli/open/node_access.h"
#include "cli/open/nodes.h"
#include "cli/open/project.h"
#include "predict/input/live_state.h"
#include "predict/input/stated_facts.h"
#include "predict/input/tool_output.h"
#include "predict/what_if/what_if_text.h"
#include "runner/admin/cluster_description.h"

/* A node that responds does so in a fraction of it. */
enum { WHAT_IF_TIMEOUT_MS = 4000 };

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

static int what_if_read_file(const char *path, struct cluster_state *out, struct err *e)
{
	bool is_stdin = strcmp(path, "-") == 0;
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	int rc = is_stdin ? read_stdin(&text, e)
			  : file_read(path, TOOL_OUTPUT_MAX, &text, e);

	if (rc == 0) {
		(void)utf8_from_marked(&text); /* PowerShell writes UTF-16 */
		rc = tool_output_read(out, strbuf_text(&text), text.len,
				      is_stdin ? "standard input" : path, e);
	}
	return rc;
}

static int what_if_read_text(const struct cli *cli, struct cluster_state *out,
			     struct err *e)
{
	const char *voters = cli->value[OPTION_VOTERS],
		   *minimum = cli->value[OPTION_MIN_ISR];

	if (what_if_read_file(cli->args[0], out, e) < 0 ||
	    (voters && stated_voters_add(out, voters, e) < 0))
		return -1;
	return minimum ? stated_min_isr_add(out, minimum, e) : 0;
}

/* ---- bootstrap servers ---- */

static int what_if_read_servers(const struct cli *cli, const char *servers,
				struct cluster_state *out, struct err *e)
{
	struct client_config client;
	int rc;

	if (client_config_of_option(cli, &client, e) < 0)
		return -1;
	rc = live_state_read(out, servers, &client, WHAT_IF_TIMEOUT_MS, e);
	client_config_release(&client);
	return rc;
}

/* ---- a project ---- */

static int what_if_read_cluster(UNUSED const struct cli *cli, struct cluster *c,
				void *arg, struct err *e)
{
	struct cluster_state *out = arg;
	const struct topology *t = cluster_topology(c);
	struct node_access access;

	if (node_access_begin(&access, c, e) < 0)
		return -1;
	cluster_read_description(c, WHAT_IF_TIMEOUT_MS * NS_PER_MS, &out->now);
	for (size_t i = 0; i < t->len; i++)
		out->now.nodes[i].process = xstrdup(node_process(c, &t->nodes[i]));
	live_state_of_project(out, t);
	if (node_access_end(&access, e) < 0)
		return -1;
	if (!out->now.topics_told)
		return err_set(e, CODE_KAFKA_NO_ANSWER,
			       "no broker of '%s' reports the topics; 'kchaos status %s' "
			       "shows which nodes respond",
			       t->project, t->project);
	return 0;
}

/* ---- any ---- */

bool what_if_source_is_text(const struct cli *cli)
{
	return cli->n_args &&
	       (strcmp(cli->args[0], "-") == 0 || path_is_file(cli->args[0]));
}

const char *what_if_source_servers(const struct cli *cli)
{
	return cli->n_args && !what_if_source_is_text(cli) && strchr(cli->args[0], ':')
		       ? cli->args[0]
		       : NULL;
}

int what_if_source_read(const struct cli *cli, struct cluster_state *out, struct err *e)
{
	const char *where = cli->n_args ? cli->args[0] : "";

	cluster_state_init(out);
	if (what_if_source_is_text(cli))
		return what_if_read_text(cli, out, e);
	if (what_if_source_servers(cli))
		return what_if_read_servers(cli, where, out, e);
	if (strchr(where, '/')) /* no project is called that */
		return err_set(e, CODE_FILE_READ, "'%s' is not a file", where);
	return inspect_project(cli, what_if_read_cluster, out, e);
}

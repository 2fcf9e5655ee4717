#include "cli/open/hosts.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/strbuf.h"
#include "base/utf8.h"
#include "base/word_list.h"
#include "cli/open/project.h"
#include "kafka/oauth/token.h"
#include "runner/cluster/project.h"
#include "runner/fault/journal.h"
#include "runner/fault/saved_command.h"
#include "runner/scenario/scenario.h"

#include <inttypes.h>
#include <unistd.h>

static int hosts_load_and_print(const char *path, struct hosts *out, struct err *e)
{
	struct diags d = DIAGS_INIT;
	size_t errors;

	(void)hosts_load(out, path, &d); /* its errors are counted */
	errors = diags_count_errors(&d);
	diags_print(&d);
	diags_release(&d);
	if (errors == 0)
		return 0;
	hosts_release(out);
	return err_set(e, CODE_FILE_INVALID, "hosts file '%s' has %zu error%s", path,
		       errors, errors == 1 ? "" : "s");
}

int hosts_of_option(const struct cli *cli, struct hosts *out, struct err *e)
{
	const char *path = cli ? cli->value[OPTION_HOSTS] : NULL;

	*out = (struct hosts){0};
	return path ? hosts_load_and_print(path, out, e) : 0;
}

/* Those that use only kchaos's own connections, and these for a moment. */
static bool command_takes_tokens(const struct command *c)
{
	return c && word_list_has("what-if status describe do", c->name);
}

int client_config_of_option(const struct cli *cli, struct client_config *out,
			    struct err *e)
{
	/* A command that waits reads the configuration again and again. */
	static struct oauth_token token;
	const char *path = cli ? cli->value[OPTION_CLIENT_CONFIG] : NULL;

	*out = (struct client_config){0};
	if (!path)
		return 0;
	if (client_config_load(out, path, e) < 0)
		return -1;
	if (!command_takes_tokens(cli->command) || oauth_log_in(out, &token, e) == 0)
		return 0;
	client_config_release(out);
	return err_wrap(e, "%s", path);
}

/* Caller frees; NULL: there is no place. */
static char *hosts_note_path(const char *project, struct err *e)
{
	char *journal = journal_path("hosts", project, e);
	char *path = NULL;

	if (journal)
		path = xasprintf("%.*s.yaml", (int)(strlen(journal) - strlen(".journal")),
				 journal);
	free(journal);
	return path;
}

bool hosts_are_noted(const char *project)
{
	struct err ignored = {0}; /* no place: nothing was noted */
	char *path = hosts_note_path(project, &ignored);
	bool are = path && file_exists(path);

	free(path);
	return are;
}

int hosts_of_project(const struct cli *cli, const char *project, struct hosts *out,
		     struct err *e)
{
	struct err ignored = {0}; /* no place for notes: there are none */
	char *path = NULL;
	int rc = hosts_of_option(cli, out, e);

	if (rc == 0 && out->len == 0 && project)
		path = hosts_note_path(project, &ignored);
	if (path && file_exists(path))
		rc = hosts_load_and_print(path, out, e);
	free(path);
	return rc;
}

struct cluster *attach_project(const struct cli *cli, const char *project,
			       const struct cluster_opts *opts, struct err *e)
{
	struct cluster_opts own = *opts;
	struct cluster *c = NULL;
	struct client_config client;
	struct hosts hosts = {0};

	if (client_config_of_option(cli, &client, e) == 0 &&
	    hosts_of_project(cli, project, &hosts, e) == 0) {
		own.hosts = &hosts;
		if (client.dir)
			own.client = &client;
		c = cluster_attach(project, &own, e);
	}
	client_config_release(&client);
	hosts_release(&hosts);
	return c;
}

/* YAML folds line breaks, of which it has several kinds, and does not allow control characters. */
static void hosts_append_char(struct strbuf *out, uint32_t c)
{
	if (c < ' ' || c > '~')
		strbuf_addf(out, "\\U%08" PRIx32, c);
	else if (c == '"' || c == '\\')
		strbuf_addf(out, "\\%c", (char)c);
	else
		strbuf_addf(out, "%s%c", c == '$' ? "$" : "", (char)c);
}

/* A YAML text in double quotes, safe from ${VARIABLES}. */
static void hosts_append_text(struct strbuf *out, const char *key, const char *text)
{
	uint32_t c;

	if (!text)
		return;
	strbuf_addf(out, "    %s: \"", key);
	while (*text) {
		text += utf8_decode(text, strlen(text), &c);
		hosts_append_char(out, c);
	}
	strbuf_addstr(out, "\"\n");
}

/* Writes an absolute path, because the file is read from other folders. A missing file is reported when it is
 * used. */
static void hosts_append_path(struct strbuf *out, const char *key, const char *path)
{
	char *whole = path ? realpath(path, NULL) : NULL;

	hosts_append_text(out, key, whole ? whole : path);
	free(whole);
}

static void hosts_append_command(struct strbuf *out, const char *key, const char *command)
{
	char *saved = command ? saved_command_new(command) : NULL;

	hosts_append_text(out, key, saved);
	free(saved);
}

static void hosts_format_yaml(const struct hosts *h, struct strbuf *out)
{
	strbuf_addf(out, "network: %s\nhosts:\n", host_network_name(h->network));
	for (size_t i = 0; i < h->len; i++) {
		strbuf_addf(out, "  %s:\n", h->at[i].name);
		hosts_append_text(out, "engine", h->at[i].engine);
		hosts_append_path(out, "tls", h->at[i].tls);
		hosts_append_text(out, "rack", h->at[i].rack);
		hosts_append_text(out, "address", h->at[i].address);
		hosts_append_command(out, "engine_stop", h->at[i].engine_stop);
		hosts_append_command(out, "engine_kill", h->at[i].engine_kill);
		hosts_append_command(out, "engine_start", h->at[i].engine_start);
	}
}

static bool has_engine(const struct hosts *h, const struct host *of)
{
	size_t i = hosts_index(h, of->name);

	return i < h->len && strcmp(h->at[i].engine, of->engine) == 0;
}

/* Containers of an earlier start there would be overlooked. */
static int check_noted(const char *project, const char *path, const struct hosts *now,
		       struct err *e)
{
	struct hosts noted;
	int rc = 0;

	if (!file_exists(path))
		return 0;
	if (hosts_load_and_print(path, &noted, e) < 0)
		return -1;
	for (size_t i = 0; rc == 0 && i < noted.len; i++)
		if (!has_engine(now, &noted.at[i]))
			rc = err_set(
				e, CODE_CLUSTER_EXISTS,
				"project '%s' was started with host '%s' at %s, which is "
				"not among these hosts: 'kchaos down %s' removes it; if that "
				"host is gone for good, remove '%s'",
				project, noted.at[i].name, noted.at[i].engine, project,
				path);
	hosts_release(&noted);
	return rc;
}

static int write_note(const char *path, const struct hosts *h, struct err *e)
{
	struct strbuf text = STRBUF_INIT;
	char *dir = path_dir(path);
	int rc = file_make_dirs(dir, e);

	hosts_format_yaml(h, &text);
	if (rc == 0)
		rc = file_write_atomic(path, strbuf_text(&text), text.len, e);
	strbuf_release(&text);
	free(dir);
	return rc;
}

int hosts_note(const char *project, const struct hosts *h, struct err *e)
{
	char *path = h->len ? hosts_note_path(project, e) : NULL;
	int rc = path ? check_noted(project, path, h, e) : -1;

	if (h->len == 0)
		return 0;
	if (rc == 0 && write_note(path, h, e) < 0)
		rc = err_wrap(e, "cannot note the hosts of project '%s'", project);
	free(path);
	return rc;
}

static bool project_is_gone(const char *project, const struct hosts *h)
{
	struct err ignored = {0}; /* then it is unknown */
	struct project_list l;
	bool is = project_list(NULL, h, &l, &ignored) == 0;

	for (size_t i = 0; is && i < l.len; i++)
		is = strcmp(l.items[i].name, project) != 0;
	project_list_release(&l);
	return is;
}

void hosts_forget_gone(const char *project, const struct hosts *h)
{
	if (h->len && !has_journal("hosts", project) && project_is_gone(project, h))
		hosts_forget(project);
}

void hosts_forget(const char *project)
{
	struct err ignored = {0}; /* no place: nothing was noted */
	char *path = hosts_note_path(project, &ignored);

	if (path)
		(void)unlink(path); /* it may not be there */
	free(path);
}

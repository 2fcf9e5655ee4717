#include "runner/scenario/script_source.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "runner/scenario/script_servers.h"

#include <ctype.h>

#include <regex.h>
#include <sys/stat.h>

enum { SCRIPT_BYTES = 128 * 1024, SCRIPT_MATCHES = 16, SCRIPT_GROUPS = 8 };

#define TOPIC_NAME   "([a-z][a-z0-9._-]{0,99})"
#define QUOTED_TOPIC "[\"']" TOPIC_NAME "[\"']"

static const char *const topic_patterns[] = {
	"topics?(_?name|_in|_out)?[\"']? {0,30}(: str )?(:?=|:) ?[[]?" QUOTED_TOPIC,
	"(producer[.]send|[.]send_and_wait|[.]produce|consumer|subscribe)[(][[:space:]]{0,40}[[]?" QUOTED_TOPIC,
	"[.]send[(][[:space:]]{0,40}" QUOTED_TOPIC ",",
	"env[a-z.]{0,9}[(][\"'][a-z_]{0,30}topic[a-z_]{0,30}[\"'], ?" QUOTED_TOPIC,
	"--topic[\"'][^)]{0,80}default=" QUOTED_TOPIC,
};

/* Adds the text of the pattern's last group, for each match. */
static void script_find_all(const char *text, const char *pattern, struct text_list *out)
{
	regmatch_t m[SCRIPT_GROUPS];
	regex_t re;

	if (regcomp(&re, pattern, REG_EXTENDED | REG_ICASE) != 0)
		return;
	for (int i = 0; i < SCRIPT_MATCHES && regexec(&re, text, ARRAY_LEN(m), m, 0) == 0;
	     i++) {
		regmatch_t last = m[re.re_nsub];
		char *found = xstrndup(text + last.rm_so,
				       (size_t)(last.rm_eo - last.rm_so));

		if (!text_list_has(out, found))
			text_list_add(out, found);
		free(found);
		text += m[0].rm_eo;
	}
	regfree(&re);
}

/* Its addresses are those of a container, or of another machine. */
static bool command_runs_elsewhere(const char *command)
{
	struct text_list tools = {0};
	bool does;

	script_find_all(command, "(^|[ ;&|(])(docker|docker-compose|podman|kubectl|ssh) ",
			&tools);
	does = tools.len > 0;
	text_list_release(&tools);
	return does;
}

void script_source_scan(struct script_source *out, const char *command, const char *text)
{
	for (size_t i = 0; i < ARRAY_LEN(topic_patterns); i++)
		script_find_all(text, topic_patterns[i], &out->topics);
	out->creates_topics |= strstr(text, "NewTopic") ||
			       str_mentions(text, "createTopics");
	if (!command_runs_elsewhere(command))
		script_find_servers(out, command, text);
	script_find_all(
		text,
		"env(iron)?([.]get)?[.([][\"']?([a-z_]{0,20}bootstrap[a-z_]{0,10}|[a-z_]{0,20}brokers|kafka_servers)",
		&out->variables);
	/* A list of brokers fits neither the variable for a port nor that for its host. */
	for (size_t i = 0; i < out->variables.len; i++)
		if (str_mentions(out->variables.items[i], "port"))
			text_list_release(&out->variables);
}

static enum program_role script_role(const char *text, const char *producer,
				     const char *consumer)
{
	bool produces = str_mentions(text, producer),
	     consumes = str_mentions(text, consumer);

	return produces == consumes ? PROGRAM_ROLE_UNKNOWN
	       : produces           ? PROGRAM_PRODUCER
				    : PROGRAM_CONSUMER;
}

/* Without its comment lines. Caller frees; NULL: it is no small text file. */
static char *script_read_text(const char *path)
{
	struct strbuf all = STRBUF_INIT, code = STRBUF_INIT;
	struct err ignored = {0};
	struct stat st;
	bool is_text = stat(path, &st) == 0 && S_ISREG(st.st_mode) &&
		       file_read(path, SCRIPT_BYTES, &all, &ignored) == 0 &&
		       strlen(strbuf_text(&all)) == all.len;

	for (const char *at = strbuf_text(&all);
	     is_text && *(at += strspn(at, " \t\r\n")); at += strcspn(at, "\r\n"))
		if (*at != '#' && !str_starts(at, "//"))
			strbuf_addf(&code, "\n%.*s", (int)strcspn(at, "\r\n"), at);
	strbuf_release(&all);
	return code.len ? strbuf_detach(&code) : NULL;
}

/* Python scripts often share their settings in a module beside them. */
static void script_add_imports(const char *path, const char *text, struct strbuf *all)
{
	struct text_list modules = {0};
	char *dir = path_dir(path);

	script_find_all(text, "\n(from|import) ([a-z0-9_]{1,60})", &modules);
	for (size_t i = 0; i < modules.len; i++) {
		char *file = xasprintf("%s/%s.py", dir, modules.items[i]),
		     *more = script_read_text(file);

		strbuf_addstr(all, more ? more : "");
		free(more);
		free(file);
	}
	text_list_release(&modules);
	free(dir);
}

static void script_add_file(struct script_source *out, const char *path,
			    struct strbuf *all)
{
	char *text = str_ends(path, "/activate") ? NULL : script_read_text(path);

	if (!text)
		return;
	if (!out->file) {
		out->file = xstrdup(path_last(path));
		out->role = script_role(text, "producer(", "consumer(");
	}
	strbuf_addstr(all, text);
	script_add_imports(path, text, all);
	free(text);
}

void script_source_read(struct script_source *out, const char *command, const char *dir)
{
	static const char separators[] = " \t\n;&|\"'";
	char *words = xstrndup(command, strcspn(command, "<>")), *here = xstrdup(dir),
	     *rest = NULL;
	struct strbuf all = STRBUF_INIT;
	const char *before = "";

	*out = (struct script_source){0};
	strbuf_addf(&all, "%s\n", command);
	for (const char *word = strtok_r(words, separators, &rest); word;
	     before = word, word = strtok_r(NULL, separators, &rest)) {
		char *path = path_join(here, word);

		if (strcmp(before, "cd") == 0) {
			free(here);
			here = xstrdup(path);
		} else {
			script_add_file(out, path, &all);
		}
		free(path);
	}
	script_find_all(command, "(--topic |topic=)" TOPIC_NAME, &out->topics);
	script_source_scan(out, command, strbuf_text(&all));
	if (out->role == PROGRAM_ROLE_UNKNOWN)
		out->role = script_role(command, "produce", "consume");
	out->text = strbuf_detach(&all);
	free(here);
	free(words);
}

void script_source_release(struct script_source *s)
{
	free(s->file);
	free(s->text);
	text_list_release(&s->topics);
	text_list_release(&s->servers);
	ids_release(&s->other_ports);
	text_list_release(&s->variables);
}

int script_check_present(const char *command, struct err *e)
{
	struct text_list files = {0};
	int rc = 0;

	script_find_all(command,
			"^(python[0-9.]*|node|ruby)( -u)? +([a-z0-9_./-]+[.][a-z]+)",
			&files);
	if (files.len && !strpbrk(command, "*?$") && !file_exists(files.items[0]))
		rc = err_set(
			e, CODE_OPTION_VALUE,
			"there is no script '%.200s': its path starts in the current folder",
			files.items[0]);
	text_list_release(&files);
	return rc;
}

bool script_names_workload(const char *file)
{
	enum { NAME_CHARS = 30 };
	bool does = file && isalnum((unsigned char)*file) && strlen(file) <= NAME_CHARS;

	for (const char *c = file; does && *c; c++)
		does = isalnum((unsigned char)*c) || strchr("._-", *c);
	return does;
}
